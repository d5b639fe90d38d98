"""A saved notebook that JupyterLab does not trust: figures in the page's ink, and a player that says how to go on."""

import nbformat
import pytest
from sweeps import weekly

import ringlab as rl

pytestmark = pytest.mark.browser

CONTRAST = """() => {
  const channel = (c) => (c /= 255) <= 0.03928 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4;
  const light = (colour) => {
    const [r, g, b] = colour.match(/[\\d.]+/g).map(Number).map(channel);
    return 0.2126 * r + 0.7152 * g + 0.0722 * b;
  };
  const ground = light(getComputedStyle(document.querySelector(".jp-Notebook")).backgroundColor);
  const texts = [...document.querySelectorAll(".js-plotly-plot .main-svg text")].filter((text) => text.textContent);
  return texts.map((text) => {
    const [x, y] = [light(getComputedStyle(text).fill), ground].sort((a, b) => b - a);
    return (x + 0.05) / (y + 0.05);
  });
}"""


@pytest.fixture
def saved(server):
    """The name of a notebook with the outputs of a figure and of a player, which no kernel here has made."""
    run = rl.run("ring", wire="virtual")
    player = rl.show(run)
    bundles = [
        rl.scaling.published()._repr_mimebundle_(),
        {"text/plain": repr(player), "text/html": player._repr_html_()},
    ]
    outputs = [nbformat.v4.new_output("execute_result", data=data, execution_count=1) for data in bundles]
    cells = [nbformat.v4.new_code_cell("shown", outputs=[output], execution_count=1) for output in outputs]
    notebook = nbformat.v4.new_notebook(cells=cells)
    server.api("PUT", "api/contents/saved.ipynb", {"type": "notebook", "content": notebook})
    yield "saved.ipynb"
    server.api("DELETE", "api/contents/saved.ipynb")


@pytest.mark.parametrize("theme", [weekly("light"), "dark"])
def test_an_untrusted_notebook_shows_all_it_can_and_says_how_to_trust_it(page, server, saved, theme):
    server.set_theme(theme)
    page.goto(f"{server.base}lab/tree/{saved}?reset&token={server.token}")
    page.locator(".js-plotly-plot .gtitle").first.wait_for()
    page.locator(".jp-OutputArea img[alt]").first.wait_for()
    ratios = page.evaluate(CONTRAST)
    assert len(ratios) > 15
    assert min(ratios) >= 4.5
    assert page.locator(".jp-OutputArea img[alt]").count() == 1, "a player's; a figure's is for pages without plotly"
    how = page.locator(".ringlab-player p, .jp-RenderedHTML p").inner_text()
    assert how.endswith("trust the notebook: View > Activate Command Palette > Trust Notebook.")
