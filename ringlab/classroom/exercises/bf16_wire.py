"""Capstone stage 4: `ring_bf16` sends 16-bit messages, and `error_bound(magnitude, p)` bounds what that costs."""

import functools
import itertools
from typing import Any

import ml_dtypes
import numpy as np

from ..feedback.example import Example, Words, literal
from ..harness.attempt_reports import choose, collecting, point_to
from ..harness.case_checks import _example_of, _known_mistake, results_of
from ..harness.outcome import Outcome, judged, not_written, wrong
from ..harness.rank_problems import Problem, as_array, as_data, call_on_ranks, is_stub
from . import _capstone, reference, ring_sum
from ._capstone import Answer

EARLIER = _capstone.FUNCTIONS[:4]
MAY_USE = _capstone.may_use(EARLIER)
U = 2.0**-8  # the unit roundoff of bf16
RANKS = (4, 2, 3, 8)
BOUND_RANKS = (4, 8, 2, 3, *range(5, 8), *range(9, 201))  # the textbook's p u / (1 - p u) ends at 256
SLACK, TIGHT_RANKS = 1.5, 64  # how far a bound may exceed the worst error, up to so many ranks
SCALES = 2.0 ** np.array([0, -20, -3, 5, 40])
_BOUND = "error_bound(magnitude, p)"
_SMALL_SCALES = np.array([256.0, 2560.0])  # with these, u A is 1 and 10
_SMALL = (  # a row per rank
    [[10, 20, 40], [30, 50, 70], [60, 80, 90]],  # nothing is rounded
    [[101, 103, 105], [110, 110, 110], [120, 130, 140]],  # only the complete sums are
    [[10, 20, 32768], [30, 50, 32768], [60, 80, 65536]],  # beyond fp16
    [[257.75, 1.75, 1.75], [1.75, 257.75, 1.75], [1.75, 1.75, 257.75]],  # every message is rounded
)
PASSED = "passed: half the bytes, identical replicas, and a bound that holds and is nearly attained"
MILESTONES: dict[str, tuple[int | None, bool]] = {"ring_bf16": (0, False), "error_bound": (None, True)}


@judged
def check(ring_bf16: Answer, error_bound: Answer, questions: tuple[int | None, bool] = (0, True)) -> Outcome:
    """Check the bytes, the accuracy and the replicas, and then that the bound holds and is nearly attained."""
    _capstone.require_own(ring_bf16)
    seed, with_bound = questions
    if seed is not None and not (outcome := _examine_with_a_ring(ring_bf16, seed)):
        return outcome
    prefix = "ring_bf16 is correct. " * (seed is not None)
    for scales in choose([SCALES], [_SMALL_SCALES, SCALES]) if with_bound else ():
        cases = [(scales, p) for p in BOUND_RANKS]
        labels = [f"error_bound(magnitude, {p})" for p in BOUND_RANKS]
        call, example = functools.partial(_bound, error_bound), _example_of(_BOUND, _allowed)
        bounds = list(results_of(_BOUND, error_bound, cases, call, labels, example))
        for diagnose, (index, p) in itertools.product((_diagnose_validity, _diagnose_slack), enumerate(BOUND_RANKS)):
            if problem := diagnose(bounds[index], scales, p):
                fix = "Each rounding that changes a value can cost u A, with u = 2**-8, and all can have the same sign."
                point_to(case=index, example=example(bounds[index], scales, p), fix=fix)
                return wrong(f"{prefix}With {p} ranks, {problem}{_known_mistake(_mistakes, cases, bounds)}")
    return Outcome(True, PASSED)


def _examine_with_a_ring(ring_bf16: Answer, seed: int) -> Outcome:
    if not _capstone.replacements(ring_bf16, {"ring_sum": ring_sum.examine}):
        return _examine(ring_bf16, {}, seed)
    # The answer may rely on which chunk a rank completes, and a broken ring does not show which was meant.
    rings = ({"ring_sum": functools.partial(reference.ring_sum, shift=shift)} for shift in range(3))
    first = _examine(ring_bf16, next(rings), seed)
    if first or first._failure.verdict != "WRONG":
        return first
    with collecting():  # the first run is the one to report
        return next(filter(None, (_examine(ring_bf16, ring, seed) for ring in rings)), first)


def _examine(ring_bf16: Answer, replaced: dict[str, Any], seed: int) -> Outcome:
    small = [np.array(x, np.float32) for x in _SMALL]
    for x in choose([], small) + [_inputs(p, np.random.default_rng(seed)) for p in RANKS]:
        run = _capstone.simulate(_reduce, len(x), _capstone.using(ring_bf16, replaced), x)
        if isinstance(run, Outcome):
            point_to(example=Example(_describe(x), x.sum(axis=0), what="sums"))
            return run
        if not any(run.sent) and is_stub(ring_bf16):
            return not_written("ring_bf16(chunks, rank, send, recv) sends nothing")
        if problem := _diagnose_ring(run, x, _data_bytes(_capstone.using(ring_bf16, replaced), x, sum(run.sent))):
            return problem.outcome(_describe(x), f"with {len(x)} ranks, ")
    return Outcome(True, PASSED)


def _inputs(p: int, rng: np.random.Generator) -> Any:
    """Row r is rank r's input. Every chunk has the worst case for each starting rank, and signed random numbers."""
    worst = np.tile(np.eye(p) + U * 63 / 64, p).reshape(p, p, p) * 2.0 ** rng.integers(-4, 5)
    truncated = np.tile(np.eye(p) + 2 * U * 63 / 64, p).reshape(p, p, p)  # the worst case for rounding towards zero
    wide = rng.standard_normal((p, p, 12)) * 10.0 ** np.linspace(-12, 12, 12)
    x = np.concatenate([worst, truncated, wide], axis=2).reshape(p, -1).astype(np.float32)
    return x[:, :-1] if p % 2 else x  # chunks of unequal lengths


def _reduce(comm: Any, ring_bf16: Answer, x: Any) -> Any:
    return comm.allreduce(x[comm.rank], algorithm=ring_bf16)


def _describe(x: Any) -> str:
    if x.shape[1] > len(x):
        return f"`ring_bf16` on {len(x)} ranks with {x.shape[1]} elements each."
    call = call_on_ranks("ring_bf16", [{"chunks": row[:, None]} for row in x])
    return f"{call} Rounding may change a sum by about {len(x) * U:.0%}."


def _data_bytes(ring_bf16: Answer, x: Any, sent: int) -> int:
    """Return the bytes sent on `x` without labels such as an index, which do not grow when `x` is twice as long."""
    allowed = 4 * (len(x) - 1) * x.shape[1]
    if sent <= allowed:
        return sent
    with collecting():  # this run is not the one to report
        longer = _capstone.simulate(_reduce, len(x), ring_bf16, np.tile(x, 2))
    return allowed if not isinstance(longer, Outcome) and sum(longer.sent) - sent == allowed else sent


def _diagnose_ring(run: Any, x: Any, data_bytes: int) -> Problem | None:
    p, exact, magnitude = len(run), x.sum(axis=0, dtype=float), abs(x).sum(axis=0, dtype=float)
    outputs, elements = np.array(list(run)), 2 * (p - 1) * exact.size

    def differs(text: str, where: Any, expected: Any = exact, fix: str = "", note: str = "") -> Problem:
        rank, index = np.argwhere(where)[0].tolist()
        part, what = (slice(None), "sums") if exact.size == p else (index, f"sum of `{literal(x[:, index])}`")
        tolerance = 0.0 if note else 1.1 * p * U
        return Problem(
            text + note.format(rank),
            expected[part],
            outputs[rank, part],
            f"{what} on rank {rank}",
            rank,
            fix,
            tolerance,
        )

    if data_bytes > 2 * elements:
        rule = "A ring sends each element 2(p - 1) times, and bf16 takes 2 bytes in both phases."
        text = f"the messages take {sum(run.sent) / (2 * elements):.3g} times the bytes of a bf16 ring\n{rule}"
        return Problem(text, 2 * elements, sum(run.sent), "bytes sent by all ranks")
    if (peers := len({event.peer for event in run.trace.events if event.rank == 0} - {0})) > 2:
        return Problem(f"rank 0 exchanges messages with {peers} ranks, so this is not a ring", 2, peers, "neighbours")
    if not (finite := np.isfinite(outputs)).all():
        large = bool(magnitude[~finite.all(axis=0)].min() > float(np.finfo(np.float16).max))
        hint = "\nTheir inputs' magnitude exceeds the range of fp16, but not that of bf16."
        return differs("some sums are not finite" + hint * large, ~finite)
    if (inexact := (error := abs(outputs - exact) / magnitude) > 1.1 * p * U).any():
        hint = "That is more than rounding each message to the nearest bf16 number explains."
        hint = hint if any(run.sent) else "No message was sent."
        return differs(f"an element is off by {error[inexact][0]:.1%} of its inputs' magnitude\n{hint}", inexact)
    if (outputs != outputs[0]).any():
        text, rounded = "the ranks end with different sums", outputs.astype(ml_dtypes.bfloat16).astype(np.float32)
        if (rounded != rounded[0]).any():
            return differs(text, outputs != outputs[0], outputs[0], note="\nRank {} differs from rank 0.")
        fix = "The owner of a chunk computes its sum in float32, while the others get a rounded copy."
        note = "\nRank {} holds a sum that is not a bf16 number. Rounded to bf16, all ranks would agree."
        return differs(text, outputs != rounded, rounded[0], fix, note)
    return None


def _bound(error_bound: Answer, scales: Any, p: int) -> Any:
    return as_data(as_array(error_bound(scales.copy(), p)))


def _allowed(scales: Any, p: int) -> Words:
    worst = _worst_error(p) * U * scales
    return Words(f"from the worst error, about `{literal(worst, 3)}`, to {SLACK} times that (u = 2**-8)")


def _mistakes(scales: Any, p: int) -> dict[str, Any]:
    return {
        "That equals (p - 1) u A, which is one rounding short.": (p - 1) * U * scales,
        "That equals u A for all 2(p - 1) messages, but rounding a bf16 number again is exact.": 2
        * (p - 1)
        * U
        * scales,
    }


@functools.cache
def _worst_error(p: int) -> float:
    """The error in units of u A when a chunk starts at 1, and every rank adds just too little to round it up."""
    x = np.full(p, U * (1 - 2.0**-12), np.float32)
    x[0] += 1
    partial = np.float32(0)
    for value in x:
        partial = (partial + value).astype(ml_dtypes.bfloat16).astype(np.float32)
    return float(abs(partial / x.sum(dtype=float) - 1) / U)


def _diagnose_validity(bound: Any, scales: Any, p: int) -> str | None:
    if not isinstance(bound, list) or [type(one) in (int, float) for one in bound] != [True] * len(scales):
        return "the bound is not a finite array like `magnitude`\nEach element has a bound on its absolute error."
    claimed, worst = np.array(bound, float) / scales / U, _worst_error(p)
    if np.ptp(claimed) > 0.1 * abs(claimed).max():
        return "the bound is not proportional to `magnitude`\nDoubling an element's inputs doubles its absolute error."
    if claimed.min() < worst:
        return f"an error reaches {worst:.3g} u A, but your bound is {claimed.min():.3g} u A"
    return None


def _diagnose_slack(bound: list[float], scales: Any, p: int) -> str | None:
    claimed = np.array(bound, float) / scales / U
    if p <= TIGHT_RANKS and claimed.max() > SLACK * p * 1.001:
        return f"your bound is {claimed.max():.3g} u A, but the worst error is only {_worst_error(p):.3g} u A"
    return None
