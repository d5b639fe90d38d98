"""How busy each link was during a run: the share of its time in which a message was on it."""

from ...trace.trace import run_of
from ...verdicts import BadInput
from ...verdicts.units import in_unit
from .figures import INK, THIRD, Figure, layout, painted, title

MOST = 64  # links that one picture can hold


def busy_links(run):
    """Draw each link's utilization, the fraction of the run in which it carried a message, and the mean over links.

    A message occupies its link for `alpha + beta * nbytes` of the run's network. The text version has one line per
    link.

    Parameters
    ----------
    run
        The result of `rl.run` with `wire="virtual"`.
    """
    trace = run_of(run, "a picture of links").trace
    trace.need_whole()
    if getattr(run, "network", None) is None:
        raise BadInput("busy links need a run on a network", 'give rl.run(..., wire="virtual", network=...)')
    busy: dict = {}
    for event in trace.events:
        if event.kind == "send" and event.peer != event.rank:
            link = event.rank, event.peer
            busy[link] = busy.get(link, 0) + run.network.seconds(*link, event.nbytes)
    if not 0 < len(busy) <= MOST:
        raise BadInput(f"{len(busy)} links do not go into one picture", f"use a run with 1 to {MOST}")
    shares = {f"{src} to {dst}": float(100 * busy[src, dst] / (run.seconds or 1)) for src, dst in sorted(busy)}
    mean = sum(shares.values()) / len(shares)
    head = f"{run.algorithm}, {run.ranks} ranks, {in_unit(run.seconds)}: links busy {mean:.0f} % of the time on average"
    bars = {
        "type": "bar",
        "x": list(shares),
        "y": [round(share, 2) for share in shares.values()],
        "text": [f"{share:.0f} %" for share in shares.values()],
        "textposition": "outside",
        "cliponaxis": False,
        "marker": painted(THIRD, ""),
        "showlegend": False,
        "hovertemplate": "%{x}: %{y:.1f} % of the time<extra></extra>",
    }
    line: dict = {
        "type": "scatter",
        "mode": "lines",
        "name": "average",
        "showlegend": False,
        "x": list(shares),
        "y": [round(mean, 2)] * len(shares),
    }
    line["line"] = {"color": INK, "width": 2, "dash": "dash"}
    x = {**title("link"), "type": "category", "showgrid": False}
    look = layout(f"Link utilization (dashed: {mean:.0f} % on average)", x, title("utilization (%)"), height=330)
    look["yaxis"]["range"] = [0, 112]
    return Figure(
        "\n".join([head, *(f"{link:>8} {share:>5.0f} %" for link, share in shares.items())]), [bars, line], look
    )
