"""Who sends how much to whom, as a map: ranks on a circle, a road for every pair that talks.

    rl.roads(rl.run("star"), rl.run("ring"))

A road goes one way, and is the wider the more bytes it carries; a rank is the larger the more go in and out at its two
doors. Numbers are in buffers (S).
"""

import math

from ...trace.trace import run_of
from ...utils.wording import plural
from ...verdicts import BadInput
from ._titles import titled
from .panels import PAPER, Panels, drawing, words
from .series import looks

RADIUS, ROOM = 82, 9.5  # of the circle, which grows with more ranks than eight; its radius for each of them
AROUND = 52  # pixels for what stands outside the circle
FEW = 16  # links that all have room for an arrowhead
LEAST = 205  # pixels: two maps stand side by side in a narrow notebook, three on a projector


def roads(*runs, title=None):
    """Draw a traffic map: ranks on a circle, joined by links whose width shows the bytes that they carry.

    The text version names the busiest rank and the busiest link. A rank that is at one end of every link, and is in
    the network's `multiport`, is drawn as a switch.

    Parameters
    ----------
    *runs
        Results of `rl.run`, which are drawn side by side.
    title
        What to see in the figure. What follows a newline replaces the subtitle.
    """
    if not runs:
        raise BadInput("a traffic map needs a run", "give it what rl.run returned")
    panels, lines = [], []
    for run in [run_of(run, "a traffic map") for run in runs]:
        run.trace.need_whole()
        size, carried = run.outputs[0].nbytes or 1, carried_by_link(run)
        doors = [(out + into) / size for out, into in zip(run.sent, run.received, strict=True)]
        name = run.algorithm.removesuffix("_allreduce")
        busiest = max(carried.values(), default=0)
        hub = next((r for r in range(run.ranks) if len(carried) > 4 and all(r in link for link in carried)), None)
        switch = hub in getattr(getattr(run, "network", None), "multiport", ())
        loads = [door for rank, door in enumerate(doors) if not (switch and rank == hub)]
        caption = f"busiest rank {max(loads):.4g} S"
        label = f"{name}, {plural(len(loads), 'rank')}" + " + switch" * switch
        lines.append(f"{label}, {plural(len(carried), 'one-way link')}: {caption}, busiest link {busiest:.4g} S")
        drawn = _map(doors, carried, lines[-1], looks([name])[0].colour, hub, switch)
        panels.append((label.replace("_", " "), drawn, caption.replace("rank", "rank:")))
    key = "Beside each rank: bytes sent plus received, where S is the size of one buffer. Wider links carry more."
    return Panels("\n".join(lines), panels, LEAST, titled(title, f"Traffic between the ranks\n{key}"))


def carried_by_link(run):
    """{link: buffers that it carries}."""
    size, carried = run.outputs[0].nbytes or 1, {}
    for event in run.trace.events:
        if event.kind == "send" and event.peer != event.rank:
            link = event.rank, event.peer
            carried[link] = carried.get(link, 0) + event.nbytes / size
    return carried


def _map(doors, carried, description, colour, hub, switch):
    seats = [rank for rank in range(len(doors)) if not (switch and rank == hub)]  # a gap leaves room for a hub's load
    angles = [2 * math.pi * sum(r < rank for r in seats) / len(seats) - math.pi / 2 for rank in range(len(doors))]
    radius = max(RADIUS, ROOM * len(doors))
    middle = radius + AROUND
    radii = [0 if rank == hub else radius for rank in range(len(doors))]
    places = [(middle + r * math.cos(angle), middle + r * math.sin(angle)) for r, angle in zip(radii, angles)]
    sizes = [6 * math.sqrt(max(door, 1)) for door in doors]  # an area says how much
    if switch:
        sizes[hub] = 27
    parts = [
        _road(places[a], places[b], sizes[a], sizes[b], nbytes, colour, (b, a) in carried, len(carried) <= FEW)
        for (a, b), nbytes in sorted(carried.items())
    ]
    for rank, ((x, y), size, angle) in enumerate(zip(places, sizes, angles)):
        look = f'fill="{PAPER}" stroke-width="2"'
        parts.append(f'<circle cx="{x:.1f}" cy="{y:.1f}" r="{size:.1f}" {look}/>')
        parts.append(words(x, y + 4, str(rank) if rank in seats else "switch"))
        away = radii[rank] + size + 12 + 9 * abs(math.cos(angle))  # a word is wider than high
        across, down = middle + away * math.cos(angle), middle + away * math.sin(angle)
        parts.append(words(across, down + 4, f"{doors[rank]:.4g} S" * (rank in seats), weight=600))
    return drawing(2 * middle, 2 * middle, description, parts, colours=False)


def _road(start, end, first, last, nbytes, colour, both_ways, few):
    """A line from rank to rank. Traffic both ways is two parallel lines, with arrowheads only if links are `few`.

    first, last: how large the circles of the sender and of the receiver are.  nbytes: in buffers.
    """
    (x, y), (to_x, to_y) = start, end
    length = math.hypot(to_x - x, to_y - y)
    along, aside = ((to_x - x) / length, (to_y - y) / length), ((to_y - y) / length, (x - to_x) / length)
    wide, head = 0.6 + 2 * nbytes, 6 + 2 * nbytes if few or not both_ways else 0
    shift = max(wide, head - 1) / 2 + 0.6 if both_ways else 0
    x, y = x + along[0] * first + shift * aside[0], y + along[1] * first + shift * aside[1]
    tip = to_x - along[0] * last + shift * aside[0], to_y - along[1] * last + shift * aside[1]
    neck = tip[0] - head * along[0], tip[1] - head * along[1]
    corners = [(neck[0] + side * head / 2 * aside[0], neck[1] + side * head / 2 * aside[1]) for side in (1, -1)]
    points = " ".join(f"{a:.1f},{b:.1f}" for a, b in [tip, *corners])
    line = f'<path d="M{x:.1f} {y:.1f}L{neck[0]:.1f} {neck[1]:.1f}" stroke="{colour}" stroke-width="{wide:.1f}"/>'
    return f'{line}<polygon points="{points}" fill="{colour}" stroke="none"/>' if head else line
