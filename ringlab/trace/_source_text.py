"""The text of the code that was sent to the ranks, numbered as in the learner's editor.

IPython compiles a cell without its leading blank lines and cell magics, and a file can be edited after its import. So
code gets the gutter's line numbers when it is shipped, and a file is quoted only while it compiles to the shipped code.
"""

import functools
import linecache
import re
import sys
import warnings
from types import CodeType
from typing import Any

from ..verdicts.locations import file_name

PREAMBLE = re.compile(r"(?:[ \t]*(?:%%.*)?\n)*")

_shipped: dict[str, list[CodeType]] = {}  # by file, from the last parcel with code of that file
_cells: dict[str, list[str]] = {}  # the lines of the cells that have a preamble


def as_typed(code: CodeType, parcel: dict[str, list[CodeType]]) -> CodeType:
    """Return code with the line numbers of its cell, and note it in `parcel` as the code that ranks now run."""
    file = code.co_filename
    _shipped[file] = parcel.setdefault(file, [])
    parcel[file].append(code)
    skipped, lines = in_its_cell(code)
    if len(parcel[file]) == 1:
        _cells.pop(file, None)
    if skipped and _cells.setdefault(file, lines) != lines:  # all %%time cells have one file name
        _cells[file] = []
    return code.replace(co_firstlineno=code.co_firstlineno + skipped) if skipped else code


def lines_of(file: str) -> list[str]:
    """Return the lines of a file or cell, or none if they are not those of the code that ran."""
    if file in _cells:
        return _cells[file]
    return [] if has_changed(file) else linecache.getlines(file)


def line_of(file: str, number: int) -> str:
    """Return one line of `lines_of`, or ""."""
    return "".join(lines_of(file)[number - 1 : number])


def has_changed(file: str) -> bool:
    """Return whether a file no longer compiles to the code that was last shipped from it."""
    linecache.checkcache(file)
    codes = _shipped.get(file, []) if file_name(file).endswith(".py") else []
    rewritten = any(name.startswith("@") for code in codes for name in code.co_names)  # pytest's assertions
    text = "".join(linecache.getlines(file)) if codes and not rewritten else ""
    return bool(text) and not _compiled(text).issuperset(codes)


def in_its_cell(code: CodeType) -> tuple[int, list[str]]:
    """Return how many lines IPython has dropped above some code and, if any, the cell's lines with those left blank."""
    shell = getattr(sys.modules.get("IPython"), "get_ipython", lambda: None)()
    history = getattr(getattr(shell, "history_manager", None), "input_hist_raw", ())
    if not history or file_name(code.co_filename):
        return 0, []
    cached = "".join(linecache.getlines(code.co_filename)).rstrip()
    for cell in reversed(history):
        body = PREAMBLE.sub("", cell, count=1)
        skipped = cell.count("\n") - body.count("\n")
        source = _transformed(shell, body) if skipped else body
        if source.rstrip() == cached if cached else skipped and code in _compiled(source):
            return skipped, ("\n" * skipped + source).splitlines(True)
    return 0, []


@functools.lru_cache(256)
def _transformed(shell: Any, cell: str) -> str:
    try:
        return str(shell.transform_cell(cell))
    except (SyntaxError, RuntimeError):
        return ""


@functools.lru_cache(32)
def _compiled(source: str) -> frozenset[CodeType]:
    """All the code objects of a source. They compare by their instructions, names and positions."""
    try:
        with warnings.catch_warnings(action="ignore"):
            found = [compile(source, "", "exec", dont_inherit=True)]
    except (SyntaxError, ValueError, RecursionError):
        return frozenset()
    for code in found:  # grows as it goes
        found += [part for part in code.co_consts if isinstance(part, CodeType)]
    return frozenset(found)
