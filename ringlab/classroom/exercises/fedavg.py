"""`aggregate(weights, updates, counts)`: the server step of federated averaging when clients drop out."""

from collections.abc import Sequence
from typing import Any

import numpy as np

from ..feedback.example import literal
from ..harness.case_checks import Answer, Case, check_cases, is_vector, returned
from ..harness.case_lists import seeded, split
from ..harness.failure import Diagnosis
from ..harness.list_answers import listed
from ..harness.outcome import Outcome, judged
from ..harness.tolerance import is_close


def fresh(rng: np.random.Generator) -> dict[str, list[Case]]:
    """Draw cases that can flag a graded answer, by milestone."""

    def case(missing: int) -> Case:
        weights, *updates = rng.integers(-9, 10, (6, 3)).tolist()
        replies = [None if r < missing else updates[r] for r in rng.permutation(5)]
        return weights, replies, rng.integers(1, 500, 5).tolist()

    return {"all clients reply": [case(0), case(0)], "dropouts": [case(1), case(3), case(5)]}


QUESTIONS: list[Case] = [
    ([1, 2], [[4, 0], [0, -8]], [10, 30]),
    ([1, 2], [[4, 0], None, [0, -8]], [10, 60, 30]),
    ([1, 2], [None, [4, -4], [0, -8]], [60, 10, 30]),
    ([1, 2], [[0, 0], [4, -8]], [10, 30]),
    ([1, 2], [[4, 6], [0, -8]], [0, 30]),
    ([1, 2], [[4, 6], [4, 6], [0, -8]], [10, 20, 10]),
    ([0.5], [[-0.25]], [1]),
    ([1, 2], [None, None], [10, 30]),
    ([1, 2], [[0, 0], None], [0, 30]),
    ([1, 2], [None, [4, 6]], [30, 0]),
    ([1, 2], [[4, 0], [0, -8], None, [-3, 1], [9, 5], [2, 7]], [10, 30, 50, 5, 40, 15]),
    *seeded(fresh),
]
MILESTONES = split(QUESTIONS, "all clients reply", lambda _, updates, counts: None not in updates, "dropouts")


@judged
def check(aggregate: Answer, questions: Sequence[Case] = QUESTIONS) -> Outcome:
    """Check that `aggregate` returns the weighted mean of the models that arrived, in each of `questions`."""

    def call(weights: list[int], updates: list[list[int] | None], counts: list[int]) -> Any:
        arrays = [None if update is None else np.array(update, float) for update in updates]
        return aggregate(np.array(weights, float), arrays, counts)

    success = "the clients that replied count in proportion to their samples"
    signature = "aggregate(weights, updates, counts)"
    fix = "The new model is `weights` plus the mean of the updates that arrived, weighted by their numbers of samples."
    return check_cases(
        signature, aggregate, questions, _diagnose, success, listed(call), expected=_model, mistakes=_mistakes, fix=fix
    )


def _samples(updates: list[list[int] | None], counts: list[int]) -> int:
    return sum(count for update, count in zip(updates, counts) if update is not None)


def _model(weights: list[int], updates: list[list[int] | None], counts: list[int]) -> Any:
    total = sum(count * np.array(update) for update, count in zip(updates, counts) if update is not None)
    return np.array(weights) + total / (_samples(updates, counts) or 1)


def _mistakes(weights: list[int], updates: list[list[int] | None], counts: list[int]) -> dict[str, Any]:
    if not (samples := _samples(updates, counts)):
        return {}
    mean = _model(weights, updates, counts) - weights
    return {
        "That equals the mean update, without `weights`.": mean,
        "That equals `weights` minus the mean update. An update is a change, not a gradient.": weights - mean,
        "That equals the mean of the models, whatever their number of samples.": _model(
            weights, updates, [1] * len(counts)
        ),
        "That equals dividing by all samples, not by those of the clients that replied.": weights
        + mean * samples / sum(counts),
    }


def _diagnose(result: Any, weights: list[int], updates: list[list[int] | None], counts: list[int]) -> str | None:
    if not _samples(updates, counts):
        if is_close(result, weights):
            return None
        return returned(result, "No samples contributed, so the weights must not change.")
    if not is_vector(result, len(weights)):
        return returned(result, "The result must be an array of finite numbers with the shape of `weights`.")
    model = _model(weights, updates, counts)
    if is_close([result, weights], [model, weights]):  # the update may cancel the weights
        return None
    return Diagnosis(f"{returned(result)} instead of {literal(model)}")
