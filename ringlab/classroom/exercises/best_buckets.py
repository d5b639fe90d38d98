"""`least_exposed(ready, transfer, latency)`: the exposed time of the best division into unequal buckets."""

from collections.abc import Sequence
from typing import Any

import numpy as np

from ..harness.case_checks import Answer, Case, check_cases, is_vector, returned, returned_but
from ..harness.case_lists import seeded, split
from ..harness.failure import Diagnosis
from ..harness.outcome import Outcome, judged
from ..harness.tolerance import is_close


def fresh(rng: np.random.Generator) -> dict[str, list[Case]]:
    """Draw cases that can flag a graded answer, by milestone."""

    def cases(longest: int) -> list[Case]:
        return [
            (rng.integers(2, 9, n).cumsum().tolist(), rng.integers(1, longest, n).tolist(), int(rng.integers(2, 6)))
            for n in (6, 8, 10)
        ]

    return {"a fast network": cases(4), "a slow network": cases(12)}


QUESTIONS: list[Case] = [
    *(([10, 20], [8, 3], 4), ([10, 12], [5, 3], 4), ([10, 30], [5, 3], 4), ([5], [2], 1), ([0, 0.5], [1.25, 2], 0.25)),
    *(([10, 12, 25], [6, 5, 3], 4), ([10, 20, 22], [8, 5, 3], 4), ([10, 20, 30], [8, 5, 3], 4)),
    *(([1, 2, 3], [1, 1, 1], 10), ([1, 2, 3], [2, 0, 1], 0), ([2, 4, 6, 20], [3, 3, 3, 1], 4)),
    ([1, 3, 8, 9, 14, 16, 21], [6, 2, 5, 1, 4, 3, 2], 2),
    ([1000 * i for i in range(1, 11)], [990] * 10, 20),  # best with a bucket for every tensor
    *seeded(fresh),
]
MILESTONES = split(QUESTIONS, "a fast network", lambda _, transfer, latency: max(transfer) < 4, "a slow network")


@judged
def check(least_exposed: Answer, questions: Sequence[Case] = QUESTIONS) -> Outcome:
    """Check that `least_exposed` finds the optimum in each of `questions`."""
    signature, success = "least_exposed(ready, transfer, latency)", "no division into buckets exposes less"
    fix = "A bucket starts once its last tensor is ready and the previous all-reduce has ended. Buckets may differ in "
    fix += "length, and there may be only one."
    return check_cases(
        signature, least_exposed, questions, _diagnose, success, expected=_best, mistakes=_mistakes, fix=fix
    )


def _best(ready: list[int], transfer: list[int], latency: int) -> int:
    finish = [0]  # the earliest time at which the first 0, 1, 2, ... tensors can be reduced
    for end, time in enumerate(ready, start=1):
        finish.append(min(max(time, finish[start]) + latency + sum(transfer[start:end]) for start in range(end)))
    return finish[-1] - ready[-1]


def _diagnose(result: Any, *case: Any) -> str | None:
    if not is_vector([result], 1):
        return returned_but(result, "the exposed time is one finite number")
    if is_close(result, best := _best(*case)):
        return None
    why = "no division is that fast" if result < best else f"one division exposes only {best} ms"
    return Diagnosis(f"{returned(result)}, but {why}", "the result is not the least exposed time")


def _mistakes(ready: list[int], transfer: list[int], latency: int) -> dict[str, int]:
    end = _best(ready, transfer, latency) + ready[-1]
    return {"That equals the end of the last all-reduce. Only the part after the backward pass is exposed.": end}
