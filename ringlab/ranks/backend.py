"""The interface between the library and a transport.

```text
            caller                                     each rank
starting    hosts, group (only if not `local`)
connecting  link --- descriptors and plain data -----> open --> Wire
buffers     stage --- plain data --------------------> buffer
            collect <-- (only if `in_place`) --------- the result
```
"""

import functools
import importlib
import itertools
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from typing import Any

from numpy.typing import NDArray

from ..utils import validate
from ..verdicts import BadInput
from ..wires import BACKENDS, WIRES, Wire
from ..wires.choice import REAL
from ..wires.segment import Segment
from .interfaces import Group
from .launching.process import pair

Listener = Callable[[Any], None]


@dataclass(frozen=True)
class Links:
    """What connects the ranks of one group.

    Attributes
    ----------
    ends
        For each rank, the sockets or files whose descriptors it receives.
    about
        Plain data that every rank receives.
    shared
        An object that stays in the caller, which calls its `close` when the group ends.
    """

    ends: Sequence[Sequence[Any]] = ()
    about: Any = None
    shared: Any = None


class Backend:
    """A transport: how its ranks start, how they are connected, and how buffers reach them.

    Only `open` must be written. By default the ranks are ringlab's own processes, every two of them get a socket pair,
    and buffers travel over the control sockets. One instance serves all groups of a process, so it keeps no state.

    Attributes
    ----------
    costs
        The costs of a message, for `algorithm="auto"`.
    local
        Whether the ranks are ringlab's own processes, which all local backends share. Otherwise define `group`.
    simulated
        Whether all ranks run in one process, against a simulated clock.
    recoverable
        Whether a waiting rank calls `listen`, so that it can be freed when a peer dies.
    blocking
        Whether a send waits, in `Wire.block`, until the link has taken all of it.
    in_place
        Whether the caller can read a rank's buffer, so that a result that is left there is not sent back.
    carrier
        The name of another backend whose links and wire this one uses.
    execute
        A function `(spec, probe)` that carries out `rl.run`, given its `RunSpec` and its dry run or None. It returns an
        `Outcome`, or any object with `returned`, `programs`, `seconds`, `more` and `logs`. If the run fails, it raises
        a `RinglabError`, as the built-in ones do, or returns it as `Outcome.error`. The error's trace is built from
        `error.left = probe, programs`, or from the outcome's `programs`.
    """

    costs = REAL["pipe"]
    local = True
    simulated = False
    recoverable = False
    blocking = False
    in_place = False
    carrier: str | None = None
    execute: Callable[[Any, Any], Any] | None = None

    def __init__(self, name: str) -> None:
        self.name = name

    def check(self) -> None:
        """Raise `BadInput` if this machine cannot use the transport."""

    def hosts(self, hosts: Any, size: int) -> tuple[Any, ...]:
        """Validate the `hosts=` argument for `size` ranks, and return what `group` takes."""
        if hosts is not None:
            raise BadInput(f"hosts= does not go with wire={self.name!r}", "use wire='mpi', or leave it out")
        return ()

    def group(self, size: int, hosts: tuple[Any, ...]) -> Group:
        """If not `local`: return a group, not yet started, that launches and connects its own ranks."""
        raise NotImplementedError(f"{type(self).__name__} is not local, so it must define group()")

    def link(self, size: int, temporary: ExitStack) -> Links:
        """In the caller: create the links of `size` ranks. `temporary` is closed once the ranks have their ends."""
        ends: list[list[Any]] = [[] for _ in range(size)]
        for both in itertools.combinations(ends, 2):
            for own, end in zip(both, pair(), strict=True):
                own.append(temporary.enter_context(end))
        return Links(ends)

    def open(self, rank: int, size: int, descriptors: Sequence[int], about: Any, listen: Listener | None) -> Wire:
        """On a rank: return its wire, which owns the descriptors from now on.

        Parameters
        ----------
        descriptors, about
            This rank's part of `Links`. By default, a socket to each other rank, in rank order.
        listen
            In a group that can recover from a failure, the way to wait: `listen(descriptor)` returns when that is
            readable, and raises if the caller revokes the group.
        """
        raise NotImplementedError(f"{type(self).__name__} must define open()")

    def segments(self, wire: Any) -> Sequence[Segment]:
        """On a rank: the shared memory of a wire. A process that the rank forks gets a private copy."""
        return ()

    def prepare(self, shared: Any, ranks: int) -> None:
        """In the caller: get ready for a program, which brings no buffers."""

    def stage(self, shared: Any, buffers: Sequence[NDArray[Any]]) -> Sequence[Any]:
        """In the caller: return for each rank the plain data from which `buffer` makes its flat array."""
        return buffers

    def buffer(self, wire: Any, staged: Any, ranks: int) -> Any:
        """On a rank: return the writable array that `stage` has described."""
        return staged

    def collect(self, shared: Any, rank: int, like: NDArray[Any]) -> NDArray[Any]:
        """In the caller, if `in_place`: return a copy of a rank's buffer, which has the size and dtype of `like`."""
        raise NotImplementedError(f"{type(self).__name__} works in place, so it must define collect()")


def backend_of(wire: object) -> Backend:
    """Return the backend for a `wire=` argument: a built-in name, or "module:Class"."""
    if not isinstance(wire, str) or ":" not in wire:
        wire = validate.choice("wire", wire, WIRES)
    return _load(wire)


@functools.cache
def _load(name: str) -> Backend:
    module, _, attribute = BACKENDS.get(name, name).partition(":")
    advice = f'use one of {", ".join(WIRES)}, or "module:Class" for a Backend in a module that can be imported'
    if module == "__main__" or not all(map(str.isidentifier, (*module.split("."), attribute))):
        raise BadInput(f"wire {validate.shown(name)} is not known", advice)
    try:
        kind = getattr(importlib.import_module(module), attribute, None)
    except ModuleNotFoundError as error:
        raise BadInput(f"wire {validate.shown(name)} cannot be loaded: {error}", advice) from None
    if not (isinstance(kind, type) and issubclass(kind, Backend)):
        raise BadInput(f"wire {validate.shown(name)} is not known: {module} has no Backend named {attribute}", advice)
    backend = kind(name)
    backend.check()
    return backend
