"""The matrix of a still picture with many ranks, as matrix.js draws it."""

import itertools
import math
from collections.abc import Iterator, Sequence

from .scene import Data, Replay, Scene, Terms
from .shapes import box, path, ramp, text


def shade(some: Sequence[Terms], ranks: int) -> tuple[str, float]:
    """The class and opacity of one chunk, or on average of several."""
    if any(terms.unknown for terms in some):
        return "shade", 0
    if any(terms.most > 1 for terms in some):
        return "shade twice", 1
    if all(terms.complete for terms in some):
        return "shade full", 1
    count = sum(len(terms.counts) for terms in some) / len(some)
    return "shade", (14 + 5 * math.floor(14 * max(0, count - 1) / max(1, ranks - 2))) / 100


def matrix(run: Replay, scene: Scene, plan: Data, received: set[tuple[int, int]]) -> Iterator[str]:
    """A column per rank and a row per chunk. `received` are the (rank, chunk) pairs that have just changed."""
    (x0, y0, col, row), ranks, chunks = plan["matrix"], run.ranks, run.chunks
    yield text("axis", x0 + ranks * col / 2, 12, "rank (a column is one rank's buffer)")
    yield from (text("axis", x0 + (r + 0.5) * col, y0 - 7, r) for r in range(0, ranks, _every(18, col)))
    for chunk in range(0, chunks, _every(14, row)):
        yield text("name", x0 - 6, y0 + (chunk + 0.5) * row + 4, run.name(chunk))
    drawn = [chunk for chunk in range(chunks) if chunk not in run.empty]
    paths: dict[tuple[str, float], str] = {}
    for rank in range(ranks):
        shades: dict[tuple[str, float], list[int]] = {}
        for chunk in drawn:
            shades.setdefault(shade([scene.held[rank * chunks + chunk]], ranks), []).append(chunk)
        shades["fresh", 0] = [chunk for chunk in drawn if (rank, chunk) in received]
        for look, some in shades.items():
            boxes = (box(x0 + rank * col, y0 + first * row, col, count * row) for first, count in _stretches(some))
            paths[look] = paths.get(look, "") + "".join(boxes)
    fresh = paths.pop(("fresh", 0))
    for (kind, opacity), d in paths.items():
        yield path(kind, d, f' fill-opacity="{opacity}" shape-rendering="crispEdges"')
    grid = [f"M{x0 + r * col:g} {y0}v{chunks * row:g}" for r in range(1, ranks) if col >= 9]
    grid += [f"M{x0} {y0 + c * row:g}h{ranks * col:g}" for c in range(1, chunks) if row >= 9]
    yield path("grid", "".join(grid)) + path("fresh", fresh)
    for first, count in _stretches(run.empty):
        yield path("void", box(x0, y0 + first * row, ranks * col, count * row))
        words = text("detail", x0 + ranks * col / 2, y0 + (first + count / 2) * row + 4, "empty: no elements")
        yield words * (count * row >= 12)
    mail = ""
    for (src, dst, _, carried, *_), u in zip(scene.moves, scene.flights, strict=False):
        wraps = run.data["shape"] == "ring" and abs(dst - src) == ranks - 1 > 1
        way = math.copysign(1, src - dst) if wraps else dst - src
        x = x0 + (src + way * ramp(u, 0, 1) + 0.5) % ranks * col
        for first, count in _stretches([chunk for chunk in carried if chunk not in run.empty]):
            mail += f"M{x:.1f} {y0 + (first + 0.5) * row:.1f}v{(count - 1) * row:.1f}"
    yield path("mail", mail, f' stroke-width="{min(8, 2 + 0.25 * col):.1f}"')


def _stretches(numbers: Sequence[int]) -> Iterator[tuple[int, int]]:
    """(first, count) of each run of consecutive numbers."""
    for _, group in itertools.groupby(enumerate(numbers), lambda pair: pair[1] - pair[0]):
        some = list(group)
        yield some[0][1], len(some)


def _every(room: float, step: float) -> int:
    return int(2 ** max(0, math.ceil(math.log2(room / step))))
