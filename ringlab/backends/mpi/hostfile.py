"""Read lists of hosts in the formats of Open MPI, MPICH, Slurm and PBS."""

import os
import re
from collections import Counter
from collections.abc import Iterator
from typing import Any, NamedTuple

from ...utils import validate
from ...utils.stored_files import read_text
from ...verdicts import BadInput

MAX_HOSTFILE_BYTES = 4 * 2**20
MAX_HOSTS = 100_000
MAX_LINE_LENGTH = 10_000

NAME = re.compile(r"(?:\w[\w.-]{0,63}@)?\w[\w.-]{0,252}", re.ASCII)
ENTRY = re.compile(r"(?:[^,\[]|\[[^\[\]]*+\]?)++")  # commas separate hosts, except within brackets
BRACKETS = re.compile(r"([^\[\]]*+)\[([\d,-]++)\]([^\[\]]*+)", re.ASCII)
OPTIONS = {"slots": "slots", "cpu": "slots", "count": "slots", "max_slots": "max", "slots_max": "max"}


class Host(NamedTuple):
    """A machine, and the number of ranks that it takes; None if that is left to the launcher."""

    name: str
    slots: int | None = None


def hosts_of(given_hosts: Any, ranks: int) -> tuple[Host, ...]:
    """Read a hostfile, or a list of its lines. Raises BadInput if it is malformed or has too few slots.

    >>> hosts_of(["gpu[08-09] slots=4 max_slots=8  # rack 1", "login:1"], 9)
    (Host(name='gpu08', slots=4), Host(name='gpu09', slots=4), Host(name='login', slots=1))
    """
    if given_hosts is None or (isinstance(given_hosts, tuple) and all(isinstance(one, Host) for one in given_hosts)):
        return given_hosts or ()
    if isinstance(given_hosts, (str, os.PathLike)):
        lines = read_text(given_hosts, "hosts file", max_bytes=MAX_HOSTFILE_BYTES).split("\n")
        where = f"the hosts file {os.fspath(given_hosts)}"
    else:
        lines, where = validate.several("hosts", given_hosts, "names of hosts"), "hosts"
    hosts: list[Host] = []
    for number, line in enumerate(lines, 1):
        try:
            for host in _parse_line(line):
                hosts.append(host)
                if len(hosts) > MAX_HOSTS:
                    raise BadInput(f"{where} names more than {MAX_HOSTS:,} hosts", "list only those that the job uses")
        except BadInput:
            raise
        except ValueError as error:
            raise BadInput(
                f"{where} has {validate.shown(line)} in line {number}: {error}", "write: node1 slots=4"
            ) from None
    if not hosts:
        raise BadInput(f"{where} names no host", "write one per line, as in: node1 slots=4")
    if (total := sum(host.slots or ranks for host in hosts)) < ranks:
        raise BadInput(
            f"{where} has room for {total} ranks, and {ranks} are asked for",
            "ask for fewer, or raise the numbers of slots: ranks may share a core",
        )
    return tuple(hosts)


def spread(hosts: tuple[Host, ...], ranks: int) -> tuple[Host, ...]:
    """Deal `ranks` ranks to the hosts in turn, within their slots. A launcher would fill the first host instead."""
    slots: Counter[str] = Counter()
    for host in hosts:
        slots[host.name] += host.slots or ranks
    dealt = [name for turn in range(ranks) for name in slots if turn < slots[name]]
    return tuple(Host(name, count) for name, count in Counter(dealt[:ranks]).items())


def _parse_line(line: object) -> Iterator[Host]:
    if not isinstance(line, str) or len(line) > MAX_LINE_LENGTH:
        raise ValueError(f"expected text of at most {MAX_LINE_LENGTH:,} characters")
    text = re.sub(r" ?([=:,]) ?", r"\1", " ".join(line.partition("#")[0].split()))
    for entry in ENTRY.findall(text):
        pattern, *words = entry.replace(":", " slots=").split(" ")
        counts: dict[str, int] = {}
        for word in words:
            key, _, value = word.partition("=")
            option = OPTIONS.get(key.lower().replace("-", "_"))
            if option is None or option in counts:
                raise ValueError(f"unsupported or repeated option {validate.shown(key)}")
            counts[option] = _number(value, 1)
        slots = counts.get("slots", counts.get("max"))
        if slots and slots > counts.get("max", slots):
            raise ValueError("slots exceeds max_slots")
        for name in _expand(pattern):
            if not NAME.fullmatch(name):
                raise ValueError("not a valid host name")
            yield Host(name, slots)


def _expand(pattern: str) -> Iterator[str]:
    """The names in one of Slurm's ranges, such as node[01-03,07]."""
    found = BRACKETS.fullmatch(pattern)
    if not found:
        yield pattern
        return
    for part in found[2].split(","):
        first, dash, last = part.partition("-")
        start = _number(first, 0)
        for index in range(start, _number(last if dash else first, start) + 1):
            yield f"{found[1]}{index:0{len(first)}}{found[3]}"


def _number(text: str, least: int) -> int:
    if not (text.isdecimal() and len(text) <= 9 and int(text) >= least):
        raise ValueError(f"{validate.shown(text)} is not an integer from {least} to 999,999,999")
    return int(text)
