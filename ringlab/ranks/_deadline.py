"""Time limits that stretch on a busy machine, so that a slow process is not taken for one that hangs.

This is the only place that allows for load. Every limit that stretches is measured on a `LoadClock`.
"""

import contextlib
import os
import threading
import time
from collections.abc import Callable, Iterable

from .supervision.cpu_time import times_of

AT_MOST = 30  # times its limit is all that a process gets, however little of a core it had
ACTIVE = 0.02  # share of a core above which a process of unknown state counts as wanting one
SAMPLE_SECONDS = 0.25  # between two readings of the scheduler's statistics; a shorter wait never reads them


class LoadClock:
    """Estimates how long the work of some processes would have taken so far on an otherwise idle machine.

    Time in which they ran, slept or were stopped counts, and time in which other programs had the CPU does not. The
    clock is at most `AT_MOST` times slower than the wall clock. The thread that reads it is not one of the workers.
    It starts at `elapsed`: seconds that have passed unobserved, and that count in full.
    """

    def __init__(self, pids: Callable[[], Iterable[int]], elapsed: float = 0.0) -> None:
        self._pids, self._elapsed = pids, elapsed
        self._begin = time.monotonic()
        self._first = self._threads()
        self._latest = dict(self._first)  # also of threads that have ended
        self._seconds = 0.0

    @classmethod
    def of(cls, pid: int, elapsed: float = 0.0) -> "LoadClock":
        """Return the clock of a single process."""
        return cls(lambda: [pid], elapsed)

    def seconds(self) -> float:
        """Return the time that the clock shows. It never decreases."""
        passed, threads = time.monotonic() - self._begin, self._threads()
        self._latest.update(threads)
        ran, waited = [0.0], [0.0]
        for thread, (_, has_run, has_waited) in self._latest.items():
            _, had_run, had_waited = self._first.get(thread, ("S", 0.0, 0.0))
            ran.append(has_run - had_run)
            waited.append(has_waited - had_waited)
        computing = max(*ran, sum(ran) / (os.cpu_count() or 1))
        states = {state for state, _, _ in threads.values()}
        if "?" in states:  # outside Linux, the third figure is the machine's idle time
            counted = computing + max(waited) if sum(ran) > ACTIVE * passed else passed
        elif "R" in states:  # Linux reports a wait for the CPU only when it is over
            counted = computing
        else:
            counted = max(computing, passed - sum(waited))
        self._seconds = max(self._seconds, self._elapsed + min(counted, passed), (self._elapsed + passed) / AT_MOST)
        return self._seconds

    def _threads(self) -> dict[tuple[int, str], tuple[str, float, float]]:
        me = str(threading.get_native_id())
        return {(pid, name): times for pid in self._pids() for name, times in times_of(pid).items() if name != me}


class Deadline:
    """A limit of `seconds` on the `LoadClock` of the processes that `pids` returns. Poll `expired` while waiting.

    For processes that are `importing`, the limit starts again whenever their memory has grown. So a slow disk is no
    failure either. Every deadline expires after `AT_MOST` times its limit.
    """

    def __init__(self, seconds: float, pids: Callable[[], Iterable[int]], importing: bool = False) -> None:
        self._limit, self._pids, self._importing = seconds, pids, importing
        self._interval = min(SAMPLE_SECONDS, seconds / 4)
        self._begin = self._sampled = time.monotonic()
        self._clock: LoadClock | None = None
        self._end = seconds - self._interval  # on that clock, which starts after the first interval
        self._peak_memory: int | None = None
        self._expired = seconds <= 0

    def expired(self) -> bool:
        """Return whether the time is up."""
        now = time.monotonic()
        interval = self._interval
        if self._clock is not None and now - self._begin < self._limit:  # too early to expire, so read rarely
            interval = min(self._limit / 8, self._begin + self._limit - self._sampled)
        if self._expired or now - self._sampled < interval:
            return self._expired
        self._sampled = now
        self._clock = self._clock or LoadClock(self._pids)
        counted = self._clock.seconds()
        if self._importing and now - self._begin > self._limit / 4 and self._has_grown():
            self._end = counted + self._limit
        self._expired = counted >= self._end or now - self._begin > AT_MOST * self._limit
        return self._expired

    def _has_grown(self) -> bool:
        import psutil

        memory = 0
        for pid in self._pids():
            with contextlib.suppress(psutil.Error):
                memory += psutil.Process(pid).memory_info().rss
        peak = memory if self._peak_memory is None else self._peak_memory
        self._peak_memory = max(peak, memory)
        return memory > peak


def process_tree(pid: int) -> list[int]:
    """Return the ids of a process and of all its descendants."""
    import psutil

    try:
        return [pid, *(child.pid for child in psutil.Process(pid).children(recursive=True))]
    except psutil.Error:
        return []
