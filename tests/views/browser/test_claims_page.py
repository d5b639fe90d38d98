"""The course's pages in JupyterLab are read, not edited, and a claim's experiment comes in a cell of its own."""

import harness
import pytest
from playwright.sync_api import expect

from ringlab.classroom.records import ledger

pytestmark = pytest.mark.browser


def test_an_experiment_of_the_ledger_comes_in_a_new_cell_and_the_page_of_claims_opens_to_be_read(lab, server):
    page = harness.Lesson(lab, server, "16_audit_the_sources").open().page
    page.locator(".jp-Notebook .jp-CodeCell .cm-content").first.click()
    page.keyboard.press("Control+a")
    page.keyboard.insert_text('import numpy as np, ringlab as rl\nrl.audit("small-tests")')
    page.keyboard.press("Control+Enter")
    page.get_by_text("the cell below would give [True, True].").wait_for(timeout=1000 * harness.SECONDS)
    new = page.locator(".jp-Notebook .jp-CodeCell").nth(1)
    new.get_by_text("def finishes(size)").wait_for()
    new.locator(".cm-content").click()
    page.keyboard.press("Control+Enter")
    new.locator(".jp-OutputArea-output").get_by_text("[True, False]").wait_for(timeout=1000 * harness.SECONDS)

    page.get_by_role("link", name="The list of common misconceptions").click()
    page.locator(".jp-MarkdownViewer").get_by_role("heading", name="Common misconceptions").wait_for()
    expect(page.locator(".jp-MarkdownViewer details").first).to_be_visible()


def test_each_link_to_a_solution_opens_the_preview_at_its_heading_and_records_nothing(lab, server):
    page = harness.Lesson(lab, server, "06_time_alpha_beta_gamma").open().page
    viewer = page.locator(".jp-MarkdownViewer")
    for name in ("fit", "torus_cost"):  # the second link finds the page open
        page.get_by_role("tab", name="06_time").click()
        page.locator(f'.jp-Notebook a[href$="#{name}"]').click()
        expect(viewer.get_by_role("heading", name=name)).to_be_in_viewport()
        page.wait_for_function(
            "heading => heading.getBoundingClientRect().top < 150",
            arg=viewer.get_by_role("heading", name=name).element_handle(),
        )
    expect(viewer.locator("details[open], mjx-merror")).to_have_count(0)
    fold = viewer.locator("details", has_text="def torus_cost(")
    fold.locator("summary").click()
    expect(fold.locator("mjx-container").first).to_be_visible()
    code, below = fold.locator("pre").bounding_box(), fold.locator("p", has_text="Why it works").bounding_box()
    assert below["y"] - (code["y"] + code["height"]) >= 10
    assert not (server.folder / "my-lessons" / ledger.FILE).exists()
