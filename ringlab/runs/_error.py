"""The typical error of a result: norm(output - exact) / norm(exact) on the worst rank."""

import functools
import math
from collections.abc import Sequence

import numpy as np

from ..algorithms.chunks import REDUCE
from ..trace._numbers import Array

BLOCK = 2**14  # elements
HEADROOM = 2.0**64  # rescales values whose sum or norm is too large or too small for float64
TINY = 2.0**-1000  # a norm below this has lost digits to underflow
EXACT = 64  # passes of `_precise_sum` that cover the whole range of float64


def typical_error(
    inputs: Sequence[Array], outputs: Sequence[Array], op: str = "sum", ranks: int | None = None, passes: int = 0
) -> float:
    """Return the largest relative error among the outputs, over the elements where every input is finite.

    It is infinite if an output is not finite there, or if the exact result is zero and an output is not.
    `ranks` is the divisor of a mean whose inputs are already added up. For `passes`, see `_precise_sum`.
    """
    inputs = [array.reshape(-1) for array in inputs]
    outputs = [array.reshape(-1) for array in outputs]
    ranks = ranks or len(inputs)
    error = _relative_error(inputs, outputs, op, ranks, passes)
    if not math.isnan(error):
        return error

    finite = all_finite(inputs)
    if (finite & ~all_finite(outputs)).any():
        return math.inf
    inputs = [array[finite] for array in inputs]
    outputs = [array[finite] for array in outputs]
    error = _relative_error(inputs, outputs, op, ranks, passes)
    if not math.isnan(error):
        return error

    return _relative_error(_times(inputs, 1 / HEADROOM), _times(outputs, 1 / HEADROOM), op, ranks, passes)


def blocks(size: int) -> list[slice]:
    """Cut a flat array into parts whose temporaries stay in the cache."""
    return [slice(begin, begin + BLOCK) for begin in range(0, size, BLOCK)]


def all_finite(arrays: Sequence[Array]) -> Array:
    """Return a flat mask of the elements that are finite in every array."""
    finite = np.ones(arrays[0].size, bool)
    for array in arrays:
        finite &= np.isfinite(array).reshape(-1)
    return finite


def _relative_error(inputs: Sequence[Array], outputs: Sequence[Array], op: str, ranks: int, passes: int) -> float:
    """NaN if a value, a sum or a norm is not finite."""
    size, errors = 0.0, [0.0] * len(outputs)
    with np.errstate(all="ignore"):
        for block in blocks(inputs[0].size):
            exact = reduced([array[block] for array in inputs], op, passes)
            if op == "mean":
                exact = exact / ranks
            size = math.hypot(size, _norm(exact))
            for rank, output in enumerate(outputs):
                errors[rank] = math.hypot(errors[rank], _norm(_wide(output[block]) - exact))
            if not math.isfinite(size + sum(errors)):
                return math.nan
    if not any(errors):
        return 0.0
    if not size:
        return math.inf
    if size < TINY and max(np.abs(array).max() for array in (*inputs, *outputs)) < 1:
        return _relative_error(_times(inputs, HEADROOM), _times(outputs, HEADROOM), op, ranks, passes)
    return max(errors) / size


def _times(arrays: Sequence[Array], factor: float) -> list[Array]:
    return [_wide(array) * factor for array in arrays]


def reduced(terms: Sequence[Array], op: str, passes: int) -> Array:
    if not passes or op not in ("sum", "mean"):
        return functools.reduce(REDUCE[op], map(_wide, terms))
    if terms[0].dtype.kind in "iu" and terms[0].itemsize == 8:  # float64 holds each half exactly
        terms = [half for term in terms for half in (term >> 32 << 32, term & 0xFFFFFFFF)]
    return _precise_sum(terms, passes)


def _precise_sum(terms: Sequence[Array], passes: int) -> Array:
    """Add the terms and what their additions round away. Each pass gains as many digits as float64 has."""
    total, lost, losses = _wide(terms[0]), 0.0, []
    for term in map(_wide, terms[1:]):
        before, total = total, total + term
        added = total - before
        loss = (before - (total - added)) + (term - added)  # Knuth's TwoSum, which is exact
        lost += loss
        if passes > 1:
            losses.append(loss)
    if losses and (sum(map(np.abs, losses)) > 2**-20 * np.abs(total)).any():
        return _precise_sum([*losses, total], passes - 1)
    return total + lost


def _wide(values: Array) -> Array:
    if values.dtype.kind == "c" or values.itemsize > 8:
        return values.astype(np.result_type(values, np.float64), copy=False)
    return values.astype(np.float64, copy=False)


def _norm(values: Array) -> float:
    """NaN if a value is not finite."""
    if values.dtype.kind == "c":
        values = np.abs(values)
    squares = float(np.square(values).sum())
    if 1e-200 < squares < math.inf:
        return math.sqrt(squares)
    scale = np.abs(values).max()  # the squares may have underflowed or overflowed
    if not scale:
        return 0.0
    return float(scale * np.sqrt(np.square(values / scale).sum()))
