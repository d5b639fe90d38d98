"""The point-to-point part of `Comm`, and the state that all groups of one rank share."""

import threading
from collections import deque
from collections.abc import Callable, Sequence
from typing import Any

import numpy as np

from ...trace.source import calling_line
from ...utils import validate
from ...verdicts import BadInput
from ...wires import Clock, Endpoint, Wrap
from ...wires._keywords import REQUIRED, bind
from ...wires.matching import MAX_TAG, wire_tag
from ...wires.mismatches import TagMismatch, places
from ...wires.tensors import to_numpy
from ...wires.virtual.ports import rank_in
from .stream import Request, SimulatedStream, Stream


class RankState:
    """What the communicators of one rank share. `send` and `recv` are the endpoint's, behind any injected faults."""

    def __init__(self, rank: int, endpoint: Endpoint) -> None:
        self.rank, self.wrapped = rank, False
        self.send: Callable[..., None] = endpoint.send
        self.recv: Callable[..., Any] = endpoint.recv
        self.stream = (SimulatedStream if endpoint.virtual else Stream)(endpoint)
        # Unfinished `irecv` calls by (source, wire tag), oldest first, with a lock for the thread that completes them.
        self.posted: dict[tuple[int, int | None], tuple[deque[Callable[[], None]], threading.RLock]] = {}
        self.posting = threading.Lock()

    def wrap(self, wrap: Wrap, clock: Clock) -> None:
        """Put `wrap` between this rank and its wire. A wrap knows no tags, so they pass around it."""
        inner_send, inner_recv, current = self.send, self.recv, threading.local()
        outer_send, outer_recv = wrap.wrap(
            self.rank,
            lambda x, dst: inner_send(x, dst, *getattr(current, "send", ())),
            lambda src: inner_recv(src, *getattr(current, "recv", ())),
            clock,
        )

        def send(x: Any, dst: int, *options: Any) -> None:
            current.send, current.recv = options, options[:1]
            outer_send(x, dst)

        def recv(src: int, *options: Any) -> Any:
            current.send = current.recv = options
            return outer_recv(src)

        self.send, self.recv, self.wrapped = send, recv, True


class PointToPoint:
    """Messages between two ranks of a group. Messages with the same source, group and tag arrive in order."""

    def __init__(self, rank: int, members: Sequence[int], context: int, endpoint: Endpoint, state: RankState) -> None:
        self.rank, self.size = rank, len(members)
        self._members, self._context = members, context
        self._endpoint, self._state = endpoint, state
        self._stream, self._pending = state.stream, state.stream.pending

    @property
    def members(self) -> tuple[int, ...]:
        """The world ranks of this group, in the order of their ranks in it."""
        return tuple(self._members)

    def send(self, x: Any = REQUIRED, dst: int = REQUIRED, tag: int = 0, **keywords: Any) -> None:
        """Send a copy of `x`. This waits for the receiver only with `eager=` or `wire="pipe-blocking"`.

        Parameters
        ----------
        x
            None, a number, text, bytes, an array, a tensor, or a list, tuple or dict of these.
        dst
            Rank of the receiver within this group. The lessons' `data=` and `to=` also stand for `x` and `dst`.
        tag
            A label from 0 to 2**31 - 1. Only a receive with the same tag matches.

        Raises
        ------
        TypeError, ValueError
            If `x` cannot be sent, or `dst` or `tag` is out of range. Nothing has been sent, and the program may go on.
        """
        if keywords or dst is REQUIRED or x is REQUIRED:
            x, dst = bind("send", keywords, x=x, dst=dst)
        if self._pending or self._state.posted:  # waiting here would stop those operations from progressing
            self.isend(x, dst, tag)
        else:
            self._state.send(x, self._peer(dst, "sends to"), self._tag(tag))

    def isend(self, x: Any = REQUIRED, dst: int = REQUIRED, tag: int = 0, **keywords: Any) -> Request:
        """Like `send`, but never wait for the receiver. The request is complete at once, and errors are raised here."""
        if keywords or dst is REQUIRED or x is REQUIRED:
            x, dst = bind("isend", keywords, x=x, dst=dst)
        self._state.send(x, self._peer(dst, "sends to"), self._tag(tag), True)
        return Request(lambda: None)

    def recv(self, src: int = REQUIRED, tag: int = 0, out: Any = None, **keywords: Any) -> Any:
        """Wait for the next matching message and return it.

        Parameters
        ----------
        src
            Rank of the sender within this group, also accepted as `source=`.
        tag
            The tag that the sender used.
        out
            An array or tensor to receive into, which is then returned.

        Raises
        ------
        Mismatch
            If the message differs from `out` in dtype or number of elements. The message is lost, and `out` is
            unchanged. If no matching message can come, this call does not return, and `rl.launch` raises the error.
        """
        if keywords or src is REQUIRED:
            (src,) = bind("recv", keywords, src=src)
        if out is not None or self._pending or self._state.posted:
            return self.irecv(src, tag, out).wait()
        return self._state.recv(self._peer(src, "receives from"), self._tag(tag))

    def irecv(self, src: int = REQUIRED, tag: int = 0, out: Any = None, **keywords: Any) -> Request:
        """Like `recv`, but return at once. The request's `wait()` fills `out` and returns the message.

        Receives match messages in the order in which they were posted, whichever is waited for first. A bad
        argument raises here, and the other errors of `recv` in `wait()`.
        """
        if keywords or src is REQUIRED:
            (src,) = bind("irecv", keywords, src=src)
        key = self._peer(src, "receives from"), self._tag(tag)
        buffer = None if out is None else self._buffer(out)
        posted, posting = self._state.posted, self._state.posting
        result: list[Any] = []

        def receive() -> None:
            message = self._state.recv(*key)
            if buffer is not None:
                self._fill(buffer, message, src)
            result.append(message if out is None else out)

        def complete() -> Any:
            while not result:
                self._stream.drain_own()
                with turn:
                    if result:  # another thread has completed it
                        break
                    if not queue:
                        raise RuntimeError("this receive has already failed")
                    try:
                        queue.popleft()()
                    finally:
                        with posting:
                            if not queue:
                                del posted[key]
            return result[0]

        with posting:
            queue, turn = posted.setdefault(key, (deque(), threading.RLock()))
            queue.append(receive)
        return Request(complete)

    def sendrecv(
        self, x: Any = REQUIRED, dst: int = REQUIRED, src: int = REQUIRED, tag: int = 0, **keywords: Any
    ) -> Any:
        """Send `x` to rank `dst` and return the next message from rank `src`. Neither half waits for the other."""
        if keywords or src is REQUIRED or dst is REQUIRED or x is REQUIRED:
            x, dst, src = bind("sendrecv", keywords, x=x, dst=dst, src=src)
        if self._pending or self._state.posted:
            self.isend(x, dst, tag)
            return self.recv(src, tag)
        return self._endpoint.sendrecv(x, self._peer(dst, "sends to"), self._peer(src, "receives from"), self._tag(tag))

    def _peer(self, rank: int, action: str) -> int:
        """Return the world rank of a rank of this group."""
        if rank.__class__ is not int or not 0 <= rank < self.size:
            rank = rank_in(self.size, rank, self.rank, action)
        return self._members[rank]

    def _tag(self, tag: int) -> int | None:
        """Return the wire tag; None if an algorithm uses `comm` itself, whose messages belong to its collective."""
        if tag.__class__ is int and not tag:
            return None if self._endpoint.tag and self._endpoint.inside() else self._context
        return wire_tag(self._context, validate.whole("tag", tag, 0, MAX_TAG))

    def _buffer(self, out: Any) -> Any:
        """Return `out` as an array that can be received into."""
        buffer = to_numpy(out)
        if not isinstance(buffer, np.ndarray) or not buffer.flags.writeable:
            raise BadInput(f"out= of rank {self.rank} cannot take the result", "give a writable array or tensor")
        return buffer

    def _fill(self, buffer: Any, message: Any, src: int) -> Any:
        """Copy a message from rank `src` into `buffer`, and return that."""
        message = self._check_fits(buffer, message, src)
        if hasattr(message, "copy_to") and message.shape == buffer.shape:  # it is still arriving in pieces
            message.copy_to(buffer)
        else:
            buffer[...] = np.asarray(message).reshape(buffer.shape)
        return buffer

    def _check_fits(self, buffer: Any, message: Any, src: int) -> Any:
        """Return the message as an array with the dtype and size of `buffer`, or raise."""
        message = np.asarray(message) if isinstance(message, (int, float, complex)) else to_numpy(message)
        is_array = hasattr(message, "dtype")
        if is_array and (message.dtype, message.nbytes) == (buffer.dtype, buffer.nbytes):
            return message
        sent = f"{message.dtype} {message.shape}" if is_array else f"a {type(message).__name__}"
        peer, line = self._members[src], self._line()
        raise TagMismatch(
            peer,
            f"rank {peer} sent {sent}, but rank {self._state.rank} expects {buffer.dtype} {buffer.shape}\n"
            "the receive buffer needs the dtype and the number of elements of the message"
            + places({self._state.rank: line}),
        )

    def _line(self) -> int:
        """Return the user's source line that issued the current call."""
        return self._stream.line or calling_line()
