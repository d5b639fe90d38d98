"""On a laptop, Shift+Enter leaves the whole first animation of a lesson on screen."""

import pytest
from playwright.sync_api import expect
from sweeps import weekly

pytestmark = pytest.mark.browser

# JupyterLab scrolls after the output has arrived, so one look at the page may come too early.
AT_REST = """async scroller => {
    for (let still = 0, last; still < 60; last = scroller.scrollTop) {
        await new Promise(requestAnimationFrame);
        still = scroller.scrollTop === last ? still + 1 : 0;
    }
}"""


@pytest.mark.parametrize("name", ["00_start_here", weekly("03_the_ring_step_by_step")])
def test_the_title_the_ranks_and_play_are_on_screen_together(page, lesson, name):
    page.set_viewport_size({"width": 1366, "height": 768})
    opened = lesson(name)
    first = next(at for at in opened.code() if "rl.show(" in "".join(opened.cells()[at]["source"]))
    opened.cell(1).locator(".cm-content").click()
    for at in range(1, first + 1):
        page.keyboard.press("Shift+Enter")
        if at in opened.code():
            opened.cell(at).locator(".jp-OutputArea-output").first.wait_for()
    cell = opened.cell(first)
    cell.locator(".ringlab-player[data-steps]").wait_for()
    page.get_by_text("Python 3 (ipykernel) | Idle").wait_for()
    page.locator(".jp-WindowedPanel-outer").evaluate(AT_REST)
    for part in ("div:has(+ .ringlab-player)", "svg.stage", ".play"):
        expect(cell.locator(part)).to_be_in_viewport(ratio=0.99)
