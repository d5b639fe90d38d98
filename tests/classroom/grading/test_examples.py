"""The examples for nbgrader and otter-grader, run as these tools run them; the tools themselves are no dependency."""

import ast
import doctest
import json
import runpy
from pathlib import Path

import numpy as np
import pytest
from bank import submissions

from ringlab.classroom import grading

EXAMPLES = Path(grading.__file__).with_name("examples")
ALIAS = "from ringlab import ring_allreduce as my_ring"
FOR_4 = submissions.RING.replace("len(chunks)", "4")


def points_of_nbgrader(answer):
    """Per graded cell what nbgrader gives: 0 for an error, a number as the last line's value, else all points."""
    known, found = {}, []
    for cell in json.loads((EXAMPLES / "nbgrader.ipynb").read_text())["cells"]:
        about = cell["metadata"].get("nbgrader")
        if about is None:
            continue
        body = ast.parse(answer if about["solution"] else cell["source"]).body
        last = body.pop() if about["grade"] and isinstance(body[-1], ast.Expr) else None
        try:
            exec(compile(ast.Module(body, []), "cell", "exec"), known)
            value = eval(compile(ast.Expression(last.value), "cell", "eval"), known) if last else None
        except AssertionError:
            value = 0
        if about["grade"]:
            found.append(about["points"] if value is None else float(value))
    return found


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answer", "points"),
    [
        (submissions.RING, [1, 3]),
        (submissions.HALF, [0, 0.999]),
        ("def my_ring(chunks, *_): return chunks", [0, 0]),
        (submissions.BORROWS, [0, 0]),
        (ALIAS, [0, 0]),
    ],
)
def test_nbgrader_gives_points(answer, points, monkeypatch):
    monkeypatch.setenv("RINGLAB_PROGRESS", "on")  # and back again: the example switches it off
    assert points_of_nbgrader(answer) == pytest.approx(points)


def test_nbgrader_finds_its_own_kind_of_cells():
    cells = json.loads((EXAMPLES / "nbgrader.ipynb").read_text())["cells"]
    kinds = [cell["metadata"]["nbgrader"] for cell in cells if "nbgrader" in cell["metadata"]]
    assert {kind["schema_version"] for kind in kinds} == {3}
    assert [kind["points"] for kind in kinds if kind["grade"]] == [1, 3]
    assert len({kind["grade_id"] for kind in kinds}) == len(kinds)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answer", "passed"),
    [
        (submissions.RING, [True, True]),
        (FOR_4, [True, False]),
        (submissions.BORROWS, [False, False]),
        (ALIAS, [False, False]),
    ],
)
def test_otter_asks_its_cases(answer, passed):
    test, known = runpy.run_path(str(EXAMPLES / "otter.py"))["test"], {"np": np}
    exec(answer, known)
    (suite,) = test["suites"]
    assert suite["type"] == "doctest" and not suite.get("setup") and len(test["points"]) == len(suite["cases"])
    found = []
    for number, case in enumerate(suite["cases"]):
        examples = doctest.DocTestParser().get_examples(case["code"])
        runner = doctest.DocTestRunner(verbose=False)
        runner.run(
            doctest.DocTest(examples, known, str(number), None, None, None), out=lambda _: None, clear_globs=False
        )
        found.append(runner.summarize(verbose=False).failed == 0)
    assert found == passed
