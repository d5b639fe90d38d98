"""`rl.compare_routes`: the same training by the routes that one ticks, on one network, by time, bytes or steps.

Every point is of a run: what was computed once is kept, so that ticks and axes answer at once. Imported only when a
panel is made.
"""

import html

import ipywidgets

from ...training.routes.comparing import ROUTES, Routes, routes
from ...training.routes.shares import SHARES
from ...views.figures.routes import LABELS
from ...views.widgets.frontend import library_call
from ...views.widgets.stills import typed
from ...wires.network import PRESETS, Network
from .panel import NO_CONTROLS, Panel

AXES = {"time": "seconds", "bytes": "bytes", "gradient steps": "steps"}
FIRST = ("star", "ring", "one_peer", "federated")


class RoutePanel(Panel):
    """What `compare_routes` returns. routes: the `Routes` that are shown."""

    def __init__(self, network="hospital site", steps=32):
        self.steps, self._done = steps, {}
        self._ticks = {
            name: ipywidgets.Checkbox(name in FIRST, description=LABELS[name], indent=False) for name in ROUTES
        }
        for name, tick in self._ticks.items():
            tick.tooltip, tick.layout.width = ROUTES[name], "160px"
        self._network = ipywidgets.Dropdown(options=list(PRESETS), value=network, description="network")
        self._data = ipywidgets.Dropdown(options=list(SHARES), description="data")
        self._axis = ipywidgets.Dropdown(options=list(AXES), description="x axis")
        for dropdown in (self._network, self._data, self._axis):
            dropdown.layout.width = "260px"
        self._said, self._table = ipywidgets.HTML(), ipywidgets.HTML()
        self._picture = ipywidgets.Output(layout={"min_height": "390px"})
        for widget in (*self._ticks.values(), self._network, self._data, self._axis):
            widget.observe(lambda change: self.draw(), "value")
        wrap = ipywidgets.Layout(flex_flow="row wrap")
        ticks = ipywidgets.Box(list(self._ticks.values()), layout=wrap)
        knobs = ipywidgets.Box([self._network, self._data, self._axis], layout=wrap)
        self.panel = ipywidgets.VBox([knobs, ticks, self._said, self._picture, self._table])
        self.draw()

    def __repr__(self):
        return f"panel: one training by {len(ROUTES)} routes"

    def draw(self):
        """Run what is ticked and was not run yet, and show it."""
        names = [name for name, tick in self._ticks.items() if tick.value]
        where = self._network.value, self._data.value
        for name in names:
            if (name, *where) not in self._done:
                self._said.value = f"<p>Running {LABELS[name]} ...</p>"
                network = Network.preset(where[0])
                self._done[name, *where] = routes(name, steps=self.steps, network=network, data=where[1])
        self._said.value = "" if names else "<p>Select at least one method.</p>"
        found = [self._done[name, *where] for name in names]
        rows = [row for one in found for row in one.rows]
        self.routes = Routes(rows, Network.preset(where[0]), 8, self.steps, where[1])
        figure = self.routes.figure(AXES[self._axis.value]) if rows else None
        data = {} if figure is None else figure._repr_mimebundle_()
        self._picture.outputs = ({"output_type": "display_data", "data": data, "metadata": {}},) if rows else ()
        self._table.value = f"<pre>{html.escape(repr(self.routes))}</pre>" if rows else ""
        self._save()

    def still(self):
        """What the panel shows now, as HTML without a script."""
        picture = self.routes.figure(AXES[self._axis.value]).still() if self.routes.rows else ""
        return picture + typed(library_call(f"compare_routes({self._network.value!r}, {self.steps})"), NO_CONTROLS)


def compare_routes(network="hospital site", steps=32):
    """Open a panel that compares averaging strategies by their loss against time, bytes or steps.

    Its controls select the strategies, the network and how the images are distributed over the workers.

    Parameters
    ----------
    network
        The name of the `Network` preset to start with.
    steps
        The gradient steps of each worker.
    """
    return RoutePanel(Network.preset(network).name, steps)
