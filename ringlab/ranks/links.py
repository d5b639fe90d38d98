"""What leads from rank to rank in one ring of a team: made by the kernel, handed over to living processes.

The kernel keeps no end of it. It travels beside an order on the kernel's own line to each rank: no socket listens.
"""

import contextlib
import socket

from ..wires.pipe import wait_for
from ..wires.shm.arena import Arena
from . import crew
from .channel import check_system
from .launching.process import pair
from .worker import joining

POLL = 0.02  # seconds of one look at a line that is full


@contextlib.contextmanager
def made(wire, size):
    """(per rank the descriptors that it gets, the Arena or None) for a ring of `size` ranks; ours close with this."""
    lines, ends, arena = (_memory if wire == "shm" else _pipes)(size)
    try:
        yield [[end.fileno() for end in mine] for mine in lines], arena
    finally:
        for end in ends:
            end.close()


def _pipes(size):
    """Each rank gets its end of a link to every other, in their order."""
    links = [{} for _ in range(size)]
    for low in range(size):
        for high in range(low + 1, size):
            links[low][high], links[high][low] = pair()
    lines = [[end for _, end in sorted(mine.items())] for mine in links]
    return lines, [end for mine in lines for end in mine], None


def _memory(size):
    """Each rank gets the memory of all, the pipe of its own doorbell, and where to ring every other."""
    arena, doors = Arena(size), [crew._pipe("forkserver") for _ in range(size)]
    lines = [
        [arena.segment, doors[rank][0], *(bell for peer, (_, bell) in enumerate(doors) if peer != rank)]
        for rank in range(size)
    ]
    return lines, [end for door in doors for end in door], arena


def hand_over(channel, order, lines, poll):
    """Send a rank its order and what belongs to it. One that has died meanwhile is found by the next call."""
    channel.queue(order)
    while channel.writing and channel.open:
        poll(POLL)
    while channel.open:
        try:
            socket.send_fds(channel.sock, [joining.LINKS], lines)
            return
        except BlockingIOError:
            wait_for(channel.sock, write=True, seconds=POLL)
        except OSError as error:
            check_system(error)
            return
