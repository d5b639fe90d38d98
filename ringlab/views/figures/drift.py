"""Figures of rounding: error against the number of ranks, and the tree of one element's sum."""

import itertools
import math
import re
from typing import Any

import numpy as np

from ...numerics import Drift, bounds, chunk_of, evaluate, exact_sum, parse, saved_drift, sketch
from ...numerics.sums import rounded
from ...runs.result import Run
from ...trace.trace import run_of
from ...utils import validate
from ...utils.entry_point import door
from ...utils.wording import listed
from ...verdicts import BadInput
from ...wires.dtypes import SHORT_NAMES, dtype_of, short_name
from .._heading import headline
from ..palette import FAILED, colour_of
from ..scenes.units import noun
from ._error_curves import error_curves
from ._titles import titled
from .figures import INK, Figure, layout, log
from .slider import one_at_a_time, slider

LINES = {name: colour_of(name) for name in SHORT_NAMES.values()}
LOOKS = {"ring": ("solid", "circle"), "tree": ("dash", "square")}
OTHER_LOOKS = (("dot", "diamond"), ("dashdot", "triangle-up"), ("longdash", "x"), ("longdashdot", "star"))
MEASURED: Any = "measured"  # as a str, it would make an editor reject a list in its place
LOSSY = FAILED
MOST_ELEMENTS = 64  # of a map with a tree for each: more would be too much to look at, and to save
LETTERS, RANK = 88, 7  # of the texts side by side below a tree, and of "rank 10"


@door
def drift_curves(drift=None, algorithms=MEASURED, dtypes=MEASURED, limits=False, *, ranks=None, title=None):
    """Plot the rounding error of an all-reduce against the number of ranks, on log-log axes.

    Given gradients or `ranks`, this plots the typical error, as the lessons do. Each point is the `error` of a
    simulated `rl.run` on the first P inputs, before its sums are rounded back to the inputs' format. Otherwise
    it plots the backward error of a `Drift`: an element's error
    over the sum of its inputs' magnitudes. The text version is a table.

    It takes built-in algorithms, and up to 2**29 elements over all ranks. Some algorithms take minutes on hundreds of
    ranks. The backward error leaves out the rounding of the inputs, unless they are below the format's normal range.

    Parameters
    ----------
    drift
        Your gradients, in any form that `rl.show_drift` takes; their layers are taken together. With only `ranks`,
        each rank has 512 normal random numbers, as in the tour.
        For the backward error, the result of `numerics.measure_drift`; without `ranks`, the default is a stored one.
    algorithms, dtypes
        The curves to draw. For the typical error, at most 12, by default the ring in fp16 and fp32. For the backward
        error, by default all that were measured; of the stored simulation, the ring and the tree in fp16 and fp32.
    limits
        Also draw the bounds on the backward error as thin lines, in terms of the unit roundoff u.
    ranks
        Up to 64 numbers of ranks, from 2 to 1,024. By default, powers of two up to the ranks of your gradients.
    title
        Replaces the headline.
    """
    limits = validate.truth("limits", limits)
    if drift is None and ranks is None:
        drift = saved_drift()
    if not isinstance(drift, Drift):
        if limits:
            raise BadInput("limits=True draws bounds on the backward error, not the typical error", "leave it out")
        return error_curves(drift, ranks, _or_else(algorithms, "ring"), _or_else(dtypes, ("fp16", "fp32")), title)
    if ranks is not None:
        raise BadInput("this Drift has its ranks already", "select some with rl.drift_curves(drift.only(ranks=[2, 4]))")
    stored = drift == saved_drift()
    algorithms = _or_else(algorithms, ("ring", "tree") if stored else None)
    dtypes = _or_else(dtypes, ("float16", "float32") if stored else None)
    return _backward_error(drift.only(algorithms, dtypes), limits, headline(title))


def _or_else(value: object, default: object) -> object:
    return default if isinstance(value, str) and value == MEASURED else value


def _backward_error(drift: Drift, limits: bool, own_title: str) -> Figure:
    algorithms, dtypes = (list(dict.fromkeys(row[i] for row in drift.rows)) for i in (0, 1))
    data, names, ranks = [], [dtype_of(dtype).name for dtype in dtypes], sorted({row.p for row in drift.rows})
    for name in names if limits else ():
        data += _bounds(name, ranks, first=name == names[0])
    looks = {**LOOKS, **dict(zip([a for a in algorithms if a not in LOOKS], itertools.cycle(OTHER_LOOKS)))}
    for name in names:
        for algorithm in algorithms:
            rows = drift.curve(algorithm, name)
            dash, marker = looks[algorithm]
            data.append(
                {
                    "type": "scatter",
                    "mode": "lines+markers",
                    "name": f"{algorithm}, {name}",
                    "x": [row.p for row in rows],
                    "y": [float(f"{row.rms:.3g}") if math.isfinite(row.rms) else None for row in rows],
                    "line": {"color": LINES.get(name, INK), "width": 3, "dash": dash},
                    "marker": {"symbol": marker, "size": 8},
                    "hovertemplate": f"{algorithm}, {name}<br>P = %{{x}}: %{{y:.1e}}<extra></extra>",
                }
            )
    x, y = {**log("ranks (P)"), "tickvals": ranks}, log("RMS backward error (error / Σ|x|)")
    origin = "stored simulation" if set(drift.rows) <= set(saved_drift().rows) else "simulated"
    kind = drift.data.partition("\n")[0]
    if kind == "your":
        origin += f" on {drift.n:,} of their elements"
    subject = f"Backward error of a sum of {kind} inputs ({origin})"
    heading = titled(own_title or _finding(drift, kind), subject)
    heading += ". " if "\n" in heading else "\n"
    heading += "The lessons use the typical error, which grows differently."
    look = layout(heading, x, y, height=480 if limits else 420)
    text = f"sums of P terms, for {drift.n:,} elements\n{drift}"
    return Figure(text, data, look)


def _finding(drift, kind):
    """What the curves of the first dtype show on the most ranks, or None if they show nothing definite."""
    rows = [row for row in drift.rows if row.dtype == drift.rows[0].dtype]
    form, ranks = short_name(rows[0].dtype), max(row.p for row in rows)
    if overflows := [row.p for row in rows if not math.isfinite(row.rms)]:
        return f"Sums of these inputs overflow {form} on {min(overflows):,} ranks"
    if kind == "your":  # an unweighted sample cannot tell which algorithm drifts less on the whole
        return None
    last = sorted((row for row in rows if row.p == ranks), key=lambda row: row.rms)
    if len(last) < 2 or not last[-1].rms:
        return None
    if last[-1].rms < 1.15 * last[0].rms:
        return f"On {ranks:,} ranks in {form}, the order of additions hardly matters here"
    best, worst = (noun(row.algorithm.replace("_", " ")) for row in (last[0], last[-1]))
    return f"On {ranks:,} ranks in {form}, the {best} drifts less than the {worst}"


def _bounds(name, ranks, first):
    """Three thin lines for a dtype: what cannot be passed, what usually is not, and what a tree cannot pass."""
    kinds = [
        ("worst case, (P - 1) u", bounds.worst_bound, "dot"),
        ("probabilistic bound, √P u", bounds.typical_bound, "longdash"),
        ("tree, ⌈log₂ P⌉ u", bounds.tree_bound, "dashdot"),
    ]
    return [
        {
            "type": "scatter",
            "mode": "lines",
            "name": label,
            "legendgroup": label,
            "showlegend": first,
            "x": ranks,
            "y": [bound(p, name) for p in ranks],
            "line": {"color": INK, "width": 1, "dash": dash},
            "hovertemplate": f"{label}, {name}: %{{y:.1e}}<extra></extra>",
        }
        for label, bound, dash in kinds
    ]


# ---- the tree of a sum -----------------------------------------------------------------------------------------------


def sum_tree(run, *elements, rank=None, inputs=None, title=None):
    """Draw the additions that produced elements of a run's result as trees, with the final sum at the top.

    The text version shows the same trees.

    Parameters
    ----------
    run
        The result of `rl.run`.
    *elements
        Flat indices of the elements to draw side by side. Without any, a slider steps through all of them, up to 64.
    rank
        The rank whose copy to draw. By default, the one that first held the complete chunk.
    inputs
        The run's inputs. With them, every partial sum shows its value, and a rounded one what it lost.
    title
        The title of the figure. What follows a newline replaces the subtitle.
    """
    size, ranks = run_of(run, "a tree of sums").outputs[0].size, run.ranks
    inputs = None if inputs is None else rounded(validate.several("inputs", inputs, "arrays"), None, real=True)
    if inputs is not None and (len(inputs) != ranks or inputs[0].size != size):
        raise BadInput("these inputs are not those of the run", f"give {ranks} arrays of {size} elements")
    if not size:
        raise BadInput("this run has no elements, so there is no sum to draw", "run it on some numbers")
    chosen = elements or tuple(range(min(size, MOST_ELEMENTS)))
    room = int(LETTERS / max(1, len(elements)) / (ranks + 0.5))
    drawn = [_Tree(run, element, rank, inputs, room) for element in chosen]
    text = (
        "\n\n".join(f"{tree.name}: {tree.order}\n{tree.sketch()}" for tree in drawn) if elements else _by_order(drawn)
    )
    height, notes = max(tree.height for tree in drawn), []
    if elements:
        traces = [trace for place, tree in enumerate(drawn) for trace in tree.traces(place * (ranks + 0.5))]
        width = len(drawn) * (ranks + 0.5)
        heading, more = titled(title, f"{run.algorithm}: summation order of {listed(t.name for t in drawn)}"), {}
        above = {"y": height + 1, "showarrow": False, "font": {"color": INK, "weight": 600}}
        notes = [{**above, "x": i * (ranks + 0.5) + (ranks - 1) / 2, "text": t.heading} for i, t in enumerate(drawn)]
    else:
        traces, shown = one_at_a_time([tree.traces(0) for tree in drawn])
        names, width = [str(element) for element in chosen], ranks
        heads = [{"title.text": titled(title, f"{run.algorithm}: {tree.name} = {tree.order}")} for tree in drawn]
        heading, more = heads[0]["title.text"], {"sliders": [slider("element", names, list(zip(shown, heads)))]}
    blank = {"showgrid": False, "zeroline": False, "showticklabels": False, "showline": False, "ticks": ""}
    left = -1.5 if inputs is not None and ranks <= 4 else -0.8  # room for an equation beside the first sum
    x, y = {**blank, "range": [left, width - 0.2]}, {**blank, "range": [-0.8, height + (1.3 if notes else 0.9)]}
    look = layout(heading, x, y, height=130 + 60 * height + (110 if more else 0), showlegend=False, **more)
    look["margin"] |= {"l": 20, "b": 20}
    look["annotations"] = notes
    return Figure(text, traces, look)


def _by_order(trees):
    """A line per order: the elements that were added up in it."""
    groups = {}
    for tree in trees:
        groups.setdefault(tree.order, []).append(tree.name.removeprefix("element "))
    return "\n".join(f"elements {' '.join(names)}: {order}" for order, names in groups.items())


def _brief(value):
    return re.sub(r"(?<=[1-9])0{5,}$", lambda zeros: f"e{len(zeros[0])}", f"{float(value):.9g}")


def _lost(left, right, value):
    """How much of left + right is not in `value`: infinitely much where a format ends."""
    if np.isfinite([left, right, value]).all():
        return float(exact_sum([left, right]) - exact_sum([value]))
    return math.inf if np.isfinite([left, right]).all() else 0.0


def _casts_by_itself(run: Run) -> bool:
    """Whether the first message was recorded in another format than the run's."""
    sent = next((event.data for event in run.trace.events), None)
    return isinstance(sent, np.ndarray) and sent.dtype not in (run.accumulate, run.wire_dtype)


class _Tree:
    """One element's sum: its order, and where everything stands in the picture. room: letters for each rank."""

    def __init__(self, run, element, rank, inputs, room):
        self.name, self.order = f"element {element}", run.trace.order(chunk_of(run, element), rank)
        tree = parse(self.order) if self.order != "not known" else None
        if tree is None:
            raise BadInput(f"the trace cannot tell how element {element} was added up")
        if inputs is not None and _casts_by_itself(run):
            raise BadInput(
                f"the trace cannot tell how element {element} was rounded, because the algorithm changes its format",
                "leave out inputs=, or see the recorded numbers with rl.show(run)",
            )
        self.terms = None if inputs is None else [np.asarray(x).ravel()[element] for x in inputs]
        self.dtype, self.room = run.accumulate, room
        self.nodes, self.lines, self.next_leaf, self.tree = [], [], 0, tree
        self.height = self._place(tree)[1]
        total = self.nodes[-1][2].partition("<br>")[0].rpartition("= ")[2]
        self.heading = f"{self.name}: sum = {total}" if inputs is not None and total else self.name

    def _place(self, tree, side="top center"):
        """(x, y) of a node; notes it and the lines to its parts. side: of its text, away from the line upwards."""
        x: float
        if isinstance(tree, int):
            x, y = self.next_leaf, 0
            self.next_leaf += 1
        else:
            parts = [self._place(part, side) for part, side in zip(tree, ("top left", "top right"))]
            x, y = sum(x for x, _ in parts) / 2, 1 + max(y for _, y in parts)
            self.lines += [(x, y, *part) for part in parts]
        self.nodes.append((x, y, *self._words(tree), side))
        return x, y

    def _words(self, tree):
        """(text, whether the addition was rounded, hover) of a node."""
        leaf = isinstance(tree, int)
        name = f"rank {tree}" if leaf else "+"
        if self.terms is None:
            return (name if self.room >= RANK else ""), False, name
        value = evaluate(tree, self.terms, self.dtype)
        shown = f"{float(value):.9g}"
        brief = _brief(value)
        if len(brief) > self.room - (0 if leaf else 2):  # sums stand beside their marks
            brief = f"{float(value):.{max(3, self.room - 4)}g}"
        if leaf:
            return (f"{name}<br>{brief}" if self.room >= RANK else ""), False, f"{name} brings {shown}"
        left, right = (evaluate(part, self.terms, self.dtype) for part in tree)
        lost = _lost(left, right, value)
        said = f"{float(left):.9g} + {float(right):.9g} = {shown}"
        equation = f"{_brief(left)} {'-' if right < 0 else '+'} {_brief(abs(right))} = {_brief(value)}"
        if len(self.terms) <= 4 and len(equation) <= 1.5 * self.room:
            brief = equation
        if lost and self.room >= RANK:
            brief += "<br>" + ("overflow" if lost == math.inf else f"{lost:.2g} is lost" if lost > 0 else "rounded up")
        return brief, lost != 0, f"{said}, rounded: {lost:.3g} is lost" if lost else said

    def sketch(self):
        """The tree as lines of text."""
        return sketch(self.tree, self.terms, self.dtype)

    def traces(self, shift):
        """Three plotly traces: lines, leaves, sums."""
        lines = [[at for line in self.lines for at in (line[i], line[i + 2], None)] for i in (0, 1)]
        sums, ends = [n for n in self.nodes if n[1]], [n for n in self.nodes if not n[1]]
        lossy = [n[3] for n in sums]
        return [
            {
                "type": "scatter",
                "mode": "lines",
                "x": [None if x is None else x + shift for x in lines[0]],
                "y": lines[1],
                "line": {"color": INK, "width": 1.5},
                "hoverinfo": "skip",
            },
            self._dots(ends, shift, "bottom center", INK, "circle"),
            self._dots(
                sums,
                shift,
                [node[5] for node in sums],
                [LOSSY if x else INK for x in lossy],
                ["diamond" if x else "circle" for x in lossy],
            ),
        ]

    @staticmethod
    def _dots(nodes, shift, place, colour, symbol):
        return {
            "type": "scatter",
            "mode": "markers+text",
            "x": [node[0] + shift for node in nodes],
            "y": [node[1] for node in nodes],
            "text": [node[2] for node in nodes],
            "textposition": place,
            "textfont": {"color": colour},
            "hovertext": [node[4] for node in nodes],
            "hoverinfo": "text",
            "marker": {"size": 11, "color": colour, "symbol": symbol},
            "cliponaxis": False,
        }
