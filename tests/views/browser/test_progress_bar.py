"""Progress bars in JupyterLab: they advance, disappear, and raise no error in the page."""

import pytest
from playwright.sync_api import expect
from test_coming_back import BARS_AT_ONCE, Asked

pytestmark = pytest.mark.browser

BRIEF_BARS = """for _ in range(100):
    with progress.Progress("adding", 1) as bar:
        bar.reach(1)"""
PAUSED_BAR = """progress.EVERY = 0
with {place}, progress.Progress("<b>adding</b>", 8) as bar:
    bar.reach(2)
    input("first")
    bar.reach(6, "loss 0.5")
    input("second")"""
PLACES = "from contextlib import nullcontext\nfrom ipywidgets import Output\nout = Output()\nout"
LAST_WIDGET = "from ipywidgets import HBox, Label\nHBox([Label('finished')])"


def test_work_that_ends_as_its_bar_appears_raises_no_error(lab, server):
    notebook = Asked(lab, server, "brief-bars.ipynb", BARS_AT_ONCE, BRIEF_BARS, LAST_WIDGET)
    notebook.run_all()
    notebook.output("finished")
    expect(lab.locator(".jp-OutputArea progress")).to_have_count(0)
    notebook.has_no_error()
    assert lab.errors == []


@pytest.mark.parametrize(("name", "place"), [("cell", "nullcontext()"), ("output-widget", "out")])
def test_a_bar_advances_and_disappears(lab, server, name, place):
    notebook = Asked(lab, server, f"bar-in-{name}.ipynb", BARS_AT_ONCE, PLACES, PAUSED_BAR.format(place=place))
    notebook.run_all()
    bar = lab.locator(".jp-OutputArea progress")
    for prompt, count, text in (("first", 2, "<b>adding</b>"), ("second", 6, "loss 0.5")):
        expect(bar).to_have_js_property("position", count / 8)
        notebook.output(f"{count}/8")
        notebook.output(text)
        lab.locator(".jp-Stdin").filter(has_text=prompt).locator("input").press("Enter")
    expect(bar).to_have_count(0)
    notebook.has_no_error()
