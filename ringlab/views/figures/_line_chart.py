"""The log-log chart of `rl.curves` and `rl.drift_curves` for a few labelled lines. It prints as a table."""

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from ...verdicts import BadInput
from ...verdicts.units import in_bytes, in_unit
from .plot import Plot, plot

Lines = Mapping[str, Sequence[float]]
MAX_LINES, MAX_POINTS, MAX_TICKS = 12, 4096, 10


def check_size(lines: int, points: int, most_points: int = MAX_POINTS) -> None:
    """Refuse a chart that is too large, before its values are computed."""
    if lines > MAX_LINES:
        raise BadInput(f"this chart would have {lines:,} lines", f"draw at most {MAX_LINES}")
    if points > most_points:
        raise BadInput(f"this chart would have {points:,} points on a line", f"give at most {most_points:,}")


def line_chart(
    title: str, against: str, x: Sequence[float], rows: Sequence[float], y: str, lines: Lines, dashed: Collection[str]
) -> Plot:
    """Draw `y`, which is "time" or an error, against "ranks" or "bytes". The table has the values at `rows`."""
    xlabel, xunit, x_text = "each rank's buffer (S)", "B", in_bytes
    if against == "ranks":
        xlabel, xunit, x_text = "ranks (P)", "", "{:,}".format
    yunit, y_text = ("s", in_unit) if y == "time" else ("", "{:.1e}".format)
    ticks = rows if against == "ranks" and len(rows) <= MAX_TICKS else None
    axes: dict[str, Any] = {"xlabel": xlabel, "ylabel": y, "xunit": xunit, "yunit": yunit}
    chart = plot(x, lines, title=title, logx=True, logy=True, xticks=ticks, dashed=dashed, **axes)

    table = [[against, *lines]]
    for row in rows:
        table.append([x_text(row), *(y_text(values[x.index(row)]) for values in lines.values())])
    widths = [max(map(len, column)) for column in zip(*table)]
    chart.text = "\n".join([title, *("  ".join(map(str.rjust, cells, widths)) for cells in table)])
    chart.series = ()  # or the text alternative would repeat the table
    return chart
