"""Straight lines through measured times: seconds = alpha + beta * nbytes and the like, by least squares.

A pure function of numbers: nothing is measured here. By default every point counts by its *relative* error, since times
go over six powers of ten and a fit of plain seconds would see the longest only. No coefficient is below 0.
"""

import itertools
import math
from typing import NamedTuple

import numpy as np

from ..utils import validate
from ..utils.wording import plural
from ..verdicts import BadInput
from . import cost

# Student's t: 95 % of it lies between plus and minus this, for 1, 2, ... 30 degrees of freedom
T95 = (
    *(12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262, 2.228, 2.201, 2.179, 2.160, 2.145, 2.131),
    *(2.120, 2.110, 2.101, 2.093, 2.086, 2.080, 2.074, 2.069, 2.064, 2.060, 2.056, 2.052, 2.048, 2.045, 2.042),
)


class Fit(NamedTuple):
    """values: one per column, never negative.  intervals: of 95 %, a pair (low, high) each, as far as points scatter
    about the line at random.  residuals: (fitted - measured) / measured, one per point.
    """

    values: tuple
    intervals: tuple
    residuals: tuple

    @property
    def worst(self):
        """The largest residual, without its sign."""
        return max(abs(residual) for residual in self.residuals)


def least_squares(columns, seconds, relative=True):
    """The `Fit` of seconds = sum of value * column: values, intervals and residuals.

    columns: lists of numbers, one number per point.  relative: weigh each point by 1/seconds, so that 10 % count the
    same everywhere; else plain seconds.  BadInput for fewer points than columns, and for what is no time.
    """
    measured = np.array(
        [_time(f"seconds[{i}]", value) for i, value in enumerate(validate.several("seconds", seconds, "times", 0))]
    )
    columns = [
        validate.several("columns", column, "numbers", 0) for column in validate.several("columns", columns, "columns")
    ]
    if len({len(column) for column in columns}) > 1:
        raise BadInput("columns are not all equally long", "give as many numbers in each as there are times")
    matrix = np.array([[float(validate.number("columns", x)) for x in column] for column in columns]).T
    count, wanted = len(measured), len(columns)
    if count == 0:
        raise BadInput("seconds is empty: there is nothing to fit", "measure at least two sizes")
    if len(matrix) != count:
        raise BadInput(
            f"seconds has {plural(count, 'point')}, and its columns have {len(matrix)}", "give as many of each"
        )
    largest = np.abs(matrix).max(axis=0)
    if not largest.all():
        raise BadInput(
            f"{plural(count, 'point')} can tell nothing of some of the {wanted} values",
            "measure sizes above 0, with 2 ranks or more",
        )
    if count < wanted or np.linalg.matrix_rank(matrix / largest) < wanted:
        raise BadInput(f"{plural(count, 'point')} cannot tell {wanted} values apart", "measure more sizes, far apart")
    weights = 1 / measured if validate.truth("relative", relative) else np.ones(count)
    values = _not_negative(matrix * weights[:, None], measured * weights)
    residuals = (matrix @ values - measured) / measured
    spreads = _spreads(matrix * weights[:, None], measured * weights, values)
    intervals = tuple((max(0.0, value - spread), value + spread) for value, spread in zip(values.tolist(), spreads))
    return Fit(tuple(values.tolist()), intervals, tuple(residuals.tolist()))


def fit_line(nbytes, seconds, relative=True):
    """The `Fit` of alpha + beta * nbytes: values are (alpha in seconds, beta in seconds per byte).

    >>> alpha, beta = fit_line([0, 1000, 1000_000], [1e-6, 1.1e-6, 101e-6]).values
    >>> f"{alpha * 1e6:.3f} us, {1e-9 / beta:.3f} GB/s"
    '1.000 us, 10.000 GB/s'
    """
    sizes = _sizes(nbytes)
    return least_squares([[1] * len(sizes), sizes], seconds, relative)


def fit_allreduce(algorithm, ranks, nbytes, seconds, relative=True):
    """The `Fit` (alpha, beta) of whole all-reduces, by the closed form of `algorithm`.

    ranks: a number, or one per point. gamma is in beta: bytes that travel and bytes that are added grow alike, and no
    fit can tell them apart.
    """
    sizes = _sizes(nbytes)
    counts = list(ranks) if isinstance(ranks, (list, tuple, range)) else [ranks] * len(sizes)
    if len(counts) != len(sizes):
        raise BadInput(
            f"ranks has {plural(len(counts), 'number')} for {plural(len(sizes), 'point')}",
            "give one number, or one per point",
        )
    points = list(zip(counts, sizes, strict=True))
    latency = [float(cost.seconds(algorithm, p, size, 1, 0)) for p, size in points]
    bandwidth = [float(cost.seconds(algorithm, p, size, 0, 1)) for p, size in points]
    return least_squares([latency, bandwidth], seconds, relative)


def _not_negative(matrix, target):
    """The least squares among those with no value below 0."""
    columns, best = matrix.shape[1], None
    for number in range(columns, 0, -1):
        for used in itertools.combinations(range(columns), number):
            values = np.zeros(columns)
            scale = np.abs(matrix[:, used]).max(axis=0)
            values[list(used)] = np.linalg.lstsq(matrix[:, used] / scale, target, rcond=None)[0] / scale
            wrong = float(((matrix @ values - target) ** 2).sum())
            if values.min() >= 0 and (best is None or wrong < best[0]):
                best = wrong, values
        if best is not None:
            break
    return best[1]


def _spreads(matrix, target, values):
    """Half the width of each value's interval, also of one that was kept at 0; infinite when no point is left over."""
    free = len(target) - len(values)
    if free < 1:
        return [math.inf] * len(values)
    scale = np.abs(matrix).max(axis=0)
    noise = float(((matrix @ values - target) ** 2).sum()) / free
    inverse = np.linalg.inv((matrix / scale).T @ (matrix / scale))
    factor = T95[free - 1] if free <= len(T95) else 1.96 + 2.4 / free
    return (factor * np.sqrt(noise * np.diag(inverse)) / scale).tolist()


def _time(name, value):
    return float(validate.number(name, value, "seconds", above=0, advice="a time is above 0 seconds"))


def _sizes(nbytes):
    sizes = validate.several("nbytes", nbytes, "sizes", 0)
    return [float(validate.number(f"nbytes[{i}]", value, "bytes")) for i, value in enumerate(sizes)]
