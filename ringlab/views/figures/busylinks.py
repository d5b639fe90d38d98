"""How busy each link was during a run: the share of its time in which a message was on it."""

from ...trace.trace import run_of
from ...utils.format_units import in_unit
from ...verdicts import BadInput
from ..palette import GREY, PHASES, tint
from . import figures
from ._titles import titled
from .figures import Figure, layout

MOST = 64  # links that one picture can hold


def busy_links(run, *, title=None):
    """Draw each link's utilization, the fraction of the run in which it carried a message.

    A message occupies its link for `alpha + beta * nbytes` of the run's network. The text version has the mean over
    links, and one line per link.

    Parameters
    ----------
    run
        The result of `rl.run` with `wire="virtual"`.
    title
        What to see in the figure. What follows a newline replaces the subtitle.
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
    fills = [tint(PHASES["send"] if share > 0.99 * max(shares.values()) else GREY, 0.8) for share in shares.values()]
    bars = {
        "type": "bar",
        "x": list(shares),
        "y": [round(share, 2) for share in shares.values()],
        "text": [f"{share:.0f} %" for share in shares.values()],
        "textposition": "outside",
        "cliponaxis": False,
        "marker": {"color": fills},
        "showlegend": False,
        "hovertemplate": "%{x}: %{y:.1f} % of the time<extra></extra>",
    }
    x = {**figures.title("link, from rank to rank"), "type": "category", "showgrid": False}
    key = "Share of the run in which each link carries a message. The busiest links are orange."
    heading = titled(title, f"The links are busy {mean:.0f}% of the time on average\n{key}")
    look = layout(heading, x, figures.title("time busy (%)"), height=310)
    look["yaxis"] |= {"range": [0, 112], "showgrid": False}
    return Figure("\n".join([head, *(f"{link:>8} {share:>5.0f} %" for link, share in shares.items())]), [bars], look)
