"""What compression does: chunks that fill up on their way, errors that grow by the hop, and what a loss has cost."""

import itertools

import numpy as np

from ...algorithms.chunks import bounds
from ...numerics.hops import HopErrors
from ...trace.trace import run_of
from ...verdicts import BadInput, given
from .figures import FIRST, INK, Figure, layout, painted, title

# Lines that can be told from white and from a dark page, at least 3 to 1; dash and marker say the same
LOOKS = (
    (INK, "solid", "circle"),
    ("#3b82f6", "solid", "square"),
    ("#c2630a", "dash", "diamond"),
    ("#168a5d", "dot", "triangle-up"),
    ("#a05be0", "dashdot", "x"),
    ("#c24f86", "longdash", "star"),
)
AXES = {"steps": "steps", "bytes": "sent by all ranks, MB", "seconds": "seconds"}


def filling(run):
    """Draw the size of each message of a compressed run, by chunk and round, as a percentage of the dense chunk.

    Pass a run of sparse gradients with `wraps=[rl.compression.nonzero()]`: in each round, a chunk gains the nonzero
    positions of one more rank. Raises `BadInput` if a message holds several chunks.
    """
    run = run_of(run, "a picture of full chunks")
    run.trace.need_whole()
    count = run.trace.nchunks
    edges = bounds(run.outputs[0].size, run.ranks, count // run.ranks)
    sizes = [(high - low) * run.wire_dtype.itemsize for low, high in itertools.pairwise(edges)]
    full: list = [[None] * run.trace.rounds for _ in range(count)]
    for event in run.trace.events:
        if event.kind == "send":
            if len(event.chunks) != 1:
                raise BadInput(f"{run.algorithm} sends several chunks at once", "give a run of the ring")
            (chunk,) = event.chunks
            full[chunk][event.round] = round(100 * event.nbytes / max(1, sizes[chunk]), 1)
    cells = [["" if x is None else f"{x:.0f}" for x in row] for row in full]
    names = [run.trace.name_of(chunk) for chunk in range(count)]
    head = "full, %  " + " ".join(f"r{k}".rjust(4) for k in range(run.trace.rounds))
    lines = [head, *(name.ljust(9) + " ".join(x.rjust(4) for x in row) for name, row in zip(names, cells))]
    heat = {
        "type": "heatmap",
        "z": full,
        "text": cells,
        "texttemplate": "%{text}",
        "textfont": {"color": "#141416"},
        "colorscale": [[0, "#eef4fd"], [1, FIRST]],
        "zmin": 0,
        "zmax": 100,
        "showscale": False,
        "xgap": 2,
        "ygap": 2,
        "hovertemplate": "%{y} in round %{x}: %{z} % of its bytes<extra></extra>",
    }
    look = layout("A chunk fills up on its way: % of its plain bytes", {}, {}, height=120 + 30 * count)
    look["xaxis"].update(title("round"), dtick=1 if run.trace.rounds < 20 else 5, showgrid=False, zeroline=False)
    look["yaxis"].update(
        tickvals=list(range(count)), ticktext=names, autorange="reversed", showgrid=False, zeroline=False
    )
    return Figure("\n".join(lines), [heat], look)


def hop_curves(errors):
    """Plot the result of `numerics.hop_errors`: the error of a sum against the number of ranks."""
    if not isinstance(errors, HopErrors):
        raise BadInput(f"errors={given.shown(errors)} are none", "give what rl.numerics.hop_errors returned")
    ranks = [row.p for row in errors]
    once, hops = ([float(f"{x:.3g}") for x in values] for values in zip(*[(row.once, row.hops) for row in errors]))
    theory = [float(f"{row.once * row.foretold:.3g}") for row in errors]
    data = [
        _line("compressed at each hop", ranks, hops, 2),
        _line("compressed once, on its rank", ranks, once, 1),
        {**_line("once, times the root of (P - 1)/2", ranks, theory, 0), "mode": "lines"},
    ]
    data[2]["line"] = {"color": INK, "width": 1, "dash": "dot"}
    x = {**title("ranks (P)"), "type": "log", "tickvals": ranks, "ticktext": [str(p) for p in ranks]}
    y = {**title("error of the sum"), "type": "log", "exponentformat": "power", "dtick": 1}
    look = layout("What 8 bits cost, at each hop or once", x, y)
    return Figure(repr(errors), data, look)


def paths(*paths, names=None):
    """Plot results of `rl.training.descend`: in the plane if 2D, otherwise the largest |coordinate| by step."""
    names = _names(names, paths, repr, ("points", "descend"))
    points = [np.asarray(path.points) for path in paths]
    data = []
    for number, (name, rows) in enumerate(zip(names, points)):
        if rows.shape[1] == 2:
            across, up = ([float(f"{x:.5g}") for x in column] for column in rows.T)
            one = _line(name, across, up, number)
        else:
            far = np.abs(rows).max(axis=1)
            one = _line(name, list(range(len(far))), [float(f"{x:.4g}") for x in far], number)
        data.append({**one, "marker": {**one["marker"], "maxdisplayed": 12}})
    if points[0].shape[1] == 2:
        look = layout("Downhill; the valley's lowest point is (0, 0)", title("x1"), title("x2"), height=440)
        look["yaxis"]["scaleanchor"] = "x"
    else:
        look = layout("How far from the lowest point", title("steps"), {**title("worst direction"), "type": "log"})
        look["yaxis"].update(exponentformat="power", dtick=1)
    return Figure("\n".join(f"{name}: {path!r}" for name, path in zip(names, paths)), data, look)


def budget(*trainings, names=None, by="bytes"):
    """Plot the loss of training runs against their cost: "steps", "bytes" sent by all ranks, or "seconds".

    The seconds include compression. On the virtual wire, communication time is simulated on the run's network, and
    compression time is measured. The text version has all three costs.
    """
    given.choice("by", by, tuple(AXES))
    names = _names(names, trainings, lambda one: one.algorithm, ("coding", "train"))
    rows, data = [], []
    for number, (name, one) in enumerate(zip(names, trainings)):
        epochs = len(one.losses)
        spent = {
            "steps": [one.steps * (epoch + 1) // epochs for epoch in range(epochs)],
            "bytes": [round(nbytes / 1e6, 4) for nbytes in one.sent],
            "seconds": [float(f"{sum(pair):.4g}") for pair in zip(one.times, _beside(one))],
        }
        rows.append((name, one.loss, one.accuracy, one.sent[-1] / 1e6))
        data.append(_line(name, spent[by], [float(f"{loss:.4g}") for loss in one.losses], number))
    width = max(len(name) for name in names)
    text = [f"{'':{width}}   loss   right       MB"]
    text += [f"{name:{width}} {loss:6.2f} {100 * right:5.0f} % {size:8.2f}" for name, loss, right, size in rows]
    x = {**title(AXES[by]), "type": "linear" if by == "steps" else "log"}
    look = layout(f"Loss against {by}", x, {**title("loss"), "type": "log"}, height=420)
    if by != "steps":
        look["xaxis"].update(tickvals=[m * 10**e for e in range(-3, 6) for m in (1, 3)], exponentformat="none")
    look["yaxis"].update(tickvals=[0.05, 0.1, 0.2, 0.5, 1, 2], exponentformat="none")
    return Figure("\n".join(text), data, look)


def time_spent(*trainings, names=None):
    """Draw bars for the seconds that each training run spent on communication and on compression, on one axis."""
    names = _names(names, trainings, lambda one: one.algorithm, ("coding", "train"))
    wire = [one.times[-1] - (0 if one.wire == "virtual" else one.coding[-1]) for one in trainings]
    coding = [one.coding[-1] for one in trainings]
    data = [
        {
            "type": "bar",
            "orientation": "h",
            "name": name,
            "y": names[::-1],
            "x": [float(f"{x:.4g}") for x in values[::-1]],
            "marker": painted(colour, shape),
        }
        for name, values, colour, shape in (("messages", wire, FIRST, ""), ("compressing", coding, "#f7b733", "/"))
    ]
    look = layout("Where the time went", title("seconds"), {}, barmode="stack", height=150 + 32 * len(names))
    width = max(len(name) for name in names)
    lines = [f"{name:{width}} messages {a:.3f} s, compressing {b:.3f} s" for name, a, b in zip(names, wire, coding)]
    return Figure("\n".join(lines), data, look)


def _beside(training):
    """Seconds of compressing that are not in `times` yet."""
    return training.coding if training.wire == "virtual" else [0] * len(training.times)


def _names(names, things, usual, made):
    """A name for each of `things`. made: what they all have, and the function of `rl.training` that makes them."""
    if not things:
        raise BadInput("there is nothing to draw", "give what was run")
    for one in things:
        if not hasattr(one, made[0]):
            raise BadInput(f"{given.shown(one)} cannot be drawn here", f"give what rl.training.{made[1]} returned")
    names = [usual(one) for one in things] if names is None else given.several("names", names, "names")
    if len(names) != len(things):
        raise BadInput(f"{len(names)} names for {len(things)} curves", "give one for each")
    return [str(name) for name in names]


def _line(name, x, y, number):
    colour, dash, symbol = LOOKS[number % len(LOOKS)]
    look = {
        "line": {"color": colour, "dash": dash, "width": 2},
        "marker": {"color": colour, "symbol": symbol, "size": 8},
    }
    return {"type": "scatter", "mode": "lines+markers", "name": name, "x": x, "y": y, **look}
