"""Where the running cell stands in its notebook, to explain what goes wrong when cells run out of order.

A kernel does not know the order of the cells, so it is read from the saved file. Where the file is missing or no
longer has the cell, nothing is claimed.
"""

import ast
import symtable
from collections.abc import Iterable
from dataclasses import dataclass

from ...utils.stored_files import MAX_NOTEBOOK_BYTES, read_json
from ...verdicts import RinglabError
from ...views.widgets.frontend import _shell, notebook_path
from ..parsing.cell_code import plain, statements_in

_forgotten: set[str] = set()  # the names that rl.reset has taken out of this kernel


@dataclass(frozen=True)
class SavedNotebook:
    """The source of each code cell, and the positions at which the running cell may stand."""

    sources: tuple[str, ...] = ()
    positions: tuple[int, ...] = ()


def saved_notebook() -> SavedNotebook:
    """Read this kernel's notebook. The running cell is found by its id, or else by its source."""
    try:
        request = _shell().get_parent()
        notebook = read_json(notebook_path(), "notebook", max_bytes=MAX_NOTEBOOK_BYTES)
        cells = [cell for cell in notebook["cells"] if cell["cell_type"] == "code"]
        sources = tuple("".join(cell["source"]) for cell in cells)
        by_id = [at for at, cell in enumerate(cells) if cell.get("id", "") == request["metadata"].get("cellId")]
        by_source = [at for at, source in enumerate(sources) if source == request["content"]["code"]]
    except (AttributeError, LookupError, TypeError, OSError, RinglabError):
        return SavedNotebook()
    return SavedNotebook(sources, tuple(by_id or by_source))


def came_with_the_file() -> bool:
    """Whether the running cell was loaded as it is, and not typed. Outside the lab: whether it is in the file."""
    request = getattr(_shell(), "parent_header", {})
    if "ringlab_loaded" in request.get("metadata", {}):
        return bool(request["metadata"]["ringlab_loaded"])
    return request.get("content", {}).get("code") in saved_notebook().sources


def forget(names: Iterable[str]) -> None:
    """Take answers that were reset out of this kernel, where a check would still find them."""
    variables = getattr(_shell(), "user_ns", {})
    for name in names:
        if name in variables:
            del variables[name]
            _forgotten.add(name)


def name_error_advice(name: str) -> str:
    """Return what to do about an undefined name if a cell above defines it and has not run, and otherwise ""."""
    shell, notebook = _shell(), saved_notebook()
    if name in _forgotten and name not in shell.user_ns:
        return f"rl.reset removed `{name}`: run the cell that defines it, and then this one."
    above = notebook.sources[: min(notebook.positions, default=1)]  # a new cell is taken to follow the first
    has_run = {source.strip() for source in shell.history_manager.input_hist_raw}
    defining = {source.strip() for source in above if name in _globals_set_by(source)}
    if name in shell.user_ns or not defining or defining & has_run:
        return ""
    return (
        f"`{name}` is defined in a cell above that has not run since the kernel started: "
        "select this cell, choose Run > Run All Above Selected Cell, and then run it again."
    )


def _globals_set_by(source: str) -> set[str]:
    try:
        symbols = symtable.symtable(plain(source), "<cell>", "exec").get_symbols()
    except (SyntaxError, ValueError):
        return set()
    return {symbol.get_name() for symbol in symbols if symbol.is_assigned() or symbol.is_imported()}


def question_above(variable: str, question: str) -> str | None:
    """Return the question that `variable` was last given above the running cell.

    None unless the saved notebook settles it, and also gives `question`, the one now held, to that variable.
    """
    notebook = saved_notebook()
    asked = [_questions_given_to(variable, source) for source in notebook.sources]
    if not any(question in questions for questions in asked) or any(asked[at] for at in notebook.positions):
        return None
    above = {next((questions[-1] for questions in asked[at::-1] if questions), None) for at in notebook.positions}
    return above.pop() if len(above) == 1 else None


def _questions_given_to(variable: str, source: str) -> list[str | None]:
    """The text of each question that a cell assigns to a variable, or None for any other value that it assigns."""
    found: list[str | None] = []
    for statement in statements_in(source):
        match statement:
            case ast.Assign([ast.Name(name)], value) if name == variable:
                match value:
                    case ast.Call(ast.Attribute(_, "predict"), [ast.Constant(str(text)), *_]):
                        found.append(" ".join(text.split()))
                    case _:
                        found.append(None)
    return found
