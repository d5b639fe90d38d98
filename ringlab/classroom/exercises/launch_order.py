"""`launches(buckets, ready)`: the buckets to launch after each gradient, so that all ranks use the same order."""

import itertools
from collections.abc import Sequence
from typing import Any

import numpy as np

from ..harness.case_checks import Answer, Case, check_cases, returned
from ..harness.case_lists import seeded, split
from ..harness.list_answers import listed
from ..harness.outcome import Outcome, judged

_UNORDERED = "Your result equals launching each bucket when it is complete, without waiting for those before it."


def fresh(rng: np.random.Generator) -> dict[str, list[Case]]:
    """Draw cases that can flag a graded answer, by milestone."""
    backward = np.arange(12)[::-1]
    cuts = [np.sort(rng.choice(range(1, 12), 4, replace=False)) for _ in range(6)]
    plans = [[part.tolist() for part in np.split(backward, at)] for at in cuts]
    return {
        "gradients in order": [(plan, backward.tolist()) for plan in plans],
        "gradients in any order": [(plan, rng.permutation(12).tolist()) for plan in plans],
    }


QUESTIONS: list[Case] = [
    ([[2, 1], [0]], [2, 1, 0]),
    ([[2, 1], [0]], [1, 2, 0]),
    ([[0]], [0]),
    ([[2, 1, 0]], [2, 0, 1]),
    ([[3, 2], [1], [0]], [1, 3, 0, 2]),
    ([[3], [2], [1], [0]], [0, 1, 2, 3]),
    ([[5], [4, 3], [2], [1, 0]], [2, 5, 0, 3, 4, 1]),
    *seeded(fresh),
]
MILESTONES = split(
    QUESTIONS, "gradients in order", lambda _, ready: ready == sorted(ready)[::-1], "gradients in any order"
)


@judged
def check(launches: Answer, questions: Sequence[Case] = QUESTIONS) -> Outcome:
    """Check that `launches` starts each bucket as early as the index order allows, in each of `questions`."""
    success = "the launch order is the same whatever the order of the gradients"
    return check_cases(
        "launches(buckets, ready)",
        launches,
        questions,
        _diagnose,
        success,
        listed(launches),
        expected=_schedule,
        mistakes=lambda buckets, ready: {_UNORDERED: _schedule(buckets, ready, in_order=False)},
        fix="A bucket is launched once all its tensors are finished and all earlier buckets have been launched.",
    )


def _schedule(buckets: list[list[int]], ready: list[int], in_order: bool = True) -> list[list[int]]:
    complete = [max(map(ready.index, bucket)) for bucket in buckets]
    times = list(itertools.accumulate(complete, max)) if in_order else complete
    return [[b for b, time in enumerate(times) if time == now] for now in range(len(ready))]


def _diagnose(result: Any, buckets: list[list[int]], ready: list[int]) -> str | None:
    if result == (expected := _schedule(buckets, ready)):
        return None
    if not isinstance(result, list) or len(result) != len(ready) or not all(isinstance(x, list) for x in result):
        return returned(result, "The result needs one list for each entry of `ready`, empty if nothing is launched.")
    now = next(i for i in range(len(ready)) if result[i] != expected[i])
    return returned(result, f"When tensor {ready[now]} is finished, the buckets to launch are {expected[now]}.")
