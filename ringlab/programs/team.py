"""The failure policy that keeps the survivors.

A `Pool` gives up all ranks of a call that failed, because nobody needs what they hold. A training does: the weights are
in there. So a team keeps the others. The kernel alone decides who is a member: it takes the ring apart, hears from
everyone that they have left it, counts those who say nothing as lost, and hands out the links of the next ring.

    places     processes, each with its part of the record; a place whose process is gone can be filled again
    members    the places in the ring, in the order of their ranks
    spares     the others that are up: they wait, and can step in at once
"""

import copy
import functools
import sys
import threading

from ..ranks import pool
from ..ranks.backend import backend_of
from ..ranks.launching.launcher import Launcher
from ..ranks.launching.process import check_start
from ..ranks.process_group import ProcessGroup
from ..ranks.worker import serving
from ..utils import validate
from ..utils.interrupts import held_back
from ..verdicts import BadInput, Closed, RankKilled

WIRES = ("pipe",) if sys.platform == "win32" else ("pipe", "shm")
JOIN_SECONDS = 1.0  # how long `form` waits for a member to take its links; a frozen one is found by the next call


def check_recoverable(wire):
    """Return `wire`, or raise BadInput if the survivors of a failure could not continue on it."""
    if not backend_of(wire).recoverable:
        raise BadInput(f"wire={validate.shown(wire)} cannot lose a rank", "recovery works with 'pipe' and 'shm'")
    return wire


def _alone(method):
    """Have the floor for it: another thread may close the team at any moment."""

    @functools.wraps(method)
    def called(self, *args, **options):
        with self._turn:
            self._check_open()
            return method(self, *args, **options)

    return called


class Team:
    """Ranks that outlive a failed call: pass it to `rl.launch` as `world`. A context manager.

    After a call has raised, `repair` returns the workers that were lost and `form` connects those that continue.
    Workers keep their numbers ("places"); rank r is worker ``members[r]``.

    Parameters
    ----------
    ranks
        Members at the start.
    spares
        Further workers that wait until `form` includes them.
    wire
        "pipe" or "shm".
    limit
        Seconds that a survivor may take to abandon a failed call before it counts as lost.
    start
        "forkserver" (the default on Linux) or "spawn".
    """

    def __init__(self, ranks=4, spares=0, wire="pipe", limit=10.0, start=None):
        if serving:
            raise pool.nested_ranks("make a team in the notebook")
        ranks, spares = validate.ranks(ranks), validate.whole("spares", spares, 0)
        self.wire = check_recoverable(wire)
        validate.ranks(ranks + spares, "ranks and spares")
        self.calls = self.rings = 0
        self.closed = self._broken = False
        self._limit, self._turn = limit, threading.RLock()
        self.heard = {}  # place -> when it heard in a wait that the last ring was over, in nanoseconds
        self.launcher = Launcher(ranks + spares, check_start(start or pool.START))
        self.members: tuple = ()
        self._group = ProcessGroup(self.launcher, [self.wire], revocable=True)
        self._subgroups: list = []
        self._parent = None
        pool._pools.add(self)
        try:
            self.launcher.start()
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
        """The number of members."""
        return len(self.members)

    def turn(self):
        """Return the lock that reserves the team for one call."""
        return self._turn

    def ready(self, ranks=1):
        """Return the process group. Raises `RankKilled` if a member has died since the last call."""
        self._check_open()
        if self._broken and not self.repair():
            self.form(self.members)
        dead = [number for number, worker in enumerate(self._group.ranks) if not worker.reachable]
        if dead:
            raise RankKilled(f"rank {dead[0]} died between two calls", "the others are alive", rank=dead[0])
        return self._group

    def invalidate(self):
        """Mark the group as broken, after a call that failed or left unread messages."""
        self._broken = True

    def retire_used(self):
        """Do nothing: unlike a `World`, a team serves one program and keeps its processes after running user code."""

    # ---- who is in it --------------------------------------------------------------------------------------------

    @property
    def spares(self):
        """The numbers of the workers that are running but are not members."""
        taken = {*self.members, *self.newcomers}
        return tuple(place for place in self._alive() if place not in taken)

    @property
    def newcomers(self):
        """The numbers of the workers that are still starting."""
        self.launcher.await_startup(0)
        return tuple(sorted(self.launcher.starting))

    def kill(self, place):
        """Kill worker number `place` and wait for it to exit. Safe from any thread."""
        one = self.launcher.workers.get(place)
        if one is not None:
            one.kill(self._limit)

    @_alone
    def dismiss(self, places=None):
        """Stop the workers numbered in `places`, by default all, and wait for them to exit."""
        for place in list(self.launcher.workers) if places is None else places:
            self.launcher.dismiss(place)

    @_alone
    def repair(self, culprit=None):
        """Abort the group's call, wait until every survivor has left it, and return the numbers of the lost workers.

        Parameters
        ----------
        culprit
            The rank that the error names. It is stopped even if it was only slow: a slow rank cannot be told from a
            dead one, and it must not return to a group that has continued without it.
        """
        if culprit is not None and 0 <= culprit < self.size:
            self.dismiss([self.members[culprit]])
        workers = self.launcher.workers
        scope = self.members if self._parent else list(workers)  # spares too, but never the ranks of a sibling
        asked = [place for place in scope if place in workers and place not in self.launcher.starting]
        self.heard, self._group.busy = self._group.revoke(asked, self._limit), False
        self.dismiss([place for place in asked if place not in self.heard or not workers[place].reachable])
        return [place for place in self.members if place not in self.launcher.workers]

    @_alone
    def form(self, places):
        """Connect running workers as the new process group, and return its size.

        Parameters
        ----------
        places
            The numbers of the workers. Rank r is `places[r]`.
        """
        members = tuple(validate.whole("place", place, 0) for place in validate.several("places", places, "workers"))
        if len(set(members)) < len(members) or not set(members) <= self.launcher.workers.keys():
            raise BadInput(f"workers {list(members)} cannot form a group", f"choose from {self._alive()}, each once")
        if self._broken and self._group.busy:  # the survivors may still be waiting in the failed call
            self._group.revoke([place for place in self.members if place in self.launcher.workers], self._limit)
        self._group.configure(members, JOIN_SECONDS)
        self.members, self._broken = members, False
        self.rings += 1
        return len(members)

    @_alone
    def subgroup(self, places):
        """Return a `Team` of some of these workers, with its own links. It fails and is repaired independently.

        Subgroups with no worker in common can run calls at the same time. Closing any of them closes the whole team.

        Parameters
        ----------
        places
            The numbers of the workers, in rank order.
        """
        part = copy.copy(self)
        part._parent, part._turn, part.rings = self, threading.RLock(), 0
        part._group = ProcessGroup(self.launcher, [self.wire], revocable=True)
        self._subgroups.append(part)
        part.form(places)
        return part

    @_alone
    def invite(self):
        """Start a new process for every lost worker. Each becomes a spare once it is running."""
        alive = self._alive()
        self.dismiss([place for place in self.launcher.workers if place not in alive and place not in self.members])
        filled = self.launcher.fill()
        self.members = tuple(place for place in self.members if place not in filled)  # who sat there is gone

    @_alone
    def await_newcomers(self, seconds):
        """Wait at most `seconds` for the processes started by `invite`, and stop those that are not ready."""
        self.launcher.await_startup(seconds)
        self.dismiss(self.newcomers)  # who is not up by now may never be

    def close(self):
        """Stop all processes. A call in progress raises `Closed`. Safe from any thread."""
        if self._parent:
            self._parent.close()
            return
        with held_back():  # a second Ctrl-C would leave half of it open
            for team in (self, *self._subgroups):
                team.closed = True
            self.launcher.kill()
            for part in self._subgroups:
                with part._turn:
                    part._group.release()
            with self._turn:
                self._group.end()
            pool._pools.discard(self)

    def forget(self):
        """In a forked child, drop the parent's ranks without stopping them."""
        self.closed, self._turn = True, threading.RLock()
        self._group.forget()

    # ---- inside --------------------------------------------------------------------------------------------------

    def _check_open(self):
        if self.closed:
            raise Closed("this team is closed", "start a new one")

    def _alive(self):
        return [place for place, one in sorted(self.launcher.workers.items()) if one.reachable]
