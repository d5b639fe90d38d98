"""Whether a run's outputs are what its algorithm promises, and the words for it."""

import numpy as np

from ..ranks.number_warnings import SHOWN_OFF, on_cut
from ..verdicts import BadInput, WrongResult
from ..wires.dtypes import format_of, is_float, is_short
from ._precision import describe_rounding
from .reference import reference

PROMISES = {
    "allreduce": "every rank holds the {op}",
    "reduce_scatter": "every chunk is complete on one rank",
    "all_gather": "every rank holds every chunk",
    "reduce": "one rank holds the {op}",
    "broadcast": "every rank holds the same",
    "mean": "every rank holds the mean",
}
NEAR = 1e-3  # gossip has agreed when no rank is further from the mean than this share of how far they were


def judge_outputs(function, inputs, buffers, flat, op, probe, wire_dtype=None, outputs=None):
    """(words, None or WrongResult): the flat results against what `function` promises.

    inputs: per rank what it brought.  buffers: the same, flat and in the dtype of the sum.  flat: per rank what came
    back.  wire_dtype: the dtype of the messages.  How far a result may be off says `reference`; where that allows a
    visible error, or a loss in some orders of adding, the words say so.  outputs: what the caller gets of `flat`.
    """
    promise = getattr(function, "postcondition", "allreduce")
    if promise == "mean":
        return judge_mean(buffers, flat, unit=max(map(_unit, (buffers[0].dtype, wire_dtype or buffers[0].dtype))))
    if promise != "allreduce":
        return _judge_part(promise, probe, op)
    wire_dtype = wire_dtype or buffers[0].dtype
    given, size = flat, buffers[0].size
    if buffers[0].dtype.kind == "c" and op in ("sum", "mean"):  # both parts of a complex number are sums of their own
        buffers, flat, wire_dtype = _pairs(buffers), _pairs(flat), np.empty(0, wire_dtype).real.dtype
        inputs = buffers  # no short float holds complex numbers
    right = reference(buffers, op, wire_dtype)
    wrong = [rank for rank, mine in enumerate(flat) if not right.holds(mine)]
    lost = not wrong and right.spills is not None and any(right.spilled(mine).any() for mine in flat)
    if lost and all_complete(probe, len(flat)) is False:  # what it lost tells nothing, but its marks do
        words = _words(buffers, flat, probe)
        return words, WrongResult("its sums overflow, and not every chunk holds every gradient once", words)
    if not wrong:
        words = PROMISES["allreduce"].format(op=op)
        if lost and any(right.depends(mine) for mine in flat):
            return (on_cut(wire_dtype) if right.modulus else "the sum overflows in some orders of adding"), None
        if lost:  # nobody holds a sum that is too large for its format; the algorithm cannot help it
            return (_words(buffers, flat, probe) if all_complete(probe, len(flat)) else "ranks agree"), None
        if outputs and any(map(is_short, (inputs[0].dtype, buffers[0].dtype, wire_dtype))):
            if is_short(inputs[0].dtype) and buffers[0].dtype == np.float32:
                inputs = buffers  # the same values, and faster to convert
            if rounding := describe_rounding(inputs, outputs, op):
                return rounding, None
            if np.isfinite(flat[0]).all() and not np.isfinite(outputs[0]).all():
                return "the outputs overflowed", None
        return _rounded(flat, right.values, op) or words, None
    words = _words(buffers, flat, probe, wrong=True)
    homework = hasattr(function, "input_dtype") and op == "sum"  # which is often asked to average
    if homework and all(mine.size == size and np.allclose(len(flat) * mine, right.values, 1e-5, 0) for mine in flat):
        words = "every rank holds the mean, not the sum"
    rank, index = wrong[0], right.first_difference(flat[wrong[0]])
    if index is None:
        lines = [f"rank {rank} returned {given[rank].size} elements, {size} were expected"]
    else:
        values, total = right.values, "sum" if op == "mean" else op
        if given is not flat:
            values, index = values.view(np.result_type(values, 1j)), index // 2
        lines = [f"rank {rank}, element {index}: {given[rank][index]}, the {total} is {values[index]}"]
    return words, WrongResult(lines[0], words, rank=rank)


def promises_mean(function):
    """Whether `function` is gossip, which ends with about the mean."""
    return getattr(function, "postcondition", "") == "mean"


def check_promise(function, op):
    """BadInput when `function` does not do what `op` says: gossip averages, and nothing else."""
    if promises_mean(function) and op != "sum":
        raise BadInput(f"{function.__name__} gives the mean by itself, and op={op!r}", "leave out op=")


def judge_mean(buffers, flat, near=NEAR, unit=2**-53, kept=True):
    """(words, None or WrongResult) for gossip: per rank what it brought and what it holds; all near the same mean?

    near: how far off an element may be, as a share of the largest distance from its mean at the start.  unit: the unit
    roundoff of the numbers.  kept=False: something was lost for good; near is then not enough, for it gets no nearer.
    """
    given, held = (np.array([np.asarray(x) * np.float64(1) for x in side]) for side in (buffers, flat))
    mean = given.mean(axis=0)
    rounding = 2 * len(given) * unit * np.abs(given).max(axis=0, initial=0)
    far = np.maximum(np.abs(given - mean).max(axis=0, initial=0), rounding / near)
    far[far == 0] = 1.0
    shares = np.abs(held - mean) / far
    off = shares.max(axis=-1, initial=0)
    worst = int(np.argmax(np.where(np.isfinite(off), off, np.inf)))
    if off[worst] <= 1e-12 * len(held):
        return PROMISES["mean"], None
    if off[worst] <= near and kept:
        return f"every rank is near the mean: {off[worst]:.1g} of the initial error remains", None
    agree = (np.abs(held - held.mean(axis=0)) <= near * far).all()
    words = "ranks agree on a wrong mean" if agree else "ranks do not agree yet"
    where = int(np.argmax(shares[worst]))
    digits = 6 if f"{held[worst][where]:.6g}" != f"{mean[where]:.6g}" else 17
    line = f"rank {worst}, element {where}: {held[worst][where]:.{digits}g}, the mean is {mean[where]:.{digits}g}"
    return words, WrongResult(line, words, rank=worst)


def _rounded(flat, values, op):
    """Words for right results that differ between ranks, or that lost a visible share; else None."""
    if values.dtype.kind != "f" or not values.size:
        return None
    if not all(np.array_equal(mine, flat[0], equal_nan=True) for mine in flat[1:]):
        return f"ranks hold different roundings of the {op}"
    with np.errstate(all="ignore"):
        lost = np.nanmax(np.abs(flat[0] - values), initial=0) > SHOWN_OFF * np.nanmax(np.abs(values), initial=0)
    return f"every rank holds a rounded {op}" if lost else None


def _unit(dtype):
    """The unit roundoff of numbers of this dtype; of whole numbers that of their mean."""
    part = np.empty(0, dtype).real.dtype
    return format_of(part).u if is_float(part) else 2**-53


def _pairs(vectors):
    """Complex vectors as vectors of their real and imaginary parts, in turn."""
    kind = np.result_type(*vectors, np.complex64)
    return [np.ascontiguousarray(vector, kind).view(np.empty(0, kind).real.dtype) for vector in vectors]


def _words(buffers, flat, probe, wrong=False):
    """What can be said in a few words of an all-reduce that is `wrong`, or that lost numbers and could not help it."""
    ranks = len(flat)
    agree = all(np.array_equal(mine, flat[0], equal_nan=mine.dtype.kind not in "iu") for mine in flat)
    counts = _counts(probe, ranks)
    if counts is None or (wrong and set(counts) == {1}):  # every gradient is in, and then something else happened
        return "ranks agree on a wrong result" if agree else "ranks differ"
    if len(set(counts)) == 1 and counts[0] not in (None, 1):
        return f"every gradient counted {counts[0]} times"
    complete = counts.count(1)
    return f"ranks {'agree' if agree else 'differ'}, {complete} of {ranks * ranks} chunks complete"


def _counts(probe, ranks):
    """How often every rank is in each chunk of each rank at the end, None for unequally; None when nobody knows."""
    final = probe.final if probe else None
    if final is None or any(row is None or len(row) != ranks for row in final):
        return None
    return [_times(row[chunk], chunk, ranks) for row in final for chunk in range(ranks)]


def all_complete(probe, ranks):
    """Whether every rank ends with every gradient once; None when nobody knows."""
    counts = _counts(probe, ranks)
    return counts and set(counts) == {1}


def _times(held, chunk, ranks):
    """How often every rank is in this chunk, when it is the same number for all and nothing else is in; else None."""
    if held is None or len(held) != 1 or held[0][0] != chunk:
        return None
    counts = {held[0][1].count(rank) for rank in range(ranks)}
    return counts.pop() if len(counts) == 1 else None


def _judge_part(promise, probe, op):
    """The operations that are no all-reduce, judged by whose terms their chunks hold."""
    words = PROMISES[promise].format(op=op)
    if probe is None:
        return "not checked above 64 ranks", None
    final, ranks = [row or [None] * probe.chunks for row in probe.final], probe.ranks
    if promise == "reduce_scatter":
        owners = [
            [rank for rank in range(ranks) if _times(final[rank][chunk], chunk, ranks) == 1] for chunk in range(ranks)
        ]
        if all(owners):
            return words, None
        chunk = next(chunk for chunk in range(ranks) if not owners[chunk])
        return f"chunk {chunk} is complete nowhere", WrongResult(f"chunk {chunk} is complete on no rank")
    if promise == "reduce":
        if any(all(_times(row[chunk], chunk, ranks) == 1 for chunk in range(ranks)) for row in final):
            return words, None
        return "no rank holds it all", WrongResult("no rank holds every chunk complete")
    for chunk in range(ranks):
        held = {str(row[chunk]) for row in final}
        if len(held) != 1:
            return f"ranks differ in chunk {chunk}", WrongResult(f"chunk {chunk} is not the same on every rank")
    return words, None
