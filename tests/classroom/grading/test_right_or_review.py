"""A grade is right, or left for review. The judges are replaced: a file lists its marks, as in "a=1 b=0 c=1"."""

import csv
import random
import shlex
import shutil
from pathlib import Path

import pytest
from bank.handed_in import code, rows, save

from ringlab import __main__
from ringlab.classroom.grading import batch, lockdown
from ringlab.classroom.grading.marks import Mark

LESSON_OF = {"a": "first", "b": "second", "c": "second"}
BOTH = "--lesson first --lesson second"
FIRST, SECOND = "a=1", "b=1 c=1"
HAL = "hal_8_assignsubmission_file"


def marks_of(path):
    for name, _, value in (word.partition("=") for word in Path(path).read_text().split()):
        share = float(value) if value[0].isdigit() else 0.0
        verdict = "PASSED" if share == 1 else "WRONG" if value[0].isdigit() else value
        yield Mark(name, LESSON_OF.get(name, ""), share, verdict)


def totals():
    return {row["learner"]: row["total"] for row in rows("g.csv") if row["learner"]}


def fill_in(column, value, only=None):
    added = rows("d.csv")
    with open("d.csv", "w", newline="", encoding="utf-8") as file:
        writer = csv.DictWriter(file, added[0])
        writer.writeheader()
        writer.writerows(row | {column: value} if only in (None, row["exercise"]) else row for row in added)


@pytest.fixture
def grade(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("RINGLAB_PROGRESS", "off")
    monkeypatch.setattr(lockdown, "works", lambda: True)
    monkeypatch.setattr(batch, "grade", lambda paths, *_: {path: tuple(marks_of(path)) for path in paths})
    Path("masters").mkdir()
    for lesson, names in (("first", "a"), ("second", "bc")):
        save(Path("masters", f"{lesson}.ipynb"), *(code(f"def {name}(): pass\nassert {name}()") for name in names))

    def run(contents, flags=BOTH, status=0):
        for name, text in contents.items():
            Path("in", name).parent.mkdir(parents=True, exist_ok=True)
            Path("in", name).write_text(text)
        command = f"grade in --masters masters --csv g.csv --decisions d.csv {flags}"
        found = __main__.main(command.split())
        said = "".join(capsys.readouterr())
        assert found == status, said
        return said

    return run


@pytest.mark.parametrize(("name", "text"), [("second.ipynb", "=UNREADABLE"), ("second.pdf", "%PDF")])
def test_the_rows_for_an_unread_file_name_the_missing_exercises(grade, name, text):
    grade({"hal/first.ipynb": FIRST, f"hal/{name}": text})
    assert [row["exercise"] for row in rows("d.csv")] == ["b", "c"]
    fill_in("points", "0.5", only="b")
    grade({})
    assert totals() == {"hal": ""}
    fill_in("points", "0", only="c")
    grade({})
    assert totals() == {"hal": "1.5"}


@pytest.mark.parametrize("other", ["=UNREADABLE", "a=LOOK"])
@pytest.mark.parametrize(("points", "total"), [("0", "0.5"), ("0.75", "0.75")])
def test_a_review_does_not_erase_the_points_of_another_attempt(grade, other, points, total):
    grade({"ada.ipynb": FIRST, f"{HAL}/first.ipynb": "a=0.5", f"{HAL}/first-2.ipynb": other}, "--lesson first")
    fill_in("points", points)
    grade({}, "--lesson first")
    assert totals() == {"ada": "1", "hal": total}


def test_the_teachers_own_row_overrides_every_attempt(grade):
    Path("d.csv").write_text("learner,exercise,points\nhal,a,0\n")
    grade({"ada.ipynb": FIRST, f"{HAL}/first.ipynb": "a=0.5", f"{HAL}/first-2.ipynb": "a=LOOK"}, "--lesson first")
    assert totals() == {"ada": "1", "hal": "0"}


def test_a_total_in_a_row_that_an_earlier_release_added_still_applies(grade):
    Path("d.csv").write_text("learner,exercise,points,reason\nhal,,2.5,second.ipynb: it is damaged\n")
    grade({"hal/first.ipynb": FIRST, "hal/second.ipynb": "=UNREADABLE"})
    assert totals() == {"hal": "2.5"}


def test_different_lessons_stop_the_grader_with_a_command_that_works(grade):
    said = grade({"ada/first.ipynb": FIRST, "bob/first.ipynb": FIRST, "bob/second.ipynb": "b=0 c=0"}, "", status=1)
    assert not Path("g.csv").exists()
    command = shlex.split(said.partition("ringlab grade")[2])
    assert command[:3] == ["in", "--lesson", "first"] and "second" not in command
    assert __main__.main(["grade", *command]) == 0
    assert totals()["ada"] == "1"


def test_the_same_lessons_from_everybody_need_no_option(grade):
    grade({f"{who}/{name}.ipynb": text for who in "xy" for name, text in (("first", FIRST), ("second", SECOND))}, "")
    assert totals() == {"x": "3", "y": "3"}


ADA = {"ada/first.ipynb": FIRST, "ada/second.ipynb": SECOND}


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        (ADA | {"bob/one.ipynb": FIRST, "bob/second.ipynb": SECOND}, {"ada": "3", "bob": "3"}),
        (ADA | {"bob/one.ipynb": FIRST, "bob/two.ipynb": SECOND}, {"ada": "3", "bob": "3"}),
        (ADA | {"bob/first.ipynb": FIRST, "bob/week2/second.ipynb": SECOND}, {"ada": "3", "bob": "3"}),
        (ADA | {"late/bob.ipynb": FIRST, "late/kim.ipynb": "a=0"}, {"ada": "3", "late": ""}),
        ({"bob_1.ipynb": FIRST, "bob_2.ipynb": SECOND}, {"bob_1": "", "bob_2": ""}),
        ({"ada/first.ipynb": FIRST, "bob/second.ipynb": SECOND}, {"ada": "1", "bob": "2"}),
        (
            {"x/ada.ipynb": FIRST, "x/bob.ipynb": "a=0", "y/kim.ipynb": FIRST},
            {"x": "", "y": "1"},
        ),
    ],
    ids=["one renamed", "both renamed", "subfolder", "two in one", "loose", "one lesson each", "sections"],
)
def test_a_students_work_is_not_split_into_several_final_grades(grade, files, expected):
    grade(files)
    assert totals() == expected


def test_naming_the_student_of_a_doubtful_file_ends_the_review(grade):
    grade({"bob_1.ipynb": FIRST, "bob_2.ipynb": SECOND})
    fill_in("learner", "bob")
    grade({})
    assert totals() == {"bob": "3"}


def test_a_review_leaves_the_earlier_grade_in_canvas(grade):
    Path("c.csv").write_text(
        'Student,ID,Section,Rings (7)\nPoints Possible,,,10\n"Park, Ada",1,A,\n"Sato, Kim",3,A,8\n'
    )
    files = {"parkada_1_51_first.ipynb": FIRST, "satokim_3_52_first.ipynb": "=UNREADABLE"}
    grade(files, "--lesson first --roster c.csv")
    assert [row["Rings (7)"] for row in rows("c.csv")] == ["10", "10", "8"]
    grade({}, "--lesson first --canvas new.csv")
    assert [row["ID"] for row in rows("new.csv")] == ["", "1"]


def handed_in(rng, name, share):
    work = f"a={share}"
    layouts = [
        {f"{name}.ipynb": work},
        {f"{name}.py": work, f"{name}.pdf": "%PDF"},
        {f"{name}/first.ipynb": work, f"{name}/first (1).ipynb": "a=NOT_WRITTEN"},
        {f"{name}/ring.py": work, f"{name}/report.pdf": "%PDF"},
        {f"{name}/code/ring.py": work, f"{name}/first.ipynb": "a=NOT_WRITTEN", f"{name}/scans/1.pdf": "%PDF"},
    ]
    return rng.choice(layouts)


@pytest.mark.parametrize("seed", range(10))
def test_no_students_result_depends_on_the_files_of_another(grade, seed):
    rng, expected = random.Random(seed), {}
    for name in ("ada", "bob", "cyd", "dee", "eve"):
        expected[name] = rng.choice(["0.25", "0.5", "1"])
        grade(handed_in(rng, name, expected[name]), "--lesson first")
        assert totals() == expected


def test_files_that_differ_only_in_a_downloads_number_are_reviewed(grade):
    grade({"homework.ipynb": "a=1", "homework(1).ipynb": "a=0", "ada.ipynb": "a=1"}, "--lesson first")
    assert totals() == {"ada": "1", "homework": "", "homework(1)": ""}


@pytest.mark.parametrize("second", ["first (1)", "first-2", "first-Copy1", "Copy of first", "old/first", "bob"])
def test_two_answers_in_a_folder_wait_until_the_teacher_says_whose_they_are(grade, second):
    grade({"ada.ipynb": FIRST, "hal/first.ipynb": "a=0.5", f"hal/{second}.ipynb": FIRST}, "--lesson first")
    assert totals() == {"ada": "1", "hal": ""}
    fill_in("learner", "hal")
    grade({}, "--lesson first")
    assert totals() == {"ada": "1", "hal": "1"}


@pytest.mark.parametrize(("verdict", "total"), [("PASSED", "2"), ("NOT_WRITTEN", "")])
def test_a_loose_notebook_is_whole_with_a_pasted_answer(grade, monkeypatch, verdict, total):
    pasted = Mark("b", "second", float(verdict == "PASSED"), verdict, pasted=True)
    monkeypatch.setattr(batch, "grade", lambda paths, *_: {path: (*marks_of(path), pasted) for path in paths})
    grade({"ada.ipynb": FIRST})
    assert totals() == {"ada": total}


@pytest.mark.parametrize("source", ["in", "in.zip"])
def test_sections_stop_the_grader_with_a_command_that_works(grade, capsys, source):
    files = {"x/ada.ipynb": FIRST, "x/bob.ipynb": "a=0", "y/kim/ring.py": FIRST, "y/lee/ring.py": "a=0.5"}
    grade(files, "--lesson first", status=1)
    shutil.make_archive("in", "zip", ".", "in")
    assert __main__.main(["grade", source, "--masters", "masters", "--csv", "g.csv"]) == 1
    command = capsys.readouterr().err.partition("ringlab grade")[2].splitlines()[0]
    assert __main__.main(["grade", *shlex.split(command)]) == 0
    assert totals() == {"x/ada": "1", "x/bob": "0", "y/kim": "1", "y/lee": "0.5"}


def test_the_suggested_command_names_each_lesson_that_most_students_handed_in(grade):
    files = {f"{who}/first.ipynb": FIRST for who in "xyz"} | {f"{who}/second.ipynb": SECOND for who in "xy"}
    assert BOTH in grade(files, "", status=1)
