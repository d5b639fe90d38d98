"""The rounds of a ring: rings of several sizes run on one clock, and then their time is added up by colour."""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

import numpy as np

from ..figures.cost_model import CostModel
from ..palette import PHASES
from .scene import SPAN, Keys, Mark, Scene, Step, Words, dot, eased, fade_in, fade_out, lines, rect, rule, text
from .units import size_text, time_text

LATENCY, TRANSFER = PHASES["latency"], PHASES["transfer"]
MAX_ROWS, MAX_RANKS = 6, 32  # beyond these, rounds are too narrow to count
TOP, AXIS, HEIGHT, BAR = 24, 312, 350, 22
LABEL = 250  # units that the time at the end of a bar can take, in a narrow picture
START, RUNNING, SORTING = 1.0, 9.0, (13.0, 15.5)  # seconds: when the clock starts, how long it runs, the sorting


@dataclass(frozen=True)
class Ring:
    """One row: the latency and the transfer time of each round, in seconds."""

    ranks: int
    latency: float
    transfers: list[float]

    @classmethod
    def of(cls, model: CostModel, ranks: int) -> Ring:
        """The reduce-scatter's transfers include their additions."""
        chunk = model.size / ranks
        copying = chunk / model.rate
        return cls(ranks, model.alpha, [copying + chunk * model.gamma] * (ranks - 1) + [copying] * (ranks - 1))

    @property
    def starts(self) -> list[float]:
        """When each round begins and, last, when the all-reduce ends."""
        return [0, *np.cumsum(np.add(self.transfers, self.latency))]


def rounds_scene(model: CostModel, ranks: Sequence[int]) -> Scene:
    """The figure for rings of these sizes, in ascending order."""
    rings = [Ring.of(model, p) for p in ranks]
    limit, longest = model.size * (2 / model.rate + model.gamma), rings[-1].starts[-1]
    scale, pace = SPAN / max(longest, limit), RUNNING / longest  # units and animation seconds per second
    pitch = min(72, (AXIS - TOP) / len(rings))
    ys = AXIS - pitch * (np.arange(len(rings), 0, -1) - 0.5)
    marks: list[Mark] = []
    for ring, y in zip(rings, ys, strict=True):
        marks += [*_ring(ring, y, pace), *_labels(ring, y, model), *_bar(ring, y, scale, pace)]
    marks += _axis(SPAN / scale)
    crossed = [float(y) for ring, y in zip(rings, ys, strict=True) if 0 <= (limit - ring.starts[-1]) * scale < LABEL]
    marks += _limit(limit * scale, time_text(limit), ys[0] - pitch / 2, crossed)
    for ring, y in zip(rings, ys, strict=True):
        total = ring.starts[-1]
        look = {"anchor": "start", "bold": True, "halo": True, "keys": fade_in(START + total * pace, 0.1)}
        marks.append(text(total * scale, y + 5, time_text(total), dx=6, **look))

    moving = "the transfer and addition of one chunk" if model.gamma else "the transfer of one chunk"
    key: Words = [
        f"Ring all-reduce of {size_text(model.size)} at {size_text(model.rate)}/s. Each round is ",
        (f"a {time_text(model.alpha)} wait (latency)", LATENCY),
        ", then ",
        (moving, TRANSFER),
        ".",
    ]
    rows = (
        f"{ring.ranks} ranks: {len(ring.transfers)} rounds, latency {time_text(ring.latency * len(ring.transfers))}, "
        f"transfer {time_text(sum(ring.transfers))}"
        for ring in rings
    )
    return Scene(
        "More ranks mean smaller chunks, but more rounds to wait for",
        key,
        f"The rounds of a ring all-reduce of {size_text(model.size)}. {'; '.join(rows)}.",
        HEIGHT,
        ((222, 70), (4, 66)),
        marks,
        _steps(rings, pace, bool(model.gamma)),
        opens=len(rings),
        toggle=("Add up by colour", "Back to rounds"),
        key=[
            f"{size_text(model.size)} at {size_text(model.rate)}/s. Each round: ",
            (f"{time_text(model.alpha)} of latency", LATENCY),
            ", then ",
            (moving, TRANSFER),
        ],
    )


def _steps(rings: list[Ring], pace: float, adds: bool) -> list[Step]:
    why: Words = [
        "P ranks split the buffer into P chunks. ",
        "They need P − 1 rounds to add them up, and P − 1 more to share the sums. The ",
        ("total transfer time levels off", TRANSFER),
        ", while the ",
        ("total wait keeps growing", LATENCY),
        ".",
    ]
    ends = [START, *(round(START + ring.starts[-1] * pace, 2) for ring in rings)]
    steps = [Step(0, 0, "start", why)]
    steps += [Step(ends[i], ends[i + 1], f"{ring.ranks} ranks have finished", why) for i, ring in enumerate(rings)]
    most = "send the buffer twice and add it once" if adds else "send the buffer twice"
    totals: Words = [
        "The same pieces, regrouped. Together, ",
        ("the transfers", TRANSFER),
        f" never take longer than it takes to {most}. But every extra rank adds two more ",
        ("latencies", LATENCY),
        ".",
    ]
    return [
        *steps,
        Step(*SORTING, "added up by colour", totals, "Added up: transfer levels off, but latency keeps growing"),
    ]


def _ring(ring: Ring, y: float, pace: float) -> Iterator[Mark]:
    """A small ring whose chunks, drawn as arcs, move on by one link in each round."""
    radius, place = 17, {"dx": -200, "only": "wide"}
    link = 2 * math.pi * radius / ring.ranks
    dash = [round(0.6 * link, 2), round(0.4 * link, 2)]
    moves: Keys = []
    for k, (start, end) in enumerate(zip(ring.starts, ring.starts[1:], strict=False)):
        moves += [
            (START + (start + ring.latency) * pace, -(k + 0.2) * sum(dash)),
            (START + end * pace, -(k + 1.2) * sum(dash)),
        ]
    yield dot(0, y, radius, colour="line", stroke=1, **place)
    yield dot(0, y, radius, colour=TRANSFER, stroke=5, dash=dash, keys={"offset": moves}, **place)
    for angle in np.linspace(0, 2 * math.pi, ring.ranks, endpoint=False):
        size = min(3.5, 0.26 * link)
        yield dot(0, y + radius * math.sin(angle), size, dx=-200 + radius * math.cos(angle), only="wide")


def _labels(ring: Ring, y: float, model: CostModel) -> Iterator[Mark]:
    chunk = size_text(model.size / ring.ranks)
    ranks, rounds = f"{ring.ranks} ranks", f"{len(ring.transfers)} rounds of {chunk}"
    yield text(0, y - 3, ranks, dx=-172, anchor="start", bold=True, size=14, only="wide")
    yield text(0, y + 14, rounds, dx=-172, anchor="start", colour="soft", only="wide")
    yield text(
        0, y - BAR / 2 - 4, [(ranks, "ink"), f"  {rounds}"], anchor="start", colour="soft", size=12, only="narrow"
    )


def _bar(ring: Ring, y: float, scale: float, pace: float) -> Iterator[Mark]:
    """The pieces in the order of time. A cover uncovers them as the clock runs."""
    top, starts = y - BAR / 2, ring.starts
    moved = [0, *np.cumsum(ring.transfers)]

    def piece(start: float, sorted_start: float, seconds: float, colour: str) -> Mark:
        keys = {"x": eased(*SORTING, start * scale, sorted_start * scale)}
        return rect(0, top, seconds * scale, BAR, colour=colour, keys=keys)

    for k, transfer in enumerate(ring.transfers):
        yield piece(starts[k] + ring.latency, moved[k], transfer, TRANSFER)
    for k in range(len(ring.transfers)):
        yield piece(starts[k], moved[-1] + k * ring.latency, ring.latency, LATENCY)
    waits = moved[-1] + ring.latency * np.arange(1, len(ring.transfers))
    for edges, keys in ((starts[1:-1], fade_out(SORTING[0])), ([*moved[1:], *waits], fade_in(SORTING[1]))):
        yield lines([[x * scale] * 2 for x in edges], [top, top + BAR], colour="paper", stroke=1.2, keys=keys)
    length, end = starts[-1] * scale, START + starts[-1] * pace
    uncovering = {"x": [(START, 0), (end, length)], "width": [(START, length + 3), (end, 3)]}
    yield rect(0, top - 1, 0, BAR + 2, colour="paper", keys=uncovering)


def _axis(longest: float) -> Iterator[Mark]:
    decade = 10.0 ** math.floor(math.log10(longest / 4))
    step = next(k * decade for k in (1, 2, 5, 10) if longest / (k * decade) < 5)
    ticks = step * np.arange(longest // step + 1)
    yield rule(0, AXIS, SPAN, AXIS, colour="soft")
    yield lines([[tick / longest * SPAN] * 2 for tick in ticks], [AXIS, AXIS + 4], colour="soft")
    for tick in ticks:
        yield text(tick / longest * SPAN, AXIS + 17, time_text(tick), colour="soft", size=12)
    yield text(SPAN / 2, AXIS + 33, "time since the start", colour="soft", keys=fade_out(SORTING[0]))
    yield text(SPAN / 2, AXIS + 33, "total time of each kind", colour="soft", keys=fade_in(SORTING[1]))


def _limit(x: float, seconds: str, top: float, gaps: list[float]) -> Iterator[Mark]:
    """What the transfers approach, shown once they have been added up. The line has `gaps` at the rows' labels."""
    keys = fade_in(SORTING[1])
    ends = [top - 4, *(y + side * BAR / 2 for y in gaps for side in (-1, 1)), AXIS]
    for start, end in zip(ends[::2], ends[1::2], strict=True):
        yield rule(x, start, x, end, dash=[2, 3], stroke=1.5, keys=keys)
    look = {"colour": TRANSFER, "bold": True, "anchor": "end" if x > SPAN / 3 else "start", "keys": keys}
    yield text(x, top - 9, f"transfer stays below {seconds}", only="wide", **look)
    yield text(x, top - 9, f"limit: {seconds}", size=12, only="narrow", **look)
