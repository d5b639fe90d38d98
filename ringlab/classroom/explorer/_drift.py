"""The rounding error of an all-reduce of GPT-2's gradients, on a sample of their elements."""

from __future__ import annotations

import functools

import numpy as np

from ...numerics._record import gpt2_record
from ...numerics.additions import Array
from ...views.scenes.drift_sums import in_format
from ...wires.dtypes import format_of
from ._runs import simulate
from ._setting import MAX_RANKS, Algorithm
from ._sums import SUMS


def recorded_ranks() -> int:
    """The number of ranks whose gradients come from real, separate batches."""
    return len(gpt2_record().gradients)


@functools.cache
def _gradients() -> Array:
    """A row for every rank. Those beyond the record are normal, with each element's recorded mean and deviation."""
    x = gpt2_record().gradients.astype(float)
    return np.vstack([x, np.random.default_rng(0).normal(x.mean(0), x.std(0), (MAX_RANKS - len(x), x.shape[1]))])


def gradient_lines(ranks: int) -> list[str]:
    """Python that puts the same gradients in `x`."""
    lines = ["x = rl.numerics.gpt2_record().gradients[:ranks].astype(float)"]
    if ranks > recorded_ranks():
        lines.append("synthetic = np.random.default_rng(0).normal(x.mean(0), x.std(0), (ranks - len(x), x.shape[1]))")
        lines.append("x = np.vstack([x, synthetic])")
    return lines


@functools.cache
def _rounded(dtype: str) -> Array:
    return in_format(_gradients(), dtype)


@functools.lru_cache(1024)
def error_of(algorithm: Algorithm, ranks: int, dtype: str, scaled: bool = False) -> float:
    """Rank 0's relative error in the 1-norm, including that of rounding the inputs to the format.

    A handful of outliers would decide the 2-norm of this sample.
    If `scaled`, the gradients are first multiplied by a power of two that leaves room for any partial sum.
    """
    x = _gradients()[:ranks]
    inputs, exact = _rounded(dtype)[:ranks], x.sum(axis=0)
    if scaled:
        scale = 2 ** np.floor(np.log2(format_of(dtype).largest / np.abs(x).sum(axis=0).max() / 2))
        inputs, exact = in_format(scale * x, dtype), scale * exact
    with np.errstate(all="ignore"):
        if algorithm.builtin in SUMS:
            total = SUMS[algorithm.builtin](inputs)
        else:
            total = simulate(algorithm, inputs).outputs[0]
        return float(np.abs(total.astype(float) - exact).sum() / np.abs(exact).sum())


@functools.lru_cache(128)
def underflow(ranks: int, dtype: str) -> float:
    """The share of the inputs that the format turns into zero."""
    return float(np.mean((_rounded(dtype)[:ranks] == 0) & (_gradients()[:ranks] != 0)))
