"""A chart is brought into view when its cell is run, and stays where it is when a loop draws it again."""

import pytest
from playwright.sync_api import expect
from test_player_lab import code, open_notebook

pytestmark = pytest.mark.browser

# Draws the next chart when the test creates a file.
LOOP = """import os, time
import ringlab as rl
from IPython.display import clear_output, display
for epoch in range(3):
    while epoch and not os.path.exists(f"epoch-{epoch}"):
        time.sleep(0.05)
    clear_output(wait=True)
    display(rl.plot([0, 1], {"loss": [1, 0]}, title=f"Epoch {epoch}"))"""
SCROLLER = "document.querySelector('.jp-WindowedPanel-outer')"
CHART = "document.querySelector('.jp-Notebook .js-plotly-plot')"
CHART_TOP = f"{CHART}.getBoundingClientRect().top - {SCROLLER}.getBoundingClientRect().top"
FRAMES = "async () => { for (let i = 0; i < 10; i++) await new Promise(requestAnimationFrame); }"


def test_a_redrawn_chart_leaves_a_reader_who_has_scrolled_alone_until_the_cell_is_run_again(lab, server):
    lab.set_viewport_size({"width": 1280, "height": 720})
    text = [{"cell_type": "markdown", "id": f"text-{i}", "metadata": {}, "source": "text " * 90} for i in range(20)]
    open_notebook(lab, server, "loop.ipynb", code(1, LOOP), *text)
    lab.get_by_text("Python 3 (ipykernel) | Idle").wait_for(timeout=120_000)
    lab.locator(".jp-CodeCell .cm-content").first.click()
    lab.keyboard.press("Control+Enter")
    title = lab.locator(".jp-Notebook .gtitle")
    expect(title).to_have_text("Epoch 0")
    lab.get_by_text("The same as text").wait_for()
    lab.mouse.move(800, 660)
    lab.mouse.wheel(0, lab.evaluate(CHART_TOP) + 150)
    lab.wait_for_function(f"{CHART_TOP} < -140")
    for epoch in (1, 2):
        (server.folder / "my-lessons" / f"epoch-{epoch}").touch()
        expect(title).to_have_text(f"Epoch {epoch}")
        lab.get_by_text("The same as text").wait_for()
        lab.evaluate(FRAMES)
        assert lab.evaluate(CHART_TOP) < -100

    lab.keyboard.press("Control+Enter")
    expect(lab.locator(".jp-InputPrompt").first).to_have_text("[2]:")
    lab.wait_for_function(f"{CHART} && {CHART_TOP} >= 0")
