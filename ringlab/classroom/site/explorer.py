"""The explorer on a page: its guided questions, whose answers are computed at export and stored in the page."""

from __future__ import annotations

import functools
import re

from nbformat import NotebookNode, v4

from ...views.player.player import loader
from . import instructions

DEFAULT_CALL = re.compile(r"\s*rl\.explore\(\)\s*(#.*\s*)?")
NOTE = (
    "On this page, each question moves one control, and a change is given relative to the question's start. "
    "The full explorer has every control, takes your own function and runs real processes. "
    "To open it, type <code>python3 lab.py explore</code> in a copy of the ringlab repository, or call "
    "<code>rl.explore()</code> in a notebook."
)


def substitute(cell: NotebookNode) -> None:
    """If a code cell only opens the explorer with its defaults, replace its code and outputs by the questions."""
    if not DEFAULT_CALL.fullmatch(instructions.IMPORT.sub("", cell.source)):
        return
    cell.source = ""
    cell.outputs = [v4.new_output("display_data", {"text/html": _questions_html()})]
    cell.metadata["note"] = NOTE


@functools.cache
def _questions_html() -> str:
    """The panel, over a still picture for paper and for browsers without scripts."""
    from ..explorer._guided import guided_data  # loads ipywidgets, which other pages do without
    from ..explorer.panel import _Code, explore

    script = loader("guided.mountGuided", guided_data(), {"style": _Code._css})
    return (
        f'<div class="ringlab-guided"><div>{explore().still()}</div><p>The controls need JavaScript.</p></div>{script}'
    )
