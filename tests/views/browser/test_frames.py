"""Every display with each output in its own sandboxed iframe: with widgets, and with the typed lines instead."""

import json

import framed
import pytest
from framed import shows
from playwright.sync_api import expect
from sweeps import each_once

pytestmark = pytest.mark.browser

STUB = "def mine(chunks, rank, send, recv):\n    return chunks\nrl.check(mine, ranks=4)"


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    return tmp_path_factory.mktemp("frames")


@pytest.fixture(scope="module")
def client(folder):
    with framed.kernel(folder) as client:
        yield client


@pytest.fixture
def opened(browser, client):
    """opened(scripts): a Notebook that has imported ringlab. No script may fail."""
    page, errors = browser.new_page(viewport={"width": 1000, "height": 2400}), []
    page.set_default_timeout(60_000)
    page.on("pageerror", lambda error: errors.append(str(error)))

    def notebook(scripts):
        made = framed.Notebook(page, client, scripts)
        made.run("%reset -f\nimport ringlab as rl")
        return made

    yield notebook
    page.close()
    assert [error for error in errors if "Failed to initialize model" not in error] == []  # see hearing.js


@pytest.fixture
def notebook(opened):
    return opened(framed.widget_scripts())


@pytest.fixture
def plain(opened):
    return opened(None)


def test_predictions(notebook):
    asked = notebook.run("first = rl.predict('How many?', ['one', 'two'])")
    asked.view.get_by_role("button", name="one").click()
    shows(asked.view, "You said one. You can change")
    expect(asked.copy.get_by_text("You said one.")).to_be_attached()
    expect(asked.copy.get_by_text("How many?")).to_be_hidden()  # the static copy is folded
    revealed = notebook.run("first.reveal('two')")
    shows(revealed[0], "Answer: two")
    shows(revealed[1], "✗ You said one.")

    asked = notebook.run("far = rl.predict('How far?', number='rounds')")
    shows(asked.copy, "Static copy")
    revealed = notebook.run("far.reveal(600)")
    shows(revealed[0], "Make a guess above")
    asked.view.get_by_role("textbox").fill("1200")
    asked.view.get_by_role("textbox").press("Enter")
    shows(revealed[0], "Answer: 600")
    shows(revealed[0], "You said 1200. Yours was 2 times too high.")


def test_hints_and_claims(notebook, folder):
    checked = notebook.run(STUB)
    checked.view.get_by_role("button", name="Hint: where to look").click()
    expect(checked.view.get_by_role("listitem")).to_have_count(1)
    claims = notebook.run("rl.claims('before')")
    claims.view.get_by_label("false").nth(3).check()
    shows(claims.view, "Saved. 4 to go.")
    assert json.loads((folder / ".ringlab-claims.json").read_bytes())["before"] == {"sharding": "false"}


def test_the_kill_panel(notebook):
    panel = notebook.run("live = rl.training.live(3, epochs=200, autostart=False)\nlive")
    panel.view.get_by_role("button", name="Start", exact=True).click()
    panel.view.get_by_role("button", name="Kill rank 1").click()
    shows(panel.view, "the ring closes: 2 ranks go on")
    notebook.run("live.stop()")


def test_the_explorer(notebook):
    explorer = notebook.run("rl.explore()")
    shows(explorer.copy, "Static copy")  # folding it moves the frame below, so a click could miss
    expect(explorer.view.get_by_role("button", name="Play")).to_be_visible()
    explorer.view.get_by_role("button", name="fp16").press("Enter")
    shows(explorer.view, "7.47 ms")
    expect(explorer.view.get_by_role("img", name="ring: 4.98 ms on 2, 7.47 ms on 4")).to_be_visible()
    expect(explorer.view.get_by_role("button", name="Play")).to_be_visible()
    expect(explorer.copy.get_by_text("dtype='fp16'")).to_be_attached()


@pytest.mark.parametrize(
    "code",
    [
        "rl.show(rl.run('ring', wire='virtual'))",
        "rl.curves(rl.Network.preset('400G'))",
        "rl.show_drift()",
    ],
)
def test_an_animation_plays_without_widgets(plain, code):
    frame = plain.run(code)[0]
    play = frame.get_by_role("button", name="Play").first
    play.wait_for()
    drawn = "(body) => [body, ...body.querySelectorAll('*')].map((e) => e.shadowRoot?.innerHTML ?? '') + body.innerHTML"
    play.click()
    started = frame.locator("body").evaluate(drawn)
    frame.locator("body").element_handle().owner_frame().wait_for_function(
        f"(started) => ({drawn})(document.body) !== started", arg=started
    )


@pytest.mark.parametrize(
    ("question", "expected"),
    [
        ("'Bytes?', [192, 384], id='03-9'", "192"),
        ("'Is it \"<b>\" or $x$?', [\"it's\", 'no']", "it's"),
        ("'Share?', [Fraction(1, 2), Fraction(1, 3)]", "1/2"),
        ("'Rounds?', number='rounds'", "100"),
        ("'Order?', order=['ring', 'tree']", "ring, tree"),
    ],
)
def test_a_typed_guess_needs_no_variable(plain, question, expected):
    asked = plain.run(f"from fractions import Fraction\nheld = [rl.predict({question})]")
    (line,) = asked.typed()
    plain.run("other = rl.predict('Another?', [1, 2])")
    shows(plain.run(line)[0], f"You said {expected}.")
    shows(asked.copy, f"You said {expected}.")


@pytest.mark.parametrize("imports", ["import ringlab as lab", "from ringlab import check, claims"])
def test_typed_hints_and_claims_follow_the_imports(plain, imports):
    prefix = "lab." if "as lab" in imports else ""
    checked = plain.run(f"del rl\n{imports}\n{STUB.replace('rl.', prefix).replace('mine', f'mine{len(prefix)}')}")
    (line,) = checked.typed()
    claims = plain.run(f"{prefix}claims('after')")
    plain.run(*claims.typed())
    shows(claims.copy, "● depends")
    hint = plain.run(line)
    plain.run("import ringlab\nassert _ == ringlab.classroom.harness.hint_requests._last[0].told[0]")
    expect(hint[0].locator("pre")).not_to_be_empty()


def test_a_rank_is_killed_by_the_typed_lines(plain):
    panel = plain.run("mine = rl.training.live(epochs=2, pause=0.01, autostart=False)\nmine")
    start, kill, look = panel.typed()
    plain.run(f"{start}\n{kill}\nmine.wait();")  # in one cell, so that this short run cannot end in between
    shows(plain.run(look)[0], "the ring closes: 3 ranks go on")
    shows(panel.copy, "the ring closes: 3 ranks go on")
    expect(panel.copy.get_by_role("img")).to_be_visible()  # the loss


def test_the_typed_lines_of_a_kill_panel_without_a_variable_make_their_own(plain):
    for line in plain.run("rl.training.live(3, autostart=False)").typed():
        last = plain.run(line)
    plain.run("live.stop()")
    shows(last[0], "ranks, step")


def test_the_explorer_is_driven_by_its_typed_line(plain):
    (line,) = plain.run("rl.explore()").typed()
    shows(plain.run(line.replace("ranks=4", "ranks=8"))[0], "14 rounds, 871 MB")


@pytest.mark.parametrize(("show", "host"), each_once(["rl.show", "rl.live"], framed.HOSTS))
def test_a_player_keeps_its_full_size_in_a_frame_that_fits_its_content(browser, tmp_path, host, show):
    """If it took that frame for a low window, the player and the frame would shrink each other."""
    with framed.kernel(tmp_path) as client, browser.new_page(viewport={"width": 1000, "height": 1600}) as page:
        page.set_default_timeout(60_000)
        notebook = framed.Notebook(page, client, framed.widget_scripts(), host)
        output = notebook.run(f"import ringlab as rl\n{show}(rl.run('ring', wire='virtual'))")[0]
        stage = output.locator("svg.stage[style*=max-width]").first
        stage.wait_for()
        frame = stage.element_handle().owner_frame()
        frame.wait_for_function(
            "() => innerHeight === Math.ceil(document.documentElement.getBoundingClientRect().height)"
        )
        assert stage.evaluate("(stage) => parseFloat(stage.style.maxWidth) / stage.viewBox.baseVal.width") == 1
