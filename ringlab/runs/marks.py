"""Symbolic data, or marks. Chunk c of rank r is a one-hot vector with its 1 at position c * P + r.

A sum of marks shows whose gradients it holds and how often, for any code that only adds, copies and scales. Marks are
plain arrays, so the code cannot tell them from gradients. An algorithm that subdivides its chunks (`function.pieces =
2`) gets marks in each piece, and the pieces count as chunks.
"""

from typing import Any

import numpy as np
from numpy.typing import DTypeLike, NDArray

from ..trace.provenance import Contents


def marks(rank: int, ranks: int, pieces: int, dtype: DTypeLike) -> NDArray[Any]:
    """One rank's input, with one row per chunk."""
    chunks = np.arange(pieces * ranks)
    rows = np.zeros((len(chunks), len(chunks) * ranks), dtype)
    rows[chunks, chunks * ranks + rank] = 1
    return rows


def contents(vector: Any, ranks: int, pieces: int = 1) -> Contents:
    """Decode a sum of marks, or several pieces in a row. A common factor, as in a mean, is ignored."""
    try:
        vector = np.asarray(vector)
    except ValueError:  # nested data, such as (index, array)
        return None
    length = pieces * ranks * ranks
    if vector.ndim == 1 and len(vector) in range(2 * length, pieces * length + 1, length):
        found = [contents(part, ranks, pieces) for part in vector.reshape(-1, length)]
        return None if None in found else tuple(pair for part in found for pair in part or ())
    if vector.shape != (length,):
        return None
    (where,) = vector.nonzero()
    counts, positions = vector[where], where.tolist()
    if counts.tolist().count(1) != len(positions):
        if not np.isfinite(counts).all() or counts.min() <= 0:
            return None
        if np.abs(counts - np.rint(counts)).max() > 1e-6:
            counts = counts / counts.min()
        whole = np.rint(counts)
        if (whole < 1).any() or np.abs(counts - whole).max() > 1e-6:
            return None
        positions = np.repeat(where, whole.astype(int)).tolist()
    elif positions and (chunk := positions[0] // ranks) == positions[-1] // ranks:  # the common case
        return ((chunk, tuple((where - chunk * ranks).tolist())),)
    held: dict[int, list[int]] = {}
    for position in positions:
        held.setdefault(position // ranks, []).append(position % ranks)
    return tuple((chunk, tuple(terms)) for chunk, terms in held.items())
