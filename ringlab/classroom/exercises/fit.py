"""`fit(nbytes, seconds)`: (alpha, beta) fitted to the times of a ring of 8 ranks, minimizing the relative error.

Judged on times that a model made, where the truth is known, and on the published table of 8 A100.
"""

from ...timing.fit import fit_allreduce
from ...timing.nccl import A100, read_nccl
from ..feedback.example import literal
from ..harness.case_checks import _example_of, _is_close, check_cases, is_vector, returned, returned_but
from ..harness.failure import Diagnosis
from ..harness.list_answers import listed
from ..harness.outcome import judged

RANKS = 8
TRUTH = (5e-6, 1 / 100e9)
EXACT_SIZES = [1000.0 * 4**k for k in range(10)]
_TOLERANCE = 2e-3


def table():
    """(bytes, seconds) of the A100s, two lists."""
    rows = read_nccl(A100).rows
    return [float(row.nbytes) for row in rows], [row.seconds for row in rows]


def model(truth):
    """(bytes, seconds) of a ring with this (alpha, beta), two lists."""
    return EXACT_SIZES, [2 * (RANKS - 1) * (truth[0] + truth[1] * n / RANKS) for n in EXACT_SIZES]


def fresh(rng):
    """Questions that can flag a graded answer, by milestone."""
    truths = [(1e-6 * int(rng.integers(2, 50)), 1e-11 * int(rng.integers(1, 50))) for _ in range(2)]
    return {"times of a model": truths, "the A100s": [None]}


_ON_A_LINE, _NOISY = ([8.0, 16.0, 40.0], [112.0, 154.0, 280.0]), ([8.0, 8.0, 24.0], [70.0, 140.0, 140.0])
QUESTIONS = (_ON_A_LINE, _NOISY, TRUTH, None)
MILESTONES = {"times of a model": QUESTIONS[::2], "noisy times": QUESTIONS[1::2]}


@judged
def check(fit, questions=QUESTIONS):
    """An Outcome: whether `fit(nbytes, seconds)` finds alpha and beta, of a model and of the A100s.

    questions: each the lists (bytes, seconds), the truth behind a model's times, or None for the A100s.
    """
    asked = [_points(question) for question in questions]
    return check_cases(
        "fit(nbytes, seconds)",
        fit,
        asked,
        _diagnose,
        "the A100s fit a latency of 4.0 µs and a bandwidth of 210.6 GB/s, to within 36%",
        listed(fit),
        example=_example_of("fit(nbytes, seconds)", _best, what="alpha and beta", tolerance=_TOLERANCE),
        mistakes=_mistakes,
        same=_close,
        labels=["on synthetic times it" if truth else "on the A100s it" for truth in questions],
        needs=(0, 1),
        fix="On 8 ranks, the time is `14 * (alpha + beta * nbytes / 8)`. The relative error of a point is its error "
        "divided by its measured time.",
    )


def _points(question):
    if question is None:
        return table()
    return question if isinstance(question[0], list) else model(question)


def _best(nbytes, seconds, *, relative=True):
    return list(fit_allreduce("ring", RANKS, nbytes, seconds, relative=relative).values)


def _close(said, right):
    return _is_close(said, right, _TOLERANCE)


def _diagnose(said, *points):
    if not is_vector(said, 2):
        return returned_but(said, "it should return two numbers: (alpha, beta)")
    return not _close(said, right := _best(*points)) and Diagnosis(
        f"{returned(said)}, but the best fit is {literal(right)}", "the result is not the best fit"
    )


def _mistakes(*points):
    rounds, share = 2 * (RANKS - 1), 2 * (RANKS - 1) / RANKS
    (alpha, beta), plain = _best(*points), _best(*points, relative=False)
    line = "That equals the intercept and slope of the total time, not those of one message."
    return {
        "That equals the fit with the least absolute error, which the longest times dominate.": plain,
        line: (alpha * rounds, beta * share),
        f"{line} On noisy times, it has the least absolute error, not relative.": (plain[0] * rounds, plain[1] * share),
        "Your alpha is right, and your beta equals the slope of the total time.": (alpha, beta * share),
        "Your beta is right, and your alpha equals the latency of all rounds together.": (alpha * rounds, beta),
        "That equals (beta, alpha): the values are swapped.": (beta, alpha),
        "Your second value equals the bandwidth. Its inverse, in seconds per byte, is beta.": (alpha, 1 / beta),
    }
