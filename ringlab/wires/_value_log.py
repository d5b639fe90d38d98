"""The values that a rank records during `rl.run`.

    algorithm --SENT--> wraps --> cast --WIRE_OUT--> ... --WIRE_IN--> cast --> wraps --RECEIVED--> algorithm

The log is a stream of bytes. A real rank writes it to its block of the shared record, so that it outlives a crash.
"""

import functools
import itertools
import operator
import struct
import threading
from collections import Counter
from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

import numpy as np

from ..algorithms.chunks import bounds
from ..trace._numbers import Array
from ._payload import FromBytes, payload
from .dtypes import dtype_of
from .record import MAX_VALUES

Function = Callable[..., Any]

WHOLE = 4096  # elements on all ranks together, up to which a run is recorded whole
SAMPLE = 4  # elements per chunk in a larger run; with more than MANY ranks, also the ranks and chunks that are recorded
MANY = 64

# Kinds of entries. KEPT is a sent message after `send` has returned, since a cast may round it in place. BUFFER is the
# rank's buffer after some number of events, and has no array if that is unchanged.
SENT, KEPT, WIRE_OUT, WIRE_IN, RECEIVED, BUFFER = range(6)
ENTRY = struct.Struct("<BiII")  # kind, peer, number of earlier messages with that peer (or of events), arrays
ARRAY = struct.Struct("<BHQ??")  # bytes of the dtype's name, elements kept, and the other fields of `Logged`


class Logged(NamedTuple):
    """An array in the log."""

    head: Array  # its first elements
    size: int
    from_bytes: bool = False  # whether it was bytes, which were read in the dtype of the buffer
    in_buffer: bool = False  # whether it was sent from the memory of the rank's buffer


Entries = dict[tuple[int, int, int], list[Logged]]  # by the first three fields of ENTRY


class Sampling(NamedTuple):
    """What is recorded of a run."""

    whole: bool
    ranks: int  # the first so many
    head: int  # elements of each array in a message
    positions: Array  # of a buffer's elements


@functools.lru_cache(32)
def sampling(size: int, ranks: int, pieces: int) -> Sampling:
    """Decide what to record of buffers of `size` elements."""
    if ranks <= MANY and ranks * size <= WHOLE:
        return Sampling(True, ranks, WHOLE, np.arange(size))
    edges = bounds(size, ranks, pieces)
    head = max(1, min(SAMPLE, WHOLE // (ranks * ranks * pieces)))
    if ranks > MANY:
        ranks, edges = SAMPLE, edges[: SAMPLE + 1]
    positions = [at for begin, end in itertools.pairwise(edges) for at in range(begin, min(end, begin + head))]
    return Sampling(False, ranks, head, np.array(positions[:WHOLE], int))


class Recorder:
    """Writes one rank's log through `write`, until the log is full. `events()` counts the rank's events so far."""

    def __init__(
        self, buffer: Array, plan: Sampling, write: Callable[[bytes], None], events: Callable[[], int]
    ) -> None:
        self._buffer, self._plan, self._write, self._events = buffer, plan, write, events
        self._room, self._lock = MAX_VALUES, threading.Lock()
        self._last: bytes | None = None
        self._counts: Counter[tuple[int, int]] = Counter()
        self._peers: dict[int, int] = {}  # by thread, the peer of its current call
        self._casting: Any = None
        self._tapped = False

    def casting(self, casting: Any) -> Any:
        """Return a stand-in for a `Casting`, which records the messages in the dtype of the wire."""
        self._casting = casting
        return casting and self

    def out(self, message: Any) -> Any:
        message = self._casting.out(message)
        self._message(WIRE_OUT, self._peers[threading.get_ident()], message)
        return message

    def back(self, message: Any) -> Any:
        self._message(WIRE_IN, self._peers[threading.get_ident()], message)
        return self._casting.back(message)

    def at_wire(self, send: Function, recv: Function) -> tuple[Function, Function]:
        """Record what crosses the wire. It is needed if a cast or a wrap stands between the wire and the algorithm."""
        self._tapped = True

        def wire_send(x: Any, dst: int) -> Any:
            peer = self._peers[threading.get_ident()] = _peer(dst)
            if self._casting is None:
                self._message(WIRE_OUT, peer, x)
            result = send(x, dst)
            self._counts[WIRE_OUT, peer] += 1
            return result

        def wire_recv(src: int) -> Any:
            peer = self._peers[threading.get_ident()] = _peer(src)
            x = recv(src)
            if self._casting is None:
                self._message(WIRE_IN, peer, x)
            self._counts[WIRE_IN, peer] += 1
            return x

        return wire_send, wire_recv

    def at_algorithm(self, send: Function, recv: Function) -> tuple[Function, Function]:
        """Record what the algorithm sends and receives, and its buffer before each call."""

        def recorded_send(x: Any, dst: int) -> Any:
            peer = _peer(dst)
            self.snapshot()
            self._message(SENT, peer, x)
            result = send(x, dst)
            self._counts[SENT, peer] += 1
            if self._tapped:
                self._message(KEPT, peer, x)
                self._counts[KEPT, peer] += 1
            return result

        def recorded_recv(src: int) -> Any:
            peer = _peer(src)
            self.snapshot()
            x = recv(src)
            self._message(RECEIVED, peer, x)  # an `Incoming` has no payload yet, and is left to stream in
            self._counts[RECEIVED, peer] += 1
            return x

        return recorded_send, recorded_recv

    def snapshot(self) -> None:
        """Record the buffer."""
        if self._room <= 0:
            return
        packed = _pack(self._buffer[self._plan.positions], WHOLE)
        self._add(BUFFER, 0, self._events(), [] if packed == self._last else [packed])
        self._last = packed

    def _message(self, kind: int, peer: int, message: Any) -> None:
        if self._room > 0:
            arrays = []
            for array in payload(message, self._buffer.dtype):
                in_buffer = kind == SENT and np.may_share_memory(array, self._buffer)
                arrays.append(_pack(array, self._plan.head, in_buffer))
            self._add(kind, peer, self._counts[kind, peer], arrays)

    def _add(self, kind: int, peer: int, number: int, arrays: Sequence[bytes]) -> None:
        entry = ENTRY.pack(kind, peer, number, len(arrays)) + b"".join(arrays)
        with self._lock:
            self._room -= len(entry)
            if self._room >= 0:
                self._write(entry)


def read(log: bytes) -> Entries:
    """Decode a rank's log."""
    entries: Entries = {}
    buffer: list[Logged] = []
    at = 0
    while at < len(log):
        kind, peer, number, count = ENTRY.unpack_from(log, at)
        at += ENTRY.size
        samples = []
        for _ in range(count):
            letters, kept, *fields = ARRAY.unpack_from(log, at)
            at += ARRAY.size + letters
            head = np.frombuffer(log, _dtype(log[at - letters : at]), kept, at)
            at += head.nbytes
            samples.append(Logged(head, *fields))
        if kind == BUFFER:
            samples = buffer = samples or buffer
        entries[kind, peer, number] = samples
    return entries


def _pack(array: Array, most: int, in_buffer: bool = False) -> bytes:
    head = array if array.size <= most else array.flat[:most]
    if not head.dtype.isnative:
        head = head.astype(head.dtype.newbyteorder("="))
    name = _name(head.dtype)
    return ARRAY.pack(len(name), head.size, array.size, type(array) is FromBytes, in_buffer) + name + head.tobytes()


def _peer(rank: Any) -> int:
    """The number of a peer, or -1 for an argument that the wire will refuse."""
    try:
        return operator.index(rank) % 2**31
    except TypeError:
        return -1


@functools.cache
def _name(dtype: np.dtype[Any]) -> bytes:
    return dtype.name.encode()


@functools.cache
def _dtype(name: bytes) -> Any:
    return dtype_of(name.decode())
