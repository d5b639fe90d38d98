"""What `copy.copy(chunks)` and `copy.deepcopy(chunks)` return: ordinary lists that also have a `buffer`."""

import operator
import warnings
from collections.abc import Iterable
from typing import Any, Self

import numpy as np
from numpy.typing import NDArray


class ChunkList(list[Any]):
    """A list whose items start as consecutive views of `buffer`. Assignment replaces an item, as in any list."""

    def __init__(self, parts: Iterable[Any] = (), buffer: NDArray[Any] | None = None) -> None:
        super().__init__(parts)
        self._buffer, self._views = buffer, tuple(self)

    @property
    def buffer(self) -> NDArray[Any]:
        """All items as one array: the buffer itself, or a read-only copy once an item has been replaced."""
        if self._buffer is not None and list(map(id, self)) == list(map(id, self._views)):
            return self._buffer
        joined: NDArray[Any] = np.concatenate(self).view(type(self[0]))
        joined.flags.writeable = False
        return joined

    @buffer.setter
    def buffer(self, array: NDArray[Any]) -> None:
        if array is not self._buffer:  # after `mine.buffer /= p` Python assigns the buffer to itself
            ends = np.cumsum([len(part) for part in self])
            ChunkList.__init__(self, np.split(array, ends[:-1]), array)

    def __reduce__(self) -> Any:  # copied items are no longer views of a copied buffer
        return type(self), (list(self),)

    def new_arrays(self) -> list[NDArray[Any]]:
        """Return the arrays that were assigned or appended to this list."""
        views = set(map(id, self._views))
        return [part for part in self if isinstance(part, np.ndarray) and id(part) not in views]


class AddingChunkList(ChunkList):
    """A deep copy. Like `chunks`, it adds when `+=` brings a number, or one array of the right length for each item."""

    _has_added = False

    def __iadd__(self, other: Any) -> Self:  # type: ignore[misc]
        if np.isscalar(other):
            other = [np.full(part.shape, other) for part in self]
        self[:] = [*self, *other]
        return self

    def __setitem__(self, index: Any, value: Any) -> None:
        if not isinstance(index, slice):
            super().__setitem__(index, value)
            return
        parts = super().__getitem__(index)
        if np.isscalar(value):
            for part in parts:
                part[...] = value
            return
        values = list(value)
        appended = values[len(parts) :]  # `mine[a:b] += arrays` assigns the slice followed by the arrays
        if not all(map(operator.is_, parts, values)) or not _can_add(parts, appended):
            super().__setitem__(index, values)
            return
        self._has_added = True
        for part, array in zip(parts, appended, strict=True):
            part[...] = part + array

    def __getitem__(self, index: Any) -> Any:
        if self._has_added and isinstance(index, slice) and abs(index.start or 0) >= len(self):
            text = "+= on a deep copy of chunks added the arrays; to append them, use extend()"
            warnings.warn(text, RuntimeWarning, stacklevel=2)
        return super().__getitem__(index)


def _can_add(parts: list[Any], arrays: list[Any]) -> bool:
    if not parts or len(parts) != len(arrays) or any(map(operator.is_, parts, arrays)):  # `mine += mine` repeats
        return False
    return all(isinstance(part, np.ndarray) and part.shape == np.shape(x) for part, x in zip(parts, arrays))
