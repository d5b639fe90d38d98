"""`two_stage_updates(grads, rates, compress)`: error feedback through two compressions, at a changing learning rate."""

import contextlib
import io
from collections.abc import Sequence
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ..feedback.example import NO_RESULT, Example, Words, literal
from ..harness.attempt_reports import point_to
from ..harness.case_checks import Answer, Case, check_cases, is_vector, returned
from ..harness.case_lists import seeded, split
from ..harness.failure import Diagnosis
from ..harness.outcome import Outcome, judged
from ..harness.tolerance import TOLERANCE, is_close

Array = NDArray[np.float64]
GRADS = [[[4, 3, 1], [2, -5, 3]], [[-1, 2, 4], [6, 1, 0]], [[3, 1, 0], [0, 2, 7]], [[1, -7, 2], [3, 0, 1]]]
THREE_RANKS = [[[6, 3, 0], [-3, 9, 3], [0, 6, -15]], [[3, -12, 6], [9, 0, 3], [-6, 3, 0]]]
IDLE_STEPS = 24  # with zero gradients; top-1 empties the residuals of both stages in 8


def fresh(rng: np.random.Generator) -> dict[str, list[Case]]:
    """Draw cases that can flag a graded answer. Powers of two keep the arithmetic exact, so ties break alike."""

    def cases(exponents: Sequence[int]) -> list[Case]:
        return [
            (rng.integers(-9, 10, (6, p, 3)).tolist(), (2.0 ** rng.permutation(exponents)).tolist()) for p in (2, 8)
        ]

    return {"a constant rate": cases([-1] * 6), "a changing rate": cases(range(-4, 2))}


QUESTIONS: list[Case] = [
    ([[[8, 0, 4], [0, 2, 6]], [[0, 2, 2], [2, 0, 0]]], [10, 5]),
    ([[[-3, 1]]], [2]),  # one step on one rank
    *((THREE_RANKS, [1, 0.5]), (GRADS, [1, 1, 1, 1]), (GRADS, [1, 0.5, 2, 0.25])),
    ([[[0.5, -2, 0, 1], [0, 0, 0, 0]], [[0, 0, 0, 0], [0.25, 1, -3, 0]]], [0.25, 4]),
    *seeded(fresh),
]
MILESTONES = split(QUESTIONS, "a constant rate", lambda _, rates: len(set(rates)) == 1, "a changing rate")


@judged
def check(two_stage_updates: Answer, questions: Sequence[Case] = QUESTIONS) -> Outcome:
    """Check the updates that `two_stage_updates` returns with top-1 as the compressor, in each of `questions`.

    The residuals may be kept anywhere. An answer passes if it compresses at both stages, and if its updates add up to
    the mean gradients times their learning rates once zero gradients have let it send what it held back.
    """

    def call(grads: list[Any], rates: list[float]) -> Any:
        calls = 0

        def compress(x: Array) -> Array:
            nonlocal calls
            calls += 1
            return _top_1(x)

        updates = two_stage_updates(np.array(grads, float), np.array(rates, float), compress)
        if updates is None or updates is NotImplemented:
            return None
        rows = [np.asarray(row).tolist() for row in updates] if np.iterable(updates) else updates
        return rows, calls, _total(two_stage_updates, np.array(grads, float), np.array(rates, float))

    return check_cases(
        "two_stage_updates(grads, rates, compress)",
        two_stage_updates,
        questions,
        _diagnose,
        "neither compression loses anything, and delayed gradients keep their learning rate",
        call,
        example=_example,
        mistakes=_mistakes,
        same=lambda runs, value: bool(runs) and is_close(runs[0], value),
        fix="Each rank and the owner need a residual: what they had to send, minus what they sent. It keeps its "
        "learning rate if it is measured as a change of the weights.",
    )


def _top_1(x: Array) -> Array:
    if np.ndim(x) != 1:
        raise ValueError(f"compress takes one vector, not an array of shape {np.shape(x)}")
    return np.where(np.arange(len(x)) == np.abs(x).argmax(), x, 0.0)


def _total(answer: Answer, grads: Array, rates: Array) -> Any:
    """Return all that is sent in the end, if steps with zero gradients follow. None if that run fails."""
    grads = np.concatenate([grads, np.zeros((IDLE_STEPS, *grads.shape[1:]))])
    with contextlib.suppress(Exception), contextlib.redirect_stdout(io.StringIO()):  # the learner sees the first run
        updates = [np.array(row, float) for row in answer(grads, np.r_[rates, [1.0] * IDLE_STEPS], _top_1)]
        return sum(updates)
    return None


def _compressed(steps: Array, feedback: bool = True) -> Array:
    """The messages that one sender makes of a sequence of vectors."""
    residual, messages = np.zeros(steps.shape[1]), []
    for x in steps:
        messages.append(_top_1(x + residual))
        residual += feedback * (x - messages[-1])
    return np.array(messages)


def _mean_message(grads: list[Any], rates: list[float], feedback: bool = True) -> Array:
    by_rank = np.array(grads, float).swapaxes(0, 1) * np.array(rates)[:, None]
    return np.asarray(np.mean([_compressed(own, feedback) for own in by_rank], axis=0))


def _diagnose(runs: Any, grads: list[Any], rates: list[float]) -> str | None:
    result, calls, total = runs or (None, 0, None)
    n = len(grads[0][0])
    if not (isinstance(result, list) and len(result) == len(rates) and all(is_vector(row, n) for row in result)):
        return returned(result, f"The result needs one vector of {n} finite numbers for each step.")
    if np.count_nonzero(result, axis=1).max() > 1:
        return returned(result, "A vector that top-1 has compressed has at most one nonzero element.")
    if not is_close(result[0], first := _top_1(_mean_message(grads, rates)[0])):
        return returned(result, f"With top-1, the first update should be {literal(first)}.")
    if calls < len(rates) * (len(grads[0]) + 1):
        return returned(result, "It calls `compress` less often than once per step for each rank and the owner.")
    if is_close(total, np.dot(rates, np.mean(grads, axis=1))):
        return None
    lost = "it fails" if total is None else "the updates do not add up to the mean gradients times their rates"
    text = f"goes wrong after its first update\nWhen {IDLE_STEPS} steps with zero gradients follow, {lost}."
    return Diagnosis(text, f"it {text}")


def _example(runs: Any, grads: list[Any], rates: list[float]) -> Example:
    call = f"`grads={literal(grads)}`, `rates={literal(rates)}`, and `compress` keeps the element of largest magnitude"
    result, calls, total = runs if isinstance(runs, list) else (runs, 0, None)
    updates, least = _compressed(_mean_message(grads, rates)), len(rates) * (len(grads[0]) + 1)
    point_to(call=0)
    if not is_close(result, updates):
        return Example(call, updates, result, "updates", TOLERANCE)
    if calls < least:
        return Example(call, Words(f"at least {least}"), calls, "calls of compress")
    point_to(call=1)
    call += f". Then {IDLE_STEPS} steps follow with zero gradients and a rate of 1"
    return Example(call, np.dot(rates, np.mean(grads, axis=1)), total or NO_RESULT, "sum of the updates", TOLERANCE)


def _mistakes(grads: list[Any], rates: list[float]) -> dict[str, Array]:
    mean, lossy = _mean_message(grads, rates), _mean_message(grads, rates, False)
    unscaled, rate = _mean_message(grads, [1] * len(rates)), np.array(rates)[:, None]
    late = "so that a delayed gradient gets the learning rate of a later step"
    updates = {
        "without the owner's compression": mean,
        "without the ranks' compression": _compressed(rate * np.mean(grads, axis=1)),
        "for the sum of the messages, not their mean": len(grads[0]) * _compressed(mean),
        "with the opposite sign. The ranks subtract them": -_compressed(mean),
        "without error feedback at the owner": _compressed(mean, False),
        "without error feedback on the ranks": _compressed(lossy),
        "without any error feedback": _compressed(lossy, False),
        "without the learning rate": _compressed(unscaled),
        f"with the rate applied last, {late}": rate * _compressed(unscaled),
        f"with the rate applied after the ranks compress, {late}": _compressed(rate * unscaled),
    }
    return {f"Your result equals the updates {words}.": value for words, value in updates.items()}
