"""`rl.timeline`: when each rank sent, waited and added, on one axis of time, with the critical path.

Every rank is a lane: above its sends, below its program (waiting, adding). All spans of a kind are one closed line,
so that thousands of them cost a browser no more than a few. What a finger or a mouse finds are points of a trace of
its own that is not drawn. Place, outline and pattern tell the kinds apart; colour repeats it.
"""

from html import escape

from ...trace.critical_path import VIRTUAL, critical_path
from ...trace.spans import ADD, SEND, WAIT, chunk_names, lanes_of, spans_of
from ...trace.trace import trace_of
from ...utils import validate
from ...utils.entry_point import door
from ...utils.format_units import in_unit, unit_for
from ...utils.wording import plural
from ...verdicts import BadInput
from ..palette import BLUE, PHASES, ROSE, tint
from . import figures
from ._lane_timeline import LaneTimeline
from ._titles import titled
from .call_timeline import CallTimeline
from .figures import INK, THIRD, Figure, layout, micro_sign, painted

MOST_RANKS, MOST_EVENTS, READABLE = 128, 20_000, 200
PATH = ROSE
WRONG = "#d0342c"
LOST = "lost"  # a wait for what never came
PAUSE = "pause"  # time after a receive that adding its bytes cannot explain
SLOWEST_ADD = (0.02, 1e-8)  # on real processes: seconds, plus seconds per byte
LOOKS: dict = {
    SEND: {"fillcolor": tint(PHASES["send"], 0.6), "line": {"color": PHASES["send"], "width": 1}},
    WAIT: {"fillcolor": "rgba(125,125,133,0.15)", "line": {"color": INK, "width": 1}},
    ADD: {"fillcolor": THIRD, "fillpattern": painted(THIRD, "x")["pattern"], "line": {"color": "#1b1b1f", "width": 1}},
    PAUSE: {"fillcolor": tint(BLUE), "line": {"color": BLUE, "width": 1, "dash": "dash"}},
    LOST: {"fillcolor": "rgba(208,52,44,0.25)", "line": {"color": WRONG, "width": 2, "dash": "dot"}},
}
NAMES = {SEND: "sends (above)", WAIT: "waits (below)", ADD: "adds (below)", LOST: "waits for a missing message"}
NAMES[PAUSE] = "is late or busy (below)"
ABOVE, BELOW, THIN = (-0.34, -0.02), (0.02, 0.34), (0.04, 0.22)  # of a lane one rank high; a gap separates lanes


@door
def timeline(run, path=True, view=None, start=None, end=None, *, name=None, rank=None, lanes=None, title=None):
    """Draw what each rank did over time. Virtual runs are drawn in virtual time.

    Parameters
    ----------
    run
        The result of `rl.run`, `rl.launch` or `launch_torch`, a trace, or the error of a run that failed.
    path
        Whether to outline the bars of the critical path in the "messages" view.
    view
        "messages" draws every send and wait. "calls" draws whole collectives below the regions of computation, and is
        the default for a trace with regions.
    start, end
        The part of the "calls" view to draw, in seconds since the run began.
    name
        What the title calls the run, instead of the name of its function.
    rank
        The only rank to draw in the "calls" view, which is enough when all do the same.
    lanes
        ``{label: rank}``: a summary in place of the "calls" view, with one row for each of these ranks. It shows only
        their regions of computation, the messages that they send and receive outside collectives, and waiting.
    title
        What to see in the figure. What follows a newline replaces the subtitle.

    Raises
    ------
    BadInput
        For more than 128 ranks or 20,000 bars. `run.trace.to_perfetto(file)` has no such limit.
    """
    trace = trace_of(run, "a timeline")
    if name is not None and not isinstance(name, str):
        raise BadInput(f"name={validate.shown(name)} is not a text", 'give one such as name="GPipe"')
    window = tuple(None if at is None else validate.number(edge, at) for edge, at in (("start", start), ("end", end)))
    if rank is not None and (rank := validate.whole("rank", rank, 0)) >= trace.ranks:
        raise BadInput(f"rank={rank} is not in this run", f"its ranks are 0 to {trace.ranks - 1}")
    if lanes is not None:
        if rank is not None or view not in (None, "calls"):
            raise BadInput('lanes= cannot be combined with rank= or view="messages"', "name the ranks in lanes=")
        return LaneTimeline(trace, _clock_name(trace, run), window, _in_rounds(trace, run), name or "", lanes, title)
    if view is None:
        view = "calls" if trace.regions or window != (None, None) or rank is not None else "messages"
    if validate.choice("view", view, ("messages", "calls")) == "calls":
        return CallTimeline(trace, _clock_name(trace, run), window, _in_rounds(trace, run), name or "", rank, title)
    if rank is not None:
        raise BadInput('rank= applies only to view="calls"', "a message involves two ranks")
    if window != (None, None):
        raise BadInput('start= and end= apply only to view="calls"', "draw one collective: run.trace.collective(index)")
    return Timeline(run, path, name, title)


def _in_rounds(trace, run):
    return trace.clock == VIRTUAL and hasattr(run, "network") and run.network is None


def _explained(span, trace, run):
    """The span, as a pause if it is an addition that took far longer than its bytes can."""
    if span.kind != ADD:
        return span
    fixed, per_byte = SLOWEST_ADD
    if trace.clock == VIRTUAL:
        if not hasattr(run, "network"):  # a bare trace does not say what adding costs
            return span
        fixed, per_byte = 0, 2 * getattr(run.network, "gamma", 0)
    if span.end - span.start > fixed + per_byte * span.event.nbytes:
        return span._replace(kind=PAUSE)
    return span


class Timeline(Figure):
    """A Figure whose text is one line; `table()` says in words all that is drawn, with the times.

    path: the CriticalPath, or None.  unit: of the times in the picture, ("us", 1e-6) for example.
    """

    def __init__(self, run, path=True, name=None, title=None):
        trace = self.trace = self._drawable(trace_of(run, "a timeline"))
        self.name = name or trace.algorithm
        self.clock = _clock_name(trace, run)
        self.path = critical_path(trace) if validate.truth("path", path) and trace.events else None
        self.spans = [_explained(span, trace, run) for rank in range(trace.ranks) for span in spans_of(trace, rank)]
        last = float(max((span.end for span in self.spans), default=0))
        self.unit = ("rounds", 1) if _in_rounds(trace, run) else unit_for(last)
        text = self._said(last)
        super().__init__(text, self._traces(last), self._looks(titled(title, "T" + text[1:]), last))

    @staticmethod
    def _drawable(trace):
        if trace.ranks > MOST_RANKS or trace._totals.events > MOST_EVENTS:
            raise BadInput(
                f"{trace.ranks} ranks and {trace._totals.events} events are too many for one picture",
                f"draw up to {MOST_RANKS} and {MOST_EVENTS}; run.trace.to_perfetto(file) takes them all",
            )
        return trace

    def _said(self, last):
        trace = self.trace
        sends = sum(event.kind == "send" for event in trace.events)
        text = f"timeline of {self.name}, {plural(trace.ranks, 'rank')}, {self.clock}"
        text += f": {plural(sends, 'message')}"
        text += f", {trace.lacks}" if trace.missing else ""
        if trace.failure:
            text += f", ended by {trace.failure.get('verdict')}"
            text += "" if trace.failure.get("rank") is None else f" (rank {trace.failure['rank']})"
        if trace.clock == VIRTUAL:  # the same whenever it is run
            text += f", {last / self.unit[1]:.4g} {self.unit[0]}"
        return text

    def table(self):
        """Text: every span in the order of time, one line each; `*` marks the messages of the critical path."""
        unit, size = self.unit
        rows = [("from", "to", self.clock + f" ({unit})", "")]
        critical = self._critical()
        for span in sorted(self.spans, key=lambda span: (span.start, span.rank)):
            mark = "*" if span.kind == SEND and (span.rank, span.event.peer, span.start) in critical else ""
            start, end = (f"{float(time) / size:.3f}" for time in (span.start, span.end))
            rows.append((start, end, _words(self.trace, span), mark))
        widths = [max(len(row[i]) for row in rows) for i in range(2)]
        lines = [f"{a.rjust(widths[0])}  {b.rjust(widths[1])}  {text} {mark}".rstrip() for a, b, text, mark in rows]
        path = [] if self.path is None else [f"{self.path!r}, {float(self.path.seconds) / size:.4g} {unit}"]
        return "\n".join([self.text, *lines, *path])

    def in_words(self):
        """The table, where it is short enough to be read; else the one line."""
        return self.table() if len(self.trace.events) <= READABLE else self.text

    def _critical(self):
        return {(step.rank, step.peer, step.start) for step in self.path.messages} if self.path else set()

    def _scaled(self, time):
        return round(float(time) / self.unit[1], 5)

    # ---- the picture ---------------------------------------------------------------------------------------

    def _traces(self, last):
        boxes = {kind: ([], []) for kind in LOOKS}
        points = ([], [], [])
        for span, (low, high) in self._placed():
            start, end = self._scaled(span.start), self._scaled(span.end)
            x, y = boxes[span.kind if span.done else LOST]
            x += [start, end, end, start, start, None]
            y += [low, low, high, high, low, None]
            self._touch(points, span, start, end, (low + high) / 2, self._scaled(last))
        drawn = [self._shape(kind, x, y) for kind, (x, y) in boxes.items() if x]
        x, y, texts = points
        drawn.append({**PLAIN, "mode": "none", "x": x, "y": y, "text": texts, "hoverinfo": "text", "showlegend": False})
        return drawn + self._path() + self._failure()

    def _placed(self):
        """(span, (low, high)) of every span; sends that overlap lie one below the other in their half of the lane."""
        for rank in range(self.trace.ranks):
            mine = [span for span in self.spans if span.rank == rank]
            sends = [span for span in mine if span.kind == SEND]
            lanes = lanes_of(sends)
            height = (ABOVE[1] - ABOVE[0]) / (1 + max(lanes, default=0))
            for span, lane in zip(sends, lanes, strict=True):
                low = rank + ABOVE[0] + lane * height
                yield span, (round(low, 3), round(low + height, 3))
            for span in mine:
                if span.kind != SEND:
                    low, high = BELOW if span.kind in (ADD, PAUSE) else THIN
                    yield span, (round(rank + low, 3), round(rank + high, 3))

    def _touch(self, points, span, start, end, height, last):
        """Points where a pointer finds a span: one in a short one, several along one that is long."""
        count = 1 + int(30 * (end - start) / last) if last else 1
        text = micro_sign(f"{_words(self.trace, span)}<br>{start:g} to {end:g} {self.unit[0]}")
        for k in range(count):
            points[0].append(round(start + (end - start) * (2 * k + 1) / (2 * count), 5))
            points[1].append(round(height, 3))
            points[2].append(text)

    def _shape(self, kind, x, y):
        return {**PLAIN, "mode": "lines", "name": NAMES[kind], "x": x, "y": y, "fill": "toself", **LOOKS[kind]}

    def _path(self):
        if self.path is None:
            return []
        critical, x, y = self._critical(), [], []
        adding = {(step.rank, step.end) for step in self.path.steps if step.kind != "message"}
        for span, (low, high) in self._placed():
            sent = span.kind == SEND and (span.rank, span.event.peer, span.start) in critical
            if sent or (span.kind in (ADD, PAUSE) and (span.rank, span.end) in adding):
                start, end = self._scaled(span.start), self._scaled(span.end)
                x += [start, end, end, start, start, None]
                y += [low, low, high, high, low, None]
        outline = {"line": {"color": PATH, "width": 3}, "fill": "toself", "fillcolor": "rgba(0,0,0,0)"}
        return [{**PLAIN, "mode": "lines", "name": "critical path", "x": x, "y": y, **outline}] if x else []

    def _failure(self):
        failure = self.trace.failure
        if not failure or failure.get("rank") is None:
            return []
        mine = [event.end for event, _ in self.trace.by_rank(failure["rank"])]
        mark = {"symbol": "x", "size": 14, "color": WRONG, "line": {"color": "#ffffff", "width": 1}}
        where = {"x": [self._scaled(max(mine, default=0))], "y": [failure["rank"]]}
        return [{**PLAIN, "mode": "markers", "name": escape(str(failure.get("verdict"))), "marker": mark, **where}]

    def _looks(self, text, last):
        ranks = self.trace.ranks
        names = [f"rank {rank}" for rank in range(ranks)]
        each = 46 if ranks <= 8 else 30 if ranks <= 16 else 14
        lanes = {"range": [ranks - 0.4, -0.6], "zeroline": False, "showgrid": False, "ticks": ""}
        lanes |= {"tickvals": list(range(ranks)), "ticktext": names}
        time = {**figures.title(f"{self.clock} ({self.unit[0]})"), "fixedrange": False, "zeroline": False}
        time["range"] = [0, 1.01 * self._scaled(last) or 1]
        look = layout(text, time, lanes, dragmode="pan", hovermode="closest", hoverdistance=-1)
        return {**look, "height": 140 + each * ranks}


PLAIN = {"type": "scatter", "hoverinfo": "skip"}


def _clock_name(trace, run):
    if trace.clock == VIRTUAL:
        return "virtual time"
    if trace.clock != "real":
        return "time"
    if trace.clock_error:
        return f"real time of several hosts, right to {in_unit(trace.clock_error, digits=2)}"
    return "real time" if getattr(run, "network", None) is None else "real time over throttled links"


def _words(trace, span):
    event = span.event
    what = chunk_names(trace, event.chunks) or "a message"
    size = f", {event.nbytes} bytes, round {event.round}"
    if span.kind == SEND:
        return f"rank {span.rank} sends {what} to rank {event.peer}{size}"
    if span.kind == ADD:
        return f"rank {span.rank} adds {what}"
    if span.kind == PAUSE:
        return f"rank {span.rank} is late or busy after receiving {what}"
    if not span.done:
        return f"rank {span.rank} waits for {what} from rank {event.peer}, which never came"
    return f"rank {span.rank} waits for {what} from rank {event.peer}{size}"
