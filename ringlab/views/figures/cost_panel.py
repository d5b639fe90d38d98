"""The cost model in three figures that play without a kernel: the rounds, the curves and the comparison."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict, replace
from html import escape
from typing import TYPE_CHECKING, Any

import numpy as np

from ...verdicts import BadInput
from ..saving import Saveable
from ..scenes.animation import Animation, Data, scene_figure
from ..scenes.cost_chart import COLOURS, SWEEP, Chart
from ..scenes.cost_rounds import MAX_RANKS, MAX_ROWS, rounds_scene
from ..scenes.scene import Words
from ..scenes.svg import svg_of
from ._cost_charts import _link, curves_chart, rounds_chart
from .cost_model import CostModel
from .figures import Figure

if TYPE_CHECKING:
    import plotly.graph_objects as go

VIEWS = {"rounds": "Rounds", "curves": "Curves", "compare": "Comparison"}
RINGS = (2, 4, 6, 8, 10, 12)  # evenly spaced, so that linear growth looks linear


class CostPanel(Animation, Figure):
    """What `curves` returns: one of `VIEWS`, or all that apply. `data` and `layout` hold a plain chart of it."""

    _CLASS, _MOUNT = "ringlab-cost", "curves.mountCurves"

    def __init__(
        self,
        figure: Figure,
        model: CostModel,
        view: str | None = None,
        ranks: Sequence[int] = (),
        note: str = "",
        title: str = "",
    ) -> None:
        self._note, self._title = note, title
        self.text, self.data, self.layout, self.model = figure.text, figure.data, figure.layout, model
        offered = {"rounds": model.schedules[0].name == "ring", "curves": True, "compare": len(model.schedules) > 1}
        if view == "rounds" and not offered[view]:
            raise BadInput("view='rounds' draws only the ring", "leave out algorithm=, or use view='curves'")
        if view == "compare" and not offered[view]:
            cause = "with gamma > 0, a tree or a star has no formula of two terms to compare"
            raise BadInput(cause, "use network.but(gamma=0), or simulate them with rl.compare")
        self._views = [view] if view else [name for name in VIEWS if offered[name]]
        self._first = self._views.index(view or "curves")
        self._rings = _rings(ranks, strict=view == "rounds")
        self._chart = None if view == "rounds" else Chart(model, view == "compare")
        self._scene = self._chart.scene(self._chart.opens) if self._chart else rounds_scene(model, self._rings)
        self._scene = self._scene.with_title(title)
        if view in ("rounds", "compare"):
            self.text = f"{self._scene.description} {note}".strip().replace("µ", "u")
            plain = self._plain_chart()
            self.data, self.layout = plain.data, plain.layout

    def _plain_chart(self) -> Figure:
        if self._chart:
            return curves_chart(self._chart, self._scene.title, self._note)
        return rounds_chart(self.model, self._rings, self._scene.title, self._note)

    def to_plotly(self) -> go.Figure:
        """Return the numbers of the view that opens first as an ordinary Plotly figure. Times are in seconds."""
        return self._plain_chart().to_plotly()

    def _repr_html_(self) -> str:
        if self._note:
            return f"<p>{escape(self._note)}</p>{super()._repr_html_()}"
        return super()._repr_html_()

    def _figure(self, view: str) -> Data:
        if view == "rounds":
            return scene_figure(VIEWS[view], lambda: rounds_scene(self.model, self._rings), title=self._title)
        chart = Chart(self.model, view == "compare")
        return {
            **asdict(self.model),
            **{name: getattr(chart, name) for name in ("compare", "captions", "hues", "caveat")},
            "kind": "chart",
            "name": VIEWS[view],
            "schedules": [asdict(one) for one in chart.schedules],
            "colours": COLOURS,
            "sweep": SWEEP,
            **({"title": self._title} if self._title else {}),
        }

    def script_data(self) -> Data:
        """Return the second argument of `mountCurves` in `scenes/curves.js`."""
        return {"figures": list(map(self._figure, self._views)), "first": self._first}

    def still(self) -> str:
        """Return HTML without a script: the opening frame, and its numbers as text."""
        return super().still() + self._folded_text()

    def _svg_at(self, seconds: float) -> str:
        scene = self._chart.scene(self._chart.stop_at(seconds)).with_title(self._title) if self._chart else self._scene
        if self._chart and not self._chart.compare:  # a picture has no sliders to show the link
            subtitle = _with_note(scene.subtitle, f"{_link(self.model)}.")
            scene = replace(scene, subtitle=subtitle, key=scene.key if self._chart.points else subtitle)
        if self._note:
            on_slide = self._note.partition(". ")[0]  # a slide has room for one line
            scene = replace(scene, subtitle=_with_note(scene.subtitle, self._note), key=on_slide)
        return svg_of(scene, seconds, self._slide)

    _ipython_display_ = None  # type: ignore[assignment]  # unlike a Plotly chart, it needs only one output

    def _repr_mimebundle_(self, include: Any = None, exclude: Any = None) -> dict[str, str]:
        return {"text/plain": repr(self), "text/html": self._repr_html_()}


class _PlainChart(Figure):
    """What `curves` returns for a time that is not the sum of two terms: one picture, which can be saved."""

    def _for_slide(self) -> Saveable:
        cause = "only a time that is a latency term plus a bandwidth term can be drawn for a slide"
        raise BadInput(cause, "leave out slide=, or use a ring of 2 ranks or more with positive alpha, beta and nbytes")


def _with_note(words: Words, note: str) -> Words:
    if isinstance(words, str):
        return f"{words} {note}"
    return [*words, f" {note}"]


def _rings(ranks: Sequence[int], strict: bool) -> Sequence[int]:
    """The sizes of the rings whose rounds are drawn: those asked for, or evenly spaced ones up to a single size."""
    sizes = sorted(set(map(int, ranks)))
    if len(sizes) > MAX_ROWS or max(sizes, default=0) > MAX_RANKS:
        if strict:
            advice = f"give up to {MAX_ROWS} ring sizes of at most {MAX_RANKS} ranks, or use view='curves'"
            raise BadInput("ranks= asks for more rounds than can be counted in one picture", advice)
        return RINGS
    if len(sizes) == 1 and (strict or sizes[0] > RINGS[-1]):
        step = int(np.ceil((sizes[0] - 1) / MAX_ROWS))
        return range(sizes[0], 1, -step)[::-1]
    return sizes if len(sizes) > 1 else RINGS
