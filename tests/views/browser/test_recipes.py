"""In JupyterLab, the recipes' Plotly animation steps both ways in its new style, and their widgets work."""

import re

import harness
import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.browser


def test_the_animation_and_the_sliders(lab, server):
    notebook = harness.Lesson(lab, server, "recipes").open().run_all()
    assert notebook.cells_in_red() == []

    def cell_with(code):
        (number,) = (at for at in notebook.code() if code in "".join(notebook.cells()[at]["source"]))
        notebook.cell(number).scroll_into_view_if_needed()
        return notebook.cell(number)

    steps = cell_with("steps =")
    rail, arrows = steps.locator(".slider-rail-touch-rect"), steps.locator(".scatterlayer .js-line")
    rail.click()  # the middle of the slider is the end of the reduce-scatter
    expect(arrows).to_have_count(4)
    expect(arrows.first).to_have_css("stroke", "rgb(220, 20, 60)")
    expect(steps.locator(".heatmap-label").nth(1)).to_have_text(str(2 + 6 + 10 + 14))
    outlines = steps.locator(".shapelayer path")
    expect(outlines).to_have_attribute("d", re.compile(r"^([^Z]+Z){4}$"))  # one complete chunk on each rank
    rail.click(position={"x": 3, "y": 10})
    expect(arrows).to_have_count(0)
    expect(steps.locator(".gtitle")).to_contain_text("My ring")

    player = cell_with("rl.live")
    table = player.locator(".widget-html pre")
    expect(table).to_contain_text("round 0, reduce-scatter")
    for key, text in (("End", "round 5, all-gather"), ("Home", "no messages")):
        player.get_by_role("slider").first.press(key)
        expect(table).to_contain_text(text)

    cost = cell_with("widgets.interact")
    cost.locator(".noUi-handle").first.press("End")
    on_two_ranks = 2 * 0.2 + 1.2  # milliseconds, for 200 µs and 12 MB
    lab.wait_for_function(
        "([cell, y]) => Math.abs(cell.querySelector('.js-plotly-plot')?._fullData?.[0].y[0] - y) < 1e-9",
        arg=[cost.element_handle(), on_two_ranks],
    )
