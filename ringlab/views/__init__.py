"""Figures and animations for notebooks, drawn from runs, traces and plain data.

    player/     `rl.show` and `rl.live`: the ring and its chunks, stepping and playing
    figures/    plotly figures and still pictures: time, cost, drift, who waits for whom
    widgets/    buttons and sliders that talk with Python
    page/       what an exported page needs to live without it
    built/      the browser's scripts, made from the modules in player/, widgets/ and page/

A view is a function of a trace or of numbers: nothing here runs an all-reduce. Plotly and widgets are loaded
in here and by the explorer only, when something is first shown.
"""

from ..utils import lazy_exports

__getattr__, __dir__, __all__ = lazy_exports.attach(__name__, __file__)  # the names are in __init__.pyi
