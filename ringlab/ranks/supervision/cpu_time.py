"""Whether a process that shows no sign of life had the processor at all.

On a busy machine a healthy rank may wait for a core for longer than its time limit. It is not to be blamed for that:
only the time counts in which it could have acted.
"""

import os
import sys
import time

AT_MOST = 30  # times its limit is all that a process gets, however little of a core it had
ACTIVE = 0.02  # share of a core above which a process of unknown state counts as wanting one


def times_of(pid):
    """{thread: (state letter, seconds on a core, seconds of waiting for one)} of a process; empty if not told.

    Every thread counts: a rank may sleep while the thread that writes its messages waits for a core.
    """
    if sys.platform != "linux":
        return _estimated_times(pid)
    try:
        threads = os.listdir(f"/proc/{pid}/task")
    except OSError:
        return {}
    found = {}
    for thread in threads:
        try:
            with open(f"/proc/{pid}/task/{thread}/schedstat") as file:
                ran, waited, _ = map(int, file.read().split())
            with open(f"/proc/{pid}/task/{thread}/stat") as file:
                state = file.read().rpartition(")")[2].split()[0]
        except (OSError, ValueError, IndexError):
            continue  # it has ended, or the system does not tell
        found[thread] = (state, ran / 1e9, waited / 1e9)
    return found


def _estimated_times(pid):
    """Without Linux's scheduler statistics: state "?", the process's CPU seconds, the idle seconds of all cores."""
    import psutil

    try:
        return {"all": ("?", sum(psutil.Process(pid).cpu_times()[:2]), psutil.cpu_times().idle)}
    except (psutil.Error, OSError):
        return {}


class Pulse:
    """Looks at process `pid` from now on."""

    def __init__(self, pid, clock=time.monotonic, times=times_of):
        self._pid, self._clock, self._times = pid, clock, times
        self._begin, self._first = clock(), times(pid)

    def own_seconds(self):
        """Since the beginning, the seconds in which it could have acted: each of its threads ran, slept or was stopped.

        A thread that wants to run, state R, has only what it ran: the system counts a wait for a core when it ends.
        """
        passed, now = self._clock() - self._begin, self._times(self._pid)
        own = passed
        for thread, (state, ran, waited) in now.items():
            _, ran_before, waited_before = self._first.get(thread, ("S", 0.0, 0.0))
            ran, waited = ran - ran_before, waited - waited_before
            if state != "?":
                own = min(own, ran if state == "R" else passed - waited)
            elif ran > ACTIVE * passed:  # it is computing, and could have had the idle time too
                own = min(own, ran + waited)
        return max(0.0, own)
