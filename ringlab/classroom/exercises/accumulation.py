"""`microbatches(compute, allreduce, target)`: how many gradients to accumulate to reach a scaling efficiency."""

import math
from collections.abc import Sequence
from typing import Any

import numpy as np

from ..harness.case_checks import Answer, Case, check_cases, returned
from ..harness.case_lists import split
from ..harness.outcome import Outcome, judged

TIE = 1e-6  # float32 cannot tell on which side of the target an efficiency this close lies


def fresh(rng: np.random.Generator) -> dict[str, list[Case]]:
    """Draw cases that can flag a graded answer, by milestone."""

    def cases(low: float, high: float) -> list[Case]:
        return [tuple(row) for row in rng.uniform([0.1, low, 0.7], [0.4, high, 0.98], (4, 3)).round(3).tolist()]

    return {"slow networks": cases(0.5, 3), "any network": cases(0.01, 0.06) + cases(0.5, 3)}


QUESTIONS: list[Case] = [
    *((6.0, 9.0, 0.8), (6.0, 11.0, 0.8), (6.0, 5.0, 0.9), (6.0, 1.0, 0.9), (6.0, 17.0, 0.5), (6.0, 0.0, 0.9)),
    (3.0, 8.0, 0.5),  # two microbatches reach the target exactly
    *((6.0, 7.0, 0.25), (0.3, 0.95, 0.9), (0.12, 0.5, 0.95), (0.06, 0.11, 0.5), (0.3, 0.1, 0.99)),
    *((0.1, 2.0, 0.95), (0.05, 1.5, 0.98)),
]
MILESTONES = split(QUESTIONS, "slow networks", lambda compute, allreduce, _: allreduce > compute, "any network")


@judged
def check(microbatches: Answer, questions: Sequence[Case] = QUESTIONS) -> Outcome:
    """Check that `microbatches` returns the smallest count that reaches the target, in each of `questions`."""
    success = "each count reaches the target, and no smaller one does"
    signature = "microbatches(compute, allreduce, target)"
    fix = "A step takes the time of all microbatches, plus the part of the all-reduce that outlasts one backward pass."
    return check_cases(signature, microbatches, questions, _diagnose, success, expected=_fewest, fix=fix)


def _fewest(compute: float, allreduce: float, target: float) -> int:
    return max(1, math.ceil((allreduce / compute - 2 / 3) * target / (1 - target) - 1e-9))


def _diagnose(result: Any, compute: float, allreduce: float, target: float) -> str | None:
    def efficiency(count: int) -> float:
        return count * compute / (count * compute + max(0, allreduce - 2 / 3 * compute))

    if type(result) is not int or result < 1:
        return returned(result, "A step has a whole number of microbatches, and at least one.")
    if efficiency(result) < target - TIE:
        return returned(result, f"That gives an efficiency of {efficiency(result):.2%}, which is below the target.")
    is_exact = all(float(4 * x).is_integer() for x in (compute / 3, allreduce, target))  # else a tie can go either way
    if result > 1 and efficiency(result - 1) >= target + (0 if is_exact else TIE):
        return returned(result, "Fewer are enough to reach the target.")
    return None
