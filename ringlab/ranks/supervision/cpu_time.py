"""The scheduler's statistics on a process, from which `_deadline.LoadClock` works out how much of a core it had."""

import os
import sys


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
