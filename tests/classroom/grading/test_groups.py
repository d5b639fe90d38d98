"""The summary names the groups whose members end with different grades. The judges are replaced."""

from pathlib import Path

import pytest
from bank.downloads import ALL, HALF, ZOE, column, grade_fixture, type_in  # noqa: F401

SETTING = "Assign Grades to Each Student Individually"
MOODLE = "--roster m.csv --decisions d.csv"
CANVAS = "--roster c.csv --assignment Rings --groups teams.csv --decisions d.csv"
BLUE = "Team Blue_2_assignsubmission_file/x.ipynb"


def about_groups(said):
    return [line for line in said.splitlines() if "differ within a group" in line]


def teams(**members):
    rows = [f"{id},{name}\n" for name, ids in members.items() for id in ids]
    Path("teams.csv").write_text("canvas_user_id,group_name\n" + "".join(rows))


def test_points_for_one_member_change_no_other_grade_and_are_named_until_all_have_them(grade):
    work = {BLUE: HALF, ZOE: ALL}
    assert not about_groups(grade(work, MOODLE))
    Path("d.csv").write_text("id,exercise,points\n4,a,0.5\n")
    said = grade(work, MOODLE)
    (line,) = about_groups(said)
    assert "Team_Blue (Sam Lee: 2.5; Sam Lee: 5)" in line and "Zoë" not in line and SETTING not in line
    assert "0 left for review" in said and column("m.csv", "Grade")[:3] == ["10", "2.5", "5"]
    Path("d.csv").write_text("id,exercise,points\n4,a,0.5\n5,a,0.5\n")
    assert not about_groups(grade(work, MOODLE))


@pytest.mark.parametrize(
    "uploads", [["red_104_9_x.ipynb"], ["parkada_104_9_x.ipynb", "roykim_105_9_x.ipynb"]], ids=["one", "a copy each"]
)
def test_on_canvas_the_line_names_the_setting(grade, uploads):
    teams(Red=[104, 105])
    Path("d.csv").write_text("id,exercise,points\n105,b,1\n")
    (line,) = about_groups(grade(dict.fromkeys(uploads, HALF), CANVAS))
    assert "Red (Park, Ada: 10; Roy, Kim: 20)" in line and SETTING in line and "last imported grade" in line


@pytest.mark.parametrize(("cell", "differs"), [("10.00", False), ("EX", False), ("12", True), ("B+", True)])
def test_a_typed_grade_counts_and_an_excused_member_does_not(grade, cell, differs):
    teams(Red=[104, 105])
    grade({"red_104_9_x.ipynb": HALF}, CANVAS)
    type_in("c.csv", 4, {"Rings (7)": cell})
    lines = about_groups(grade({"red_104_9_x.ipynb": HALF}, CANVAS))
    assert [f"Roy, Kim: {cell})" in line for line in lines] == [True] * differs


def test_a_member_under_review_has_no_grade_to_differ(grade):
    Path("d.csv").write_text("id,exercise,points\n4,b,1\n")
    assert not about_groups(grade({BLUE: "a=1 b=LOOK"}, MOODLE))


def test_groups_that_share_a_file_are_named_on_one_line_without_a_roster(grade):
    shared = "ada,one.ipynb,\nbob,one.ipynb,2\nkim,two.ipynb,0\nsam,two.ipynb,\n"
    Path("d.csv").write_text(f"learner,file,points\n{shared}")
    (line,) = about_groups(grade({"one.ipynb": HALF, "two.ipynb": ALL}, "--decisions d.csv"))
    assert "one.ipynb (ada: 1; bob: 2), two.ipynb (kim: 0; sam: 2)" in line and SETTING not in line
