"""The numbers of each view of `rl.curves` as a plain chart, for Plotly. Times are in seconds."""

from collections.abc import Sequence

from ..scenes.cost_chart import COLOURS, Chart
from ..scenes.cost_rounds import Ring
from ..scenes.units import size_text, time_text
from .cost_model import CostModel
from .figures import INK, Figure, layout, log, painted, title
from .plot import Spec


def curves_chart(chart: Chart, finding: str, note: str) -> Figure:
    """One algorithm's two terms and their total, or the totals of the algorithms that are compared."""
    model = chart.model
    if chart.compare:
        names = [schedule.name for schedule in chart.schedules]
        curves = zip(names, chart.totals, chart.hues, ["solid", "dash", "dot"])
        subject = "All-reduce"
    else:
        names = ["latency term", "bandwidth term", "total"]
        times = [chart.latency[0], chart.bandwidth[0], chart.totals[0]]
        curves = zip(names, times, [*COLOURS.values(), chart.hues[0]], ["dot", "dash", "solid"])
        subject = f"All-reduce ({chart.schedules[0].name})"
    if chart.by_ranks:
        stops: Sequence[float] = model.ranks
        xaxis = {**log("ranks (P)"), "exponentformat": "none"}
        subject += f" of {size_text(model.size)}"
    else:
        stops = model.sizes
        xaxis = log("buffer size", "B")
        subject += f" on {model.p:,} ranks"

    data: list[Spec] = []
    for name, seconds, colour, dash in curves:
        look = {"mode": "lines", "line": {"color": colour, "dash": dash, "width": 3}}
        data.append({"type": "scatter", "name": name, "x": list(stops), "y": seconds.tolist(), **look})
    if chart.points:
        x, y = zip(*chart.points)
        look = {"mode": "markers", "marker": {"color": INK, "size": 8}}
        data.append({"type": "scatter", "name": "measured", "x": x, "y": y, **look})
    if chart.caveat:
        note += f" Lines are {chart.caveat}."
    heading = f"{finding}\n{subject}; {_link(model)}. {note}"
    return Figure(heading, data, layout(heading, xaxis, log("time", "s")))


def rounds_chart(model: CostModel, ranks: Sequence[int], finding: str, note: str) -> Figure:
    """A bar for each ring: its transfers and its latencies, added up over its rounds."""
    rings = [Ring.of(model, p) for p in ranks]
    transfers = [sum(ring.transfers) for ring in rings]
    latencies = [ring.latency * len(ring.transfers) for ring in rings]
    bars = {"type": "bar", "orientation": "h", "y": [f"{p} ranks" for p in ranks]}
    bars["hovertext"] = [f"{len(ring.transfers)} rounds" for ring in rings]
    data = [
        {**bars, "name": "transfer", "x": transfers, "marker": painted(COLOURS["bandwidth"], "/")},
        {**bars, "name": "latency", "x": latencies, "marker": painted(COLOURS["latency"], "")},
    ]
    heading = f"{finding}\nRing all-reduce of {size_text(model.size)}; {_link(model)}. {note}"
    xaxis = {**title("time"), "ticksuffix": "s", "exponentformat": "SI"}
    return Figure(heading, data, layout(heading, xaxis, {"autorange": "reversed"}, barmode="stack"))


def _link(model: CostModel) -> str:
    return f"α = {time_text(model.alpha)}, 1/β = {size_text(model.rate)}/s"
