"""The living ring in the real JupyterLab: a press, and a key, kill a real rank of a training that goes on."""

import harness
import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.browser
CODE = "import ringlab as rl; live = rl.training.live(epochs=200, autostart=False); live"


def test_ranks_are_killed_by_mouse_and_by_keyboard(lab, server):
    page = harness.Lesson(lab, server, "13_when_a_rank_dies").open().page
    page.set_viewport_size({"width": 1366, "height": 768})
    page.locator(".jp-Notebook .jp-CodeCell .cm-content").first.click()
    page.keyboard.press("Control+a")
    page.keyboard.insert_text(CODE)
    page.keyboard.press("Shift+Enter")
    ring = page.get_by_role("group", name="The ring")
    page.get_by_role("button", name="Start", exact=True).click()
    page.get_by_text("Training on 4 ranks").wait_for()
    ring.get_by_role("button", name="Kill rank 2").click()
    ring.get_by_role("button", name="Kill rank 2 (was 3)").wait_for()
    expect(ring.get_by_role("button", name="rank 2, dead")).to_be_disabled()
    page.get_by_label("Event log").get_by_text("the ring closes: 3 ranks go on").wait_for()
    ring.get_by_role("button", name="Kill rank 0").focus()
    page.keyboard.press("Tab")
    page.keyboard.press("Enter")
    page.get_by_text("Training on 2 ranks").wait_for()
    for name in ("Kill", "dead"):
        expect(ring.get_by_role("button", name=name)).to_have_count(2)
    # The loss is evaluated every fifth step, so both kills can come before the first point.
    expect(page.get_by_role("img", name="The loss after")).to_have_count(1)
    assert page.locator(".ringlab-team").bounding_box()["height"] < 500
