"""A fork server of our own: a clean process that starts ranks by forking itself, within milliseconds.

Ranks that ran code which could have changed them are never used again, so fresh ones must be cheap. The server has
imported all that ranks need, has one thread, opens no listening socket and never runs a learner's code. It is the
parent of all ranks: it knows how each ended, and ends them, and whatever they started, when the kernel is gone, however
busy they are and whatever signals they ignore. Each rank is a `multiprocess.Process` of the fork context; that
library's own fork server is not used because it listens on a socket.
"""

import contextlib
import functools
import gc
import importlib
import json
import os
import select
import signal
import socket
import sys
import time

from . import FATE, HEAD, libraries

MOST_LINES = 4  # descriptors that come with a request
LOOK = 0.5  # seconds between two looks whether the kernel is still there
GRACE = 1.0  # seconds that processes whose rank has ended get to tidy up by themselves
SET_DEATH_SIGNAL, SET_SUBREAPER = 1, 36  # for prctl


# What ranks may need as well: they are fresh for each learner's call, and would import it again and again. By name
# only, since most of it stands above this room: without it a rank works, and imports what its call brings along.
ALSO = (
    *("cloudpickle", "greenlet", "multiprocess.popen_fork", "numpy.random", "resource"),
    "ml_dtypes",  # 9 MB, which each rank that meets bf16 would otherwise hold for itself
    *("ringlab.runs.probe", "ringlab.runs.sandbox", "ringlab.programs.simulation"),
)
# likewise, but the first call need not wait
WHEN_IDLE = (
    "ringlab.classroom.exercises.mean",
    "ringlab.classroom.exercises.pipes",
    "ringlab.classroom.exercises.training_loop",
    "ringlab.classroom.checker.failing_case",
    "ringlab.training.loop",
)


def main():
    """The server process; `forked.Server` starts it."""
    line, errors, kernel = map(int, sys.argv[1:4])
    from ..worker import pristine, rank  # noqa: F401

    libraries.load(libraries.ON_RANKS)
    pristine.remember()
    _import(ALSO)
    os.dup2(errors, 2)
    serve(socket.socket(fileno=line), kernel)
    os._exit(0)  # nothing here is worth a tidy end


@functools.cache
def _import(names: tuple[str, ...]) -> None:
    for name in names:
        with contextlib.suppress(Exception):  # who needs it will hear
            importlib.import_module(name)
    gc.freeze()


def serve(line, kernel):
    """Start ranks, tell how they end, and end them all when the kernel (its pid) is gone."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    woken, wake = socket.socketpair()
    for end in (woken, wake):
        end.setblocking(False)
    signal.signal(signal.SIGCHLD, lambda *_: None)
    signal.set_wakeup_fd(wake.fileno(), warn_on_full_buffer=False)
    call_system(SET_SUBREAPER, 1)
    family = Family()
    gc.freeze()  # a collection in a rank would copy every page of what we share
    gc.enable()
    waiter = select.poll()
    for end in (line, woken):
        waiter.register(end, select.POLLIN)
    while os.getppid() == kernel:
        found = dict(waiter.poll(LOOK * 1000))
        if not found:
            _import(WHEN_IDLE)
        for fd in found:
            if fd == woken.fileno():
                with contextlib.suppress(BlockingIOError):
                    woken.recv(4096)
            elif not _answer(line, family, (line, woken, wake)):
                family.end()
                return
        if list(found) != [line.fileno()]:  # between two forks, every page that we touch has to be copied
            family.look()
    family.end()


def _answer(line, family, ours):
    """Do what the kernel asks for next; False when it has closed the line."""
    head, lines, _, _ = socket.recv_fds(line, HEAD.size, MOST_LINES)
    if len(head) < HEAD.size:
        return False
    (size,), text = HEAD.unpack(head), b""
    while len(text) < size:
        part = line.recv(size - len(text))
        if not part:
            return False
        text += part
    request = json.loads(text)
    if "kill" in request:
        family.kill(request["kill"])
        return True
    if "preload" in request:
        gc.disable()  # a collection would only walk what is being imported
        libraries.load(request["preload"])
        gc.freeze()
        gc.enable()
        for done in lines:
            _tell(done, 0)
            os.close(done)
        return True
    if "load" in request:
        with contextlib.suppress(OSError):  # no process to spare: ranks import for themselves
            family.try_out(request["load"])
        return True
    told, *lines = lines
    family.start(told, _become_a_rank, request, lines, [told, *family.told()], ours)
    for fd in lines:
        os.close(fd)
    return True


def _become_a_rank(about, lines, not_ours, sockets):
    """In the forked process: be a rank until the end."""
    from ..worker import rank

    call_system(SET_DEATH_SIGNAL, signal.SIGKILL)
    signal.set_wakeup_fd(-1)
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    for fd in (*not_ours, *(end.detach() for end in sockets)):
        os.close(fd)
    rank.forked(about, *lines)


def _tell(told, number):
    with contextlib.suppress(OSError):  # the kernel may have lost interest
        os.write(told, FATE.pack(number))


@functools.cache
def _c_library():
    import ctypes

    return ctypes.CDLL(None)


def call_system(option, value):
    """`prctl`, which Python does not have."""
    _c_library().prctl(option, value, 0, 0, 0)


class Family:
    """The processes below the server: ranks, and what ranks have started and left behind."""

    def __init__(self):
        self._told = {}  # pid of a rank -> (its Process, where the kernel hears of its end)
        self._trials = {}  # pid of a process that tries out libraries -> their names
        self._strays = {}  # pid of another process -> when it was first seen without its rank

    def told(self):
        """The descriptors to the kernel."""
        return [told for _, told in self._told.values()]

    def start(self, told, target, *args):
        """Fork a rank, and write its pid, or minus the error number, to the descriptor `told`."""
        import multiprocess

        process = multiprocess.get_context("fork").Process(target=target, args=args)
        try:
            process.start()
        except OSError as error:
            _tell(told, -error.errno)
            os.close(told)
        else:
            _tell(told, process.pid)
            process._popen.close()  # its sentinel pipes, which every later rank would inherit; SIGCHLD wakes us
            self._told[process.pid] = process, told

    def try_out(self, names):
        """Load libraries, once a process of its own has shown that this starts no threads."""
        pid = os.fork()
        if pid == 0:
            call_system(SET_DEATH_SIGNAL, signal.SIGKILL)
            libraries.try_out(names)
        self._trials[pid] = names

    def kill(self, pid):
        """End a rank and its group."""
        if pid in self._told:  # its number is not free for others before we have reaped it
            for end in (os.kill, os.killpg):
                with contextlib.suppress(OSError):
                    end(pid, signal.SIGKILL)

    def look(self):
        """Reap who has ended, and tell; end what ended ranks have left behind."""
        self._reap()
        now = time.monotonic()
        left = [pid for pid in _children() if pid not in self._told and pid not in self._trials]
        self._strays = {pid: self._strays.get(pid, now) for pid in left}
        for pid, since in self._strays.items():
            if now - since > GRACE:
                with contextlib.suppress(OSError):
                    os.kill(pid, signal.SIGKILL)

    def end(self):
        """End everybody; what they had started gets its grace."""
        for pid in list(self._told):
            self.kill(pid)
        end = time.monotonic() + 4 * GRACE
        while time.monotonic() < end:
            self.look()
            if not self._told and not self._strays:
                return
            time.sleep(0.02)

    def _reap(self):
        for pid in [pid for pid, (process, _) in self._told.items() if process.exitcode is not None]:
            process, told = self._told.pop(pid)
            _tell(told, process.exitcode)
            os.close(told)
            process.close()
        with contextlib.suppress(ChildProcessError):  # look first: a rank's status belongs to its Process
            while (one := os.waitid(os.P_ALL, 0, os.WEXITED | os.WNOHANG | os.WNOWAIT)) and one[0] not in self._told:
                pid, status = os.waitpid(one.si_pid, 0)
                if (names := self._trials.pop(pid, None)) and status == 0:
                    libraries.load(names)
                    gc.freeze()


def _children():
    """Pids of this process's children, where the system tells."""
    try:
        with open(f"/proc/self/task/{os.getpid()}/children") as file:
            return [int(pid) for pid in file.read().split()]
    except OSError:
        return []
