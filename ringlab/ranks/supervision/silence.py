"""How long the ranks of a call have shown no sign of life, in time in which they could have shown one."""

import time

from .._deadline import LoadClock

TIMED_FROM = 0.5  # seconds of silence from which on a rank's time on a core is looked at
# seconds before its limit a silent rank is asked where it is: C code or a stop keeps it from answering
ASK_BEFORE = 0.3
LONGEST_LOOK = 0.25  # seconds between two looks that count; a longer pause was not ours


class Watch:
    """The time in which somebody looked. A closed lid or a stopped container stops all of us, and nobody is late."""

    def __init__(self, clock=time.monotonic):
        self._clock, self._last, self.seconds = clock, clock(), 0.0

    def look(self):
        """Count the time since the last look, as far as it can have been spent with looking."""
        now = self._clock()
        self.seconds += min(now - self._last, LONGEST_LOOK)
        self._last = now


class Silence:
    """That of each of `ranks`, the processes of one call in rank order, on the clock of `watch`."""

    def __init__(self, ranks, watch):
        self._ranks, self._watch = ranks, watch
        self._moved = {}  # rank -> (what it had done, when that changed for the last time)
        self._clocks = {}  # rank -> the LoadClock of its silence
        self._asked = set()

    def note(self, states, stuck=()):
        """Take note of who has moved since the last time; `states` and `stuck` as of `monitor.Sight`.

        The end of a wait counts as a move: on a busy machine the rank may not get a core to record it for a while, and
        the time that it spent waiting for another rank is no reason to blame it.
        """
        for rank, process in enumerate(self._ranks):
            done = states[rank].moved, process.channel.moved, states[rank].phase, rank in stuck
            if rank not in self._moved or self._moved[rank][0] != done:
                self._moved[rank] = done, self._watch.seconds
                self._clocks.pop(rank, None)
                self._asked.discard(rank)

    def of(self, rank):
        """Seconds since it moved."""
        return self._watch.seconds - self._moved[rank][1] if rank in self._moved else 0.0

    def latest(self, within):
        """The ranks that moved last, and those that did so at most `within` seconds before."""
        least = min(map(self.of, self._moved))
        return [rank for rank in self._moved if self.of(rank) <= least + within]

    def too_long(self, rank, limit, waits):
        """Whether it has been silent for `limit` seconds in which it could have moved.

        Shortly before, it is asked where it is, unless it `waits`, which its record tells.
        """
        silence, last = self.of(rank), min(ASK_BEFORE, limit / 2)
        untimed = min(TIMED_FROM, limit - last)
        if silence < untimed:
            return False
        if rank not in self._clocks:  # if this look is late, the machine is busy, and the rank had no core either
            self._clocks[rank] = LoadClock.of(self._ranks[rank].process.pid, elapsed=untimed)
        if silence < limit - last:
            return False
        own = self._clocks[rank].seconds()
        if rank not in self._asked and own >= limit - last:
            self._asked.add(rank)
            if not waits:
                self._ranks[rank].ask()
            return False
        return silence > limit and own >= limit
