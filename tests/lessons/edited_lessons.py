"""Run a lesson with a reader's edits in this process, and collect what it prints and draws."""

import ast
import contextlib
import html
import io
import json
import re
from collections.abc import Mapping
from typing import Any

from lesson_definitions import NOTEBOOKS


def words(value: Any) -> str:
    """Return the title and the text alternative of a cell's value."""
    if isinstance(layout := getattr(value, "layout", None), dict):
        page = layout["title"]["text"]
    else:
        page = value._repr_html_() if hasattr(value, "_repr_html_") else ""
    title = html.unescape(re.sub(r"(?s)<(script|style|details).*?</\1>|<[^>]*>", " ", page))
    return " ".join(title.split()) + "\n" + getattr(value, "in_words", value.__repr__)()


def run_edited(lesson: str, edits: Mapping[str, str], until: str = "## Summary") -> str:
    """Replace each key of `edits` in the visible cells, and run all but the exercises up to the text `until`."""
    (path,) = NOTEBOOKS.glob(f"{lesson}_*.ipynb")
    unused = set(edits)
    names: dict[str, Any] = {"__name__": "__main__", "display": lambda value: print(words(value))}
    with contextlib.redirect_stdout(io.StringIO()) as output:
        for cell in json.loads(path.read_text(encoding="utf-8"))["cells"]:
            source = "".join(cell["source"])
            if until in source:
                break
            if cell["cell_type"] != "code" or ".check(" in source:
                continue
            for old, new in edits.items():
                if old in source and not cell["metadata"].get("jupyter", {}).get("source_hidden"):
                    source = source.replace(old, new)
                    unused.discard(old)
            for statement in ast.parse(source).body:
                if not isinstance(statement, ast.Expr):
                    exec(ast.unparse(statement), names)
                elif (value := eval(ast.unparse(statement), names)) is not None:
                    print(words(value))
    assert not unused, f"no visible cell of lesson {lesson} contains {unused}"
    return output.getvalue()
