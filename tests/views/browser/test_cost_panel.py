"""The cost chart on a page without a kernel: it shows what the closed forms and the simulator give."""

import re

import harness
import numpy as np
import pytest
from playing import opening  # noqa: F401
from playwright.sync_api import expect
from test_first_animation import AT_REST
from test_player_lab import code, open_notebook

import ringlab as rl
from ringlab.timing.panel_model import LINKS

pytestmark = pytest.mark.browser
NETWORK = rl.Network(10e-6, 1 / 10e9)
UNITS = {"ns": 1e-9, "µs": 1e-6, "ms": 1e-3, "s": 1}


@pytest.fixture
def panel(show):
    def opened(figure=None, **options):
        figure = figure or rl.curves(NETWORK, ranks=8, nbytes=8e6, view="curves")
        page = show(html=figure._repr_html_(), **options).page
        page.locator(".selected").wait_for()
        return page

    return opened


def times(locator):
    """The times in an element's text, in seconds."""
    found = re.findall(r"([\d.,]+) (ns|µs|ms|s)\b", locator.text_content())
    return [float(number.replace(",", "")) * UNITS[unit] for number, unit in found]


def selected(page):
    return page.locator(".selected").get_attribute("aria-valuetext").partition(";")[0]


def press(page, name):
    page.get_by_role("button", name=name).click()


def formulas(page):
    """The times of the ring, the tree and the star."""
    return [times(line)[0] for line in page.locator(".picture text", has_text=") = ").all()]


def test_ring_tree_and_star_take_as_long_as_in_the_simulator(panel):
    network, nbytes = rl.Network(2e-6, 1 / 20e9), 8 * 5040  # whole chunks for 2 to 10 ranks
    page = panel(rl.curves(network, ranks=2, nbytes=nbytes, view="compare"))
    for p in range(2, 10):
        inputs = [np.ones(nbytes // 8)] * p
        runs = [rl.run(name, inputs, wire="virtual", network=network) for name in ("ring", "tree", "star")]
        assert formulas(page) == pytest.approx([run.seconds for run in runs], rel=0.005)  # three digits
        page.locator(".selected").press("ArrowRight")


def test_the_comparison_marks_the_crossing_and_offers_real_links(panel):
    page = panel(rl.curves(NETWORK, ranks=8, nbytes=8e6, view="compare"))
    costs = {name: [rl.cost.seconds(name, p, 8e6, 1e-5, 1e-10) for p in range(2, 4097)] for name in ("ring", "tree")}
    crossing = 2 + np.flatnonzero(np.less(costs["ring"], costs["tree"]))[-1]
    assert float(page.locator(".picture").get_by_text("P ≈").text_content().split()[-1]) == pytest.approx(
        crossing, rel=0.02
    )
    for link in LINKS:
        page.get_by_label("link", exact=True).select_option(label=link.name)
        assert formulas(page)[0] == pytest.approx(rl.cost.seconds("ring", 8, 8e6, link.alpha, 1 / link.rate), rel=0.005)
        assert page.locator(".source").inner_text() == link.source


def test_a_slider_gives_the_closed_form_and_leaves_the_previous_curve(panel):
    page = panel()
    curves = page.locator(".picture svg")
    expect(curves).to_have_count(3)
    for _ in range(10):  # a factor of ten in all, in one gesture
        page.get_by_role("slider", name="Buffer size S").press("ArrowLeft")
    expect(curves).to_have_count(4)
    total = rl.cost.seconds("ring", 8, 8e5, 1e-5, 1e-10)
    assert times(page.locator(".picture text").nth(1)) == pytest.approx([total], rel=0.005)
    expect(page.locator(".picture")).to_contain_text(f"equal at P* = {rl.cost.crossover(8e5, 1e-5, 1e-10):.0f}")


def test_the_point_follows_the_mouse_and_keys(panel):
    page = panel()
    start, tick = page.locator(".selected").bounding_box(), page.locator(".picture").get_by_text("1,000").bounding_box()
    page.mouse.move(start["x"] + 10, start["y"] + 10)
    page.mouse.down()
    page.mouse.move(tick["x"] + tick["width"] / 2, 5, steps=3)  # even outside the chart
    page.mouse.up()
    assert selected(page) == "1,024"
    assert "Latency-bound" in page.get_by_role("status").inner_text()
    page.keyboard.press("Home")
    page.keyboard.press("ArrowRight")
    assert selected(page) == "3"


def test_on_a_phone_it_fits_and_follows_a_finger(panel):
    page = panel(size=(375, 700), has_touch=True)
    start, touch = page.locator(".selected").bounding_box(), page.context.new_cdp_session(page)
    for kind, right in (("touchStart", 0), ("touchMove", 40), ("touchMove", 300)):
        at = {"x": min(start["x"] + 10 + right, 370), "y": start["y"] + 10}
        touch.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": [at]})
    touch.send("Input.dispatchTouchEvent", {"type": "touchEnd", "touchPoints": []})
    expect(page.locator(".selected")).to_have_attribute("aria-valuetext", re.compile("^4,096"))
    assert page.evaluate("document.documentElement.scrollWidth") <= 375


@pytest.mark.parametrize(("axis", "motion", "last"), [("ranks", "reduce", "4,096"), ("bytes", "no-preference", "1 GB")])
def test_play_sweeps_the_axis_once(panel, axis, motion, last):
    page = panel(rl.curves(NETWORK, axis, 8, 8e6), clock=True, reduced_motion=motion)
    press(page, "Play")
    seen = []
    for _ in range(14):
        seen.append(selected(page))
        page.clock.run_for(1000)
    assert selected(page) == last and page.get_by_role("button", name="Play").is_visible()
    if motion == "reduce":
        assert list(dict.fromkeys(seen)) == ["2", "8", "32", "128", "512", "2,048", "4,096"]
    else:
        assert seen[0] == "1 kB" and len(set(seen)) > 10


# Holds the page while Plotly's large script loads.
BUSY_PAGE = """const make = URL.createObjectURL;
URL.createObjectURL = (blob) => {
  if (blob.size > 1e6) for (const end = Date.now() + 2500; Date.now() < end; );
  return make(blob);
};"""


def test_the_live_chart_follows_its_sliders_on_a_page_that_was_slow_to_start(page, server):
    page.add_init_script(BUSY_PAGE)
    open_notebook(page, server, "live.ipynb", code(0, "import ringlab as rl\nrl.curves(live=True)"))
    page.get_by_text("Python 3 (ipykernel) | Idle").wait_for()
    page.keyboard.press("Shift+Enter")
    latency = "document.querySelector('.js-plotly-plot')?.data?.[0]?.y?.[0]"  # of two rounds
    page.wait_for_function(f"{latency} === 2e-6")
    page.locator(".noUi-handle").first.press("End")
    page.wait_for_function(f"{latency} === 0.2")


def test_lesson_06s_charts_land_on_screen_and_its_slider_leaves_a_picture(page, server):
    page.set_viewport_size({"width": 1280, "height": 600})
    cells = harness.Lesson(page, server, "06_time_alpha_beta_gamma").cells()
    imports, slider = ("".join(cell["source"]) for cell in cells if cell["id"] in ("l06-01", "l06-own"))
    answer = "def cost(p, nbytes, alpha, beta):\n    return nbytes * beta"
    sources = [f"{imports}\n{answer}\nrl.plot([1, 2], {{'a': [1, 2]}}, title='A chart')", slider, "pass\n" * 40]
    open_notebook(page, server, "own.ipynb", *(code(number, source) for number, source in enumerate(sources)))
    page.get_by_text("Python 3 (ipykernel) | Idle").wait_for()
    scroller, handle = page.locator(".jp-WindowedPanel-outer"), page.locator(".noUi-handle")
    for parts in ([scroller.locator(".gtitle")], [handle, page.locator(".ringlab-box img")]):
        page.keyboard.press("Shift+Enter")
        parts[-1].wait_for()
        scroller.evaluate(AT_REST)
        for part in parts:
            expect(part).to_be_in_viewport(ratio=0.99)
    values = page.locator(".ringlab-box details pre")
    expect(values).to_contain_text("your cost (line): (2, 0.001)")
    handle.press("End")
    expect(values).to_contain_text("your cost (line): (2, 0.1)")

    page.evaluate("jupyterapp.shell.currentWidget.context.save()")
    harness.close_tabs(page)
    page.evaluate("async () => void await jupyterapp.commands.execute('docmanager:open', {path: 'own.ipynb'})")
    error = page.get_by_text("model not found")
    expect(error).to_be_attached()
    expect(page.locator(".ringlab-still img")).to_be_visible()
    expect(error).to_be_hidden()
