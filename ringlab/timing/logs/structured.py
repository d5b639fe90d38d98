"""Parse the JSON of nccl-tests (``-J``), and the JSON and CSV reports of rccl-tests."""

import csv
import re
from collections.abc import Iterator
from typing import Any

from ...utils import validate
from ...utils.stored_files import parse_json
from ...verdicts import BadInput
from .section import (
    MAX_ROWS,
    MAX_RUNS,
    MAX_STRUCTURED_BYTES,
    Device,
    Layout,
    Record,
    Section,
    check_limit,
    timing,
    whole,
)
from .text import PROGRAM

START = re.compile(r'\s*+(?:\{|\[\s*+[{\[\]]|"?numCycle"?,)')
COLUMNS = {"cpu_time": "cputime", "alg_bw": "algbw", "bus_bw": "busbw", "nwrong": "#wrong", "wrong": "#wrong"}


def parse(text: str, name: str) -> list[Section]:
    """Split a file that begins with `START` into its runs."""
    check_limit(name, len(text), MAX_STRUCTURED_BYTES, "bytes of JSON or CSV")
    text = text.strip()
    if text[0] not in "[{":
        return _rccl(list(_csv_rows(text, name)), name)
    if text.startswith(('{"numCycle"', '{"name"')):  # one object per line
        text = "[" + re.sub(r"\}\s*+\{", "},{", text) + "]"
    content = parse_json(text, name, "JSON log")
    if isinstance(content, list):
        return _rccl(content, name)
    if not isinstance(content.get("results"), list):
        raise BadInput(f"{name} has no list 'results'", "give what nccl-tests wrote with -J")
    return [_nccl(content, name)]


def _nccl(content: dict[str, Any], name: str) -> Section:
    section, results = Section(), content["results"]
    check_limit(name, len(results), MAX_ROWS, "rows")
    if found := PROGRAM.search(str(content.get("args"))[:2000]):
        section.program = found[1]
    try:
        _list_devices(_object(content.get("config") or {}), section)
    except ValueError as error:
        raise BadInput(f"{name} has a damaged 'config': {error}") from None
    for number, result in enumerate(results, 1):
        try:
            halves = [_object(result)[key] for key in ("out_of_place", "in_place") if _object(result).get(key)]
            section.records.append(_record(number, result, halves or [result]))
            section.cpu_time |= any("cpu_time" in half for half in halves)
            section.mentioned.update(PROGRAM.findall(str(result.get("experiment_name"))[:200]))
        except ValueError as error:
            section.bad.append((number, validate.shown(result), str(error)))
    return section


def _list_devices(config: dict[str, Any], section: Section) -> None:
    """The JSON lists only the first device of each process, which drives nthreads * ngpus of them."""
    devices = config.get("devices") or []
    if not isinstance(devices, list):
        raise ValueError("'devices' is not a list")
    span = whole("nthreads", config.get("nthreads", 1), 1, 1024) * whole("ngpus", config.get("ngpus", 1), 1, 1024)
    ranks = [whole("rank", _object(one).get("rank", i * span), 0, validate.MOST_RANKS) for i, one in enumerate(devices)]
    if any(rank % span for rank in ranks):  # every device is listed after all
        span = 1
    for rank, device in zip(ranks, devices, strict=True):
        host = str(device["hostname"]) if "hostname" in device else None
        section.devices[rank] = Device(host, whole("group", device.get("group", 0)), span=span)


def _rccl(entries: list[Any], name: str) -> list[Section]:
    check_limit(name, len(entries), MAX_ROWS, "rows")
    unreadable = Section()
    sections: dict[tuple[str, Layout], Section] = {}
    for number, entry in enumerate(entries, 1):
        try:
            entry = {key.lower(): value for key, value in _object(entry).items()}
            gpus = whole("gpus", entry.get("gpusperrank", entry.get("gpus")), 1, 1024)
            ranks, per_host = (gpus * whole(key, entry.get(key, 1), 1) for key in ("ranks", "rankspernode"))
            record = _record(number, entry, [entry])
        except ValueError as error:
            unreadable.bad.append((number, validate.shown(entry), str(error)))
            continue
        program, layout = str(entry.get("name", entry.get("collective")))[:80], Layout(ranks, per_host, complete=True)
        records = sections.setdefault((program, layout), Section(program, layout=layout)).records
        check_limit(name, len(sections), MAX_RUNS, "runs")
        if str(entry.get("inplace")) == "1" and records and records[-1].nbytes == record.nbytes:
            records[-1].timings += record.timings
        else:
            records.append(record)
    return [unreadable, *sections.values()]


def _csv_rows(text: str, name: str) -> Iterator[dict[str, str]]:
    check_limit(name, text.count("\n"), MAX_ROWS, "rows")
    try:
        header, *rows = csv.reader(text.split("\n"), skipinitialspace=True)
    except csv.Error as error:
        raise BadInput(f"{name} is not valid CSV: {error}") from None
    with_nodes = [*header[:2], "nodes", *header[2:]]  # MPI builds write this column but omit it from the header
    for row in filter(None, rows):
        yield dict(zip(with_nodes if len(row) > len(header) else header, row))


def _record(number: int, result: dict[str, Any], halves: list[Any]) -> Record:
    record = Record(number, whole("size", result.get("size")))
    record.count, record.root = (whole(key, result[key], -1) if key in result else None for key in ("count", "root"))
    record.dtype, record.redop = (str(result[key]) if key in result else None for key in ("type", "redop"))
    for half in halves:
        cells = {COLUMNS.get(key, key): value for key, value in _object(half).items()}
        if cells.get("#wrong", 0) is None:
            cells["#wrong"] = "N/A"
        record.timings.append(timing(record.nbytes, cells))
    return record


def _object(value: object) -> dict[str, Any]:
    if not isinstance(value, dict):
        raise ValueError(f"{validate.shown(value)} is not an object")
    return value
