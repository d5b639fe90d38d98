"""`rl.live`: the player as a widget, where Python sees where it stands and sends it elsewhere.

Imported only when one is shown (anywidget takes a third of a second). It shows what `rl.show` shows, from the same
program; a saved notebook keeps only a still picture of it, so lessons use `rl.show` unless Python has to react.
"""

import copy
from pathlib import Path
from typing import TYPE_CHECKING

import traitlets

from ..built import script
from ..widgets.frontend import Output
from ..widgets.stills import paragraphs
from ..widgets.widget import Widget
from .player import Player
from .still import opening_stop

if TYPE_CHECKING:
    import plotly.graph_objects as go


class LivePlayer(Widget):
    """The player as a widget. You can read, set, observe and link `step` and `focus`.

    Attributes
    ----------
    step
        The player's position, from 0 (before the first round) to `steps`.
    focus
        The rank that the caption describes.
    """

    _esm = script("live")
    data = traitlets.Dict().tag(sync=True)
    options = traitlets.Dict().tag(sync=True)
    step = traitlets.Int(0).tag(sync=True)
    focus = traitlets.Int(1).tag(sync=True)

    def __init__(self, run_or_trace, ask=None, times=False, beside=None, source=None, *, follow=None):
        self._player = Player(run_or_trace, ask=ask, times=times, beside=beside, source=source, follow=follow)
        self._times = self._player.times
        options, runs = self._player.options(), self._player._replays
        step = runs[0].stops.index(opening_stop(runs, options)) if "round" in options else 0
        super().__init__(data=self._player.data(), options=options, step=step, focus=self._player._focus)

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
        return len(self._player._playback.stops) - 1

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

    def show(self, run_or_trace):
        """Show another run in the same place, from its start; questions and a second run beside end with the first."""
        self._player = Player(run_or_trace, times=self._times)
        with self.hold_sync():
            self.step, self.options = 0, {}
            self.focus = min(self.focus, self._player.trace.ranks - 1)
            self.data = self._player.data()


def live(run_or_trace, ask=None, times=False, beside=None, source=None, *, follow=None):
    """Return the player of `rl.show` as a widget that Python can control with `step`, `focus` and `show(run)`.

    It needs a running kernel. The arguments are those of `rl.show`.
    """
    return LivePlayer(run_or_trace, ask=ask, times=times, beside=beside, source=source, follow=follow)
