"""The gradients that the explorer sums: a sample of GPT-2's, with a row for each rank."""

from __future__ import annotations

import functools

import numpy as np

from ...numerics._record import gpt2_record
from ...numerics.additions import Array
from ...views.scenes.drift_sums import in_format
from ...wires.dtypes import format_of
from ._setting import MAX_RANKS

SCALED = ("fp8", "e5m2")  # formats that training does not use without a scale factor


def recorded_ranks() -> int:
    """The number of ranks whose gradients come from real, separate batches."""
    return len(gpt2_record().gradients)


@functools.cache
def _whole_sample() -> Array:
    """Rows beyond the record are normal, with each element's recorded mean and deviation."""
    x = gpt2_record().gradients.astype(float)
    return np.vstack([x, np.random.default_rng(0).normal(x.mean(0), x.std(0), (MAX_RANKS - len(x), x.shape[1]))])


@functools.cache
def _all_rows() -> Array:
    """The largest 1% of the elements would make the drift of so small a sample erratic, so they are set to zero."""
    norms = np.linalg.norm(_whole_sample()[: recorded_ranks()], axis=0)
    return np.where(norms > np.quantile(norms, 0.99), 0, _whole_sample())


def exact(ranks: int, dtype: str) -> Array:
    """The gradients in float64. For 8 bits they are scaled by a power of two that leaves room for any partial sum."""
    x = _all_rows()[:ranks]
    if dtype in SCALED:
        x = x * 2 ** np.floor(np.log2(format_of(dtype).largest / 2 / np.abs(x).sum(axis=0).max()))
    return x


def rounded(ranks: int, dtype: str) -> Array:
    """What the ranks hold before the all-reduce. Integers count millionths."""
    if dtype == "int32":
        return (1e6 * exact(ranks, dtype)).astype(np.int32)
    if dtype in SCALED:
        return _scaled_and_rounded(ranks, dtype)
    return _all_rounded(dtype)[:ranks]


@functools.cache
def _all_rounded(dtype: str) -> Array:
    return in_format(_all_rows(), dtype)


@functools.lru_cache(16)
def _scaled_and_rounded(ranks: int, dtype: str) -> Array:
    return in_format(exact(ranks, dtype), dtype)


@functools.lru_cache(128)
def underflow(ranks: int, dtype: str) -> float:
    """The share of the inputs that the format turns into zero."""
    return float(np.mean((rounded(ranks, dtype) == 0) & (_all_rows()[:ranks] != 0)))


@functools.lru_cache(128)
def sampling_noise(ranks: int) -> float:
    """How far the exact sum typically is from its average over random batches, relative to its norm.

    It uses the whole sample: the ranks agree best on the largest elements, so leaving those out overstates the noise.
    """
    x = _whole_sample()
    variance = x[: recorded_ranks()].var(axis=0, ddof=1).sum()
    return float(np.sqrt(ranks * variance) / np.linalg.norm(x[:ranks].sum(axis=0)))


def code_lines(ranks: int, dtype: str) -> list[str]:
    """Python that puts `exact` in `x`, and `sampling_noise` in `noise`."""
    lines = [
        "record = rl.numerics.gpt2_record().gradients.astype(float)",
        "norms = np.linalg.norm(record, axis=0)",
    ]
    if ranks > recorded_ranks():
        lines.append("shape = ranks - len(record), record.shape[1]")
        lines.append("x = np.vstack([record, np.random.default_rng(0).normal(record.mean(0), record.std(0), shape)])")
    else:
        lines.append("x = record[:ranks]")
    lines.append("noise = np.sqrt(ranks * record.var(0, ddof=1).sum()) / np.linalg.norm(x.sum(0))")
    lines.append("x[:, norms > np.quantile(norms, 0.99)] = 0  # outliers would make the drift erratic")
    if dtype in SCALED:
        largest = f"{format_of(dtype).largest:g}"
        lines.append(f"x = x * 2 ** np.floor(np.log2({largest} / 2 / abs(x).sum(0).max()))  # fit the format's range")
    return lines
