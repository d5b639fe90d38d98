"""How far a sum drifts: the errors of all elements fan out on their way round the ring, and end in a histogram."""

from __future__ import annotations

import math
from collections.abc import Iterator

import numpy as np

from ...numerics.additions import Array
from .drift_sums import Sums, colour_of_format, has_infinity, percent, rms
from .histogram import BASE, CENTRES, HALF, HEIGHT, Histogram, reach_of
from .scene import Mark, Scene, Step, fade_in, lines, rule, text

PAIRS = (("fp16", "fp32"), ("bf16", "fp16"))
TOP, BOTTOM = 34, 236  # the first and last rank
MOST_PATHS = 28  # with more elements, a band and a line for each of these quantiles stand for them
QUANTILES = (0.1, 0.3, 0.5, 0.7, 0.9)
BAND = "The band holds the middle 80% of the errors."


def spread_scenes(pairs: list[tuple[Sums, Sums]]) -> list[Scene]:
    """A scene for each pair of a ring's sums in two formats, all on one scale."""
    reach = reach_of([sums for pair in pairs for sums in pair], running_errors)
    finer = reach_of([pair[1] for pair in pairs], running_errors)
    panels = [Histogram(centre, HALF, reach) for centre in CENTRES]
    if finer < 0.4 * reach or not any(pair[1].drawn.any() for pair in pairs):  # the second needs less room
        panels = [Histogram(340, 340, reach), Histogram(864, 136, 0.4 * reach)]
    return [_scene(pair, panels) for pair in pairs]


def running_errors(sums: Sums) -> Array:
    """The errors with a row for each rank on the way, each row relative to the size of its own partial sums."""
    partial_sums = sums.original.take(sums.chain)
    sizes = np.sqrt(np.mean(np.square(partial_sums), axis=1, keepdims=True))
    if sizes[-1]:
        sizes *= sums.size / sizes[-1]  # a sample's final sums stand for those of all elements
    sizes[sizes == 0] = sums.size
    errors: Array = sums.drawn.take(sums.chain) / sizes
    return errors


def followed(errors: Array) -> list[int]:
    """The elements that get a line: all of a few, or else those at the quantiles of the final error.

    If any element overflows, one that does so first is among them.
    """
    count = errors.shape[1]
    if count <= MOST_PATHS:
        return list(range(count))
    by_error = np.argsort(errors[-1], kind="stable")
    chosen = {int(by_error[round(quantile * (count - 1))]) for quantile in QUANTILES}
    if not np.isfinite(errors).all():
        chosen.add(int(np.isfinite(errors).sum(axis=0).argmin()))
    return sorted(chosen)


def _scene(pair: tuple[Sums, Sums], panels: list[Histogram]) -> Scene:
    first = pair[0]
    ranks, elements = first.ranks, first.stored.shape[1]
    steps = _steps(pair)
    ys = np.linspace(TOP, BOTTOM, ranks)
    marks = [
        text(0, ys[rank] + 4, f"rank {rank}", dx=-6, anchor="end", colour="soft", size=12)
        for rank in (*range(0, ranks - 1 - ranks // 16, math.ceil(ranks / 4)), ranks - 1)  # clear of the last
    ]
    marks += [
        text(0, BASE - 30 + 14 * i, words, dx=-6, anchor="end", colour="soft", size=12)
        for i, words in enumerate(("final", "errors"))
    ]
    for sums, panel in zip(pair, panels, strict=True):
        marks += _panel(sums, panel, ys, steps)
    subject = "Each line follows one element's rounding error round the ring"
    remarks = first.note()
    if elements > MOST_PATHS:
        remarks = f" {BAND}{remarks}"
    results = " ".join(f"Typical error in {sums.form}: {sums.typical()}." for sums in pair)
    source, trouble = first.algorithm.in_text, first.trouble() or pair[1].trouble()
    return Scene(
        _title(first),
        f"{subject} ({source}).{remarks}",
        f"Rounding errors of the sum on a ring of {ranks} ranks ({source}). {results} {trouble or ''}".strip()
        + counted_from(first)
        + first.note()
        + first.scope(),
        HEIGHT,
        ((62, 4), (54, 2)),
        marks,
        steps,
        opens=ranks,
        key=f"{subject}.{remarks}",
    )


def counted_from(sums: Sums) -> str:
    """After a space, what the ranks along the lines mean if the chunks start at different ranks."""
    return " Rank 0 means the first rank on its way." if len(sums.algorithm.orders) > 1 else ""


def _title(sums: Sums) -> str:
    form = sums.form
    if sums.overflowed:
        return f"{'Every' if sums.overflowed == 1 else 'At least one'} {form} sum overflows on its way round the ring"
    if sums.underflowed == 1:
        return f"These inputs are too small for {form}"
    if sums.input_loss:
        return f"Here rounding the inputs to {form} loses more than adding them"
    if not sums.representative:
        return f"The {form} errors of the elements differ greatly in size"
    if sums.sampled and not sums.errors.any():
        return f"In this sample, {form} can store every partial sum"
    if not sums.errors.any():
        return f"Here {form} can store every partial sum, so nothing drifts"
    high, low = float(np.mean(sums.errors[-1] > 0)), float(np.mean(sums.errors[-1] < 0))
    if min(high, low) >= 0.2 * (high + low) > 0.05:
        return f"Rounding errors in {form} go both ways, and spread out"
    if max(high, low) > 0.5:
        which = f"Every {form} sum ends" if max(high, low) == 1 and not sums.sampled else f"Most {form} sums end"
        return f"{which} too {'high' if high > low else 'low'}"
    if high + low < 0.5:
        return f"Here the additions in {form} leave most sums without an error"
    return f"Rounding errors in {form} push more sums {'up than down' if high > low else 'down than up'}"


def _roundings(sums: Sums) -> tuple[str, str]:
    """Sentences on which way the additions round, and on what that comes to."""
    with np.errstate(all="ignore"):
        made = sums.stored[sums.ranks :] - np.add(*sums.operands)
    made = np.nan_to_num(made, posinf=0, neginf=0)
    if not made.any():
        none = f"No addition {'before the overflow' if sums.overflowed else f'in {sums.form}'} needs rounding."
        if sums.sampled:
            none = f"In this sample, no addition in {sums.form} needs rounding."
        return none, none
    up, down = float(np.mean(made > 0)), float(np.mean(made < 0))
    ways = f"In {sums.form}, {percent(up)} of the additions round up and {percent(down)} down"
    ways += " (the rest are exact)" * (not made.all() and not sums.overflowed)
    cancel = rms(made.sum(axis=0)) < 0.9 * rms(np.abs(made).sum(axis=0))
    return f"{ways}.", f"{ways}, so the errors partly cancel." if cancel else f"{ways}. The errors hardly cancel."


def _steps(pair: tuple[Sums, Sums]) -> list[Step]:
    ranks = pair[0].ranks
    times = [round(1 + min(7, 0.7 * ranks) * rank / (ranks - 1), 2) for rank in range(ranks)]
    ways, total = _roundings(pair[0])
    adding = f"Each rank adds its input to the running sum. {ways}"
    steps = [Step(0, 0, "rank 0", "At rank 0 nothing has been added yet.")]
    steps += [Step(times[rank - 1], times[rank], f"rank {rank}", adding) for rank in range(1, ranks)]
    outcome = pair[0].trouble() or pair[1].trouble() or total
    return [
        *steps,
        Step(
            times[-1],
            times[-1] + 1,
            "the result",
            f"{outcome} The all-gather then copies each sum, with its error, to every rank.",
        ),
    ]


def _panel(sums: Sums, histogram: Histogram, ys: Array, steps: list[Step]) -> Iterator[Mark]:
    colour, centre, half, result = colour_of_format(sums.form), histogram.centre, histogram.half, steps[-1]
    errors = running_errors(sums)
    paths, lost = [], []
    for element in followed(errors):
        finite = int(np.isfinite(errors[:, element]).cumprod().sum())
        path = np.round(histogram.x(errors[:finite, element]))
        if finite < sums.ranks:  # it leaves the picture
            lost.append(finite)
            path = np.append(path, centre + (-half if sums.stored.take(sums.chain[finite, element]) < 0 else half))
        paths.append(tuple(path))
    paths = list(dict.fromkeys(paths))
    growing = {"upto": [(steps[1].begin, 0), (result.begin, sums.ranks - 1)]}
    yield text(centre - half, 22, sums.form, anchor="start", colour=colour, size=16, bold=True)
    if centre < CENTRES[1]:
        yield text(centre, 22, "exact sum", size=12, only=None if half > HALF else "wide")
    has_band = errors.shape[1] > MOST_PATHS
    if has_band:
        places = histogram.x(np.where(np.isnan(errors), np.inf, errors))
        left, right = np.quantile(places, [QUANTILES[0], QUANTILES[-1]], axis=1).round(1)
        outline = np.concatenate([left, right[::-1]])
        shading = {"opacity": [(result.begin, 0), (result.end, 0.18)]}
        yield lines([outline], np.concatenate([ys, ys[::-1]]), colour=colour, fill=True, keys=shading)
        yield lines([left, right], ys, colour=colour, stroke=2.5, keys=growing)
    yield rule(centre, TOP - 7, centre, BASE, colour="soft")
    yield lines(
        paths,
        ys,
        colour=colour,
        stroke=1.3 if has_band or len(paths) > 1 else 2.5,
        alpha=0.45 if has_band or len(paths) > 8 else 1,
        keys=growing,
    )
    if lost:
        beyond = "to ∞" if has_infinity(sums.form) else "to NaN"
        words = {"anchor": "end", "colour": colour, "bold": True, "halo": True, "keys": fade_in(steps[min(lost)].end)}
        yield text(centre + half, max(TOP + 8, ys[max(0, min(lost) - 1)] - 6), beyond, **words)
    counts = histogram.counts(errors[-1])
    heights = (BASE - BOTTOM - 8) * counts / max(1, counts.max())
    yield from histogram.marks([(result.begin, 0 * heights), (result.end, heights)], sums.label(), colour)
