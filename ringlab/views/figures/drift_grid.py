"""`rl.drift_grid`: rounding error against ranks, in one small chart for each kind of data and number format."""

from __future__ import annotations

import math
from collections.abc import Mapping
from numbers import Real

from ...verdicts import BadInput
from . import figures
from .escaping import literal
from .figures import INK
from .plot import PALETTE, SYMBOLS, Plot, Series, Spec
from .ticks import tick_texts

Errors = Mapping[tuple[str, str, str, int], float]  # (data, format, algorithm, ranks) -> relative error
MAX_NAMES, ROW_HEIGHT = 5, 150  # kinds of data, formats and algorithms; pixels
COLOURS = (PALETTE[1], PALETTE[0], *PALETTE[2:])
TINT = "rgba(125,125,133,0.07)"
SIMULATED, MEASURED, THEORY = "simulated", "real processes", "theory"


def drift_grid(simulated: Errors, measured: Errors | None = None, theory: Errors | None = None) -> Plot:
    """Draw relative errors against the number of ranks, with a column per kind of data and a row per format.

    Every row spans the same number of decades, so slopes can be compared across the whole figure. Errors that are
    zero or not finite are left out.

    Parameters
    ----------
    simulated
        ``{(data, format, algorithm, ranks): error}``, drawn as solid lines. The first three are names.
    measured
        The same from real processes, drawn as points.
    theory
        The same from a formula, drawn as dotted lines.

    Raises
    ------
    BadInput
        If an entry has another form, or with more than five kinds of data, formats or algorithms.
    """
    curves = _curves({SIMULATED: simulated, MEASURED: measured, THEORY: theory})
    kinds, formats, algorithms, sources = (list(dict.fromkeys(names)) for names in zip(*curves))
    if max(len(kinds), len(formats), len(algorithms)) > MAX_NAMES:
        raise BadInput(f"The figure has room for {MAX_NAMES} kinds of data, formats and algorithms each.")
    title = "Relative error of the sum against the number of ranks"
    layout = figures.layout(title, {}, {}, height=135 + ROW_HEIGHT * len(formats), plot_bgcolor=TINT)
    _add_axes(layout, curves, kinds, formats)

    data: list[Spec] = []
    for (kind, name, algorithm, source), curve in curves.items():
        trace = _trace(curve, algorithm, algorithms.index(algorithm), source)
        trace["showlegend"] = all(other["name"] != trace["name"] for other in data)
        data.append({**trace, "xaxis": f"x{_suffix(kinds.index(kind))}", "yaxis": f"y{_suffix(formats.index(name))}"})
        if source == SIMULATED:
            last = {"x": trace["x"][-1:], "y": trace["y"][-1:], "text": [f" {_error_text(curve.y[-1])}"]}
            look = {"mode": "text", "textposition": "middle right", "textfont": {"size": 11}, "hoverinfo": "skip"}
            data.append({**data[-1], **last, **look, "showlegend": False, "cliponaxis": False})
    contents = "; ".join(", ".join(names) for names in (kinds, formats, algorithms, sources))
    figure = Plot(f"Figure: {title} ({contents}).", data, layout)
    figure.layout["margin"]["t"] += 50  # the legend, then the column headings
    figure.series = list(curves.values())
    return figure


def _curves(tables: dict[str, Errors | None]) -> dict[tuple[str, ...], Series]:
    points: dict[tuple[str, ...], list[tuple[float, float]]] = {}
    expected = "Errors must be a dict of the form {(data, format, algorithm, ranks): error}"
    for source, table in tables.items():
        if table is not None and not isinstance(table, Mapping):
            raise BadInput(f"{expected}, not {type(table).__name__}.")
        for key, error in (table or {}).items():
            if not (isinstance(key, tuple) and len(key) == 4 and all(isinstance(v, Real) for v in (key[3], error))):
                raise BadInput(f"{expected}; found {key!r}: {error!r}.")
            if 0 < error < math.inf and 0 < key[3] < math.inf:
                points.setdefault((*map(str, key[:3]), source), []).append((key[3], error))
    if not points:
        raise BadInput("There is nothing to draw: no error is positive and finite.")
    return {
        key: Series(", ".join(key[:3]), key[3], *([float(v) for v in axis] for axis in zip(*sorted(pairs))))
        for key, pairs in points.items()
    }


def _suffix(index: int) -> str:
    return str(index + 1) if index else ""


def _add_axes(layout: Spec, curves: dict[tuple[str, ...], Series], kinds: list[str], formats: list[str]) -> None:
    plain, layout["annotations"] = layout["xaxis"], []
    logs = [[math.log10(y) for key, one in curves.items() if key[1] == name for y in one.y] for name in formats]
    decades = max(1.0, *(max(row) - min(row) for row in logs)) + 0.5
    for row, name in enumerate(formats):
        low, top = min(logs[row]) - 0.25, 1 - row / len(formats)
        ticks = [10.0**k for k in range(math.ceil(low), math.floor(low + decades) + 1)]
        axis = {**plain, **figures.log(literal(f"{name} error")), "range": [low, low + decades]}
        axis |= {"tickvals": ticks, "ticktext": [_error_text(tick) for tick in ticks], "anchor": "x"}
        layout[f"yaxis{_suffix(row)}"] = {**axis, "domain": [top - 0.9 / len(formats), top]}
    ranks = sorted({p for one in curves.values() for p in one.x})
    left, right = math.log10(ranks[0]) - 0.12, math.log10(ranks[-1]) + 0.12
    right += 0.27 * (right - left)  # room for the final values
    for column, kind in enumerate(kinds):
        axis = {**plain, **figures.log("ranks P"), "range": [left, right], "anchor": f"y{_suffix(len(formats) - 1)}"}
        axis |= {"tickvals": ranks[:: -math.ceil(len(ranks) / 4)][::-1]}
        layout[f"xaxis{_suffix(column)}"] = {**axis, "domain": [column / len(kinds), (column + 0.96) / len(kinds)]}
        heading = {"text": f"<b>{literal(kind)}</b>", "showarrow": False, "yanchor": "bottom"}
        place = {"xref": f"x{_suffix(column)}", "x": (left + right) / 2, "y": layout["yaxis"]["range"][1] - 0.01}
        layout["annotations"].append({**heading, **place})


def _error_text(error: float) -> str:
    error = float(f"{error:.2g}")
    return f"{100 * error:g}%" if error >= 1e-4 else tick_texts([error])[0]


def _trace(curve: Series, algorithm: str, index: int, source: str) -> Spec:
    name = THEORY if source == THEORY else literal(f"{algorithm}, {source}")
    trace = {"type": "scatter", "name": name, "legendgroup": name, "x": curve.x, "mode": "lines"}
    values = {"y": [float(f"{y:.3g}") for y in curve.y], "hovertemplate": "P = %{x}: %{y:.2e}"}
    looks: dict[str, Spec] = {
        SIMULATED: {"line": {"color": COLOURS[index], "width": 2 if index else 3.5}},
        MEASURED: {
            "mode": "markers",
            "marker": {"color": COLOURS[index], "symbol": SYMBOLS[index], "size": 10 - 3 * bool(index)},
        },
        THEORY: {"line": {"color": INK, "width": 1.5, "dash": "dot"}},
    }
    return {**trace, **values, **looks[source]}
