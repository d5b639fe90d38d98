"""The explorer in JupyterLab on a laptop's screen, with the file list open."""

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import TimeoutError, expect

pytestmark = pytest.mark.browser


def serious_findings(page):
    violations = Axe().run(page, context=".ringlab-explorer").response["violations"]
    serious = [found for found in violations if found["impact"] in ("serious", "critical")]
    return [(found["id"], [node["html"][:160] for node in found["nodes"]]) for found in serious]


# The parts that the notebook's window cuts off or their card cannot hold, and the smallest text of the ring.
MISFITS = """panel => {
    const seen = panel.closest(".jp-WindowedPanel-outer").getBoundingClientRect();
    const player = panel.querySelector(".ringlab-player").shadowRoot;
    const parts = [
        ...panel.querySelectorAll(".ringlab-ask, .ringlab-controls, .ringlab-card, .ringlab-actions"),
        ...player.querySelectorAll(".play, .stage, .say"),
    ];
    const misfits = parts.filter(part => {
        const box = part.getBoundingClientRect();
        const spills = part.matches(".ringlab-card") && part.scrollWidth > part.clientWidth + 1;
        return spills || !box.height || box.top < seen.top - 1 || box.bottom > seen.bottom + 1;
    });
    const scale = player.querySelector(".stage").getScreenCTM().a;
    return [...misfits.map(part => part.getAttribute("class")), ...(scale < 0.85 ? [`scale ${scale}`] : [])];
}"""
# For each question, the move that answers it. Then the states with the longest numbers and notes.
MOVES = [
    (1, {"Format": "fp16"}, "6 rounds, 373 MB"),
    (2, {"Ranks": "End"}, "2,046 rounds, 995 MB"),
    (3, {"Parameters": "10,000"}, "2,046 rounds, 79.9 kB"),
    (4, {"Network": "ideal 400G"}, "510 rounds, 79.7 kB"),
    (5, {"Ranks": "End"}, "2,046 rounds, 497 MB"),
    (6, {"Fault": "one slow link"}, "Time: 149 ms"),
    (0, {"Fault": "one killed rank"}, "Steps: cut short"),
    (3, {"Format": "fp8", "Parameters": "70 billion", "Network": "home upload"}, "Time: 15.6 h"),
    (0, {"Format": "fp32", "Algorithm": "tree"}, "20 rounds, 2.8 TB"),
    (5, {"Algorithm": "halving", "Ranks": "End"}, "20 rounds, 497 MB"),
    (0, {"Algorithm": "direct"}, "2,046 rounds, 497 MB"),
]


def move(page, panel, label, value):
    if label == "Format":
        panel.get_by_role("button", name=value).click()
    elif label == "Ranks":
        panel.get_by_role("slider", name=label).press(value)
    else:
        menu = panel.locator(".widget-dropdown", has=page.get_by_text(label, exact=True)).locator("select")
        if isinstance(value, str):
            entries = [entry.replace("\xa0", " ") for entry in menu.locator("option").all_inner_texts()]
            value = next(index for index, entry in enumerate(entries) if entry.startswith(value))
        menu.select_option(index=value)


def assert_fits(page, panel):
    try:
        page.wait_for_function(f"panel => !({MISFITS})(panel).length", arg=panel.element_handle(), timeout=20_000)
    except TimeoutError:
        pytest.fail(f"at {page.viewport_size}, these do not fit: {panel.evaluate(MISFITS)}")


def test_controls_numbers_and_ring_are_on_screen_together_and_grow_with_the_window(page, lesson):
    page.set_viewport_size({"width": 1280, "height": 600})
    lesson("explorer")
    page.locator(".jp-NotebookPanel-toolbar [data-jp-item-name=run]").click()  # the first click starts it
    panel = page.locator(".ringlab-explorer")
    expect(panel.get_by_role("button", name="Play")).to_be_in_viewport(ratio=1)
    heights = []
    for width, height, theme in ((1280, 600, "Light"), (1366, 650, "Dark"), (1920, 1000, "Dark")):
        if heights:  # the first page is left as running the cell has scrolled it
            page.evaluate(f"jupyterapp.commands.execute('apputils:change-theme', {{theme: 'JupyterLab {theme}'}})")
            page.locator(".ringlab-explorer.dark").wait_for()
            page.locator("#jupyterlab-splash").wait_for(state="detached")
            page.set_viewport_size({"width": width, "height": height})
            panel.evaluate("panel => panel.scrollIntoView()")
        assert_fits(page, panel)
        for question, moves, spoken in MOVES:
            for label, value in {"Question": question, **moves}.items():
                move(page, panel, label, value)
            expect(panel.locator(".ringlab-spoken")).to_contain_text(spoken)
            expect(panel).not_to_contain_class("ringlab-busy")
            assert_fits(page, panel)
        heights.append([panel.locator(part).first.bounding_box()["height"] for part in (".stage", ".ringlab-plot")])
    assert all(small < medium < large for small, medium, large in zip(*heights, strict=True))


def test_it_follows_its_controls_and_leads_to_processes_and_code(page, lesson):
    page.set_viewport_size({"width": 1366, "height": 650})
    lesson("explorer")
    page.keyboard.press("Shift+Enter")
    panel = page.locator(".ringlab-explorer")
    numbers = panel.locator(".ringlab-headline strong")

    def button(name):
        return panel.get_by_role("button", name=name)

    expect(button("Play")).to_be_in_viewport(ratio=1)
    expect(panel.locator(".ringlab-answers")).to_be_in_viewport(ratio=1)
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
