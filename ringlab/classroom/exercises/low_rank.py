"""`choose_columns(shapes, spectra, budget)`: divide a budget of elements among low-rank approximations."""

import itertools
from collections.abc import Sequence
from typing import Any

import numpy as np

from ..harness.case_checks import Answer, Case, check_cases, is_vector, returned
from ..harness.case_lists import seeded, split
from ..harness.list_answers import listed
from ..harness.outcome import Outcome, judged


def fresh(rng: np.random.Generator) -> dict[str, list[Case]]:
    """Draw cases that can flag a graded answer, by milestone."""

    def case(shapes: list[Any]) -> Case:
        spectra = np.sort(rng.integers(1, 30, (4, 5)))[:, ::-1].tolist()
        return [tuple(shape) for shape in shapes], spectra, int(rng.integers(100, 400))

    unequal = [case(rng.integers(6, 60, (4, 2)).tolist()) for _ in range(12)]
    return {"equal shapes": [case([(12, 20)] * 4) for _ in range(3)], "unequal shapes": unequal}


QUESTIONS: list[Case] = [
    ([(8, 8), (8, 8)], [[9, 7, 5, 1], [6, 2, 1, 1]], 64),
    *(([(8, 8)], [[3, 2]], budget) for budget in (15, 0, 100)),
    ([(8, 8), (8, 8)], [[0.5, 0.25, 0], [0.75, 0.125]], 48),
    ([(60, 40), (10, 10)], [[9, 2, 1], [7, 6, 5, 1]], 100),
    ([(30, 30), (10, 10)], [[10, 1], [4, 4, 4]], 60),
    ([(50, 50), (20, 10), (12, 8)], [[10, 1], [6, 2], [3, 1]], 100),
    ([(6, 7), (40, 30)], [[9000, 8000, 7000, 6000, 5000, 4000], [3000, 2000]], 150),
    *seeded(fresh),
]
MILESTONES = split(QUESTIONS, "equal shapes", lambda shapes, *_: len(set(shapes)) == 1, "unequal shapes")


@judged
def check(choose_columns: Answer, questions: Sequence[Case] = QUESTIONS) -> Outcome:
    """Check that `choose_columns` has the least squared error within the budget, in each of `questions`."""
    return check_cases(
        "choose_columns(shapes, spectra, budget)",
        choose_columns,
        questions,
        _diagnose,
        "no other choice within the budget has less error",
        listed(choose_columns),
        expected=_best,
        fix="Each column for an n by m matrix costs n + m elements, and the whole budget may be used. The error is the "
        "sum of the squares of the singular values that are left out.",
    )


def _cost(columns: Sequence[int], shapes: list[tuple[int, int]]) -> int:
    return sum(c * sum(shape) for c, shape in zip(columns, shapes))


def _error(columns: Sequence[int], spectra: list[list[int]]) -> int:
    return sum(sigma**2 for c, spectrum in zip(columns, spectra) for sigma in spectrum[c:])


def _best(shapes: list[tuple[int, int]], spectra: list[list[int]], budget: int) -> list[int]:
    choices = itertools.product(*(range(len(one) + 1) for one in spectra))
    return min((list(c) for c in choices if _cost(c, shapes) <= budget), key=lambda c: _error(c, spectra))


def _diagnose(result: Any, shapes: list[tuple[int, int]], spectra: list[list[int]], budget: int) -> str | None:
    if not is_vector(result, len(shapes)) or any(type(c) is not int or c < 0 for c in result):
        return returned(result, "The result needs a whole number of columns, 0 or more, for each matrix.")
    if _cost(result, shapes) > budget:
        return returned(result, f"That takes {_cost(result, shapes)} elements in U and V, which is over the budget.")
    error, least = _error(result, spectra), _error(_best(shapes, spectra, budget), spectra)
    return None if error == least else returned(result, f"Its squared error is {error}, but {least} is possible.")
