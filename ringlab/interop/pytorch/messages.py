"""Point-to-point calls with Gloo's semantics: a send of any size completes only once its receive has been posted.

Without that rule, a program that deadlocks under PyTorch would run here. The data is sent at once; the receiver sends
an untraced notice with the time when it posts the receive, and the sender waits for that.
"""

import functools
import time
from collections import defaultdict, deque
from typing import Any

from ...programs.communicator.comm import Comm
from ...programs.communicator.point_to_point import PointToPoint
from ...programs.communicator.stream import Request
from ...trace.source import calling_line
from ...utils.source_locations import decode, file_name
from ...wires.matching import READY, wire_tag
from ...wires.tensors import to_numpy
from ._checks import writable
from .work import MessageWork, Scheduler

POLL_SECONDS = 1e-3


class Messages:
    """The sends and receives of one group. `can_probe` says whether a rank can see who has sent to it."""

    def __init__(self, comm: Comm, can_probe: bool, scheduler: Scheduler) -> None:
        self._comm, self._can_probe, self._scheduler = comm, can_probe, scheduler
        self._notices = PointToPoint(comm.rank, comm.members, comm._context | READY, comm._endpoint, comm._state)
        self._unseen: defaultdict[tuple[int, int], deque[Request]] = defaultdict(deque)  # notices, by peer and tag
        self._wildcards = 0  # unfinished receives from any source

    def send(self, tensor: Any, dst: int, tag: int) -> MessageWork:
        """Start a send."""
        self._comm.isend(self._buffer(tensor, dst), dst, tag)
        notice, unseen = self._notices.irecv(dst, tag), self._unseen[dst, tag]
        unseen.append(notice)
        location = calling_line()

        def complete() -> None:
            # A wildcard receive sends its notice only in `wait`, so blocking before that could deadlock a program.
            while notice in unseen and not self._wildcards:
                unseen.popleft().wait()

        def was_posted(moment: float) -> bool:
            comm = self._comm
            endpoint: Any = comm._endpoint
            comm._stream.drain_own()
            while notice in unseen and endpoint.probe(comm.members[dst], wire_tag(self._notices._context, tag)):
                unseen.popleft().wait()
            return notice not in unseen and bool(notice.wait() <= moment)

        def dropped() -> None:
            line = decode(location)
            file = file_name(getattr(line, "file", ""))
            send = f"the isend to rank {dst}" + f" ({file and f'{file}, '}line {line})" * bool(line)
            self._scheduler.dropped.append((functools.partial(was_posted, time.time()), send))

        return MessageWork(complete, dropped if self._can_probe else None)

    def recv(self, tensor: Any, src: int, tag: int) -> MessageWork:
        """Post a receive."""
        writable("recv", [tensor])
        buffer, request = self._buffer(tensor, src), self._comm.irecv(src, tag)
        self._notices.isend(time.time(), src, tag)

        def complete() -> int:
            message = request.wait()
            shorter = message.size < buffer.size  # which Gloo and MPI allow
            self._comm._fill(buffer.reshape(-1)[: message.size] if shorter else buffer, message, src)
            return src

        return MessageWork(complete)

    def recv_any(self, tensor: Any, tag: int) -> MessageWork:
        """Post a receive from whichever rank sends first."""
        if self._comm.size == 2:
            return self.recv(tensor, 1 - self._comm.rank, tag)
        if not self._can_probe:
            raise NotImplementedError('recv without src= is not supported with wire="mpi"')
        writable("recv", [tensor])
        self._buffer(tensor, None)
        if tag < 0:
            raise ValueError(f"the tag of recv is {tag}, but must not be negative")

        def complete() -> int:
            src = self._next_sender(tag)
            self._wildcards -= 1
            self.recv(tensor, src, tag).wait()
            return src

        self._wildcards += 1
        return MessageWork(complete)

    def _buffer(self, tensor: Any, peer: int | None) -> Any:
        self._scheduler.check_handles()
        if peer == self._comm.rank:
            raise ValueError(f"rank {peer} names itself as the peer, but Gloo has no connection from a rank to itself")
        if not tensor.is_contiguous():
            raise RuntimeError("a tensor that is sent or received must be contiguous")
        return to_numpy(tensor)

    def _next_sender(self, tag: int) -> int:
        comm = self._comm
        endpoint: Any = comm._endpoint
        wanted = wire_tag(comm._context, tag)
        comm._stream.drain_own()
        peers = {src: world_rank for src, world_rank in enumerate(comm.members) if src != comm.rank}
        while peers:
            for src, world_rank in list(peers.items()):
                if found := endpoint.probe(world_rank, wanted):
                    return src
                if found is None:
                    del peers[src]
            time.sleep(POLL_SECONDS)
        raise RuntimeError(f"recv waits for a message with tag {tag} from any rank, but all other ranks have finished")
