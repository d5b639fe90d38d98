"""On a rank of a team: it hears from the kernel which ring it is in, gets the links of that ring, and leaves the last.

Each ring has links of its own, so nothing that was on its way in the last one can arrive in the next. While a rank
waits for a message it listens to the kernel, too: a word from there means that this ring is over.
"""

import contextlib
import os
import select
import socket
import time

from ...wires.pipe import PipeWire
from ...wires.shm.arena import Arena
from ...wires.shm.segment import Segment
from ...wires.shm.wire import ShmWire
from ..channel import send_message

ORDERS = ("join", "rest")
LINKS = b"L"  # the byte that the links come with


class Revoked(BaseException):
    """The kernel has ended this ring while the rank was waiting in it. No learner's `except Exception` catches it."""

    heard = 0  # when a wait on this rank was ended so for the last time, in nanoseconds

    def __init__(self, heard):
        super().__init__("this ring is over")
        Revoked.heard = heard


def listen(control, other=None):
    """Return when `other` can be read; Revoked as soon as the kernel says something."""
    waiter = select.poll()
    for line in (control, other):
        if line is not None:
            waiter.register(line, select.POLLIN)
    if any(fd == control.fileno() for fd, _ in waiter.poll()):
        raise Revoked(time.perf_counter_ns())


class RingPipes(PipeWire):
    """The links of one ring over pipes."""

    def __init__(self, rank, links, control):
        super().__init__(rank, links)
        self._control = control

    def wait(self, sock):
        """Return when `sock` can be read."""
        listen(self._control, sock)

    def close(self):
        """Leave the ring: what was still to be written is lost, and so is what nobody has read."""
        for end in self._links.values():
            with contextlib.suppress(OSError):
                end.shutdown(socket.SHUT_RDWR)  # before the close: a thread may be writing
        self.flush(1.0)
        for end in self._links.values():
            end.close()


class RingMemory(ShmWire):
    """One ring's shared memory, with the doorbells of its members."""

    def __init__(self, rank, inbox, bells, arena, control):
        super().__init__(rank, inbox, bells, arena, lambda inbox: listen(control, inbox))

    def close(self):
        """Leave the ring; its memory goes with the last who uses it."""
        os.close(self._ear.inbox)  # now nobody waits for room in it
        self.flush(1.0)
        self._bells.close()
        self.lanes, self._known, self._ready = {}, {}, {}  # they hold arrays there, as these do
        self._views.clear()
        self.arrays.clear()
        with contextlib.suppress(BufferError):
            self.arena.close()


def obey(order, control, rank, wire, blocks):
    """(rank, wire) after an order of the kernel; the wire is None before the first ring.

    "rest": say that this rank is in no call any more.  "join": be rank `rank` of the ring of those whose blocks of the
    record are `places`; what leads to the others comes behind the order, in their order.
    """
    if order["do"] == "rest":
        send_message(control, {"say": "rest", "number": order["number"], "heard": Revoked.heard})
        Revoked.heard = 0
        return rank, wire
    rank, places = order["rank"], order["places"]
    others = [peer for peer in range(len(places)) if peer != rank]
    _, lines, _, _ = socket.recv_fds(control, len(LINKS), len(places) + 1)
    if wire is not None:
        wire.close()
    blocks[places[rank]].others = [blocks[place] for place in places]
    if order["arena"]:
        memory, inbox, *bells = lines
        arena = Arena(len(places), Segment.adopt(memory, order["arena"]))
        return rank, RingMemory(rank, inbox, dict(zip(others, bells, strict=True)), arena, control)
    return rank, RingPipes(rank, {peer: socket.socket(fileno=fd) for peer, fd in zip(others, lines)}, control)
