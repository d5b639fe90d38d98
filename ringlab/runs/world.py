"""`rl.World`: ranks of one's own, for many calls."""

from ..ranks.pool import Pool
from ..verdicts.compat import WorldAliases
from .launch import launch
from .run import run


class World(Pool, WorldAliases):
    """`ranks` processes, ready for calls; a context manager.

    `run` and `launch` are as `rl.run` and `rl.launch`, on this world's ranks. One call at a time: a second thread
    waits. `close` ends the ranks; a call after that raises Closed, and so does one that is under way.  hosts: for
    wire="mpi", where the ranks are, as for `rl.run`.
    """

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
