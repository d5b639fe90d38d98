"""An old grade that comes back is reviewed, and a right one is not. The judges are replaced."""

import json
from pathlib import Path

import pytest
from bank.downloads import ALL, HALF, SAM, ZOE, column, grade_fixture, totals, type_in  # noqa: F401

ADA, LATE = "parkada_104_9_x.ipynb", "parkada_LATE_104_10_x.ipynb"
CANVAS = "--roster c.csv --assignment Rings --decisions d.csv"
COPY = "--roster m.csv --moodle out.csv --decisions d.csv"


def enter(cell):
    """Put Ada's grade into the table for Canvas. An export has two decimals."""
    type_in("c.csv", 3, {"Rings (7)": cell})


def appeal(points):
    Path("d.csv").write_text(f"id,exercise,points\n104,b,{points}\n")


def is_reviewed():
    return "" in totals().values()


@pytest.mark.parametrize(("exported", "expected"), [("18.00", False), ("8.00", True)])
def test_only_a_grade_below_the_replaced_one_can_be_its_reduction(grade, exported, expected):
    grade({ADA: HALF}, CANVAS)
    for cell in ("10.00", exported):
        enter(cell)
        grade({LATE: ALL}, CANVAS)
    assert is_reviewed() == expected


def test_a_lower_mark_is_not_reviewed_again_once_an_export_has_shown_the_earlier_reduction(grade):
    grade({LATE: ALL}, CANVAS)
    for cell, expected in [("18.00", True), ("", False), ("8.00", False)]:
        enter(cell)
        grade({LATE: HALF}, CANVAS)
        assert is_reviewed() == expected


@pytest.mark.parametrize(("file", "exported"), [(ADA, "10.00"), (LATE, "8.00")])
def test_a_grade_that_only_a_separate_output_held_is_reviewed_when_it_comes_back(grade, file, exported):
    flags = f"{CANVAS} --canvas out.csv"
    grade({file: HALF}, flags)
    appeal(1)
    grade({file: HALF}, flags)
    enter(exported)
    grade({file: HALF}, flags)
    assert is_reviewed()


def test_a_typed_grade_that_was_given_up_is_reviewed_when_it_comes_back_reduced(grade):
    grade({LATE: HALF}, CANVAS)
    enter("15")
    appeal(1)
    for cell, expected in [("15", True), ("", False), ("13.00", True)]:
        enter(cell)
        grade({LATE: HALF}, CANVAS)
        assert is_reviewed() == expected


def test_changed_points_without_a_submission_are_not_lost_with_a_skipped_import(grade):
    work = {"roykim_105_9_x.ipynb": ALL}
    for total in (1, 2):
        Path("d.csv").write_text(f"id,points\n104,{total}\n")
        grade(work, CANVAS)
    enter("10.00")
    assert "(the grader gives 20)" in grade(work, CANVAS) and is_reviewed()
    type_in("d.csv", 1, {"points": "10"})
    grade(work, CANVAS)
    assert not is_reviewed() and column("c.csv", "Rings (7)")[3] == "10.00"


@pytest.mark.parametrize("table", ["m.csv", "out.csv"], ids=["in Moodle", "in the output"])
def test_a_replaced_grade_that_the_teacher_types_again_is_not_replaced_again(grade, table):
    grade({ZOE: ALL}, COPY)
    type_in("m.csv", 0, {"Grade": "10.00"})
    grade({ZOE: HALF}, COPY)
    assert column("out.csv", "Grade")[0] == "5"
    type_in(table, 0, {"Grade": "10.00", "Feedback comments": column("out.csv", "Feedback comments")[0]})
    grade({ZOE: HALF}, COPY)
    assert is_reviewed() and column("out.csv", "Grade")[0] == "10.00"


@pytest.mark.parametrize(("cell", "expected"), [("", "5"), ("6", "6")])
def test_settling_one_grade_in_a_separate_roster_reopens_no_other(grade, cell, expected):
    grade({ZOE: ALL, SAM: ALL}, COPY)
    type_in("m.csv", 0, {"Grade": "10.00"})
    for typed in ("7.00", cell):
        type_in("m.csv", 1, {"Grade": typed})
        grade({ZOE: HALF, SAM: HALF}, COPY)
    assert not is_reviewed() and column("out.csv", "Grade")[:2] == ["5", expected]


def test_the_graders_old_grade_is_not_its_own_when_it_follows_a_typed_one(grade):
    grade({ADA: HALF}, CANVAS)
    for cell in ("20.00", "10.00"):
        enter(cell)
        grade({ADA: ALL}, CANVAS)
    assert is_reviewed() and column("c.csv", "Rings (7)")[3] == "10.00"


def test_a_doubt_in_a_record_without_the_optional_keys_lasts(grade):
    path = Path(".ringlab-feedback.json")
    grade({ADA: HALF}, CANVAS)
    enter("7.00")
    grade({ADA: ALL}, CANVAS)
    record = json.loads(path.read_text())
    path.write_text(json.dumps({key: record[key] for key in ("version", "written", "grades", "copied", "seen")}))
    for cell, expected in [("", False), ("7.00", True)]:
        enter(cell)
        grade({ADA: ALL}, CANVAS)
        assert is_reviewed() == expected
