"""Pictures of plain data, for notebooks.

    player/     `rl.show` and `rl.live`: the ring and its chunks, stepping and playing
    figures/    plotly figures and still pictures: time, cost, drift, who waits for whom
    widgets/    buttons and sliders that talk with Python
    page/       what an exported page needs to live without it
    built/      the browser's scripts, made from the modules in player/, widgets/ and page/

A view is a function of a trace or of numbers: nothing here runs an all-reduce. Plotly and widgets are loaded
in here and by the explorer only, when something is first shown.
"""

import importlib

# name -> where it lives: a view loads when it is first used
PLACES = {
    "show": "player.player",
    "live": "player.live",
    "plot": "figures.plot",
    "timeline": "figures.timeline",
    "wall": "figures.bricks",
    "wait_graph": "figures.waitgraph",
    "skyline": "figures.figures",
    "link_map": "figures.figures",
    "roads": "figures.roads",
    "cables": "figures.cables",
    "journey": "figures.journey",
    "writes": "figures.writes",
    "sent_curve": "figures.sent",
    "sum_tree": "figures.drift",
    "ulp_map": "figures.drift",
    "drift_curves": "figures.drift",
    "barcodes": "figures.barcodes",
    "busy_links": "figures.busylinks",
    "running_sum": "figures.walk",
    "ruler": "figures.ruler",
    "filling": "figures.compressing",
    "hop_curves": "figures.compressing",
    "paths": "figures.compressing",
    "budget": "figures.compressing",
    "time_spent": "figures.compressing",
}
__all__ = [*PLACES]  # noqa: PLE0604  (they are strings)


def __getattr__(name):
    if name not in PLACES:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    return getattr(importlib.import_module(f".{PLACES[name]}", __name__), name)
