"""All figures of all lessons as a narrow notebook and a wide one show them: every text whole, and none over another."""

import importlib.resources

import pytest
from playing import opening  # noqa: F401
from test_figures_access import outputs

import ringlab as rl
from ringlab.views.figures.figures import MIME

pytestmark = pytest.mark.browser

NARROW = 620  # pixels: in a narrower notebook, a chart keeps this width and scrolls (plotly.css)
LAPTOP = 760  # pixels: less than JupyterLab leaves for an output in a window of 1280, with the file browser open

# Draws a figure in a box of that width, gives the texts that are cut off, and the pairs that lie on each other.
# Neighbours on one axis are left out: where they have no room plotly turns them, and their boxes still touch.
CROWDED = """async ([{ data, layout }, width]) => {
  const box = document.querySelector("main").appendChild(document.createElement("div"));
  box.style.width = `${width}px`;
  await Plotly.newPlot(box, data, layout);
  const frame = box.querySelector(".main-svg").getBoundingClientRect();
  const axis = (text) => text.closest(".xtick, .ytick")?.parentNode;
  const texts = [...box.querySelectorAll(".main-svg text")]
    .map((text) => ({ said: text.textContent, at: text.getBoundingClientRect(), on: axis(text) }))
    .filter(({ said, at }) => said.trim() && at.width);
  const cut = texts.filter(({ at }) =>
    Math.min(at.left - frame.left, frame.right - at.right, at.top - frame.top, frame.bottom - at.bottom) < -1);
  const shared = (a, b) => [
    Math.min(a.right, b.right) - Math.max(a.left, b.left), Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top)];
  const pairs = texts.flatMap((a, i) => texts.slice(i + 1).filter((b) => {
    const [wide, high] = shared(a.at, b.at);
    return wide > 1 && high > 4 && !(a.on && a.on === b.on);
  }).map((b) => `${a.said} / ${b.said}`));
  box.remove();
  return [...cut.map(({ said }) => said), ...pairs];
}"""


@pytest.fixture
def page(show):
    page = show(html="").page
    page.add_script_tag(path=str(importlib.resources.files("plotly") / "package_data" / "plotly.min.js"))
    return page


def test_every_text_of_a_figure_has_room(page):
    figures = outputs(MIME)
    assert len(figures) >= 30
    for width in (NARROW, LAPTOP, 1000):
        crowded = {where: page.evaluate(CROWDED, [figure, width]) for where, figure in figures}
        assert (width, {where: found for where, found in crowded.items() if found}) == (width, {})


def test_long_names_have_room_in_their_legend(page):
    names = ["x" * 120, "W" * 120, "m" * 120, "<b>$5</b> & more " * 7, "short\nwith a note"]
    for panels in ([], names[:3]):
        chart = rl.plot(lines=dict.fromkeys(names, (1, 2, 3)), xlabel="ranks", panels=panels)
        for width in (NARROW, 1400):
            assert page.evaluate(CROWDED, [chart._repr_mimebundle_()[MIME], width]) == []
    page.evaluate("figure => Plotly.newPlot(document.querySelector('main'), figure)", chart._repr_mimebundle_()[MIME])
    assert page.locator(".legendtext").count() == len(names)


def test_no_chart_of_any_lesson_fixes_a_width_that_a_laptop_lacks():
    assert [where for where, figure in outputs(MIME) if figure["layout"].get("width", 0) > LAPTOP] == []


def test_no_other_figure_of_any_lesson_is_wider_than_a_laptops_notebook_or_wraps(show):
    figures = [(where, html) for where, html in outputs("text/html") if "<img" in html]
    assert len(figures) >= 80
    boxes = "".join(f'<section title="{where}" style="width:{LAPTOP}px">{html}</section>' for where, html in figures)
    page = show(html=boxes).page
    misfits = """(boxes) => boxes.filter((box) => {
      const rows = new Set([...box.querySelectorAll("div > figure")].map((panel) => panel.offsetTop));
      return box.scrollWidth > box.clientWidth || rows.size > 1;
    }).map((box) => box.title)"""
    assert page.locator("main > section").evaluate_all(misfits) == []


def test_texts_without_room_are_found(page):
    line = {"type": "scatter", "x": [1, 2], "y": [1, 2]}
    layout = {"title": {"text": "a title that is longer than its figure is wide, by far"}, "width": 300}
    layout["annotations"] = [{"x": 1.5, "y": 1.5, "text": text, "showarrow": False} for text in ("one", "two")]
    found = page.evaluate(CROWDED, [{"data": [line], "layout": layout}, 300])
    assert found == [layout["title"]["text"], "one / two"]
