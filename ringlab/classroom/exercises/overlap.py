"""Capstone stage 3: `sum_gradients` starts each bucket as soon as the backward pass has filled it."""

import math
from collections.abc import Sequence
from typing import Any

import numpy as np

from ...wires.network import Network
from ..feedback.example import Example, literal
from ..harness.attempt_reports import choose, point_to
from ..harness.outcome import Outcome, judged, not_written
from ..harness.rank_problems import Problem
from . import _capstone, bucketing, reference
from ._capstone import Answer

EARLIER = _capstone.FUNCTIONS[:3]
MAY_USE = _capstone.may_use(EARLIER)
BUILDS_ON = {"make_buckets": bucketing.examine_grouping, "start_bucket": bucketing.examine_start}
SECONDS = 0.010  # per gradient
FAST, SLOW = 1e-4, 0.1  # latencies at which no bucket has to queue, and at which all do
CASES = (  # ranks beyond the question's, rows of each gradient, cap in rows, latency
    (0, (2, 5, 6, 4, 13, 3, 3), 10, FAST),
    (0, (2, 5, 6, 4, 13, 3, 3), 10, SLOW),
    (-1, (9, 1, 1, 1, 1, 2, 7, 4, 1), 4, FAST),
    (1, (1, 2, 3), 50, FAST),
    (-2, (2,) * 12, 1, SLOW),
)
_Case = tuple[int, Sequence[tuple[int, ...]], int, float, bool]  # ranks, shapes, cap, latency, whether it is small
_SMALL: list[_Case] = [
    (3, [(2,), (1,), (3,), (2,), (1, 2)], 4, FAST, True),
    (3, [(2,), (1,), (3,), (2,), (1, 2)], 4, SLOW, True),
    (2, [(2, 2), (1,), (1,), (1,), (2,)], 3, FAST, True),
    (2, [(1,), (2,)], 10, FAST, True),
]
MILESTONES: dict[str, tuple[int, int]] = {"overlap": (4, 3)}


@judged
def check(ring_sum: Answer | None = None, sum_gradients: Any = None, questions: tuple[int, int] = (4, 3)) -> Outcome:
    """Check the sums, when each bucket starts, and that the backward pass never waits. `ring_sum` is not needed."""
    _capstone.require_own(sum_gradients)
    answer = _capstone.using(sum_gradients, _capstone.replacements(sum_gradients, BUILDS_ON))
    outcome = _examine(answer, choose(_cases(*questions), _SMALL))
    if not outcome._attempted:
        return not_written("sum_gradients(comm, grads, sizes, cap, algorithm) gives None", sum_gradients)
    return outcome


def examine(sum_gradients: Answer, ranks: int = 4, width: int = 3) -> Outcome:
    """Check `sum_gradients` with the earlier stages as they are. Gradients have `width` columns."""
    return _examine(sum_gradients, _cases(ranks, width))


def _cases(ranks: int, width: int) -> list[_Case]:
    return [
        (max(2, ranks + more), [(count, width) for count in rows], cap * width, latency, False)
        for more, rows, cap, latency in CASES
    ]


def _examine(sum_gradients: Answer, cases: Sequence[_Case]) -> Outcome:
    for case in cases:
        ranks, shapes, cap, latency, small = case
        run = _capstone.simulate(_step, ranks, sum_gradients, shapes, cap, small, network=Network(latency, 0.0))
        if isinstance(run, Outcome):
            example = Example(_describe(*case), _capstone._gradients_of(shapes, range(ranks), small), what="sums")
            point_to(example=example, fix="`grads` is an iterator: it gives each gradient once, and has no indices.")
            return run
        buckets = reference.make_buckets([math.prod(shape) for shape in shapes], cap)
        if problem := next((Problem(*one) for one in run if one), None) or _diagnose_times(run, buckets, latency):
            outcome = problem.outcome(_describe(*case))
            return not_written("it gives None") if problem.actual is None and problem.rank == 0 else outcome
    return Outcome(True, "passed: every bucket starts the moment it is complete, and the backward pass never waits")


def _describe(ranks: int, shapes: Sequence[Any], cap: int, latency: float, small: bool) -> str:
    grads = _capstone._describe_gradients(f"`{literal(_capstone._gradients_of(shapes, [0], small))}`", ranks, small)
    return (
        f"`sum_gradients` with `sizes={[math.prod(shape) for shape in shapes]}` and `cap={cap}`. `grads` yields "
        f"{grads} A gradient takes {1e3 * SECONDS:g} ms, and a message {1e3 * latency:g} ms."
    )


def _step(comm: Any, sum_gradients: Answer, shapes: Sequence[Any], cap: int, small: bool) -> tuple[Any, ...]:
    calls: list[int] = []
    sizes = [math.prod(shape) for shape in shapes]
    grads = _capstone.backward(comm, _capstone._gradients_of(shapes, [comm.rank], small), [SECONDS] * len(shapes))
    sums = sum_gradients(comm, grads, list(sizes), cap, _capstone.counted(calls))
    buckets = _capstone.bucket_sizes(sizes, cap)
    problem = _capstone._compare_sums(sums, shapes, comm, buckets, small)
    if not problem and calls != buckets:
        text = f"`algorithm` got {calls} elements, but sizes {sizes} and a cap of {cap} make buckets of {buckets}"
        text = text if calls else "the sums are correct, but `algorithm` never ran"
        problem = Problem(text, buckets, calls, "elements per run of `algorithm`", comm.rank)
    return tuple(problem or ())


def _diagnose_times(run: Any, buckets: Sequence[Sequence[int]], latency: float) -> Problem | None:
    for rank in range(len(run)):
        ready = 1e3 * np.array(_capstone.ready_times(run, rank))
        due = 1e3 * SECONDS * np.arange(1, len(ready) + 1)
        if (late := ready - due > 1e-3).any():
            where = "on a slow network, " * (latency == SLOW)
            text = f"{where}the backward pass waited {ready[-1] - due[-1]:.4g} ms for communication"
            fix = "Calling a bucket's `finish` waits, so no gradient is computed until it returns."
            return Problem(
                text, due, ready, "arrival of each gradient in ms", rank, fix, event=("gradient", int(late.argmax()))
            )
    starts = [1e3 * call.start for call in run.trace.collectives if call.kind == "allreduce"]
    complete = [1e3 * SECONDS * (last + 1) for *_, last in buckets]
    for number, (start, end) in enumerate(zip(starts, complete) if latency == FAST else ()):
        if abs(start - end) > 1e-3:
            text = f"bucket {number} was complete after {end:.0f} ms, but started at {start:.3g} ms"
            if len(buckets) > 1 and starts[0] > complete[-1] - 1e-3:
                text += "\nNothing overlaps: every gradient was taken from `grads` before the first all-reduce."
            elif abs(start - end - 1e3 * SECONDS) < 1e-3:
                text += "\nThat is when the next gradient arrived."
            fix = "Taking a gradient from `grads` computes it. `sizes` tells in advance where each bucket ends."
            return Problem(text, complete, starts, "start of each bucket in ms", 0, fix, event=("collective", number))
    return None
