"""The explorer in JupyterLab on a laptop's screen, with the file list open."""

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

pytestmark = pytest.mark.browser


def serious_findings(page):
    violations = Axe().run(page, context=".ringlab-explorer").response["violations"]
    serious = [found for found in violations if found["impact"] in ("serious", "critical")]
    return [(found["id"], [node["html"][:160] for node in found["nodes"]]) for found in serious]


def test_it_fits_follows_its_controls_and_leads_to_processes_and_code(page, lesson):
    page.set_viewport_size({"width": 1366, "height": 768})
    lesson("explorer")
    for _ in range(2):
        page.keyboard.press("Shift+Enter")
    panel = page.locator(".ringlab-explorer")
    numbers = panel.locator(".ringlab-headline strong")

    def button(name):
        return panel.get_by_role("button", name=name)

    expect(button("Play")).to_be_in_viewport(ratio=1)
    expect(panel).to_be_in_viewport(ratio=0.99)
    button("fp16").click()
    expect(button("fp16")).to_have_attribute("aria-pressed", "true")
    expect(panel.locator(".ringlab-spoken")).to_contain_text("Steps: 6 rounds, 373 MB. Time: 7.47 ms.")
    button("Explain").click()
    expect(panel.locator(".ringlab-message p")).to_be_in_viewport(ratio=1)
    assert serious_findings(page) == []
    expect(button("Explain")).to_be_in_viewport(ratio=1)

    slider = panel.get_by_role("slider", name="Ranks")
    slider.hover()
    start = slider.bounding_box()
    page.mouse.down()
    for distance in (300, -100, 300):
        page.mouse.move(start["x"] + distance, start["y"], steps=10)
    page.mouse.up()
    button("Run on real processes").click()  # answered after every move of the drag
    expect(panel.locator(".ringlab-message").last).to_contain_text("Measured on")
    expect(slider).to_have_attribute("aria-valuetext", "1024")
    expect(numbers.first).to_have_text("2,046 rounds, 497 MB")

    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    button("Python code").click()
    button("Copy").click()
    button("Copied").wait_for()
    assert "'ring', 1024" in page.evaluate("navigator.clipboard.readText()")

    page.evaluate("jupyterapp.commands.execute('apputils:change-theme', {theme: 'JupyterLab Dark'})")
    page.locator(".ringlab-explorer.dark").wait_for()
    page.locator("#jupyterlab-splash").wait_for(state="detached")
    assert serious_findings(page) == []
    page.evaluate("jupyterapp.commands.execute('application:toggle-left-area')")
    page.set_viewport_size({"width": 683, "height": 384})  # 200% zoom
    page.wait_for_function("panel => panel.scrollWidth <= panel.clientWidth + 1", arg=panel.element_handle())
