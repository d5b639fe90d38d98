"""`background_saves(pause, write, mtbf)`: the best interval, and its waste, for asynchronous checkpoints."""

import math
from collections.abc import Sequence
from typing import Any

import numpy as np

from ..harness.case_checks import Answer, Case, _example_of, _is_close, check_cases, is_vector, returned
from ..harness.case_lists import split
from ..harness.list_answers import listed
from ..harness.outcome import Outcome, judged

TOLERANCE = 0.05  # leaves room for a search, and for terms beyond the first order


def fresh(rng: np.random.Generator) -> dict[str, list[Case]]:
    """Draw cases that can flag a graded answer, by milestone."""

    def cases(low: float, high: float) -> list[Case]:
        drawn = zip(rng.integers(1, 6, 3).tolist(), rng.integers(40_000, 200_000, 3).tolist())
        return [(pause, round(rng.uniform(low, high) * math.sqrt(2 * pause * mtbf)), mtbf) for pause, mtbf in drawn]

    return {"fast storage": cases(0.3, 0.8), "slow storage": cases(1.4, 2)}


QUESTIONS: list[Case] = [
    *((5, 400, 100_000), (5, 2000, 100_000), (2, 300, 86400), (5, 120, 11000), (0.5, 400, 11000)),
    *((0.25, 3, 20_000), (20, 30, 1_000_000), (5, 1150, 100_000), (5, 850, 100_000)),
]
MILESTONES = split(QUESTIONS, "fast storage", lambda pause, write, mtbf: write**2 < 2 * pause * mtbf, "slow storage")


@judged
def check(background_saves: Answer, questions: Sequence[Case] = QUESTIONS) -> Outcome:
    """Check the interval and the waste that `background_saves` returns, to within 5%, in each of `questions`."""
    signature, success = "background_saves(pause, write, mtbf)", "right for both fast and slow storage"
    fix = "Every save costs one pause. A failure destroys the work since the start of the last complete write."
    return check_cases(
        signature,
        background_saves,
        questions,
        _diagnose,
        success,
        listed(background_saves),
        example=_example_of(signature, _best, tolerance=TOLERANCE),
        mistakes=_mistakes,
        same=_starts_with,
        fix=fix,
        needs=(0, 1, 2),
    )


def _waste(interval: float, pause: float, write: float, mtbf: float) -> float:
    return pause / interval + (interval / 2 + write) / mtbf


def _best(pause: float, write: float, mtbf: float) -> list[float]:
    interval = max(write, math.sqrt(2 * pause * mtbf))
    return [interval, _waste(interval, pause, write, mtbf)]


def _mistakes(pause: float, write: float, mtbf: float) -> dict[str, list[float]]:
    interval, waste = _best(pause, write, mtbf)
    return {
        "That interval would be best if a save stopped training for `write`.": _best(write, write, mtbf)[:1],
        "That interval would be best if a save stopped training for `pause + write`.": _best(
            pause + write, write, mtbf
        )[:1],
        "That equals the waste in percent, not as a fraction.": [interval, 100 * waste],
        "That equals the waste if a checkpoint were usable before it is written.": [interval, waste - write / mtbf],
        "That equals the waste if a checkpoint were usable when half written.": [interval, waste - write / mtbf / 2],
    }


def _starts_with(result: Any, values: list[float]) -> bool:
    return is_vector(result, 2) and _is_close(result[: len(values)], values, 1e-4)


def _diagnose(result: Any, pause: float, write: float, mtbf: float) -> str | None:
    if not is_vector(result, 2) or min(result) <= 0:
        return returned(result, "It must be two positive numbers: the interval in seconds, and the fraction wasted.")
    interval, waste = result
    if not math.isclose(interval, _best(pause, write, mtbf)[0], rel_tol=TOLERANCE):
        early = "The next save would start before this one has been written."
        return returned(result, early if interval < write else "Another interval wastes less.")
    if not math.isclose(waste, _waste(interval, pause, write, mtbf), rel_tol=TOLERANCE):
        return returned(result, "The interval is right, but the waste is not.")
    return None
