"""A failing case that can be worked by hand: the call, the expected value, the actual one, and where they differ."""

import math
from dataclasses import dataclass
from numbers import Real
from typing import Any

import numpy as np

from ...utils.wording import harmless, plural

MAX_ITEMS = 12  # shown of each list
MAX_DEPTH = 4
MAX_TEXT = 240  # characters of a value
DIGITS = 6
FLOAT32_DIGITS = 9  # enough to tell any two float32 numbers apart
NO_RESULT: Any = object()  # of a call that raised or did not end


class Words(str):
    """A description in place of a value, such as "at most 3 rounds". It is neither quoted nor compared."""


@dataclass(frozen=True)
class Example:
    """`call` has all the inputs, with code between backticks. `what` is the compared value, as in "result on rank 1".

    Values are numbers, text, arrays or nested sequences of those. Numbers within `tolerance`, relatively, are equal.
    """

    call: str
    expected: Any
    actual: Any = NO_RESULT
    what: str = "result"
    tolerance: float = 1e-9

    def rows(self) -> list[tuple[str, str]]:
        """Return the labels and texts to show."""
        case = ("Case", harmless(self.call, 3 * MAX_TEXT))
        if self.actual is NO_RESULT:
            return [case, (f"Expected {self.what}", _quoted(self.expected))]
        difference = _difference(self.expected, self.actual, self.tolerance)
        digits = DIGITS
        if difference:  # then the two results should not look the same
            telling = (
                n for n in range(DIGITS, FLOAT32_DIGITS + 1) if literal(self.expected, n) != literal(self.actual, n)
            )
            digits = next(telling, DIGITS)
        rows = [
            case,
            (f"Expected {self.what}", _quoted(self.expected, digits)),
            (f"Your {self.what}", _quoted(self.actual, digits)),
        ]
        return [*rows, ("First difference", difference)] if difference else rows


def call_of(name: str, /, **arguments: Any) -> str:
    """Return a call as code, such as `f(p=2, sizes=[1, 3])`."""
    return f"`{name}({', '.join(f'{key}={literal(value)}' for key, value in arguments.items())})`"


def literal(value: Any, digits: int = DIGITS, depth: int = MAX_DEPTH) -> str:
    """Return a value as bounded text, with whole numbers written without a fraction."""
    value = _plain(value)
    if isinstance(value, (list, tuple)):
        items = [literal(one, digits, depth - 1) for one in value[: MAX_ITEMS if depth else 0]]
        text = ", ".join(items + ["..."] * (len(items) < len(value)))
        text = f"[{text}]" if isinstance(value, list) else f"({text}{',' * (len(value) == 1)})"
    elif isinstance(value, float):
        text = str(int(value)) if value.is_integer() and abs(value) < 1e9 else f"{value:.{digits}g}"
    else:  # `ask` turns NaN, infinity and objects into text
        stands_in = isinstance(value, str) and (value in ("nan", "inf", "-inf") or value[:1] + value[-1:] == "<>")
        text = value if stands_in or isinstance(value, Words) else repr(value)
    return str(harmless(text, MAX_TEXT)).replace("`", "'")


def _plain(value: Any) -> Any:
    if isinstance(value, (np.ndarray, np.generic)):
        return value.tolist()
    return float(value) if isinstance(value, Real) and not isinstance(value, int) else value


def _quoted(value: Any, digits: int = DIGITS) -> str:
    return str(harmless(value, MAX_TEXT)) if isinstance(value, Words) else f"`{literal(value, digits)}`"


def _difference(expected: Any, actual: Any, tolerance: float, path: str = "") -> str:
    """Describe the first item that differs. A single value needs that only if it looks like the expected one."""
    expected, actual = _plain(expected), _plain(actual)
    if isinstance(expected, Words) or isinstance(actual, Words):
        return ""
    subject = f"item `{path}`" if path else "yours"
    if isinstance(expected, (list, tuple)) and isinstance(actual, (list, tuple)):
        pairs = enumerate(zip(expected, actual))
        inner = (_difference(right, got, tolerance, f"{path}[{index}]") for index, (right, got) in pairs)
        lengths = f"{subject} has {plural(len(actual), 'item')}, not {len(expected)}"
        return next(filter(None, inner), lengths * (len(actual) != len(expected)))
    numbers = all(isinstance(one, (int, float)) and abs(one) < 1e300 for one in (expected, actual))
    if numbers and math.isclose(expected, actual, rel_tol=tolerance, abs_tol=1e-12 * (expected == 0)):
        return ""
    digits = next((n for n in range(DIGITS, 18) if literal(expected, n) != literal(actual, n)), None)
    if digits is None or (digits == DIGITS and not path):
        return ""
    return f"{subject} is {_quoted(actual, digits)}, not {_quoted(expected, digits)}"
