"""Give each simulated rank its own copy of a user's code and variables, as a process of its own would have.

Loading the code once for each rank gives it its own globals. All copies have the same classes, which `isinstance` and
`pickle` rely on, so their attributes are exchanged whenever another rank takes its turn.
"""

import contextlib
import contextvars
from collections.abc import Iterator
from typing import TypeVar

from ..ranks.serialization import arrivals
from ..ranks.serialization.shipping import packed
from ..trace.source import is_builtin
from ..wires.virtual.wire import VirtualWire

Code = TypeVar("Code")
Attributes = dict[str, object]


class _Classes:
    """The attributes that each rank sees in the user's classes."""

    def __init__(self) -> None:
        self.rank = 0
        self.loaded: dict[type, Attributes] = {}  # as they arrived; a graded answer loads its own during the run
        self._kept: dict[tuple[int, type], Attributes] = {}

    def switch(self, rank: int) -> None:
        """Put the running rank's attributes aside, and install those of `rank`."""
        for cls, initial in self.loaded.items():
            old = self._kept[self.rank, cls] = vars(cls).copy()
            new = self._kept.get((rank, cls), initial)
            for name in old.keys() - new.keys():
                type.__delattr__(cls, name)
            for name, value in new.items():
                if name not in old or old[name] is not value:
                    type.__setattr__(cls, name, value)
        self.rank = rank


_running: contextvars.ContextVar[_Classes | None] = contextvars.ContextVar("running", default=None)


def simulated_rank() -> int | None:
    """Return the simulated rank whose copy is running, or None on a real process."""
    classes = _running.get()
    return None if classes is None else classes.rank


@contextlib.contextmanager
def rank_copies(wire: VirtualWire, code: Code) -> Iterator[list[Code]]:
    """Yield a copy of `code` for each rank. While `wire` runs in this block, no rank sees what another changes."""
    if is_builtin(code):
        yield [code] * wire.ranks
        return
    classes, watch = _Classes(), wire.on_switch

    def on_switch(rank: int) -> None:
        classes.switch(rank)
        if watch is not None:
            watch(rank)

    wire.on_switch = on_switch
    tokens = _running.set(classes), arrivals.new_classes.set(classes.loaded)
    try:
        yield load_copies(code, wire.ranks, classes)
    finally:
        _running.reset(tokens[0])
        arrivals.new_classes.reset(tokens[1])


def load_copies(code: Code, ranks: int, classes: _Classes) -> list[Code]:
    """Pack `code`, and load it once for each rank. Either step may run the file of a user's module."""
    data = packed(code)
    copies = []
    for rank in range(ranks):
        classes.switch(rank)
        copies.append(arrivals.load(data))
    return copies
