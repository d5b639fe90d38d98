"""The numbers of a run, as its ranks recorded them.

Only the head of a large array is kept. A chunk is therefore an array of its first elements, and is empty if none of
them is known.
"""

import itertools
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from ..utils import validate

Array = NDArray[Any]
UNKNOWN: Array = np.empty(0)


class Sample(NamedTuple):
    """The first elements of a flat array, and the size of that array."""

    head: Array
    size: int


class Step(NamedTuple):
    """The numbers of one event."""

    data: list[Sample]  # the message as it crossed the wire
    parts: dict[int, Array]  # its chunks, as the algorithm passed them to send or got them from recv
    changes: dict[int, Array]  # the chunks whose values differ after the event


class RankNumbers(NamedTuple):
    """What one rank recorded. The first three fields have an array for each chunk."""

    input: list[Array]  # before the conversion to the dtype of the sums
    start: list[Array]
    output: list[Array]  # after the division of a mean and the conversion back
    steps: list[Step]  # in program order


@dataclass(frozen=True)
class Numbers:
    """The records of the first ranks, usually all of them. `edges` are the offsets of the chunks in a buffer."""

    edges: list[int]
    ranks: list[RankNumbers]
    sampled: bool

    @property
    def numbers(self) -> "Numbers":
        """A trace reads this attribute, so that a run can give it an object that decodes the records on first use."""
        return self

    @property
    def sizes(self) -> list[int]:
        return [end - begin for begin, end in itertools.pairwise(self.edges)]

    def held(self, rank: int, program: Sequence[Any], round: int) -> list[Array]:
        """Return the chunks of a rank after a round, given its (event, changes) pairs."""
        if rank >= len(self.ranks):
            return [UNKNOWN] * len(self.sizes)
        chunks = list(self.ranks[rank].start)
        for (event, _), step in zip(program, self.ranks[rank].steps, strict=True):
            if event.round > round:
                break
            for chunk, values in step.changes.items():
                chunks[chunk] = values
        return chunks

    def buffer(self, chunks: Sequence[Array]) -> Array:
        """Join the chunks of one rank."""
        return _joined(list(map(Sample, chunks, self.sizes)), self.ranks[0].start[0].dtype)

    def data(self, rank: int, place: int) -> Array | tuple[Array, ...] | None:
        """Return the `data` of a rank's event."""
        arrays = tuple(_joined([sample], sample.head.dtype) for sample in self.ranks[rank].steps[place].data)
        if len(arrays) == 1:
            return arrays[0]
        return arrays or None


def same_bits(one: Array, other: Array) -> bool:
    return one is other or (one.dtype == other.dtype and one.tobytes() == other.tobytes())


def _joined(samples: Sequence[Sample], default: np.dtype[Any]) -> Array:
    """Concatenate samples into a new array, which is masked if they leave gaps."""
    dtypes = {sample.head.dtype for sample in samples if sample.head.size} or {default}
    dtype = dtypes.pop()
    if dtypes:  # the algorithm keeps some chunks in a dtype of its own
        dtype = np.result_type(*(np.promote_types(one, np.float32) for one in (dtype, *dtypes)))
    size = sum(sample.size for sample in samples)
    if size > 2**20:
        validate.room(size * (dtype.itemsize + 1), f"{size:,} recorded elements")
    values, missing = np.zeros(size, dtype), np.ones(size, bool)
    begin = 0
    for head, length in samples:
        values[begin : begin + len(head)] = head
        missing[begin : begin + len(head)] = False
        begin += length
    if not missing.any():
        return values
    fill = 0 if dtype.kind in "iu" else np.nan
    values[missing] = fill  # code that drops the mask must not see a plausible float
    masked: Any = np.ma.MaskedArray
    if dtype.type.__module__ == "ml_dtypes":
        from ._masked import NarrowMaskedArray  # numpy.ma is slow to import

        masked = NarrowMaskedArray
    return masked(values, missing, fill_value=np.array(fill, dtype))  # type: ignore[no-any-return]
