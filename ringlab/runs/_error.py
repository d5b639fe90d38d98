"""The typical error of a result: norm(output - exact) / norm(exact) on the worst rank."""

import math
from collections.abc import Sequence

import numpy as np

from ..algorithms.chunks import REDUCE
from ..trace._numbers import Array

BLOCK = 2**14  # elements
HEADROOM = 2.0**64  # rescales values whose sum or norm is too large or too small for float64
TINY = 2.0**-1000  # a norm below this has lost digits to underflow


def typical_error(
    inputs: Sequence[Array], outputs: Sequence[Array], op: str = "sum", ranks: int | None = None, precise: bool = False
) -> float:
    """Return the largest relative error among the outputs, over the elements where every input is finite.

    It is infinite if an output is not finite there, or if the exact result is zero and an output is not.
    `ranks` is the divisor of a mean whose inputs are already added up. Results in float64 need a `precise` reference.
    """
    inputs = [array.reshape(-1) for array in inputs]
    outputs = [array.reshape(-1) for array in outputs]
    ranks = ranks or len(inputs)
    error = _relative_error(inputs, outputs, op, ranks, precise)
    if not math.isnan(error):
        return error

    finite = all_finite(inputs)
    if (finite & ~all_finite(outputs)).any():
        return math.inf
    inputs = [array[finite] for array in inputs]
    outputs = [array[finite] for array in outputs]
    error = _relative_error(inputs, outputs, op, ranks, precise)
    if not math.isnan(error):
        return error

    return _relative_error(_times(inputs, 1 / HEADROOM), _times(outputs, 1 / HEADROOM), op, ranks, precise)


def blocks(size: int) -> list[slice]:
    """Cut a flat array into parts whose temporaries stay in the cache."""
    return [slice(begin, begin + BLOCK) for begin in range(0, size, BLOCK)]


def all_finite(arrays: Sequence[Array]) -> Array:
    """Return a flat mask of the elements that are finite in every array."""
    finite = np.ones(arrays[0].size, bool)
    for array in arrays:
        finite &= np.isfinite(array).reshape(-1)
    return finite


def _relative_error(inputs: Sequence[Array], outputs: Sequence[Array], op: str, ranks: int, precise: bool) -> float:
    """NaN if a value, a sum or a norm is not finite."""
    size, errors = 0.0, [0.0] * len(outputs)
    with np.errstate(all="ignore"):
        for block in blocks(inputs[0].size):
            exact = _reduced([array[block] for array in inputs], op, precise)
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
        return _relative_error(_times(inputs, HEADROOM), _times(outputs, HEADROOM), op, ranks, precise)
    return max(errors) / size


def _times(arrays: Sequence[Array], factor: float) -> list[Array]:
    return [_wide(array) * factor for array in arrays]


def _reduced(terms: Sequence[Array], op: str, precise: bool) -> Array:
    total = _wide(terms[0])
    if not precise or op not in ("sum", "mean"):
        for term in terms[1:]:
            total = REDUCE[op](total, _wide(term))
        return total
    lost = np.zeros_like(total)
    for term in terms[1:]:  # Knuth's TwoSum finds exactly what each addition rounds away
        before, total = total, total + term
        added = total - before
        lost += (before - (total - added)) + (term - added)
    lost += total
    return lost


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
