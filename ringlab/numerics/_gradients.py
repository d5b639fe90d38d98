"""Gradients of any size: a sample of their elements, and counts of overflow and underflow over all of them.

The caller's arrays are read in blocks and never copied whole, whatever their dtype and strides.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass

import numpy as np

from ..verdicts import BadInput
from ..wires.dtypes import dtype_of, format_of
from .additions import Array
from .seeded import uniforms

BLOCK = 2**18  # numbers that are read at once, over all ranks
Add = Callable[[Array], Array]  # an all-reduce: from a row per rank to the sums, in the same dtype


class Layer:
    """One array per rank, all of one shape. Raises `BadInput` unless their numbers are finite in fp32.

    Attributes
    ----------
    used
        The number of elements that are nonzero on some rank.
    nonzero, peaks
        For each rank, the number of nonzero inputs and their largest magnitude.
    """

    def __init__(self, arrays: Sequence[Array], name: str = "") -> None:
        self.name, self.ranks, self.size = name, len(arrays), arrays[0].size
        self._arrays = [np.atleast_1d(array) for array in arrays]
        self._underflows: dict[str, Array] = {}
        self._overflows: dict[tuple[str, int, Add], int] = {}
        self.used, self.nonzero, self.peaks = 0, np.zeros(self.ranks, np.int64), np.zeros(self.ranks)
        start = 0
        for block in self.blocks():
            self.peaks = np.maximum(self.peaks, np.abs(block).max(axis=1))
            if not self.peaks.max() <= format_of("fp32").largest:
                raise self._not_finite(block, start)
            nonzero = block != 0
            self.nonzero += _count_by_rank(nonzero)
            self.used += int(np.count_nonzero(nonzero.any(axis=0)))
            start += block.shape[1]

    def _not_finite(self, block: Array, start: int) -> BadInput:
        rank, element = np.argwhere(~(np.abs(block) <= format_of("fp32").largest))[0]
        where = f"element {start + element} of rank {rank}"
        if self.name:
            where += f" in {self.name}"
        text = f"{where} is {block[rank, element]:g}, so its rounding error is undefined"
        return BadInput(text, "give finite numbers that fit in fp32")

    def blocks(self, ranks: int | None = None) -> Iterator[Array]:
        """Consecutive elements of the first `ranks` ranks, as a row per rank."""
        dtype = np.float32 if all(np.can_cast(array.dtype, np.float32) for array in self._arrays) else np.float64
        for index in _slices(self._arrays[0].shape, BLOCK // self.ranks):
            block = np.array([array[index] for array in self._arrays[:ranks]], dtype)
            yield block.reshape(len(block), -1)

    def underflows(self, form: str, ranks: int) -> int:
        """How many nonzero inputs the format rounds to zero."""
        if form not in self._underflows:
            limit = format_of(form).smallest / 2  # comparing is much faster than converting subnormal numbers
            with np.errstate(under="ignore"):
                kept = sum(_count_by_rank(np.abs(block) > limit) for block in self.blocks())
            self._underflows[form] = self.nonzero - kept
        return int(self._underflows[form][:ranks].sum())

    def overflows(self, form: str, ranks: int, add: Add) -> int:
        """How many sums are not finite. Only elements whose magnitudes could reach the format's limit are added."""
        # The cast and each addition enlarge a sum by at most a factor 1 + u. The rest covers this test's own rounding.
        safe = format_of(form).largest * math.exp(-2 * ranks * format_of(form).u)
        if float(self.peaks[:ranks].sum()) < safe:
            return 0
        if (form, ranks, add) not in self._overflows:
            count = 0
            with np.errstate(all="ignore"):
                for block in self.blocks(ranks):
                    large = block.compress(np.abs(block).sum(axis=0) >= safe, axis=1)
                    if large.size:
                        count += int(np.count_nonzero(~np.isfinite(add(large.astype(dtype_of(form))))))
            self._overflows[form, ranks, add] = count
        return self._overflows[form, ranks, add]


def _count_by_rank(mask: Array) -> Array:
    return np.array([np.count_nonzero(row) for row in mask])  # several times faster than with axis=1


def _slices(shape: tuple[int, ...], most: int) -> Iterator[tuple[int | slice, ...]]:
    """Indices that cover an array in order, each with at most `most` elements."""
    row = math.prod(shape[1:])
    if row > most:
        for first in range(shape[0]):
            yield from ((first, *rest) for rest in _slices(shape[1:], most))
    else:
        step = most // row
        yield from ((slice(first, first + step),) for first in range(0, shape[0], step))


@dataclass(frozen=True)
class RangeCounts:
    """Of `sums` elements, `overflows` are not finite. Of `inputs` nonzero inputs, `underflows` round to zero."""

    overflows: int
    sums: int
    underflows: int
    inputs: int

    def __str__(self) -> str:
        parts = []
        if self.overflows:
            parts.append(f"{self.overflows:,} of {self.sums:,} sums overflow")
        if self.underflows:
            parts.append(f"{self.underflows:,} of {self.inputs:,} nonzero inputs underflow")
        return " and ".join(parts) or "all values are in range"


class Gradients:
    """One or several layers, taken as one buffer per rank."""

    def __init__(self, layers: Sequence[Layer]) -> None:
        self.layers = layers
        self.ranks = min(layer.ranks for layer in layers)
        self.size = sum(layer.size for layer in layers)

    def sample(self, most: int, seed: int = 0) -> Array:
        """All elements or, if there are more than `most`, a stratified random sample, as a float64 row per rank.

        The sample leaves out elements that are zero on every rank. They have no error, and are most of an embedding.
        """
        blocks = (block for layer in self.layers for block in layer.blocks())
        if self.size <= most:
            return np.hstack([block[: self.ranks] for block in blocks], dtype=np.float64)
        used = sum(layer.used for layer in self.layers)
        if not used:
            return np.zeros((self.ranks, 1))
        count = min(most, used)
        edges = np.arange(count + 1) * used // count
        chosen = edges[:-1] + (uniforms(seed, count) * np.diff(edges)).astype(np.int64)
        parts, start = [], 0
        for block in blocks:
            columns = np.flatnonzero((block != 0).any(axis=0))
            low, high = np.searchsorted(chosen, [start, start + len(columns)])
            parts.append(block[: self.ranks, columns[chosen[low:high] - start]])
            start += len(columns)
        return np.hstack(parts, dtype=np.float64)

    def count(self, form: str, ranks: int, add: Add) -> RangeCounts:
        """Count what leaves the format's range when the first `ranks` ranks add with `add`."""
        return RangeCounts(
            overflows=sum(layer.overflows(form, ranks, add) for layer in self.layers),
            sums=self.size,
            underflows=sum(layer.underflows(form, ranks) for layer in self.layers),
            inputs=sum(int(layer.nonzero[:ranks].sum()) for layer in self.layers),
        )
