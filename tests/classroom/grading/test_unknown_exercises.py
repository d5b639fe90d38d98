"""An answer whose check this version lacks goes to review: a retired exercise, or one from a newer release."""

import pytest
from bank import submissions
from bank.handed_in import SETUP, STAR, STAR_STUB, code, lessons, released_copy, rows, save

from ringlab.__main__ import main
from ringlab.classroom.grading import worker
from ringlab.classroom.lessons import exercise_finder

pytestmark = pytest.mark.slow
NEWER = "def gather(x):\n    return x + 1\n\n\nrl.exercises.future.check(gather)"


def verdicts(path, known):
    return {mark.exercise: (mark.verdict, mark.disputed) for mark in worker.judge(path, known)}


@pytest.mark.parametrize(
    ("cells", "verdict"),
    [
        ([], "NOT_WRITTEN"),
        ([submissions.SOLVED["threshold"]], "LOOK"),
        (["threshold = lambda flops, bandwidth, itemsize: flops / bandwidth"], "LOOK"),
        (["def threshold(flops, bandwidth, itemsize)\n    return flops / bandwidth"], "LOOK"),
        (["def mine(a, b, c):\n    return a / b\nrl.exercises.threshold.check(mine)"], "LOOK"),
    ],
)
def test_a_retired_exercise_is_reviewed_if_it_has_an_answer(tmp_path, cells, verdict):
    path = save(tmp_path / "ada.ipynb", *released_copy("e6c237d", "11"), *cells)
    assert verdicts(path, lessons())["threshold"] == (verdict, False)


@pytest.mark.parametrize(
    ("cells", "expected"),
    [
        ([STAR_STUB, STAR, NEWER], {"star": ("PASSED", False), "future": ("LOOK", False)}),
        ([STAR_STUB, NEWER], {"star": ("NOT_WRITTEN", False), "future": ("LOOK", False)}),
        ([NEWER], {"star": ("MISSING", True), "future": ("LOOK", False)}),
        ([STAR_STUB, STAR, NEWER.replace("x + 1", "None")], {"star": ("PASSED", False)}),
        ([STAR_STUB, STAR, "rl.exercises.stra.check(door)"], {"star": ("PASSED", False)}),
        (
            [STAR_STUB, STAR, "def trial(p):\n    return 2 * p\nrl.check(trial, what='future')"],
            {"star": ("PASSED", False), "future": ("LOOK", False)},
        ),
    ],
    ids=["added", "added beside a stub", "replaced", "unanswered", "typo", "new kind of check"],
)
def test_an_exercise_from_a_newer_release(tmp_path, cells, expected):
    shared = [SETUP, *(f"x{number} = {number}" for number in range(9))]
    known = exercise_finder.lessons(save(tmp_path / "lesson.ipynb", *shared, STAR_STUB))
    assert verdicts(save(tmp_path / "ada.ipynb", *shared, *cells), known) == expected


def test_the_teacher_can_mark_an_exercise_from_a_newer_release(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    save(tmp_path / "ada.ipynb", *submissions.notebook("03")["cells"], code(submissions.SOLVED["my_ring"]), code(NEWER))
    command = ["grade", "ada.ipynb", "--lesson", "03", "--jobs", "1", "--csv", "g.csv", "--decisions", "d.csv"]
    assert main(command) == 0
    assert {row["total"] for row in rows("g.csv")} == {""}
    table = tmp_path / "d.csv"
    table.write_text(table.read_text(encoding="utf-8").replace("future,,", "future,0.5,"), encoding="utf-8")
    assert main(command) == 0
    assert {row["total"] for row in rows("g.csv")} == {"1"}  # full marks are those of the assignment


def test_an_answer_may_import_a_module_by_its_short_path(tmp_path):
    answer = "from ringlab.cost import seconds\n" + submissions.SOLVED["root"].replace(
        "\n", "\n    assert seconds\n", 1
    )
    path = save(tmp_path / "ada.ipynb", *released_copy("d6fdc88", "16"), answer)
    assert verdicts(path, lessons())["root"] == ("PASSED", False)
