"""A worker's side of a process group: its rank there, and its links to the other members."""

import functools
import os
import socket
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from ...verdicts import NoResource
from ...wires.pipe import PipeWire, ready
from ...wires.record import Block
from ...wires.shm.arena import Arena
from ...wires.shm.segment import Segment
from ...wires.shm.wire import ShmWire
from ..channel import take_over


class Revoked(BaseException):
    """The group was revoked while this rank waited in it. A program's `except Exception` does not catch this."""

    heard = 0  # when that last happened in this process, in nanoseconds


def listen(control: socket.socket, link: socket.socket | int | None) -> None:
    """Wait until `link` is readable (for ever if None), but raise Revoked if the caller sends an order."""
    if control.fileno() in ready([control] if link is None else [control, link]):
        Revoked.heard = time.perf_counter_ns()
        raise Revoked("this process group was revoked")


@dataclass
class Membership:
    """One group as a worker sees it. Shared memory is mapped only when a call needs it."""

    rank: int
    blocks: list[Block]  # of all members, in rank order
    pipes: PipeWire
    descriptors: Sequence[int] = ()  # in the order of `ProcessGroup._make_links`
    arena_bytes: int = 0
    listen: Callable[[Any], None] | None = None
    shm: ShmWire | None = None

    @classmethod
    def join(cls, order: dict[str, Any], control: socket.socket, slot: int, blocks: list[Block]) -> "Membership":
        """Receive the links that come with an order of `ProcessGroup.configure`."""
        slots, descriptors = order["slots"], take_over(control, order)
        rank, listener = slots.index(slot), functools.partial(listen, control) if order["revocable"] else None
        peers = [peer for peer in range(len(slots)) if peer != rank]
        pipes = PipeWire(rank, {peer: socket.socket(fileno=fd) for peer, fd in zip(peers, descriptors)}, listener)
        return cls(rank, [blocks[member] for member in slots], pipes, descriptors, order["arena"], listener)

    def wire(self, name: str | None) -> PipeWire | ShmWire:
        """The wire for a call."""
        if name != "shm":
            return self.pipes
        if self.shm is None:
            memory, inbox, *bells = self.descriptors[len(self.blocks) - 1 :]
            peers = [peer for peer in range(len(self.blocks)) if peer != self.rank]
            try:
                arena = Arena(len(self.blocks), Segment.adopt(memory, self.arena_bytes))
            except (OSError, ValueError) as error:
                raise NoResource(f"shared memory cannot be mapped ({error})", "use wire='pipe'") from None
            self.shm = ShmWire(self.rank, inbox, dict(zip(peers, bells, strict=True)), arena, self.listen)
        return self.shm

    def close(self) -> None:
        """Leave the group. Unsent and unread messages are dropped."""
        self.pipes.close()
        if self.shm is not None:
            self.shm.close()
        else:
            for descriptor in self.descriptors[len(self.blocks) - 1 :]:
                os.close(descriptor)
