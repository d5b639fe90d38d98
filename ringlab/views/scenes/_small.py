"""Still scenes that fit a card 300 pixels wide: curves against the number of ranks, and a timeline of sends."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

from ...trace.trace import Trace
from ..palette import PHASES
from .scene import SPAN, Mark, Scene, dot, lines, rect, rule, text

TOP, AXIS, HEIGHT = 12, 94, 114  # on a laptop; mounted.js stretches a scene to a taller card
MARGINS = (66, 16)
RANK_TICKS = (4, 16, 64, 256, 1024)
Label = Callable[[float], str]


class Curve(NamedTuple):
    """Values by number of ranks, in ascending order of ranks."""

    name: str
    colour: str
    points: dict[int, float]


def _scene(description: str, marks: list[Mark]) -> Scene:
    letters = max(len(mark["words"]) for mark in marks if mark.get("dx"))  # of the labels at the side
    margins = max(MARGINS[0], 8 * letters + 8), MARGINS[1]
    return Scene("", "", description, HEIGHT, (margins, margins), marks, [], 0)


def _x(ranks: int) -> float:
    return SPAN * math.log(ranks / 2) / math.log(RANK_TICKS[-1] / 2)


def _side_label(y: float, words: str) -> Mark:
    return text(0, y + 4, words, dx=-8, anchor="end", colour="soft", size=12)


def _decades(values: list[float]) -> range:
    """The exponents of at most four gridlines that enclose the values."""
    low = math.floor(math.log10(min(values)))
    high = max(low + 1, math.ceil(math.log10(max(values))))
    step = math.ceil((high - low) / 3)
    return range(low, high + step, step)


def curves_scene(
    what: str, curves: list[Curve], chosen: int, label: Label, solid: float = math.inf, include: Sequence[float] = ()
) -> Scene | None:
    """One or two curves on log scales, marked at `chosen` ranks and dashed beyond `solid`. None if all are empty.

    The vertical axis also covers the values in `include`.
    """
    curves = [one._replace(points={p: v for p, v in one.points.items() if 0 < v < math.inf}) for one in curves]
    curves = [one for one in curves if one.points]
    if not curves:
        return None
    values = [value for one in curves for value in one.points.values()]
    decades = _decades([*values, *include])

    def y_of(value: float) -> float:
        return AXIS - (AXIS - TOP) * (math.log10(value) - decades[0]) / (decades[-1] - decades[0])

    marks = [_side_label(AXIS + 13, "ranks")]
    marks += [text(_x(ranks), AXIS + 17, str(ranks), colour="soft", size=12) for ranks in RANK_TICKS]
    for power in decades:
        y, words = y_of(10.0**power), label(10.0**power)
        marks += [rule(0, y, SPAN, y, colour="faint"), _side_label(y, words)]
    if chosen > 1:
        marks.append(rule(_x(chosen), TOP, _x(chosen), AXIS, colour="line"))
    placed = [one._replace(points={p: y_of(v) for p, v in one.points.items()}) for one in curves]
    for one in placed:  # the thin one last, so that both show in a tie
        marks += _curve(one, chosen, solid, main=one is placed[0])
    marks += _names(placed)
    if any(max(one.points) > solid for one in curves):
        marks.append(text(0, TOP + 1, "dashed: random data", anchor="start", colour="soft", size=12, halo=True))
    rows = (f"{one.name}: " + ", ".join(f"{label(v)} on {p}" for p, v in one.points.items()) for one in curves)
    return _scene(f"{what} against the number of ranks, on log scales. {'. '.join(rows)}.", marks)


def _curve(curve: Curve, chosen: int, solid: float, main: bool) -> Iterator[Mark]:
    stroke, radius = (3, 6) if main else (1.5, 3.5)
    ys = curve.points
    known = [p for p in ys if p <= solid]
    beyond = known[-1:] + [p for p in ys if p > solid]
    for part, dash in ((known, None), (beyond, [5, 3])):
        if len(part) > 1:
            yield lines([[_x(p) for p in part]], [ys[p] for p in part], colour=curve.colour, stroke=stroke, dash=dash)
    if chosen in ys:
        yield dot(_x(chosen), ys[chosen], radius, colour=curve.colour, outline=True)


def _names(curves: list[Curve]) -> Iterator[Mark]:
    """Name the upper curve above its end, and the lower one below, clear of both curves."""
    shared = set.intersection(*(set(one.points) for one in curves))
    upper = min(curves, key=lambda one: one.points[max(shared or one.points)])
    for one in curves:
        spanned = list(one.points)[-1 - math.ceil(len(one.name) / 3) :]  # three letters fit between two points
        last_ys = [curve.points[p] for curve in curves for p in spanned if p in curve.points]
        y = max(TOP - 2, min(last_ys) - 7) if one is upper else min(AXIS + 2, max(last_ys) + 17)
        x = _x(max(one.points))
        anchor = "end" if x > SPAN / 2 else "start"
        yield text(x, y, one.name, anchor=anchor, colour=one.colour, bold=True, halo=True)


def sends_scene(trace: Trace, label: Label) -> Scene | None:
    """A lane for each rank, with a bar for each message that it sends. None if they take no time."""
    sends = [event for event in trace.events if event.kind == "send"]
    end = float(max((event.end for event in sends), default=0))
    if not end:
        return None
    top = TOP + 6
    pitch = (AXIS - top) / trace.ranks
    marks = [
        text(0, TOP - 2, [("■ sending", PHASES["send"]), " (gaps are waits)"], anchor="start", colour="soft", size=12)
    ]
    for rank in range(0, trace.ranks, math.ceil(trace.ranks / 6)):
        marks.append(_side_label(top + (rank + 0.4) * pitch, f"rank {rank}"))
    busy = [0.0] * trace.ranks
    for event in sends:
        seconds = float(event.end - event.start)
        busy[event.rank] += seconds
        width = max(4, SPAN * seconds / end)  # at least a hairline
        if width > 20:
            width -= 4  # a gap before the next message
        x = SPAN * float(event.start) / end
        marks.append(rect(x, top + event.rank * pitch, width, 0.75 * pitch, colour=PHASES["send"]))
    marks.append(rule(0, AXIS, SPAN, AXIS, colour="line"))
    for x, words, anchor in ((0, "0", "start"), (SPAN / 2, "time", "middle"), (SPAN, label(end), "end")):
        marks.append(text(x, AXIS + 17, words, anchor=anchor, colour="soft", size=12))
    rows = ", ".join(f"rank {rank} for {label(seconds)}" for rank, seconds in enumerate(busy))
    return _scene(f"Timeline of {len(sends)} messages in {label(end)}. Sending: {rows}.", marks)
