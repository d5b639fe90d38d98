"""The trace of a launched program: its events, labelled from the call logs of its ranks."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from typing import Any

from .. import algorithms
from ..algorithms import movement
from ..runs import recording
from ..runs._network_defaults import has_switch
from ..runs.outcome import to_program
from ..runs.probe import MAX_RANKS, probe_of
from ..trace import source
from ..trace.calls import Collective, Region
from ..trace.trace import Trace
from ..wires.call_log import CallLog, Doing
from ..wires.matching import COLLECTIVE, context_of, user_tag
from ..wires.network import Network
from ..wires.record import RECV, SEND, RankRecord, log_entries

Function = Callable[..., Any]
FIXED = algorithms.reduce_scatter, algorithms.all_gather, algorithms.reduce, algorithms.broadcast
BUILT_IN = (*algorithms.ALGORITHMS.values(), *FIXED, movement.gather, movement.scatter)
WITH_SWITCH = [source.name_of(one) for one in BUILT_IN if has_switch(one)]  # their last rank has a port per worker


@dataclass(frozen=True)
class ProgramRecord:
    """Per rank: its events, their wire tags, its call log, and what the record had no room for. Times are seconds."""

    programs: Sequence[Sequence[tuple[Any, ...]]]
    tags: Sequence[Sequence[int]]
    logs: Sequence[CallLog]
    more: Sequence[Any] = ()

    @classmethod
    def of_processes(cls, records: Sequence[RankRecord], begin: int | None = None) -> "ProgramRecord":
        """Decode the ranks' records. `begin` is time zero in nanoseconds; None for the first event."""
        events, more = [record.events for record in records], [record.more for record in records]
        logs = [CallLog(log_entries(record.call_log)) for record in records]
        if begin is None:
            firsts = [int(mine["start"].min()) for mine in events if len(mine)]
            begin = min(firsts + [start for log in logs for _, start, _ in log.regions], default=0)
        for log in logs:
            log.regions = [(name, (start - begin) / 1e9, (end - begin) / 1e9) for name, start, end in log.regions]
        return cls([to_program(mine, begin) for mine in events], [mine["tag"].tolist() for mine in events], logs, more)

    @classmethod
    def of_simulation(cls, programs: Sequence[Any], tags: Sequence[Any], logs: Sequence[Any]) -> "ProgramRecord":
        """Decode what the virtual wire and its `Marks` recorded."""
        return cls(programs, [mine.tolist() for mine in tags], [CallLog(entries) for entries in logs])


def build(record: ProgramRecord, info: recording.TraceInfo, functions: Sequence[Function]) -> Trace:
    """Return the labelled trace. `functions` are user algorithms that the program may have run."""
    groups = _groups(record.logs)
    contexts = {context_of(call.tag) for log in record.logs for call in log.calls if call.way in WITH_SWITCH}
    ports = info.ports.but(multiport=[*info.ports.multiport, *(groups[one][-1] for one in contexts & groups.keys())])
    trace = recording.build(None, record.programs, replace(info, ports=ports), record.more)
    tagged = [list(zip(trace.by_rank(rank), tags, strict=False)) for rank, tags in enumerate(record.tags)]
    by_tag: dict[int, list[Any]] = {}
    for rows in tagged:
        for (event, _), tag in rows:
            by_tag.setdefault(tag, []).append(event)
    # Ordered by position in the ranks' logs, not by time, so that indexes are the same in every run.
    calls: dict[int, Doing] = {}
    position: dict[int, int] = {}
    for log in record.logs:
        for at, call in enumerate(log.calls):
            calls.setdefault(call.tag, call)
            position[call.tag] = max(at, position.get(call.tag, 0))
    indexes: dict[int, int] = {}
    collectives: list[Collective] = []
    for tag in sorted(calls.keys() & by_tag.keys(), key=lambda tag: (position[tag], by_tag[tag][0].rank, tag)):
        call, events, group = calls[tag], by_tag[tag], groups.get(context_of(tag), ())
        if {rank for event in events for rank in (event.rank, event.peer)} <= set(group):
            indexes[tag] = len(collectives)
            collectives.append(_collective(call, group, events))
    label = {
        tag: (indexes.get(tag), groups.get(context_of(tag), ()), 0 if tag & COLLECTIVE else user_tag(tag))
        for tag in by_tag
    }
    regions = [Region(rank, *region) for rank, log in enumerate(record.logs) for region in log.regions]
    regions.sort(key=lambda region: (region.rank, region.start))
    schedules = Schedules(trace, functions, info.ports)
    trace.label([[label[tag] for _, tag in rows] for rows in tagged], collectives, regions, schedules)
    return trace


def _groups(logs: Sequence[CallLog]) -> dict[int, tuple[int, ...]]:
    """Return the world ranks of each context."""
    members: dict[int, list[tuple[int, int]]] = {0: [(rank, rank) for rank in range(len(logs))]}
    for rank, log in enumerate(logs):
        for context, group_rank in log.groups.items():
            members.setdefault(context, []).append((group_rank, rank))
    return {context: tuple(rank for _, rank in sorted(pairs)) for context, pairs in members.items()}


def _collective(call: Doing, group: tuple[int, ...], events: Sequence[Any]) -> Collective:
    nbytes = sum(event.nbytes for event in events if event.kind == "send")
    start, end = min(event.start for event in events), max(event.end for event in events)
    name = call.name or call.kind
    return Collective(name, call.kind, call.number, group, call.way, call.detail, call.line, nbytes, start, end)


class Schedules:
    """For each collective, a trace with its rounds and chunks. Each distinct pattern is probed once, on demand."""

    def __init__(self, trace: Trace, functions: Sequence[Function], ports: Network) -> None:
        self._trace, self._functions, self._ports = trace, functions, ports
        self._known: dict[object, Trace] = {}

    def __getitem__(self, index: int) -> Trace:
        collective = self._trace.collectives[index]
        ranks = {rank: group_rank for group_rank, rank in enumerate(collective.group)}
        programs = tuple(
            tuple((SEND if event.kind == "send" else RECV, ranks[event.peer], 0, 0, 0, 0) for event in events)
            for events in self._trace.events_of(index)
        )
        op = next((word for word in collective.detail.split()[:2] if word in ("mean", "max", "min")), "sum")
        ports = self._ports.but(multiport=[ranks[rank] for rank in self._ports.multiport if rank in ranks])
        key = collective.algorithm, op, programs, ports
        if key not in self._known:
            probe, lines = self._probe(collective.algorithm, len(ranks), ports)
            # Ranks are renumbered here, so a failure keeps only what marks the schedule as possibly incomplete.
            failure = self._trace.failure and self._trace.failure | {"rank": None, "round": None, "waiting": []}
            info = recording.TraceInfo(
                algorithm=collective.algorithm, op=op, source=lines, failure=failure, ports=ports
            )
            self._known[key] = recording.build(probe, programs, info)
        return self._known[key]

    def _probe(self, algorithm: str, ranks: int, ports: Network) -> tuple[Any, Any]:
        """Return the provenance of an algorithm such as "reduce root=2", and its source if it is the user's."""
        name, _, option = algorithm.partition(" ")
        function = next((one for one in (*self._functions, *BUILT_IN) if source.name_of(one) == name), None)
        if function is None or ranks > MAX_RANKS:
            return None, None
        if option:
            keyword, _, value = option.partition("=")
            built_in = next(one for one in BUILT_IN if source.name_of(one) == name)
            function = source.builtin_with(built_in, **{keyword: int(value)})
        lines = None if source.is_builtin(function) else source.source_of(function)
        return probe_of(function, ranks, network=ports), lines
