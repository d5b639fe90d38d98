"""Why a sum drifts: one element passes round the ring, and snaps to the nearest number of the format at every rank."""

from __future__ import annotations

import math
from collections.abc import Iterator
from dataclasses import dataclass

import numpy as np

from ...numerics._gradients import Gradients
from ...numerics.additions import Array
from ...wires.dtypes import format_of
from ..figures.series import label_width
from .drift_sums import DWARFS, Sums, Traced, colour_of_format, in_format, number, percent, rms
from .scene import SPAN, Keys, Mark, Scene, Step, Words, dot, eased, fade_in, fade_out, lines, rect, rule, text

CENTRES, HALVES = (340, 865), (340, 135)  # of the two panels
TOP, BOTTOM, HEIGHT = 62, 320, 356  # the first and last row; the picture
RANK_COLUMN = 152  # pixels for "rank 63" and "−8.5e−10" in the font of a slide
PITCH = 1.6  # between the positions at which ticks are looked for: about a pixel
COLUMNS = 34  # bits in the close-up


@dataclass(frozen=True)
class Walk:
    """One element's running sum in one format, with an entry for each rank."""

    form: str
    ranks: list[int]  # in the order in which they add
    inputs: Array
    stored: Array
    exact: Array
    errors: Array
    original: Array  # the exact sums of the inputs before their rounding
    converted: float = 0  # what rounding the inputs has added to the exact sum

    @classmethod
    def of(cls, sums: Sums, element: int) -> Walk:
        """That element of a ring's sums."""
        ranks, chain = sums.way(element), sums.chain[:, element]
        stored, exact, errors = (values.take(chain) for values in (sums.stored, sums.exact, sums.errors))
        inputs, original = sums.stored[ranks, element], sums.original.take(chain)
        return cls(sums.form, ranks, inputs, stored, exact, errors, original, float(sums.converted[element]))

    @property
    def finite(self) -> int:
        """The number of ranks before the first overflow."""
        return int(np.isfinite(self.errors).cumprod().sum())

    @property
    def spoilt(self) -> bool:
        """Whether rounding the inputs has lost far more than the additions have."""
        return bool(abs(self.converted) > DWARFS * abs(self.errors[-1]))

    @property
    def error(self) -> float:
        """The error that the figure names."""
        return self.converted if self.spoilt else float(self.errors[-1])

    @property
    def centres(self) -> Array:
        """The sums that are drawn as exact."""
        return self.original if self.spoilt else self.exact

    @property
    def offsets(self) -> Array:
        """How far the stored sums are from them, up to the first overflow."""
        return np.asarray(self.stored[: self.finite] - self.centres[: self.finite])

    def unrounded(self, rank: int) -> float:
        """The result of this rank's addition before it is rounded."""
        return float(self.inputs[rank]) + (float(self.stored[rank - 1]) if rank else 0)


def typical_element(low: Sums, high: Sums) -> int:
    """An element whose error in both formats is within 25% of the typical one, or else the closest in the first.

    Among several, it is the one whose smallest input is largest, so that every addition can be read.
    """
    used = np.flatnonzero(high.exact.any(axis=0))
    errors = np.abs(np.nan_to_num([low.errors[-1, used], high.errors[-1, used]], posinf=0, neginf=0))
    distances = [np.abs(one / (rms(one) or 1) - 1) for one in errors]
    distance = np.max(distances, axis=0)
    if distance.min() > 0.25:  # as for 16-bit inputs, which fp32 adds almost exactly
        distance = distances[0]
    near = used[distance <= max(0.25, distance.min())]
    return int(near[np.abs(high.stored[: high.ranks, near]).min(axis=0).argmax()])


def _gap(form: str, size: float) -> float:
    """The distance between neighbouring numbers of about this size."""
    return max(float(format_of(form).smallest), math.ldexp(1, math.frexp(size)[1] - format_of(form).digits))


def ticks_scene(ring: Traced, values: Array, form: str = "fp16", whole: Gradients | None = None) -> Scene:
    """The figure for one data set, with a row per rank, in `form` beside fp32."""
    sums = Sums(ring, values, form, whole), Sums(ring, values, "fp32", whole)
    element = typical_element(*sums)
    low, high = (Walk.of(one, element) for one in sums)
    ranks = len(values)
    largest = float(np.abs(values[low.ranks, element].cumsum()).max())
    largest = min(largest, format_of(form).largest) if low.finite > 1 else largest
    gap = _gap(form, largest)
    if not low.inputs.any():  # zoom in until zero is visibly apart from the exact sum
        gap = min(gap, math.ldexp(0.25, math.frexp(largest)[1]))
        gap = max(gap, _gap("fp32", largest))
    zoom = gap / _gap("fp32", largest)
    worst = [float(np.abs(walk.offsets).max(initial=0)) for walk in (low, high)]
    unit = max(1.7 * gap / HALVES[0], 1.1 * worst[0] / HALVES[0], 1.1 * zoom * worst[1] / HALVES[1])
    ys = np.linspace(TOP, BOTTOM, ranks)
    title, summary = _finding(low, sums[0])
    steps = _steps(low, high, zoom, summary)
    marks = [*_rows(low if low.finite == ranks and low.inputs.any() else high, ys)]
    marks += [*_panel(low, 0, unit, 1, ys, steps), *_panel(high, 1, unit / zoom, zoom, ys, steps)]
    marks += [*_labels(low, high, zoom, steps), *_example(low, unit, ys, steps)]
    # Saved notebooks compare this text under nbval, so each error keeps its own notation here.
    description = f"One element is summed on a ring of {ranks} ranks ({ring.source}). " + " ".join(
        f"Result in {walk.form}: {_outcome(walk, walk)}." for walk in (low, high)
    )
    return Scene(
        title,
        f"One element is summed along a ring of {ranks} ranks ({ring.source}).{sums[0].note()}",
        description + sums[0].note(),
        HEIGHT,
        ((RANK_COLUMN, 16), (74, 2)),
        marks,
        steps,
        opens=ranks,
        toggle=("Magnify fp32", "Same scale"),
        key=sums[0].note().strip(),
    )


def _finding(walk: Walk, sums: Sums) -> tuple[str, str]:
    """The title, and the caption of the result."""
    rows = "Each row zooms in on the number line around that rank's exact sum."
    if walk.finite < len(walk.errors):
        overflow = f"At rank {walk.ranks[walk.finite]}, the {walk.form} sum overflows: {_limit(walk.form)}."
        return f"This sum is too large for {walk.form}", overflow
    if not walk.inputs.any():
        return f"These inputs are too small for {walk.form}", "They underflow to zero before anything is added."
    if walk.spoilt:
        whole = f" Over all elements, the loss is {percent(sums.input_loss)}." * bool(sums.input_loss)
        return f"Here rounding the inputs to {walk.form} loses more than adding them", (
            f"Rounding the inputs changes this sum by {number(abs(walk.converted))}.{whole} {rows}"
        )
    if not walk.errors.any():
        lands = f"{rows} Every sum lands on a tick."
        if sums.totals.from_additions or sums.overflowed:
            return f"For this element, {walk.form} can store every partial sum", lands
        return f"Here {walk.form} can store every partial sum, so nothing drifts", lands
    snaps = f"{rows} After each addition, the sum snaps to the nearest tick."
    if not walk.errors[-1]:
        return f"{walk.form} rounds the running sum, but here the roundings cancel", snaps
    wider = "Larger sums have wider gaps between ticks, so they can drift further."
    return f"{walk.form} rounds the running sum, so it drifts from the exact sum", f"{snaps} {wider}"


def _limit(form: str) -> str:
    return f"the largest {form} number is {number(format_of(form).largest, 5)}"


def _outcome(walk: Walk, *compared: Walk) -> str:
    """How a sum ends. Its error has an exponent if any of the compared errors needs one."""
    if walk.finite < len(walk.errors):
        return "overflow"
    if not walk.inputs.any():
        return "underflow"
    if not walk.error:
        return "exact"
    has_exponent = any("e" in number(one.error, plain=1e-3 if one.spoilt else 1e-9) for one in compared)
    size = number(abs(walk.error), plain=1 if has_exponent else 1e-9)
    return f"{'inputs ' * walk.spoilt}{size} too {'high' if walk.error > 0 else 'low'}"


def _steps(low: Walk, high: Walk, zoom: float, summary: str) -> list[Step]:
    ranks = len(low.errors)
    first = f"Rank {low.ranks[0]} starts the sum. Nothing has been added yet."
    steps = [Step(0, 0, f"rank {low.ranks[0]}", first, detail=_bits((low, high), 0))]
    for rank in range(1, ranks):
        rest, seconds = (1.5, 1.2) if rank == 1 else (0.8, 1.2) if rank < 4 else (0.0, min(0.8, 10 / ranks))
        begin = round(steps[-1].end + rest, 2)
        said, bits = _addition(low, rank), _bits((low, high), rank)
        name = f"rank {low.ranks[rank]}"
        steps.append(Step(begin, round(begin + seconds, 2), name, said, detail=bits, clicked=rank < 3))
    rounded = high.errors[: high.finite].any()
    fate = "snaps to them" if rounded else "overflows too" if high.finite < ranks else "lands exactly on them"
    magnified = f"Magnified {number(zoom, 9)} times, fp32 has ticks too, and its sum {fate}."
    end, bits = steps[-1].end, _bits((low, high), ranks - 1)
    result = Step(end, round(end + 0.4, 2), "the result", summary, detail=bits)
    return [*steps, result, Step(round(end + 4, 2), round(end + 6, 2), "fp32 magnified", magnified, detail=bits)]


def _addition(walk: Walk, rank: int) -> str:
    adds = f"Rank {walk.ranks[rank]} adds {number(walk.inputs[rank], 3)}."
    if not walk.inputs[rank] and walk.original[rank] != walk.original[rank - 1]:
        return f"The input of rank {walk.ranks[rank]} underflows to zero in {walk.form}, so it adds nothing."
    if rank >= walk.finite:
        return f"{adds} The sum has overflowed: {_limit(walk.form)}."
    if walk.unrounded(rank) == walk.stored[rank]:
        return f"{adds} The result, {number(walk.stored[rank], 5)}, happens to lie on a tick."
    wanted, stored = walk.unrounded(rank), float(walk.stored[rank])
    digits = next((n for n in range(5, 17) if number(wanted, n) != number(stored, n)), 17)
    result, tick = number(wanted, digits), number(stored, digits)
    return f"{adds} {walk.form} cannot store the result, {result}, so it snaps to the nearest tick, {tick}."


def _bits(walks: tuple[Walk, Walk], rank: int) -> Words:
    """The unrounded sum in binary, a line per format, with the bits that do not fit set apart."""
    finite = np.abs(np.concatenate([walk.stored[: walk.finite] for walk in walks]))
    top = math.frexp(finite.max(initial=0))[1]  # the place above the leading bit of the largest sum
    point = top if not -4 < top <= 16 else 0
    parts: list[str | tuple[str, str]] = []
    for walk in walks:
        parts.append(f"{walk.form} ")
        if rank >= walk.finite:
            parts.append("overflow\n")
            continue
        wanted, stored = abs(walk.unrounded(rank)), abs(float(walk.stored[rank]))
        last = math.frexp(_gap(walk.form, wanted))[1] - 1 if wanted else point
        kept, lost = "−" if walk.unrounded(rank) < 0 else " ", ""
        for place in range(max(top, point + 1), max(top, point + 1) - COLUMNS, -1):
            bit = " " if place > point and wanted < 2.0**place else str(int(wanted / 2.0**place) % 2)
            if place >= last:
                kept += bit + "." * (place == point)
            elif wanted % 2.0 ** (place + 1) or place >= point:
                lost += bit + "." * (place == point)
        rounding = "fits" if stored == wanted else f"rounded {'up' if stored > wanted else 'down'}"
        parts += [
            (kept, colour_of_format(walk.form)),
            (lost, "soft"),
            f"{f' × 2^{point}' if point else ''}  {rounding}\n",
        ]
    return parts


def _rows(walk: Walk, ys: Array) -> Iterator[Mark]:
    """Each row's rank, and the exact sum on which it is centred."""
    size = np.abs(walk.centres[np.isfinite(walk.centres)]).max(initial=0)
    look = {"anchor": "end", "size": 12}
    yield text(0, TOP - 17, "sum so far", dx=-14, only="wide", **look)
    yield text(0, TOP - 17, "rank  sum", dx=-6, only="narrow", **look)
    for rank in range(len(ys) - 1, -1, -math.ceil(len(ys) / 17)):
        y, fixed = ys[rank] + 4, f"{walk.centres[rank]:,.{max(0, 3 - len(str(int(size))))}f}".replace("-", "−")
        words = fixed if 0.1 <= size < 1e5 else number(walk.centres[rank], 2, plain=1e-2)
        name = str(walk.ranks[rank])
        yield text(0, y, f"rank {name}", dx=-RANK_COLUMN, anchor="start", size=12, colour="soft", only="wide")
        yield text(0, y, name, dx=-74, anchor="start", size=12, colour="soft", only="narrow")
        yield text(0, y, words, dx=-14, only="wide", **look)
        yield text(0, y, words, dx=-6, only="narrow", **look)


def _panel(walk: Walk, side: int, unit: float, zoom: float, ys: Array, steps: list[Step]) -> Iterator[Mark]:
    """One format. `unit` is the error per horizontal unit; with a `zoom`, only once the panel has been magnified."""
    centre, half, colour, tall = (
        CENTRES[side],
        HALVES[side],
        colour_of_format(walk.form),
        min(6.5, 0.36 * (ys[1] - ys[0])),
    )
    begin, end = steps[-1].begin, steps[-1].end
    growth = [(begin, 1 / zoom), *((begin + (end - begin) * k / 6, 3.0 ** (k - 6)) for k in range(1, 7))]
    zooming = {"zoom": growth} if zoom > 1 else {}
    appearing = fade_in(begin + 1.2, 1) if zoom > 1 else None
    samples = np.arange(-half, half, PITCH) * unit

    for rank, y in enumerate(ys[: walk.finite]):
        near = np.unique(in_format(walk.centres[rank] + samples, walk.form).astype(np.float64))
        near = near[np.abs(near - walk.centres[rank]) <= half * unit]
        xs, solid = centre + (near - walk.centres[rank]) / unit, len(near) > 0.9 * len(samples)
        yield rule(centre - half, y, centre + half, y, colour="faint")
        if solid:
            yield rect(centre - half, y - tall, 2 * half, 2 * tall, colour="line", keys=appearing)
        else:
            keys = zooming | appearing if appearing else None
            yield lines([[x, x] for x in xs], [y - tall, y + tall], colour="line", stroke=1.4, about=centre, keys=keys)
    yield rule(centre, TOP - 10, centre, BOTTOM + 10, colour="ink")

    xs = centre + walk.offsets / unit
    if walk.finite:
        falling, snapping, drawn = _motion(xs, ys, steps)
        corners = np.repeat(xs, 2)[:-1], np.repeat(ys[: walk.finite], 2)[1:]
        yield lines([corners[0]], corners[1], colour=colour, stroke=2.2, about=centre, keys={"upto": drawn, **zooming})
        for rank, x in enumerate(xs):
            spreading = {"x": [(time, centre + (x - centre) * k) for time, k in growth]} if zoom > 1 else {}
            yield dot(x, ys[rank], min(3.0, tall), colour=colour, keys=fade_in(steps[rank].end, 0.02) | spreading)
        yield dot(centre, TOP, 5.5, colour=colour, outline=True, keys={"x": snapping, "y": falling} | spreading)
    if walk.finite < len(ys):
        keys = fade_in(steps[walk.finite].end)
        yield text(centre, ys[walk.finite] + 8, "overflow", colour=colour, bold=True, halo=True, keys=keys)


def _example(walk: Walk, unit: float, ys: Array, steps: list[Step]) -> Iterator[Mark]:
    """Labels for the largest upward rounding, which reads from left to right, if there is room for them."""
    if walk.finite < len(ys) or len(ys) > 20 or walk.spoilt:
        return
    rank = int(np.diff(walk.errors).argmax()) + 1
    before, after = CENTRES[0] + walk.errors[rank - 1 : rank + 1] / unit
    if CENTRES[0] - 100 < before < after - 10 < CENTRES[0] + 100:
        y = ys[rank]
        look: Mark = {"only": "wide", "keys": fade_in(steps[rank].end)}
        yield from (dot(before, y, 4, colour="paper", **look), dot(before, y, 4, stroke=1.5, **look))
        look |= {"size": 12, "bold": True, "halo": True}
        yield text(before, y + 4, "after adding", dx=-9, anchor="end", **look)
        yield text(after, y + 4, "after rounding", dx=8, anchor="start", colour=colour_of_format(walk.form), **look)


def _labels(low: Walk, high: Walk, zoom: float, steps: list[Step]) -> Iterator[Mark]:
    """The panels' headings, and their results."""
    left, times, (before, after) = (
        CENTRES[1] - HALVES[1],
        number(zoom, 9),
        (fade_out(steps[-1].begin), fade_in(steps[-1].begin + 0.6)),
    )
    soft, result = {"anchor": "start", "colour": "soft", "size": 12}, {"bold": True, "keys": fade_in(steps[-2].end)}
    for walk, x, centre in zip((low, high), (0, left), CENTRES, strict=True):
        yield text(x, 16, walk.form, anchor="start", colour=colour_of_format(walk.form), size=16, bold=True)
        yield text(centre, TOP - 17, "exact sum", size=12)
    for x, words, anchor in ((0, "← too low", "start"), (2 * HALVES[0], "too high →", "end")):
        yield text(x, TOP - 17, words, anchor=anchor, colour="soft", size=12, only="wide")
    gap = round(12 * label_width(low.form))
    yield text(0, 16, "can store only the ticks; inputs are rounded first", dx=gap, only="wide", **soft)
    yield text(0, 16, "inputs rounded first", dx=gap - 4, only="narrow", **soft)
    yield text(0, 30, "ticks: the numbers it has", only="narrow", **soft)
    for wide, narrow, keys in (
        ("finer ticks", "finer ticks", before),
        (f"zoom {times}×", f"× {times}", after),
    ):
        yield text(left, 16, wide, dx=48, only="wide", keys=keys, **soft)
        yield text(left, 30, narrow, only="narrow", keys=keys, **soft)
    for walk, centre, edge, anchor in zip((low, high), CENTRES, (0, SPAN), ("start", "end"), strict=True):
        look = {"colour": colour_of_format(walk.form), **result}
        yield text(centre, BOTTOM + 30, _outcome(walk, low, high), size=14, only="wide", **look)
        yield text(edge, BOTTOM + 30, _outcome(walk, low, high), size=12, anchor=anchor, only="narrow", **look)


def _motion(xs: Array, ys: Array, steps: list[Step]) -> tuple[Keys, Keys, Keys]:
    """The sum falls to the next row, and then snaps sideways. Keys of its y, its x, and the end of its trail."""
    falling: Keys = [(0, ys[0])]
    snapping: Keys = [(0, xs[0])]
    drawn: Keys = [(0, 0)]
    for rank in range(1, len(xs)):
        begin, end = steps[rank].begin, steps[rank].end
        landed, leaving = begin + 0.45 * (end - begin), begin + 0.75 * (end - begin)
        falling += eased(begin, landed, ys[rank - 1], ys[rank])
        snapping += [(leaving, xs[rank - 1]), (end, xs[rank])]
        drawn += [*eased(begin, landed, 2 * rank - 2, 2 * rank - 1), (leaving, 2 * rank - 1), (end, 2 * rank)]
    return falling, snapping, drawn
