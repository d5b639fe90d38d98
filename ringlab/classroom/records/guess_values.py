"""Guesses and answers as plain values: numpy's numbers made Python's, and when two of them are the same."""

import math
import re
import sys
from itertools import permutations

import numpy as np

from ...utils import validate
from ...utils.format_units import short
from ...verdicts import BadInput

LONGEST = 40  # characters of a number that is typed
NEAR = 0.1  # a guessed number is right when it is at most so far off, as a share


def one_line(question):
    if not isinstance(question, str) or not question.strip():
        raise BadInput(f"a question is a text that is not empty, not {validate.shown(question)}")
    return " ".join(question.split())


def several_choices(choices):
    """The choices as a tuple of plain values."""
    if isinstance(choices, (str, bytes, dict, set, frozenset)) or not hasattr(choices, "__iter__"):
        raise BadInput(f"choices are a list of values, not {type(choices).__name__} {validate.shown(choices)}")
    found = tuple(plain(choice) for choice in validate.several("choices", choices, "values", 0))
    if len(found) < 2:
        raise BadInput(f"a prediction needs at least 2 choices, got {len(found)}: {validate.shown(list(found))}")
    for i, choice in enumerate(found):
        if any(same(choice, earlier) or str(choice) == str(earlier) for earlier in found[:i]):
            raise BadInput(f"two choices are the same: {choice}")
    return found


def plain(value):
    """`value` with numpy's numbers and arrays made Python's, so that 384 prints as 384."""
    if isinstance(value, (np.generic, np.ndarray)):
        return plain(value.tolist())
    if isinstance(value, (list, tuple)):
        return type(value)(plain(part) for part in value) if type(value) in (list, tuple) else value
    return " ".join(value.split()) if isinstance(value, str) else value


def same(a, b):
    """Equal; numbers to nine digits (0.1 + 0.2 is the choice 0.3). True is not 1, but [1, 2] is (1, 2)."""
    if isinstance(a, (list, tuple)) and isinstance(b, (list, tuple)):
        return len(a) == len(b) and all(same(x, y) for x, y in zip(a, b))
    if isinstance(a, bool) or isinstance(b, bool):
        return a is b
    if isinstance(a, (int, float)) and isinstance(b, (int, float)):
        return a == b or (max(abs(a), abs(b)) <= sys.float_info.max and math.isclose(a, b, rel_tol=1e-9))
    return a == b


def number_in(value):
    """A number as it was given or typed, as an int or float: "2,149", "2 149" and "1e3" too; None when it is none.

    >>> number_in("2,149"), number_in("0,5"), number_in("many")
    (2149, 0.5, None)
    """
    if isinstance(value, str):
        text = value.replace(" ", "").replace("\N{NO-BREAK SPACE}", "")
        text = text.replace(",", "") if re.fullmatch(r"-?\d{1,3}(,\d{3})+(\.\d*)?", text) else text.replace(",", ".")
        try:
            value = float(text) if len(text) <= LONGEST else math.nan
        except ValueError:
            return None
    found = validate.as_number(plain(value))
    if found is None:
        return None
    return int(found) if found == int(found) else float(found)


def how_far(guess, answer):
    """How far a guess was from an answer, in words; "" when both are nearly the same.

    >>> how_far(300, 2149), how_far(-1, 5), how_far(2000, 2149)
    ('7.2 times too low', 'too low', '')
    >>> how_far(1, 2149)
    '2,149 times too low'
    """
    if math.isclose(guess, answer, rel_tol=NEAR):
        return ""
    way = "too low" if guess < answer else "too high"
    if min(guess, answer) <= 0:
        return way
    return f"{short(max(guess, answer) / min(guess, answer), 2)} times {way}"


def orders(things):
    """All orders of some things, each as the text that is shown."""
    return tuple(", ".join(map(str, order)) for order in permutations(things))
