"""The timeline of a whole program: each rank's regions of computation above its collectives and messages."""

from collections import Counter
from typing import Any, NamedTuple

from ...trace.calls import calls_by_rank
from ...trace.spans import lanes_of
from ...trace.trace import Trace
from ...utils import source_locations
from ...utils.format_units import unit_for
from ...utils.wording import plural
from ...verdicts import BadInput
from ..palette import GREY, ORANGE
from . import figures
from ._titles import titled
from .figures import Figure, layout, literal, micro_sign
from .series import Look, looks

MAX_RANKS, MAX_BARS, MAX_LISTED = 128, 20_000, 200
# In pixels. The chart takes the notebook's width, but labels are fitted to their bars in advance, for a small laptop.
FITTED_WIDTH, MARGINS, LETTER = 700, 30, 6.8
DARK = "#1b1b1f"
WAITING = Look(GREY, 1)  # a receive is mostly a wait
_LOOKS = {"recv": WAITING, "waiting": WAITING, "sending": Look(ORANGE, 0), "receiving": Look(ORANGE, 1)}


class Bar(NamedTuple):
    """One box. `series` is its legend entry, `words` its description."""

    rank: int
    compute: bool
    series: str
    name: str
    words: str
    start: float
    end: float


class CallTimeline(Figure):
    """A figure whose text is one line without times; `table()` lists every bar.

    `window` is the (start, end) to draw in seconds; `in_rounds` says that the clock counts rounds. With `rank`, only
    that rank is drawn, and a line divides all-reduces that overlap one backward pass into hidden and exposed.
    """

    def __init__(
        self,
        trace: Trace,
        clock: str,
        window: tuple[Any, Any],
        in_rounds: bool,
        name: str = "",
        rank: int | None = None,
        title: str | None = None,
    ) -> None:
        bars, which = self._select(trace, rank)
        first = min((bar.start for bar in bars), default=0.0) if window[0] is None else float(window[0])
        last = max((bar.end for bar in bars), default=0.0) if window[1] is None else float(window[1])
        if last <= first and window != (None, None):
            raise BadInput(f"there is nothing between {first:g} s and {last:g} s", "give a start before the end")
        self.trace, self.clock = trace, clock
        self.bars = [bar for bar in bars if bar.end >= first and bar.start <= last]
        if len(self._ranks) > MAX_RANKS or len(self.bars) > MAX_BARS:
            raise BadInput(
                f"{trace.ranks} ranks and {len(self.bars)} bars are too many for one picture",
                f"draw up to {MAX_RANKS} and {MAX_BARS}: use start= and end=, or trace.to_perfetto(file)",
            )
        self._first, self._last = first, last
        self.unit = ("rounds", 1) if in_rounds else unit_for(last - first)
        heading = f"timeline of {name or trace.algorithm}, {which}, {clock}"
        heading += f", ended by {trace.failure['verdict']}" if trace.failure else ""
        heading += f", {trace.lacks}" if trace.missing else ""
        counts = Counter(collective.kind for collective in trace.collectives)
        calls = "".join(f", {count} {kind}" for kind, count in counts.items())
        data, labels = self._draw()
        self._divide = None if rank is None else _end_of_overlap(self.bars)
        if rank is not None and self._divide is not None:
            x, below = self._x(self._divide), rank + 0.58
            look = {"mode": "lines", "line": {"color": GREY, "dash": "dot"}, "hoverinfo": "skip", "showlegend": False}
            data.append({"type": "scatter", "x": [x, x], "y": [rank - 0.5, rank + 0.75], **look})
            for text, side in (("← hidden behind backward ", "right"), (" exposed →", "left")):
                labels.append({"x": x, "y": below, "text": text, "xanchor": side, "showarrow": False})
        regions = plural(sum(bar.compute for bar in bars), "region")
        super().__init__(f"{heading}: {regions}{calls}", data, self._layout(titled(title, "T" + heading[1:]), labels))

    def _select(self, trace: Trace, rank: int | None) -> tuple[list[Bar], str]:
        """Choose the rows. Return their bars, and what the title calls them."""
        self._ranks = range(trace.ranks) if rank is None else range(rank, rank + 1)
        which = plural(trace.ranks, "rank") if rank is None else f"rank {rank} of {trace.ranks}"
        return [bar for bar in _bars(trace) if bar.rank in self._ranks], which

    def table(self) -> str:
        """Return every bar as a line of text, by rank and time."""
        bars = sorted(self.bars, key=lambda bar: (bar.rank, bar.start))
        return "\n".join([self.text, *(f"rank {bar.rank}, {self._when(bar)}: {bar.words}" for bar in bars)])

    def in_words(self) -> str:
        """Return the table, cut to a length that can be read."""
        lines = self.table().splitlines()
        more = len(lines) - MAX_LISTED
        return "\n".join(lines[:MAX_LISTED] + [f"... and {more} more: print(figure.table())"] * (more > 0))

    def _x(self, seconds: float) -> float:
        return float(round((min(max(seconds, self._first), self._last) - self._first) / self.unit[1], 4))

    def _when(self, bar: Bar) -> str:
        return f"{self._x(bar.start):.4g} to {self._x(bar.end):.4g} {self.unit[0]}"

    def _placed(self) -> list[tuple[Bar, float, float]]:
        """Return each bar with its top and bottom. Bars that overlap share the height of their row."""
        rows: dict[tuple[bool, int], list[Bar]] = {}
        for bar in sorted(self.bars, key=lambda bar: (bar.start, -bar.end)):
            rows.setdefault((not bar.compute, bar.rank), []).append(bar)
        placed = []
        for (lower, rank), bars in sorted(rows.items()):
            lasting = iter(lanes_of([bar for bar in bars if bar.end > bar.start]))
            lanes = [next(lasting) if bar.end > bar.start else 0 for bar in bars]  # an instant overlaps nothing
            height, top = 0.38 / (1 + max(lanes)), rank + (0.02 if lower else -0.4)
            for bar, lane in zip(bars, lanes, strict=True):
                placed.append((bar, round(top + lane * height, 3), round(top + (lane + 1) * height, 3)))
        return placed

    def _draw(self) -> tuple[list[dict[str, Any]], list[dict[str, Any]]]:
        series: dict[tuple[bool, str], dict[str, Any]] = {}
        hover: dict[str, Any] = {"type": "scatter", "mode": "none", "hoverinfo": "text", "showlegend": False}
        hover |= {"x": [], "y": [], "text": []}
        labels, width = [], self._x(self._last) or 1
        letters = (FITTED_WIDTH - MARGINS) / LETTER - max(map(len, self._row_labels().values()))
        placed = self._placed()
        kinds = list(dict.fromkeys((bar.compute, bar.series) for bar, _, _ in placed))
        for (compute, name), look in zip(kinds, looks([name for _, name in kinds]), strict=True):
            series[compute, name] = _boxes(name, _LOOKS.get(name, look))
        for bar, top, bottom in placed:
            left, right, y = self._x(bar.start), self._x(bar.end), round((top + bottom) / 2, 3)
            boxes, x = series[bar.compute, bar.series], round((left + right) / 2, 4)
            boxes["x"] += [left, right, right, left, left, None]
            boxes["y"] += [top, top, bottom, bottom, top, None]
            for key, value in (("x", x), ("y", y), ("text", f"{literal(bar.words)}<br>{micro_sign(self._when(bar))}")):
                hover[key].append(value)
            text = _fitted(bar.name, letters * (right - left) / width)
            if text and (bottom - top) * self._row_pixels >= 13:
                font = {"color": DARK, "size": 12}
                labels.append({"x": x, "y": y, "text": literal(text), "showarrow": False, "font": font})
        return [*series.values(), hover], labels

    @property
    def _row_pixels(self) -> int:
        ranks = len(self._ranks)
        return 90 if ranks < self.trace.ranks else 60 if ranks <= 4 else 44 if ranks <= 8 else 18

    def _row_labels(self) -> dict[float, str]:
        """Return the labels of the vertical axis, by position."""
        if len(self._ranks) > 8:
            return {rank: f"rank {rank}" for rank in self._ranks}
        rows = ((-0.21, "rank {} compute"), (0.21, "communication"))
        return {round(rank + shift, 2): text.format(rank) for rank in self._ranks for shift, text in rows}

    def _layout(self, heading: str, labels: list[dict[str, Any]]) -> dict[str, Any]:
        ranks, ticks = self._ranks, self._row_labels()
        more = 0 if self._divide is None else 0.25  # of a row, for the labels of hidden and exposed communication
        y: dict[str, Any] = {"range": [ranks.stop - 0.5 + more, ranks.start - 0.5], "zeroline": False}
        y |= {"showgrid": False, "ticks": "", "tickvals": list(ticks), "ticktext": list(ticks.values())}
        x = {**figures.title(f"{self.clock} ({self.unit[0]})"), "fixedrange": False, "zeroline": False}
        x["range"] = [0, 1.01 * self._x(self._last) or 1]
        if self._divide is not None:  # room for the label "exposed" to the right of the line
            x["range"][1] = max(x["range"][1], round(1.18 * self._x(self._divide), 4))
        look = layout(heading, x, y, hovermode="closest", hoverdistance=-1, annotations=labels, showlegend=True)
        return {**look, "height": 150 + round(self._row_pixels * (len(ranks) + more))}


def _bars(trace: Trace) -> list[Bar]:
    bars = [
        Bar(rank, True, name.rstrip("0123456789 ") or "compute", name, name, float(start), float(end))
        for rank, name, start, end in trace.regions
    ]
    for rank, index, start, end in calls_by_rank(trace):
        one = trace.collectives[index]
        words = f"collective {one.number}, {one.name}: {one.detail}"
        words += f", {source_locations.describe(one.line)}" * bool(one.line)
        bars.append(Bar(rank, False, one.kind, one.name, words, float(start), float(end)))
    for event in trace.events:
        if event.call is None:
            words = f"{'send to' if event.kind == 'send' else 'recv from'} rank {event.peer}, {event.nbytes} bytes"
            bars.append(Bar(event.rank, False, event.kind, event.kind, words, float(event.start), float(event.end)))
    return bars


def _end_of_overlap(bars: list[Bar]) -> float | None:
    """The end of the only backward pass, if all-reduces run both before it and, with no computation, after it."""
    ends = [bar.end for bar in bars if bar.compute and bar.name == "backward"]
    calls = [bar for bar in bars if not bar.compute]
    if len(ends) != 1 or {bar.series for bar in calls} != {"allreduce"}:
        return None
    first, last = min(bar.start for bar in calls), max(bar.end for bar in calls)
    busy = any(bar.compute and bar.start < last and bar.end > ends[0] for bar in bars)
    early = any(bar.name == "backward" and first < bar.start for bar in bars)
    return ends[0] if first < ends[0] < last and not busy and not early else None


def _boxes(name: str, colours: Look) -> dict[str, Any]:
    outline = {"color": colours.colour, "width": 1}  # a short call is nothing but its outline
    look = {"mode": "lines", "fill": "toself", "fillcolor": colours.fill, "line": outline}
    return {"type": "scatter", "hoverinfo": "skip", "name": literal(_spelled(name)), "x": [], "y": [], **look}


def _fitted(name: str, letters: float) -> str:
    """Return the name if there is room, else the initial and number of a numbered one ("bucket 2" is "B2").

    Other bars are left to the legend.
    """
    word, _, number = name.rpartition(" ")
    choices = [_spelled(name), *([word[0].upper() + number] if word and number.isdigit() else [])]
    return next((text for text in choices if len(text) + 0.5 <= letters), "")


def _spelled(name: str) -> str:
    """Return a collective's name as prose spells it."""
    return {"allreduce": "all-reduce", "all_gather": "all-gather", "reduce_scatter": "reduce-scatter"}.get(name, name)
