"""What a device keeps of a training: weights, gradients and the optimiser's state, as stacked bars."""

from ...utils.format_units import BYTES, unit_for
from ._titles import titled
from .figures import FIRST, SECOND, THIRD, Figure, layout, painted, title

PARTS = (
    ("weights", FIRST, ""),
    ("gradients", SECOND, "/"),
    ("optimizer state", THIRD, "x"),
    ("temporary buffers", "#b4b4be", ""),
)


def kept(rows, head, finding=None):
    """The Figure of rows (name, bytes of weights, of gradients, of state[, of temporary buffers]); head: its title."""
    rows = [(name, *map(float, sizes)) for name, *sizes in rows]
    unit, size = unit_for(max(sum(sizes) for _, *sizes in rows), BYTES)
    totals = [f"{sum(sizes) / size:.4g} {unit}" for _, *sizes in rows]
    data: list = [
        {
            "type": "bar",
            "orientation": "h",
            "name": part,
            "y": [row[0] for row in rows],
            "x": [round(row[number] / size, 6) for row in rows],
            "marker": painted(colour, shape),
            "hovertemplate": f"%{{y}}, {part}: %{{x:.4g}} {unit}<extra></extra>",
        }
        for number, (part, colour, shape) in enumerate(PARTS[: len(rows[0]) - 1], 1)
    ]
    ends = {
        "x": [sum(sizes) / size for _, *sizes in rows],
        "y": [row[0] for row in rows],
        "text": [f" {total}" for total in totals],
    }
    beside = {"mode": "text", "textposition": "middle right", "showlegend": False, "hoverinfo": "skip"}
    data.append({"type": "scatter", **ends, **beside, "cliponaxis": False})
    look = layout(
        titled(finding, head),
        title(f"memory per rank ({unit})"),
        {"autorange": "reversed", "showgrid": False},
        barmode="stack",
    )
    look["xaxis"] |= {"range": [0, 1.1 * max(ends["x"])], "zeroline": False}
    look["height"] = 150 + 42 * len(rows)
    look["margin"]["r"] = 75
    lines = [f"{row[0]:<7} {total:>10}" for row, total in zip(rows, totals)]
    return Figure("\n".join([head, *lines]), data, look)
