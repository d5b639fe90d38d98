"""Small notebooks and tables for the grader's tests, independent of the lessons' text."""

import csv
import functools
import json
from pathlib import Path

from ringlab.classroom.lessons import exercise_finder
from ringlab.classroom.lessons.copies import ROOT

SETUP = "import numpy as np, ringlab as rl"
STAR_CHECK = "rl.exercises.star.check(door)"
STAR_STUB = f"def door(p, k):\n    return None\n{STAR_CHECK}"
STAR = "def door(p, k):\n    return 2 * (p + k - 2) / k"


@functools.cache
def lessons():
    return exercise_finder.lessons(ROOT / "notebooks")


def code(source, output=None, count=None, tags=()):
    outputs = [{"output_type": "execute_result", "data": {"text/plain": [output]}}] if output else []
    cell = {"cell_type": "code", "source": source, "metadata": {"tags": list(tags)}}
    return cell | {"outputs": outputs, "execution_count": count}


def save(path, *cells, **metadata):
    path.parent.mkdir(parents=True, exist_ok=True)
    cells = [code(cell) if isinstance(cell, str) else cell for cell in cells]
    path.write_text(json.dumps({"cells": cells, "metadata": metadata}), encoding="utf-8")
    return path


def released_copy(release, lesson):
    """The code cells of a lesson as an earlier release had them."""
    return json.loads(Path(__file__).with_name("released_lessons.json").read_text(encoding="utf-8"))[
        f"{release} {lesson}"
    ]


def rows(path):
    with open(path, encoding="utf-8-sig", newline="") as file:
        return list(csv.DictReader(file))
