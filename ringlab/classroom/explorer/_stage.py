"""The figure of Steps: one player, which is given each new run."""

from __future__ import annotations

from typing import Any

import ipywidgets

from ...views.player.live import LivePlayer
from ...views.player.player import Player, _still_image
from ...views.player.still import still_svg
from ._runs import failure_of

WHOLE_BUFFERS = 5  # ranks whose chunks all fit the card


class Stage:
    """`box` holds the player, or nothing if no message was sent."""

    def __init__(self) -> None:
        self.box = ipywidgets.Box().add_class("ringlab-stage")
        self._outcome: Any = None
        self._live: Any = None

    def show(self, outcome: Any) -> None:
        """Show a run from its start, or a failed one at its end. The same run again keeps its place."""
        if outcome is self._outcome:
            return
        self._outcome = outcome
        trace = getattr(outcome, "trace", None)
        if trace is None or not trace.events:
            self.box.children = []
            return
        player, failed = Player(outcome, source=False), failure_of(outcome)
        if trace.ranks > WHOLE_BUFFERS and not failed and player.data().get("plans", {}).get("single"):
            player.follow = 0  # keeps the shape of the ring, where all chunks would need a matrix
        live = self._live = self._live or LivePlayer(outcome)
        with live.hold_sync():
            live._player, live.step, live.focus = player, 0, 1
            live.options, live.data = player.options(), player.data()
        if failed:
            live.step = 2 * trace.rounds + 1  # past the end, where the player stops
        self.box.children = [live]

    def still(self) -> str:
        """An image of the run, as HTML."""
        if not self.box.children:
            return ""
        player = self._live._player
        return str(_still_image(still_svg(player._replays, player.options()), player._description()))
