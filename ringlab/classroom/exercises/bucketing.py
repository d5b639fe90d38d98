"""Capstone stage 2: `make_buckets(sizes, cap)` groups gradients, and `start_bucket` reduces one group."""

import functools
import math
from collections.abc import Sequence
from itertools import pairwise
from typing import Any

from ...utils.wording import plural
from ..feedback.example import Example, literal
from ..harness.attempt_reports import choose, point_to
from ..harness.case_checks import check_cases, returned
from ..harness.list_answers import listed
from ..harness.outcome import Outcome, judged, not_written
from ..harness.rank_problems import Problem, as_data
from . import _capstone, reference
from ._capstone import Answer

Questions = tuple[Sequence[tuple[list[int], int]], Sequence[tuple[int, ...]]]  # (sizes, cap) pairs, and shapes

EARLIER = _capstone.FUNCTIONS[:1]
MAY_USE = _capstone.may_use(EARLIER)
GROUPINGS = (
    *(([3, 4, 5, 2], 8), ([4, 4, 4], 8), ([20, 1, 1, 30, 2], 8), ([5], 8), ([2, 3, 1], 100), ([6, 6, 1, 1], 7)),
    *(([9], 8), ([1, 1, 2], 1), ([8, 1, 9, 9], 8), ([1] * 25, 12), ([10, 1280, 128, 16384, 128, 16384], 18_000)),
    *(([1 + (i * i + 3 * cap * i) % 13 for i in range(12)], cap) for cap in range(2, 40)),
)
SHAPES = ((3,), (2, 3), (1,), (4, 1, 2), (5, 2), (1, 1))
RANKS = (3, 2, 5)
_Case = tuple[int, Sequence[Sequence[Any]], bool]  # ranks, the shapes in each bucket, and whether the case is small
_SMALL: list[_Case] = [
    (3, [[(2,), (2, 3), (1,)]], True),
    (3, [[(2,)]], True),
    (2, [[(2,), (1,)], [(2, 1, 2)], [(2,), (1,)]], True),
]
PASSED = "passed: the buckets are as full as the cap allows, and each takes one nonblocking all-reduce"
MILESTONES: dict[str, Questions] = {"make_buckets": (GROUPINGS, ()), "start_bucket": ((), SHAPES)}


@judged
def check(
    ring_sum: Answer | None = None,
    make_buckets: Any = None,
    start_bucket: Any = None,
    questions: Questions = (GROUPINGS, SHAPES),
) -> Outcome:
    """Check the grouping, and that each bucket is summed by one nonblocking call. `ring_sum` is not needed."""
    _capstone.require_own(make_buckets, start_bucket)
    groupings, shapes = questions
    if groupings and not (outcome := examine_grouping(make_buckets, groupings)):
        return outcome
    return _examine_start(start_bucket, choose([], _SMALL) + _cases(shapes)) if shapes else Outcome(True, PASSED)


def examine_grouping(make_buckets: Answer, groupings: Sequence[tuple[list[int], int]] = GROUPINGS) -> Outcome:
    """Check `make_buckets` alone."""

    def as_lists(sizes: list[int], cap: int) -> Any:
        return listed(make_buckets)(list(sizes), cap)

    signature = "make_buckets(sizes, cap)"
    return check_cases(signature, make_buckets, groupings, _diagnose, "", as_lists, expected=reference.make_buckets)


def examine_start(start_bucket: Answer, shapes: Sequence[Any] = SHAPES) -> Outcome:
    """Check `start_bucket` alone."""
    return _examine_start(start_bucket, _cases(shapes))


def _cases(shapes: Sequence[Any]) -> list[_Case]:
    return [(ranks, [shapes, [(2,)], shapes], False) for ranks in RANKS]


def _examine_start(start_bucket: Answer, cases: Sequence[_Case]) -> Outcome:
    for case in cases:
        run = _capstone.simulate(_start_and_finish, case[0], start_bucket, *case[1:])
        if isinstance(run, Outcome):
            fix = "The gradients differ in shape. They travel as one flat array, and get their shapes back in `finish`."
            point_to(example=_example(*case), fix=fix)
            return run
        problem = next((Problem(*one) for one in run if one), None)
        waited = max(one.end - one.start for one in run.trace.regions if one.name == "starting buckets")
        if waited and not problem:
            text = "the call blocks\nOnly `finish` may wait for the all-reduce."
            problem = Problem(text, 0, round(waited / _capstone.NETWORK.alpha), "rounds waited before `finish`", call=0)
        if problem:
            outcome = problem.outcome(_example(*case).call, f"in `start_bucket` on {case[0]} ranks, ")
            stub = "start_bucket(comm, grads, algorithm) gives None"
            return not_written(stub, start_bucket) if problem.actual is None and problem.what == "result" else outcome
    return Outcome(True, PASSED)


def _in_buckets(buckets: Sequence[Sequence[Any]], ranks: Sequence[int], small: bool) -> list[list[Any]]:
    grads = iter(_capstone._gradients_of([shape for bucket in buckets for shape in bucket], ranks, small))
    return [[next(grads) for _ in bucket] for bucket in buckets]


def _example(ranks: int, buckets: Sequence[Sequence[Any]], small: bool) -> Example:
    inputs = _in_buckets(buckets, [0], small)
    grads = ", then ".join(f"`grads={literal(one)}`" for one in inputs) if small else f"buckets of shapes {buckets}"
    call = f"`start_bucket` with {_capstone._describe_gradients(grads, ranks, small)}"
    call += f" All are started, and then finished{' in reverse order' * (ranks == 2)}." * (len(buckets) > 1)
    return Example(call, [one for sums in _in_buckets(buckets, range(ranks), small) for one in sums], what="sums")


def _diagnose(buckets: Any, sizes: list[int], cap: int) -> str | None:
    if not isinstance(buckets, list) or not all(isinstance(bucket, list) for bucket in buckets):
        return returned(buckets, "The result must be a list of buckets, each a list of indices.")
    if [] in buckets:
        hint = " Here the very first gradient exceeds the cap." * (not buckets[0] and sizes[0] > cap)
        return returned(buckets, f"A bucket is empty.{hint}")
    indices, expected = [i for bucket in buckets for i in bucket], list(range(len(sizes)))
    if indices != expected or any(type(i) is not int for i in indices):
        if len(indices) < len(expected) and indices == expected[: len(indices)]:
            return returned(buckets, f"The gradients from {len(indices)} on are in no bucket.")
        return returned(buckets, "The buckets must list the indices 0, 1, 2, ... once each and in order.")
    totals = [sum(sizes[i] for i in bucket) for bucket in buckets]
    for total, bucket in zip(totals, buckets):
        if total > cap and len(bucket) > 1:
            return returned(buckets, f"Bucket {bucket} has {total} elements, which exceeds the cap.")
    for total, (_, following) in zip(totals, pairwise(buckets)):
        if total + sizes[following[0]] <= cap:
            return returned(buckets, f"Gradient {following[0]} fits in the bucket before it, which may reach the cap.")
    return None


def _start_and_finish(comm: Any, *case: Any) -> tuple[Any, ...]:
    return tuple(_first_problem(comm, *case) or ())


def _first_problem(comm: Any, start_bucket: Answer, buckets: Sequence[Sequence[Any]], small: bool) -> Problem | None:
    """Start all buckets, and then finish them. On 2 ranks, finish them in reverse order."""
    calls: list[int] = []
    algorithm, count, problem = _capstone.counted(calls), len(buckets), functools.partial(Problem, rank=comm.rank)
    with comm.region("starting buckets"):
        finishes = [start_bucket(comm, grads, algorithm) for grads in _in_buckets(buckets, [comm.rank], small)]
    if others := [one for one in finishes if not callable(one)]:
        text = "the result is not a function\nIt must be `finish` itself, which the caller calls later."
        return problem(text, "<function>", as_data(others[0]))
    comm.barrier()  # lets every all-reduce that has been started run
    started, order = len(calls), -1 if comm.size == 2 else 1
    results = [finish() for finish in finishes[::order]][::order]
    if len(calls) != count:
        text = (
            f"{plural(count, 'bucket')} took {plural(len(calls), 'all-reduce')}" if calls else "`algorithm` never ran"
        )
        fix = "Each bucket takes one `comm.iallreduce(x, algorithm=algorithm)`, of one flat array."
        return problem(text, count, len(calls), "runs of `algorithm`", fix=fix, call=0)
    if started != count:
        return problem(
            "an all-reduce starts only when `finish` is called", count, started, "all-reduces before `finish`", call=0
        )
    for number, result in enumerate(results):
        if not isinstance(result, (list, tuple)):
            text = f"`finish` does not return a list\nIts result has the type `{type(result).__name__}`."
            sums = _in_buckets(buckets, range(comm.size), small)[number]
            return problem(text, as_data(sums), as_data(result), "result of `finish()`")
    shapes, totals = [shape for one in buckets for shape in one], [sum(map(math.prod, one)) for one in buckets]
    return _capstone._compare_sums([one for result in results for one in result], shapes, comm, totals, small)
