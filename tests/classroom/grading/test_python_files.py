"""The grader loads a `.py` file as `ringlab check` does, and gives it no more access than before."""

from types import SimpleNamespace

import pytest
from bank.handed_in import SETUP, rows, save

from ringlab import __main__
from ringlab.classroom.grading import worker
from ringlab.classroom.lessons import exercise_finder
from ringlab.classroom.parsing import submission

pytestmark = pytest.mark.slow
STUB = "def ring(data, comm):\n    return None"
CHECK = 'assert rl.check(rl.interop.from_mpi4py({}), ranks=3, wire="virtual")'
PROGRAM = """\
import numpy as np
{top}
def ring(data, comm):
    {inside}
    total = data.copy()
    for _ in range(comm.size - 1):
        data = comm.sendrecv(data, ({me} + 1) % comm.size, source=(comm.rank - 1) % comm.size)
        total += data
    return total
"""
OPTIONS = "import argparse\np = argparse.ArgumentParser({})\np.add_argument('-n', default=0)\nargs = p.parse_args({})"
HELPER = "import os\nimport sys as s\nimport ringlab as r\nos.makedirs('plots')\nME = int(os.environ['PMI_RANK'])\n"
HELPER += "def save():\n    open('times.csv', 'w')\n"


@pytest.fixture
def graded(tmp_path):
    def mark(top="", inside="pass", me="comm.rank", test=None):
        master = save(tmp_path / "master.ipynb", SETUP, STUB, test or CHECK.format("ring"))
        (tmp_path / "ring.py").write_text(PROGRAM.format(top=top, inside=inside, me=me), encoding="utf-8")
        (tmp_path / "mine.py").write_text(HELPER, encoding="utf-8")
        neighbours = {"mine": str(tmp_path / "mine.py")}
        (found,) = worker.judge(tmp_path / "ring.py", exercise_finder.lessons(master), neighbours=neighbours)
        return found

    return mark


@pytest.mark.parametrize(
    ("top", "inside", "me"),
    [
        (OPTIONS.format("", ""), "pass", "comm.rank + args.n"),
        ("import os\nME = int(os.getenv('OMPI_COMM_WORLD_RANK'))", "pass", "ME"),
        ("import mine", "pass", "mine.ME"),
        ("DEBUG = False", "if DEBUG: open('log', 'w')", "comm.rank"),
    ],
)
def test_what_a_program_needs_to_start_is_no_reason_for_a_review(graded, top, inside, me):
    assert graded(top, inside, me).verdict == "PASSED"


@pytest.mark.parametrize(("inside", "verdict"), [("1 / 0", "EXCEPTION"), ("np.random.rand() + 1 / 0", "LOOK")])
def test_a_missing_module_excuses_a_failure_only_if_it_may_have_set_a_seed(graded, inside, verdict):
    assert graded("import absent_package", inside).verdict == verdict


def test_ranks_are_replaced_between_students_only_if_they_have_served(monkeypatch):
    replaced = []
    worlds = [SimpleNamespace(_group=group, replace=lambda group=group: replaced.append(group)) for group in (None, 1)]
    monkeypatch.setattr(worker, "shared_world", lambda ranks: worlds[0])
    monkeypatch.setattr(worker, "single_world", lambda: worlds[1])
    worker.replace_used_ranks()
    assert replaced == [1]


def test_the_teachers_environment_is_out_of_sight(graded, monkeypatch):
    monkeypatch.setenv("TEACHERS_TOKEN", "secret")
    others = "[name for name in os.environ if 'RANK' not in name and 'SIZE' not in name]"
    assert graded("import os", f"assert {others} == ['CUDA_VISIBLE_DEVICES']").share == 1


@pytest.mark.parametrize(
    ("top", "inside"),
    [
        ("", "try: open('log', 'w')\n    except BaseException: pass"),
        ("import mine", "mine.save()"),
        ("import mine", "mine.s.path"),
        ("from mine import r", "r.ring_allreduce"),
        ("class Holder:\n    import os as o", "Holder.o.getcwd()"),
        (OPTIONS.format("fromfile_prefix_chars='@'", "['@mine.py']"), "args.n"),
    ],
)
def test_what_the_screen_refuses_is_not_reached_by_another_name(graded, top, inside):
    assert graded(top, inside).verdict == "LOOK"


def test_a_race_between_senders_fails_in_the_grader_too(graded):
    star = (
        "if comm.rank:\n        comm.send(data, 0); return comm.recv(source=0)\n"
        "    got = [comm.recv() * (1, 2)[k] for k in range(2)]; total = data + got[0] + got[1] / 2\n"
        "    [comm.send(total, to) for to in (1, 2)]; return total"
    )
    assert graded(inside=star).verdict == "PASSED"
    racy = graded(inside=star.replace("comm.send(data, 0)", "comm.send(data / comm.rank, 0)").replace(" / 2", ""))
    assert racy.verdict == "WRONG_RESULT" and "any source" in racy.text


def test_a_wrapper_beside_the_test_is_no_exercise_and_its_own_message_stays_hidden(graded):
    wrapper = "def wrapped(data, comm):\n    return ring(data, comm)\n" + CHECK.format("wrapped") + ", 'in secret'"
    mark = graded(inside="1 / 0", test=wrapper)
    assert mark.exercise == "ring" and "in secret" in mark.text and mark.hidden
    assert mark.line == "line 4: 1 / 0"


def test_only_checks_with_random_inputs_are_said_to_have_them(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    save(tmp_path / "master.ipynb", "def rounds(p):\n    return None", "assert rounds(4) == 6")
    (tmp_path / "ada.py").write_text("def rounds(p):\n    return 6", encoding="utf-8")
    assert __main__.main(["grade", "ada.py", "--masters", "master.ipynb", "--csv", "grades.csv"]) == 0
    assert rows("grades.csv")[0]["total"] == "1" and "--seed" not in capsys.readouterr().out


@pytest.mark.parametrize(
    ("first_line", "text", "encoding"),
    [
        ("# coding: shift_jis", "結果の表", "shift_jis"),
        ("# coding: cp1250", "pošli přes síť", "cp1250"),
        ("", "größer", "cp1252"),
        ("", "größer", "utf-16"),
        ("# coding: utf-8", "größer", "utf-8-sig"),
    ],
)
def test_a_script_is_read_in_the_encoding_that_it_declares(tmp_path, first_line, text, encoding):
    source = f"{first_line}\nTITLE = '{text}'\n"
    (tmp_path / "ring.py").write_bytes(source.encode(encoding))
    assert submission.read(tmp_path / "ring.py")[0].cells[0].source == source
