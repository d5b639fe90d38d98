"""The trace of a large simulated ring, whose events are made only when something asks for them.

A ring of 4,096 ranks has 67 million events. But in round k every rank sends to the next rank and then receives from the
one before, so its events at places 2k and 2k + 1 make up that round. The totals, one round and one rank can therefore
be read without the rest.
"""

import functools
from collections.abc import Iterator, Sequence
from typing import Any, overload

from ..ranks.progress import with_progress
from ..trace._memory import RING_EVENT_BYTES, need_memory
from ..trace._messages import Message, MessageIndex, Row, Totals
from ..trace.events import Event
from ..trace.trace import Trace
from ..utils import source_locations
from ..wires.record import RECV, SEND
from ._rank_log import Logs
from ._recorded import Recorded
from .in_step import Steps
from .outcome import counted
from .probe import MAX_RANKS
from .recording import KINDS, TraceInfo

Entry = tuple[Any, ...]  # (kind, peer, line, nbytes, start, end)
Programs = Steps | Sequence[Sequence[Entry]]


def is_large_ring(programs: Programs) -> bool:
    """Whether there are too many ranks for a dry run, and they take turns to send and receive round a ring."""
    ranks = len(programs)
    if ranks <= MAX_RANKS:
        return False
    if isinstance(programs, Steps):
        return True
    length = len(programs[0])
    if not length or length % 2:
        return False
    for rank, program in enumerate(programs):
        if len(program) != length:
            return False
        if {entry[:2] for entry in program[0::2]} != {(SEND, (rank + 1) % ranks)}:
            return False
        if {entry[:2] for entry in program[1::2]} != {(RECV, (rank - 1) % ranks)}:
            return False
    return True


class _Events:
    """Makes events from the entries that the simulator recorded."""

    def __init__(self, programs: Programs, logs: Logs | None) -> None:
        self.programs, self.length = programs, len(programs[0])
        self.recorded = logs and Recorded(logs, None, [], programs, len(programs))
        self._with_values = logs.plan.ranks if logs else 0
        self._lines: dict[int, int] = {}

    def at(self, rank: int, place: int) -> Event:
        if isinstance(self.programs, Steps):
            return self._made(rank, place, self.programs.entry(rank, place))
        return self._made(rank, place, self.programs[rank][place])

    def of_rank(self, rank: int) -> list[Event]:
        return [self._made(rank, place, entry) for place, entry in enumerate(self.programs[rank])]

    def in_round(self, round: int) -> list[Event]:
        """Each rank's send and receive, in the order of the ranks."""
        events = []
        for rank, (send, recv) in enumerate(zip(self._of_all_ranks(2 * round), self._of_all_ranks(2 * round + 1))):
            events += [self._made(rank, 2 * round, send), self._made(rank, 2 * round + 1, recv)]
        return events

    def _of_all_ranks(self, place: int) -> Sequence[Entry]:
        if isinstance(self.programs, Steps):
            return list(self.programs.entries(place))
        return [program[place] for program in self.programs]

    def _made(self, rank: int, place: int, entry: Entry) -> Event:
        kind, peer, line, nbytes, start, end = entry
        if line not in self._lines:
            self._lines[line] = source_locations.decode(line)
        event = Event(rank, KINDS[kind], peer, (), None, nbytes, place // 2, self._lines[line], start, end)
        if rank < self._with_values:
            event._recorded = self.recorded, place
        return event


class _Program(Sequence[Row]):
    """The (event, changes) pairs of one rank. Without a dry run there are no changes."""

    def __init__(self, events: _Events, rank: int) -> None:
        self._events, self._rank = events, rank

    def __len__(self) -> int:
        return self._events.length

    def __iter__(self) -> Iterator[Row]:
        return ((event, ()) for event in self._events.of_rank(self._rank))

    @overload
    def __getitem__(self, place: int) -> Row: ...

    @overload
    def __getitem__(self, place: slice) -> Sequence[Row]: ...

    def __getitem__(self, place: int | slice) -> Row | Sequence[Row]:
        if isinstance(place, slice):
            return list(self)[place]
        return self._events.at(self._rank, range(len(self))[place]), ()


class RingTrace(Trace):
    """The `Trace` that `recording.build` would make of programs for which `is_large_ring` holds."""

    _with_progress = staticmethod(with_progress)
    provenance = _has_unknown = False

    def __init__(self, programs: Programs, info: TraceInfo) -> None:
        self._source = _Events(programs, info.logs)
        super().__init__([], len(programs), self._source.length // 2, info.algorithm)
        info.describe(self)
        del self.events, self.changes  # the cached properties take their place
        self._programs = [_Program(self._source, rank) for rank in range(self.ranks)]
        self._recorded = self._source.recorded

    @functools.cached_property
    def events(self) -> tuple[Event, ...]:  # type: ignore[override]
        need_memory(self._totals.events, RING_EVENT_BYTES, "listing the events")
        rounds = with_progress(range(self.rounds), "listing the events", "rounds")
        return tuple(event for round in rounds for event in self._source.in_round(round))

    @functools.cached_property
    def changes(self) -> tuple[tuple[()], ...]:  # type: ignore[override]
        return ((),) * len(self.events)

    @functools.cached_property
    def _totals(self) -> Totals:
        sent, _, sends = counted(self._source.programs)
        return Totals(2 * sum(sends), sum(sends), sum(sent))

    def _rows_in(self, round: int) -> list[Row]:
        if not 0 <= round < self.rounds:
            return []
        return [(event, ()) for event in self._source.in_round(round)]

    def _messages(self) -> MessageIndex:
        return MessageIndex(self._totals.sends, range(self.rounds), self._messages_in)

    def _messages_in(self, round: int) -> list[Message]:
        return [Message(rank, (rank + 1) % self.ranks, 2 * round, 2 * round + 1) for rank in range(self.ranks)]
