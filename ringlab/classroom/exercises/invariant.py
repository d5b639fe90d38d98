"""`contributors(p, rank, chunk, k)`: whose data a chunk holds after round k of the ring, checked against its trace."""

import functools
import itertools
from collections.abc import Callable, Iterable
from typing import Any

import numpy as np

from ...runs.run import run
from ..feedback.example import Example, call_of
from ..harness.attempt_reports import point_to
from ..harness.case_checks import check_cases, is_vector, returned_but
from ..harness.case_lists import split
from ..harness.failure import Diagnosis
from ..harness.list_answers import listed
from ..harness.outcome import Outcome, judged
from ..harness.run_program import require_signature

Question = tuple[int, int, int, int]


def _questions(sizes: Iterable[int]) -> list[Question]:
    return [
        (p, rank, chunk, k) for p in sizes for k, rank, chunk in itertools.product(range(2 * p - 2), range(p), range(p))
    ]


@functools.cache
def _traced(p: int) -> list[Any]:
    """The contributing ranks in a run of the ring, indexed by round, rank and chunk."""
    trace = run("ring", ranks=p, wire="virtual").trace
    return [trace.holds(k) for k in range(trace.rounds)]


def fresh(rng: np.random.Generator) -> dict[str, list[Question]]:
    """Draw the questions that can flag a graded answer, grouped by milestone."""
    questions = _questions([3, int(rng.integers(6, 10))])
    return {
        "reduce-scatter": [(p, rank, chunk, k) for p, rank, chunk, k in questions if k < p - 1],
        "all-gather": [(p, rank, chunk, k) for p, rank, chunk, k in questions if k >= p - 1],
    }


QUESTIONS = _questions([4, 2, 3, 5, 7])
MILESTONES = split(QUESTIONS, "reduce-scatter", lambda p, rank, chunk, k: k < p - 1, "all-gather")


@judged
def check(contributors: Callable[..., object], questions: list[Question] | None = None) -> Outcome:
    """Compare a description of the ring's state with traces of the ring.

    Parameters
    ----------
    contributors
        A function of `(p, rank, chunk, k)` that returns the ranks whose data is in that chunk after round `k`.
    questions
        The arguments to try. By default, every chunk, rank and round for 2 to 5 and 7 ranks.
    """
    questions = questions or QUESTIONS
    require_signature(contributors, "p", "rank", "chunk", "k")
    signature, success = f"contributors{questions[0]}", "every chunk matches the trace after every round"
    return check_cases(signature, contributors, questions, _diagnose, success, listed(contributors), example=_example)


def _are_ranks(answer: Any) -> bool:
    return isinstance(answer, list) and is_vector(answer, len(answer))


def _example(answer: Any, p: int, rank: int, chunk: int, k: int) -> Example:
    call, expected = call_of("contributors", p=p, rank=rank, chunk=chunk, k=k), sorted(_traced(p)[k][rank][chunk])
    return Example(call, expected, sorted(answer) if _are_ranks(answer) else answer, "ranks, sorted")


def _diagnose(answer: Any, p: int, rank: int, chunk: int, k: int) -> str | None:
    if not _are_ranks(answer):
        return returned_but(answer, "it should return a set or list of ranks")
    expected = sorted(_traced(p)[k][rank][chunk])
    if sorted(answer) == expected:
        return None
    point_to(fix=_hint(expected, p))
    return Diagnosis(
        f"gives {sorted(answer)[:20]}, but the trace has {expected}", "the trace has other ranks in this chunk"
    )


def _hint(expected: list[int], p: int) -> str:
    if len(expected) == 1:
        return "Until a rank first receives a chunk, that chunk holds only the rank's own input."
    if len(expected) == p:
        return "This chunk is complete by now. How many hops has it made since it left its starting rank?"
    return "Chunk c starts at rank c. The partial sum it leaves on a rank stays until the all-gather overwrites it."
