"""The cost figures: lengths against simulated runs, and which figures apply."""

import json
import re

import numpy as np
import pytest

import ringlab as rl
from ringlab.verdicts import BadInput
from ringlab.views.scenes.cost_rounds import LATENCY, TRANSFER
from ringlab.views.scenes.scene import at_time

NETWORK = rl.Network(50e-6, 1 / 10e9)


def bars(figure, frame):
    """For each ring, its pieces (start, width, colour) from left to right."""
    rows = {}
    for mark in (at_time(mark, figure._frame_time(frame)) for mark in figure._scene.marks):
        if mark["kind"] == "rect" and mark["colour"] in (LATENCY, TRANSFER):
            rows.setdefault(mark["y"], []).append((mark["x"], mark["width"], mark["colour"]))
    return [sorted(row) for row in rows.values()]


@pytest.mark.parametrize("gamma", [0, 2e-10])
def test_rounds_can_be_counted_and_have_the_proportions_of_the_runs(gamma):
    network, ranks, nbytes = rl.Network(2e-6, 1e-10, gamma), (2, 3, 5, 8), 96_000
    figure = rl.curves(network, ranks=ranks, nbytes=nbytes, view="rounds")
    runs = [rl.run("ring", ranks=p, size=nbytes // 8, wire="virtual", network=network) for p in ranks]
    scale = 1000 / float(runs[-1].seconds)
    for run, timed, regrouped in zip(runs, bars(figure, None), bars(figure, len(ranks) + 1), strict=True):
        assert [colour for *_, colour in timed] == [LATENCY, TRANSFER] * run.rounds
        assert [colour for *_, colour in regrouped] == [TRANSFER] * run.rounds + [LATENCY] * run.rounds
        assert timed[0][1] == pytest.approx(2e-6 * scale, abs=0.01)
        for row in (timed, regrouped):
            starts, widths, _ = zip(*row, strict=True)
            assert starts == pytest.approx(np.cumsum(widths) - widths, abs=0.2)
            assert sum(widths) == pytest.approx(float(run.seconds) * scale, abs=0.2)


@pytest.mark.parametrize("nbytes", [3e6, 12e6, 1e8])
def test_the_line_of_the_limit_crosses_no_time(nbytes):
    marks = rl.curves(NETWORK, nbytes=nbytes, view="rounds")._scene.marks
    dotted = [mark for mark in marks if mark["kind"] == "lines" and "dash" in mark]
    near = [mark for mark in marks if mark.get("halo") and 0 < dotted[0]["xs"][0][0] - mark["x"] < 200]
    assert near
    assert not [label for label in near for line in dotted if line["ys"][0] - 3 < label["y"] < line["ys"][1] + 14]


@pytest.mark.parametrize(
    ("options", "names"),
    [
        ({}, ["Rounds", "Curves", "Comparison"]),
        ({"algorithm": "tree"}, ["Curves", "Comparison"]),
        ({"network": rl.Network(1e-6, 1e-9, 1e-9)}, ["Rounds", "Curves"]),
        ({"view": "compare"}, ["Comparison"]),
    ],
)
def test_the_figures_that_apply_are_offered(options, names):
    assert [one["name"] for one in rl.curves(**options).script_data()["figures"]] == names


@pytest.mark.parametrize(
    ("options", "cause"),
    [
        ({"view": "strips"}, "rounds, curves, compare"),
        ({"view": "rounds", "algorithm": "tree"}, "only the ring"),
        ({"view": "rounds", "ranks": 64}, "at most 32 ranks"),
        ({"view": "rounds", "nbytes": 0}, "a latency term plus"),
        ({"view": "rounds", "network": rl.Network(0, 1e-9)}, "alpha = 0, there is no latency term"),
        ({"view": "compare", "network": rl.Network(1e-6, 0)}, "beta = 0, there is no bandwidth term"),
        ({"view": "rounds", "live": True}, "leave out live="),
        ({"view": "compare", "network": rl.Network(1e-6, 1e-9, 1e-9)}, "gamma > 0"),
    ],
)
def test_a_figure_that_does_not_apply_is_refused(options, cause):
    with pytest.raises(BadInput, match=cause):
        rl.curves(**options)


@pytest.mark.parametrize("view", ["rounds", "curves", "compare"])
@pytest.mark.parametrize(("alpha", "nbytes"), [(1e-17, 1e18), (2000, 1e-17), (1e-6, 1)])
def test_extreme_models_get_a_picture(view, alpha, nbytes):
    figure = rl.curves(rl.Network(alpha, 1e-9), nbytes=nbytes, view=view)
    json.dumps(figure.script_data(), allow_nan=False)
    assert not re.search(r"\b(nan|inf)\b", figure._svg_at(figure._duration()))


def test_arrays_work_like_lists():
    for name, values in {"ranks": 2 ** np.arange(1, 4), "nbytes": np.logspace(3, 9, 3)}.items():
        assert rl.curves(**{name: values}).text == rl.curves(**{name: values.tolist()}).text
    assert rl.curves(ranks=np.array(4)).model.p == 4


def test_a_saved_frame_has_the_point_at_that_stop(tmp_path):
    rl.curves(NETWORK, nbytes=12e6, view="curves").save(tmp_path / "four.svg", frame=2)
    words = re.findall(">([^<]+)<", (tmp_path / "four.svg").read_text(encoding="utf-8"))
    assert "Ring all-reduce on P = 4 ranks, buffer size S = 12 MB." in " ".join(words)
    assert {"2.1 ms", "equal at P* = 24"} <= set(words)


@pytest.mark.slow
def test_live_sliders_reach_the_networks_values():
    alpha, bandwidth, _ = rl.curves(rl.Network(1e-9, 1 / 7200e9), live=True).children[0].children
    assert (alpha.value, bandwidth.value) == pytest.approx((1e-3, 7200))
