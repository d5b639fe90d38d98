"""The curves of a network under ipywidgets' sliders: alpha, the bandwidth, and the size or the number of ranks."""

import math

import ipywidgets
import plotly.graph_objects as go

from ...utils.format_units import in_bytes
from ..figures.figures import Figure
from .plotly_box import PlotlyBox


def _slider(name, value, low, high):
    """A slider from 10**low to 10**high, or further if its value lies outside."""
    power = math.log10(value)
    first = power - max(1, math.ceil(power - low))  # the page moves a slider to its nearest stop, so it starts on one
    last = power + max(1, math.ceil(high - power))
    return ipywidgets.FloatLogSlider(value, min=first, max=last, description=name)


def _title(figure: Figure) -> dict[str, object]:
    """Join the title and the subtitle, which a `FigureWidget` would print over each other."""
    title = dict(figure.layout["title"])
    subtitle = f'<span style="font-size:13px;font-weight:400">{title.pop("subtitle")["text"]}</span>'
    return {**title, "text": f"{title['text']}<br>{subtitle}", "pad": {"t": 23, "l": 6}}


def with_sliders(network, against, states, figure_of):
    """A box of sliders over a figure that follows them.

    states: the choices of the slider: numbers of bytes when `against` is "ranks", else of ranks.  figure_of(network,
    state) gives the Figure.
    """
    alpha = _slider("α (µs)", float(network.alpha) * 1e6 or 1.0, -2, 5)
    rate = 1e-9 / float(network.beta) if network.beta else 1e3
    bandwidth = _slider("1/β (GB/s)", rate, -2, 3)
    label = "buffer" if against == "ranks" else "ranks"
    named = [(in_bytes(state) if against == "ranks" else f"{state:,}", state) for state in states]
    state = ipywidgets.SelectionSlider(options=named, value=states[min(2, len(states) - 1)], description=label)

    first_alpha, first_bandwidth = alpha.value, bandwidth.value

    def drawn():
        changed = network  # until a slider is moved, even where a logarithmic scale has no place for its value of 0
        if not math.isclose(alpha.value, first_alpha, rel_tol=1e-6):
            changed = changed.but(alpha=alpha.value * 1e-6)
        if not math.isclose(bandwidth.value, first_bandwidth, rel_tol=1e-6):
            changed = changed.but(beta=1e-9 / bandwidth.value)
        alpha.readout, bandwidth.readout = bool(changed.alpha), bool(changed.beta)
        return figure_of(changed, state.value)

    made = drawn()
    figure = go.FigureWidget({"data": made.data, "layout": {**made.layout, "title": _title(made)}})
    text = ipywidgets.HTML(f"<pre>{made.text}</pre>")

    def follow(_):
        now = drawn()
        if len(now.data) != len(figure.data):  # the line of the crossover has come or gone
            figure.data = ()
            figure.add_traces(now.data)
        with figure.batch_update():
            figure.update_layout(xaxis=now.layout["xaxis"], yaxis=now.layout["yaxis"], title=_title(now))
            for trace, new in zip(figure.data, now.data):
                trace.x, trace.y, trace.name = new["x"], new["y"], new["name"]
                if "error_y" in new:
                    trace.error_y = new["error_y"]
        text.value = f"<pre>{now.text}</pre>"

    for widget in (alpha, bandwidth, state):
        widget.observe(follow, "value")
    return PlotlyBox([ipywidgets.HBox([alpha, bandwidth, state]), figure, text], drawn)
