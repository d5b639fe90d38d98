"""Connecting running workers as the ranks of a group.

The caller creates every link and passes its ends over the workers' control sockets. Each `configure` makes
new links, so a message from before a failure cannot arrive after it. No lock is shared between processes.
"""

import contextlib
import itertools
import os
from collections.abc import Iterable
from typing import Any

from ..verdicts import NoResource, StartupFailed
from ..verdicts.interrupts import held_back
from ..wires.record import IDLE, PHASE
from ..wires.shm.arena import Arena, no_room
from .channel import pump
from .interfaces import Group
from .launching.launcher import DOCTOR, STARTUP_SECONDS, Launcher, reporting_os_errors
from .launching.process import pair

_numbers = itertools.count(1)


class ProcessGroup(Group):
    """Workers of `launcher`, connected for the pipe and shm wires. If `revocable`, `revoke` can end a rank's wait."""

    def __init__(self, launcher: Launcher, revocable: bool = False) -> None:
        super().__init__(launcher.size)
        self.id, self.disposable = next(_numbers), launcher.method == "forkserver"
        self.launcher, self._revocable = launcher, revocable
        self._arena: Arena | None = None
        self._held = contextlib.ExitStack()

    def start(self) -> None:
        """Start all of the launcher's workers and make worker r rank r."""
        self.launcher.start()
        if silent := self.configure(range(self.size), STARTUP_SECONDS):
            raise StartupFailed(f"rank {silent[0]} did not connect to the other ranks", DOCTOR, rank=silent[0])

    def configure(self, members: Iterable[int], seconds: float) -> list[int]:
        """Make the workers in these slots ranks 0, 1, ...; return the slots that did not confirm within `seconds`."""
        slots = list(members)
        self.release()
        self.size, self.ranks = len(slots), [self.launcher.workers[slot] for slot in slots]
        self.blocks = [self.launcher.blocks[slot] for slot in slots]
        for block in self.blocks:
            block.state[PHASE] = IDLE  # the waits of the previous configuration mean nothing now
        with reporting_os_errors(), contextlib.ExitStack() as ours:
            links = self._make_links(ours)
            order = {"do": "join", "number": next(_numbers), "group": self.id, "slots": slots}
            order |= {"arena": self._arena.segment.size if self._arena else 0, "revocable": self._revocable}
            for worker, ends in zip(self.ranks, links, strict=True):
                worker.channel.hand_over(order, ends, worker.process.pid)
            # Wait before closing our copies: macOS can lose a descriptor that its sender closes in transit.
            confirmed = self.launcher.replies(slots, order, seconds)
            if os.name == "nt":  # a death would reset the TCP connection and discard what the rank had already sent
                self._held = ours.pop_all()
        return [slot for slot in slots if slot not in confirmed]

    def revoke(self, slots: list[int], seconds: float) -> dict[int, int]:
        """Make these workers abandon their call; for those that do in time, when their wait was ended (ns, or 0)."""
        order = {"do": "revoke", "number": next(_numbers)}
        for slot in slots:
            self.launcher.workers[slot].channel.queue(order)
        return {slot: reply["heard"] for slot, reply in self.launcher.replies(slots, order, seconds).items()}

    @property
    def arena(self) -> Arena:
        """The memory of the shm wire; raises NoResource if the system had none."""
        if self._arena is None:
            raise no_room(2**20)
        return self._arena

    def poll(self, seconds: float) -> None:
        """Exchange pending control messages with the ranks."""
        pump([rank.channel for rank in self.ranks], seconds)

    def kill(self) -> None:
        """Kill all workers."""
        self.launcher.kill()

    def end(self) -> None:
        """End all workers and release what they shared."""
        with held_back():
            self.launcher.close()
            self.release()

    def forget(self) -> None:
        """In a forked child: leave the workers to the parent."""
        self.launcher.forget()
        self.release()

    def release(self) -> None:
        """Drop the current configuration and leave the workers running."""
        self._held.close()
        arena, self._arena, self.ranks = self._arena, None, []
        if arena is not None:
            arena.close()

    def _make_links(self, ours: contextlib.ExitStack) -> list[list[Any]]:
        """Per rank: a socket to each peer; then, for the shm wire, the arena, its own doorbell and the peers'."""
        links: list[list[Any]] = [[] for _ in range(self.size)]
        for both in itertools.combinations(links, 2):
            for ends, end in zip(both, pair(), strict=True):
                ends.append(ours.enter_context(end))
        if os.name != "nt":
            with contextlib.suppress(NoResource):  # only calls on the shm wire need it
                self._arena = Arena(self.size)
                pipes = [[ours.enter_context(open(fd, "r+b", 0)) for fd in os.pipe()] for _ in links]
                for ends, own in zip(links, pipes, strict=True):
                    ends += [self._arena.segment, own[0], *(pipe[1] for pipe in pipes if pipe is not own)]
        return links
