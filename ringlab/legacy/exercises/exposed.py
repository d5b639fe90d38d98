"""`exposed(n, nbytes, backward, ranks, alpha, beta)`: the exposed communication of n equal buckets, in seconds.

Judged against an account of every bucket: ready, sent when the one before has gone, done.
"""

import math

from ...classroom.exercises._cases import split
from ...classroom.exercises._feedback import point_to
from ...classroom.exercises._tolerance import TOLERANCE
from ...classroom.exercises.case_checks import _example_of, results_of
from ...classroom.exercises.outcome import Outcome, judged, wrong
from ...training.buckets import ring_seconds, timeline

FAST, SLOW = (1e9, 0.1, 8, 1e-6, 1 / 50e9), (1e9, 0.1, 8, 50e-6, 1 / 12.5e9)
QUESTIONS = [
    *((n, *FAST) for n in (10, 1, 4, 40, 100)),  # ten first: with one bucket, many a wrong formula is right
    *((n, *SLOW) for n in (1, 12, 400)),
    (7, 3e8, 0.02, 4, 1e-5, 1e-10),
    (3, 3e6, 1.0, 2, 0, 1e-9),
]


def account(n, nbytes, backward, ranks, alpha, beta):
    """What the bucket-by-bucket account says."""
    return timeline([nbytes / n] * n, backward, ranks, alpha, beta).exposed


def fresh(rng):
    """Questions that can flag a graded answer, by milestone: backward, or the link, is what takes longer."""

    def cases(nbytes, backward):
        ranks, counts = map(int, rng.integers(2, 64, 4)), map(int, rng.integers(2, 60, 4))
        return [(n, nbytes, backward, p, 1e-6 * int(rng.integers(1, 9)), 1e-10) for n, p in zip(counts, ranks)]

    return {"slow backward": cases(1e9, 2.0), "a slow link": [*cases(1e10, 0.1), (1, *FAST)]}


MILESTONES = split(QUESTIONS, "slow backward", lambda n, *setting: setting == FAST, "a slow link")


@judged
def check(exposed, questions=QUESTIONS):
    """An Outcome: whether `exposed(...)` is what is left after backward, for the lesson's numbers and others.

    `questions` replaces the default test cases with tuples of (n, nbytes, backward, ranks, alpha, beta).
    """
    example = _example_of("exposed(n, nbytes, backward, ranks, alpha, beta)", account)
    answers = results_of("exposed(10, 1e9, 0.1, 8, 1e-6, 2e-11)", exposed, questions, example=example)
    for question, said in zip(questions, answers):
        point_to(example=example(said, *question))
        right = account(*question)
        if isinstance(said, bool) or not isinstance(said, (int, float)):
            return wrong(f"exposed{question} gives {said}, but must return seconds")
        rounding = 1e-6 * question[2]  # of float32, in a formula that subtracts the backward pass
        if not math.isclose(said, right, rel_tol=TOLERANCE, abs_tol=rounding):
            text = f"{question[0]} buckets: you say {1e3 * said:.3f} ms, but the recurrence gives {1e3 * right:.3f}"
            return wrong(f"{text}{_hint(said, *question)}")
    return Outcome(True, "passed: 35.01, 8.76, 3.51, 0.89 and 0.36 ms for 1, 4, 10, 40 and 100 buckets; never 0")


def _hint(said, n, nbytes, backward, ranks, alpha, beta):
    one, all_ = ring_seconds(nbytes / n, ranks, alpha, beta), ring_seconds(nbytes, ranks, alpha, beta)
    guesses = [
        (max(0, n * one - backward), "The last bucket cannot start before the backward pass ends."),
        (max(0, all_ - backward), "The last bucket cannot start before the backward pass ends."),
        (backward + account(n, nbytes, backward, ranks, alpha, beta), "Subtract the backward pass from that total."),
        (all_ / n, "Each bucket pays the full latency term: alpha is not divided by n."),
        (ring_seconds(nbytes / n, ranks, 0, beta), "The latency term is missing: 2(P-1) alpha for each bucket."),
        (one, "That is the compute-bound case. This step is communication-bound: buckets queue up."),
        (backward / n + n * one - backward, "That is the communication-bound case. This step is compute-bound."),
        (n * one, "That assumes no overlap. All buckets but the last can start during the backward pass."),
    ]
    return next(
        (f"\n{words}" for guess, words in guesses if math.isclose(said, guess, rel_tol=TOLERANCE, abs_tol=1e-15)), ""
    )
