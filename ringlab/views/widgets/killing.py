"""The living ring: a button for each rank that kills its process, the loss that goes on, and what happened.

Imported only when one is shown (anywidget takes a third of a second). It holds numbers and texts; what a press does is
decided by who made it.
"""

import traitlets

from ..built import _colours, script
from .widget import Widget, text_of


class LivingRing(Widget):
    """on_kill(process) is called when a rank's button is pressed, and on_start() when Start is.

    cards: every process, living or dead, as {process, rank, original, alive}.  losses: [step, loss] pairs.  steps: the
    expected number of steps.  deaths: the steps at which ranks were lost.  lines: the event log.
    """

    _esm = script("killing")
    _css = _colours("widget") + text_of("killing.css")
    cards = traitlets.List(traitlets.Dict()).tag(sync=True)
    losses = traitlets.List().tag(sync=True)
    steps = traitlets.Int(1).tag(sync=True)
    deaths = traitlets.List(traitlets.Int()).tag(sync=True)
    lines = traitlets.List(traitlets.Unicode()).tag(sync=True)
    running = traitlets.Bool(False).tag(sync=True)
    starts = traitlets.Int(0).tag(sync=True)  # how often Start was pressed
    kill = traitlets.List(traitlets.Int(), default_value=[-1, 0]).tag(sync=True)  # which process, and the how manieth

    def __init__(self, on_kill, on_start, **traits):
        super().__init__(**traits)
        self.observe(lambda change: on_kill(change["new"][0]), "kill")
        self.observe(lambda change: on_start(), "starts")

    def __repr__(self):
        return "LivingRing()"
