"""Read one submitted file: a notebook, a Python script, or a report written by `ringlab report`."""

import contextlib
import functools
import importlib.util
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from ...utils import stored_files
from ...verdicts import BadInput
from . import colab_script, statements

MAX_FILE_BYTES = 100_000_000  # a lesson with all its outputs has 300 kB
MAX_CODE_CHARS = 1_000_000  # per notebook
MAX_CELLS = 10_000
MAX_NOTEBOOKS = 500  # per report
REPORT_VERSION = 2


class Unreadable(ValueError):
    """A file that may hold a student's work but cannot be read."""


class NotANotebook(Unreadable):
    """Valid JSON of some other kind."""


@dataclass(frozen=True)
class Cell:
    """One cell. Prose has an empty `source`, so that cell numbers match the notebook's."""

    source: str = ""
    count: int | None = None  # the execution count
    passed: bool | None = None  # whether the saved output says "passed"; None without output
    disabled: bool = False  # a Markdown or raw cell that consists of Python definitions
    id: str = ""
    tags: tuple[str, ...] = ()
    raised: bool = False  # the saved output has an exception


@dataclass(frozen=True)
class Notebook:
    """The cells of a notebook, and what its file says about it."""

    cells: tuple[Cell, ...]
    name: str = ""  # of the file, or of the lesson in a report
    lesson_id: str = ""  # from the metadata
    python: str = ""  # the version that last ran it
    solved: frozenset[str] = field(default_factory=frozenset)  # according to a report's progress file
    excerpt: bool = False  # from a version 1 report, which has the answers without the rest of the lesson
    tool: str = ""  # "nbgrader" or "otter", if it is written for one of them
    is_script: bool = False
    neighbours: Mapping[str, str] = field(default_factory=dict, compare=False)  # paths of the student's own modules

    @functools.cached_property
    def parsed(self) -> tuple[list[statements.Statement], dict[int, SyntaxError]]:
        """The statements, and the errors of cells that do not parse."""
        return statements.parse(cell.source for cell in self.cells)

    @functools.cached_property
    def fingerprints(self) -> frozenset[str]:
        """The fingerprints of all statements."""
        return frozenset(statement.fingerprint for statement in self.parsed[0])


def read(path: str | Path) -> list[Notebook]:
    """Return the notebooks in a file; only a report has several. Raises `Unreadable`."""
    path = Path(path)
    try:
        if path.exists() and not path.is_file():  # reading a pipe might never end
            raise Unreadable("it is not a regular file")
        content, is_python = stored_files.read_bytes(path, max_bytes=MAX_FILE_BYTES), path.suffix.lower() == ".py"
        text = _source_text(content) if is_python else stored_files.decode(content)
        if is_python and not text.lstrip().startswith("{"):
            return [_script(_joined(text), path.stem)]
        data = _mapping(stored_files.parse_json(text, "it", "notebook or report"))
        is_report = "cells" not in data and "lessons" in data
        return [_limited(one) for one in (_report(data) if is_report else [_notebook(data, path.stem)])]
    except (stored_files.FileTooLarge, MemoryError):
        raise Unreadable(f"it is too large (the limit is {MAX_FILE_BYTES // 10**6} MB): clear its outputs") from None
    except BadInput as error:
        raise Unreadable(error.lines[0]) from None
    except OSError as error:
        raise Unreadable(f"it cannot be read: {error.strerror or type(error).__name__}") from None


def _source_text(content: bytes) -> str:
    """Decode a script as Python does. One that Python would refuse, such as UTF-16, is read like any other text."""
    if b"\0" not in content:
        with contextlib.suppress(SyntaxError, UnicodeError, LookupError):
            return importlib.util.decode_source(content)
    return stored_files.decode(content)


def _script(text: str, name: str) -> Notebook:
    is_export = colab_script.IS_EXPORT.search(text)
    if is_export:
        text = colab_script.with_cell_marks(text)
    blocks = re.split(r"^(?=# ?%%|# In\[)", text, flags=re.M)
    notebook = _limited(Notebook(tuple(map(Cell, blocks)), name, is_script=True))
    if not is_export:
        return notebook
    for number in reversed(notebook.parsed[1]):  # a syntax error must not spoil the cells next to it
        blocks[number - 1 : number] = colab_script.PARAGRAPH.split(blocks[number - 1])
    return _limited(Notebook(tuple(map(Cell, blocks)), name, is_script=True))


def _limited(notebook: Notebook) -> Notebook:
    if sum(len(cell.source) for cell in notebook.cells) > MAX_CODE_CHARS:
        raise Unreadable(f"it has more than {MAX_CODE_CHARS:,} characters of code")
    _cell_list(list(notebook.cells))
    return notebook


def _cell_list(cells: object) -> list[Any]:
    if len(_list(cells)) > MAX_CELLS:
        raise Unreadable(f"it has more than {MAX_CELLS:,} cells")
    return _list(cells)


def _notebook(data: dict[str, Any], name: str) -> Notebook:
    cells = data.get("cells")
    if "worksheets" in data:  # nbformat 3
        cells = [cell for sheet in _list(data["worksheets"]) for cell in _list(_mapping(sheet).get("cells"))]
    if not isinstance(cells, list):
        raise NotANotebook("it is JSON, but neither a notebook nor a report")
    metadata = _mapping(data.get("metadata"))
    nbgrader = any("nbgrader" in _mapping(_mapping(cell).get("metadata")) for cell in cells)
    otter = any("# BEGIN QUESTION" in _joined(_mapping(cell).get("source")) for cell in cells)
    return Notebook(
        tuple(_cell(_mapping(cell)) for cell in _cell_list(cells)),
        name,
        _joined(_mapping(metadata.get("ringlab")).get("lesson")),
        _joined(_mapping(metadata.get("language_info")).get("version")),
        tool="nbgrader" if nbgrader else "otter" if otter else "",
    )


def _cell(cell: dict[str, Any]) -> Cell:
    source = _joined(cell.get("source", cell.get("input")))
    if cell.get("cell_type") != "code":
        defines = len(source) <= MAX_CODE_CHARS and re.search(r"^def \w+\(", source, re.M)
        return Cell(source, disabled=True) if defines and statements.parse([source])[0] else Cell()
    outputs = [_mapping(output) for output in _list(cell.get("outputs"))]
    shown = (_joined(output.get("text", _mapping(output.get("data")).get("text/plain"))) for output in outputs)
    passed = any(re.search(r"^passed\b", text, re.M | re.I) for text in shown) if outputs else None
    tags = tuple(map(_joined, _list(_mapping(cell.get("metadata")).get("tags"))))
    raised = any(output.get("output_type") in ("error", "pyerr") for output in outputs)
    return Cell(source, _count(cell.get("execution_count")), passed, False, _joined(cell.get("id")), tags, raised)


def _report(data: dict[str, Any]) -> list[Notebook]:
    version = stored_files.check_version(data, "it", "report", REPORT_VERSION)
    if not isinstance(data["lessons"], dict) or len(data["lessons"]) > MAX_NOTEBOOKS:
        raise Unreadable(f'it is not a valid report: "lessons" must name at most {MAX_NOTEBOOKS} notebooks')
    solved = frozenset(name for name, value in _mapping(data.get("exercises")).items() if value is True)
    notebooks = []
    for name, sources in data["lessons"].items():
        details = _mapping(_mapping(data.get("details")).get(name))
        cells = []
        for number, source in enumerate(_cell_list(sources), 1):
            state = _mapping(_mapping(details.get("cells")).get(str(number)))
            passed = state["passed"] is True if "passed" in state else None
            disabled, raised = state.get("disabled") is True, state.get("raised") is True
            cells.append(Cell(_joined(source), _count(state.get("count")), passed, disabled, raised=raised))
        lesson_id, python = _joined(details.get("lesson")), _joined(details.get("python"))
        notebooks.append(Notebook(tuple(cells), name, lesson_id, python, solved, excerpt=version == 1))
    return notebooks


def details(notebook: Notebook) -> dict[str, Any]:
    """Return what a report stores about a notebook besides its code."""
    cells = {}
    for number, cell in enumerate(notebook.cells, 1):
        state = {"count": cell.count, "passed": cell.passed, "disabled": cell.disabled or None}
        state["raised"] = cell.raised or None
        if known := {key: value for key, value in state.items() if value is not None}:
            cells[str(number)] = known
    return {"lesson": notebook.lesson_id, "python": notebook.python, "cells": cells}


def _mapping(value: object) -> dict[str, Any]:
    return value if isinstance(value, dict) else {}


def _list(value: object) -> list[Any]:
    return value if isinstance(value, list) else []


def _count(value: object) -> int | None:
    return value if isinstance(value, int) else None


def _joined(value: object) -> str:
    text = "".join(part for part in (_list(value) or [value]) if isinstance(part, str))
    return text.replace("\r\n", "\n").replace("\r", "\n")
