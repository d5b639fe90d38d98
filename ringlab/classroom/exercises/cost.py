"""`cost(p, nbytes, alpha, beta)`: the time of a ring all-reduce, in seconds.

Judged against the virtual wire, which runs a real ring: with Fractions both are exact.
"""

import functools
from fractions import Fraction

import numpy as np

from ...runs.run import run
from ...wires.network import Network
from ..harness.attempt_reports import point_to
from ..harness.case_checks import _example_of, _is_close, check_cases, is_vector, returned, returned_but
from ..harness.case_lists import split
from ..harness.failure import Diagnosis
from ..harness.outcome import judged
from ..lessons.tour import exercise_id

# ranks, bytes, microseconds per message, nanoseconds per byte; whole numbers of elements per chunk
CASES = [
    *((p, 40 * p, 10 * 10**6, 5 * 10**9) for p in (4, 3, 7, 2, 1)),  # whole seconds
    (4, 64, 1, 1),
    *((p, 8 * p * k, 7, 3) for p in (1, 2, 3, 5, 8, 9) for k in (1, 50)),
    (4, 320, 0, 2),
    (4, 320, 5, 0),
]
FEW = "The latency is paid in every round."


@functools.cache
def on_the_wire(p, nbytes, alpha, beta):
    """Seconds of a ring of `p` virtual ranks, to the last digit."""
    network = Network(Fraction(alpha, 10**6), Fraction(beta, 10**9))
    return run("ring", [np.ones(nbytes // 8)] * p, wire="virtual", network=network).seconds


def fresh(rng):
    """Cases that can flag a graded answer, by milestone."""

    def cases(ranks):
        return [(p, 8 * p * int(rng.integers(2, 60)), *map(int, rng.integers(1, 30, 2))) for p in ranks]

    return {"4 ranks": cases([4] * 3), "any number of ranks": cases([2, 3, 6, 11, 12, 1])}


MILESTONES = split(CASES, "4 ranks", lambda p, *_: p == 4, "any number of ranks")


@judged
def check(cost, questions=CASES):
    """An Outcome: whether `cost(p, nbytes, alpha, beta)` is what rings on the virtual wire take, for P = 1 to 9.

    `questions` replaces the default test cases with tuples of (p, nbytes, alpha in microseconds, beta in nanoseconds
    per byte).
    """
    cases = {(*case[:2], case[2] / 1e6, case[3] / 1e9): case for case in questions}

    def expected(*question):
        return float(on_the_wire(*cases[question]))

    def diagnose(said, *question):
        if not is_vector([said], 1):
            return returned_but(said, "it should return seconds")
        if _is_close(said, right := expected(*question), atol=1e-15):
            return None
        point_to(needs=range(4) if right and all(question) else ())
        return Diagnosis(f"{returned(said)}, but the ring takes {right:.6g} seconds")

    call = exercise_id("cost", getattr(cost, "__name__", "")) + "(p, nbytes, alpha, beta)"
    return check_cases(
        call,
        cost,
        list(cases),
        diagnose,
        "your formula matches simulated runs for P = 1 to 9",
        example=_example_of(call, expected),
        mistakes=_mistakes,
        fix="The time is the number of rounds in both phases, times the time of a message that carries one chunk.",
    )


def _mistakes(p, nbytes, alpha, beta):
    if p == 1 or not beta:
        return {}
    rounds, chunk, whole = 2 * (p - 1), beta * nbytes / p, beta * nbytes
    return {
        "That equals a single message with the whole buffer. A ring sends chunks, in many rounds.": alpha + whole,
        "That equals one phase. The reduce-scatter and the all-gather each take that long.": (p - 1) * (alpha + chunk),
        "That equals 2P rounds. Each phase takes P - 1 rounds, not P.": 2 * p * (alpha + chunk),
        "That equals sending the whole buffer in every round. A message is one chunk.": rounds * (alpha + whole),
        f"That equals the bandwidth term alone. {FEW}": rounds * chunk,
        f"That equals the bandwidth term plus one alpha. {FEW}": rounds * chunk + alpha,
        f"That equals the bandwidth term plus 2 alpha. {FEW}": rounds * chunk + 2 * alpha,
        "That equals the latency term plus one chunk. A chunk is sent in every round.": rounds * alpha + chunk,
        "That equals the time if beta were bytes per second. It is seconds per byte.": (
            rounds * (alpha + nbytes / p / beta)
        ),
        "That equals the latency term plus one buffer. How many bytes does a rank send?": rounds * alpha + whole,
        "That equals the work of all ranks. They work at the same time.": p * rounds * (alpha + chunk),
    }
