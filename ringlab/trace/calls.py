"""The collectives and regions in the trace of a program."""

from collections.abc import Iterator
from typing import Any, NamedTuple

from ..utils.wording import plural


class Collective(NamedTuple):
    """One collective call, across all ranks of its group.

    Attributes
    ----------
    name
        The `name=` that the program gave, or else `kind`.
    kind
        "allreduce", "broadcast", "reduce_scatter", ...
    number
        Its position among the collectives of its group, from 1.
    group
        The world ranks that took part, in the order of their ranks in the group.
    algorithm, detail
        The name of its algorithm, and its arguments in words.
    line
        The source line that issued it, on the lowest of those ranks. It has the attributes `file` and `function`.
    nbytes
        Bytes sent by all ranks together.
    start, end
        Of its first and last message, in seconds since the run began.
    """

    name: str
    kind: str
    number: int
    group: tuple[int, ...]
    algorithm: str
    detail: str
    line: int
    nbytes: int
    start: float
    end: float

    def __repr__(self) -> str:
        return f"<{self.name}: {self.detail}, {plural(self.nbytes, 'byte')} sent>"


class Region(NamedTuple):
    """A named stretch of computation on one rank, in seconds since the run began."""

    rank: int
    name: str
    start: float
    end: float


def calls_by_rank(trace: Any) -> Iterator[tuple[int, int, float, float]]:
    """Yield (rank, index, start, end) for each rank's part in each collective."""
    for index, collective in enumerate(trace.collectives):
        for rank, events in zip(collective.group, trace.events_of(index), strict=True):
            if events:
                yield rank, index, min(event.start for event in events), max(event.end for event in events)
