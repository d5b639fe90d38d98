"""For tests about processes: which are alive, found by a mark in their environment."""

import contextlib
import gc
import glob
import os
import shlex
import shutil
import subprocess
import sys
import textwrap
import threading
import time

import psutil
import pytest

import ringlab as rl


def alive(mark):
    """Pids of the processes (trackers included) whose environment holds `mark`, "NAME=value"."""
    found = []
    for pid in filter(str.isdigit, os.listdir("/proc")):
        try:
            with open(f"/proc/{pid}/environ", "rb") as file:
                if mark.encode() in file.read().split(b"\0"):
                    found.append(int(pid))
        except OSError:
            continue
    return found


def left_after(mark, seconds=10.0):
    """The pids that are still alive `seconds` after now; returns at once when there are none."""
    end, wake = time.monotonic() + seconds, threading.Event()
    while (found := alive(mark)) and time.monotonic() < end:
        wake.wait(0.02)
    return found


def survivors(processes, seconds=10.0):
    """Wait up to `seconds` for these psutil processes to exit, and return those still running. Zombies have exited."""
    _, remaining = psutil.wait_procs(processes, timeout=seconds)
    running = []
    for process in remaining:
        with contextlib.suppress(psutil.NoSuchProcess):
            if process.status() != psutil.STATUS_ZOMBIE:
                running.append(process)
    return running


def wait_for_more_than(count, mark, seconds=60.0):
    """Return when more than `count` processes hold `mark`."""
    end, wake = time.monotonic() + seconds, threading.Event()
    while len(alive(mark)) <= count:
        assert time.monotonic() < end, f"no more than {count} processes with {mark} in {seconds:g} s"
        wake.wait(0.02)


def segments(*pids):
    """The names in /dev/shm of the shared memory that these kernels made."""
    return {name for name in os.listdir("/dev/shm") if name.startswith(tuple(f"ringlab_{pid}_" for pid in pids))}


@contextlib.contextmanager
def nothing_left_in_shared_memory(seconds=30.0):
    """Fail if a new file stays in /dev/shm that no process has mapped. Tests in other workers make files there too."""

    def files():
        return {path for path in glob.glob("/dev/shm/*") if not path.startswith(("/dev/shm/ringlab", "/dev/shm/sem."))}

    def abandoned():
        found = files() - before
        for maps in glob.glob("/proc/[0-9]*/maps") if found else ():
            with contextlib.suppress(OSError), open(maps, errors="replace") as file:
                found -= set(file.read().split())
        return found

    before = files()
    yield
    end, wake = time.monotonic() + seconds, threading.Event()
    while (left := abandoned()) and time.monotonic() < end:
        wake.wait(0.05)
    assert not left, f"left in shared memory: {sorted(left)}"


def listeners():
    """The inodes of listening TCP, UDP and Unix sockets on this machine."""
    found = set()
    for table in ("tcp", "tcp6", "udp", "udp6"):
        with open(f"/proc/net/{table}") as file:
            for line in list(file)[1:]:
                fields = line.split()
                if fields[3] == "0A" or table.startswith("udp"):
                    found.add((table, fields[9]))
    with open("/proc/net/unix") as file:
        for line in list(file)[1:]:
            fields = line.split()
            if int(fields[3], 16) & 0x10000:  # listening
                found.add(("unix", fields[6]))
    return found


def sockets_of(pids):
    """The inodes of the sockets that these processes hold."""
    found = set()
    for pid in pids:
        try:
            for fd in os.listdir(f"/proc/{pid}/fd"):
                target = os.readlink(f"/proc/{pid}/fd/{fd}")
                if target.startswith("socket:["):
                    found.add(target[8:-1])
        except OSError:
            continue
    return found


def forget_other_tests():
    """End what they left in this process, before its open files are counted: worlds, threads, and garbage."""
    gc.collect()  # a world that nobody holds ends in a thread
    rl.close()
    for thread in threading.enumerate():
        if thread.name in ("ringlab end", "ringlab starter"):
            thread.join(60)
    gc.collect()


def in_a_small_container(code, megabytes):
    """What `code` prints where /dev/shm has so little room; skips where we may not mount one."""
    if shutil.which("unshare") is None:
        pytest.skip("no unshare here")
    python = f"exec {shlex.quote(sys.executable)} -c '{textwrap.dedent(code)}'"
    mount = f"mount -t tmpfs -o size={megabytes}m tmpfs /dev/shm && {python}"
    done = subprocess.run(["unshare", "--mount", "sh", "-c", mount], capture_output=True, text=True, timeout=120)
    if "unshare failed" in done.stderr or "permission denied" in done.stderr:
        pytest.skip("this user may not mount a small /dev/shm")
    assert done.stderr == ""
    return done.stdout.splitlines()
