"""Ways of adding up a list of numbers, or of arrays element by element, in any float format.

`terms` is a sequence of numbers or of arrays of one shape; each is rounded to `dtype` first. All operations of a sum
are then rounded to `dtype`, as they would be on a machine that has nothing else.
"""

import math
from fractions import Fraction

import numpy as np

from ..ranks.reduction import number_type, numbers
from ..utils import validate
from ..verdicts import BadInput
from ..wires.dtypes import dtype_of, format_of
from .seeded import uniforms


def rounded(terms, dtype, real=False):
    """The terms as a list of arrays of `dtype` (None: of their own); BadInput when they cannot be added up.

    real: what comes next has no place for imaginary parts.
    """
    real = real or (dtype is not None and number_type(dtype).kind != "c")
    arrays = [numbers(term, "terms", real) for term in validate.several("terms", terms, "terms")]
    if len({array.shape for array in arrays}) > 1:
        raise BadInput("terms have different shapes", "give numbers, or arrays of one shape")
    with np.errstate(all="ignore"):
        return arrays if dtype is None else [array.astype(number_type(dtype)) for array in arrays]


def in_order(terms, dtype=None):
    """Sequential summation, ((t0 + t1) + t2) + ..., as a ring does for each chunk and a star for the whole buffer.

    >>> float(in_order([1] * 4096, "float16"))
    2048.0
    """
    first, *rest = rounded(terms, dtype)
    total = first.copy()
    with np.errstate(all="ignore"):
        for term in rest:
            total = total + term
    return total


def pairwise(terms, dtype=None):
    """Pairwise summation: sum each half recursively, so a term is rounded ceil(log2 n) times instead of n - 1.

    >>> float(pairwise([1] * 4096, "float16"))
    4096.0
    """
    level = rounded(terms, dtype)
    with np.errstate(all="ignore"):
        while len(level) > 1:
            pairs = [a + b for a, b in zip(level[::2], level[1::2])]
            level = pairs + level[len(level) - len(level) % 2 :]
    return level[0]


def kahan(terms, dtype=None):
    """Compensated summation: the rounding error of each addition is added to the next term (Kahan, CACM 1965).

    >>> float(kahan([1] * 4096, "float16"))
    4096.0
    """
    first, *rest = rounded(terms, dtype)
    total, lost = first.copy(), np.zeros_like(first)
    with np.errstate(all="ignore"):
        for term in rest:
            mended = term - lost
            bigger = total + mended
            lost = (bigger - total) - mended
            total = bigger
    return total


def stochastic(terms, dtype, seed=0):
    """Sequential summation with stochastic rounding of every addition, which is unbiased at any precision."""
    first, *rest = rounded(terms, dtype)
    total, seed = first.copy(), validate.whole("seed", seed, 0)
    for step, term in enumerate(rest):
        with np.errstate(all="ignore"):
            exact = total.astype(np.float64) + term.astype(np.float64)
        total = stochastic_round(exact, dtype, seed * 1_000_003 + step)
    return total


def stochastic_round(x, dtype, seed=0):
    """Round float64 `x` at random to one of its two neighbours in `dtype`, more probably to the nearer one."""
    dtype, x = dtype_of(format_of(dtype).name), numbers(x, "x", real=True).astype(np.float64)
    with np.errstate(all="ignore"):
        nearest = x.astype(dtype)
    there = nearest.astype(np.float64)
    other = neighbour(nearest, up=there < x).astype(np.float64)
    with np.errstate(all="ignore"):
        share = np.where(there == x, 0.0, (x - there) / (other - there))  # how far x is on the way to the other one
    moves = uniforms(seed, x.shape) < share
    return np.where(moves, other, there).astype(dtype)


def native(x):
    """The array with its numbers in this machine's byte order, in which their bits can be read as integers."""
    return x.astype(x.dtype.newbyteorder("="), copy=False)


def neighbour(x, up):
    """The next number of x's own format, upwards where `up` is true, else downwards. NaN and infinities stay."""
    x = native(np.asarray(x))
    whole = x.view(f"i{x.dtype.itemsize}").astype(np.int64)
    sign = np.int64(-1) << np.int64(8 * x.dtype.itemsize - 1)  # the sign bit, as these integers have it
    with np.errstate(over="ignore"):  # where() computes both sides
        ordered = np.where(whole < 0, sign - whole, whole) + np.where(up, 1, -1)  # their order is that of the numbers
        moved = np.where(ordered < 0, sign - ordered, ordered).astype(f"i{x.dtype.itemsize}").view(x.dtype)
    return np.where(np.isfinite(x), moved, x)


def exact_sum(terms):
    """The exact sum, as an object array of Fractions, or one Fraction for scalars. NaN and infinity are refused.

    >>> exact_sum([1e16, 1.0, -1e16])
    Fraction(1, 1)
    """
    terms = rounded(terms, None, real=True)
    if not all(np.isfinite(term).all() for term in terms):
        raise BadInput("terms hold NaN or infinity, which have no exact sum", "leave them out")
    sums = [_exactly(row) for row in _rows(terms).tolist()]
    shape = np.shape(terms[0])
    if not shape:
        return sums[0]
    total = np.empty(len(sums), object)
    total[:] = sums
    return total.reshape(shape)


def _rows(terms):
    """An array with a row of terms per element: float64, or objects where that would round integers or long doubles."""
    wide = [term.dtype.kind in "iu" or term.dtype.itemsize > 8 for term in terms]
    whole = [(term if own else term.astype(np.float64)).ravel() for term, own in zip(terms, wide)]
    return np.stack([term.astype(object) if any(wide) else term for term in whole], axis=1)


def _exactly(row):
    return sum(Fraction(*x.as_integer_ratio()) for x in row)


def fsum(terms):
    """The exact sum, rounded once to float64. This is the reference for measuring errors."""
    terms = rounded(terms, None, real=True)
    rows = _rows(terms)
    add = _exactly if rows.dtype == object else math.fsum
    return np.array([_rounded_once(add, row) for row in rows.tolist()], np.float64).reshape(terms[0].shape)


def _rounded_once(add, row):
    try:
        return float(add(row))
    except (OverflowError, ValueError):  # too large for a float, or infinity less infinity
        return float(sum(row))


def long_double_sum(terms):
    """Sequential summation in long double, whose significand has 64 bits on x86, and 113 or only 53 elsewhere."""
    return in_order(terms, np.longdouble)
