"""The typical error that `show_drift` reports, against plain NumPy over all elements."""

import functools
import re
import tracemalloc

import numpy as np
import pytest

import ringlab as rl
from ringlab.numerics import _gradients, dtype_of, format_of, in_order, pairwise
from ringlab.numerics._errors import RangeCounts, Summation, measure
from ringlab.ranks import progress
from ringlab.views.scenes.drift_sums import traced

RANKS = 16  # more than run on real processes
ADD = {"ring": in_order, "tree": pairwise}


@functools.cache
def order(name, ranks):
    return traced(rl.ALGORITHMS[name], ranks).reduction


def true_errors(values, form, name, part=slice(None)):
    """The typical error of a part of the buffer, without and with the rounding of the inputs, by the format's sums."""
    values = values.copy()
    if name == "ring":
        for chunk, columns in enumerate(np.array_split(values, len(values), axis=1)):
            columns[:] = np.roll(columns, -chunk, axis=0)  # chunk c starts at rank c
    values = values[:, part]
    with np.errstate(all="ignore"):
        inputs = values.astype(dtype_of(form))
        computed = ADD[name](inputs).astype(float)
        sums = inputs.astype(float).sum(axis=0), values.astype(float).sum(axis=0)
        return [np.linalg.norm(computed - exact) / np.linalg.norm(exact) for exact in sums]


@pytest.mark.slow
@pytest.mark.parametrize("dtype", [np.float32, np.float64])
@pytest.mark.parametrize("form", ["fp32", "fp16", "bf16", "fp8", "e5m2"])
def test_every_sum_has_the_bits_of_the_formats_own_addition(form, dtype):
    rng, limits = np.random.default_rng(0), format_of(form)
    scales = rng.choice([limits.smallest / 4, limits.smallest_normal, 1, limits.largest / 4], 300)
    ties = rng.integers(-4, 5, (4, 300)) * (1 + rng.integers(0, 4, (4, 300)) * limits.u / 2)
    with np.errstate(all="ignore"):
        values = np.hstack([scales * ties, scales * rng.uniform(-4, 4, (4, 300))]).astype(dtype)
    values = values[:, np.isfinite(values).all(axis=0)]
    wanted = {Summation(form, (order(name, ranks),)): name for name in ADD for ranks in (2, 4)}
    for column in values.T:
        for summation, totals in measure([column[:, None]], wanted, 1).items():
            terms = column[: summation.ranks]
            with np.errstate(all="ignore"):
                inputs = terms.astype(dtype_of(form))
            computed = float(ADD[wanted[summation]](inputs))
            lost = inputs[terms != 0] == 0
            assert totals.counts == RangeCounts(int(not np.isfinite(computed)), 1, lost.sum(), lost.size)
            if np.isfinite(computed):
                error = computed - sum(inputs.astype(float))
                assert totals.from_additions == error * error


def model(kind, rng):
    """Made-up gradients by layer, with a row per rank, that a uniform sample would misjudge."""
    body, head = rng.normal(0, 1e-3, (2, RANKS, 6000))
    if kind == "heavy tails":
        body = 1e-4 * rng.standard_cauchy(body.shape)
    elif kind == "dominant element":
        body[:, 4321] = rng.normal(0, 100, RANKS)
    elif kind == "dominant layer":
        head = rng.normal(0, 1, (RANKS, 7))
    elif kind == "sparse":
        body *= 1e3 * (rng.random(body.shape) < 0.02)
    elif kind == "cancelling":
        body[-1] = 1e-5 * head[0] - body[:-1].sum(axis=0)
    elif kind == "underflowing":
        body *= 3e-5
    layers = {"body.weight": body, "head.weight": head, "unused.bias": np.zeros((RANKS, 3))}
    return {name: values.astype(np.float32) for name, values in layers.items()}


def by_rank(layers):
    return [{name: values[rank] for name, values in layers.items()} for rank in range(RANKS)]


@pytest.mark.slow
@pytest.mark.parametrize(
    "kind", ["heavy tails", "dominant element", "dominant layer", "sparse", "cancelling", "underflowing"]
)
def test_the_table_and_the_winner_are_those_of_all_elements(kind, monkeypatch):
    monkeypatch.setattr(_gradients, "BLOCK", 2**15)
    layers = model(kind, np.random.default_rng(0))
    figure = rl.show_drift(by_rank(layers))
    buffer = np.hstack(list(layers.values()))
    parts = {"all 3 layers": slice(None), "body.weight": slice(6000), "head.weight": slice(6000, -3)}
    rows = [re.split(r"\s\s+", line) for line in repr(figure).splitlines()[2:8]]
    assert {row[0] for row in rows} == {"all 3 layers", "body.weight", "head.weight"}
    for name, algorithm, *cells in rows:
        expected = [true_errors(buffer, form, algorithm, parts[name])[0] for form in ("fp32", "fp16", "bf16")]
        expected.append(true_errors(buffer, "fp16", algorithm, parts[name])[1])
        assert [float(cell.removesuffix("%").replace(",", "")) / 100 for cell in cells] == pytest.approx(
            expected, rel=0.05
        )
    orders = figure.script_data()["figures"][2]
    names, others = (menu["choices"] for menu in orders["menus"])
    for name, scene in zip(names, orders["scenes"][:: len(others)], strict=True):
        ring, tree = (true_errors(buffer, "fp16", algorithm, parts[name])[0] for algorithm in ADD)
        if "tree drifts less" in scene["title"]:
            assert 1.15 * tree <= ring
        if "ring drifts less" in scene["title"]:
            assert 1.15 * ring <= tree


def test_one_element_that_the_sample_misses_decides_the_winner():
    values = np.random.default_rng(0).normal(0, 1e-3, (RANKS, 20_000))
    values[:, 12_345] = [2048, *[0.75] * (RANKS - 1)]
    ring, tree = (true_errors(values, "fp16", name)[0] for name in ADD)
    assert f"The ring's error is {ring / tree:.1f} times" in repr(rl.show_drift(values, view="order"))
    assert rl.show_drift(values, view="spread")._scene.title.endswith("differ greatly in size")


def test_the_element_that_is_followed_drifts_even_if_fp32_is_nearly_exact():
    values = np.random.default_rng(0).normal(size=(RANKS, 2000)).astype(np.float16)
    said = repr(rl.show_drift(values, view="rounding"))
    exact = values.astype(float).sum(axis=0)
    typical = np.sqrt(np.mean(np.square(in_order(values) - exact)))
    assert float(re.search(r"fp16: ([\d.]+) too", said)[1]) == pytest.approx(typical, rel=0.3)


def test_data_whose_sample_cancels_are_not_refused():
    values = np.ones((10, 20_000))
    values[1::2] = -1
    values[:, 12_345] = 0.1
    said = repr(rl.show_drift(values, ranks=10)).splitlines()[2]
    assert float(said.split()[4].removesuffix("%")) / 100 == pytest.approx(
        true_errors(values, "fp16", "ring")[0], rel=0.05
    )


@pytest.mark.slow
def test_large_data_need_less_extra_memory_than_they_have_and_show_progress(monkeypatch, capsys):
    monkeypatch.setattr(progress, "PATIENCE", 0)
    monkeypatch.delenv("RINGLAB_PROGRESS", raising=False)
    values = np.random.default_rng(0).standard_normal((RANKS, 500, 1000), np.float32).transpose(0, 2, 1)
    tracemalloc.start()
    try:
        repr(rl.show_drift(values, view="order"))
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert peak < values.nbytes
    assert "Measuring the errors" in "".join(capsys.readouterr())  # a notebook's bar uses stdout
