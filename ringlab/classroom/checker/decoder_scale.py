"""Tell a decoder that has the wrong scale from a format that is merely coarse or biased."""

import contextlib
import functools
from collections.abc import Callable
from typing import Any

import numpy as np

from ...utils.best_effort import log_and_continue

Vector = Any
RoundTrip = Callable[[Vector], Vector]
TOP = 3.0  # of the ramp, about that of the check's gradients
DRAWS = 16
SLACK = 0.02  # relative; more than the spacing of a ramp, and than the rounding of a scale to 16 bits


class _Refused(Exception):
    """The student's format fails on an input. It has to take only the check's gradients."""


def _try_format(round_trip: RoundTrip, x: Vector) -> Vector:
    try:
        return round_trip(x)
    except Exception as error:
        raise _Refused from error


def wrong_factor(round_trip: RoundTrip, size: int, x: Vector, decoded: Vector) -> float | None:
    """Return the size of the nonzero `decoded` values relative to `x`, if rounding cannot explain it."""
    if not decoded.any():
        return None
    factor, wrong = float(abs(decoded).sum() / abs(x[decoded != 0]).sum()), is_misscaled(x, decoded)
    round_trip = functools.partial(_try_format, round_trip)
    with log_and_continue(), contextlib.suppress(_Refused):
        if wrong:
            equal = round_trip(np.resize(np.array([2, -2], np.float32), size))
            is_exact = equal.any() and np.allclose(abs(equal[equal != 0]), 2, rtol=SLACK)
            wrong = not is_exact and not _truncates(*_ramp(round_trip, size))
        elif abs(factor - 1) > 2 * SLACK:
            wrong = _has_misplaced_level(*_ramp(round_trip, size)) or _scales_its_mean(round_trip, size)
        wrong = wrong or _inflates_one_sign(round_trip, size)
    return factor if wrong else None


def _scales_its_mean(round_trip: RoundTrip, size: int) -> bool:
    """Whether a random format gives, on average, its input times a factor that only increases the error."""
    x = np.linspace(-TOP, TOP, size, dtype=np.float32)
    draws = np.array([round_trip(x.copy()) for _ in range(DRAWS)])
    mean = draws.mean(axis=0)
    factor = (x @ mean) / (x @ x)
    is_proportional = np.mean((mean - factor * x) ** 2) < 2 * draws.var(axis=0).mean() / DRAWS
    if not is_proportional or abs(factor - 1) <= 2 * SLACK:
        return False
    return bool(np.linalg.norm(draws / factor - x) < 0.9 * np.linalg.norm(draws - x))


def _inflates_one_sign(round_trip: RoundTrip, size: int) -> bool:
    """Whether one of 2 and -2 always comes back exactly, and the other always far larger than any input."""
    x = np.resize(np.array([2, -2], np.float32), size)
    ratios = round_trip(x.copy()) / x
    smaller, larger = sorted((ratios[::2], ratios[1::2]), key=sum)
    return bool(np.allclose(smaller, 1, rtol=SLACK) and larger.min() > 1.5)


def _ramp(round_trip: RoundTrip, size: int) -> tuple[Vector, Vector]:
    """Return rising inputs and their decoded values, without those that were dropped. They are sent shuffled."""
    ramp, order = np.linspace(-TOP, TOP, size, dtype=np.float32), np.random.default_rng(0).permutation(size)
    decoded = round_trip(ramp[order])[np.argsort(order)]
    return ramp[decoded != 0], decoded[decoded != 0]


def _truncates(x: Vector, decoded: Vector) -> bool:
    """Whether every level is the input nearest to zero of those that decode to it."""
    errors = [abs(min(x[decoded == level], key=abs) - level) for level in np.unique(decoded)]
    return bool(max(errors, default=np.inf) <= SLACK * TOP)


def _has_misplaced_level(x: Vector, decoded: Vector) -> bool:
    """Whether the format keeps the order of its inputs, but a level lies among the inputs of another level."""
    levels, first, count = np.unique(decoded, return_index=True, return_counts=True)
    padded = np.array([-np.inf, *x, np.inf])
    distance = abs(levels - np.clip(levels, padded[first], padded[first + count + 1]))
    return bool((np.diff(decoded) >= 0).all() and (distance > SLACK * TOP).any())


@np.errstate(all="ignore")
def is_misscaled(x: Vector, decoded: Vector) -> bool:
    """Whether `decoded` is smaller than the scale of least error, or larger than the unbiased one.

    Top-k has the first scale and stochastic rounding the second. Rounding in one direction shifts it by about as much
    as the rounding error, so the margin grows with that error.
    """
    kept, product = x[decoded != 0], x @ decoded
    best = product / (decoded @ decoded)
    margin = 1 + SLACK + min(0.6, 2 * np.sqrt(max(0, 1 - best * product / (kept @ kept))))
    return bool(best > margin or product / (x @ x) > margin)
