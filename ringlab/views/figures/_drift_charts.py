"""The numbers of each view of `rl.show_drift` as a plain chart, for Plotly. An overflow leaves a gap."""

import math
from collections.abc import Sequence

import numpy as np

from ...numerics.additions import Array
from ..palette import CYAN, colour_of
from ..scenes.drift_spread import counted_from, followed, running_errors
from ..scenes.drift_sums import Sums, colour_of_format
from ..scenes.drift_ticks import Walk, typical_element
from .figures import Figure, layout, painted, title
from .plot import Spec

RELATIVE = "error / RMS of the exact sum"


def rounding_chart(finding: str, pair: Sequence[Sums]) -> Figure:
    """The error of one element's running sum at each rank, in two formats."""
    element = typical_element(*pair)
    data = []
    for sums, symbol in zip(pair, ("circle", "x")):
        walk = Walk.of(sums, element)
        trace: Spec = {"type": "scatter", "name": sums.form, "x": list(range(walk.finite)), "y": walk.offsets.tolist()}
        trace |= {"mode": "lines+markers", "line": {"color": colour_of_format(sums.form)}, "marker": {"symbol": symbol}}
        trace["customdata"] = np.column_stack([walk.stored, walk.centres])[: walk.finite].tolist()
        trace["hovertemplate"] = "rank %{x} stores %{customdata[0]}<br>exact sum %{customdata[1]}"
        data.append(trace)
    subject = "One element's running sum on its way round the ring, with the inputs rounded first"
    heading = f"{finding}\n{subject} ({pair[0].algorithm.source}).{pair[0].note()}"
    axis = _rank_axis(pair[0])
    if walk.ranks[0]:
        axis["labelalias"] = {str(place): str(rank) for place, rank in enumerate(walk.ranks)}
    return Figure(heading, data, layout(heading, axis, _error_axis("stored sum − exact sum")))


def spread_chart(finding: str, pair: Sequence[Sums]) -> Figure:
    """The relative errors of some elements at each rank. Each format is one trace, with a gap between elements."""
    data = []
    for sums in pair:
        errors = running_errors(sums)
        trace: Spec = {"type": "scatter", "mode": "lines", "name": _name(sums.form, sums), "x": [], "y": []}
        trace["line"] = {"color": colour_of_format(sums.form), "width": 1}
        for element in followed(errors):
            trace["x"] += [*range(sums.ranks), None]
            trace["y"] += [*_with_gaps(errors[:, element]), None]
        data.append(trace)
    heading = _heading(finding, "Each line is one element on its way round the ring", pair[0], counted_from(pair[0]))
    return Figure(heading, data, layout(heading, _rank_axis(pair[0]), _error_axis("error / RMS of the partial sums")))


def order_chart(finding: str, pair: Sequence[Sums]) -> Figure:
    """Histograms of the final relative errors of two algorithms."""
    data = []
    for sums, pattern in zip(pair, ("", "/")):
        name = sums.algorithm.name
        trace: Spec = {"type": "histogram", "name": _name(name, sums), "x": _with_gaps(sums.drawn[-1] / sums.size)}
        trace |= {"marker": painted(colour_of(name) or CYAN, pattern), "opacity": 0.6, "bingroup": "errors"}
        data.append(trace)
    heading = _heading(finding, f"{pair[0].ranks} ranks add in {pair[0].form}", pair[0])
    return Figure(heading, data, layout(heading, _error_axis(RELATIVE), title("elements"), barmode="overlay"))


def _heading(finding: str, subject: str, sums: Sums, remark: str = "") -> str:
    return f"{finding}\n{subject} ({sums.algorithm.in_subtitle}).{remark}{sums.note()}"


def _name(name: str, sums: Sums) -> str:
    return f"{name}, typical error: {sums.label()}"


def _rank_axis(sums: Sums) -> Spec:
    axis = {**title("rank"), "zeroline": False}
    if sums.ranks <= 8:  # Plotly would put ticks between the ranks
        axis["dtick"] = 1
    return axis


def _error_axis(text: str) -> Spec:
    return {**title(text), "exponentformat": "power"}


def _with_gaps(values: Array) -> list[float | None]:
    return [value if math.isfinite(value) else None for value in values.tolist()]
