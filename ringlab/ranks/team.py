"""A team: ranks that go on when one of them dies.

A `Pool` gives up all ranks of a call that failed, because nobody needs what they hold. A training does: the weights are
in there. So a team keeps the others. The kernel alone decides who is a member: it takes the ring apart, hears from
everyone that they have left it, counts those who say nothing as lost, and hands out the links of the next ring.

    places     processes, each with its part of the record; a place whose process is gone can be filled again
    members    the places in the ring, in the order of their ranks
    spares     the others that are up: they wait, and can step in at once
"""

import contextlib
import functools
import os
import select
import threading
import time
from types import SimpleNamespace

from ..verdicts import BadInput, Closed, RankKilled, StartupFailed, given
from ..verdicts.interrupts import held_back
from ..wires.record import IDLE, PHASE, Record
from . import crew, links, pool
from .launching import preflight
from .launching.process import check_start, environment
from .worker import rank

WIRES = ("pipe", "shm")
POLL = 0.02  # seconds of one look at the lines
MOST = 5  # ranks that may die on their way up before a team gives up


class Bench(crew.Crew):
    """Processes that are up, without links between them: `places` maps the number of each to its Rank."""

    def __init__(self, size, start):
        super().__init__(size, start)
        self.places = {}
        self._accidents = 0  # how many died on their way up

    def _start_all(self):
        self._memory = preflight.free_memory_for(self.size)
        self.record = Record(self.size)
        for place in range(self.size):
            self._seat(place)

    def _seat(self, place):
        with environment() if self.how == "spawn" else contextlib.nullcontext():
            one = (self._spawn if self.how == "spawn" else self._fork)(place, {}, [])
        self.places[place] = one
        self.ranks.append(one)
        self._selector.register(one.channel.sock, select.POLLIN, one.channel)

    def _start_again(self, rank):
        """Nobody has a link to it yet, so that another one can take its place; not for ever."""
        error = self._not_up(rank)
        self._accidents += 1
        if self._accidents > MOST or not isinstance(error, StartupFailed):
            raise error
        self.dismiss(rank)
        self.fill()
        self.ranks.insert(rank, self.ranks.pop())  # while all are starting, rank r has place r

    def fill(self):
        """Start a process in every empty place; their numbers. They are up when they have said so."""
        empty = [place for place in range(self.size) if place not in self.places]
        with held_back(), crew._starting:
            for place in empty:
                self._seat(place)
        return empty

    def dismiss(self, place):
        """End the process of a place, which is empty then."""
        one = self.places.pop(place)
        self.ranks.remove(one)
        with contextlib.suppress(KeyError, ValueError):
            self._selector.unregister(one.channel.sock)
        one.end()


def _alone(method):
    """Have the floor for it: another thread may close the team at any moment."""

    @functools.wraps(method)
    def called(self, *args):
        with self._turn:
            self._check_open()
            return method(self, *args)

    return called


class Team:
    """`ranks` members and `spares` more processes, for `runs.launch` as its `world`; a context manager.

    A call that fails raises its verdict, and the others live on. Then `repair` says who is lost, and `form` makes the
    ring of those who shall go on. limit: seconds that a rank may take to leave a ring that is over.
    """

    def __init__(self, ranks=4, spares=0, wire="pipe", limit=10.0, start=None):
        if rank.serving:
            raise BadInput("ranks cannot start ranks", "make a team in the notebook")
        if os.name == "nt":
            raise BadInput("a team needs Linux or macOS", "train without on_failure=, or in WSL")
        ranks, spares = given.ranks(ranks), given.whole("spares", spares, 0)
        self.wire = given.choice("wire", wire, WIRES)
        given.ranks(ranks + spares, "ranks and spares")
        self.calls = self.rings = self._orders = 0
        self.closed = self._broken = False
        self._limit, self._turn, self._starting = limit, threading.RLock(), set()
        self.heard = {}  # place -> when it heard in a wait that the last ring was over, in nanoseconds
        self._bench = Bench(ranks + spares, check_start(start or pool.START))
        self.members: tuple = ()
        self._ring: SimpleNamespace | None = None
        pool._pools.add(self)
        try:
            self._bench.start()
            self.form(range(ranks))
        except BaseException:
            self.close()
            raise

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def __repr__(self):
        return f"Team({len(self.members)} ranks, {len(self.spares)} spares)"

    # ---- what a supervisor asks of a world -----------------------------------------------------------------------

    @property
    def size(self):
        """How many members there are."""
        return len(self.members)

    @contextlib.contextmanager
    def turn(self):
        """The floor for one call."""
        with self._turn:
            yield

    def ready(self, ranks=1):
        """The ring as a crew; RankKilled when a member has died since the last call."""
        self._check_open()
        if self._broken and not self.repair():
            self.form(self.members)
        alive = self._alive()
        dead = [number for number, place in enumerate(self.members) if place not in alive]
        if dead:
            raise RankKilled(f"rank {dead[0]} died between two calls", "the others are alive", rank=dead[0])
        return self._ring

    def replace(self):
        """After a call that failed, or left messages behind: this ring is over."""
        self._broken = True

    def retire_used(self):
        """After a call with a learner's code in it: these ranks serve this code only, and live on."""

    # ---- who is in it --------------------------------------------------------------------------------------------

    @property
    def spares(self):
        """The places that could step in now."""
        self._hear_newcomers()
        return tuple(place for place in self._alive() if place not in self.members and place not in self._starting)

    @property
    def newcomers(self):
        """The places whose processes are still starting."""
        self._hear_newcomers()
        return tuple(sorted(self._starting))

    def kill(self, place):
        """Kill the process of a place; it is gone when this returns. From any thread."""
        one = self._bench.places.get(place)
        if one is not None:
            one.kill(self._limit)

    @_alone
    def dismiss(self, places=None):
        """End the processes of these places, of all without any, and return when they are gone."""
        for place in list(self._bench.places) if places is None else places:
            if place in self._bench.places:
                self._bench.dismiss(place)
            self._starting.discard(place)

    @_alone
    def repair(self, culprit=None):
        """End the ring, and wait until everybody has left it; the places that are lost, which are empty now.

        culprit: the rank that the verdict names. It is lost, even if it only slept: nobody can tell, and it must not
        come back into a ring that has gone on without it.
        """
        if culprit is not None and 0 <= culprit < self.size:
            self.dismiss([self.members[culprit]])
        self._rest()
        alive = self._alive()
        lost = [place for place in self._bench.places if place not in alive]
        self.dismiss(lost)
        return [place for place in self.members if place not in alive]

    @_alone
    def form(self, places):
        """Make a ring of these places, which all are up; rank r is the r-th of them. Gives their number."""
        members = tuple(places)
        bench = self._bench
        with links.made(self.wire, len(members)) as (lines, arena):
            size = arena.segment.size if arena is not None else 0
            for number, place in enumerate(members):
                order = {"do": "join", "rank": number, "places": list(members), "arena": size}
                links.hand_over(bench.places[place].channel, order, lines[number], bench.poll)
        self._let_go()
        self._ring = SimpleNamespace(
            ranks=[bench.places[place] for place in members],
            record=SimpleNamespace(blocks=[bench.record.blocks[place] for place in members]),
            poll=bench.poll,
            fate=bench.fate,
            arena=arena,
            how=bench.how,
            modules={},
            busy=False,
        )
        for block in self._ring.record.blocks:
            block.state[PHASE] = IDLE  # who waited for whom in the last ring means nothing in this one
        self.members, self._broken = members, False
        self.rings += 1
        return len(members)

    @_alone
    def invite(self):
        """Start a fresh process for every place that is empty; they become spares when they are up."""
        alive = self._alive()
        self.dismiss([place for place in self._bench.places if place not in alive and place not in self.members])
        filled = self._bench.fill()
        self._starting.update(filled)
        self.members = tuple(place for place in self.members if place not in filled)  # who sat there is gone

    def await_newcomers(self, seconds):
        """Return when all that were invited are up, or after so long."""
        end = time.monotonic() + seconds
        while self.newcomers and time.monotonic() < end:
            with self._turn:
                self._check_open()
                self._bench.poll(POLL)
        self.dismiss(self.newcomers)  # who is not up by now may never be

    def close(self):
        """End all processes; from any thread. A call that is under way ends with Closed."""
        with held_back():  # a second Ctrl-C would leave half of it open
            self.closed = True
            self._bench.kill()
            with self._turn:
                self._bench.end()
                self._let_go()
                self._bench.places.clear()
                self._starting.clear()
            pool._pools.discard(self)

    def forget(self):
        """In a forked process: these ranks are our parent's."""
        self.closed, self._turn = True, threading.RLock()
        self._bench.forget()

    # ---- inside --------------------------------------------------------------------------------------------------

    def _check_open(self):
        if self.closed:
            raise Closed("this team is closed", "start a new one")

    def _let_go(self):
        """Of the memory that the last ring shared."""
        if self._ring is not None and self._ring.arena is not None:
            self._ring.arena.close()
            self._ring.arena = None

    def _alive(self):
        return [place for place, one in sorted(self._bench.places.items()) if one.alive and one.channel.open]

    def _hear_newcomers(self):
        for place in sorted(self._starting):
            one = self._bench.places[place]
            self._bench.poll(0)
            message = one.channel.receive()
            if message is not None and message["say"] != "up":
                raise StartupFailed(f"a fresh rank cannot start: {message['text'][:200]}")
            if message is not None or not one.alive:
                self._starting.discard(place)

    def _rest(self):
        """Bring all members out of their call, and hear from the spares; who does not answer in time is killed."""
        self._orders += 1
        number, waiting, self.heard = self._orders, set(self._alive()) - self._starting, {}
        order = {"do": "rest", "number": number}
        for place in waiting:
            self._bench.places[place].channel.queue(order)
        end = time.monotonic() + self._limit
        while waiting:
            self._bench.poll(POLL)
            for place in sorted(waiting):
                one = self._bench.places[place]
                while (message := one.channel.receive()) is not None:
                    if message["say"] == "dropped":  # it took our order for an answer to something else
                        one.channel.queue(order)
                    if message["say"] == "rest" and message["number"] == number:
                        self.heard[place] = message["heard"]
                        waiting.discard(place)
                if time.monotonic() > end:
                    one.kill()
                if not (one.alive and one.channel.open):
                    waiting.discard(place)
