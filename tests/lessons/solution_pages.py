"""The course's exercises, each with the solution that its lesson links to."""

import json
import re
from dataclasses import dataclass

import pytest
from lesson_definitions import NOTEBOOKS

PAGE = NOTEBOOKS / "solutions.md"
CAPSTONE_PAGE = NOTEBOOKS.parent / "docs" / "capstone-solutions.md"
CAPSTONE = "19"
LESSONS = {
    path.stem.partition("_")[0]: path for path in [NOTEBOOKS / "tour.ipynb", *sorted(NOTEBOOKS.glob("[0-9]*.ipynb"))]
}
LINK = re.compile(r"\]\(solutions\.md#([^)]+)\)")


def is_withheld(page):
    return not page.exists() or "Your teacher has withheld" in page.read_text(encoding="utf-8")


needs_solutions = pytest.mark.skipif(
    is_withheld(PAGE) or is_withheld(CAPSTONE_PAGE), reason="this fork withholds the solutions"
)


@dataclass(frozen=True)
class Exercise:
    lesson: str
    cell: int  # the index of the cell with the stub
    stub: str

    @property
    def names(self):
        return re.findall(r"^def (\w+)", self.stub, re.M)

    @property
    def check(self):
        return self.stub.splitlines()[-1]


def cells(lesson):
    """The type and the source of each cell."""
    notebook = json.loads(LESSONS[lesson].read_text(encoding="utf-8"))
    return [(cell["cell_type"], "".join(cell["source"])) for cell in notebook["cells"]]


def exercises(lesson):
    """The cells that define a function and end with a check."""
    found = []
    for index, (kind, source) in enumerate(cells(lesson)):
        if kind == "code" and source.startswith("def ") and re.match(r"rl\.[\w.]*check\(", source.splitlines()[-1]):
            found.append(Exercise(lesson, index, source))
    return found


def sections(page, level):
    """Each heading of this level, with the text up to the next heading."""
    return re.findall(rf"^{'#' * level} ([^\n]+)\n(.*?)(?=^##|\Z)", page.read_text(encoding="utf-8"), re.M | re.S)


def solution(exercise):
    """The code that a learner finds by following the exercise's link."""
    position = exercises(exercise.lesson).index(exercise)
    if exercise.lesson == CAPSTONE:
        _, text = sections(CAPSTONE_PAGE, 2)[position]
    else:
        anchors = LINK.findall("\n".join(source for _, source in cells(exercise.lesson)))
        by_anchor = {heading.replace(" ", "-"): text for heading, text in sections(PAGE, 3)}
        text = by_anchor[anchors[position]]
    (code,) = re.findall(r"^```python\n(.*?)^```", text, re.M | re.S)
    return code


def solved_cells(lesson):
    """The lesson's cells, with each solution pasted over its stub."""
    solved = cells(lesson)
    for exercise in exercises(lesson):
        solved[exercise.cell] = ("code", f"{solution(exercise)}\n\n{exercise.check}")
    return solved
