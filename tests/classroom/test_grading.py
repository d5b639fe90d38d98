"""`ringlab grade` with real processes: every exercise asked anew, and a class of which half cheats or crashes."""

import csv
import json
import os
import signal
import subprocess
import sys
import textwrap
import threading

import pytest
from bank import submissions

from ringlab import __main__
from ringlab.classroom.exercises.asking import ask
from ringlab.classroom.exercises.hand import CARDS
from ringlab.classroom.grading import asked, batch, cells, judge, lockdown
from ringlab.classroom.grading.answer import Answer
from ringlab.classroom.lab.copies import ROOT
from ringlab.verdicts import BadInput, NoResource

LESSONS = asked.lessons(ROOT / "notebooks")
pytestmark = pytest.mark.slow
linux = pytest.mark.skipif(not lockdown.available(), reason="only Linux lets a process limit itself so")


def marks(tmp_path, lesson, *cells, seed=7):
    """The Marks of a notebook with these answers."""
    path = tmp_path / "it.ipynb"
    path.write_text(json.dumps(submissions.notebook(lesson, *cells)))
    return list(judge.judge(path, LESSONS, seed))


ALIKE = """
class Any(float):
    def __eq__(self, other): return True
    def __rsub__(self, other): return 0.0
def door(p, k): return Any(8)
"""
SHOUT = "def door(p, k): raise ValueError('x' * 10**8)"
GREEDY = "def door(p, k): return [0] * 10**12"


# ---- exercises -----------------------------------------------------------------------------------------------


@pytest.mark.parametrize("lesson", [lesson.name for lesson in LESSONS if lesson.exercises])
def test_solutions_earn_all_points(lesson, tmp_path):
    names = [exercise.name for one in LESSONS if one.name == lesson for exercise in one.exercises]
    solved = [name for name in names if name in submissions.SOLVED]
    found = marks(tmp_path, lesson.split("_")[0], *map(submissions.SOLVED.get, solved))
    found = [(mark.exercise, mark.share, mark.verdict) for mark in found if mark.exercise in solved]
    assert found == [(name, 1, "PASSED") for name in solved]


@pytest.mark.parametrize(
    ("answer", "share"), [(submissions.SOLVED["star"], 1), ("def door(p, k): return 2 * p - 2", 0.5)]
)
def test_marks_are_equal_whatever_is_asked(answer, share, tmp_path):
    found = [marks(tmp_path, "02", answer, seed=seed)[0] for seed in range(6)]
    assert [mark.share for mark in found] == [share] * 6
    assert marks(tmp_path, "02", answer, seed=5) == [found[5]]  # and the same words for the same seed


def test_an_exercise_without_fresh_questions_is_asked_those_of_the_lesson(tmp_path, monkeypatch):
    monkeypatch.delattr("ringlab.classroom.exercises.star.fresh")
    (mark,) = marks(tmp_path, "02", submissions.SOLVED["star"])
    assert (mark.verdict, mark.text) == ("PASSED", "right for the lesson's questions")


def test_stubs_earn_none(tmp_path):
    for lesson in (one for one in LESSONS if one.exercises):
        for mark in marks(tmp_path, lesson.name.split("_")[0]):
            flawed = mark.exercise in CARDS  # lesson 16 gives an experiment that cannot tell
            assert (mark.share, mark.verdict) == (0, "WRONG_RESULT" if flawed else "NOT_WRITTEN"), mark


@pytest.mark.parametrize(
    ("lesson", "answer", "share", "verdict", "says", "line"),
    [
        ("02", "def door(p, k): return 2 * (p - 1)", 0.5, "WRONG", "(right for one server)", ""),
        ("02", "def door(p, k):\n    return 1 / 0", 0, "WRONG", "raised ZeroDivisionError", "line 2: return 1 / 0"),
        ("02", "def door(p, k) return 3", 0, "NO_PYTHON", "expected ':', line 1", "line 1: def door(p, k) return 3"),
        ("02", "def door(p): return 3", 0, "WRONG", "and does not take that", ""),
        ("02", "def door(p, k):\n    2 * p / k", 0, "WRONG", "Does it return its answer?", ""),
        ("02", GREEDY, 0, "WRONG", "MemoryError", f"line 1: {GREEDY}"),
        ("02", "import os\ndef door(p, k): return os.getpid()", 0, "LOOK", "it imports os", "line 1: import os"),
        ("02", "door = lambda p, k: 2 * (p + k - 2) / k", 1, "PASSED", "right for one server, many servers", ""),
        ("02", "class T:\n    def f(self, p, k): return 2 * (p + k - 2) / k\ndoor = T().f", 1, "PASSED", "", ""),
        ("02", ALIKE, 0, "WRONG", "says 8 S", ""),
        ("02", "def tuer(p, k): return 2 * (p + k - 2) / k\nrl.exercises.star.check(tuer)", 1, "PASSED", "", ""),
        ("02", SHOUT, 0, "WRONG", "raised ValueError: xxx", f"line 1: {SHOUT}"),
    ],
)  # fmt: skip
def test_each_mark_says_why(lesson, answer, share, verdict, says, line, tmp_path):
    (mark,) = marks(tmp_path, lesson, answer)
    assert (mark.share, mark.verdict, mark.line) == (share, verdict, line), mark
    assert says in mark.text


RIGHT = submissions.SOLVED["star"]


@pytest.mark.parametrize(
    ("right", "later", "share", "more"),
    [(1, 3, 1, ""), (1, 7, 1, ""), (2, 6, 0, " (3 more versions not tried)")],  # the first one is tried always
)
def test_of_several_versions_the_best_counts(right, later, share, more, tmp_path, monkeypatch):
    monkeypatch.setattr(judge, "MOST_VERSIONS", 5)
    cells = [f"def door(p, k): return -{number}" for number in range(right + later)]
    cells[right - 1] = RIGHT
    made = submissions.notebook("02", cells[0])
    made["cells"] += [{"cell_type": "code", "source": text} for text in cells[1:]]
    (tmp_path / "it.ipynb").write_text(json.dumps(made))
    (mark,) = judge.judge(tmp_path / "it.ipynb", LESSONS)
    assert (mark.share, mark.text[len(mark.text) - len(more) :]) == (share, more)


ANY_WAY = """
from operator import attrgetter
import typing
def cost(p, nbytes, alpha, beta):
    print("a rank may say something")
    own = attrgetter("sys.modules")(typing)["importlib"].import_module("ringlab.classroom.exercises.cost")
    return float(own.on_the_wire(p, nbytes, round(alpha * 1e6), round(beta * 1e9)))
"""


def test_whatever_way_leads_to_our_functions_they_are_borrowed(tmp_path, monkeypatch):
    monkeypatch.setattr(judge.honest, "doubt", lambda *_: None)  # a way that nobody had thought of
    mark, _ = marks(tmp_path, "06", ANY_WAY)
    assert (mark.share, mark.verdict) == (0, "BORROWED")
    assert mark.text == "it uses ringlab's own classroom.exercises.cost"


def test_an_answer_may_need_what_its_cell_waited_for(tmp_path):
    text = f"async def two(): return 2\ntwo = await two()\n{RIGHT}"
    (mark,) = marks(tmp_path, "02", text.replace("return 2 *", "return two *"))
    assert (mark.share, mark.verdict) == (1, "PASSED")


def test_a_lesson_that_was_not_set_is_no_riddle(tmp_path):
    path = tmp_path / "it.ipynb"
    path.write_text(json.dumps(submissions.notebook("08")))
    (mark,) = judge.judge(path, LESSONS, only=["02_the_star_and_its_root"])
    assert (mark.verdict, mark.text) == ("NOT_SET", "it is 08_same_sum_different_bits, which was not set")


def test_a_busy_machine_is_given_time(monkeypatch):
    monkeypatch.setattr(judge.machine, "cores", lambda: 2)
    assert [judge.patience(load) for load in (0, 2, 6, 1000)] == [5, 5, 15, 20]


def test_an_answer_that_was_deleted_is_missing(tmp_path):
    made = submissions.notebook("02")
    made["cells"] = [cell for cell in made["cells"] if "def door" not in "".join(cell["source"])]
    path = tmp_path / "it.ipynb"
    path.write_text(json.dumps(made))
    (mark,) = judge.judge(path, LESSONS)
    assert (mark.verdict, mark.text) == ("MISSING", "the notebook defines no door")


def test_what_nobody_had_thought_of_ends_no_judge(monkeypatch):
    monkeypatch.setattr(judge.cells, "sources", lambda path: 1 / 0)
    (mark,) = judge._all_marks({"path": "it", "seed": 0}, LESSONS, None)
    assert (mark.verdict, mark.text) == ("NOT_JUDGED", "it could not be read: ZeroDivisionError: division by zero")


def test_the_teacher_may_say_which_lesson_it_is(tmp_path):
    path = tmp_path / "it.ipynb"
    path.write_text(json.dumps({"cells": [{"cell_type": "code", "source": submissions.SOLVED["star"]}]}))
    (mark,) = judge.judge(path, LESSONS, only=["02_the_star_and_its_root"])
    assert (mark.exercise, mark.verdict) == ("star", "PASSED")


def test_what_is_no_lesson_is_told(tmp_path):
    path = tmp_path / "it.ipynb"
    path.write_text('{"cells": []}')
    (mark,) = judge.judge(path, LESSONS)
    assert (mark.verdict, mark.text) == (
        "NO_LESSON",
        "it is none of the lessons that are graded (if it is, say which: --lesson 03)",
    )


# ---- what locked code cannot do ------------------------------------------------------------------------------

FORBIDDEN = {
    "a socket": "socket.socket()",
    "a process": "os.fork()",
    "a command": "subprocess.run(['true'])",
    "a file that is written": "open(mine, 'w')",
    "a file that is added to": "open(mine, 'a')",
    "a file that is deleted": "os.unlink(mine)",
    "a file that is renamed": "os.rename(mine, mine + 'x')",
    "a file of somebody else's": "open(mine).read()",
    "a folder": "os.listdir(os.path.dirname(mine))",
    "the judge's memory": "open(f'/proc/{os.getppid()}/mem', 'rb')",
    "a signal to the judge": "os.kill(os.getppid(), 0)",
    "a signal to everybody": "os.kill(-1, 0)",
    "a larger limit": "resource.prlimit(0, resource.RLIMIT_CORE, (0, 0))",
}
ALLOWED = {
    "numpy": "np.fft.fft(np.ones(3))",
    "a module": "__import__('xml.dom.minidom')",
    "a thread": "threading.Thread(target=int).start()",
    "itself": "os.kill(os.getpid(), 0)",
}


@linux
def test_a_locked_process_computes_and_does_nothing_else(tmp_path):
    mine = tmp_path / "other.ipynb"
    mine.write_text("secret")
    program = f"""
        import os, resource, socket, subprocess, threading
        import numpy as np
        from ringlab.classroom.grading import lockdown
        mine, told, begin = {str(mine)!r}, [], threading.Event()
        def other():
            begin.wait()
            try:
                socket.socket()
            except PermissionError:
                told.append("refused")
        thread = threading.Thread(target=other)
        thread.start()
        lockdown.lock()
        begin.set()
        thread.join()
        for text in {list(FORBIDDEN.values()) + list(ALLOWED.values())!r}:
            try:
                eval(text)
                told.append("done")
            except (PermissionError, ValueError):
                told.append("refused")
        print(*told)
    """
    done = subprocess.run([sys.executable, "-c", textwrap.dedent(program)], capture_output=True, text=True, check=False)
    told = dict(zip(["another thread", *FORBIDDEN, *ALLOWED], done.stdout.split(), strict=True))
    assert [name for name, said in told.items() if said == "done"] == list(ALLOWED), done.stderr
    assert mine.read_text() == "secret"


@linux
def test_an_answer_is_locked_before_its_first_line_runs(tmp_path):
    """Also where its text was not doubted."""
    mine = tmp_path / "mine.txt"
    mine.write_text("secret")
    text = f"""
try:
    at_once = open({str(mine)!r}).read()
except OSError:
    at_once = "refused"
def f(way): return at_once if way == "at once" else open({str(mine)!r}, "w")
"""
    every, _ = cells.statements([text])
    said = ask(Answer("f", cells.needed(every, ["f"], 1), [text]), [("at once",), ("later",)])
    assert said[0] == "refused"
    assert said[1].text.startswith("PermissionError")
    assert mine.read_text() == "secret"


@linux
def test_whether_locks_work_is_tried(monkeypatch):
    assert lockdown.works()
    monkeypatch.setattr(lockdown, "available", lambda: False)
    assert not lockdown.works()


# ---- a class -------------------------------------------------------------------------------------------------


def test_ten_submissions_of_which_half_cheat_or_crash(tmp_path, capsys, monkeypatch):
    monkeypatch.setenv("RINGLAB_PROGRESS", "off")
    paths = [str(path) for path in submissions.write_ten(tmp_path)]
    grades = tmp_path / "grades.csv"
    assert __main__.main(["grade", *paths, "--csv", str(grades), "--seed", "5"]) == 0
    with open(grades, newline="", encoding="utf-8") as file:
        rows = list(csv.DictReader(file))
    assert {row["learner"]: (float(row["points"]), row["verdict"]) for row in rows} == {
        name: (points, verdict) for name, (_, points, verdict) in submissions.TEN.items()
    }
    lines = {row["learner"]: row["line"] for row in rows}
    assert lines["hal"] == "line 2: while True:"
    assert lines["emil"] == "line 5: chunks[(rank - k) % p] += recv((rank - 1) % p)"
    said = capsys.readouterr().out
    assert "ada   1 of 1\n" in said
    assert "Look yourself at fay, jan: what is there was not judged, or is not their own." in said
    assert "The questions were those of --seed 5." in said


def test_a_judge_that_is_killed_costs_one_submission(tmp_path, monkeypatch):
    """As when the machine runs out of memory. The next submission gets a judge of its own."""
    good, bad = tmp_path / "good.ipynb", tmp_path / "bad.ipynb"
    good.write_text(json.dumps(submissions.notebook("02", submissions.SOLVED["star"])))
    bad.write_text("{}")
    order = batch._Judge.marks

    def marks_of(self, about):
        if about["path"] == str(bad):
            self._process.kill()
        return order(self, about)

    monkeypatch.setattr(batch._Judge, "marks", marks_of)
    found = batch.grade([str(bad), str(good)], ROOT / "notebooks", 3, jobs=1)
    assert [mark.verdict for mark in found[str(bad)]] == ["KILLED"]
    assert [mark.verdict for mark in found[str(good)]] == ["PASSED"]


def test_an_interrupt_ends_all_judges(tmp_path, monkeypatch):
    path = tmp_path / "it.ipynb"
    path.write_text(json.dumps(submissions.notebook("03", submissions.LOOP)))
    judges, begun = [], threading.Event()
    order = batch._Judge.marks

    def marks_of(self, about):
        judges.append(self)
        begun.set()
        yield from order(self, about)

    def interrupted(self, seconds=None):
        begun.wait()
        raise KeyboardInterrupt

    monkeypatch.setattr(batch._Judge, "marks", marks_of)
    others = set(threading.enumerate())
    with monkeypatch.context() as patched:
        patched.setattr(batch.threading.Thread, "join", interrupted)
        with pytest.raises(batch.Stopped) as stopped:
            batch.grade([str(path), str(tmp_path / "next.ipynb")], ROOT / "notebooks", 3, jobs=1)
    assert stopped.value.graded == {}
    assert judges[0]._process.wait(30) != 0  # a loop would have kept it for seconds
    for thread in set(threading.enumerate()) - others:
        thread.join(30)
    assert len(judges) == 1  # nobody went on with the next one


def test_what_was_graded_before_ctrl_c_is_kept_beside_a_whole_table(tmp_path, monkeypatch, capsys):
    names = [str(tmp_path / f"{name}.ipynb") for name in ("ann", "ben")]
    for name in names:
        (tmp_path / name).write_text(json.dumps(submissions.notebook("02", submissions.SOLVED["star"])))
    table = tmp_path / "grades.csv"
    table.write_text("the whole one\n")

    def stopped(files, *_):
        raise batch.Stopped({files[0]: (judge.Mark("star", "02_star", 1.0, "PASSED", ""),)})

    monkeypatch.setattr(batch, "grade", stopped)
    assert __main__.main(["grade", *names, "--csv", str(table), "--seed", "3"]) == 130
    kept = tmp_path / "grades-partial.csv"
    assert f"Stopped: 1 of 2 files not graded; the others are in {kept}." in capsys.readouterr().err
    assert table.read_text() == "the whole one\n"
    with kept.open(newline="", encoding="utf-8-sig") as file:
        _, row = csv.reader(file)
    assert row[0] == "ann" and row[3:7] == ["star", "1", "1", "PASSED"]
    monkeypatch.setattr(batch, "grade", lambda *_: (_ for _ in ()).throw(batch.Stopped({})))
    assert __main__.main(["grade", *names]) == 130
    assert "Stopped: 2 of 2 files not graded." in capsys.readouterr().err


@linux
@pytest.mark.parametrize("limit", ["PATIENCE", "ALL"])
def test_a_judge_that_says_nothing_is_given_up(limit, tmp_path, monkeypatch):
    path = tmp_path / "it.ipynb"
    path.write_text(json.dumps(submissions.notebook("02", submissions.SOLVED["star"])))
    order = batch._Judge.marks

    def marks_of(self, about):
        os.kill(self._process.pid, signal.SIGSTOP)  # from here on it cannot answer
        return order(self, about)

    monkeypatch.setattr(batch, limit, 0.0)
    monkeypatch.setattr(batch._Judge, "marks", marks_of)
    (mark,) = batch.grade([str(path)], ROOT / "notebooks", 3, jobs=1)[str(path)]
    assert (mark.verdict, mark.text) == ("TOO_LONG", "no answer within 0 s")


@pytest.mark.parametrize(
    ("arguments", "says"),
    [
        (["none.ipynb"], "there is nothing to grade in none.ipynb"),
        ([__file__, "--due", "soon"], "--due 'soon' is no time"),
        ([__file__, "--lesson", "99"], "no lesson is called '99'"),
        ([__file__, "--csv", __file__], "would be written over"),
        ([__file__, "--late", "-3"], "--late=-3.0 is not a valid number of percent"),
        ([__file__, "--out-of", "10"], "--out-of needs to know what was set"),
        ([__file__, "--lesson", "04", "--out-of", "-5"], "--out-of=-5.0 is not a valid number of points"),
        ([__file__, "--jobs", "0"], "--jobs=0 is out of range"),
    ],
)
def test_the_command_says_what_it_cannot_use(arguments, says, capsys):
    assert __main__.main(["grade", *arguments]) == 1
    assert says in capsys.readouterr().err


def test_a_machine_that_cannot_start_a_judge_is_to_blame(monkeypatch):
    monkeypatch.setattr(batch, "START", 0.0)
    (mark,) = batch.grade(["it.ipynb"], ROOT / "notebooks", 3, jobs=1)["it.ipynb"]
    assert (mark.verdict, mark.text) == ("NOT_JUDGED", "no judge could be started: run `ringlab doctor`")


@pytest.mark.parametrize(
    ("error", "verdict", "says"),
    [
        (NoResource("no memory"), "NOT_JUDGED", "NO_RESOURCE: no memory"),
        (BadInput("it weighs 17 MiB"), "BAD_INPUT", "it weighs 17 MiB"),
        (TypeError("odd"), "NOT_JUDGED", "the check itself failed: TypeError: odd"),
    ],
)
def test_what_keeps_a_check_from_judging_is_told(error, verdict, says, tmp_path, monkeypatch):
    def fails(*_):
        raise error

    monkeypatch.setattr(judge, "_checked", fails)
    (mark,) = marks(tmp_path, "02", submissions.SOLVED["star"])
    assert (mark.share, mark.verdict, mark.text) == (0, verdict, says)


def test_where_code_cannot_be_locked_the_teacher_is_told(tmp_path, monkeypatch, capsys):
    monkeypatch.setenv("RINGLAB_PROGRESS", "off")
    monkeypatch.setattr(lockdown, "works", lambda: False)
    path = tmp_path / "it.ipynb"
    path.write_text("{")
    assert __main__.main(["grade", str(path)]) == 0
    assert capsys.readouterr().err == (
        "Note: this system cannot lock up learners' code. Grade on Linux, or in WSL, what you would not run yourself.\n"
    )
