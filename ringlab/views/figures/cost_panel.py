"""The cost model as a panel with sliders (`player/cost.js`), over a still picture for pages without scripts."""

from __future__ import annotations

from dataclasses import asdict, dataclass
from typing import Any

from ..player.player import HOW, loader
from .figures import Figure, micro_sign


@dataclass(frozen=True)
class CostModel:
    """Everything the panel needs, in seconds and bytes."""

    algorithm: str
    against: str  # the x axis of the first chart: "ranks" or "bytes"
    alpha: float
    beta: float
    gamma: float
    p: int  # where the sliders start
    size: float
    ranks: list[int]  # where they can stop
    sizes: list[float]
    coefficients: list[list[float]]  # of alpha, S beta and S gamma, for each of `ranks`
    points: list[tuple[int, float, float]]  # measured (ranks, size, seconds)


class CostPanel(Figure):
    """A figure that notebooks show with sliders. `data` and `layout` hold the same curves for Plotly."""

    def __init__(self, figure: Figure, model: CostModel) -> None:
        self.text, self.data, self.layout, self.model = figure.text, figure.data, figure.layout, model

    def _repr_html_(self) -> str:
        script = loader("cost.mountCost", {**asdict(self.model), "table": micro_sign(self.text)}, {})
        return f'<div class="ringlab-cost"><div>{self.still()}</div><p>{HOW}</p></div>{script}'

    def _repr_mimebundle_(self, include: Any = None, exclude: Any = None) -> dict[str, str]:
        return {"text/plain": self.text, "text/html": self._repr_html_()}
