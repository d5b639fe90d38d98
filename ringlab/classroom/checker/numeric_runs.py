"""The judge's runs with numbers, on real processes: other sizes than the marks have, and rounding.

In every run each rank and each element has a number of its own, so what comes out wrong says whose it is. Whole numbers
are summed exactly in every order; one case has floats that round, where only the order of adding tells replicas apart.
"""

import functools
import itertools
import warnings
from typing import NamedTuple

import numpy as np

from ...algorithms.chunks import REDUCE, Chunks, bounds
from ...interop.homework import rendezvous
from ...ranks.reduction import Dtypes
from ...runs.outcome import counted
from ...runs.run import report, run_on_wire
from ...runs.spec import RunSpec
from ...runs.warm import shared_world, single_world
from ...trace.traits import traits_of
from ...utils import validate
from ...utils.wording import listed, plural, ranks_of
from ...verdicts import NoResource, RinglabError, StartupFailed, WrongResult
from ..harness.failure import exception_of, line_of
from . import wrong_chunks
from .finding import Finding
from .unfinished_runs import line_in_own_file, mend, not_checked, own_frames

LARGE = 100_000  # elements of the case that rounds
LARGE_FOR_HOMEWORK = 10_000  # which often loops over the elements in Python
LONG_CHUNK = 8192  # elements, beside which an index or a header is negligible
EXTREMES = {"max": "maximum", "min": "minimum"}


class Case(NamedTuple):
    """One run: per rank a flat buffer. rounds: whether its sums are rounded, so that orders of adding show."""

    buffers: list
    rounds: bool = False
    op: str = "sum"

    @property
    def elements(self):
        """Elements per rank."""
        return self.buffers[0].size

    def why(self):
        """What is special about this case."""
        if self.elements >= LARGE_FOR_HOMEWORK:
            return "Here they are long, and sums are rounded." if self.rounds else "Here they are long."
        if self.elements % len(self.buffers) == 0 and len(self.buffers) > 1:
            return "Here the values differ."
        empty = "empty" if self.elements < len(self.buffers) else "of unequal length"
        return f"Here some are {empty}." if len(self.buffers) > 1 else "Here they are short."

    def in_words(self):
        """'5 elements (chunks of 2, 1, 1 and 1)'."""
        ranks, offsets = len(self.buffers), bounds(self.elements, len(self.buffers))
        sizes = [high - low for low, high in itertools.pairwise(offsets)]
        count = plural(self.elements, "element")
        return f"{count} (chunks of {listed(sizes)})" if 1 < ranks <= 8 and self.elements < 100 else count


@functools.cache
def cases(ranks, seed=None, dtype=None, divisible=False, scalar_chunks=False):
    """The runs for one number of ranks: 1 element, fewer than ranks, not divisible, and LARGE with rounding.

    A homework adapter fixes the `dtype`, and may ask for lengths that are `divisible` by the number of ranks, or
    equal to it (`scalar_chunks`).
    """
    rng = np.random.default_rng(ranks if seed is None else (ranks, seed))
    sizes = [ranks, 3 * ranks] if divisible else sorted({1, max(1, ranks - 1), 2 * ranks + 1})
    sizes = [ranks] if scalar_chunks else sizes
    high = 2**24 // ranks if dtype == "float32" else 10**10  # sums must be exact
    made = [Case([rng.integers(high // 10, high, size).astype(dtype) for _ in range(ranks)]) for size in sizes]
    length = ranks if scalar_chunks else LARGE_FOR_HOMEWORK if dtype else LARGE
    length += -length % ranks if divisible else 0
    large = [(rng.standard_normal(length) + rank).astype(dtype or np.float32) for rank in range(ranks)]
    return (*made, Case(large, rounds=True))


def extreme_cases(like, op, seed=None):
    """Runs for "max" or "min" with the lengths of the cases `like`.

    The result is negative in some elements and positive in others. Each rank supplies it somewhere in every chunk of
    a long run, so a lost contribution shows. If no run is long, the last is repeated until that holds.
    """
    ranks, dtype = len(like[0].buffers), like[0].buffers[0].dtype
    rng = np.random.default_rng(ranks if seed is None else (ranks, seed))
    repeats = ranks - 1 if like[-1].elements == ranks else 0
    for turn, case in enumerate([*like, *like[-1:] * repeats]):
        index = np.arange(case.elements)
        values = rng.integers(1, 10**5, (ranks, case.elements)) / 8  # exact in float32
        values[(index + turn) % ranks, index] += 20_000
        values -= 50_000 * ((index // ranks + turn) % 2)
        yield Case(list((values if op == "max" else -values).astype(dtype)), op=op)


def judge(function, seen, what, shift=0, wire="pipe", timeout=5.0, seed=None, op="sum"):
    """The Finding of the first run with numbers that goes wrong at `seen.ranks` ranks, or None."""
    world = single_world() if wire == "virtual" else shared_world(seen.ranks, wire)
    with world.keeping(), warnings.catch_warnings(action="ignore"):
        return _judge(function, seen, what, shift, wire, timeout, seed, op)


def _judge(function, seen, what, shift, wire, timeout, seed, op):
    owner = wrong_chunks.ownership(seen) if what == "reduce_scatter" else None
    traits = traits_of(function)
    made = cases(seen.ranks, seed, traits.input_dtype, traits.divisible, traits.scalar_chunks)
    for case in extreme_cases(made, op, seed) if op in EXTREMES else made:
        dtypes = Dtypes.of(case.buffers[0].dtype)
        spec = RunSpec(function, case.buffers, case.buffers, dtypes, wire, validate.limits(timeout, None), case.op)
        try:
            done = run_on_wire(spec, seen.data)
        except (NoResource, StartupFailed):
            raise  # nobody's mistake
        except WrongResult as error:
            found = _wrong(case, "returned", error.lines[0], error.rank, fill={"returned": "no chunks"})
        except RinglabError as error:
            found = _from_error(error, case)
        else:
            if op in EXTREMES and what == "reduce_scatter":
                owner = _owners(seen, case, done.returned)
            found = judge_case(
                case, [flat.astype(dtypes.result, copy=False) for flat in done.returned], what, shift, owner
            )
            if found is None or found.family == "bits":  # which need not be a mistake
                found = _unread(done, case) or found
            found = found and found._replace(run=report(spec, done))
        if found is not None:
            return found._replace(buffers=case.buffers)
    return None


def traffic(function, seen, wire, timeout):
    """Per rank (chunks sent, chunks received, messages sent) in a run with long chunks; None if that run fails."""
    buffers = [np.ones(seen.ranks * LONG_CHUNK, traits_of(function).input_dtype) for _ in range(seen.ranks)]
    spec = RunSpec(function, buffers, buffers, Dtypes.of(buffers[0].dtype), wire, validate.limits(timeout, None), "sum")
    try:
        with warnings.catch_warnings(action="ignore"):
            programs = run_on_wire(spec, seen.data).programs
    except (NoResource, StartupFailed):
        raise
    except RinglabError:
        return None
    sent, received, messages = counted([[one for one in mine if one[1] != rank] for rank, mine in enumerate(programs)])
    chunk = buffers[0].itemsize * LONG_CHUNK
    return [n / chunk for n in sent], [n / chunk for n in received], messages


def _owners(seen, case, returned):
    """Who owns which chunk after a reduce-scatter, by its numbers; as in the ring if no choice is right."""
    right, held = Chunks(reference(case, "reduce_scatter")[0], seen.ranks), [Chunks(x, seen.ranks) for x in returned]
    found = wrong_chunks.ownership(seen, lambda rank, chunk: np.array_equal(held[rank][chunk], right[chunk]))
    return found or {rank: (rank + 1) % seen.ranks for rank in range(seen.ranks)}


def judge_case(case, returned, what, shift=0, owner=None):
    """The Finding of one run's results, or None when they are right."""
    ranks, offsets = len(case.buffers), bounds(case.elements, len(case.buffers))
    for rank, flat in enumerate(returned):
        if flat.size != case.elements:
            text = f"rank {rank} returns {plural(flat.size, 'element')}"
            return _wrong(case, "returned", text, rank, fill={"returned": f"{flat.size} elements"})
    right, tolerance = reference(case, what, shift)
    for rank, flat in enumerate(returned):
        where = slice(0, None)
        if what == "reduce_scatter":
            where = slice(offsets[owner[rank]], offsets[owner[rank] + 1])
        elif rank and np.array_equal(flat, returned[0]):
            continue
        with np.errstate(invalid="ignore", over="ignore"):
            bad = where.start + np.flatnonzero(~(np.abs(flat[where] - right[where]) <= tolerance[where]))
        if len(bad):
            index = int(bad[0])
            chunk = next(c for c in range(ranks) if offsets[c] <= index < offsets[c + 1])
            text, family = _explain(case, flat[index], right, index, what)
            text = f"element {index}, in c{chunk} on rank {rank}, {text}"
            return _wrong(case, family, text, rank, chunk)
    if what in ("allreduce", "mean", "all_gather"):
        return _differing(case, returned)
    return None


def reference(case, what, shift=0):
    """(right result, tolerance per element); no tolerance for whole numbers that are only added."""
    buffers, ranks = case.buffers, len(case.buffers)
    wide = np.array(buffers, float)
    if case.op in EXTREMES:
        return REDUCE[case.op].reduce(wide), np.zeros(case.elements)
    if what == "all_gather":
        offsets, right = bounds(case.elements, ranks), np.empty(case.elements)
        for chunk in range(ranks):
            part = slice(offsets[chunk], offsets[chunk + 1])
            right[part] = wide[(chunk - 1 + shift) % ranks][part]
        return right, np.zeros(case.elements)
    right = wide.sum(axis=0) / (ranks if what == "mean" else 1)
    eps = np.finfo(buffers[0].dtype).eps if case.rounds or what == "mean" else 0
    return right, 2 * ranks * eps * np.abs(wide).sum(axis=0)


def _differing(case, returned):
    """The Finding of ranks whose results are all right but not equal to the last bit."""
    for rank, flat in enumerate(returned):
        if not np.array_equal(flat, returned[0]):
            (where,) = np.nonzero(flat != returned[0])
            offsets = bounds(case.elements, len(returned))
            chunk = next(c for c in range(len(returned)) if offsets[c] <= where[0] < offsets[c + 1])
            share = 100 * len(where) / case.elements
            text = f"ranks 0 and {rank} differ in the last bits of {share:.0f} % of the elements, first in c{chunk}"
            return _wrong(case, "bits", text, rank, chunk)
    return None


def _explain(case, value, right, index, what):
    """(what the wrong number is, family): whose gradients it is made of, when that can be told."""
    value, parts = float(value), np.array([float(buffer[index]) for buffer in case.buffers])
    digits = _digits(value, float(right[index]), 7 if case.rounds else 15)
    if case.op in EXTREMES:
        origins = {float(part): f" (from rank {rank})" for rank, part in enumerate(parts)}
        held = origins.get(value, " (the sum)" if np.isclose(value, parts.sum()) else "")
        wanted = f"the {EXTREMES[case.op]} is {right[index]:.{digits}g}{origins[right[index]]}"
        return f"is {value:.{digits}g}{held}; {wanted}", "lost_extreme" if value in origins else "other_operation"
    says = f"is {value:.{digits}g}; the {'mean' if what == 'mean' else 'sum'} is {right[index]:.{digits}g}"
    if what == "all_gather":
        says = f"is {value:.{digits}g}; its owner started with {right[index]:.{digits}g}"
    ranks = len(parts)
    if not np.isfinite(value):
        return f"is {value}" + ": a value overflowed, or was divided by zero" * bool(np.isinf(value)), "rounded"
    if value == 0:
        return "is 0", "only_here"
    if what == "mean" and value == np.floor(right[index]):
        return f"{says}: rounded down", "floor"
    if what == "allreduce" and value == right[index] / ranks and ranks > 1:
        return f"{says}: it is the mean", "mean_not_sum"
    if what == "mean" and value == parts.sum() and ranks > 1:
        return f"{says}: it is the sum", "sum_not_mean"
    elsewhere = np.flatnonzero(right == value)
    if len(elsewhere):
        return f"holds the value that belongs in element {elsewhere[0]}", "only_here"
    counts = _counts(value, parts)
    if counts is not None:
        missing = [rank for rank, count in enumerate(counts) if count == 0]
        twice = [rank for rank, count in enumerate(counts) if count > 1]
        words = [f"lacks the input of {ranks_of(missing)}"] if missing else []
        words += [f"includes the input of {ranks_of(twice)} twice"] if twice else []
        return " and ".join(words), "only_here"
    if abs(value - right[index]) < 1e-2 * max(1, abs(right[index])):
        return f"{says}: precision was lost", "rounded"
    return says, "only_here"


def _digits(one, other, least):
    """How many digits two numbers must be written with to look different, `least` or more."""
    return next((count for count in range(least, 17) if f"{one:.{count}g}" != f"{other:.{count}g}"), 17)


def _counts(value, parts):
    """How often each rank's number is in `value`, 0 to 2 times; None when it is made otherwise (or ranks are many)."""
    if len(parts) > 8:
        return None
    counts = np.array(list(itertools.product((1, 0, 2), repeat=len(parts))))
    (found,) = np.nonzero(counts @ parts == value)
    return counts[found[0]].tolist() if len(found) else None


def _wrong(case, family, text, rank=None, chunk=None, fill=None):
    place = f"rank {rank}" if chunk is None else f"c{chunk} on rank {rank}"
    where = f"Look at {place}, with {case.in_words()}."
    fill = fill or {"why": case.why()}
    return Finding("WRONG_RESULT", family, text, rank, None, chunk, where=where, fill=fill, size=case.in_words())


def _unread(done, case):
    sent, received, _ = map(sum, counted(done.programs, done.more))
    if sent == received:
        return None
    text = f"{sent} bytes were sent and {received} received"
    where = f"Look at who sends to whom, with {case.in_words()}."
    return Finding("UNREAD", "unread", text, where=where, size=case.in_words())


def _from_error(error, case):
    """The Finding of a run with numbers that ended in a verdict of the lab."""
    fill = {"why": case.why()}
    family = "only_here"
    kind, message = exception_of(error)
    line = line_in_own_file(own_frames(error.frames)) or int(line_of(error))
    if found := not_checked(kind, message.partition("\n")[0], error.rank, line):
        return found
    if kind in rendezvous.VERDICTS:
        return _wrong(case, family, message)._replace(
            verdict=rendezvous.VERDICTS[kind], where=f"Follow the calls with {case.in_words()}."
        )
    if error.verdict == "EXCEPTION":
        text = message.partition("\n")[0][:160]
        told = f"{kind}: {text}" if text else kind or error.lines[0]
        family, fill = "raised", {"error": told, "mend": mend(kind, error.reason)}
        if kind == "IndexError":  # the indices were right for equal chunks
            fill["mend"] = f"It works for equal chunks. {case.why()} Check how the buffer is split and indexed."
    where = f"Look at {'the ranks' if error.rank is None else f'rank {error.rank}'}, with {case.in_words()}."
    return Finding(
        error.verdict,
        family,
        error.lines[0],
        rank=error.rank,
        round=error.round,
        line=line,
        where=where,
        waiting=error.waiting,
        error=error,
        fill=fill,
        size=case.in_words(),
        details=(*error.lines[1:], *error.details),
        exception=kind,
        message=message,
    )
