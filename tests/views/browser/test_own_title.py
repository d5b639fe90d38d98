"""A user's title stays the headline of a live figure, as text, on every tab and at every step."""

import pytest
from playwright.sync_api import expect

import ringlab as rl

pytestmark = pytest.mark.browser

TITLE = "Our <b>cluster</b> & $1"


@pytest.mark.parametrize("name", ["curves", "show_drift"])
def test_the_title_is_on_every_tab(name, opened, tmp_path):
    getattr(rl, name)(title=TITLE).save(tmp_path / "figure.html")
    page = opened(tmp_path / "figure.html")
    tabs = page.locator(".tabs button")
    expect(tabs).to_have_count(3)
    for tab in tabs.all():
        tab.click()
        expect(page.locator("p.title")).to_have_text(TITLE)
        page.get_by_role("slider").first.press("End")
        expect(page.locator("p.title")).to_have_text(TITLE)
