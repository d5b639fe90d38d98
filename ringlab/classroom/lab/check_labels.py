"""In a kernel: note in the notebook's history which text of an answer has passed its check, for the menu's labels."""

import ast
import contextlib
import inspect
import linecache
from collections.abc import Mapping
from pathlib import Path

from ...views.widgets.frontend import lab_page
from ..parsing.cell_code import statements_in
from ..records.notebook_history import Check, History


def note(cell: str, passed: bool, variables: Mapping[str, object]) -> None:
    """A cell has ended with a check. Its result counts for the notebook's functions that the check names."""
    page = lab_page()
    if not page:
        return
    for statement in statements_in(cell)[-1:]:
        for name in {node.id for node in ast.walk(statement) if isinstance(node, ast.Name)}:
            function = variables.get(name)
            if inspect.isfunction(function) and function.__module__ == "__main__":
                source = "".join(linecache.getlines(function.__code__.co_filename))  # as its cell was run
                with contextlib.suppress(OSError):  # the page reports a history that cannot be written
                    History(Path(page)).note_check(Check(name, source.strip(), passed))
