"""A class of kernels at once: who gets something else than the master shows is told, and nothing is left."""

import asyncio
import copy
import signal
import subprocess
import sys

import pytest

from ringlab.__main__ import main
from ringlab.commands.rehearsal import command, memory, students
from ringlab.commands.rehearsal.students import Ran, odd, rehearse
from ringlab.utils import leaked_resources


def cell(source, *outputs, tags=()):
    return {"cell_type": "code", "source": source, "metadata": {"tags": list(tags)}, "outputs": list(outputs)}


def printed(text):
    return {"output_type": "stream", "name": "stdout", "text": text}


def value(text):
    return {"output_type": "execute_result", "data": {"text/plain": text}}


STALL = {"output_type": "error", "ename": "Stall", "evalue": "rank 1 shows no sign of life", "traceback": []}
STALLED = "'error Stall: rank 1 shows no sign of life' instead of "


@pytest.mark.parametrize(
    ("came", "due", "tags", "said"),
    [
        ([printed("a\n"), printed("b\n")], [printed("a\nb\n")], (), None),  # where a stream breaks is chance
        ([value("<f at 0x7f12345678>")], [value(["<f at ", "0x7f99999999>"])], (), None),
        ([printed("1\n")], [printed("2\n")], (), "'1' instead of '2'"),
        ([], [printed("2\n")], (), "'' instead of '2'"),
        ([STALL], [printed("2\n")], (), STALLED + "'2'"),
        ([printed("1.3 ms\n")], [printed("2.4 ms\n")], ("nbval-ignore-output",), None),
        ([STALL], [printed("2.4 ms\n")], ("nbval-ignore-output",), STALLED + "''"),
    ],
)  # fmt: skip
def test_what_is_odd_beside_the_master(came, due, tags, said):
    assert odd(came, cell("", *due, tags=tags)) == said


def test_the_report_names_the_slowest_cells_and_who_was_unlucky():
    cells = [cell("a"), cell("b")]
    ran = [[Ran(1.0, None), Ran(3.0, None)], [Ran(5.0, None), Ran(9.0, "'1' instead of '2'")]]
    assert command.report(cells, ran, 4 * 10**8) == [
        "slowest cells     half were done    all were done",
        "  cell  2                  7.0 s            9.0 s",
        "  cell  1                  2.0 s            3.0 s",
        "memory: 0.4 GB at most, 200 MB for each student",
        "cell 2, student 1: '1' instead of '2'",
        "1 of 4 results were not those of the master",
    ]
    good = command.report(cells, [row[:1] for row in ran], 0)
    assert good[-1] == "everybody got what the master shows, in every cell: no false alarm"


@pytest.mark.slow
def test_two_students_work_apart_and_leave_nothing(tmp_path, monkeypatch):
    monkeypatch.setattr(students, "MARK", "RINGLAB_REHEARSAL_TEST")
    lesson = [
        cell("import os; print(os.path.basename(os.getcwd()))", printed("student-0\n")),
        cell("import ringlab as rl; print(rl.run('ring').messages)", printed("(6, 6, 6, 6)\n")),
        cell("while True: pass"),
    ]
    before = copy.deepcopy(lesson)
    ran = asyncio.run(rehearse(lesson[:2], 2, tmp_path, 60))
    assert [[one.odd for one in row] for row in ran] == [[None, "'student-1' instead of 'student-0'"], [None, None]]
    (tmp_path / "more").mkdir()
    (row,) = asyncio.run(rehearse(lesson[2:], 1, tmp_path / "more", 0.5))
    assert row[0].odd == "no end after 0.5 s"
    assert lesson == before
    assert leaked_resources.wait_for_none("RINGLAB_REHEARSAL_TEST", str(students.os.getpid()), 10) == []


@pytest.mark.slow
@pytest.mark.skipif(sys.platform == "win32", reason="no such signal")
def test_a_closed_terminal_leaves_nothing(tmp_path):
    arguments = [sys.executable, "-u", "-m", "ringlab", "rehearse", "--students", "1"]
    environment = {**students.os.environ, "TMPDIR": str(tmp_path)}
    with subprocess.Popen(arguments, env=environment, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as process:
        while b"cell  1" not in (line := process.stdout.readline()):
            assert line
        process.send_signal(signal.SIGHUP)
        process.stdout.read()
    assert process.returncode == 130
    assert list(tmp_path.iterdir()) == []


@pytest.mark.skipif(sys.platform != "linux", reason="memory is read from /proc")
def test_memory_is_counted():
    grows = "print(flush=True); input(); kept = b'1' * 50_000_000; print(flush=True); input()"
    environment = {**students.os.environ, "RINGLAB_MEMORY_TEST": "this one"}
    streams = dict.fromkeys(("stdin", "stdout"), subprocess.PIPE)
    with (
        subprocess.Popen([sys.executable, "-c", grows], env=environment, text=True, **streams) as process,
        memory.Peak("RINGLAB_MEMORY_TEST", "this one") as peak,
    ):
        process.stdout.readline()
        peak.look()
        before = peak.bytes
        print(file=process.stdin, flush=True)
        process.stdout.readline()
        peak.look()
        print(file=process.stdin, flush=True)
    assert 45_000_000 < peak.bytes - before < 55_000_000
    assert before > 10**6


def test_a_lesson_that_is_not_there_is_told(capsys):
    assert main(["rehearse", "--lesson", "99"]) == 1
    assert "no lesson is called '99'" in capsys.readouterr().err
    assert main(["rehearse", "--students", "0"]) == 1
    assert "--students=0" in capsys.readouterr().err
