"""Symbolic data, or marks. Chunk c of rank r is a one-hot vector with its 1 at position c * P + r.

A sum of marks shows whose gradients it holds and how often, for any code that only adds, copies and scales. Marks are
plain arrays, so the code cannot tell them from gradients. An algorithm that subdivides its chunks (`function.pieces =
2`) gets marks in each piece, and the pieces count as chunks.
"""

import functools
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
        tolerance = 0.01 if counts.min() < 0.5 else 1e-6  # a 16-bit message rounds a factor such as 1/3
        if np.abs(counts - np.rint(counts)).max() > 1e-6:
            counts = counts / counts.min()
        whole = np.rint(counts)
        if (whole < 1).any() or whole.max() > 1e7 or np.abs(counts - whole).max() > tolerance:  # no counts of inputs
            return None
        positions = np.repeat(where, whole.astype(int)).tolist()
    elif positions and (chunk := positions[0] // ranks) == positions[-1] // ranks:  # the common case
        return _in_one_chunk(chunk, tuple((where - chunk * ranks).tolist()))
    held: dict[int, list[int]] = {}
    for position in positions:
        held.setdefault(position // ranks, []).append(position % ranks)
    return tuple((chunk, tuple(terms)) for chunk, terms in held.items())


@functools.lru_cache(maxsize=64 * 64)
def _in_one_chunk(chunk: int, terms: tuple[int, ...]) -> Contents:
    """Return one object for equal contents. A ring of 64 ranks meets each of them about twenty times."""
    return ((chunk, terms),)


def without_factor(held: Contents, factor: int) -> Contents:
    """Count each term once, if `held` counts each of them `factor` times."""
    if held is None or any(len(terms) != factor * len(set(terms)) for _, terms in held):
        return held
    return tuple((chunk, terms[::factor]) for chunk, terms in held)


class Unpacker:
    """Finds the chunks in messages that label, stack, concatenate or serialize them. All ranks share one."""

    def __init__(self, ranks: int, pieces: int) -> None:
        self._ranks, self._pieces, self._length = ranks, pieces, pieces * ranks * ranks
        self._before: dict[int, int] = {}  # by the number of an array's extra elements, how many of them come first

    def layout(self, arrays: list[NDArray[Any]], sender: int) -> list[tuple[Contents, int, int]]:
        """Return `Provenance.layout` of a message. A label has the contents ()."""
        has_chunks = any(array.size >= self._length for array in arrays)
        found: list[tuple[Contents, int, int]] = []
        for array in arrays:
            extra = array.size % self._length
            if array.size < self._length:
                is_label = has_chunks or not array.size or array.dtype.kind in "iu"
                found.append(((), 0, 0) if is_label else (None, 0, 0))
            elif (before := self._offset(array.ravel(), extra, sender)) is None:
                found.append((None, 0, 0))
            else:
                found.append((self._decode(array.ravel(), before), before, extra - before))
        return found

    def _offset(self, flat: NDArray[Any], extra: int, sender: int) -> int | None:
        """Shifted marks look like another rank's, so the offset is learned from a rank that sends its own input."""
        if not extra:
            return 0
        if extra not in self._before:
            for before in (0, extra):
                if {terms for _, terms in self._decode(flat, before) or ()} == {(sender,)}:
                    self._before[extra] = before
        return self._before.get(extra)

    def _decode(self, flat: NDArray[Any], before: int) -> Contents:
        rows = flat[before : before + len(flat) // self._length * self._length].reshape(-1, self._length)
        if not (np.abs(rows) <= self._length * self._ranks).all():  # such as bytes of another dtype
            return None
        found = [contents(row, self._ranks, self._pieces) for row in rows]
        if not all(found):
            return None
        return tuple(pair for held in found for pair in held or ())
