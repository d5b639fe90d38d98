"""The worlds behind `rl.run` and `rl.launch`: kept warm between calls for the whole notebook."""

import threading
import time

from ..ranks.backend import backend_of
from ..ranks.pool import Pool

IDLE_SECONDS = 120
USUAL = 4  # ranks that the first call will most likely want


class _Elastic(Pool):
    """A world whose next group is as large as the last call wanted. exact: and so is that of the next call."""

    exact = False

    def ready(self, ranks=1):
        """The group for a call on `ranks` ranks."""
        self.size, self.next_size = max(self.size, ranks), ranks
        group = super().ready(ranks)
        if self.exact and group.size != ranks:
            self.invalidate()
            group = super().ready(ranks)
        return group


class _Shared:
    """A world that is there when it is needed, and rests after two minutes. options: of a `Pool`."""

    def __init__(self, **options):
        self._options, self._world, self._janitor = options, None, None
        self.lock = threading.Lock()

    def get(self, ranks):
        """The world; it begins with so many ranks when there is none yet."""
        with self.lock:
            if self._world is None or self._world.closed:
                self._world = _Elastic(ranks, **self._options)
            self._world.size = max(self._world.size, ranks)
            self._world.used = time.monotonic()  # it is about to be, and must not rest before
            if self._janitor is None or not self._janitor.is_alive():  # a forked process has none
                self._janitor = threading.Thread(target=self._let_rest, daemon=True)
                self._janitor.start()
            return self._world

    def _let_rest(self):
        wake = threading.Event()
        while True:
            with self.lock:  # who asks for the world now finds either a watch over it or none
                world = self._world  # after `rl.close`, this is a new one
                if world.rest_when_idle(IDLE_SECONDS):
                    self._janitor = None
                    return
            wake.wait(max(0.1, IDLE_SECONDS - (time.monotonic() - world.used)))


_many, _one = _Shared(), _Shared()
_jobs: dict = {}  # (wire, hosts) -> the _Shared job of a backend that starts its own ranks


def shared_world(ranks, wire="pipe", hosts=None, exact=False):
    """The warm world for calls on `ranks` ranks over a wire; hosts: for an MPI job that is not only on this machine.

    exact: a program may talk to MPI itself, whose world must then be that of the call.
    """
    backend = backend_of(wire)
    found = backend.hosts(hosts, ranks)
    if backend.local:
        return _many.get(max(ranks, USUAL))
    world = _jobs.setdefault((wire, found), _Shared(wire=wire, hosts=found or None)).get(ranks)
    world.exact = exact
    return world


def single_world():
    """The warm world of one process that plays all ranks of a call: a probe, a virtual run, a judged one."""
    return _one.get(1)
