"""The failure policy that replaces all ranks.

When a call fails, or ran code that could have changed its ranks, the next group starts in the background while the
caller reads the answer. No message, buffer, patch or timer of one call can reach the next.
"""

import atexit
import contextlib
import os
import sys
import threading
import time
import traceback
import weakref

from ..utils import validate
from ..verdicts import BadInput, Closed, NoResource
from ..verdicts._reasons import NESTED_RANKS, with_reason
from .backend import backend_of
from .launching.forked import close_server, forget_server
from .launching.launcher import Launcher
from .launching.process import check_start
from .process_group import ProcessGroup
from .progress import EVERY, _Waiting
from .worker import serving, traces_left

CLOSE_SECONDS = 10  # at most this long `close` waits for a call that it has ended, and `kill` for a rank
START = "forkserver" if sys.platform == "linux" else "spawn"  # how ranks start where nobody says how
_pools: weakref.WeakSet = weakref.WeakSet()  # every world that is open, for the end of the kernel
_abandoned: list = []  # groups whose descriptors were reused: even collecting them would close somebody else's files


def nested_ranks(advice: str) -> BadInput:
    """The error for code on a rank that starts ranks. A file that does so while it is loaded needs a guard instead."""
    error = BadInput("ranks cannot start ranks", advice)
    for frame, _ in traceback.walk_stack(None):
        code, module = frame.f_code, frame.f_globals.get("__name__")
        if code.co_name == "<module>" and code.co_filename.endswith(".py") and module != "__main__":
            place = f"line {frame.f_lineno} of {os.path.basename(code.co_filename)}"
            error = BadInput(f'every rank runs {place}, so put it under `if __name__ == "__main__":`')
            break
    return with_reason(error, NESTED_RANKS)


class Pool:
    """`ranks` processes, ready for the calls of `supervise`; a context manager.

    `programs.world.World` is its public face. One call at a time: a second thread waits. `close` ends the ranks; a call
    after that raises Closed, and so does one that is under way.
    """

    closed = False

    def __init__(self, ranks=4, wire="pipe", start=None, hosts=None):
        if serving:
            raise nested_ranks("use comm.allreduce here, and rl.run in the notebook")
        self.size, self._backend = validate.ranks(ranks), backend_of(wire)
        self.wire = self._backend.name
        self.next_size = self.size  # of the group that starts next
        self._how = check_start(start or START)
        self.hosts = self._backend.hosts(hosts, self.size)
        self._turn, self._owner = threading.Lock(), None  # the thread whose call is on
        self._keeper = None  # the thread whose calls are all about the same code
        self._group, self._starter, self._served = None, None, None  # served: the group of the last call
        self._retired = []  # groups that have still to be ended
        self.used = time.monotonic()
        self.calls = 0
        _pools.add(self)
        self._start_in_background()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def __del__(self):
        """End the ranks of a world that nobody holds any more, somewhere else: this may come at any moment."""
        if "_retired" not in vars(self):  # it was never one
            return
        left = [self._group, *self._retired]
        if self._starter is not None or any(left):
            with contextlib.suppress(RuntimeError):  # the kernel ends, and all ranks with it
                threading.Thread(target=_end, args=(self._starter, left), daemon=True, name="ringlab end").start()

    def __repr__(self):
        return f"World(ranks={self.size}, wire={self.wire!r})"

    @contextlib.contextmanager
    def turn(self):
        """Reserve the world for one call; other threads wait. Raises `Closed` if this thread is already in a call."""
        if self._owner == threading.get_ident():
            raise Closed(
                "this call came in the middle of another one",
                "a signal handler or callback cannot use the ranks that it interrupts: take a note, and call later",
            )
        with self._turn:
            self._owner = threading.get_ident()
            try:
                yield
            finally:
                self._owner = None
                self.used = time.monotonic()

    @property
    def idle(self):
        """Whether no call is in progress."""
        return self._owner is None

    @property
    def clock_error(self):
        """Seconds by which the clocks of the last call's ranks may disagree: 0 on one machine."""
        return self._served.clock_error if self._served is not None else 0.0

    def ready(self, ranks=1):
        """Return a running process group for a call on `ranks` ranks, restarted if a rank died or is not reusable."""
        while not self.closed:
            if self._group is None:
                self._await_start()
                continue
            group = self._group
            clean = not group.used or self._keeper == threading.get_ident()
            if group.size >= ranks and group.usable and clean and not traces_left.edited(group.modules):
                self._served = group
                return group
            self.invalidate()
        raise Closed("this world is closed", "make a new one, or use rl.run, which keeps its own")

    @contextlib.contextmanager
    def keeping(self):
        """Let this thread's calls in a `with` block reuse the same processes, because they run the same user code."""
        before, self._keeper = self._keeper, threading.get_ident()
        try:
            yield
        finally:
            self._keeper = before
            with self.turn():
                if before is None and self._group is not None and self._group.used:
                    self.invalidate()

    def retire_used(self):
        """Give the next call fresh processes, after a call whose code could have changed their state."""
        self._group.used = True
        if self._keeper != self._owner:
            self.invalidate()

    def kill(self, rank):
        """Kill one rank and wait for it to exit. A call in progress raises `RankKilled`. Safe from any thread."""
        rank = validate.whole("rank", rank, 0, self.size - 1)
        group = self._group
        for one in group.ranks[rank : rank + 1] if group is not None else ():
            one.kill(CLOSE_SECONDS)

    def replace(self):
        """Replace all ranks with fresh processes. A call in progress raises `RankKilled`. Safe from any thread."""
        if (group := self._group) is not None:
            group.kill()
        with self.turn():
            self.invalidate()

    def invalidate(self):
        """Kill all ranks and start new ones in the background. A launcher's job restarts only when it is needed."""
        self._retire()
        if self.closed or not self._backend.local:
            self._rest()
        else:
            self._start_in_background()

    def _rest(self):
        self._retire()
        if self._starter is not None:
            self._starter.group.cancelled = True
            self._starter.await_end()
            self._retired.append(self._starter.group)
            self._starter = None
        self._end_retired()

    def rest_when_idle(self, seconds):
        """Stop the ranks if they have been idle for `seconds`. Return whether it is now stopped or closed."""
        if time.monotonic() - self.used < seconds or not self._turn.acquire(blocking=False):
            return self.closed
        try:
            self._rest()
        finally:
            self._turn.release()
        return True

    def close(self):
        """Stop the ranks for good. A call in progress raises `Closed`. Closing twice is harmless."""
        self.closed = True
        group, starter = self._group, self._starter
        if starter is not None:
            starter.group.cancelled = True
        if group is not None:
            group.kill()
        if self._owner != threading.get_ident() and self._turn.acquire(timeout=CLOSE_SECONDS):
            try:  # else a call of this very thread was interrupted, and does this when it goes on
                self._rest()
            finally:
                self._turn.release()
        _pools.discard(self)

    def forget(self):
        """In a forked child, drop the parent's ranks without stopping them. The child then starts its own."""
        for group in (self._group, self._starter and self._starter.group, *self._retired):
            if group is not None:
                group.forget()
        self._turn, self._owner = threading.Lock(), None
        self._group, self._starter, self._retired = None, None, []

    def _retire(self):
        """The ranks serve no more calls. An interrupt may come between any two of these lines."""
        group = self._group
        if group is not None:
            group.retired = True
            (self._retired if group.intact else _abandoned).append(group)
            self._group = None
            group.kill()

    def _end_retired(self):
        while self._retired:
            self._retired[-1].end()
            self._retired.pop()

    def _start_in_background(self):
        """Begin to start a group, when those before it are gone; `ready` waits for it."""
        before, group = self._starter, self._new_group()

        def work():
            if before is not None:  # somebody pressed interrupt again and again
                before.await_end()
                self._retired.append(before.group)
            self._end_retired()
            group.start()

        self._starter = _Starter(work, group)
        self._starter.begin()

    def _new_group(self):
        if not self._backend.local:
            return self._backend.group(self.next_size, self.hosts)
        likely = self._served.wires_used if self._served is not None else ()  # connected now, off the next call's time
        return ProcessGroup(Launcher(self.next_size, self._how), {self.wire, *likely})

    def _await_start(self):
        old_news = self._starter is not None and (self._starter.ended or self._starter.group.cancelled)
        if self._starter is None:
            self._start_in_background()
        starter = self._starter
        try:
            starter.await_end()
        except KeyboardInterrupt:
            if not self._backend.local:  # a launcher's job would stay in the queue, or hold other hosts
                self._rest()
            raise
        if starter.error is None:
            self._group = starter.group
        self._starter = None
        if starter.error is not None and not old_news and not self.closed:
            raise starter.error  # old news may be true no more: then `ready` tries again


class _Starter(threading.Thread):
    """A thread that starts a group, and its end, which one can await and be interrupted."""

    def __init__(self, work, group):
        super().__init__(daemon=True, name="ringlab starter")
        self._work, self._ended = work, threading.Event()
        self.group, self.error = group, None

    def begin(self):
        """Start it; NoResource when the system lets no more threads start."""
        try:
            self.start()
        except RuntimeError as error:
            raise NoResource(f"no ranks can be started: {error}", "end other programs, or raise `ulimit -u`") from None

    def run(self):
        """Do it."""
        try:
            self._work()
        except Exception as error:
            self.error = error
            self.group.end()
        finally:
            self._work = None  # it refers to the starter before this one, and so to all earlier groups
            self._ended.set()

    @property
    def ended(self):
        """Whether it is done, well or not."""
        return self._ended.is_set()

    def await_end(self):
        """Return when it is done."""
        if self.ident is None:  # an interrupt came just before its start
            self.begin()
        told = False
        with _Waiting("the ranks to start") as notice:
            while not self._ended.wait(EVERY):
                notice.tick()
                if not told and not self.group.cancelled and (reason := self.group.pending):
                    print(f"ringlab: the job is pending ({reason})", file=sys.stderr, flush=True)
                    told = True


def _end(starter, groups):
    if starter is not None:
        starter.group.cancelled = True
        starter.await_end()
        groups = [*groups, starter.group]
    for group in groups:
        if group is not None:
            group.end()


def close():
    """Stop the worker processes of all worlds. The next call starts new ones."""
    for pool in list(_pools):
        pool.close()
    close_server(unless=lambda: any(_pools))  # another thread may be starting ranks by now


def _forget():
    forget_server()
    for pool in list(_pools):
        pool.forget()


atexit.register(close)
if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_forget)
