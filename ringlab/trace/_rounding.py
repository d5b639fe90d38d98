"""What an addition or a cast lost of the recorded numbers, where that matters.

It matters in formats of 16 bits or fewer, on overflow, if a number vanishes, and if it shows in the digits on screen.
"""

import decimal
from collections.abc import Collection, Iterator, Mapping, Sequence
from fractions import Fraction
from typing import Any, NamedTuple

import numpy as np

from ._notation import LISTED, Notation, Scalar, operand, padded, rounded, sign
from ._numbers import Array


class Loss(NamedTuple):
    """An element of a chunk that was not stored exactly."""

    element: int
    exact: str
    stored: str
    fate: str  # such as "rounded"
    words: str  # what follows `exact` in a sentence
    operands: str = ""
    sign: str = "="  # between the operands and `exact`

    @property
    def overflowed(self) -> bool:
        return self.fate == "overflowed"


class Comparison(NamedTuple):
    """An element of a rank's output beside its exact value."""

    rank: int
    element: int
    exact: str
    stored: str
    difference: str  # such as "4.5 below"; empty if it does not matter


def inexact_sums(notation: Notation, old: Array, came: Array, stored: Array) -> Iterator[Loss]:
    """Yield each element in which the rank stored the rounded sum of the other two."""
    known = min(len(old), len(came), len(stored))
    old, came, stored = old[:known], came[:known], stored[:known]
    vanished = ((stored == old) | (stored == came)) & (old != 0) & (came != 0)
    for index, serious in _candidates(notation, stored, vanished):
        a, b, result = old[index], came[index], stored[index]
        if not (np.isfinite(a) and np.isfinite(b)) or not _equal(type(result)(a) + type(result)(b), result):
            continue
        exact = _exact(a) + _exact(b)
        if loss := _loss(notation, index, exact, result, serious):
            error = _error(exact, result)
            first, second = (notation.precise(_exact(x), error, notation.typed_digits(x)) for x in (a, b))
            total = padded(exact, loss.exact, loss.stored) if loss.fate == "rounded" else loss.exact
            yield loss._replace(exact=total, operands=f"{first} + {operand(second)}", sign=sign([first, second], total))


def inexact_casts(notation: Notation, before: Array, after: Array, divisor: int = 1) -> Iterator[Loss]:
    """Yield each element that the conversion to another dtype changed."""
    if before.dtype == after.dtype:
        return
    before, after = before[: len(after)], after[: len(before)]
    for index, serious in _candidates(notation, after, (after == 0) & (before != 0)):
        x, result = before[index], after[index]
        converted = np.asarray(x if divisor == 1 else x / divisor).astype(after.dtype)
        if not np.isfinite(x) or not _equal(converted, result):
            continue
        if loss := _loss(notation, index, _exact(x) / divisor, result, serious):
            yield loss


def _candidates(notation: Notation, stored: Array, vanished: Array) -> Iterator[tuple[int, bool]]:
    """Yield the elements that are worth exact arithmetic, overflows first, and whether an invisible error matters."""
    finite = np.isfinite(stored)
    serious = vanished | ~finite | (stored.itemsize <= 2 or stored.dtype.kind in "iu")
    wanted = serious.copy()
    wanted[:LISTED] |= notation.in_full  # otherwise too few digits are shown
    for index in (*np.flatnonzero(~finite), *np.flatnonzero(wanted & finite)):
        yield int(index), bool(serious[index])


def compare(
    notation: Notation,
    inputs: Sequence[Array],
    outputs: Mapping[int, Array],
    op: str,
    serious: Collection[int],
    searched: int,
) -> Comparison | None:
    """Find the first inexact element in the outputs, which are given by rank, or else the first that is known.

    Any error counts in the `serious` elements, and a visible one in the first `searched` elements.
    """
    first = None
    for index, terms in enumerate(zip(*inputs)):
        if (first and index >= searched and index not in serious) or not np.isfinite(terms).all():
            continue
        exact = _reduced([_exact(term) for term in terms], op)
        for rank, output in outputs.items():
            if index >= len(output):
                continue
            stored = output[index]
            if loss := _loss(notation, index, exact, stored, index in serious):
                return Comparison(rank, index, loss.exact, loss.stored, _difference(exact, stored))
            if first is None:
                text = notation.text(stored)
                first = Comparison(rank, index, text, text, "" if _error(exact, stored) else "equal to")
    return first


def _reduced(terms: list[Fraction], op: str) -> Fraction:
    if op == "max":
        return max(terms)
    if op == "min":
        return min(terms)
    return Fraction(sum(terms), len(terms) if op == "mean" else 1)


def _difference(exact: Fraction, stored: Any) -> str:
    if not np.isfinite(stored):
        return "unlike"
    error = _exact(stored) - exact
    size = decimal.Context(3).divide(abs(error.numerator), error.denominator)
    about = "" if Fraction(size) == abs(error) else "about "
    return f"{about}{rounded(size, 4)} {'above' if error > 0 else 'below'}"


def _loss(notation: Notation, index: int, exact: Fraction, stored: Scalar, serious: bool) -> Loss | None:
    """Describe an element's error, unless there is none, or it is neither `serious` nor visible."""
    error, least = _error(exact, stored), notation.typed_digits(stored)
    if not np.isfinite(stored):
        fate, verb, text = "overflowed", "overflows", notation.text(stored)
    elif not error or not (serious or notation.shows(stored, error)):
        return None
    elif stored.dtype.kind in "iu":
        fate, verb, text = "wrapped around", "wraps around", notation.precise(_exact(stored), error)
    else:
        fate, verb, text = "rounded", "is rounded", notation.precise(_exact(stored), error, least)
    return Loss(index, notation.precise(exact, error, least), text, fate, f"{verb} to {text} in {stored.dtype.name}")


def _error(exact: Fraction, stored: Scalar) -> Fraction:
    """The error that the digits must show. An overflow needs none."""
    return _exact(stored) - exact if np.isfinite(stored) else Fraction(0)


def _equal(one: Any, other: Any) -> bool:
    return bool(one == other or (np.isnan(one) and np.isnan(other)))


def _exact(x: Any) -> Fraction:
    return Fraction(*x.item().as_integer_ratio())
