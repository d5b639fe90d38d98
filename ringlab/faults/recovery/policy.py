"""Calls on ranks that may die: each counts on all of them or on none, and then the ring is made again.

    reform     the others close the ring and go on, one fewer
    spare      a rank that was waiting takes the dead one's place
    restart    everybody ends, fresh ranks begin, and what they know comes from a checkpoint

A rank that is killed, leaves or falls silent is lost. An exception is no fault of the machine: the same code would
raise on every rank that is left, so it ends the whole.
"""

import time
from collections import Counter
from typing import NamedTuple

from ...programs.launch import launch
from ...programs.team import Team
from ...utils import validate
from ...utils.wording import plural, ranks_of
from ...verdicts import BadFrame, BadInput, NoResource, RankExited, RankKilled, Stall

POLICIES = ("reform", "spare", "restart")
FAULTS = (RankKilled, RankExited, Stall, BadFrame)
# How often the work may fail at the same place: what fails always is no accident, whoever does it.
MOST, MOST_FUTILE = 20, 3  # the second one where nobody was lost
ROUNDS = 3  # time limits that fresh ranks may take


class Again(Exception):
    """The call did not count on any rank; the ring has been made again, and what it was for must be done again."""


class Entry(NamedTuple):
    """A line of the log: when (seconds since the beginning), at what, what happened.

    ranks: how many there were.  lost: how many of them this cost.
    """

    seconds: float
    at: str
    text: str
    ranks: int
    lost: int = 0


class Log(tuple):
    """Entries. Its text has no times, so that it is the same in every run; `table()` has them."""

    def __repr__(self):
        width = max((len(entry.at) for entry in self), default=0)
        return "\n".join(f"{entry.at:<{width}}  {entry.text}" for entry in self) or "nothing happened"

    def table(self):
        """The text with the seconds since the beginning."""
        return "\n".join(f"{entry.seconds:8.3f} s  {entry.at}: {entry.text}" for entry in self)


class Repair(NamedTuple):
    """One failure that was mended, times in seconds since the beginning.

    lost: how many ranks.  seen: when the verdict was there.  ready: when the new ring stood.  steps: how many were done
    again.  resumed: when the work was again where it had been interrupted; None if it never got so far.
    """

    lost: int
    seen: float
    ready: float
    resumed: float | None = None
    steps: int = 1


class Elastic:
    """A Team under a policy, one of POLICIES; a context manager.

    min_ranks: with fewer it does not go on (1).  spares: ranks that wait, for "spare" (1).  grow: start a fresh rank
    for each that is lost; it joins when `join_newcomers` is called, or when there would be fewer than `min_ranks`.
    timeout: as for `launch`, and how long it waits for ranks that are missing.
    """

    def __init__(
        self, ranks=4, on_failure="reform", min_ranks=None, spares=None, grow=False, timeout=60.0, wire="pipe"
    ):
        self.wanted, self.on_failure = validate.ranks(ranks), validate.choice("on_failure", on_failure, POLICIES)
        self.min_ranks = 1 if min_ranks is None else validate.whole("min_ranks", min_ranks, 1, self.wanted)
        spares = int(on_failure == "spare") if spares is None else validate.whole("spares", spares, 0)
        if spares and on_failure != "spare":
            raise BadInput(f"spares={spares} would never be used", "spares step in with on_failure='spare'")
        self.grow, self.timeout = grow is not None and validate.truth("grow", grow), validate.timeout(timeout)
        self.at, self.log, self.repairs, self._failed = "", [], [], Counter()
        self.doing = ""  # the program that is running, or "repair"
        self.begin = time.monotonic()
        self.team = Team(self.wanted, spares, wire, limit=min(10.0, self.timeout))
        self.knowing: set = set()  # places that have the state; whoever uses this keeps it, here the lost are taken out

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.team.close()

    @property
    def seconds(self):
        """Since the beginning."""
        return time.monotonic() - self.begin

    def note(self, text):
        """A line for the log."""
        self.log.append(Entry(self.seconds, self.at, text, self.team.size))

    def call(self, program, *args):
        """What `program(comm, *args)` returned on each rank. Again when a rank was lost; other verdicts as they are."""
        self.doing = program.__name__
        try:
            returned = launch(program, world=self.team, args=args, timeout=self.timeout, progress=False)
        except FAULTS as error:
            self._mend(error)
            raise Again from error
        return returned

    def join_newcomers(self):
        """Take fresh ranks in, up to as many as there were; whether there were any. Not while a call is under way."""
        missing = self.wanted - self.team.size
        if not self.grow or missing <= 0:
            return False
        self.team.await_newcomers(self.timeout)
        fresh = self.team.spares[:missing]
        if fresh:
            self.team.form([*self.team.members, *fresh])
            self.note(f"{plural(len(fresh), 'fresh rank')} joined: {plural(self.team.size, 'rank')}")
        return bool(fresh)

    def _mend(self, error):
        """Take the ring apart and make the next one."""
        self.doing, seen, before = "repair", self.seconds, self.team.members
        lost = self.team.repair(error.rank if isinstance(error, (Stall, RankExited)) else None)
        self.knowing -= set(lost)
        self._failed[self.at, bool(lost)] += 1
        if self._failed[self.at, True] > MOST or self._failed[self.at, False] > MOST_FUTILE:
            raise error
        said = self._said(error, [before.index(place) for place in lost])
        self.log.append(Entry(seen, self.at, said, len(before), len(lost)))
        if self.on_failure == "restart":
            members = self._fresh(error)
        else:
            members = self._enough(self._left(before, lost), error)
        self.team.form(members)
        self.repairs.append(Repair(len(lost), seen, self.seconds))
        self.note(self._went_on(before, lost, members))

    def _said(self, error, lost):
        if len(lost) > 1:
            return f"{ranks_of(lost)} are lost: {error.lines[0]}"
        return error.lines[0]

    def _left(self, before, lost):
        """Who goes on: the living in their order, and for a dead one a spare, if there is one."""
        spares = list(self.team.spares) if self.on_failure == "spare" else []
        if self.grow:
            self.team.invite()
        found = [(spares.pop(0) if spares else None) if place in lost else place for place in before]
        return [place for place in found if place is not None]

    def _enough(self, members, error):
        """`members`, and fresh ranks when there are too few; NoResource when nobody comes."""
        if len(members) < self.min_ranks and self.grow:
            members = self._filled_up(members, self.min_ranks)
        if len(members) < self.min_ranks:
            raise NoResource(
                f"{plural(len(members), 'rank')} left, and it takes {self.min_ranks} to go on",
                f"the last that was lost: {error.lines[0]}",
                "grow=True starts a fresh rank for each; with checkpoint= the next call goes on where this one was",
            ) from error
        return members

    def _fresh(self, error):
        """All ranks anew."""
        self.team.dismiss()
        self.knowing.clear()
        fresh = self._filled_up([], self.wanted)
        if len(fresh) < self.wanted:
            raise NoResource(f"{len(fresh)} of {self.wanted} fresh ranks are up", "end other programs") from error
        return fresh

    def _filled_up(self, members, wanted):
        """`members` and fresh ranks, `wanted` in all; fewer when they do not come up in time.

        They may die as well, or fall silent, which costs a time limit as for any other rank.
        """
        end = time.monotonic() + ROUNDS * self.timeout
        while True:
            fresh = [place for place in self.team.spares if place not in members]
            if len(members) + len(fresh) >= wanted or time.monotonic() >= end:
                return [*members, *fresh][:wanted]
            self.team.invite()
            self.team.await_newcomers(self.timeout)

    def _went_on(self, before, lost, members):
        if self.on_failure == "restart":
            return f"all ended; {plural(len(members), 'fresh rank')} begin"
        stepped = sum(place in lost or place not in before for place in members)
        if stepped:
            return f"{plural(stepped, 'rank')} stepped in: {_go_on(len(members))}"
        if not lost:
            return f"nobody is lost: {plural(len(members), 'rank')} try again"
        return f"the ring closes: {_go_on(len(members))}"


def _go_on(ranks):
    return "1 rank goes on" if ranks == 1 else f"{ranks} ranks go on"
