"""The text of the code that was sent to the ranks, numbered as in the learner's editor.

IPython compiles a cell without its leading blank lines and cell magics, and a file can be edited after its import. So
code gets the gutter's line numbers when it is shipped, and a file is quoted only while it compiles to the shipped code.
"""

import functools
import itertools
import linecache
import re
import sys
from types import CodeType
from typing import Any

from ..utils.source_locations import file_name
from ._autoreload import compiled, relocated

PREAMBLE = re.compile(r"(?:[ \t]*(?:%%.*)?\n)*")
MAX_BLANK_LINES = 4
PROFILED = "<profiled cell>"  # %%prun compiles its cell as "<string>", as Python does the methods of a data class

_shipped: dict[str, list[CodeType]] = {}  # by file, from the last parcel with code of that file
_cells: dict[str, list[str]] = {}  # the lines of the cells that have a preamble


def as_typed(code: CodeType, parcel: dict[str, list[CodeType]]) -> CodeType:
    """Return code with the line numbers of its cell, and note it in `parcel` as the code that ranks now run."""
    code = relocated(code)
    skipped, lines = in_its_cell(code)
    file = shipped_file(code)
    _shipped[file] = parcel.setdefault(file, [])
    parcel[file].append(code)
    if len(parcel[file]) == 1:
        _cells.pop(file, None)
    if skipped and _cells.setdefault(file, lines) != lines:  # all %%time cells have one file name
        _cells[file] = []
    return code.replace(co_firstlineno=code.co_firstlineno + skipped, co_filename=file) if skipped else code


def shipped_file(code: CodeType) -> str:
    """Return the file name that some code has on the ranks."""
    if code.co_filename == "<string>" and in_its_cell(code)[0]:
        return PROFILED
    return code.co_filename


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
    return bool(text) and not compiled(text).issuperset(codes)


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
        if source.rstrip() == cached if cached else skipped and _defines(source, code):
            return skipped, ("\n" * skipped + source).splitlines(True)
    skipped = _blank_lines_above(shell, code.co_filename, cached)
    return skipped, ("\n" * skipped + cached + "\n").splitlines(True)


@functools.lru_cache(256)
def _blank_lines_above(shell: Any, file: str, source: str) -> int:
    """Count them for a cell that is not in the history, as under nbval. Its file's name is a hash of its raw text."""
    for above, below in itertools.product(range(MAX_BLANK_LINES + 1), repeat=2):
        if shell.compile.get_code_name("\n" * above + source + "\n" * below, source, 0) == file:
            return above
    return 0


def _defines(source: str, code: CodeType) -> bool:
    if code.co_filename != "<magic-timeit>":
        return code in compiled(source)
    # %%timeit moves the cell into a function, which changes its instructions but not their positions
    return any((one.co_name, _spans(one)) == (code.co_name, _spans(code)) for one in compiled(source))


def _spans(code: CodeType) -> set[tuple[int | None, ...]]:
    return {position for position in code.co_positions() if position[-1]}


@functools.lru_cache(256)
def _transformed(shell: Any, cell: str) -> str:
    try:
        return str(shell.transform_cell(cell))
    except (SyntaxError, RuntimeError):
        return ""
