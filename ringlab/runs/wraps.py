"""Faults and other wrappers of a run: are they any, and will those that have a place ever act?"""

import inspect
import itertools
from typing import Protocol, runtime_checkable

from ..trace.traits import traits_of
from ..utils import validate
from ..verdicts import BadInput
from ..wires import Wrap
from ..wires.record import SEND
from .outcome import kinds_and_peers


@runtime_checkable
class Placed(Wrap, Protocol):
    """A Wrap that acts on one rank, from some round on: a fault to order."""

    rank: int

    def strikes(self, events):
        """Whether it strikes a rank with these events, as (whether it sends, round) pairs."""


def check_wraps(wraps, ranks):
    """The faults and other wrappers of a run as a tuple; BadInput for what is none, and for ranks that there are not.

    One fault alone will do, and None is none.
    """
    _check_called(wraps)
    wraps = (
        () if wraps is None else (wraps,) if hasattr(wraps, "wrap") else validate.several("wraps", wraps, "faults", 0)
    )
    for one in wraps:
        _check_called(one)
        if getattr(one, "training_only", False):
            raise BadInput(f"{validate.shown(one)} is for training runs", "pass it to rl.training.train as compress=")
        if not callable(getattr(one, "wrap", None)) or isinstance(one, type):
            raise BadInput(
                f"wraps has {validate.shown(one)}, which is not a fault or a compressor",
                "use rl.faults, as in wraps=[rl.faults.crash(1, 2)], or rl.compression, as in [rl.compression.int8()]",
            )
        if isinstance(one, Placed) and one.rank >= ranks:
            raise BadInput(f"{one} would never strike", f"this run has ranks 0 to {ranks - 1}")
    return tuple(wraps)


def _check_called(wrap: object) -> None:
    """Raise BadInput for a function that makes a fault or a compressor, given in place of its result."""
    if not inspect.isfunction(wrap) or hasattr(wrap, "wrap"):
        return
    for package in ("faults", "compression"):
        if str(wrap.__module__).startswith(f"ringlab.{package}."):
            parameters = inspect.signature(wrap).parameters.values()
            needed = [one.name for one in parameters if one.default is one.empty or one.name == "ratio"]
            call = f"rl.{package}.{wrap.__name__}({', '.join(needed)})"
            raise BadInput(f"wraps has the function {wrap.__name__}, not its result", f"call it: wraps=[{call}]")


def check_rounds(wraps, probe):
    """BadInput for a fault that waits for what its rank will never do, where a probe foretells that."""
    for one in _idle(wraps, probe.kinds, probe.starts) if probe else ():
        last = max(probe.starts[one.rank], default=None)
        acts = "sends and receives nothing" if last is None else f"acts in rounds 0 to {last}"
        raise BadInput(f"{one} would never strike", f"in this run rank {one.rank} {acts}")


def never_struck(wraps, probe, programs, virtual=False):
    """Sentences about faults that waited in vain in a run that ended, and that nobody could foretell.

    programs: per rank its events.
    """
    if probe or not wraps:
        return []
    kinds, _ = kinds_and_peers(programs)
    counted = [[int(virtual or kind == SEND) for kind in mine] for mine in kinds]  # as a Clock without a probe counts
    rounds = [[0, *itertools.accumulate(mine)][:-1] for mine in counted]
    return [f"{one} never struck" for one in _idle(wraps, kinds, rounds)]


def _idle(wraps, kinds, rounds):
    """The faults among `wraps` that never strike, given per rank the kinds of its events and their rounds."""
    return [
        one
        for one in wraps
        if isinstance(one, Placed)
        and not one.strikes([(kind == SEND, at) for kind, at in zip(kinds[one.rank], rounds[one.rank], strict=True)])
    ]


def check_compressed(function, wraps, buffers, op, cast):
    """Whether the run compresses; BadInput when its gradients cannot be compressed.

    buffers: per rank its flat array, in the dtype of the sum.  cast: the dtype that was asked for on the wire, or None.
    """
    methods = [one for one in (traits_of(function).function, *wraps) if hasattr(one, "check")]
    if len(methods) > 1:
        raise BadInput("two ways of compressing, one upon the other", "leave out one of them")
    for method in methods:
        method.check(buffers, op, cast, len(buffers))
    return bool(methods)
