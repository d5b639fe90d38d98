"""`ringlab report`: a student's code and predictions in one file, without comments, prose, outputs or home paths.

`ringlab grade` grades a report exactly as it grades the notebooks. Its "predictions" and "exercises" are those of the
progress file.
"""

import argparse
import ast
import functools
import io
import os
import re
import sys
import tokenize
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from ..classroom.grading import editions, printable_text
from ..classroom.lessons import copies, exercise_finder
from ..classroom.parsing import cell_code, statements, submission
from ..classroom.parsing.statements import Statement
from ..classroom.records import ledger
from ..utils import stored_files
from ..utils.wording import plural
from ..verdicts import BadInput

FILE = "ringlab-report.json"
# A line's code and its comment, for cells that cannot be tokenized.
COMMENT = re.compile(r"""(?m)^((?:[^#'"\n]|"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*')*+)#.*$""")
Note = Callable[[str, str], None]


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the options of `ringlab report`."""
    parser.add_argument("folder", nargs="?", help="the folder with your lessons (default: that of `ringlab lab`)")
    parser.add_argument("-o", "--output", metavar="FILE", default=FILE, help=f"the file to write (default: {FILE})")


def command(options: argparse.Namespace) -> int:
    """Write the report, and say what is in it."""
    folder = Path(options.folder) if options.folder else copies.copies_folder()
    if not folder.is_dir():
        raise BadInput(f"there is no folder {folder}", "name the one with your lessons: ringlab report FOLDER")
    if options.output.lower().endswith((".ipynb", ledger.FILE)):
        raise BadInput(f"-o {options.output} could overwrite your work", f"use a name such as {FILE}")
    found = report(folder, lambda name, text: print(printable_text.printable(f"Note: {name} {text}"), file=sys.stderr))
    stored_files.save_json(options.output, found, "report", version=submission.REPORT_VERSION, ensure_ascii=False)
    notebooks, predictions = plural(len(found["lessons"]), "notebook"), plural(len(found["predictions"]), "prediction")
    print(f"{options.output} has your code from {notebooks} (no comments or outputs) and {predictions}.")
    if found["lessons"]:
        print(f"Included: {', '.join(found['lessons'])}. Send it to your teacher.")
    else:
        print(f"No answers were found in {folder}. Save your notebooks, or name their folder, and try again.")
    return 0


def report(folder: str | Path, note: Note = lambda name, text: None) -> dict[str, Any]:
    """Return the report on every notebook in and below `folder` that has code of the student's own.

    ``note(file name, text)`` is called for each problem that the student should know about.
    """
    known = exercise_finder.lessons(copies.masters_folder())
    lessons: dict[str, list[str]] = {}
    details = {}
    pending, modules = list(_notebooks(Path(folder), note)), set[str]()
    present = set()
    for file, notebook in pending:
        edition, broken = editions.recognize(notebook, known), notebook.parsed[1]
        if edition is None and file not in modules and not any("ringlab" in cell.source for cell in notebook.cells):
            note(file, "is not included: it is not a lesson, and does not use ringlab")
            continue
        if edition and notebook.fingerprints <= edition.fingerprints and not broken:
            continue
        if len(lessons) == submission.MAX_NOTEBOOKS:
            raise BadInput(f"{folder} has more than {len(lessons)} notebooks", "name the folder with your lessons")
        present |= {one.name for one in editions.exercises_in(notebook, edition, known)} if edition else set()
        for module in _imported_files(Path(folder), file, notebook):
            if module not in modules:
                modules.add(module)
                pending += _read(Path(folder), module, note)
        for cell, error in broken.items():
            note(file, f"has a syntax error in cell {cell}: {error.msg}")
        name = base = edition.name if edition else "notebook"  # a file name might identify the student
        copy = 1
        while name in lessons:
            copy += 1
            name = f"{base}-{copy}"
        lessons[name] = _code(notebook, edition.fingerprints if edition else frozenset())
        details[name] = submission.details(notebook)
    progress = _progress(Path(folder, ledger.FILE), note)
    for exercise in (one for lesson in known for one in lesson.exercises):
        if progress["exercises"].get(exercise.name) is True and exercise.name not in present:
            note(exercise.lesson, f"has no saved answer to {exercise.name}, which you solved: save it and try again")
    return {"version": submission.REPORT_VERSION, "lessons": lessons, "details": details, **progress}


def _notebooks(folder: Path, note: Note) -> Iterator[tuple[str, submission.Notebook]]:
    for parent, folders, names in os.walk(folder):
        folders[:] = sorted(name for name in folders if not name.startswith(".") and name != "site-packages")
        for name in sorted(names):
            if re.fullmatch(r"(?i)[^.].*\.ipynb(\.json|\.txt)?", name):
                yield from _read(folder, str(Path(parent, name).relative_to(folder)), note)


def _read(folder: Path, file: str, note: Note) -> list[tuple[str, submission.Notebook]]:
    try:
        return [(file, notebook) for notebook in submission.read(folder / file)]
    except submission.Unreadable as error:
        note(file, f"is not included: {error}")
        return []


def _imported_files(folder: Path, file: str, notebook: submission.Notebook) -> list[str]:
    """The Python files beside a notebook that it imports. An answer may be in one of them."""
    nodes = (node for statement in notebook.parsed[0] for node in ast.walk(statement.node))
    names = {dotted.partition(".")[0] for node in nodes for _, dotted in statements.imported(node)}
    paths = (Path(file).with_name(f"{name}.py") for name in sorted(names))
    return [str(path) for path in paths if (folder / path).is_file()]


def _progress(path: Path, note: Note) -> dict[str, Any]:
    try:
        if path.exists() and not isinstance(stored_files.read_json(path, "progress file"), dict):
            raise BadInput("it is damaged")
        return dict(ledger.read(path))
    except BadInput as error:
        note(path.name, f"is not included, so your predictions are missing: {error.lines[0]}")
        return dict(ledger.read(None))


def _code(notebook: submission.Notebook, lesson: frozenset[str]) -> list[str]:
    """The code of each cell, with its line numbers unchanged."""
    every, broken = notebook.parsed
    used = {name for statement in every for name in statement.uses}
    remarks: set[tuple[int, int]] = set()
    code: set[tuple[int, int]] = set()
    for one in every:
        lines = range(one.node.lineno, (one.node.end_lineno or 0) + 1)
        is_remark = one.fingerprint not in lesson and _is_unused_text(one, used)
        (remarks if is_remark else code).update((one.cell, line) for line in lines)
    remarks -= code
    sources = []
    for number, cell in enumerate(notebook.cells, 1):
        if number in broken:  # the teacher's Python may be able to parse it
            sources.append(_home().sub("~", COMMENT.sub(r"\1", cell.source)))
        else:
            rows = enumerate(_anonymous(cell_code.plain(cell.source)), 1)
            kept = ("" if (number, row) in remarks else line for row, line in rows)
            sources.append("\n".join(kept).rstrip())
    return sources


def _is_unused_text(statement: Statement, used: set[str]) -> bool:
    """Whether it is like ``NAME = "Ada"`` or ``print("by Ada")``, on which no answer can depend."""
    match statement.node:
        case ast.Expr(ast.Constant() | ast.Call(ast.Name("print"), [ast.Constant()], [])):
            return statement.node.col_offset == 0
        case ast.Assign([ast.Name(name)], ast.Constant()):
            return statement.node.col_offset == 0 and name not in used
    return False


def _anonymous(source: str) -> list[str]:
    """The lines of a cell (from `_cells.plain`) without comments, and without the learner's home in its texts."""
    lines, home = source.split("\n"), _home()
    operators: set[tuple[int, int]] = set()
    for token in tokenize.generate_tokens(io.StringIO(source).readline):
        row, column = token.start
        if token.type == tokenize.COMMENT:
            lines[row - 1] = lines[row - 1][:column].rstrip()
        elif token.type == tokenize.OP:
            operators.update((row, place) for place in range(column, token.end[1]))

    def shown(row: int, found: re.Match[str]) -> str:  # where home is /root, (a + b)/root is a division all the same
        return found[0] if (row, found.start()) in operators else "~"

    return [home.sub(functools.partial(shown, row), line) for row, line in enumerate(lines, 1)]


def _home() -> re.Pattern[str]:
    """A pattern for the path of the learner's home, however Python writes it."""
    home = Path.home()
    if home == Path(home.anchor):  # in some containers it is /, which names nobody
        return re.compile("(?!)")
    written = str(home).replace("\\", "\\\\"), str(home), home.as_posix()
    return re.compile(rf"(?:{'|'.join(map(re.escape, written))})(?!\w)")
