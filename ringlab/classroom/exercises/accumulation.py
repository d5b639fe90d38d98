"""`microbatches(compute, allreduce, target)`: how many gradients to accumulate to reach a scaling efficiency."""

from collections.abc import Sequence
from typing import Any

import numpy as np

from .case_checks import Answer, Case, check_cases, returned
from .outcome import Outcome, judged

QUESTIONS: list[Case] = [(0.3, 0.95, 0.9), (0.12, 0.5, 0.95), (0.06, 0.11, 0.5), (0.3, 0.1, 0.99)]


def fresh(rng: np.random.Generator) -> dict[str, list[Case]]:
    """Draw cases for grading, by milestone."""

    def cases(low: float, high: float) -> list[Case]:
        return [tuple(row) for row in rng.uniform([0.1, low, 0.7], [0.4, high, 0.98], (4, 3)).round(3).tolist()]

    return {"slow networks": cases(0.5, 3), "any network": cases(0.01, 0.06) + cases(0.5, 3)}


@judged
def check(microbatches: Answer, questions: Sequence[Case] = QUESTIONS) -> Outcome:
    """Check that `microbatches` returns the smallest count that reaches the target, in each of `questions`."""
    success = "each count reaches the target, and no smaller one does"
    return check_cases("microbatches(compute, allreduce, target)", microbatches, questions, _diagnose, success)


def _diagnose(result: Any, compute: float, allreduce: float, target: float) -> str | None:
    def efficiency(count: int) -> float:
        return count * compute / (count * compute + max(0, allreduce - 2 / 3 * compute))

    if type(result) is not int or result < 1:
        return returned(result, "A step has a whole number of microbatches, and at least one.")
    if efficiency(result) < target - 1e-9:
        hint = "Only the last backward pass hides communication. Did you round up?"
        return returned(result, f"That gives an efficiency of {efficiency(result):.2%}. {hint}")
    if result > 1 and efficiency(result - 1) > target + 1e-9:
        return returned(result, "Fewer are enough. How much of the all-reduce does the last backward pass hide?")
    return None
