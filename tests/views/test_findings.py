"""Whatever the data, the words of the cost and drift figures agree with NumPy and with the closed forms."""

import itertools
import json
import re
from xml.etree import ElementTree

import numpy as np
import pytest

import ringlab as rl
from ringlab.timing.panel_model import LINKS
from ringlab.views.figures.drift_player import ALGORITHMS, RANKS, DriftPlayer, default_data
from ringlab.views.scenes.cost_chart import BOTTOM, TOP, Chart
from ringlab.views.scenes.drift_spread import PAIRS
from ringlab.views.scenes.histogram import HALF
from ringlab.wires.dtypes import dtype_of

pytestmark = pytest.mark.filterwarnings("ignore::ringlab.ranks.remarks.LowPrecision", "ignore::RuntimeWarning")


def plain(words):
    return "".join(part if isinstance(part, str) else part[0] for part in words)


def generated(seed):
    """Data of many kinds and magnitudes, from below fp16's smallest number to above its largest."""
    rng = np.random.default_rng(seed)
    shape = int(rng.choice([2, 3, 9, 16])), int(rng.choice([1, 5, 64]))
    values = (
        rng.normal(size=shape),
        rng.random(shape),
        rng.integers(1, 9, shape).astype(float),
        np.full(shape, rng.random()),
        np.vstack([-3000 + rng.normal(size=(1, shape[1])), -rng.random(shape)[1:]]),
    )[seed % 5]
    return values * rng.choice([1, 1, 1, 2.0**-10, 1e-5, 1e-7, 1e-10, 1e4])


def rms(values):
    return np.sqrt(np.mean(np.square(values)))


class Ring:
    """A ring's running sums, by NumPy alone."""

    def __init__(self, values, form="fp16"):
        self.inputs = values.astype(dtype_of(form))
        exact = self.inputs.astype(float)
        self.sums = np.array(list(itertools.accumulate(self.inputs)), float)
        self.errors, self.lost = self.sums - exact.cumsum(axis=0), (exact - values).sum(axis=0)
        self.made = self.sums[1:] - (self.sums[:-1] + exact[1:])
        self.finite = np.isfinite(self.sums[-1])
        self.spoilt = self.finite.all() and rms(self.lost) > 3 * rms(self.errors[-1])


def assert_spread_is_true(scene, values, form):
    ring = Ring(values, form)
    high, low = np.mean(ring.errors[-1] > 0), np.mean(ring.errors[-1] < 0)
    claims = {
        f"Every {form} sum overflows": not ring.finite.any(),
        f"At least one {form} sum overflows": not ring.finite.all(),
        "These inputs are too small": not ring.inputs.any(),
        "Here rounding the inputs": ring.spoilt,
        f"Here {form} can store": not ring.errors.any() and not ring.lost.any(),
        f"Rounding errors in {form} go both ways": min(high, low) > 0.05 and not ring.spoilt,
        f"Every {form} sum ends too high": high == 1,
        f"Every {form} sum ends too low": low == 1,
        f"Most {form} sums end too high": high > 0.5,
        f"Most {form} sums end too low": low > 0.5,
        f"Here the additions in {form} leave most": high + low < 0.5 and not ring.spoilt,
        f"Rounding errors in {form} push more sums up": high > low,
        f"Rounding errors in {form} push more sums down": high < low,
    }
    assert [true for claim, true in claims.items() if scene["title"].startswith(claim)] == [True], scene["title"]
    for caption in {step["caption"] for step in scene["steps"]}:
        if said := re.search(r"([\d.]+)% of the additions round up and ([\d.]+)% down", caption):
            made = np.nan_to_num(ring.made, posinf=0, neginf=0)
            shares = [100 * np.mean(made > 0), 100 * np.mean(made < 0)]
            assert list(map(float, said.groups())) == pytest.approx(shares, rel=0.05)
        assert "the rest are exact" not in caption or (ring.finite.all() and (ring.made == 0).any())
        assert "partly cancel" not in caption or ((ring.made > 0).any(axis=0) & (ring.made < 0).any(axis=0)).any()
        assert f"No addition in {form}" not in caption or not ring.made.any()
    if ring.spoilt and ring.inputs.any():
        labels = json.dumps(scene["marks"], ensure_ascii=False)
        said = re.search(r'([^"]+)% lost in rounding the inputs', labels)[1].replace("−", "-").replace(",", "")
        assert float(said) == pytest.approx(100 * rms(ring.lost) / rms(values.sum(axis=0)), rel=0.06)


def assert_order_is_true(scene, values, algorithm):
    inputs = values.astype(np.float16)
    errors = []
    for name in ("ring", algorithm):
        result = rl.run(name, list(np.tile(inputs, len(inputs))), wire="virtual", accumulate="fp16").outputs[0]
        errors.append(rms(result[: values.shape[1]].astype(float) - inputs.astype(float).sum(axis=0)))
    title, words = scene["title"], f"{scene['title']} {scene['steps'][-1]['caption']}"
    if "drifts less" in title:
        assert errors[0] != errors[1] and title.startswith("Here the ring") == (errors[0] < errors[1])
    elif "overflows" in title:
        assert not np.isfinite(errors).any()
    elif "rounding the inputs" in title:
        assert rms(Ring(values).lost) > max(errors)
    else:
        assert title.startswith("The same") or errors[0] == pytest.approx(errors[1], rel=0.15)
    if ratio := re.search(r"([\d.]+) times", words):
        assert float(ratio[1]) == pytest.approx(max(errors) / min(errors), abs=0.051)
    assert not re.search("hierarchical(?! all-reduce)", words)
    brackets = [mark["xs"][0][2] for mark in scene["marks"] if mark["kind"] == "lines" and len(mark["ys"]) == 4]
    if len(brackets) == 2 and max(brackets) < 2 * HALF:
        assert brackets[0] / brackets[1] == pytest.approx(errors[0] / errors[1], rel=0.02)


def scenes(data, ranks, view, algorithms=("tree",)):
    functions = [rl.ALGORITHMS[name] for name in algorithms]
    return DriftPlayer(data, ranks, functions, False, [view]).script_data()["figures"][0]["scenes"]


@pytest.mark.slow
def test_every_choice_of_the_drift_menus_is_described_truly():
    data = default_data()
    choices = itertools.product(RANKS, data.values(), PAIRS)
    for (ranks, values, pair), scene in zip(choices, scenes(None, RANKS, "spread"), strict=True):
        assert_spread_is_true(scene, values[:ranks], pair[0])
    few = {name: values[:, :64] for name, values in data.items()}
    choices = itertools.product(few.values(), ALGORITHMS)
    for (values, algorithm), scene in zip(choices, scenes(few, [16], "order", ALGORITHMS), strict=True):
        assert_order_is_true(scene, values[:16], algorithm)


@pytest.mark.slow
@pytest.mark.parametrize("seed", [*range(24), *(pytest.param(seed, marks=pytest.mark.night) for seed in range(24, 60))])
def test_generated_data_are_described_truly(seed):
    values = generated(seed)
    for pair, scene in zip(PAIRS, scenes({"x": values}, [len(values)], "spread"), strict=True):
        assert_spread_is_true(scene, values, pair[0])
    assert_order_is_true(scenes({"x": values}, [len(values)], "order")[0], values, "tree")

    ring, (scene,) = Ring(values[:, :1]), scenes({"x": values[:, :1]}, [len(values)], "rounding")
    claims = {
        "too large": not ring.finite.all(),
        "too small": not ring.inputs.any(),
        "rounding the inputs": ring.spoilt,
        "nothing drifts": not ring.errors.any() and not ring.lost.any(),
        "roundings cancel": ring.made.any() and not ring.errors[-1].any(),
        "so it drifts": ring.errors[-1].any() and not ring.spoilt,
    }
    assert [true for claim, true in claims.items() if claim in scene["title"]] == [True], scene["title"]
    assert ("fp16: exact" in scene["description"]) == (ring.sums[-1, 0] == values[:, 0].sum())


def test_tiny_gradients_do_not_look_exact_in_fp16():
    values = np.random.default_rng(0).normal(size=(16, 500)) * 1e-7
    loss = rms(Ring(values).lost) / rms(values.sum(axis=0))
    for view in ("rounding", "spread", "order"):
        (scene, *_) = scenes({"x": values}, [16], view)
        assert f"{loss:.0%}" in scene["steps"][scene["opens"]]["caption"]


def test_control_characters_in_a_name_leave_the_file_well_formed(tmp_path):
    def mine(chunks, rank, send, recv):
        return rl.tree_allreduce(chunks, rank, send, recv)

    mine.__name__ = "\x1b[1m<$\beta$\ud800"
    rl.show_drift(ranks=9, algorithm=mine, view="order").save(tmp_path / "a.svg")
    assert "[1m<$ eta$" in "".join(ElementTree.parse(tmp_path / "a.svg").getroot().itertext())


@pytest.mark.slow
def test_only_the_rows_that_are_drawn_are_read():
    rows = ([0.1] if row <= 64 else pytest.fail("read too far") for row in itertools.count())
    assert "16 of your more than 64 ranks" in repr(rl.show_drift(rows, ranks=16, view="rounding"))


def settings():
    """Every link of the menu, and networks and sizes from the whole range of the sliders."""
    rng = np.random.default_rng(0)
    links = [(link.alpha, link.rate) for link in LINKS] + [10 ** rng.uniform((-7, 6), (-1, 12)) for _ in range(10)]
    algorithms = itertools.cycle(["ring", "ring", "star", "ring", "doubling", "tree", "ring"])
    for (alpha, rate), against in itertools.product(links, ("ranks", "bytes")):
        yield (
            next(algorithms),
            against,
            float(alpha),
            float(rate),
            2 ** int(rng.integers(1, 9)),
            10 ** rng.uniform(3, 9),
        )


@pytest.mark.parametrize(("algorithm", "against", "alpha", "rate", "p", "nbytes"), list(settings()))
def test_the_cost_charts_are_described_truly(algorithm, against, alpha, rate, p, nbytes):
    model = rl.curves(rl.Network(alpha, 1 / rate), against, p, nbytes, algorithm=algorithm).model
    chart, comparison = Chart(model, False), Chart(model, True)
    places = [(int(x), nbytes) if against == "ranks" else (p, x) for x in chart.stops]

    def times(name, alpha=alpha):
        return np.array([float(rl.cost.seconds(name, *place, alpha, 1 / rate, 0, 1)) for place in places])

    share = 1 - times(algorithm, 0) / times(algorithm)
    for at, latency in enumerate(share):
        caption = plain(chart._caption(at))
        assert caption.startswith("Balanced") == (abs(latency - 0.5) < 0.049)
        assert caption.startswith(("Balanced", "Latency-bound" if latency > 0.5 else "Bandwidth-bound"))
        for said in re.findall(r"(\d+)%", caption):
            assert int(said) == pytest.approx(100 * max(latency, 1 - latency), abs=0.51)
    assert "Small buffers" not in chart.title or share[0] > 0.5 >= share[-1]
    assert "latency term is the larger" not in chart.title or share.min() > 0.5
    assert "bandwidth term is the larger" not in chart.title or share.max() <= 0.5
    for curve in (mark for mark in chart.scene(0).marks if "clip" in mark):
        assert TOP < curve["ys"][-1] < BOTTOM, "a curve ends in the chart, where its name stands"

    totals = {one.name: times(one.name) for one in model.schedules}
    best = {name: one <= 1.000001 * np.min([*totals.values()], axis=0) for name, one in totals.items()}
    if said := re.match(r"The (\w+).* is fastest .*, and the (\w+)", comparison.title):
        assert best[said[1]][0] and best[said[2]][-1] and not best[said[1]][-1]
    elif said := re.search(r"beats the (\w+)", comparison.title):
        assert best[said[1]].all()
    else:
        assert not any(one.all() for one in best.values())
    for at in range(len(places)):
        said = re.match(r"The (\w+).* is fastest here", comparison._caption(at))
        assert said is None or best[said[1]][at]
    if any(str(mark.get("words")).endswith(" wins") for mark in comparison.scene(0).marks):
        assert np.logical_or(*list(best.values())[:2]).all()
