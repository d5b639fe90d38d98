"""On a laptop, Shift+Enter through a lesson leaves the title of its own Plotly figure on screen."""

import harness
import pytest
from playwright.sync_api import expect
from test_first_animation import AT_REST

pytestmark = pytest.mark.browser

NOTEBOOK = "jupyterapp.shell.currentWidget.content"
MASTERS = sorted(
    path.stem for path in harness.ROOT.glob("notebooks/*.ipynb") if b"rl.show_plotly(" in path.read_bytes()
)
IN_CI = ["01_averaging_is_the_job"]
LESSONS = IN_CI + [pytest.param(name, marks=pytest.mark.night) for name in MASTERS if name not in IN_CI]


@pytest.mark.parametrize("name", LESSONS)
def test_the_title_is_in_view(page, lesson, name):
    page.set_viewport_size({"width": 1366, "height": 768})
    opened = lesson(name)
    cells = opened.cells()
    last = next(at for at in opened.code() if "rl.show_plotly(" in "".join(cells[at]["source"]))
    opened.cell(0).locator("h1").click()
    for at, cell in enumerate(cells[: last + 1]):
        page.wait_for_function(f"{NOTEBOOK}.activeCellIndex === {at}")
        page.keyboard.press("Shift+Enter")
        if cell["cell_type"] == "code":
            page.wait_for_function(f"{NOTEBOOK}.widgets[{at}].model.executionCount", timeout=1000 * harness.SECONDS)
    title = opened.cell(last).locator(".jp-RenderedPlotly .gtitle")
    title.wait_for()
    page.locator(".jp-WindowedPanel-outer").evaluate(AT_REST)
    expect(title).to_be_in_viewport(ratio=0.99)
