"""What `rl.curves` draws for the points of `rl.measure`. They time single messages and additions, not all-reduces."""

from collections.abc import Sequence

import numpy as np

from ..runs._network_notes import all_but, assumptions, warn_of_bandwidth
from ..utils.format_units import in_bytes, in_unit
from ..views._heading import titled
from ..views.figures.plot import Plot, plot
from ..wires.network import Network
from ._chart_times import require_closed_form
from .measured import Point

NAMES = {"message": "one message", "add": "one addition"}
TITLE = "Time of one step of an all-reduce\nPoints are measured. Lines are the model: α + βm to send, γm to add."


def message_curves(network: Network, points: Sequence[Point], headline: str) -> Plot:
    """Draw the measured times against the size, over those that `network` predicts."""
    require_closed_form(network)
    terms = {"message": (float(network.alpha), float(network.beta)), "add": (0.0, float(network.gamma))}
    lines, dots = {}, {}
    rows = [f"{'':<12} {'size':>10} {'model':>10} {'measured':>10}"]
    for what, name in NAMES.items():
        chosen = [point for point in points if point.what == what]
        if not chosen:
            continue
        fixed, per_byte = terms[what]
        sizes = [point.nbytes for point in chosen]
        dots[name] = sizes, [point.seconds for point in chosen]
        if fixed or per_byte:
            grid = np.geomspace(min(sizes), max(sizes))
            lines[name] = grid, fixed + per_byte * grid
        for point in chosen:
            model = in_unit(fixed + per_byte * point.nbytes)
            rows.append(f"{name:<12} {in_bytes(point.nbytes):>10} {model:>10} {in_unit(point.seconds):>10}")
    warn_of_bandwidth(network)
    title = titled(headline, TITLE)
    if note := assumptions(network, all_but("gamma")):
        title += f" {note}"
        rows.append(note)
    chart = plot(
        None, lines, dots, title=title, xlabel="size m", ylabel="time", logx=True, logy=True, xunit="B", yunit="s"
    )
    chart.text = "\n".join(rows)
    return chart
