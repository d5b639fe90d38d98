"""Questions and hints in the real JupyterLab: answered, changed, and there again when the kernel is gone."""

import subprocess
import sys

import harness
import nbformat
import pytest
from playwright.sync_api import expect
from test_player_lab import code, open_notebook

pytestmark = pytest.mark.browser

ASK = "import ringlab as rl\n\ng = rl.predict('How many?', ['one', 'two', 'three'])"
ERROR = "model not found"


class Asked:
    """A notebook with one question, in a page."""

    def __init__(self, page, server, name, *cells):
        self.page, self.server, self.name = page, server, name
        open_notebook(page, server, name, *(code(number, text) for number, text in enumerate(cells)))
        self.ready()

    def ready(self):
        self.page.get_by_text("Python 3 (ipykernel) | Idle").wait_for(timeout=1000 * harness.SECONDS)

    def run(self, number):
        """Click into a cell and press Shift+Enter."""
        self.page.locator(".jp-Notebook .cm-content").nth(number).click()
        self.page.keyboard.press("Shift+Enter")

    def run_all(self):
        self.page.get_by_role("menuitem", name="Run", exact=True).click()
        self.page.get_by_role("menu").get_by_text("Run All Cells", exact=True).click()

    def output(self, text):
        """Wait until an output shows this text."""
        shown = self.page.locator(".jp-OutputArea-output:visible").filter(has_text=text)
        shown.first.wait_for(timeout=1000 * harness.SECONDS)

    def has_no_error(self):
        expect(self.page.get_by_text(ERROR).locator("visible=true")).to_have_count(0)

    def button(self, name):
        return self.page.locator(".ringlab-guess").get_by_role("button", name=name)

    def save(self, text=""):
        """Save until the file has this text: what a cell shows comes into the notebook a moment later."""
        (file,) = self.server.folder.rglob(self.name)
        for _ in range(10 * harness.SECONDS):
            # Waits for this very save. After an autosave, the tab looks saved while the file is written again.
            self.page.evaluate("jupyterapp.shell.currentWidget.context.save()")
            if text in file.read_text(encoding="utf-8"):
                return
            self.page.wait_for_timeout(100)
        raise AssertionError(f"{text!r} was never saved")

    def open_again(self, page=None):
        self.page = page or self.page
        self.page.goto(f"{self.server.base}lab/tree/{self.name}?reset&token={self.server.token}")
        self.ready()


def test_a_guess_is_changed_by_keyboard_and_is_there_the_next_day(lab, server):
    asked = Asked(lab, server, "back.ipynb", ASK, "g.reveal('two')")
    asked.run(0)
    asked.button("one").click()
    asked.output("You said one. You can change your guess until you run the answer cell.")
    lab.locator(".ringlab-status").filter(has_text="You said one.").wait_for()
    expect(asked.button("one")).to_be_focused()
    lab.keyboard.press("ArrowRight")
    lab.keyboard.press("Enter")
    asked.output("You said two.")
    asked.save("You said two.")
    server.end_kernels()
    asked.open_again()
    asked.output("How many?")
    asked.output("You said two. Run this cell (Shift+Enter) to change it.")
    lab.get_by_text(ERROR).wait_for(state="attached")
    asked.has_no_error()
    asked.run(0)
    asked.output("You said two. You can change")  # the buttons, with yesterday's guess
    asked.run(1)
    asked.output("You said two, and that is the answer.")
    asked.output("Answer: two")
    asked.output("You said two. That is right.")


def test_a_second_window_has_the_question_too(browser, lab, server):
    asked = Asked(lab, server, "twice.ipynb", ASK)
    asked.run(0)
    asked.button("one").click()
    asked.output("You said one.")
    asked.save()
    with harness.page_of(browser, server) as second:
        asked.open_again(second)
        asked.output("You said one.")
        asked.button("three").click(timeout=1000 * harness.SECONDS)
        lab.locator(".ringlab-status").filter(has_text="You said three.").wait_for()
        asked.has_no_error()


def test_after_run_all_a_question_is_open_and_the_saved_notebook_passes_nbval(lab, server):
    asked = Asked(
        lab, server, "steps.ipynb", ASK, "print('before')\ng.reveal('two')\nprint('after')", "print('the end')"
    )
    [file] = server.folder.rglob("steps.ipynb")
    nbval = [sys.executable, "-m", "pytest", "--nbval", "-q", "-p", "no:cacheprovider", file.name]
    asked.run_all()
    asked.output("the end")
    asked.output("Make a guess above")
    expect(lab.get_by_text("Answer: two")).to_have_count(0)
    asked.save("the end\\n")
    subprocess.run(nbval, cwd=file.parent, check=True)

    asked.button("three").click()
    asked.output("You said three. The answer: two.")
    asked.output("Answer: two")
    asked.save("You said three")
    subprocess.run(nbval, cwd=file.parent, check=True)


def test_a_skipped_question_can_still_be_answered(lab, server):
    asked = Asked(lab, server, "skipped.ipynb", ASK.replace("many", "far"), "g.reveal('two')")
    asked.run_all()
    asked.output("Make a guess above")
    asked.run(1)
    asked.output("Answer: two")
    asked.button("three").click()
    asked.output("You said three. The answer: two.")


def test_hints_come_by_a_button(lab, server):
    stub = "import ringlab as rl\ndef mine(chunks, rank, send, recv):\n    return chunks\nrl.check(mine, ranks=4)"
    asked = Asked(lab, server, "hints.ipynb", stub)
    asked.run(0)
    asked.output("not written yet")
    asked.button("Hint: where to look").click()
    lab.locator(".ringlab-hints li").nth(0).wait_for()
    asked.button("Hint: what is wrong").press("Enter")
    lab.locator(".ringlab-hints li").nth(1).wait_for()
    asked.button("Hint: how to fix it").press("Enter")
    asked.button("No more hints").wait_for()
    expect(lab.locator(".ringlab-hints li")).to_have_count(3)
    asked.save()
    server.end_kernels()
    asked.open_again()
    lab.locator(".jp-OutputArea-output li").filter(has_text="Start with one round").wait_for()


def test_a_restarted_kernel_leaves_no_button_that_nobody_hears(lab, server):
    asked = Asked(lab, server, "restart.ipynb", ASK.replace("many", "far"))
    asked.run(0)
    asked.button("one").click()
    asked.output("You said one. You can change")
    lab.get_by_role("menuitem", name="Kernel", exact=True).click()
    lab.locator('[data-command="kernelmenu:restart"]').click()
    lab.locator(".jp-Dialog").get_by_role("button", name="Confirm").click()
    asked.output("You said one. Run this cell (Shift+Enter) to change it.")
    expect(asked.button("one")).to_have_count(0)
    asked.ready()  # a kernel that is still starting would keep the lab from ending


def test_restart_and_run_all_keeps_the_guess_and_shows_the_answer(lab, server):
    player = "rl.show(rl.run('ring', wire='virtual'))"
    asked = Asked(lab, server, "all.ipynb", ASK.replace("many", "often"), "g.reveal('two')", player, "print('the end')")
    asked.run_all()
    asked.output("the end")
    asked.run(0)
    asked.button("one").click()
    asked.output("You said one.")
    lab.get_by_role("menuitem", name="Kernel", exact=True).click()
    lab.locator('[data-command="runmenu:restart-and-run-all"]').click()
    lab.locator(".jp-Dialog").get_by_role("button", name="Confirm").click()
    prompts = "[...document.querySelectorAll('.jp-Notebook .jp-InputPrompt')].map((one) => one.textContent)"
    lab.wait_for_function(f"`${{{prompts}}}` === '[1]:,[2]:,[3]:,[4]:'", timeout=1000 * harness.SECONDS)
    asked.output("You said one. The answer: two.")
    lab.locator(".ringlab-player[data-steps]").wait_for()
    assert lab.locator('[data-mime-type="application/vnd.jupyter.stderr"]').count() == 0
    asked.has_no_error()


KINDS = """import ringlab as rl
far = rl.predict("How far?", number="rounds")
first = rl.predict("Who first?", order=["a", "b", "c"])"""


def test_a_number_is_typed_and_an_order_is_pressed_and_both_are_there_the_next_day(lab, server):
    asked = Asked(lab, server, "kinds.ipynb", KINDS, "far.reveal(600); first.reveal('bca')")
    asked.run(0)
    field = lab.locator(".ringlab-number")
    field.fill("1,200")
    field.press("Enter")
    asked.output("You said 1200. You can change")
    asked.output("Press them one after the other.")
    for place in (1, 2, 0):
        lab.locator(".ringlab-choices [aria-pressed]").nth(place).click()
    asked.output("You said b, c, a. You can change")
    expect(asked.button("1. b")).to_have_attribute("aria-pressed", "true")
    asked.save("You said b, c, a.")
    server.end_kernels()
    asked.open_again()
    asked.run_all()
    asked.output("You said 1200. The answer: 600. Yours was 2 times too high.")
    expect(lab.locator(".ringlab-number")).to_have_value("1200")


def test_the_kill_panel_reopens_as_a_still(lab, server):
    asked = Asked(lab, server, "kill.ipynb", "import ringlab as rl\nmine = rl.training.live(autostart=False)\nmine")
    asked.run(0)
    lab.get_by_role("group", name="The ring").wait_for()
    expect(lab.get_by_text("mine.start()")).to_be_hidden()
    asked.save("mine.start()")
    server.end_kernels()
    asked.open_again()
    asked.output("Run this cell again for the panel.")
    lab.get_by_text(ERROR).wait_for(state="attached")
    asked.has_no_error()


def test_an_explorer_without_a_kernel_falls_back_to_its_last_result(lab, server):
    asked = Asked(lab, server, "dead.ipynb", "import ringlab as rl\nrl.explore()")
    asked.run(0)
    ranks = lab.locator(".ringlab-explorer").get_by_role("slider", name="Ranks")
    ranks.press("ArrowRight")
    lab.locator(".ringlab-still").filter(has_text="ranks=5").wait_for(state="attached")
    lab.get_by_role("menuitem", name="Kernel", exact=True).click()
    lab.locator('[data-command="kernelmenu:shutdown"]').click()
    asked.output("rl.explore(ranks=5")
    expect(ranks).to_be_hidden()
    asked.save("ranks=5")
    lab.locator(".lm-TabBar-tab.jp-mod-current .lm-TabBar-tabCloseIcon").click()
    lab.locator(".jp-DirListing-item").filter(has_text="dead.ipynb").dblclick()  # without reloading the page
    asked.ready()
    asked.output("rl.explore(ranks=5")
    expect(ranks).to_be_hidden()
    asked.has_no_error()


SLOW = """import os, time
import ringlab as rl
os.environ.pop("RINGLAB_PROGRESS", None)
def slow(comm):
    while comm.broadcast([not os.path.exists("bar-seen")])[0]:
        time.sleep(0.1)
print(len(rl.launch(slow, ranks=2)), "finished")"""


def test_a_progress_bar_leaves_nothing_behind(lab, server):
    asked = Asked(lab, server, "bar.ipynb", SLOW)
    asked.run(0)
    bar = lab.locator(".jp-OutputArea .widget-html").filter(has_text="slow on 2 ranks")
    bar.wait_for()
    (file,) = server.folder.rglob(asked.name)
    file.with_name("bar-seen").touch()
    asked.output("2 finished")
    expect(bar).to_have_count(0)
    asked.save("2 finished")
    assert "widget-view" not in file.read_text(encoding="utf-8")
    server.end_kernels()
    asked.open_again()
    asked.output("2 finished")
    asked.has_no_error()


BARS_AT_ONCE = """import os
import numpy as np
import ringlab as rl
from ringlab.ranks import progress
progress.PATIENCE = 0
if "JPY_SESSION_NAME" in os.environ:
    os.environ.pop("RINGLAB_PROGRESS", None)"""
WITH_BARS = [
    "print('before')\nrl.training.train(ranks=2, epochs=2)\nprint('after')",
    "rl.training.train(ranks=2, epochs=1, on_failure='reform').steps",
    "print('before', end=' ')\nprint(rl.cost.bytes_per_rank('ring', np.arange(2, 5), 12))",
    "rl.numerics.measure_drift(data=np.arange(32.0).reshape(4, 8)).n",
    "rl.show_drift(np.arange(32.0).reshape(4, 8), view='rounding')",
]


def test_a_notebook_that_was_saved_with_progress_bars_passes_nbval(lab, server):
    lab.set_viewport_size({"width": 1280, "height": 2000})  # JupyterLab draws only the cells in view
    asked = Asked(lab, server, "bars.ipynb", BARS_AT_ONCE, *WITH_BARS, "print(6 * 7, 'at the end')")
    asked.run_all()
    (file,) = server.folder.rglob(asked.name)
    asked.output("42 at the end")
    asked.save("42 at the end")
    for cell in nbformat.read(file, 4).cells[1:-1]:
        texts = [output.data["text/plain"] for output in cell.outputs if output.output_type == "display_data"]
        assert "" in texts, cell
    nbval = [sys.executable, "-m", "pytest", "--nbval", "-q", "-p", "no:cacheprovider", file.name]
    subprocess.run(nbval, cwd=file.parent, check=True)
