"""An animated figure as plain data: marks, their keyframes, and the steps of the explanation.

Horizontal positions run from 0 to `SPAN` between the margins, so a picture stretches to any width while its text keeps
its size. Vertical positions, radii and `dx` offsets are in pixels. Times are in seconds.

Every mark takes these attributes:

- `colour`: "ink", "soft", "line", "faint", "paper" or "#rrggbb"; and `opacity`.
- `only`: "wide" or "narrow", if it belongs to one of the two layouts.
- `keys`: for each attribute that changes, ``[(time, value), ...]``. Numbers and lists are interpolated linearly.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from typing import Any

import numpy as np
from numpy.typing import ArrayLike

SPAN = 1000
Mark = dict[str, Any]
Words = str | Sequence[str | tuple[str, str]]  # plain, or in parts of which some are (words, colour)
Keys = list[tuple[float, Any]]


@dataclass(frozen=True)
class Step:
    """A stop of the slider. The picture moves from `begin` to `end`, and rests until the next step begins."""

    begin: float
    end: float
    label: str
    caption: Words
    title: str | None = None  # in place of the scene's
    detail: Words | None = None  # in place of the caption, on request and in a fixed-width font
    clicked: bool = False  # a clicker stops here, as well as at the first, the opening and the last step


@dataclass(frozen=True)
class Scene:
    """One picture and its animation.

    Attributes
    ----------
    description
        The text alternative.
    margins
        Pixels to the left and right of the span: in the wide layout, and in the narrow one.
    opens
        The index of the step that is shown first.
    toggle
        If a last step follows that one: the labels of a button that goes there, and back. Play stops before it.
    key
        One short line that stands in for the subtitle on a slide.
    """

    title: str
    subtitle: Words
    description: str
    height: int
    margins: tuple[tuple[int, int], tuple[int, int]]
    marks: list[Mark]
    steps: list[Step]
    opens: int
    toggle: tuple[str, str] | None = None
    key: Words = ""

    def step_at(self, time: float) -> Step:
        """The step that is under way, or the last one that has finished."""
        return next((step for step in reversed(self.steps) if step.begin < time), self.steps[0])

    def with_title(self, title: str) -> Scene:
        """The same scene under a user's title at every step. An empty title changes nothing."""
        if not title:
            return self
        steps = [replace(step, title=None) for step in self.steps]
        return replace(self, title=title, steps=steps, description=f"{title}. {self.description}")


def _plain(value: Any) -> Any:
    """JSON data, with no more digits than a screen can show."""
    if isinstance(value, dict):
        return {name: _plain(one) for name, one in value.items() if one is not None}
    if isinstance(value, np.ndarray):
        short = value.round(2)
        return (short if (short % 1).any() else short.astype(int)).tolist()
    if isinstance(value, (list, tuple)):
        return [_plain(one) for one in value]
    if isinstance(value, (float, np.number)):
        number = round(float(value), 2)
        return int(number) if number.is_integer() else number
    return value


def _mark(kind: str, **attributes: Any) -> Mark:
    mark: Mark = _plain({"kind": kind, **attributes})
    return mark


def text(x: float, y: float, words: Words, **more: Any) -> Mark:
    """Text. Further attributes: `anchor` (default "middle"), `size` (13), `bold`, `halo`, `upright` and `dx`."""
    return _mark("text", x=x, y=y, words=words, **more)


def rect(x: float, y: float, width: float, height: float, **more: Any) -> Mark:
    """A rectangle."""
    return _mark("rect", x=x, y=y, width=width, height=height, **more)


def dot(x: float, y: float, r: float, **more: Any) -> Mark:
    """A disc or, with a `stroke` width, a circle. Further attributes: `dx`, `outline`, `dash` and `offset`."""
    return _mark("dot", x=x, y=y, r=r, **more)


def lines(xs: Iterable[ArrayLike], ys: ArrayLike, **more: Any) -> Mark:
    """One line through the points (x, y) for each row of `xs`. A row may be shorter than `ys`.

    Further attributes: `stroke` (width), `dash`, `fill`, `clip` (the top and bottom of what is visible), `upto` (the
    fractional index at which the lines end), and `zoom`, a horizontal factor `about` a position. Rows are stored as
    differences, which compress well.
    """
    rows = [np.array(row, float).round(2) for row in xs]
    for row in rows:
        row[1:] -= row[:-1].copy()
    return _mark("lines", xs=rows, ys=ys, **more)


def rule(x0: float, y0: float, x1: float, y1: float, **more: Any) -> Mark:
    """A straight line."""
    return lines([[x0, x1]], [y0, y1], **more)


def fade_in(time: float, seconds: float = 0.3) -> dict[str, Keys]:
    """The keys of a mark that has appeared by `time`."""
    return {"opacity": [(time - seconds, 0), (time, 1)]}


def fade_out(time: float, seconds: float = 0.3) -> dict[str, Keys]:
    """The keys of a mark that starts to disappear at `time`."""
    return {"opacity": [(time, 1), (time + seconds, 0)]}


def eased(begin: float, end: float, start: float, stop: float) -> Keys:
    """Keyframes from `start` to `stop` that begin and end slowly."""
    shares = ((0, 0), (0.2, 0.08), (0.8, 0.92), (1, 1))
    return [(begin + (end - begin) * time, start + (stop - start) * share) for time, share in shares]


def at_time(mark: Mark, time: float) -> Mark:
    """The mark with the values that its keyframes give at `time`."""
    now = dict(mark)
    for name, keys in mark.get("keys", {}).items():
        after = next((i for i, key in enumerate(keys) if key[0] > time), len(keys))
        (t0, v0), (t1, v1) = keys[max(after - 1, 0)], keys[min(after, len(keys) - 1)]
        share = (time - t0) / (t1 - t0) if t1 > t0 else 0
        now[name] = (v0 + share * np.subtract(v1, v0)).tolist() if isinstance(v0, list) else v0 + share * (v1 - v0)
    return now
