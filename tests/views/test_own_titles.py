"""A title replaces the headline of the cost and drift figures, and two runs side by side are told apart."""

import html
import xml.etree.ElementTree as ET

import numpy as np
import pytest

import ringlab as rl

TITLE = "Our <b>cluster</b> & $1 $2"
NETWORK = rl.Network(latency=5e-6, bandwidth="100 Gb/s")
GRADIENTS = np.random.default_rng(0).standard_normal((9, 16))
FIGURES = {
    **{view: (rl.curves, {"view": view}) for view in ("rounds", "curves", "compare")},
    "no latency": (rl.curves, {"network": NETWORK.but(alpha=0)}),
    "no time": (rl.curves, {"network": rl.Network(0, 0)}),
    "several": (rl.curves, {"algorithms": ["ring", "tree"]}),
    **{view: (rl.show_drift, {"data": GRADIENTS, "view": view}) for view in ("rounding", "spread", "order")},
    "typical": (rl.drift_curves, {"ranks": [2, 4]}),
    "backward": (rl.drift_curves, {}),
}


def saved_texts(figure, folder, **options):
    figure.save(folder / "figure.svg", **options)
    texts = ET.parse(folder / "figure.svg").iter("{http://www.w3.org/2000/svg}text")
    return ["".join(text.itertext()) for text in texts]


@pytest.mark.parametrize("name", FIGURES)
def test_the_title_is_the_headline_and_stays_text(name, tmp_path):
    function, options = FIGURES[name]
    figure = function(**options, title=TITLE)
    assert saved_texts(figure, tmp_path)[0].startswith(TITLE)
    assert html.unescape(figure.to_plotly().layout.title.text) == TITLE
    assert "<b>" not in figure.to_plotly().layout.title.text + figure._repr_html_()
    assert html.escape(TITLE) in figure._repr_html_()
    with pytest.raises(rl.BadInput, match="title"):
        function(**options, title=7)


def test_every_tab_menu_and_step_of_a_live_figure_has_the_title():
    for figure in (rl.curves(title=TITLE), rl.show_drift(GRADIENTS, title=TITLE)):
        scenes = [scene for tab in figure.script_data()["figures"] for scene in tab.get("scenes", [tab])]
        assert {scene["title"] for scene in scenes} == {TITLE}
        assert {step["title"] for scene in scenes for step in scene.get("steps", ())} == {None}
    assert rl.curves(live=True, title="Ours").children[1].layout.title.text.startswith("Ours<br>")


def test_a_long_title_is_wrapped_above_the_subtitle(tmp_path):
    title = " ".join(["gradients"] * 12)
    texts = saved_texts(rl.curves(title=title), tmp_path)
    assert " ".join(texts[:2]) == title
    heights = [float(text.get("y")) for text in ET.parse(tmp_path / "figure.svg").findall("{*}text")]
    assert min(np.diff(heights[:3])) >= 20


ONES = np.ones((4, 4), np.float32)


@pytest.mark.parametrize(
    ("first", "second", "labels"),
    [
        ({"dtype": "fp16"}, {"dtype": "fp32"}, ["fp16", "fp32"]),
        ({"dtype": "fp16"}, {"dtype": "bf16"}, ["fp16", "bf16"]),
        ({}, {"wire_dtype": "fp16"}, ["fp32", "fp32 sent as fp16"]),
        ({}, {"inputs": ONES.astype(np.float16)}, ["results in fp32", "results in fp16"]),
        ({"dtype": "fp16"}, {"inputs": ONES[:2]}, ["4 ranks, fp16", "2 ranks, fp32"]),
        ({}, {"inputs": ONES[:, :2]}, ["4 elements", "2 elements"]),
        ({}, {"op": "max"}, ["sum", "max"]),
        ({}, {"network": "400G"}, ["no network", "400G"]),
        ({"network": NETWORK}, {"network": NETWORK.but(alpha=1e-3)}, ["5 µs", "1 ms"]),
        ({"network": NETWORK}, {"network": NETWORK.slow_rank(1, 10)}, ["no slow ranks", "with slow="]),
        ({}, {"inputs": 2 * ONES}, ["run 1", "run 2"]),
    ],
)
def test_two_runs_of_one_algorithm_are_labelled_with_what_differs(first, second, labels, tmp_path):
    runs = [rl.run("ring", **{"inputs": ONES, "wire": "virtual"} | options) for options in (first, second)]
    player = rl.show(runs[0], beside=runs[1])
    labels = [f"ring, {label}" for label in labels]
    assert [player.data()["name"], player.options()["beside"]["name"]] == labels
    texts = saved_texts(player, tmp_path)
    assert all(any(text.startswith(label) for text in texts) for label in labels)


def test_saved_traces_are_labelled_too_and_different_algorithms_keep_their_names(tmp_path):
    for name in ("fp16", "fp32"):
        rl.run("ring", ONES, dtype=name, wire="virtual").trace.save(tmp_path / f"{name}.json")
    first, second = rl.load(tmp_path / "fp16.json"), rl.load(tmp_path / "fp32.json")
    assert rl.show(first, beside=second).data()["name"] == "ring, fp16"
    assert rl.show(first, beside=rl.run("tree", wire="virtual")).data()["name"] == "ring_allreduce"
