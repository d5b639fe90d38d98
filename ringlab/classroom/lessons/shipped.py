"""Tell the lessons as ringlab ships them from those that a teacher has edited or written.

`shipped.json` has a digest of each lesson's code. After changing a lesson's code, ringlab's maintainers run
``python -m ringlab.classroom.lessons.shipped``. A teacher never does: earlier releases would then apply to the edits.
"""

import functools
import hashlib
import json
from pathlib import Path

from ...utils.atomic_write import atomic_write
from ..parsing import statements, submission

RECORD = Path(__file__).with_name("shipped.json")
GRADING_TAGS = frozenset({"demo", "exercise", "optional"})


def digest(notebook: submission.Notebook) -> str:
    """Hash the statements and the tags that affect grading. Comments, layout, prose and outputs do not count."""
    every, broken = notebook.parsed
    code = {number: notebook.cells[number - 1].source for number in broken}
    for statement in every:
        code[statement.cell] = code.get(statement.cell, "") + statement.fingerprint
    content = []
    for number, cell in enumerate(notebook.cells, 1):
        if number in code and not cell.disabled:
            content.append((code[number], sorted(GRADING_TAGS.intersection(cell.tags))))
    return hashlib.sha256(json.dumps(content).encode()).hexdigest()[:16]


@functools.cache
def recorded() -> dict[str, str]:
    """Return the name of each shipped lesson, by its digest."""
    return dict(json.loads(RECORD.read_text(encoding="utf-8")))


def is_example(statement: statements.Statement) -> bool:
    """Whether a statement is unchanged from a released lesson, and is not the stub of one of its exercises."""
    released = json.loads(RECORD.with_name("released.json").read_bytes())
    homes = [lesson["exercises"] for lesson in released if statement.fingerprint in lesson["fingerprints"].split()]
    return bool(homes) and all(statement.binds.isdisjoint(answers) for home in homes for _, answers, *_ in home)


def present() -> dict[str, str]:
    """Return the same for the notebooks that this clone has now."""
    paths = sorted(RECORD.resolve().parents[3].glob("notebooks/[!.]*.ipynb"))
    return {digest(submission.read(path)[0]): path.stem for path in paths}


if __name__ == "__main__":
    atomic_write(RECORD, json.dumps(present(), indent=1) + "\n")
