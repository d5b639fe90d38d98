"""Runs that compress: what cannot be, and how far off the sum what came back is.

A compressed sum is no sum, so it is not judged by how exact it is: all ranks must end with the same numbers, whatever
they are, and every gradient must have been on its way there.
"""

import numpy as np

from ..algorithms.chunks import bounds
from ..verdicts import RinglabError, WrongResult, given
from ..wires.dtypes import format_of
from ..wires.network import ROUNDS
from ._dry_run import final_counts
from .probe import pieces_of
from .sandbox import run_virtual


def judge_compressed(words, verdict, function, buffers, outputs, op, probe):
    """(words, verdict) of a compressed run, given those of a plain one. outputs: what each rank's caller gets."""
    flat = [out.reshape(-1) for out in outputs]
    ranks, size = len(flat), len(buffers[0])
    counts = final_counts(probe, ranks)
    if counts and set(counts) != {1}:
        return words, verdict
    if {len(mine) for mine in flat} != {size} or not size:
        return words, verdict
    wide = np.result_type(buffers[0].dtype, np.float64)
    scale = max(np.abs(buffer).max() for buffer in buffers).astype(wide) or wide.type(1)  # so that no square overflows
    total = sum(buffer / scale for buffer in buffers) / (ranks if op == "mean" else 1)
    alike = all(np.array_equal(mine, flat[0], equal_nan=True) for mine in flat)
    lost = _first(~np.isfinite(mine) for mine in flat)
    if lost:
        return f"ranks {'agree' if alike else 'differ'}, with NaN or infinity", _no_number(lost, flat, total, scale)
    near, least = (2 * ranks * format_of(mine.dtype).u for mine in (flat[0], buffers[0]))
    with np.errstate(over="ignore"):
        first = flat[0].astype(wide) / scale
        close = alike or all((np.abs(mine.astype(wide) / scale - first) <= ranks * near).all() for mine in flat)
    if not close or (not alike and adds_alike(function, ranks)):
        return "ranks differ", _another(_first(mine != flat[0] for mine in flat), flat)
    if verdict is None:
        return words, None
    return f"ranks agree{'' if alike else ' up to rounding'}, {_off(first - total, total, scale, least)}", None


def adds_alike(function, ranks):
    """Whether an all-reduce leaves all ranks with the same bits when nothing is compressed.

    It does not where each rank adds up in an order of its own. Found out by a run on the virtual wire.
    """
    function = getattr(function, "marked", function)
    buffers = [np.sin(np.arange(64.0 * ranks * pieces_of(function)) * (rank + 1.3)) for rank in range(ranks)]
    options = {"op": "sum", "wire_dtype": None, "adopt": True}
    try:
        returned, *_ = run_virtual(function, buffers, ROUNDS, None, given.Limits.of(10.0), **options)
    except RinglabError:  # who can do one size only is given no excuse
        return True
    return all(np.array_equal(mine, returned[0]) for mine in returned)


def _first(found):
    """(rank, element) of the first that is true in the ranks' arrays, or None."""
    return next(((rank, int(where.argmax())) for rank, where in enumerate(found) if where.any()), None)


def _no_number(place, flat, total, scale):
    rank, element = place
    mine, chunk = flat[rank], chunk_of(element, len(flat[rank]), len(flat))
    if abs(float(total[element])) <= float(format_of(mine.dtype).largest) / float(scale):
        way = f"compressing made it: look for a division by 0, or for numbers that get too large for {mine.dtype}"
    else:
        way = f"the sum is too large for {mine.dtype}"
    return WrongResult(f"rank {rank} ends with {mine[element]} in c{chunk} (element {element})", way, rank=rank)


def _another(place, flat):
    rank, element = place
    mine, first = float(flat[rank][element]), float(flat[0][element])
    digits = next((n for n in (6, 9) if f"{mine:.{n}g}" != f"{first:.{n}g}"), 17)
    return WrongResult(
        f"rank {rank} ends with another c{chunk_of(element, len(flat[0]), len(flat))} than rank 0: "
        f"element {element} is {mine:.{digits}g}, not {first:.{digits}g}",
        "replicas that differ drift apart: all must decompress the same bytes to the same numbers, "
        "and a sender must keep what the others get",
        rank=rank,
    )


def _off(error, total, scale, least):
    """How far off the sum a result is, in words. error, total: in units of `scale`; up to `least` as good as 0."""
    if np.abs(total).max() > least:
        percent = 100 * np.linalg.norm(error) / np.linalg.norm(total)
        return f"{percent:{'.0f' if 99.5 <= percent < 1e6 else '.2g'}} % off the sum"
    most = np.abs(error).max()
    return f"up to {most * scale:.2g} off a sum of 0" if most > least else "the sum is 0"


def chunk_of(element, size, ranks):
    """The number of the chunk that holds an element."""
    return int(np.searchsorted(bounds(size, ranks), element, side="right")) - 1
