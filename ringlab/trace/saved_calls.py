"""The "calls" field of a saved trace: collectives, regions, the labels of events and the sites of their lines.

The field is optional and leaves the others as they were, so traces with and without it have the same format version.
"""

from typing import Any

from ..utils.source_locations import Line, file_name
from .calls import Collective, Region
from .saved import _below, _is_list, _list, _need, _ranks, _time


def to_data(trace: Any) -> dict[str, Any]:
    """Return the field for a trace. Groups and schedules are stored once and referred to by index."""
    programs = [[event for event, _ in trace.by_rank(rank)] for rank in range(trace.ranks)]
    groups: dict[tuple[int, ...], int] = {}
    schedules: dict[Any, int] = {}
    uses = [schedules.setdefault(trace.schedules[index], len(schedules)) for index in range(len(trace.collectives))]
    labels = [[[e.call, groups.setdefault(e.group, len(groups)), e.tag] for e in program] for program in programs]
    return {
        "collectives": [[*one[:3], list(one.group), *one[4:]] for one in trace.collectives],
        "regions": [list(region) for region in trace.regions],
        "groups": [list(group) for group in groups],
        "labels": labels,
        "schedules": [schedule.to_dict() for schedule in schedules],
        "uses": uses,
        **_sites_to_data(programs, trace.collectives),
    }


def _sites_to_data(programs: list[list[Any]], collectives: Any) -> dict[str, Any]:
    """Files are saved without their folders, so that a trace tells nothing about the machine."""
    sites: dict[tuple[str, str], int] = {}

    def indexes(rows: Any) -> list[int]:
        lines = (row.line if isinstance(row.line, Line) else Line(0) for row in rows)
        return [sites.setdefault((file_name(line.file), line.function), len(sites)) for line in lines]

    uses = {"event_sites": [indexes(program) for program in programs], "collective_sites": indexes(collectives)}
    return {"sites": [list(site) for site in sites], **uses}


def restore_sites(programs: list[list[Any]], data: Any) -> None:
    """Give the lines of (event, changes) pairs their files and functions, if the field has any."""
    _need(isinstance(data, dict), "its calls are not an object")
    if "sites" in data:
        _need(_is_list(data.get("event_sites"), len(programs)), "it needs sites for every rank")
        for program, indexes in zip(programs, data["event_sites"], strict=True):
            events = _with_sites([event for event, _ in program], indexes, data["sites"])
            program[:] = [(event, changes) for event, (_, changes) in zip(events, program, strict=True)]


def _with_sites(rows: list[Any], indexes: Any, sites: Any) -> list[Any]:
    _need(_is_list(indexes, len(rows)), "it needs a site for every event and collective")
    used = [sites[_below(index, len(_list(sites)), "site")] for index in indexes]
    _need(all(_is_list(site, 2) and all(isinstance(name, str) for name in site) for site in used), "a site is damaged")
    return [row._replace(line=Line(row.line, *site)) for row, site in zip(rows, used, strict=True)]


def attach(trace: Any, data: Any) -> None:
    """Validate the field and add its contents to `trace`."""
    collectives = [_collective(row, trace.ranks) for row in _list(data.get("collectives"))]
    if "sites" in data:
        collectives = _with_sites(collectives, data.get("collective_sites"), data["sites"])
    groups = [_ranks(group, trace.ranks) for group in _list(data.get("groups"))]
    _need(_is_list(data.get("labels"), trace.ranks), "it needs labels for every rank")
    labels = []
    for rank, rows in enumerate(data["labels"]):
        _need(_is_list(rows, len(trace.by_rank(rank))), f"it needs a label for every event of rank {rank}")
        labels.append([_label(row, len(collectives), groups) for row in rows])
    schedules = [type(trace).from_dict(schedule) for schedule in _list(data.get("schedules"))]
    _need(_is_list(data.get("uses"), len(collectives)), "it needs a schedule for every collective")
    uses = [schedules[_below(index, len(schedules), "schedule")] for index in data["uses"]]
    trace.label(labels, collectives, [_region(row, trace.ranks) for row in _list(data.get("regions"))], uses)
    for index, schedule in enumerate(uses):
        expected = [len(schedule.by_rank(rank)) for rank in range(schedule.ranks)]
        _need(list(map(len, trace.events_of(index))) == expected, f"collective {index} does not fit its schedule")


def _label(row: Any, collectives: int, groups: list[tuple[int, ...]]) -> tuple[int | None, tuple[int, ...], int]:
    _need(_is_list(row, 3), "an event's label is damaged")
    call = None if row[0] is None else _below(row[0], collectives, "collective")
    return call, groups[_below(row[1], len(groups), "group")], _below(row[2], None, "tag")


def _collective(row: Any, ranks: int) -> Collective:
    _need(_is_list(row, len(Collective._fields)), "a collective is damaged")
    name, kind, number, group, algorithm, detail, line, nbytes, start, end = row
    _need(all(isinstance(text, str) for text in (name, kind, algorithm, detail)), "a collective's name is not text")
    number, line, nbytes = (_below(count, None, "number") for count in (number, line, nbytes))
    members = _ranks(group, ranks)
    return Collective(name, kind, number, members, algorithm, detail, line, nbytes, _time(start), _time(end))


def _region(row: Any, ranks: int) -> Region:
    _need(_is_list(row, len(Region._fields)) and isinstance(row[1], str), "a region is damaged")
    return Region(_below(row[0], ranks, "rank"), row[1], _time(row[2]), _time(row[3]))
