"""The ledger of claims in JupyterLab: its page is read, not edited, and an experiment comes in a cell of its own."""

import harness
import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.browser


def test_an_experiment_of_the_ledger_comes_in_a_new_cell_and_the_page_of_claims_opens_to_be_read(lab, server):
    page = harness.Lesson(lab, server, "16_audit_the_sources").open().page
    page.locator(".jp-Notebook .jp-CodeCell .cm-content").first.click()
    page.keyboard.press("Control+a")
    page.keyboard.insert_text('import numpy as np, ringlab as rl\nrl.audit("A3.13a")')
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
