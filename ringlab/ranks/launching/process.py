"""How the process of one rank starts and ends, and what the kernel holds of it."""

import contextlib
import os
import signal
import socket
import sys
import time
from collections import deque

from ...verdicts import BadInput, StartupFailed
from ...wires.pipe import ready
from .._deadline import Deadline
from ..channel import receive_message
from ..protocol import Environment
from .portable import exit_status

STARTS = ("spawn", "forkserver")
RANK_ENVIRONMENT = {
    "RINGLAB_RANK": "1",  # lets anybody find our processes
    "PYTHONHASHSEED": "0",  # sets of text have one order on all ranks, or the same program would take two ways
    "OMP_NUM_THREADS": "1",  # one BLAS thread per rank: ranks are the parallelism here
    "OPENBLAS_NUM_THREADS": "1",
    "MKL_NUM_THREADS": "1",
    "VECLIB_MAXIMUM_THREADS": "1",
    "NUMEXPR_NUM_THREADS": "1",
}


def folder():
    """Where this process is at work; "/" when that folder has been deleted."""
    try:
        return os.getcwd()
    except OSError:
        return "/"


def here() -> Environment:
    """What a learner's function finds on its ranks of this process as it is now."""
    return {
        "environment": {**os.environ, **RANK_ENVIRONMENT},
        "folder": folder(),
        "path": [os.fspath(entry) for entry in sys.path if isinstance(entry, (str, os.PathLike))],
        "argv": [str(word) for word in sys.argv],
    }


def pair():
    """Two sockets that are connected, and wait, whatever this process has set as the default for its own."""
    ends = socket.socketpair()
    for end in ends:
        end.setblocking(True)
        if sys.platform == "win32":  # loopback TCP, where Nagle's algorithm would hold a payload back after its header
            end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    return ends


def identity(fd):
    """What is behind a descriptor, None when it is closed: another file may have its number by now."""
    if sys.platform == "win32":  # a socket is no file descriptor there
        return None
    try:
        found = os.fstat(fd)
    except OSError:
        return None
    return found.st_dev, found.st_ino


def check_start(start):
    """How ranks start: "forkserver" on Linux, milliseconds each; "spawn" everywhere, a fresh Python for each.

    Never "fork": the kernel has threads, and its copies would hold each other's lines open.
    """
    if start not in STARTS or (start == "forkserver" and sys.platform != "linux"):
        raise BadInput(f"start={start!r} is not a start method", "use 'spawn', or 'forkserver' on Linux")
    if start == "spawn":
        try:
            from multiprocess import resource_tracker  # noqa: F401
        except ImportError as error:
            raise StartupFailed(
                f"this Python cannot start processes: {error}",
                "use the Python of python.org; wire='virtual' needs none",
            ) from None
    return start


@contextlib.contextmanager
def environment():
    """Start processes with our environment, and without the user's main module: a script needs no guard.

    They begin with SIGINT blocked, or a second press of the interrupt button, which goes to the kernel's whole group,
    would end fresh ranks before they can ignore it. The tracker must run by then: starting it unblocks the signal.
    """
    from multiprocess import resource_tracker, spawn

    mask = None
    if os.name != "nt":
        resource_tracker.ensure_running()
        mask = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT})
    vars(sys.modules["__main__"]).setdefault("__spec__", None)  # `multiprocess` reads it, and %reset deletes it
    prepared = spawn.get_preparation_data
    spawn.get_preparation_data = lambda name: {
        key: value for key, value in prepared(name).items() if not key.startswith("init_main")
    }
    before = {key: os.environ.get(key) for key in RANK_ENVIRONMENT}
    os.environ.update(RANK_ENVIRONMENT)
    try:
        yield
    finally:
        spawn.get_preparation_data = prepared
        if mask is not None:
            signal.pthread_sigmask(signal.SIG_SETMASK, mask)
        for key, value in before.items():
            if value is None:
                os.environ.pop(key, None)
            else:
                os.environ[key] = value


class Spawned:
    """A process of `multiprocess`, with an end that is noticed even when its status went to somebody else."""

    def __init__(self, process, lifeline):
        self._process, self._lifeline = process, lifeline  # the process dies when its lifeline closes
        self.pid = process.pid

    @property
    def exitcode(self):
        """Its exit code, or minus the signal that ended it; None while it runs, and when nobody knows."""
        return exit_status(self._process.exitcode)

    @property
    def alive(self):
        """Whether it has not ended yet."""
        try:
            if self._process.exitcode is not None:
                return False
        except ValueError:  # closed, perhaps by another thread
            return False
        if not hasattr(os, "waitid"):
            return True
        try:
            os.waitid(os.P_PID, self.pid, os.WEXITED | os.WNOHANG | os.WNOWAIT)
        except ChildProcessError:  # SIGCHLD is ignored in this process, or somebody else has reaped it
            return False
        return True

    def pids(self):
        """The processes that a wait for this one depends on."""
        return [self.pid]

    def join(self, seconds):
        """Wait at most so long for its end."""
        deadline = Deadline(seconds, self.pids)
        while self.alive and not deadline.expired():
            self._process.join(min(0.1, seconds))

    def kill(self):
        """End it, and with it all that it forked."""
        with contextlib.suppress(OSError, AttributeError, ValueError):
            if self.alive:
                self._process.kill()
                os.killpg(self.pid, signal.SIGKILL)

    def close(self):
        """Let go of it."""
        self._lifeline.close()
        with contextlib.suppress(ValueError):
            self._process.close()

    def forget(self):
        """In a forked process: it is no child of ours, and must not be ended when we end."""
        import multiprocess

        self._lifeline.close()
        multiprocess.process._children.discard(self._process)


class Worker:
    """The kernel's side of one worker: its process (Spawned or Forked) and its lines."""

    def __init__(self, process, channel, life):
        self.process, self.channel, self._life = process, channel, life
        self._line = identity(channel.sock.fileno())
        self._asked = deque()  # when it was asked where it is, and has not been heard yet

    @property
    def alive(self):
        """Whether the process runs (asked of the system, not of a pipe)."""
        return self.process.alive

    @property
    def reachable(self):
        """Whether it can still answer."""
        return self.channel.open and self.alive

    @property
    def intact(self):
        """Whether its line is still the one that was opened for it."""
        return self._line == identity(self.channel.sock.fileno())

    def ask(self):
        """Ask the rank where it is; `where` has the answer."""
        with contextlib.suppress(OSError):
            self._life.setblocking(False)
            self._life.send(b"?")
            self._asked.append(time.monotonic())

    def where(self, seconds=0.3):
        """Stack of the rank as a list of [file, line, function], or None when it cannot answer (stopped, in C code).

        It has `seconds` from when it was last asked; it is asked now when it was not.
        """
        if not self._asked:
            self.ask()
        answer = None
        try:
            while self._asked:
                deadline = Deadline(max(0.05, self._asked[-1] + seconds - time.monotonic()), self.process.pids)
                self._life.settimeout(max(0.01, seconds))
                while not ready([self._life], (), 0.01):
                    if deadline.expired():
                        return None
                answer = receive_message(self._life)
                self._asked.popleft()
        except (OSError, EOFError):
            return None
        return answer

    def kill(self, seconds=0):
        """Kill the process, and with it all that it forked; wait at most so long until it is gone."""
        self.process.kill()
        if seconds:  # its line may be closed by now, and its number another file's
            self.process.join(seconds)

    def end(self, seconds=5.0):
        """Kill, and wait at most so long for the system to have done it; never for the rank's consent."""
        self.kill()
        self._close_lines()
        self.process.join(seconds)
        self.process.close()

    def forget(self):
        """In a forked process: let go of our copies of the lines."""
        self._close_lines()
        self.process.forget()

    def _close_lines(self):
        self.channel.open = False
        self.channel.sock.close()
        self._life.close()
