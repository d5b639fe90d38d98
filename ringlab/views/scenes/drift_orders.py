"""Why a tree drifts less: two orders of addition with their partial sums, each above the histogram of its errors."""

from __future__ import annotations

import math
from collections.abc import Iterator

import numpy as np

from ...numerics.additions import Array, Reduction
from ..palette import CYAN, colour_of
from .drift_sums import Sums, percent, rms
from .histogram import BASE, CENTRES, HALF, HEIGHT, Histogram, reach_of
from .scene import Mark, Scene, Step, dot, lines, text
from .units import noun

TOP, BOTTOM = 30, 214  # of the diagrams
MANY = 30  # elements, below which a difference in their typical error may be luck
LAYOUTS = {"wide": (88, 13), "narrow": (68, 9)}  # the radius of the ring, and of the largest partial sum


def orders_scene(pair: tuple[Sums, Sums]) -> Scene:
    """The sums of a ring and of another algorithm, in one format."""
    ring, other = pair
    name, additions = other.algorithm.name, ring.ranks - 1
    sizes = [np.array(list(map(rms, np.nan_to_num(one.exact[one.ranks :], posinf=0, neginf=0)))) for one in pair]
    largest = max(one.max() for one in sizes) or 1
    title, outcome = _verdict(pair, sizes)
    times = [round(1 + min(10, additions) * j / additions, 2) for j in range(additions + 1)]
    adding = "The larger a partial sum, the more its rounding can lose. The histograms show the errors made so far."
    steps = [Step(0, 0, "start", "Both add the same numbers, each in its own order.")]
    steps += [
        Step(times[j - 1], times[j], f"addition {j}", adding if j < additions else outcome)
        for j in range(1, additions + 1)
    ]

    histograms = [Histogram(centre, HALF, reach_of(pair)) for centre in CENTRES]
    counts = np.array(
        [[one.counts(row) for row in _errors_so_far(sums)] for sums, one in zip(pair, histograms, strict=True)]
    )
    heights = (BASE - BOTTOM - 22) * counts / np.maximum(1, counts.max(axis=(0, 2), keepdims=True))
    marks: list[Mark] = []
    for sums, histogram, size, each in zip(pair, histograms, sizes, heights, strict=True):
        colour, centre = colour_of(sums.algorithm.name) or CYAN, histogram.centre
        marks.append(text(centre - HALF, 20, sums.algorithm.name, anchor="start", colour=colour, size=16, bold=True))
        marks += _diagram(sums.algorithm.reduction, centre, colour, np.sqrt(size / largest), times)
        typical = sums.rms_error / sums.size if sums.label().endswith("%") else 0
        marks += histogram.marks(list(zip(times, each, strict=True)), sums.label(), colour, typical)
        look = {"anchor": "start", "colour": "soft", "size": 12, "only": "wide"}
        label = "errors in the sample" if sums.sampled else "errors of all elements"
        marks.append(text(centre - HALF, BOTTOM + 17, label, **look))
    source, results = other.algorithm.in_text, f"ring {ring.typical()}, {name} {other.typical()}"
    return Scene(
        title,
        f"{ring.ranks} ranks add in {ring.form} ({other.algorithm.in_subtitle}). "
        f"Each disc is a partial sum, and its area is its size.{ring.footnote()}",
        f"Typical {ring.form} error on {ring.ranks} ranks ({source}): {results}. {outcome}{ring.note()}{ring.scope()}",
        HEIGHT,
        ((4, 4), (2, 2)),
        marks,
        steps,
        opens=additions,
        key=f"{ring.ranks} ranks add in {ring.form}. The area of a disc is the size of a partial sum.{ring.footnote()}",
    )


def _errors_so_far(sums: Sums) -> Array:
    """After 0, 1, ... additions, the total relative error that they have made. The last row is the final error."""
    left, right = sums.operands
    with np.errstate(all="ignore"):
        from_inputs = np.nan_to_num(sums.drawn[-1] - sums.errors[-1])
        made = np.vstack([from_inputs, sums.stored[sums.ranks :] - (left + right)])
        total: Array = made.cumsum(axis=0) / sums.size
    return total


def _verdict(pair: tuple[Sums, Sums], sizes: list[Array]) -> tuple[str, str]:
    """The title, and the last caption."""
    ring, other = pair
    name, neutral = noun(other.algorithm.name), f"The same {ring.form} numbers, added by two algorithms"
    lopsided = bool(ring.input_loss) != bool(other.input_loss)  # the inputs dwarf the error of only one
    if not lopsided and (trouble := ring.trouble() or other.trouble()):
        return _shared_trouble(pair) or neutral, trouble
    outcome = f"The typical error is {ring.typical()} for the ring, and {other.typical()} for the {name}."
    if ring.overflowed or other.overflowed:
        return neutral, outcome
    ours, theirs = ring.rms_error, other.rms_error
    if not (ours or theirs):
        return neutral, outcome
    if max(ours, theirs) < 1.15 * min(ours, theirs):
        return f"Here the ring and the {name} drift about equally far", "Their errors differ by less than 15%."
    if lopsided or not (ours and theirs):
        if loss := ring.input_loss or other.input_loss:
            outcome += f" Rounding the inputs loses {percent(loss)} in both."
        return f"Here the {'ring' if ours < theirs else name} drifts less", outcome
    if ours < theirs:
        return "Here the ring drifts less", f"The error of the {name} is {theirs / ours:.1f} times that of the ring."
    outcome = f"The ring's error is {ours / theirs:.1f} times that of the {name}."
    enough = ring.errors.shape[1] >= MANY and ring.representative and other.representative
    if sizes[0].mean() < 1.15 * sizes[1].mean() or not enough:
        return f"Here the {name} drifts less", outcome
    reason = f"Both make {ring.ranks - 1} additions, but the ring forms more large sums, which lose the most."
    return f"The {name} drifts less, because its partial sums stay smaller", f"{reason} {outcome}"


def _shared_trouble(pair: tuple[Sums, Sums]) -> str | None:
    """A title for a loss that neither order of additions avoids."""
    if all(sums.overflowed for sums in pair):
        return f"Here {pair[0].form} overflows in either order"
    if all(sums.input_loss for sums in pair):
        return f"Here rounding the inputs to {pair[0].form} loses more than either order"
    return None


def _diagram(reduction: Reduction, centre: float, colour: str, radii: Array, times: list[float]) -> Iterator[Mark]:
    """The ranks, and a disc that appears with each addition: on a circle for a ring, and otherwise as a tree."""
    additions = reduction.additions
    ranks = len(additions) + 1
    chain = all(min(left, right) < ranks for left, right, _ in additions)
    circle = ranks > 2 and chain and len({one.rank for one in additions}) == len(additions)
    places = [] if circle else _as_tree(reduction, centre)
    for j, (left, right, _) in enumerate([] if circle else additions):
        xs, ys = zip(places[left], places[ranks + j], places[right], strict=True)
        yield lines([xs], ys, colour=colour, keys={"opacity": [(times[j], 0.15), (times[j + 1], 0.6)]})
    for only, (around, widest) in LAYOUTS.items():
        middle = (TOP + BOTTOM) / 2
        spots = [{"x": x, "y": y} for x, y in places]
        if circle:
            angles = [2 * math.pi * (rank + 0.5) / ranks for rank in (*range(ranks), *(one.rank for one in additions))]
            spots = [{"x": centre, "dx": around * math.sin(a), "y": middle - around * math.cos(a)} for a in angles]
            yield dot(centre, middle, around, colour=colour, stroke=1, opacity=0.4, only=only)
        yield from (dot(r=1.6 if ranks > 32 else 2, colour="soft", only=only, **spot) for spot in spots[:ranks])
        for j, (spot, radius) in enumerate(zip(spots[ranks:], radii, strict=True)):
            growing = {"r": [(times[j], 0), (times[j + 1], widest * radius)]}
            yield dot(r=0, colour=colour, outline=True, only=only, keys=growing, **spot)


def _as_tree(reduction: Reduction, centre: float) -> list[tuple[float, float]]:
    """Ranks along the top, and each partial sum below its two operands."""
    ranks = len(reduction.additions) + 1
    above, levels = [[rank] for rank in range(ranks)], [0] * ranks
    for left, right, _ in reduction.additions:
        above.append(min(above[left], above[right]) + max(above[left], above[right]))
        levels.append(1 + max(levels[left], levels[right]))
    xs = [centre + 0.94 * HALF * ((2 * above[-1].index(rank) + 1) / ranks - 1) for rank in range(ranks)]
    for left, right, _ in reduction.additions:
        xs.append((xs[left] + xs[right]) / 2)
    return [(x, TOP + 6 + (BOTTOM - TOP - 12) * level / levels[-1]) for x, level in zip(xs, levels, strict=True)]
