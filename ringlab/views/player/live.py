"""`rl.live`: the player as a widget, where Python sees where it stands and sends it elsewhere.

Imported only when one is shown (anywidget takes a third of a second). It shows what `rl.show` shows, from the same
program; a saved notebook keeps only a still picture of it, so lessons use `rl.show` unless Python has to react.
"""

import copy
from pathlib import Path
from typing import TYPE_CHECKING

import traitlets

from ...utils.entry_point import door
from .._heading import title_html
from .._showing import Showable
from ..built import script
from ..widgets.frontend import Output
from ..widgets.stills import paragraphs
from ..widgets.widget import Widget
from .playback import stops_of
from .player import Player, show
from .still import opening_stop

if TYPE_CHECKING:
    import plotly.graph_objects as go


class LivePlayer(Widget, Showable):
    """The player as a widget. You can read, set, observe and link `round`, `step` and `focus`.

    Attributes
    ----------
    round
        The round that is shown, counted from 0, or -1 at the start. `trace.table` and `trace.buffers` take it.
    step
        The position of the player's slider, from 0 to `steps`. It also counts the stops between rounds.
    focus
        The rank that the caption describes.
    """

    _esm = script("live")
    data = traitlets.Dict().tag(sync=True)
    options = traitlets.Dict().tag(sync=True)
    step = traitlets.Int(0).tag(sync=True)
    round = traitlets.CInt(-1).tag(sync=True)
    focus = traitlets.Int(1).tag(sync=True)
    _heading = traitlets.Unicode().tag(sync=True)

    def __init__(self, run_or_trace, ask=None, times=False, beside=None, source=None, **options):
        self._player = show(run_or_trace, ask, times, beside, source, **options)
        self._times = self._player.times
        options, runs = self._player.options(), self._player._replays
        stop = opening_stop(runs, options)
        if stop not in self._stops:  # of a large run, only the totals are shown
            stop = self._stops[0]
        position = {"step": self._stops.index(stop), "round": stop.round, "focus": self._player._focus}
        heading = title_html(self._player._title)
        super().__init__(data=self._player.data(), options=options, _heading=heading, **position)

    @property
    def _stops(self):
        return stops_of(self._player._replays)

    def _round_at(self, step: int) -> int:
        return self._stops[min(max(step, 0), self.steps)].round

    @traitlets.validate("round")
    def _limit_round(self, proposal):
        return min(max(proposal.value, -1), self._stops[-1].round)

    @traitlets.observe("step")
    def _follow_step(self, change):
        self.round = self._round_at(self.step)

    @traitlets.observe("round")
    def _follow_round(self, change):
        if self.round != self._round_at(self.step):
            self.step = [stop.round for stop in self._stops].index(self.round)

    def __repr__(self):
        return f"live {self._player!r}"

    def _ipython_display_(self):
        picture = self._player._repr_html_().partition("<script>")[0]
        Output(repr(self), picture + paragraphs("Where widgets do not work, <code>rl.show</code> plays a run."), self)

    @property
    def ranks(self):
        """How many ranks the run has that it shows."""
        return self._player.trace.ranks

    @property
    def steps(self) -> int:
        """The last value of `step`. It exceeds the rounds, as the player also stops between phases and at the end."""
        return len(self._stops) - 1

    def to_plotly(self) -> "go.Figure":
        """Return the Plotly figure of `rl.show(...).to_plotly()`."""
        return self._player.to_plotly()

    def save(self, path, frame=None, *, width=None):
        """Save the run as `rl.show(...).save` does. By default, an SVG or PNG shows the current step."""
        player = copy.copy(self._player)
        vars(player).pop("_playback", None)
        player._focus = min(max(self.focus, 0), self.ranks - 1)
        if frame is None and Path(path).suffix.lower() in (".svg", ".png"):
            frame = min(max(self.step, 0), len(player._playback.stops) - 1)
        player.save(path, frame, width=width)

    def show(self, run_or_trace=...):
        """Display the player. With a run, play that in its place from the start, keeping only the option `times`."""
        if run_or_trace is ...:
            super().show()
            return
        self._player = Player(run_or_trace, times=self._times)
        with self.hold_sync():
            self.step, self.options, self._heading = 0, {}, ""
            self.focus = min(self.focus, self._player.trace.ranks - 1)
            self.data = self._player.data()


@door
def live(run_or_trace, ask=None, times=False, beside=None, source=None, *, round=None, follow=None, title=None):
    """Return the player of `rl.show` as a widget, whose `round` Python can read, set and observe.

    It needs a running kernel. The arguments are those of `rl.show`.
    """
    return LivePlayer(run_or_trace, ask, times, beside, source, round=round, follow=follow, title=title)
