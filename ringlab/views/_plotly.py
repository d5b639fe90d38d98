"""What the figures of `to_plotly` share. Their look is a template, so that a user's own template replaces it."""

from collections.abc import Sequence
from typing import Any

import plotly.graph_objects as go
import plotly.io as pio

from .palette import FONT, GREY, TITLE_WEIGHT

Spec = dict[str, Any]  # part of a Plotly figure

CLEAR, FAINT = "rgba(0,0,0,0)", "rgba(125,125,133,0.3)"  # both suit a light and a dark page
AXIS = {"gridcolor": FAINT, "zerolinecolor": FAINT, "linecolor": FAINT, "tickcolor": FAINT}
PAGE: Spec = {"font": {"family": FONT, "size": 13, "color": GREY}, "paper_bgcolor": CLEAR, "plot_bgcolor": CLEAR}
TITLE = {
    "font": {"weight": TITLE_WEIGHT},  # without a size, it scales with the layout's font
    "x": 0,
    "y": 1,
    "yanchor": "top",
    "pad": {"t": 12, "l": 6},
}
TOOLBAR = {"bgcolor": CLEAR, "color": GREY, "activecolor": GREY}


def plotly_figure(data: Sequence[Spec], layout: Spec, frames: Sequence[Spec] = (), **own_look: Spec) -> go.Figure:
    """A figure with the course's look, changed by `own_look`, unless the user has chosen a default template."""
    if pio.templates.default != "plotly":
        return go.Figure(list(data), layout, list(frames))
    look = {**PAGE, "title": TITLE, "xaxis": AXIS, "yaxis": AXIS, "modebar": TOOLBAR, "hoverlabel": {"namelength": -1}}
    return go.Figure(list(data), {**layout, "template": {"layout": look | own_look}}, list(frames))
