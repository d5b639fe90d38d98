"""The log-log chart of `rl.curves` and `rl.drift_curves` for a few labelled lines. It prints as a table."""

from collections.abc import Collection, Mapping, Sequence
from itertools import pairwise
from typing import Any

from ...utils.format_units import in_bytes, in_unit
from ...verdicts import BadInput
from .plot import Plot, plot

Lines = Mapping[str, tuple[Sequence[float], Sequence[float]]]  # x and y
MAX_LINES, MAX_POINTS, MAX_TICKS = 12, 4096, 10


def check_size(lines: int, points: int, most_points: int = MAX_POINTS) -> None:
    """Refuse a chart that is too large, before its values are computed."""
    if lines > MAX_LINES:
        raise BadInput(f"this chart would have {lines:,} lines", f"draw at most {MAX_LINES}")
    if points > most_points:
        raise BadInput(f"this chart would have {points:,} points on a line", f"give at most {most_points:,}")


def line_chart(
    title: str,
    against: str,
    rows: Sequence[float],
    y: str,
    lines: Lines,
    dashed: Collection[str],
    remarks: Sequence[str],
) -> Plot:
    """Draw `y`, which is "time" or an error, against "ranks" or "bytes". The table has the values at `rows`.

    `remarks` continue the subtitle, but are not printed.
    """
    xlabel, xunit, x_text = "each rank's buffer (S)", "B", in_bytes
    if against == "ranks":
        xlabel, xunit, x_text = "ranks (P)", "", "{:,}".format
    yunit, y_text = ("s", in_unit) if y == "time" else ("", "{:.1e}".format)
    ticks = _rank_ticks(rows) if against == "ranks" else None
    axes: dict[str, Any] = {"xlabel": xlabel, "ylabel": y, "xunit": xunit, "yunit": yunit}
    full_stop = "." if remarks and title[-1].isalnum() else ""
    heading = "\n".join([title + full_stop, *remarks])
    chart = plot(None, lines, title=heading, logx=True, logy=True, xticks=ticks, dashed=dashed, **axes)

    table = [[against, *lines]]
    for row in rows:
        table.append([x_text(row), *(y_text(values[x.index(row)]) for x, values in lines.values())])
    widths = [max(map(len, column)) for column in zip(*table)]
    chart.text = "\n".join([title, *("  ".join(map(str.rjust, cells, widths)) for cells in table)])
    chart.series = ()  # or the text alternative would repeat the table
    chart._remarks = remarks
    return chart


def _rank_ticks(rows: Sequence[float]) -> Sequence[float] | None:
    """Return the given ranks that have room for a label, or None for automatic ticks if they are too few or many."""
    first, last = int(rows[0]), int(rows[-1])
    if len(rows) == 2:  # only a range
        powers = [2**k for k in range(first.bit_length(), (last - 1).bit_length())]
        stride = 1 + len(powers) // (MAX_TICKS - 1)
        rows = [first, *powers[stride - 1 :: stride], last]
    least_ratio = (last / first) ** (1 / 20)
    ticks = [row for row, following in pairwise(rows) if following / row > least_ratio]
    if len(ticks) >= 2 and len(rows) <= MAX_TICKS:
        return [*ticks, last]
    return range(first, last + 1) if last - first < MAX_TICKS else None  # automatic ones could be fractions
