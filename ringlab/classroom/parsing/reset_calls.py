"""Turn calls of `rl.reset` into comments, so that Run All does not repeat them."""

import ast
from collections.abc import Collection
from typing import Any

from .cell_code import nodes_in, statements_in

USUAL_NAMES = frozenset({"rl.reset", "ringlab.reset"})


def disarmed(source: str, names: Collection[str] = USUAL_NAMES) -> str:
    """A cell in which each statement that calls one of these names is a comment. A block gets a `pass`."""
    top_level = statements_in(source)
    lines = source.split("\n")
    statements = [node for top in top_level for node in ast.walk(top) if isinstance(node, ast.Expr | ast.Assign)]
    for statement in sorted(statements, key=lambda node: (node.lineno, node.col_offset), reverse=True):
        if not any(isinstance(node, ast.Call) and ast.unparse(node.func) in names for node in ast.walk(statement)):
            continue
        first = statement.lineno - 1
        before = lines[first].encode()[: statement.col_offset].decode(errors="ignore")
        filler = "" if statement in top_level else "pass  "
        lines[first] = f"{before}{filler}# {lines[first].removeprefix(before)}"
        for number in range(first + 1, statement.end_lineno or 0):
            lines[number] = f"# {lines[number]}"
    return "\n".join(lines)


def disarm_notebook(notebook: dict[str, Any]) -> None:
    """Disarm every code cell in place, under whatever name the notebook has for `reset`."""
    cells = [cell for cell in notebook["cells"] if cell.get("cell_type") == "code"]
    names = set(USUAL_NAMES)
    for cell in cells:
        for node in nodes_in("".join(cell["source"])):
            names.update(_names_given(node, names))
    for cell in cells:
        source = "".join(cell["source"])
        without_calls = disarmed(source, names)
        if without_calls != source:
            cell["source"] = without_calls


def _names_given(node: ast.AST, known: Collection[str]) -> list[str]:
    """The names under which a statement makes `reset` available."""
    match node:
        case ast.Import(aliases):
            return [f"{one.asname}.reset" for one in aliases if one.name == "ringlab" and one.asname]
        case ast.ImportFrom("ringlab", aliases):
            return [one.asname or "reset" for one in aliases if one.name in ("reset", "*")]
        case ast.Assign([ast.Name(name)], ast.Attribute() | ast.Name() as value) if ast.unparse(value) in known:
            return [name]
    return []
