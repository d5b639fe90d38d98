"""Shift+Enter goes on to the next cell without pressing anything, and what stays in sight tells the outcome."""

import os

import framed
import pytest
from playwright.sync_api import expect
from sweeps import one_in
from test_coming_back import Asked

pytestmark = pytest.mark.browser

WRONG = """
def wrong(chunks, rank, send, recv):
    send(chunks[0], 1 - rank)
    chunks[0] += recv(1 - rank)
    return chunks
rl.check(wrong, ranks=2, wire="virtual")"""
CONTROLS = {
    "choice": ("rl.predict('Which?', ['one', 'two'])", ".ringlab-choices button"),
    "order": ("rl.predict('In which order?', order=['one', 'two'])", ".ringlab-choices button"),
    "number": ("rl.predict('How many?', number='rounds')", ".ringlab-choices button"),
    "play": ("rl.show(rl.run('ring', wire='virtual'))", "button:has-text('Play')"),
    "hint": (WRONG, ".ringlab-hints button"),
    "replay": (WRONG, ".ringlab-replay > summary"),
}
# VS Code runs a key's command when the key reaches the window, and selects a cell again at any click in its output.
LISTEN = """() => {
  window.heard = [];
  addEventListener("keydown", ({ key }) => key === "Shift" || heard.push(key));
  addEventListener("click", () => heard.push("click"), true);
}"""


@pytest.fixture
def client(tmp_path):
    """A kernel for one page. A late update of an earlier page's widget would stop the next page."""
    with framed.kernel(tmp_path) as client:
        yield client


@pytest.fixture
def editor(browser, client):
    """editor(host): a Notebook in the replica of that host."""
    page = browser.new_page(viewport={"width": 1000, "height": 2400})
    page.set_default_timeout(60_000)

    def notebook(host):
        made = framed.Notebook(page, client, framed.widget_scripts(), host)
        made.run("import ringlab as rl")
        return made

    yield notebook
    page.close()


@pytest.mark.parametrize(("host", "name"), one_in(2, [*(("vscode", name) for name in CONTROLS), ("colab", "choice")]))
def test_it_presses_no_control_and_in_vs_code_releases_the_focus(editor, host, name):
    code, selector = CONTROLS[name]
    frame = editor(host).run(code)[0]
    control = frame.locator(selector).first
    control.focus()
    control.evaluate(LISTEN)
    control.press("Shift+Enter")
    assert control.evaluate("heard") == ["Enter"]
    assert control.evaluate("document.activeElement === document.body") == (host == "vscode")
    control.press("Enter")
    assert frame.locator("body").evaluate("heard").count("click") == 1


@pytest.mark.parametrize(("choice", "id"), [("one", "03-8"), ("two", "03-9")])
@pytest.mark.parametrize("skipped", [False, True])
def test_the_buttons_say_what_becomes_of_a_guess_after_the_answer_cell(editor, choice, id, skipped):
    notebook, id = editor("vscode"), f"{id}{int(skipped)}"
    frame = notebook.run(f"asked = rl.predict('Question {id}?', ['one', 'two'], id={id!r})")[0]
    for _ in range(1 + skipped):
        notebook.run("asked.reveal('two')")
    frame.get_by_role("button", name=choice).click()
    code = id + {"one": "A", "two": "B"}[choice]
    expect(frame.locator(".ringlab-status")).to_contain_text("not scored" if skipped else code)


@pytest.mark.parametrize("host", framed.HOSTS)
def test_only_vs_code_repeats_a_failure_below_the_table(editor, host):
    frame = editor(host).run(WRONG)[0]
    frame.locator("body[data-ringlab-theme]").wait_for()
    below = frame.locator(".ringlab-feedback").evaluate("(report) => getComputedStyle(report, '::after').content")
    assert ("Failed" in below) == (host == "vscode")


def test_in_jupyterlab_enter_and_space_choose_and_shift_enter_goes_on(lab, server):
    ask = "import ringlab as rl\ng = rl.predict('Which key?', ['one', 'two', 'three'])"
    asked = Asked(lab, server, "keys_choose.ipynb", ask, "g.reveal('three')", "g.guess + '!'")
    asked.run(0)
    asked.button("three").click()
    asked.output("You said three.")
    for name, key in (("one", "Enter"), ("two", "Space")):
        asked.button(name).press(key)
        asked.output(f"You said {name}.")
    lab.keyboard.press("Tab")
    expect(asked.button("three")).to_be_focused()
    lab.keyboard.press("Shift+Enter")
    asked.output("You said two. The answer: three.")
    lab.keyboard.press("Shift+Enter")
    asked.output("'two!'")


def test_in_jupyterlab_shortcuts_edit_a_number_and_shift_enter_submits_it(lab, server):
    ask = "import ringlab as rl\ng = rl.predict('How many keys?', number='keys')"
    asked = Asked(lab, server, "keys_edit.ipynb", ask, "f'got {g.guess}'", "pass")
    asked.run(0)
    field = lab.locator(".ringlab-number")
    field.click()
    lab.keyboard.type("7")
    lab.keyboard.press("Enter")
    expect(lab.locator(".ringlab-guess .ringlab-status")).to_contain_text("7")
    lab.keyboard.press("Control+Backspace")
    expect(field).to_have_value("")
    lab.keyboard.type("16")
    for key in "axvv":
        lab.keyboard.press(f"Control+{key}")
    expect(field).to_have_value("1616")
    expect(lab.locator(".jp-Notebook .jp-Cell")).to_have_count(3)
    expect(lab.locator(".jp-mod-multiSelected")).to_have_count(0)
    lab.keyboard.press("Shift+Enter")
    expect(lab.locator(".jp-OutputArea").nth(1)).to_contain_text("got 1616")


def test_in_jupyterlab_answers_changed_while_the_kernel_is_busy_reach_the_next_cell(lab, server, tmp_path):
    gate = tmp_path / "gate"
    os.mkfifo(gate)
    ask = "import ringlab as rl\ng = rl.predict('Which?', ['one', 'two'])\nn = rl.predict('How many?', number='keys')"
    ask += f"\nimport pathlib\nc = rl.claims('before')\nc.path = pathlib.Path({str(tmp_path)!r}, 'claims.json')\nc"
    busy = f"print('busy', flush=True)\nopen({str(gate)!r}).close()"
    read = "print('got', g.guess, n.guess, c.given(1), c.given(2))"
    asked = Asked(lab, server, "busy.ipynb", ask, busy, read, "pass")
    asked.run(0)
    claims = lab.locator(".ringlab-guess fieldset")
    claims.first.wait_for()
    asked.run(1)
    asked.output("busy")
    for number, name in enumerate(("one", "two")):
        asked.button(name).click()
        lab.locator(".ringlab-number").fill(str(number + 7))
        lab.keyboard.press("Enter")
        claims.nth(number).get_by_label("depends").check()
    asked.run(2)
    expect(lab.locator(".jp-CodeCell .jp-InputPrompt").nth(2)).to_contain_text("*")
    gate.write_text("")
    expect(lab.locator(".jp-OutputArea-output", has_text="got ")).to_have_text("got two 8 depends depends")
