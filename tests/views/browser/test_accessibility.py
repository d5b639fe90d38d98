"""Keyboard, touch, zoom and contrast themes, in JupyterLab without our style sheet, as in a plain `jupyter lab`."""

import contextlib
import io

import harness
import numpy as np
import pytest
from PIL import Image
from playing import opening, traced  # noqa: F401
from playwright.sync_api import expect
from test_player_lab import code, open_notebook

import ringlab as rl

pytestmark = pytest.mark.browser

RING = """import ringlab as rl
def my_ring(chunks, rank, send, recv):
    p = len(chunks)
    for k in range(2 * p - 2):
        send(chunks[(rank - k) % p], (rank + 1) % p)
        chunks[(rank - k - 1) % p] += recv((rank - 1) % p)
    return chunks
rl.check(my_ring, ranks=4)"""
LONG = "def cost(p, n, alpha, beta):\n    return p * alpha\n" + "# notes\n" * 50 + "rl.exercises.cost.check(cost)"
FIGURES = {  # a cell, and a label in its figure
    "rl.plot(points={'a': [1, 2, 3]}, title='Many more words ' * 3, xlabel='ranks', alt=f'Up to {1 + 2}.')": "ranks",
    "rl.show(rl.run('ring', wire='virtual'), round=0)": "reduce-scatter",
    "rl.curves(view='curves')": "2(P − 1)",
    "rl.timeline(rl.run('ring', wire='virtual', network=rl.Network(1e-3, 1e-9)))": "rank 0",
}


@contextlib.contextmanager
def notebook(browser, server, sources, **device):
    """A page with these code cells between two long texts."""
    text = {"cell_type": "markdown", "metadata": {}, "source": "More to read.\n\n" * 30}
    cells = [text | {"id": "a"}, *(code(*one) for one in enumerate(sources)), text | {"id": "z"}]
    with harness.page_of(browser, server, **device) as page:
        page.route("**/custom/custom.css", lambda route: route.fulfill(body="", content_type="text/css"))
        server.set_theme("light")
        open_notebook(page, server, "access.ipynb", *cells)
        page.get_by_text("Python 3 (ipykernel) | Idle").wait_for()
        yield page
        assert set(page.errors) <= {harness.SLOW}
    server.end_kernels()


def run(page, number, key="Shift+Enter"):
    cell = page.locator(".jp-CodeCell").nth(number)
    cell.scroll_into_view_if_needed()
    cell.locator(".cm-line").first.click(position={"x": 5, "y": 5})  # the cell toolbar may cover its middle
    page.keyboard.press(key)
    return cell


def centre(target):
    """Scroll to an element, and return its middle once it has come to rest."""
    for _ in range(2):  # cells get their true height only in view
        target.evaluate("node => node.scrollIntoView({block: 'center'})")
        target.element_handle().wait_for_element_state("stable")
    box = target.bounding_box()
    return box["x"] + box["width"] / 2, box["y"] + box["height"] / 2


def swipe(page, x, y, dx, dy):
    screen = page.context.new_cdp_session(page)
    for step in range(16):
        finger = [{"x": x + dx * step / 15, "y": y + dy * step / 15}]
        screen.send("Input.dispatchTouchEvent", {"type": "touchMove" if step else "touchStart", "touchPoints": finger})
    screen.send("Input.dispatchTouchEvent", {"type": "touchCancel", "touchPoints": []})  # so that nothing coasts on


class TestAFailedCheck:
    @pytest.fixture(scope="class")
    @classmethod
    def laptop(cls, browser, server):
        with notebook(browser, server, [RING, "import ringlab as rl\n" + LONG]) as page:
            yield page

    @pytest.mark.parametrize(("number", "key"), [(0, "Shift+Enter"), (1, "Control+Enter")])
    def test_is_scrolled_into_view_and_announced(self, laptop, number, key):
        laptop.set_viewport_size({"width": 1366, "height": 768})
        cell = run(laptop, number, key)
        sentence = cell.locator(".ringlab-feedback p").first
        expect(laptop.locator("body > [aria-live]").last).to_contain_text(sentence.inner_text())
        cell.locator("table" if number else ".ringlab-hints button").first.wait_for()
        for part in (cell.get_by_role("status").filter(has_text="Failed"), sentence, cell.locator("thead").first):
            expect(part).to_be_in_viewport(ratio=0.9)

    @pytest.mark.parametrize(("width", "height"), [(1280, 600), (1366, 768)])
    def test_shows_its_replay_when_that_is_opened(self, laptop, width, height):
        laptop.set_viewport_size({"width": width, "height": height})
        laptop.evaluate("jupyterapp.commands.execute('notebook:clear-all-cell-outputs')")
        cell = run(laptop, 0)
        fold = cell.locator(".ringlab-replay > summary")
        cell.locator(".ringlab-hints button").wait_for()
        fold.evaluate("node => node.scrollIntoView({block: 'end'})")
        fold.click()
        expect(cell.locator(".ringlab-player")).to_be_in_viewport(ratio=0.9)
        expect(cell.locator(".ringlab-player .play")).to_be_in_viewport()

    def test_keeps_its_keys_at_200_percent_zoom(self, laptop):
        laptop.set_viewport_size({"width": 683, "height": 384})
        laptop.evaluate("jupyterapp.commands.execute('notebook:clear-all-cell-outputs')")
        cell = run(laptop, 0)
        table, fold = cell.locator("[tabindex='0']:has(> table)").first, cell.locator(".ringlab-replay > summary")
        fold.wait_for()
        table.press("ArrowRight")
        expect(table).not_to_have_js_property("scrollLeft", 0)
        for target in (table, fold):
            for key in ("m", "r", "1", "x", "d", "d", "Control+Backspace", "Control+Shift+M", "Enter"):
                target.press(key)
            expect(target).to_be_focused()
        expect(cell.locator(".ringlab-player")).to_be_visible()
        expect(laptop.locator(".jp-CodeCell")).to_have_count(2)
        fold.press("Shift+Enter")
        expect(laptop.locator(".jp-Cell.jp-mod-active")).to_have_attribute("data-windowed-list-index", "2")


def test_a_failed_check_leaves_its_code_on_screen_if_both_fit(browser, server):
    answer = "import ringlab as rl\ndef cost(p, nbytes, alpha, beta):\n    return p\nrl.exercises.cost.check(cost)"
    filler = "pass\n" * 40
    with notebook(browser, server, [filler, answer, "pass", filler]) as page:
        page.set_viewport_size({"width": 1366, "height": 768})
        cell = run(page, 1, "Shift+Enter")
        expect(page.locator("body > [aria-live]").last).to_contain_text("Failed", timeout=60_000)
        for part in (".ringlab-feedback", ".cm-content"):
            expect(cell.locator(part)).to_be_in_viewport(ratio=0.95)


class TestFigures:
    @pytest.fixture(scope="class")
    @classmethod
    def outputs(cls, browser, server):
        with notebook(browser, server, [f"import ringlab as rl\n{one}" for one in FIGURES], has_touch=True) as page:
            for number in range(len(FIGURES)):
                run(page, number, "Control+Enter").locator(".jp-OutputArea svg text").first.wait_for()
            yield page.locator(".jp-OutputArea").all()

    def test_a_chart_has_both_its_text_and_its_hover(self, outputs):
        chart = outputs[0]
        chart.locator("summary").tap()  # selects the cell, which may scroll it
        chart.page.mouse.move(*centre(chart.locator(".points path").nth(1)), steps=3)
        expect(chart.locator(".hoverlayer")).to_contain_text("2")
        assert "Up to 3." in chart.aria_snapshot()

    @pytest.mark.parametrize("theme", ["dark", "light"])
    def test_labels_stand_out_in_a_contrast_theme(self, outputs, theme):
        page = outputs[0].page
        page.emulate_media(forced_colors="active", color_scheme=theme)
        for output, words in zip(outputs, FIGURES.values()):
            label = output.locator("svg text", has_text=words).first
            centre(label)
            pixels = Image.open(io.BytesIO(page.screenshot(clip=label.bounding_box()))).convert("L")
            light = (np.asarray(pixels) / 255) ** 2.2 + 0.05
            assert light.max() / light.min() > 7, words

    def test_a_swipe_scrolls_and_changes_nothing(self, outputs):
        page = outputs[0].page
        sliders = page.locator(".jp-OutputArea [role=slider]")
        values = "all => all.map(one => one.ariaValueNow)"
        before = sliders.evaluate_all(values)
        for output, part in zip(outputs, (".nsewdrag", ".track", ".plot", ".nsewdrag")):
            target = output.locator(part)
            x, y = centre(target)
            moved = [target.element_handle(), target.bounding_box()["y"] - 50]
            swipe(page, x, y, 10, -120)
            page.wait_for_function("([node, y]) => node.getBoundingClientRect().y < y", arg=moved)
        assert sliders.evaluate_all(values) == before
        swipe(page, *centre(outputs[2].locator(".plot")), 120, 10)
        expect(sliders.last).not_to_have_attribute("aria-valuenow", before[-1])

    def test_the_previous_curve_differs_in_more_than_colour(self, outputs):
        centre(outputs[2])
        outputs[2].locator("input").first.press("ArrowRight")
        expect(outputs[2].locator("svg text", has_text="before")).to_be_visible()
        dashes = outputs[2].locator(".picture > svg").evaluate_all("all => all.map(one => one.style.strokeDasharray)")
        assert len(dashes) == 4 and dashes[0] not in dashes[1:]

    def test_a_narrow_notebook_does_not_cut_off_a_title(self, outputs):
        outputs[0].page.set_viewport_size({"width": 768, "height": 1024})
        old = outputs[0].locator(".gtitle").element_handle()
        chart = run(outputs[0].page, 0, "Control+Enter")
        old.wait_for_element_state("hidden")
        title, picture = (chart.locator(part).first.bounding_box() for part in (".gtitle", ".main-svg"))
        assert max(outputs[0].bounding_box()["width"], title["width"]) < picture["width"]
        scroller = chart.locator(".jp-OutputArea-child").first
        swipe(chart.page, *centre(scroller), -120, 0)
        expect(scroller).not_to_have_js_property("scrollLeft", 0)


def test_the_quiz_has_targets_for_a_finger(show):
    shown = show(rl.show(traced(), ask=0), size=(500, 900), has_touch=True, reduced_motion="reduce")
    for name, reply in (("c1", "Not c1"), ("c0", "Right: c0 goes to rank 1. Round 0")):
        box = shown.button(name).bounding_box()
        assert min(box["width"], box["height"]) >= 44
        shown.button(name).tap()
        expect(shown[".say"]).to_contain_text(reply)


def test_the_player_announces_the_rank_that_the_arrows_select(show):
    shown = show(rl.show(traced(), round=0))
    shown.press("ArrowDown")
    assert "Rank 2 receives" in shown.aloud()
