"""Warnings for two mistakes in a user's algorithm. Unlike `rl.run`, a communicator has no reference result to check."""

from collections.abc import Callable
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...algorithms._copies import ChunkList
from ...algorithms._messages import leaves
from ...algorithms.chunks import Chunks
from ...ranks.remarks import NumberWarning, tell

MAX_WATCHED = 2**16  # elements of a buffer whose messages are kept for `SeenIntegers`


def warn_of_lost_assignments(chunks: Chunks, shallow_copy: ChunkList) -> None:
    """Warn if arrays were stored in a shallow copy of the returned `chunks`, and none of them got there."""
    stored = [array for array in shallow_copy.new_arrays() if array.size]
    if stored and not any(np.array_equal(array, part, equal_nan=True) for array in stored for part in chunks):
        text = "arrays stored in copy.copy(chunks) did not reach the chunks that the algorithm returned"
        tell(f"{text}: work on chunks itself, or return the copy", NumberWarning)


class SeenIntegers:
    """The integers that a rank had or received. A maximum or minimum must be one of them."""

    def __init__(self, buffer: NDArray[Any], recv: Callable[[int], Any]) -> None:
        self._recv = recv
        self._arrays = [buffer.copy()]
        self._labels: list[int] = []

    def recv(self, src: int) -> Any:
        """Receive a message, and note its integers."""
        message = self._recv(src)
        for leaf in leaves(message):
            if isinstance(leaf, np.ndarray) and leaf.dtype.kind in "iu":
                self._arrays.append(np.asarray(leaf).flatten())
            elif isinstance(leaf, (int, np.integer)):
                self._labels.append(int(leaf))
        return message

    def warn_of_sums(self, result: NDArray[Any], op: str) -> None:
        """Warn if messages had labels, and the result has a value that only arithmetic can have produced."""
        if not self._labels or len(self._arrays) == 1:
            return
        seen = set(self._labels).union(*(array.tolist() for array in self._arrays))
        if not seen.issuperset(result.tolist()):
            text = f"the result of op={op!r} has a value that no rank sent"
            tell(f"{text}: + adds an integer that travels beside an array, so send data as arrays", NumberWarning)
