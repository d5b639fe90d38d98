"""How the player and a notebook's table write recorded numbers."""

import decimal
import math
from dataclasses import dataclass, replace
from decimal import Decimal
from fractions import Fraction
from typing import Any

import numpy as np

from ._numbers import Numbers

DIGITS = 4  # significant digits, unless more are needed
LISTED = 8  # elements of a chunk that can be on screen

Scalar = Any  # of NumPy or of ml_dtypes, which share no numeric base class


@dataclass(frozen=True)
class Notation:
    """One run's notation. If its inputs are short, such as 12345 or 0.25, short results are written `in_full`."""

    in_full: bool
    decimals: int | None = None  # the most in any input, if all are short and the formats have over 16 bits
    largest_sum: float = 0.0  # of such inputs

    @classmethod
    def of(cls, numbers: Numbers) -> "Notation":
        chunks = (chunk[:LISTED] for rank in numbers.ranks for chunk in rank.input)
        inputs = [x for chunk in chunks for x in chunk.real if math.isfinite(x)]
        in_full = all(map(_is_short, inputs))
        is_narrow = any(chunk.itemsize <= 2 for rank in numbers.ranks[:1] for chunk in (*rank.input, *rank.start))
        if not in_full or not inputs or is_narrow:
            return cls(in_full)
        largest = max(abs(float(x)) for x in inputs)
        return cls(True, max(map(_decimals, set(inputs))), largest * len(numbers.ranks))

    def text(self, x: Scalar, digits: int = DIGITS) -> str:
        """Write a recorded number."""
        value = float(x)
        if not math.isfinite(value):
            return str(value).replace("inf", "∞").replace("nan", "NaN")
        typed = self.typed_digits(x)
        if typed and self.decimals and x.dtype.kind == "f" and digits <= max(DIGITS, typed):
            # Binary formats only approximate decimals: in float32, 1.0008 - 1.0005 is 0.00029993.
            text = rounded(value, typed)
            noise = 5 * self.largest_sum * float(np.finfo(x.dtype).eps)  # half a digit can be five ulps
            if abs(float(text) - value) <= min(noise, abs(value) / 10):
                return text
        if self._is_exact(value):
            return rounded(value, 13)
        if self.in_full and x.itemsize > 2 and _has_digits(x, 6):
            return rounded(value, 6)
        return rounded(value, max(digits, typed))

    def typed_digits(self, x: Scalar) -> int:
        """The significant digits that reach the inputs' last decimal, as far as the format has them. Or else 0."""
        size = abs(float(x))
        if self.decimals is None or x.itemsize <= 2 or not 0 < size < 1e9:
            return 0
        decimals = self.decimals
        if size != round(size, min(decimals, 4)):  # 100000.625 is exact in float32, though 100000.62 is not
            resolved = math.floor(-math.log10(np.spacing(x.dtype.type(size))))
            decimals = min(decimals, max(0, resolved))
        if round(size, decimals) == 0:
            return 0
        return min(13, max(1, Decimal(size).adjusted() + 1 + decimals))

    def quotient(self, total: Scalar, divisor: int, x: Scalar) -> str:
        """Write the mean `x` with enough decimals to show any remainder: 3.0001 ÷ 3 is 1.00003, not 1."""
        if self.decimals is None or not self.typed_digits(total):
            return self.text(x)
        digits = replace(self, decimals=self.decimals + len(str(divisor))).typed_digits(x)
        if total.dtype == np.float32:
            digits = min(digits, 7)
        mean = np.float64(self.text(total)) / divisor  # without the noise that the total's text leaves out
        return Notation(in_full=True).text(mean, max(DIGITS, digits))

    def addition(self, a: Scalar, b: Scalar, total: Scalar) -> str:
        digits = self.digits_for(a, b, total)
        first, second, result = (self.text(x, digits or DIGITS) for x in (a, b, total))
        return f"{first} + {operand(second)} {'=' if digits else '≈'} {result}"

    def digits_for(self, a: Scalar, b: Scalar, total: Scalar, least: int = DIGITS) -> int | None:
        """The digits with which no operand seems to vanish or to cancel the other. None if they are too many."""
        for digits in range(least, 9):
            first, second, result = (self.text(x, digits) for x in (a, b, total))
            vanishes = result in (first, second) and total not in (a, b)
            cancels = (first == f"-{second}" or second == f"-{first}") and total != 0
            if not (vanishes or cancels) or math.isnan(total):
                return digits
        return None

    def precise(self, x: Fraction, error: Fraction, least: int = DIGITS) -> str:
        """Write a number with enough digits to show this error."""
        digits = max(DIGITS, least)
        if error:
            digits = max(digits, _decimal(x).adjusted() - _decimal(error).adjusted() + 1)
        if abs(x) < 1e9 and self._is_exact(float(x)):
            digits = max(digits, 13)
        return rounded(_decimal(x), digits)

    def shows(self, x: Scalar, error: Fraction) -> bool:
        """Whether an error reaches the last digit in the text of a finite number."""
        shown = Decimal(self.text(x))
        digits = max(DIGITS, len(shown.as_tuple().digits))
        last_place = Fraction(10) ** (shown.adjusted() - digits + 1)
        return abs(error) >= last_place / 2

    def _is_exact(self, value: float) -> bool:
        return self.in_full and abs(value) < 1e9 and math.isclose(value, round(value, 4), rel_tol=1e-14)


def rounded(x: float | Decimal, digits: int) -> str:
    """Write a finite number with at most this many significant digits. Below 0.001, it has an exponent."""
    context = decimal.Context(digits)
    value = context.normalize(context.plus(Decimal(x)))
    if -3 <= value.adjusted() < digits:
        return f"{value:f}"
    return f"{value:e}".replace("+", "")


def operand(text: str) -> str:
    return f"({text})" if text.startswith("-") else text


def _is_short(x: Scalar) -> bool:
    value = float(x)
    if x.itemsize <= 2:
        return True
    decimals = 3 if x.itemsize == 8 else 0  # large numbers in float32 have few decimals by chance
    return (abs(value) < 1e16 and value == round(value, decimals)) or _has_digits(x, 7)


def _decimals(x: Scalar) -> int:
    return len(np.format_float_positional(x).partition(".")[2])


def _has_digits(x: Scalar, digits: int) -> bool:
    short = float(f"{float(x):.{digits}g}")
    return x.dtype.kind == "f" and bool(type(x)(short) == x)


def _decimal(x: Fraction) -> Decimal:
    return decimal.Context(40).divide(x.numerator, x.denominator)
