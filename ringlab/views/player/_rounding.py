"""Recorded numbers as text, and what an addition or a cast lost of them."""

import decimal
import math
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from typing import Any, NamedTuple

import numpy as np

from ...trace._numbers import Array

LONGEST_SUM = 24  # letters of two operands; longer ones are left out of a caption


class Loss(NamedTuple):
    """An element of a chunk that was not stored exactly."""

    element: int
    exact: str
    stored: str
    fate: str  # such as "rounded"
    words: str  # all of this as a clause
    operands: str = ""


class Comparison(NamedTuple):
    """An element of a rank's output beside its exact value."""

    rank: int
    element: int
    exact: str
    stored: str
    difference: str  # such as "4.5 below"


def number_text(x: Any) -> str:
    """Write a NumPy scalar exactly if that is short, else with the digits that identify it, else with four."""
    value = float(x)
    if not math.isfinite(value):
        return str(value).replace("inf", "∞").replace("nan", "NaN")
    if value.is_integer() and abs(value) < 1e9:
        return str(int(value))
    if len(repr(abs(value))) <= 7:
        return _tidy(repr(value))
    for digits in range(1, 7) if x.dtype.kind not in "iu" else ():
        short = float(f"{value:.{digits}g}")
        if type(x)(short) == x:
            return _tidy(f"{short:g}")
    return _tidy(f"{value:.4g}")


def operand(text: str) -> str:
    return f"({text})" if text.startswith("-") else text


def inexact_sums(old: Array, came: Array, stored: Array) -> Iterator[Loss]:
    """Yield each element in which the rank stored the rounded sum of the other two."""
    for index, (a, b, result) in enumerate(zip(old, came, stored)):
        if not (np.isfinite(a) and np.isfinite(b)) or not _equal(type(result)(a) + type(result)(b), result):
            continue
        exact = _exact(a) + _exact(b)
        if np.isfinite(result) and exact == _exact(result):
            continue
        digits = _digits(exact, result)
        operands = f"{_decimal(_exact(a), digits)} + {operand(_decimal(_exact(b), digits))}"
        lead = "the exact sum is" if len(operands) > LONGEST_SUM + 3 else f"{operands} ="
        loss = _loss(index, exact, result)
        yield loss._replace(words=f"{lead} {loss.exact}, which {loss.words}", operands=operands)


def inexact_casts(before: Array, after: Array, divisor: int = 1) -> Iterator[Loss]:
    """Yield each element that the conversion to another dtype changed."""
    if before.dtype == after.dtype:
        return
    for index, (x, result) in enumerate(zip(before, after)):
        converted = np.asarray(x if divisor == 1 else x / divisor).astype(after.dtype)
        if not np.isfinite(x) or not _equal(converted, result):
            continue
        exact = _exact(x) / divisor
        if not np.isfinite(result) or exact != _exact(result):
            loss = _loss(index, exact, result)
            yield loss._replace(words=f"{loss.exact} {loss.words}")


def compare(inputs: Sequence[Array], outputs: Mapping[int, Array], op: str) -> Comparison | None:
    """Find the first inexact element in the outputs, which are given by rank, or else the first that is known."""
    first = None
    for index, terms in enumerate(zip(*inputs)):
        if not np.isfinite(terms).all():
            continue
        exact = _reduced([_exact(term) for term in terms], op)
        for rank, output in outputs.items():
            if index >= len(output):
                continue
            stored = output[index]
            if not np.isfinite(stored) or _exact(stored) != exact:
                loss = _loss(index, exact, stored)
                return Comparison(rank, index, loss.exact, loss.stored, _difference(exact, stored))
            first = first or Comparison(rank, index, _decimal(exact, 6), _decimal(exact, 6), "equal to")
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
    return f"{about}{_tidy(f'{size:g}')} {'above' if error > 0 else 'below'}"


def _loss(index: int, exact: Fraction, stored: Any) -> Loss:
    """A loss whose `words` still lack their subject."""
    digits = _digits(exact, stored)
    if not np.isfinite(stored):
        fate, verb, text = "overflowed", "overflows", number_text(stored)
    elif stored.dtype.kind in "iu":
        fate, verb, text = "wrapped around", "wraps around", _decimal(_exact(stored), digits)
    else:
        fate, verb, text = "rounded", "is rounded", _decimal(_exact(stored), digits)
    return Loss(index, _decimal(exact, digits), text, fate, f"{verb} to {text} in {stored.dtype.name}")


def _equal(one: Any, other: Any) -> bool:
    return bool(one == other or (np.isnan(one) and np.isnan(other)))


def _exact(x: Any) -> Fraction:
    return Fraction(*x.item().as_integer_ratio())


def _digits(exact: Fraction, stored: Any) -> int:
    """The significant digits that tell the two apart."""
    if not exact or not np.isfinite(stored):
        return 6
    ratio = abs(exact / (exact - _exact(stored)))
    return max(6, min(40, int(math.log10(int(ratio) + 1)) + 3))


def _decimal(x: Fraction, digits: int) -> str:
    """All digits of `x` if they are few, or else its first `digits` and an ellipsis."""
    for precision in (max(digits, 10), digits):
        context = decimal.Context(precision, decimal.ROUND_DOWN, traps=[])
        value = context.divide(x.numerator, x.denominator)
        if not context.flags[decimal.Inexact]:
            return _tidy(f"{value:g}")
    significand, e, exponent = _tidy(f"{value:g}").partition("e")
    return f"{significand}…{e}{exponent}"


def _tidy(text: str) -> str:
    significand, _, exponent = text.partition("e")
    return f"{significand}e{int(exponent)}" if exponent else text
