"""Recorded numbers as text, and what an addition or a cast lost of them."""

import decimal
import math
from collections.abc import Iterator
from fractions import Fraction
from typing import Any

import numpy as np

from ...trace._numbers import Array

LONGEST_SUM = 24  # letters of two operands; longer ones are left out of a caption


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


def inexact_sums(old: Array, came: Array, stored: Array) -> Iterator[tuple[int, str]]:
    """Yield (index, words) for each element in which the rank stored the rounded sum of the other two."""
    for index, (a, b, result) in enumerate(zip(old, came, stored)):
        if not (np.isfinite(a) and np.isfinite(b)) or not _equal(type(result)(a) + type(result)(b), result):
            continue
        exact = _exact(a) + _exact(b)
        if np.isfinite(result) and exact == _exact(result):
            continue
        digits = _digits(exact, result)
        operands = f"{_decimal(_exact(a), digits)} + {operand(_decimal(_exact(b), digits))} ="
        if len(operands) > LONGEST_SUM + 5:
            operands = "the exact sum is"
        yield index, f"{operands} {_decimal(exact, digits)}, which {_fate(result, digits)}"


def inexact_casts(before: Array, after: Array, divisor: int = 1) -> Iterator[tuple[int, str]]:
    """Yield (index, words) for each element that the conversion to another dtype changed."""
    if before.dtype == after.dtype:
        return
    for index, (x, result) in enumerate(zip(before, after)):
        converted = np.asarray(x if divisor == 1 else x / divisor).astype(after.dtype)
        if not np.isfinite(x) or not _equal(converted, result):
            continue
        exact = _exact(x) / divisor
        if not np.isfinite(result) or exact != _exact(result):
            digits = _digits(exact, result)
            yield index, f"{_decimal(exact, digits)} {_fate(result, digits)}"


def _fate(stored: Any, digits: int) -> str:
    if not np.isfinite(stored):
        return f"overflows to {number_text(stored)} in {stored.dtype.name}"
    verb = "wraps around" if stored.dtype.kind in "iu" else "is rounded"
    return f"{verb} to {_decimal(_exact(stored), digits)} in {stored.dtype.name}"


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
