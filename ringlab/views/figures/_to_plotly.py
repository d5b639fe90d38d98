"""Turn a chart, whose axes are fixed for a lesson's page, into a Plotly figure that zooms and chooses its own ticks."""

import copy
from collections.abc import Sequence

import plotly.graph_objects as go

from .._plotly import AXIS, PAGE, Spec, plotly_figure
from .axes import is_log
from .ticks import UNITS, tick_texts


def converted(data: Sequence[Spec], layout: Spec) -> go.Figure:
    layout = _without(copy.deepcopy(layout), {**PAGE, "dragmode": False})
    for name in layout:
        if name[1:5] == "axis":
            layout[name] = _unlocked(layout[name])
    figure = plotly_figure(data, layout)

    # The titles follow the layout's font, so they get room for one that suits a projector.
    figure.update_layout(title_font_size=None, title_subtitle_font_size=None)
    figure.update_xaxes(title_font_size=None).update_yaxes(title_font_size=None)
    room = layout["margin"]["t"]
    figure.update_layout(
        height=layout["height"] + room, margin_t=2 * room, title_pad_t=1.4 * layout["title"]["pad"]["t"]
    )
    above = {"yref": "paper", "y": 1.02, "yanchor": "bottom"}
    return figure.update_layout(legend={} if "valign" in layout["legend"] else above)  # long names stay below


def _without(spec: Spec, defaults: Spec) -> Spec:
    return {key: value for key, value in spec.items() if (key, value) not in defaults.items()}


def _unlocked(axis: Spec) -> Spec:
    axis = _without(axis, {**AXIS, "fixedrange": True})
    if _has_named_ticks(axis):
        return axis
    axis.pop("tickvals", None)
    axis.pop("ticktext", None)
    if is_log(axis) or axis.get("dtick") != 1:  # a step of 1 counts ranks or rounds
        axis.pop("dtick", None)
    unit = axis.get("ticksuffix")
    if unit in UNITS:
        axis |= {"exponentformat": "SI", "minexponent": 1}
    if unit in UNITS and is_log(axis):  # Plotly would label 2 ms as "2s", so the unit moves to the title
        axis |= {"ticksuffix": "", "exponentformat": "power"}
        if title := axis.get("title"):
            axis["title"] = {**title, "text": f"{title['text']} [{unit}]".strip()}
    return axis


def _has_named_ticks(axis: Spec) -> bool:
    """Whether the ticks say more than their positions, as the names of a timeline's lanes do."""
    if "ticktext" not in axis:
        return False
    values = axis["tickvals"]
    return axis["ticktext"] not in (tick_texts(values, axis.get("ticksuffix", "")), list(map(str, values)))
