"""Still pictures of the figures that notebooks build with Plotly."""

import base64
import datetime
import json
import re
from pathlib import Path

import numpy as np
import plotly.graph_objects as go
import pytest

import ringlab as rl
from ringlab.verdicts import BadInput


def test_each_marker_keeps_its_colour_and_opacity_and_text_stays_text():
    marker = {"symbol": "square", "color": ["#102030", "#405060"], "opacity": [1, 0.2]}
    html = rl.views.still_image(go.Figure(go.Scatter(x=np.arange(2), y=[0, 1], mode="markers", marker=marker)), "a <b>")
    svg = base64.b64decode(re.search(r'base64,(.*?)"', html)[1]).decode()
    assert 'fill="#102030ff"' in svg and 'fill="#40506033"' in svg and "a &lt;b&gt;" in html


@pytest.mark.parametrize(
    ("figure", "cause"),
    [(None, "takes a Plotly figure"), (go.Figure(go.Pie()), "pie"), (go.Figure(go.Bar()), "cannot be drawn")],
)
def test_what_cannot_be_drawn_is_refused(figure, cause):
    with pytest.raises(BadInput, match=cause):
        rl.views.still_image(figure, "")


@pytest.mark.parametrize(
    "trace",
    [
        go.Scatter(x=[datetime.date(2026, 1, day) for day in (1, 2)], y=[1, 2]),
        go.Scatter(x=np.array(["2026-01-01", "2026-01-02"], "datetime64[D]"), y=[1, 2]),
        go.Scatter(y=[1e308, -1e308]),
    ],
)
def test_values_that_cannot_be_drawn_are_refused_with_the_call_that_shows_them(trace):
    with pytest.raises(BadInput, match=r"rl\.show_plotly"):
        rl.still_image(go.Figure(trace), "")


def test_a_figure_with_many_points_gets_only_the_text():
    html = rl.still_image(go.Figure(go.Scatter(y=np.random.default_rng(0).random(20_000))), "noise")
    assert "noise" in html and "<img" not in html


def picture(*traces, **layout):
    html = rl.still_image(go.Figure(list(traces), layout), "text")
    return base64.b64decode(re.search(r'base64,(.*?)"', html)[1]).decode()


@pytest.mark.parametrize(
    "trace",
    [
        go.Bar(x=[0, 1], y=[1, 2]),
        go.Bar(y=[1, -2]),
        go.Bar(x=[1, 2]),
        go.Bar(x=["a", "b"], y=np.array([1, 2]), marker_color=[3, 4]),
        go.Heatmap(z=[[1, 2], [3, 4]]),
        go.Heatmap(z=np.eye(2), x=["a", "b"], y=["c", "d"], colorscale="Blues", texttemplate="%{z}"),
        go.Scatter(y=[1, 2]),
        go.Scatter(x=[1, 2]),
        go.Scatter(y=[1, None, np.nan, 2], mode="markers+text", text="a"),
        go.Scatter(x=[0, 1, 1], y=[0, 0, 1], fill="toself"),
        go.Scatter(y=[1, 2], xaxis="x2", yaxis="y2"),
    ],
)
def test_a_trace_needs_no_more_than_plotly_asks_for(trace):
    svg = picture(trace)
    assert re.search(r'<path (?![^>]*#e4e4e9)[^>]* d="M', svg) and "nan" not in svg


def test_bars_stand_side_by_side_within_the_picture():
    svg = picture(go.Bar(x=[0, 10], y=[1, 2], marker_color="#111111"), go.Bar(x=[0, 10], y=[2, 1]))
    boxes = sorted((float(x), float(x) + float(w)) for x, w in re.findall(r"M([\d.]+) [\d.]+h([\d.]+)v", svg))
    edges = np.ravel(boxes)
    assert len(boxes) == 4 and np.all(np.diff(edges) > -0.2) and edges[0] > 0 and edges[-1] < 760


def test_a_figure_with_the_courses_layout_keeps_its_title_and_subtitle():
    svg = picture(go.Scatter(y=[1, 2]), **rl.chart_layout("a < b, and so on " * 4 + "\nthe <b> key"))
    assert ("a &lt; b, and so on " * 4).strip() in svg and 'class="u">the &lt;b&gt; key<' in svg


@pytest.mark.parametrize("lesson", ["03b", "20", "21"])
def test_the_saved_animations_have_a_picture_for_previews(lesson):
    (path,) = (Path(__file__).parents[2] / "notebooks").glob(f"{lesson}_*.ipynb")
    cells = json.loads(path.read_text(encoding="utf-8"))["cells"]
    outputs = [output.get("data", {}) for cell in cells for output in cell.get("outputs", ())]
    previews = ["".join(data["text/html"]) for data in outputs if "application/vnd.plotly.v1+json" in data]
    assert previews and all(preview.startswith("<img") for preview in previews)


def test_a_coloraxis_is_drawn_in_the_default_blues():
    values = [[1, 2], [3, 4]]
    on_axis = picture(go.Heatmap(z=values, coloraxis="coloraxis"), coloraxis={"colorscale": "Reds"})
    assert on_axis == picture(go.Heatmap(z=values)) != picture(go.Heatmap(z=values, colorscale="Reds"))
