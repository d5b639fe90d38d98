"""A crew: ranks that were started together, and what they share: links, record, memory.

The kernel makes every link before it starts the ranks and keeps only its own lines to them. A crew serves calls until
one of them fails or runs code that could have changed the ranks; then a fresh crew takes over, so no message, buffer,
half-written frame, patch or timer of one call can ever reach the next. No lock is shared between processes.

This is the only place where processes start.
"""

import contextlib
import os
import selectors
import threading
import time

from ..verdicts import NoResource, StartupFailed, shadows
from ..verdicts.interrupts import held_back
from ..wires.record import Record
from ..wires.shm.arena import Arena, no_room
from .channel import Channel
from .launching import preflight
from .launching.forked import Server
from .launching.process import Rank, Spawned, environment, pair, spawn_process
from .worker import rank as rank_module

STARTUP_SECONDS = 60
DOCTOR = "run `python3 lab.py doctor`: it says what this machine lacks"
_starting = threading.Lock()
_lost: list = []  # what must not even be collected, or it would close files that are not ours
_servers = []  # the one fork server of this process, once there is one


class Crew:
    """`size` ranks, up and ready once `start` has returned. start: "spawn" or "forkserver"."""

    clock_error = 0.0  # seconds by which the times of different ranks may be wrong

    def __init__(self, size, start):
        self.size, self.how = size, start
        self.ranks, self.record = [], None
        self._arena, self._selector = None, selectors.DefaultSelector()
        self.modules = {}  # the learner's files that these ranks have loaded, with their times
        self.busy = False  # a call is on, or was given up so hastily that the ranks may still be at it
        self.used = self.retired = False  # used: it has run code that could have changed it

    def start(self):
        """Start all ranks and wait until they are up; a RinglabError when they cannot."""
        try:
            with held_back(), _starting:  # a process that nobody has noted yet would be nobody's
                self._start_all()
            self._wait_until_up()
        except BaseException:
            self.end()
            raise

    @property
    def arena(self):
        """The memory that all ranks see; NoResource when there was none to be had."""
        if self._arena is None:
            raise no_room(2**20)
        return self._arena

    @property
    def usable(self):
        """Whether all ranks are there, alive, and at rest."""
        whole = len(self.ranks) == self.size and self.intact
        whole = whole and all(rank.alive and rank.channel.open for rank in self.ranks)
        return whole and not self.busy and not self.retired

    @property
    def intact(self):
        """Whether our lines are still ours: somebody may have closed all files of this process, and opened others."""
        return all(rank.intact for rank in self.ranks)

    def fate(self):
        """The verdict when something else than its ranks has ended this crew; None as a rule."""
        return None

    def abandon(self):
        """Never touch our lines again, whose numbers may be somebody else's by now."""
        _lost.append(self)

    def poll(self, seconds):
        """Move bytes on all lines for at most `seconds`; True when something moved or a rank died."""
        for rank in self.ranks:
            if rank.channel.open:
                mask = selectors.EVENT_READ | (selectors.EVENT_WRITE if rank.channel.writing else 0)
                self._selector.modify(rank.channel.sock, mask, rank.channel)
        found = self._selector.select(seconds)
        for key, mask in found:
            channel = key.data
            if mask & selectors.EVENT_WRITE:
                channel.write()
            if mask & selectors.EVENT_READ:
                channel.read()
            if not channel.open:
                self._selector.unregister(channel.sock)
        return bool(found)

    def kill(self):
        """Kill all ranks, now; from any thread."""
        for rank in self.ranks:
            rank.kill()

    def end(self):
        """Kill all ranks, and let go of all that they shared. Only when no call is on."""
        with held_back():
            self.kill()
            ranks, self.ranks = self.ranks, []
            for rank in ranks:
                rank.end()
            self._let_go()

    def forget(self):
        """In a forked process: close our copies of everything, and leave the ranks to our parent."""
        ranks, self.ranks = self.ranks, []
        for rank in ranks:
            rank.forget()
        self._let_go()

    def _let_go(self):
        for shared in (self.record, self._arena, self._selector):
            if shared is not None:
                shared.close()
        self.record = self._arena = self._selector = None

    def _start_all(self):
        size = self.size
        memory = preflight.free_memory_for(size)
        self.record = Record(size)
        doors = self._make_arena()
        links = [{} for _ in range(size)]
        for low in range(size):
            for high in range(low + 1, size):
                links[low][high], links[high][low] = pair()
        self._memory = memory
        start_one = self._fork if self.how == "forkserver" else self._spawn
        try:
            with environment() if self.how == "spawn" else contextlib.nullcontext():
                for rank in range(size):
                    self.ranks.append(start_one(rank, links[rank], doors))
                    self._selector.register(self.ranks[-1].channel.sock, selectors.EVENT_READ, self.ranks[-1].channel)
        finally:
            for end in [*(sock for ends in links for sock in ends.values()), *(end for door in doors for end in door)]:
                end.close()

    def _make_arena(self):
        """The memory that all ranks see; per rank the (reading, writing) ends of its doorbell. Not on Windows."""
        if os.name == "nt":
            return []
        with contextlib.suppress(NoResource):  # only calls on the shm wire need it
            self._arena = Arena(self.size)
            return [_pipe(self.how) for _ in range(self.size)]
        return []

    def _fork(self, rank, links, doors):
        """Have the fork server start a rank; `rank.begin` gets these lines, in this order."""
        (control, rank_control), (life, rank_life) = pair(), pair()
        lines = [rank_control, rank_life, self.record.segment, *(links[peer] for peer in sorted(links))]
        if doors:
            bells = [bell for peer, (_, bell) in enumerate(doors) if peer != rank]
            lines += [self._arena.segment, doors[rank][0], *bells]
        sizes = {"record": self.record.segment.size, "arena": self._arena.segment.size if doors else 0}
        about = {"rank": rank, "ranks": self.size, "linked": bool(links), "memory": self._memory, **sizes}
        with contextlib.closing(rank_control), contextlib.closing(rank_life):
            process = fork_server().start(about, [line.fileno() for line in lines])
        return Rank(process, Channel(control), life)

    def _spawn(self, rank, links, doors):
        """Start a rank in a fresh Python."""
        import multiprocess

        control, rank_control = pair()
        life, rank_life = pair()
        if os.name == "nt":
            rank_end, kernel_end = multiprocess.Pipe(duplex=False)
            arguments: tuple = (rank, self.size, self.record.segment, rank_end, None, None, None)
            death = rank_death = None
        else:
            rank_death, death = multiprocess.Pipe(duplex=False)
            arguments = (rank, self.size, self.record.segment, rank_control, rank_life, rank_death, links)
            if doors:
                bells = {peer: bell for peer, (_, bell) in enumerate(doors) if peer != rank}
                arguments += ((self._arena.segment, doors[rank][0], bells),)
        process = spawn_process(rank_module.spawned, arguments, f"ringlab rank {rank}")
        if os.name == "nt":
            for sock in (rank_control, rank_life, *links.values()):
                kernel_end.send_bytes(sock.share(process.pid))
        for line in (rank_control, rank_life, rank_death):
            if line is not None:
                line.close()
        return Rank(Spawned(process), Channel(control), life, death)

    def _not_up(self, rank):
        """Why a rank that has ended was never up."""
        process = self.ranks[rank].process
        try:
            process.pid  # noqa: B018  (it says whether the system let it start)
        except OSError as error:
            if reason := _reason():
                return StartupFailed(f"ranks cannot start: {reason[:200]}", DOCTOR, rank=rank)
            if error.errno:
                return NoResource(
                    f"the system lets no more processes start ({error.strerror})", "end others, or raise `ulimit -u`"
                )
        head = f"rank {rank} ended with code {process.exitcode} before it was up"
        return StartupFailed(*(shadows.sentence() or (head, DOCTOR)), rank=rank)

    def _start_again(self, rank):
        """What to do about a rank that died on its way up: its links died with it, so the whole crew is none."""
        raise self._not_up(rank)

    def _wait_until_up(self):
        deadline = time.monotonic() + STARTUP_SECONDS
        waiting = set(range(self.size))
        while waiting:
            self.poll(0.05)
            for rank in sorted(waiting):
                message = self.ranks[rank].channel.receive()
                if message is not None and message["say"] != "up":
                    raise NoResource(f"rank {rank} cannot start: {message['text'][:200]}", DOCTOR, rank=rank)
                if message is not None:
                    waiting.discard(rank)
                elif not self.ranks[rank].alive:
                    self._start_again(rank)
            if time.monotonic() > deadline:
                raise StartupFailed(f"rank {min(waiting)} was not up after {STARTUP_SECONDS} s", rank=min(waiting))


def _reason():
    """What the fork server said last, if it did not come up."""
    return _servers[0].last_words() if _servers and not _servers[0].alive else ""


def _pipe(how):
    """(reading, writing) end of a pipe; one that can be handed to a fresh Python is an object of `multiprocess`."""
    if how == "spawn":
        import multiprocess

        return multiprocess.Pipe(duplex=False)
    reading, writing = os.pipe()
    return open(reading, "rb", buffering=0), open(writing, "wb", buffering=0)


def fork_server():
    """The fork server of this process, started when it is first needed or has died. Under `_starting` only."""
    if not _servers or not _servers[0].alive:
        _close_server()
        _servers.append(Server())
    return _servers[0]


def load_libraries(names):
    """Have the fork server load what ranks had to import, once each, so that those to come have it."""
    for server in _servers[:1]:
        new = [name for name in names if name not in server.loaded]
        if new and server.alive:
            server.loaded.update(new)
            with contextlib.suppress(OSError):
                server.ask({"load": new})


def close_server(unless=lambda: False):
    """End the fork server, and with it all ranks that it has forked."""
    with _starting:
        if not unless():
            _close_server()


def _close_server():
    while _servers:
        _servers.pop().close()


def forget_server():
    """In a forked process: the server is our parent's."""
    global _starting
    _starting = threading.Lock()
    while _servers:
        _servers.pop().forget()
