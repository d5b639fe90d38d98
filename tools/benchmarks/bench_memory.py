"""One student's peak memory in each lesson, with the exercises solved. Fails over 350 MB in the tour or a core lesson.

.venv/bin/python tools/benchmarks/bench_memory.py          the tour, the core lessons and lesson 17
.venv/bin/python tools/benchmarks/bench_memory.py 05 10    these lessons

It measures as `ringlab rehearse` does. Linux only. Run it on an idle machine: a library that other processes have
loaded counts only in part.
"""

import asyncio
import os
import sys
import tempfile
import tomllib
from pathlib import Path

import nbformat

from ringlab.classroom.lessons import exercise_finder
from ringlab.classroom.lessons.core_path import CORE_PATH
from ringlab.commands.rehearsal.command import named
from ringlab.commands.rehearsal.memory import Peak
from ringlab.commands.rehearsal.students import MARK, rehearse

BOUND = 350  # MB
BOUNDED = ("tour", *CORE_PATH)
ANSWERS = tomllib.loads((Path(__file__).parents[2] / "tests/compatibility/answers.toml").read_text(encoding="utf-8"))
IMPORTS = "import itertools, math, threading\nimport ml_dtypes, numpy as np"


def solved_cells(master: Path) -> list[nbformat.NotebookNode]:
    """The code cells. Each exercise's cell ends with a correct answer, and asserts that it passes its check."""
    cells = [cell for cell in nbformat.read(master, 4).cells if cell.cell_type == "code"]
    for exercise in exercise_finder.lesson(master).exercises:
        entry = ANSWERS[exercise.name][-1]
        stubs = [cell for cell in cells if f"def {exercise.answers[0]}(" in cell.source]
        stubs[-1].source = "\n".join([stubs[-1].source, IMPORTS, entry["answer"], entry["check"]])
    for cell in cells:
        cell.metadata.tags = ["nbval-ignore-output"]  # the saved outputs are of stubs, so only errors are compared
    return cells


def megabytes(lesson: str) -> int:
    cells = solved_cells(named(lesson))
    with tempfile.TemporaryDirectory() as folder, Peak(MARK, str(os.getpid()), every=0.1) as peak:
        results = asyncio.run(rehearse(cells, 1, folder, timeout=300))
    errors = [result.odd for (result,) in results if result.odd]
    if errors or not peak.bytes:
        sys.exit(f"Lesson {lesson} could not be measured: {errors}")
    return round(peak.bytes / 1e6)


def main(lessons: list[str]) -> int:
    too_large = []
    for lesson in lessons or [*BOUNDED, "17"]:
        peak = megabytes(lesson)
        print(f"{lesson:<5}{peak:6} MB", flush=True)
        if lesson in BOUNDED and peak > BOUND:
            too_large.append(lesson)
    if too_large:
        print(f"Over {BOUND} MB:", *too_large)
    return int(bool(too_large))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
