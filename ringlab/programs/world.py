"""`rl.World`: ranks of one's own, for many calls."""

from ..ranks.pool import Pool
from ..runs.run import run
from ..utils.entry_point import door
from .launch import launch


class World(Pool):
    """A pool of worker processes whose lifetime you control. Use it as a context manager, or call `close`.

    It runs one call at a time, so a second thread waits. Once it is closed, calls raise `Closed`.

    Parameters
    ----------
    ranks
        The number of processes.
    wire
        The default transport for `run` and `launch`.
    start
        "forkserver" (the default on Linux) or "spawn".
    hosts
        For wire="mpi", a hostfile or a list of hosts.
    """

    @door
    def __init__(self, ranks=4, wire="pipe", start=None, hosts=None):
        super().__init__(ranks, wire, start, hosts)

    def run(self, algorithm, inputs=None, **options):
        """`rl.run` on this world's ranks."""
        options.setdefault("ranks", self.size)
        options.setdefault("wire", self.wire)
        return run(algorithm, inputs, world=self, **options)

    def launch(self, program, args=(), **options):
        """`rl.launch` on this world's ranks."""
        options.setdefault("ranks", self.size)
        options.setdefault("wire", self.wire)
        return launch(program, args=args, world=self, **options)
