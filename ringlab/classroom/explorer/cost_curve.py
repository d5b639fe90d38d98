"""The explorer's cost curve: the model's time against the number of ranks, with the current run as a point."""

from __future__ import annotations

from ...timing import cost
from ...views.figures.plot import Plot, plot
from ...wires.network import Network
from .state import Setup


def cost_curve(setup: Setup, nbytes: int, seconds: float | None) -> Plot:
    """Draw the model for `nbytes` per rank on the wire. `seconds` is the run's time, or None if it failed."""
    network = Network.preset(setup.network) if setup.network else Network(1, 0)
    ranks = sorted({*(2**k for k in range(1, 8)), *range(2, 17), max(2, setup.ranks)})

    def times(alpha: float, beta: float) -> list[float]:
        return [float(cost.seconds(setup.algorithm, p, nbytes, alpha, beta, ports=1)) for p in ranks]

    lines = {"latency term": times(network.alpha, 0), "bandwidth term": times(0, network.beta)}
    crossover = float(cost.crossover(nbytes, network.alpha, network.beta)) if setup.algorithm == "ring" else 0
    comparable = setup.network or setup.wire == "virtual"  # without a network, the model counts rounds
    figure = plot(
        ranks,
        lines={**lines, "total": times(network.alpha, network.beta)},
        points={"this run": ([setup.ranks], [seconds])} if seconds and comparable else None,
        dashed=lines,
        vlines={f"P* = {crossover:.3g}": crossover} if ranks[0] <= crossover <= ranks[-1] else None,
        title=f"Cost model of {setup.algorithm} on equal links",
        xlabel="ranks P",
        ylabel="time" if setup.network else "rounds",
        yunit="s" if setup.network else "",
        xticks=[2**k for k in range(1, 8)],
        logx=True,
        logy=True,
    )
    figure.layout["height"] = 350  # so that the x axis is on a screen 768 pixels high
    if seconds and comparable:  # the point lies on the total: enlarge it and lift its label clear
        figure.data[3]["marker"] |= {"symbol": "circle", "size": 12}
        figure.layout["annotations"][-1]["ay"] = -55
    return figure
