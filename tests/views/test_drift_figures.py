"""The drift figures: their numbers and positions against runs, and data that no format can hold."""

import json
import re

import numpy as np
import pytest

import ringlab as rl
from ringlab import numerics
from ringlab.verdicts import BadInput
from ringlab.views.figures.drift_player import VIEWS, DriftPlayer, default_data
from ringlab.views.palette import FORMATS as COLOURS
from ringlab.views.scenes.drift_sums import FORMATS, Sums, in_format, percent, rms, traced
from ringlab.views.scenes.drift_ticks import CENTRES, typical_element
from ringlab.views.scenes.histogram import BASE
from ringlab.views.scenes.scene import at_time

pytestmark = pytest.mark.filterwarnings("ignore::ringlab.ranks.remarks.LowPrecision")


def figure(values, view=None, algorithm=rl.tree_allreduce):
    views = [view] if view else list(VIEWS)
    return DriftPlayer({"test": np.asarray(values, float)}, [len(values)], [algorithm], False, views)


def marks(shown, frame=None, **wanted):
    """The marks of the wide layout at a step, with these attributes."""
    every = (at_time(mark, shown._frame_time(frame)) for mark in shown._scene.marks if mark.get("only") != "narrow")
    return [mark for mark in every if wanted.items() <= mark.items() and mark.get("opacity") != 0]


def errors_of_run(algorithm, values, form):
    inputs = in_format(values, form)
    run = rl.run(algorithm, list(np.tile(inputs, len(inputs))), wire="virtual", accumulate=form)
    return run.outputs[0][: inputs.shape[1]].astype(float) - inputs.astype(float).sum(axis=0)


@pytest.mark.parametrize("name", ["positive", "signed", "uneven"])
@pytest.mark.parametrize("algorithm", ["ring", "tree"])
def test_the_errors_are_those_of_the_run_bit_for_bit(algorithm, name):
    values = default_data()[name][:16, :256]
    for form in FORMATS:
        sums = Sums(traced(rl.ALGORITHMS[algorithm], 16), values, form)
        assert np.array_equal(sums.errors[-1], errors_of_run(algorithm, values, form))


@pytest.mark.parametrize(("form", "centre", "frame"), [("fp16", CENTRES[0], 16), ("fp32", CENTRES[1], 17)])
def test_ticks_are_the_formats_numbers_and_the_sum_lands_on_them(form, centre, frame):
    values = 0.5 + numerics.uniforms(1, (16, 1))
    shown, inputs = figure(values, "rounding"), in_format(values[:, 0], form)
    stored, exact = np.add.accumulate(inputs), inputs.astype(float).cumsum()
    rows = [np.array(row["xs"])[:, 0] for row in marks(shown, frame, about=centre, colour="line")]
    dots = [mark["x"] for mark in marks(shown, frame, kind="dot", colour=COLOURS[form])][:-1]
    scale = np.diff(rows[-1]).mean() / float(np.spacing(stored[-1]))
    assert len(rows) == 16
    assert dots == pytest.approx(centre + scale * (stored - exact), abs=0.05)
    for row, x, value in zip(rows, dots, stored, strict=True):
        landed, neighbour = np.sort(np.abs(row - x))[:2]
        assert (landed, neighbour) == pytest.approx((0, scale * float(np.spacing(value))), abs=0.05)


def test_fp32_shares_the_scale_until_it_is_magnified():
    shown = figure(default_data()["positive"][:16], "rounding")
    near, far = (
        [abs(m["x"] - CENTRES[1]) for m in marks(shown, k, kind="dot", colour=COLOURS["fp32"])] for k in (16, 17)
    )
    assert max(near) < 0.02 and max(far) > 20
    assert "8,192 times" in shown._scene.steps[-1].caption


@pytest.mark.parametrize("seed", range(3))
def test_the_element_has_a_typical_error(seed):
    pair = [Sums(traced(rl.ring_allreduce, 16), numerics.uniforms(seed, (16, 1024)), form) for form in ("fp16", "fp32")]
    for sums in pair:
        assert abs(sums.errors[-1, typical_element(*pair)]) == pytest.approx(rms(sums.errors[-1]), rel=0.25)


def test_the_close_up_has_the_bits_that_are_kept_and_lost():
    detail = figure([[2048], [1.25]], "rounding")._scene.steps[1].detail
    words = "".join(part if isinstance(part, str) else f"[{part[0].strip()}]" for part in detail).splitlines()
    assert words[0] == "fp16 [10000000000][1.01]  rounded up"  # 2049.25 becomes 2050
    assert words[1] == f"fp32 [100000000001.01{'0' * 10}][]  fits"


def spread_of(histogram):
    """The standard deviation of a histogram's bars, in horizontal units."""
    edges, heights = np.cumsum(histogram["xs"][0])[::2], BASE - np.array(histogram["ys"][1:-1:2])
    return np.sqrt(np.cov((edges[1:] + edges[:-1]) / 2, aweights=heights))


def test_ring_and_tree_are_on_one_scale_and_differ_as_their_runs_do():
    values = default_data()["positive"][:32]
    shown, errors = figure(values, "order"), [rms(errors_of_run(name, values, "fp16")) for name in ("ring", "tree")]
    ring, tree = map(spread_of, marks(shown, fill=True))
    assert ring / tree == pytest.approx(errors[0] / errors[1], rel=0.1)
    assert [
        percent(error / rms(in_format(values, "fp16").astype(float).sum(axis=0))) for error in errors
    ] == re.findall(r"[\d.]+%", repr(shown))
    assert shown._scene.title.startswith("The tree drifts less")
    assert "about equally" in figure(values, "order", rl.ALGORITHMS["star"])._scene.title


def test_the_spread_follows_each_element_to_its_error():
    values = default_data()["signed"][:8, :20]
    (paths,) = marks(figure(values, "spread"), colour=COLOURS["fp16"], stroke=1.3)
    ends = [sum(row) - row[0] for row in paths["xs"]]
    assert np.corrcoef(ends, errors_of_run("ring", values, "fp16"))[0, 1] > 0.9999


@pytest.mark.slow
@pytest.mark.parametrize(
    ("values", "cause"),
    [
        (default_data()["large"][:32, :8], "overflow"),
        ([[30000.0]] * 4, "overflow"),
        ([[1e5], [-2e5]], "overflow"),
        ([[3e38]] * 4, "overflow"),
        ([[1e-9]] * 4, "underflow"),
        ([[1e-44, 0]] * 3, "underflow"),
        ([[2048.0], [0.5], [-2048.0], [-0.5001]], None),
        ([[0, 1e-7], [0, 3e-7]], None),
        ([[1.0], [2.0]], None),
        (default_data()["uneven"][:20, :8], None),
    ],
)
@pytest.mark.parametrize("view", [None, *VIEWS])
def test_extreme_data_get_a_picture_that_names_the_right_cause(values, cause, view):
    shown = figure(values, view)
    said = repr(shown) + json.dumps(shown.script_data(), allow_nan=False)
    assert [word for word in ("overflow", "underflow") if word in said] == [cause] * bool(cause)
    assert not re.search(r"\b(nan|inf)\b", shown._svg_at(shown._duration()) + shown._svg_at(2))


@pytest.mark.parametrize("tiny", [1e-8, -1e-15])
def test_a_sum_that_underflowed_is_drawn_away_from_the_exact_sum(tiny):
    values = tiny * (0.5 + numerics.uniforms(0, (8, 20)))
    last = marks(figure(values, "rounding"), kind="dot", colour=COLOURS["fp16"])[-1]
    assert (CENTRES[0] - last["x"]) * np.sign(tiny) > 100
    (paths,) = marks(figure(values, "spread"), colour=COLOURS["fp16"], stroke=1.3)
    ends = np.array([sum(row) for row in paths["xs"]]) - CENTRES[0]
    assert ends / np.abs(ends).max() == pytest.approx(-values.sum(0) / np.abs(values.sum(0)).max(), abs=0.01)
    for histogram in marks(figure(values, "order"), fill=True):
        assert histogram["ys"][len(histogram["ys"]) // 2] == BASE, "the bin of zero error is empty"


@pytest.mark.parametrize("form", ["bf16", "fp8", "e5m2"])
def test_other_formats_are_drawn_and_named(form):
    values = default_data()["positive"][:9, :64]
    error = percent(rl.run("ring", list(in_format(values, form)), wire="virtual", dtype=form).error)
    assert f"{form}: {error}" in repr(rl.show_drift(values, dtype=form, view="spread"))
    for scale in (1, 1e6):
        said = json.dumps(rl.show_drift(scale * values, dtype=form, view="rounding").script_data(), allow_nan=False)
        assert form in said and "fp16" not in said and "65,504" not in said


def test_stagnation_is_named():
    assert "stagnates" in repr(figure(default_data()["uneven"][:16], "spread"))
    assert "stagnates" not in repr(figure(default_data()["signed"][:16], "spread"))


@pytest.mark.parametrize(
    "names",
    [
        [f"encoder.layers.0.self_attn.{part}_proj.weight" for part in "qkv"],
        [f"model.{a}.a_very_long_name_in_the_middle.{b}" for a in "01" for b in "xy"],
        [1, "1", " 1"],
    ],
)
def test_every_data_set_has_its_own_label_and_numbers(names):
    data = {name: numerics.normals(seed, (9, 16)) for seed, name in enumerate(names)}
    (shown,) = rl.show_drift(data, view="rounding").script_data()["figures"]
    assert all(str(name).strip() in label for name, label in zip(names, shown["menus"][0]["choices"], strict=True))
    assert len(set(shown["menus"][0]["choices"])) == len({one["description"] for one in shown["scenes"]}) == len(names)


def test_another_algorithm_opens_on_its_comparison():
    values = numerics.normals(0, (9, 4))
    assert [figure(values, None, rl.ALGORITHMS[name]).script_data()["first"] for name in ("tree", "halving")] == [0, 2]


@pytest.mark.parametrize(
    ("arguments", "cause"),
    [
        ({"data": []}, "data is empty"),
        ({"data": {}}, "0 data sets"),
        ({"data": [[1.0]]}, "give at least 2"),
        ({"data": np.ones((4, 0))}, "0 elements per rank"),
        ({"data": [[1, 2], [3, np.nan]]}, "element 1 of rank 1 is nan"),
        ({"data": [1e300, 1]}, "fit in fp32"),
        ({"data": [1, -1]}, "sum to zero"),
        ({"data": [1, 2], "ranks": 3}, "use 2 to 2"),
        ({"ranks": 1000}, "use 2 to 64"),
        ({"view": "bits"}, "rounding, spread, order"),
        ({"data": [1] * 9, "algorithm": rl.reduce_scatter, "view": "order"}, "does not leave the complete sum"),
    ],
)
def test_what_cannot_be_drawn_is_refused(arguments, cause):
    with pytest.raises(BadInput, match=cause):
        rl.show_drift(**arguments)


@pytest.mark.slow
def test_a_learners_function_is_followed_and_checked_on_real_processes():
    def mine(chunks, rank, send, recv):
        return rl.ring_allreduce(chunks, rank, send, recv)

    def rescaled(chunks, rank, send, recv):
        return [2 * chunk for chunk in rl.ring_allreduce(chunks, rank, send, recv)]

    values = numerics.normals(0, (3, 16))
    head, _, ring, own = repr(rl.show_drift(values, algorithm=mine)).split("\n")
    assert "own order" in head and "simulated" not in head
    assert own.split()[2:] == ["mine", *ring.split()[3:]]
    with pytest.raises(BadInput, match="rescaled"):
        rl.show_drift(values, algorithm=rescaled)


@pytest.mark.parametrize("scale", [1e-6, 1e-4, 1, 1e3])
@pytest.mark.parametrize("dtype", ["fp16", "bf16"])
def test_the_two_errors_have_one_notation(scale, dtype):
    shown = rl.show_drift(np.random.default_rng(7).normal(0, scale, (8, 64)), dtype=dtype, view="rounding")
    words = " ".join(mark.get("words", "") for mark in marks(shown))
    low, high = re.findall(r"(\d\S*) too (?:low|high)", words)
    assert ("e" in low) == ("e" in high)


@pytest.mark.parametrize("ranks", [4, 9])
@pytest.mark.parametrize("view", VIEWS)
def test_the_views_of_many_elements_name_their_order(view, ranks):
    shown = rl.show_drift(numerics.normals(0, (ranks, 4)), view=view)
    many, simulated = view != "rounding", ranks > 8
    subtitles = [shown._scene.subtitle, shown.to_plotly().layout.title.subtitle.text.replace("<br>", " ")]
    assert ["own order" in text for text in subtitles] == [many and not (view == "spread" and simulated), many]
    assert ("own order" in repr(shown)) == (many and not simulated)
    for text in (*subtitles, repr(shown)):
        assert ("simulated" in text) == simulated
        assert ("same bits" in text) == (not many and not simulated)


def test_the_error_shown_is_that_of_a_real_run_and_not_of_chunk_0():
    inputs = [np.full(4, value) for value in (1.5, 1.5, 1.5, 4096.0)]
    run = rl.run("ring", inputs, dtype="fp16")
    of_chunk_0 = percent(abs(run.outputs[0][0] / 4100.5 - 1))
    assert (of_chunk_0, percent(run.error)) == ("0.012%", "0.078%")
    assert f"fp16: {percent(run.error)}" in repr(rl.show_drift(inputs, view="spread"))


@pytest.mark.parametrize("algorithm", ["ring", "halving", "two_way_ring", "double_tree", "hierarchical"])
def test_the_errors_that_are_drawn_are_those_of_a_run(algorithm):
    values = numerics.normals(0, (12, 3001))
    values[-1] *= 100
    values[:, 1000:1500] = 0  # a sample skips these
    layers = [{"a": row[:700], "b": row[700:]} for row in values]
    shown = rl.show_drift(layers, algorithm=algorithm, view="order")
    inputs = in_format(values, "fp16")
    errors = rl.run(algorithm, list(inputs), wire="virtual", dtype="fp16").outputs[0] - inputs.sum(axis=0, dtype=float)
    for name, whole in shown._wholes.items():
        sums = shown._sums(rl.ALGORITHMS[algorithm], 12, name, "fp16")
        assert np.array_equal(shown._data[name], values[:, whole.positions])
        assert np.array_equal(sums.errors[-1], errors[whole.positions])


def test_one_element_starts_at_the_rank_where_its_chunk_does():
    values = np.zeros((9, 9))
    values[:, 7] = np.arange(1, 10) / 7
    steps = rl.show_drift(values, view="rounding")._scene.steps
    assert [step.label for step in steps[:9]] == [f"rank {(7 + k) % 9}" for k in range(9)]
