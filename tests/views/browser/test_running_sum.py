"""The running sum on a page without a kernel: by mouse and by keyboard, read aloud, still without its script."""

import pytest
from playing import opening  # noqa: F401

import ringlab as rl

pytestmark = pytest.mark.browser


@pytest.fixture
def page(show):
    page = show(html=rl.running_sum()._repr_html_(), reduced_motion="reduce").page
    page.locator(".ringlab-walk .who").wait_for()
    return page


def test_it_steps_by_mouse_and_by_keyboard(page):
    who, said = page.locator(".who"), page.locator(".frame p")
    assert who.inner_html() == "rank 1"
    page.get_by_role("button", name="Forward").click()
    assert who.inner_html() == "rank 2"
    assert said.inner_text().startswith("Rank 2 adds 0.03231. float16 loses 4 bits and is 0.050 % off")
    assert said.get_attribute("aria-live") == "polite"
    page.get_by_role("slider").focus()
    for key, rank in (("End", 63), ("ArrowLeft", 62), ("Home", 0)):
        page.keyboard.press(key)
        assert who.inner_html() == f"rank {rank}"
    assert page.locator(".lost").count() == 0, "one number alone loses nothing"


def test_float32_is_flat_until_it_is_magnified(page):
    line = page.locator("[data-small]")
    assert "scale" in line.get_attribute("transform")
    page.get_by_label("magnify float32 8,192 times").check()
    assert "scale" not in line.get_attribute("transform")
    assert page.locator("[data-magnified]").text_content() == "float32 × 8192"


def test_it_plays_and_pauses(show):
    page = show(html=rl.running_sum([1, 2, 3])._repr_html_(), clock=True).page
    who = page.locator(".who")
    who.wait_for()
    page.get_by_role("button", name="Play").click()
    page.clock.run_for(400)
    assert who.inner_html() == "rank 2"
    page.clock.run_for(2000)
    assert page.get_by_role("button", name="Play").is_visible(), "it ends by itself"


def test_without_scripts_it_is_a_picture_with_words(show):
    page = show(html=rl.running_sum()._repr_html_(), java_script_enabled=False).page
    picture = page.locator(".ringlab-walk img")
    assert picture.is_visible()
    assert "29.90625" in picture.get_attribute("alt")
