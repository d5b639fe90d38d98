"""Resetting, renewing and handing out lessons loses nobody's work, and leaks no solution."""

import json
import re
import shutil
import subprocess

import nbformat
import pytest

import ringlab as rl
from ringlab.__main__ import main
from ringlab.classroom import ledger
from ringlab.classroom.lab import copies
from ringlab.classroom.resetting import _disarmed

LESSON = "03_the_ring_step_by_step.ipynb"
STUB, ANSWER = "def rounds(p):\n    return None", "def rounds(p):\n    return 2 * (p - 1)"


def git(folder, *arguments):
    subprocess.run(["git", *arguments], cwd=folder, check=True, capture_output=True)


def commit(folder, author):
    git(folder, "add", "*.ipynb")
    git(folder, "-c", "user.name=n", "-c", f"user.email={author}@example.org", "commit", "-m", "Lessons")


def sources(path):
    return [cell.source for cell in nbformat.read(path, 4).cells]


def solve(path):
    book = nbformat.read(path, 4)
    book.cells[-2].update(source=ANSWER, execution_count=1)
    nbformat.write(book, path)


@pytest.fixture
def course(tmp_path, monkeypatch):
    """A teacher's repository with lesson 03, and an exercise added to it and to a notebook of their own."""
    monkeypatch.setenv("GIT_CONFIG_GLOBAL", str(tmp_path / "no-config"))
    monkeypatch.delenv("JPY_SESSION_NAME", raising=False)
    folder = tmp_path / "course"
    book = nbformat.read(copies.new_copy("03", folder=folder), 4)
    book.cells += [nbformat.v4.new_code_cell(STUB), nbformat.v4.new_code_cell("assert rounds(4) == 6")]
    for name in (LESSON, "week [2].ipynb"):
        nbformat.write(book, folder / name)
    git(folder, "init")
    commit(folder, "teacher")
    return folder


@pytest.fixture
def pulled(course, tmp_path, monkeypatch):
    folder = tmp_path / "student"
    git(tmp_path, "clone", str(course), str(folder))
    git(folder, "config", "user.email", "student@example.org")
    monkeypatch.setenv("RINGLAB_LESSONS", str(folder))
    return folder


@pytest.mark.parametrize(
    ("name", "what"),
    [(LESSON, "03"), (LESSON, None), (LESSON, "rounds"), ("week [2].ipynb", None), ("week [2].ipynb", "rounds")],
)
def test_a_reset_restores_what_the_teacher_published(course, pulled, monkeypatch, name, what):
    solve(pulled / name)
    commit(pulled, "nbgitpuller")  # as it does before each merge
    monkeypatch.setenv("JPY_SESSION_NAME", str(pulled / name))
    rl.reset(what)
    assert sources(pulled / name) == sources(course / name)
    (backup,) = pulled.glob("*-mine.ipynb")
    assert ANSWER in sources(backup)


def test_a_students_pushed_answer_is_not_the_published_lesson(course, pulled):
    git(course, "config", "receive.denyCurrentBranch", "ignore")
    solve(pulled / LESSON)
    commit(pulled, "student")
    git(pulled, "push")
    rl.reset("03")
    assert (pulled / LESSON).read_bytes() == (course / LESSON).read_bytes()


def test_a_copy_that_git_tracks_is_neither_renewed_nor_deleted(course, tmp_path):
    masters, folder = tmp_path / "masters", course / "week 1"
    masters.mkdir()
    for name in ("changed", "dropped", "untracked"):
        nbformat.write(nbformat.v4.new_notebook(), masters / f"{name}.ipynb")
    copies.make(masters, folder)
    git(folder, "add", "changed.ipynb", "dropped.ipynb")
    (masters / "dropped.ipynb").unlink()
    for master in masters.iterdir():
        shutil.copy(course / LESSON, master)
    assert copies.make(masters, folder) == [folder / "untracked.ipynb"]
    assert sources(folder / "changed.ipynb") == sources(folder / "dropped.ipynb") == []


@pytest.mark.parametrize("what", [None, "tour_ring"])
def test_the_advice_for_a_renamed_lesson_works(tmp_path, monkeypatch, what):
    monkeypatch.setenv("RINGLAB_LESSONS", str(tmp_path))
    copy = copies.new_copy("tour")
    fresh = copy.read_bytes()
    monkeypatch.setenv("JPY_SESSION_NAME", str(copy.rename(tmp_path / "ada.ipynb")))
    (tmp_path / ledger.FILE).write_text(json.dumps({"exercises": {"tour_ring": True}}))
    with pytest.raises(rl.BadInput) as refused:
        rl.reset(what)
    rl.reset(re.search(r'rl\.reset\("(\w+)"\)', str(refused.value))[1])
    assert copy.read_bytes() == fresh
    assert ledger.read(tmp_path / ledger.FILE)["exercises"] == {}


@pytest.mark.parametrize("what", [None, "03", "rounds"])
def test_a_backup_resets_nothing(pulled, monkeypatch, what):
    solve(pulled / LESSON)
    rl.reset("03")
    (backup,) = pulled.glob("*-mine.ipynb")
    solve(pulled / LESSON)
    before = {path: path.read_bytes() for path in pulled.glob("*.ipynb")}
    monkeypatch.setenv("JPY_SESSION_NAME", str(backup))
    rl.reset(what)
    assert {path: path.read_bytes() for path in pulled.glob("*.ipynb")} == before


@pytest.mark.parametrize(
    ("source", "expected"),
    [
        ("rl.reset()", "# rl.reset()"),
        ("é = 1; rl.reset(\n  '03'\n)\nx = 2", "é = 1; # rl.reset(\n#   '03'\n# )\nx = 2"),
        ("for one in names:\n    ringlab.reset(one)", "for one in names:\n    pass  # ringlab.reset(one)"),
        ("if again: rl.reset()", "if again: pass  # rl.reset()"),
        ("%time rl.reset()", "# %time rl.reset()"),
        ("print('rl.reset()')\nmeter.reset()", "print('rl.reset()')\nmeter.reset()"),
    ],
)
def test_a_call_of_reset_becomes_a_comment(source, expected):
    assert _disarmed(source) == _disarmed(expected) == expected


@pytest.mark.parametrize(
    ("master", "command"),
    [
        (copies.ROOT / "assignments/nbgrader/source/ring/ring.ipynb", "nbgrader generate_assignment"),
        (copies.ROOT / "assignments/otter/ring.ipynb", "otter assign"),
        ("### BEGIN HIDDEN TESTS\nassert f(2)\n### END HIDDEN TESTS", "nbgrader generate_assignment"),
        ("x = 6  # SOLUTION", "otter assign"),
        ("# HIDDEN\nassert f(2)", "otter assign"),
        ("x = 6  # solution of the equation\n# HIDDEN units", None),
    ],
)
def test_a_master_with_a_graders_marks_is_not_handed_out(tmp_path, monkeypatch, capsys, master, command):
    monkeypatch.setenv("RINGLAB_LESSONS", str(tmp_path / "out"))
    if isinstance(master, str):
        book = nbformat.v4.new_notebook(cells=[nbformat.v4.new_code_cell(master)])
        nbformat.write(book, master := tmp_path / "homework.ipynb")
    assert main(["new-copy", str(master)]) == (1 if command else 0)
    assert (command or "") in capsys.readouterr().err
    assert len(list(tmp_path.glob("out/*.ipynb"))) == (0 if command else 1)
