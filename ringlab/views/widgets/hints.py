"""The hints under a verdict of `rl.check`, as a widget: one more at each press of its button."""

import traitlets

from ..built import _colours, script
from .widget import Widget, text_of


class Hints(Widget):
    """The front end sets `asked`, how many hints are wanted; `tell(asked)` gives their texts."""

    _esm = script("hints")
    _css = _colours("widget") + text_of("guess.css")
    verdict = traitlets.Unicode().tag(sync=True)
    names = traitlets.List(traitlets.Unicode()).tag(sync=True)  # of all hints, told or not
    told = traitlets.List(traitlets.Unicode()).tag(sync=True)
    asked = traitlets.Int(0).tag(sync=True)

    def __init__(self, verdict, names, told, tell):
        super().__init__(verdict=verdict, names=list(names), told=list(told), asked=len(told))
        self.observe(lambda change: setattr(self, "told", list(tell(change["new"]))), "asked")

    def __repr__(self):
        return "Hints()"
