"""A rank's log of collectives, groups and regions. It labels the trace and explains mismatches.

Each entry is three integers and a text, so that real ranks can keep it in shared memory (`record.Block`):

    wire tag   number in its group   source line       `doings.Call.text`
    GROUP      context               rank in the group
    REGION     start                 end               name
"""

from collections.abc import Iterable
from typing import Any, NamedTuple

from ..utils import source_locations
from .matching import context_of

GROUP, REGION = -2, -4
GAP = -6  # stands for the entries that a full log has dropped
Entry = tuple[int, Any, Any, bytes]


class Doing(NamedTuple):
    """One rank's call of a collective.

    `kind` is the operation ("allreduce"), `way` its algorithm, `detail` its arguments in words, `name` its label.
    """

    tag: int
    number: int
    line: int
    kind: str
    way: str
    detail: str
    name: str

    @classmethod
    def read(cls, entry: Entry | None) -> "Doing | None":
        """Decode the entry of a collective. Its text may have been truncated."""
        if entry is None:
            return None
        tag, number, line, text = entry
        kind, way, detail, name, *_ = *text.decode("utf-8", "ignore").split("\n", 3), "", "", ""
        return cls(tag, number, source_locations.decode(line), kind, way, detail, name)

    @property
    def what(self) -> str:
        """The call in words, for error messages."""
        return f"{self.name}, {self.detail}" if self.name else self.detail

    @property
    def position(self) -> tuple[int, int]:
        """(context, number): calls with equal positions on different ranks must match."""
        return context_of(self.tag), self.number


class CallLog:
    """The decoded log of one rank.

    Attributes
    ----------
    calls
        Its collectives in order.
    groups
        Its rank in each subgroup, by context.
    counts
        The number of collectives it has started, for each context where that is known.
    regions
        (name, start, end) on the rank's clock.
    """

    def __init__(self, entries: Iterable[Entry]) -> None:
        self.calls: list[Doing] = []
        self.groups: dict[int, int] = {}
        self.counts = {0: 0}
        self.regions: list[tuple[str, Any, Any]] = []
        for entry in entries:
            tag, first, second, text = entry
            if tag == GROUP:
                self.groups[first], self.counts[first] = second, 0
            elif tag == REGION:
                self.regions.append((text.decode("utf-8", "ignore"), first, second))
            elif tag == GAP:
                self.counts.clear()
            elif call := Doing.read(entry):
                self.calls.append(call)
                self.counts[context_of(tag)] = call.number
        self._by_tag = {call.tag: call for call in self.calls}

    def find(self, tag: int) -> Doing | None:
        """Return the collective with this wire tag, if it is in the log."""
        return self._by_tag.get(tag)
