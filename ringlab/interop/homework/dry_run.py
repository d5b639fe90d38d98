"""The mailbox for the symbolic dry run, which lets the tracer follow code that knows nothing about `chunks`."""

import sys
from collections.abc import Callable, Iterator
from types import FrameType
from typing import Any, Literal

import numpy as np

from ...runs.tracer import TracedChunks
from ...trace.source import PACKAGE
from ...wires.tensors import is_tensor, to_numpy
from . import rendezvous
from .mailbox import Array, Mailbox, Transfer


class DryRunMailbox(Mailbox):
    """The student's code computes in `dtype`, while the tracer reads float64 marks, one row per chunk."""

    def __init__(
        self, chunks: TracedChunks, rank: int, send: Callable[..., None], recv: Callable[[int], Any], dtype: str
    ) -> None:
        super().__init__(chunks, rank, send, recv)
        self._shared, self._dtype = chunks.shared, dtype
        self._calls: list[rendezvous.Call] = []
        self._initial: Array = chunks.buffer.copy()
        self._arrived = self._initial.reshape(self.size, -1).any(axis=0)  # the marks that this rank can know
        self._accumulator = ""
        self._in_flight: dict[Transfer, Array] = {}

    def isend(self, value: Any, peer: int, tag: int) -> Transfer:
        self._observe()
        transfer = super().isend(value, peer, tag)
        self._record("post", transfer)
        return transfer

    def irecv(self, buffer: Array | None, peer: int | None, tag: int | None) -> Transfer:
        transfer = super().irecv(buffer, peer, tag)
        self._record("post", transfer)
        return transfer

    def wait(self, transfer: Transfer) -> Any:
        self._record("wait", transfer)
        self._observe()
        self._in_flight.pop(transfer, None)
        return super().wait(transfer)

    def barrier(self) -> None:
        self._record("barrier", None)

    def finish(self, result: Array) -> None:
        if self._posted:
            line = next(call.line for call in self._calls if call.transfer is self._posted[0])
            raise RuntimeError(f"the receive posted at line {line} was never waited for")
        super().finish(self._widened(result))
        programs = self._shared.setdefault("programs", {})
        programs[self.rank] = self._calls
        if len(programs) == self.size:
            self._shared["deadlocks"] = {0: rendezvous.find_deadlock([programs[rank] for rank in range(self.size)])}

    def _next(self, transfer: Transfer) -> Any:
        """If this receive never returns, and the reason is a tag, the explanation stays behind."""
        deadlocks = self._shared.setdefault("deadlocks", {})
        if tags := [one.tag for one in self._unexpected if one.peer == transfer.peer]:
            text = f"rank {self.rank} waits for tag {transfer.tag} from rank {transfer.peer}, which sent tag {tags[0]}"
            deadlocks[self.rank] = rendezvous.blocked("tag", text, self.rank, self._calls[-1].line)
        self._observe()
        message = super()._next(transfer)
        deadlocks.pop(self.rank, None)
        return message

    def _pack(self, transfer: Transfer) -> list[Array]:
        if transfer.value.dtype != self._dtype:
            return super()._pack(transfer)
        flat = self._in_flight[transfer] = self._widened(transfer.value)
        return (
            list(flat.reshape(-1, self._arrived.size)) if flat.size and not flat.size % self._arrived.size else [flat]
        )

    def _unpack(self, parts: list[Array]) -> Array:
        for part in parts:
            self._arrived |= part != 0 if part.size == self._arrived.size else True
        return np.concatenate(parts)

    def _widened(self, array: Array) -> Array:
        """Convert to float64, without the rounding error of a division by the number of ranks in float32."""
        with np.errstate(all="ignore"):
            wide = array.astype(np.float64).reshape(-1)
            exact = np.rint(wide * self.size) / self.size
            return np.where(np.abs(wide - exact) <= 1e-6 * exact, exact, wide)

    def _record(self, kind: Literal["post", "wait", "barrier"], transfer: Transfer | None) -> None:
        self._calls.append(rendezvous.Call(kind, transfer, next((frame.f_lineno for frame in _user_frames()), 0)))

    def _observe(self) -> None:
        """Show the tracer the partial sums, and any change to a buffer whose send has not been waited for.

        The partial sums are taken to be in the local variable of full size that holds the most contributions. This
        choice affects only pictures and explanations; the verdict depends on the result.
        """
        self._update_in_flight()
        best = None
        for name, flat in self._variables():
            if (marks := self._as_marks(flat)) is not None:
                changed = not np.array_equal(marks, self._initial)
                has_own = bool(marks[self._initial != 0].all())
                score = np.count_nonzero(marks), changed and name == self._accumulator, has_own, changed
                if best is None or score > best[0]:
                    best = score, name, marks
        if best:
            _, self._accumulator, marks = best
            self.chunks[:] = marks.reshape(self.size, -1)

    def _update_in_flight(self) -> None:
        for transfer, copy in list(self._in_flight.items())[-2 * self.size :]:
            copy[...] = self._widened(transfer.value)

    def _variables(self) -> Iterator[tuple[str, Array]]:
        return local_arrays(self.size, self._initial.size)

    def _as_marks(self, flat: Array) -> Array | None:
        """Return an array as marks; None if it is anything else, or uninitialized."""
        rows = self._widened(flat).reshape(self.size, -1)
        plausible = (rows == 0) | (self._arrived & (rows > 1e-6) & (rows < 1e6))
        return rows.reshape(-1) if plausible.all() and rows.any(axis=1).all() else None


def local_arrays(ranks: int, length: int) -> Iterator[tuple[str, Array]]:
    """Yield the name and a flat copy of each of the student's arrays, or lists of chunks, with `length` floats."""
    for frame in _user_frames():
        for name, value in frame.f_locals.items():
            parts = list(value) if isinstance(value, (list, tuple)) and len(value) == ranks else [value]
            if all(isinstance(part, np.ndarray) or is_tensor(part) for part in parts):
                arrays = [to_numpy(part) for part in parts]
                if sum(array.size for array in arrays) == length and all(one.dtype.kind == "f" for one in arrays):
                    yield name, np.concatenate([array.reshape(-1) for array in arrays])


def _user_frames() -> Iterator[FrameType]:
    """The student's frames, innermost first. Each rank of a dry run has a stack of its own."""
    frame: FrameType | None = sys._getframe()
    while frame is not None:
        if not frame.f_code.co_filename.startswith(PACKAGE):
            yield frame
        frame = frame.f_back
