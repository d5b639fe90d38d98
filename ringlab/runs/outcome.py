"""What the second step of `rl.run` returns: what the ranks did, before it is checked.

A rank's *program* is the list of its sends and receives, in order. They have no rounds or chunks yet.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple, TypeAlias

from ..trace._numbers import Array
from ..trace.provenance import Provenance
from ..verdicts import RinglabError
from ..wires._value_log import Entries
from ..wires.record import SEND, More


class RawEvent(NamedTuple):
    """One send or receive."""

    kind: int  # SEND or RECV
    peer: int
    line: int  # of the source, encoded by `utils/source_locations.py`
    nbytes: int
    start: float  # seconds since the run began
    end: float


# A simulation makes millions of events, so a program stores these fields in plain tuples, which are faster.
Program: TypeAlias = Sequence[tuple[int, int, int, int, float, float]]
Programs: TypeAlias = Sequence[Program]
ValueLog: TypeAlias = bytes | bytearray | Callable[[], Entries]  # see `wires/_value_log.py`


@dataclass(frozen=True)
class Outcome:
    """Each sequence has an item per rank. A run that fails has an outcome too: its error, and what happened before."""

    returned: list[Any]  # flat arrays; empty after an error
    programs: Programs  # the events; empty if an error left no record
    seconds: float  # of the slowest rank
    more: Sequence[More] = ()  # totals of the events for which a rank's record had no room
    logs: Sequence[ValueLog] = ()  # the values that the ranks sent, received and held
    error: RinglabError | None = None
    probe: Provenance | None = None  # the dry run that came before, if there was one

    def check(self) -> "Outcome":
        """Return this outcome, or raise its error with the records that `post_mortem.attach_trace` needs."""
        if self.error is None:
            return self
        if self.programs:
            self.error.left = self.probe, self.programs
            vars(self.error)["_value_logs"] = self.logs
        raise self.error


def to_program(events: Array, begin: int) -> Program:
    """Convert the events of a rank's record, whose times are in nanoseconds. `begin` becomes time zero."""
    return [
        (kind, peer, line, nbytes, (start - begin) / 1e9, (end - begin) / 1e9)
        for kind, peer, line, _, nbytes, start, end in events.tolist()
    ]


def kinds_and_peers(programs: Programs) -> tuple[list[list[int]], list[list[int]]]:
    """Return these two fields by rank and event. They alone determine the rounds."""
    kinds, peers = [], []
    for program in programs:
        kinds.append([kind for kind, _, _, _, _, _ in program])
        peers.append([peer for _, peer, _, _, _, _ in program])
    return kinds, peers


def counted(programs: Programs, more: Sequence[More] = ()) -> tuple[tuple[int, ...], ...]:
    """Return the bytes sent, the bytes received and the messages sent, each by rank. This includes unkept events."""
    if hasattr(programs, "counted"):  # `in_step.Steps` knows without listing its events
        return tuple(programs.counted())
    totals = []
    for program, unkept in zip(programs, more or [More()] * len(programs), strict=True):
        sent, received, messages = unkept.sent, unkept.received, unkept.sends
        for kind, _, _, nbytes, _, _ in program:
            if kind == SEND:
                sent += nbytes
                messages += 1
            else:
                received += nbytes
        totals.append((sent, received, messages))
    return tuple(zip(*totals, strict=True))


def made_the_calls(probe: Provenance, programs: Programs) -> bool:
    """Whether the ranks made the sends and receives that the dry run predicts, as far as they were recorded."""
    for rank, (kinds, peers) in enumerate(zip(*kinds_and_peers(programs))):
        if probe.kinds[rank][: len(kinds)] != kinds or probe.peers[rank][: len(peers)] != peers:
            return False
    return True


def made_every_call(probe: Provenance | None, programs: Programs, more: Sequence[More] = ()) -> bool:
    """Whether there was a dry run, and the ranks followed it to its end."""
    if probe is None or not made_the_calls(probe, programs):
        return False
    counts = [len(program) + unkept.events for program, unkept in zip(programs, more or [More()] * len(programs))]
    return counts == [len(kinds) for kinds in probe.kinds]
