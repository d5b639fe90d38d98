"""A button that a lesson tells its reader to press is there, under that name, also after Play has ended."""

import re

import harness
import nbformat
import pytest
from playing import opening  # noqa: F401
from playwright.sync_api import expect

pytestmark = pytest.mark.browser

EMPHASIS = re.compile(r"(?<![*\w])\*([A-Z][^*]*)\*(?![*\w])")
SCENE = re.compile("ringlab-(cost|drift)")


def animations_with_named_buttons():
    """The saved cost and drift animations, each with the buttons' names that the text around it emphasizes."""
    buttons = {"Add up by colour", "Back to rounds", "Magnify fp32", "Same scale", "Show the bits", "Hide the bits"}
    for path in sorted((harness.ROOT / "notebooks").glob("*.ipynb")):
        cells = nbformat.read(path, 4).cells
        for index, cell in enumerate(cells):
            html = "".join(output.get("data", {}).get("text/html", "") for output in cell.get("outputs", ()))
            if not SCENE.search(html) or not re.search('view="round', cell.source):
                continue
            named = buttons & set(EMPHASIS.findall(cells[index - 1].source + "\n" + cells[index + 1].source))
            if named:
                yield pytest.param(html, named, id=cell.id)


CASES = list(animations_with_named_buttons())


def test_the_lessons_name_some_buttons():
    assert len(CASES) >= 4


@pytest.mark.parametrize(("html", "named"), CASES)
def test_a_named_button_is_there_before_and_after_play(show, html, named):
    page = show(html=html, clock=True, reduced_motion="reduce").page
    play = page.get_by_role("button", name="Play")
    play.wait_for()
    assert named <= set(page.get_by_role("button").all_inner_texts())
    play.click()
    page.clock.run_for(40_000)
    expect(play).to_be_visible()
    assert named <= set(page.get_by_role("button").all_inner_texts())
