"""The process groups of a device mesh: one drawing of the ranks for each axis."""

import math
from collections.abc import Mapping

import numpy as np

from ...utils import validate
from ...utils.format_units import in_bytes
from ...verdicts import BadInput
from ._titles import titled
from .panels import PAPER, Panels, drawing, words

MAX_RANKS = 64
MARGIN, RADIUS, DEPTH = 26, 13, 44  # pixels; DEPTH is the diagonal step of the third axis


def device_mesh(
    layout: Mapping[str, int], sent: Mapping[str, float] | None = None, *, title: str | None = None
) -> Panels:
    """Draw ranks as a grid, with one panel for the process groups of each axis.

    Parameters
    ----------
    layout
        The name and size of up to three axes, with at most 64 ranks. Ranks are consecutive along the last axis.
    sent
        The bytes that rank 0 sends along each axis. They set the width of the lines. What follows a newline in an
        axis's name is a note, written under its panel.
    title
        What to see in the figure. What follows a newline replaces the subtitle.

    Examples
    --------
    >>> device_mesh({"data": 2, "tensor": 2}, {"tensor": 4000})
    data groups: [0, 2] [1, 3]
    tensor groups: [0, 1] [2, 3]; rank 0 sends 4 kB
    """
    if not isinstance(layout, Mapping) or not 1 <= len(layout) <= 3:
        raise BadInput(f"layout={validate.shown(layout)} must have one to three axes", 'write {"data": 2, "tensor": 4}')
    shape = [validate.whole(f"layout[{name!r}]", size, 1, MAX_RANKS) for name, size in layout.items()]
    if math.prod(shape) > MAX_RANKS:
        raise BadInput(f"the layout has {math.prod(shape):,} ranks", f"at most {MAX_RANKS} can be drawn")
    sent = {} if sent is None else sent
    if not isinstance(sent, Mapping) or not all(_split(name)[0] in layout for name in sent):
        raise BadInput(f"sent={validate.shown(sent)} must map axes of the layout to bytes")
    volumes = {_split(name)[0]: float(validate.number(f"sent[{name!r}]", size, "bytes")) for name, size in sent.items()}
    notes = dict(map(_split, sent))

    mesh, full = np.arange(math.prod(shape)).reshape(shape), [1, 1, *shape][-3:]
    pitch = DEPTH * full[0] + 20
    places = [(MARGIN + pitch * x + DEPTH * z, MARGIN + pitch * y + DEPTH * z) for z, y, x in np.ndindex(*full)]
    groups = [np.moveaxis(mesh, axis, -1).reshape(-1, size).tolist() for axis, size in enumerate(shape)]
    grid = [_line(places, group, 'stroke-opacity=".3" stroke-dasharray="2 4"') for axis in groups for group in axis]
    nodes = [
        f'<circle cx="{x}" cy="{y}" r="{RADIUS}" fill="{PAPER}"/>{words(x, y + 4, str(rank), weight=600)}'
        for rank, (x, y) in enumerate(places)
    ]
    panels, lines = [], []
    for name, members in zip(layout, groups, strict=True):
        volume = f"rank 0 sends {in_bytes(volumes[name])}" if name in volumes else ""
        volume += f":\n{notes[name]}" if notes.get(name) else ""
        lines.append(f"{name} groups: {' '.join(map(str, members))}" + f"; {volume}".replace("\n", " ") * bool(volume))
        width = 1.5 + 9 * volumes.get(name, 0) / max([1, *volumes.values()])
        links = [_line(places, group, f'stroke-width="{width:.1f}"') for group in members]
        picture = drawing(places[-1][0] + MARGIN, places[-1][1] + MARGIN, lines[-1], grid + links + nodes, False)
        panels.append((f"{name} groups", picture, volume))
    key = "Circles are ranks, and a solid line joins the ranks of one group." + " Wider lines carry more." * bool(sent)
    return Panels("\n".join(lines), panels, title=titled(title, f"The process groups of {mesh.size} ranks\n{key}"))


def _split(name: str) -> tuple[str, str]:
    """Return an axis and the note that follows it after a newline."""
    axis, newline, note = str(name).partition("\n")
    return axis if newline else name, note


def _line(places: list[tuple[int, int]], group: list[int], style: str) -> str:
    (x, y), (to_x, to_y) = places[group[0]], places[group[-1]]
    return f'<path d="M{x} {y}L{to_x} {to_y}" {style}/>'
