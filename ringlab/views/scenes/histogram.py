"""The histogram of errors that the second and third drift figures share."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass

import numpy as np

from ...numerics.additions import Array
from .drift_sums import Sums, percent
from .scene import Keys, Mark, fade_in, lines, rule, text

HALF, CENTRES = 235, (235, 765)  # of two equal panels
BASE, HEIGHT = 308, 356  # the axis; the picture
BIN = 14  # its width


def _relative_to_result(sums: Sums) -> Array:
    return sums.drawn / sums.size


def reach_of(every: Iterable[Sums], relative_errors: Callable[[Sums], Array] = _relative_to_result) -> float:
    """A round relative error above the typical ones, which at most one element in 500 exceeds at any time."""
    most = 0.0
    for sums in every:
        worst = np.abs(np.nan_to_num(relative_errors(sums), posinf=0, neginf=0)).max(axis=0)
        most = max(most, float(np.quantile(worst, 0.998, method="higher")), sums.rms_error / sums.size)
    most = most or 1e-3
    decade = 10.0 ** math.floor(math.log10(most))
    return next(k * decade for k in (1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10, 12) if k * decade > most)


@dataclass(frozen=True)
class Histogram:
    """A panel's axis of relative errors from -`reach` to `reach`."""

    centre: float
    half: float
    reach: float

    def x(self, errors: Array) -> Array:
        """Positions of relative errors. Those beyond the axis are at its ends."""
        positions: Array = self.centre + self.half * np.clip(errors / self.reach, -1, 1)
        return positions

    @property
    def edges(self) -> Array:
        """Of an odd number of bins, so that one is centred on zero."""
        return np.linspace(self.centre - self.half, self.centre + self.half, 2 * int(self.half / BIN) + 2)

    def counts(self, errors: Array) -> Array:
        """The number of finite errors in each bin."""
        return np.histogram(self.x(errors[np.isfinite(errors)]), self.edges)[0]

    def marks(self, heights: Keys, typical: str, colour: str, bracket: float = 0) -> Iterator[Mark]:
        """The bars, with their heights in pixels at each keyframe, the axis and, at the end, the typical error.

        If `bracket` is a relative error, a bracket spans it on both sides of zero.
        """
        keys = [(time, BASE - np.pad(np.repeat(np.ceil(each), 2), 1)) for time, each in heights]
        yield lines([np.repeat(self.edges, 2)], [], colour=colour, fill=True, keys={"ys": keys})
        ends = (self.centre - self.half, self.centre, self.centre + self.half)
        yield rule(ends[0], BASE, ends[2], BASE, colour="soft")
        yield lines([[x, x] for x in ends], [BASE, BASE + 4], colour="soft")
        labels = (percent(-self.reach), "0", f"+{percent(self.reach)}")
        for x, words, anchor in zip(ends, labels, ("start", "middle", "end"), strict=True):
            only = "wide" if self.half < HALF and x != self.centre else None
            yield text(x, BASE + 17, words, anchor=anchor, colour="soft", size=12, only=only)
        look = {"colour": colour, "bold": True, "keys": fade_in(heights[-1][0])}
        roomy = typical.endswith("%") and self.half >= HALF
        y = BASE + (43 if bracket else 38)
        if bracket:
            left, right = self.x(np.array([-bracket, bracket]))
            ys = [BASE + 20, BASE + 27, BASE + 27, BASE + 20]
            yield lines([[left, left, right, right]], ys, colour=colour, stroke=2, keys=look["keys"])
        wide = f"typical error: {typical} of the sum" if roomy else typical
        if typical.endswith(" (inputs)") and self.half >= HALF:
            wide = f"{typical.removesuffix(' (inputs)')} lost in rounding the inputs"
        yield text(self.centre, y, wide, only="wide", **look)
        yield text(self.centre, y, f"typically {typical}" if roomy else typical, size=12, only="narrow", **look)
