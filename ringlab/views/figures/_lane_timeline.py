"""A summary of a program's timeline: one named row per chosen rank, with computation, transfers and waiting only."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Mapping
from itertools import pairwise
from typing import Any

from ...trace.trace import Trace
from ...utils import validate
from ...utils.wording import plural
from ...verdicts import BadInput
from .call_timeline import Bar, CallTimeline
from .escaping import literal


class LaneTimeline(CallTimeline):
    """`lanes` maps the label of each row to its rank. The `rank` of a bar is the number of its row."""

    def __init__(
        self,
        trace: Trace,
        clock: str,
        window: tuple[Any, Any],
        in_rounds: bool,
        name: str,
        lanes: Mapping[str, int],
        title: str | None,
    ) -> None:
        if not isinstance(lanes, Mapping) or not lanes:
            raise BadInput(
                f"lanes={validate.shown(lanes)} must map labels to ranks", 'write {"site A": 0, "site B": 3}'
            )
        self._labels = [str(label) for label in lanes]
        self._drawn = [validate.whole(f"lanes[{label!r}]", rank, 0, trace.ranks - 1) for label, rank in lanes.items()]
        super().__init__(trace, clock, window, in_rounds, name, None, title)

    def _select(self, trace: Trace, rank: int | None) -> tuple[list[Bar], str]:
        self._ranks = range(len(self._labels))
        bars = [bar for row, drawn in enumerate(self._drawn) for bar in _summary(trace, drawn, row)]
        return bars, f"{len(self._labels)} of {plural(trace.ranks, 'rank')}"

    def table(self) -> str:
        """Return every bar as a line of text, by row and time."""
        bars = sorted(self.bars, key=lambda bar: (bar.rank, bar.start))
        return "\n".join([self.text, *(f"{self._labels[bar.rank]}, {self._when(bar)}: {bar.words}" for bar in bars)])

    def _placed(self) -> list[tuple[Bar, float, float]]:
        return [(bar, bar.rank - 0.32, bar.rank + 0.32) for bar in self.bars]

    @property
    def _row_pixels(self) -> int:
        return 52 if len(self._labels) <= 8 else 24

    def _row_labels(self) -> dict[float, str]:
        return {row: literal(label) for row, label in enumerate(self._labels)}


def _summary(trace: Trace, rank: int, row: int) -> list[Bar]:
    """What a rank does at each moment: its innermost region, else sending or receiving, else waiting.

    The time that it spends in a call of send or recv is no computation, even within a region. A rank that finishes
    early waits for the last.
    """
    direct = [event for event in trace.events if event.call is None and rank in (event.rank, event.peer)]
    sends = [event for event in direct if event.kind == "send"]
    spans = [(float(one.start), float(one.end), False, "sending" if one.rank == rank else "receiving") for one in sends]
    regions = [(float(start), float(end), True, name) for owner, name, start, end in trace.regions if owner == rank]
    spans += sorted(regions, key=lambda region: region[0] - region[1])
    # A simulated send has the times of its transfer, during which the rank goes on.
    calls = [one for one in direct if one.rank == rank and (one.kind == "recv" or trace.clock != "virtual")]
    last = max((float(one.end) for part in (trace.events, trace.regions) for one in part), default=0.0)
    blocked = [(float(one.start), float(one.end)) for one in calls]
    edges = sorted({0.0, last, *(at for span in spans for at in span[:2]), *(at for span in blocked for at in span)})
    in_call = {piece for start, end in blocked for piece in range(bisect_left(edges, start), bisect_left(edges, end))}
    doing = [(False, "waiting")] * (len(edges) - 1)
    for start, end, compute, name in spans:
        for piece in range(bisect_left(edges, start), bisect_left(edges, end)):
            if not (compute and piece in in_call):
                doing[piece] = compute, name
    bars: list[Bar] = []
    for (start, end), (compute, name) in zip(pairwise(edges), doing, strict=True):
        if bars and bars[-1].name == name:
            bars[-1] = bars[-1]._replace(end=end)
        else:
            bars.append(Bar(row, compute, name.rstrip("0123456789 ") or "compute", name, name, start, end))
    return bars
