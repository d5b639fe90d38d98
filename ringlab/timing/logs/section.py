"""One benchmark run as a parser found it, before its collective and rank count are established."""

import math
from collections import Counter
from dataclasses import dataclass, field
from functools import cached_property
from typing import NamedTuple

from ...utils import validate
from ...verdicts import BadInput

MAX_LOG_BYTES = 128 * 2**20
MAX_STRUCTURED_BYTES = 32 * 2**20  # parsed JSON takes many times its size in memory
MAX_LINES = 2_000_000
MAX_ROWS = 100_000
MAX_RUNS = 5_000
MAX_MESSAGE_BYTES = 2**60
MAX_MICROSECONDS = 3600e6


class Printed(NamedTuple):
    """A number from a log, and the largest error that rounding it for print can have caused."""

    value: float
    error: float


class Timing(NamedTuple):
    """The out-of-place or the in-place half of a row."""

    seconds: float
    bus_factor: tuple[float, float] | None = None  # bounds on busbw * time / size
    wrong: int | None = None
    validated: bool | None = None  # False for "N/A", None if the column is missing

    def agrees_with(self, factor: float) -> bool:
        """Whether size, time and busbw are within 2% of this bus factor."""
        return self.bus_factor is None or 0.98 * self.bus_factor[0] <= factor <= 1.02 * self.bus_factor[1]


@dataclass
class Record:
    """One row. `redop` is None if the table has no such column, and empty if the column is blank."""

    line: int
    nbytes: int
    timings: list[Timing] = field(default_factory=list)
    count: int | None = None
    dtype: str | None = None
    redop: str | None = None
    root: int | None = None


class Device(NamedTuple):
    """One entry of the rank list. It stands for `span` consecutive ranks."""

    host: str | None = None
    group: int = 0
    local_index: int | None = None
    span: int = 1


class Layout(NamedTuple):
    """What a rank list implies about the communicator that was timed."""

    ranks: int | None = None
    per_host: int | None = None
    notes: tuple[str, ...] = ()
    complete: bool = False


class RankList(dict[int, Device]):
    """The devices of a run by rank. Consecutive tables may share one list."""

    @cached_property
    def layout(self) -> Layout:
        """The size and placement of the first rank's group, which is the one that nccl-tests reports."""
        if not self:
            return Layout()
        total = max(rank + device.span for rank, device in self.items())
        listed = sum(device.span for device in self.values())
        groups, first = {device.group for device in self.values()}, self[min(self)].group
        hosts: Counter[str | None] = Counter()
        for device in self.values():
            if device.group == first:
                hosts[device.host] += device.span
        if listed < total:
            note = f"the rank list is shortened to {listed:,} of its lines"
            return Layout(total, self._guess_per_host(), (note,)) if len(groups) == 1 else Layout(notes=(note,))
        notes = [f"the job was split into {len(groups)} concurrent groups; this is one of them"] * (len(groups) > 1)
        if len(set(hosts.values())) > 1:
            notes.append(f"hosts have between {min(hosts.values())} and {max(hosts.values())} ranks")
        return Layout(hosts.total(), None if None in hosts else max(hosts.values()), tuple(notes), True)

    def _guess_per_host(self) -> int | None:
        """The smallest host size that puts every listed rank on its device."""
        indices = {rank: one.local_index for rank, one in self.items() if one.local_index is not None}
        if not any(indices.values()):  # a launcher that shows each rank only its own GPU
            first = min(self)
            others = [rank for rank, one in self.items() if one.host != self[first].host]
            return min(others) if first == 0 and others and min(others) - 1 in self else None
        size = max(indices.values()) + 1
        return size if all(rank % size == index for rank, index in indices.items()) else None


@dataclass
class Section:
    """One table and what the log says about it."""

    program: str | None = None  # announced by the benchmark itself
    mentioned: set[str] = field(default_factory=set)  # named nearby, for example in an echoed command line
    devices: RankList = field(default_factory=RankList)
    layout: Layout | None = None  # for formats that state it instead of listing ranks
    records: list[Record] = field(default_factory=list)
    bad: list[tuple[int, str, str]] = field(default_factory=list)
    osu: bool = False
    cpu_time: bool = False
    notes: tuple[str, ...] = ()


def check_limit(name: str, count: int, limit: int, what: str) -> None:
    """Refuse a file with more than `limit` of something."""
    if count > limit:
        raise BadInput(f"{name} has more than {limit:,} {what}", "keep only the runs that you need")


def whole(what: str, value: object, least: int = 0, most: int = MAX_MESSAGE_BYTES) -> int:
    """Read an integer from text or JSON, or raise ValueError."""
    if isinstance(value, str) and len(value) < 30 and value.strip().removeprefix("-").isdecimal():
        value = int(value)
    if type(value) is not int or not least <= value <= most:
        raise ValueError(f"{what} {validate.shown(value)} is not an integer from {least} to {most:,}")
    return value


def printed(what: str, value: object) -> Printed:
    """Read a non-negative number from text or JSON, or raise ValueError.

    >>> printed("time", "12.5"), printed("time", "1.2e+07")
    (Printed(value=12.5, error=0.05), Printed(value=12000000.0, error=500000.0))
    """
    text = str(value).strip().lower()
    try:
        mantissa, _, exponent = text.partition("e")
        if 0 <= float(text) < math.inf:
            return Printed(float(text), 0.5 * 10.0 ** (int(exponent or 0) - len(mantissa.partition(".")[2])))
    except (ValueError, OverflowError):
        pass
    raise ValueError(f"{what} {validate.shown(value)} is not a positive number")


def timing(nbytes: int, cells: dict[str, object]) -> Timing:
    """Read half a row, given its cells by column name. Raises ValueError."""
    if "cputime" in cells:  # with -C 1 the column holds the launch time, but algbw still comes from the real time
        algbw = printed("algbw", cells.get("algbw"))
        if algbw.error >= 0.03 * algbw.value:
            raise ValueError("the log has CPU time (-C 1), and algbw is too coarse to recover the real time")
        micros = nbytes / algbw.value / 1e3
        error = 1.1 * micros * algbw.error / algbw.value
    else:
        micros, error = printed("time", cells.get("time"))
        if "res" in cells:  # the first releases printed milliseconds
            micros, error = 1e3 * micros, 1e3 * error
    if not 1e-6 <= micros < MAX_MICROSECONDS:
        raise ValueError(f"time {micros:g} us is not between 0 and an hour")
    factor = None
    if nbytes and cells.get("busbw") is not None:
        busbw = printed("busbw", cells["busbw"])
        low, high = (max(0, busbw.value + sign * busbw.error) * (micros + sign * error) for sign in (-1, 1))
        factor = 1e3 * low / nbytes, 1e3 * high / nbytes
    try:
        count = printed("#wrong", cells.get("#wrong")).value
        wrong = int(count) if count.is_integer() else None
    except ValueError:
        wrong = None
    check = cells.get("#wrong", cells.get("error"))  # "error" is the largest deviation, not a count
    return Timing(micros / 1e6, factor, wrong, None if check is None else check != "N/A")
