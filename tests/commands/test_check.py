"""`ringlab check FILE.py:function`: the same verdicts in a terminal, and the file is executed on ranks only."""

import inspect
import json
import os
from unittest import mock

import pytest

import ringlab as rl
from ringlab.__main__ import main
from ringlab.classroom.file_loader.student_file import LearnerFunction
from ringlab.verdicts import BadInput

LEARNERS = """
import os

from beside import right

os.environ["EXECUTED_HERE"] = "yes"


def my_ring(chunks, rank, send, recv):
    p = len(chunks)
    for t in range(2 * (p - 1)):
        send(chunks[(rank - t) % p], right(rank, p))
        came = recv((rank - 1) % p)
        if t < p - 1:
            chunks[(rank - t - 1) % p] += came
        else:
            chunks[(rank - t - 1) % p] = came
    return chunks


def breaks(chunks, rank, send, recv):
    send(chunks[rank], right(rank, len(chunks)))
    return chunks[len(chunks)]


def stub(chunks, rank, send, recv):
    return chunks


def three(chunks, rank, pair):
    return chunks


def with_option(chunks, rank, send, recv, *, loud=False):
    return my_ring(chunks, rank, send, recv)
"""


@pytest.fixture
def file(tmp_path):
    (tmp_path / "mine.py").write_text(LEARNERS, encoding="utf-8")
    (tmp_path / "beside.py").write_text("def right(rank, p):\n    return (rank + 1) % p\n", encoding="utf-8")
    return str(tmp_path / "mine.py")


def test_a_file_that_checks_itself_needs_no_main_guard(file):
    with open(file, "a", encoding="utf-8") as text:
        text.write("import ringlab as rl\nrl.check(my_ring)\n")
    assert main(["check", f"{file}:my_ring", "--ranks", "2", "--hints", "3"]) == 0


def test_a_right_one_passes_with_exit_code_0(file, capsys):
    assert main(["check", f"{file}:my_ring", "--ranks", "2,4"]) == 0
    assert capsys.readouterr().out.splitlines() == [
        "passed with 2 and 4 ranks: every rank holds the sum",
        "with 4 ranks: 6 rounds, each rank sends 6 messages and 1.5 S, the fewest bytes possible",
    ]


def test_the_file_is_executed_on_ranks_only(file):
    assert main(["check", f"{file}:my_ring", "--ranks", "2"]) == 0
    assert "EXECUTED_HERE" not in os.environ


def test_a_wrong_one_fails_with_exit_code_1_and_its_own_line(file, capsys):
    assert main(["check", f"{file}:breaks", "--ranks", "4"]) == 1
    out = capsys.readouterr().out
    assert "asks for `chunks[4]`, but `chunks` has 4 items" in out
    assert "23      return chunks[len(chunks)]" in out
    assert "hints: add --hints 1, then 2, then 3 to the same command" in out
    assert "take them % p" not in out


def test_hints_come_one_by_one(file, capsys):
    lengths = []
    for count in ("0", "1", "2", "3"):
        main(["check", f"{file}:breaks", "--ranks", "4", "--hints", count])
        lengths.append(len(capsys.readouterr().out.splitlines()))
    assert lengths[1:] == [lengths[0] + 2, lengths[0] + 3, lengths[0] + 4]


def test_a_stub_is_not_written_yet(file, capsys):
    assert main(["check", f"{file}:stub"]) == 1
    assert capsys.readouterr().out == "not written yet: nothing is sent\n"


def test_json_tells_everything(file, capsys):
    assert main(["check", f"{file}:three", "--json"]) == 1
    told = json.loads(capsys.readouterr().out)
    assert (told["passed"], told["verdict"], told["family"]) == (False, "EXCEPTION", "signature")
    assert "three takes (chunks, rank, pair)" in told["text"][0]
    assert main(["check", "ring", "--json", "--ranks", "3", "--at-most", "ring"]) == 0
    assert json.loads(capsys.readouterr().out)["grades"]["3"]["peak_port"] == pytest.approx(4 / 3)


def test_an_option_more_is_no_mistake(file):
    assert main(["check", f"{file}:with_option", "--ranks", "2"]) == 0


def test_our_own_can_be_judged_by_name(capsys):
    assert main(["check", "star", "--at-most", "ring", "--ranks", "4"]) == 1
    assert "rank 0 moves 6 S" in capsys.readouterr().out


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("{file}", "names no function"),
        ("{file}:nobody", "has no function 'nobody'"),
        ("{file}.gone:my_ring", "cannot be read"),
        ("{file}:not a name", "names no function"),
        ("{folder}/broken.py:f", "broken.py, line 1"),
    ],
)
def test_what_names_no_function_is_said_in_a_sentence(file, tmp_path, capsys, text, words):
    (tmp_path / "broken.py").write_text("def f(:\n", encoding="utf-8")
    assert main(["check", text.format(file=file, folder=tmp_path)]) == 1
    error = capsys.readouterr().err
    assert error.startswith("BAD_INPUT")
    assert words in error
    assert "Traceback" not in error


def test_numbers_of_ranks_must_be_numbers(file, capsys):
    assert main(["check", f"{file}:my_ring", "--ranks", "2,four"]) == 1
    assert "not a list of numbers" in capsys.readouterr().err


def test_reading_a_file_executes_nothing(tmp_path):
    path = tmp_path / "harm.py"
    path.write_text("raise SystemExit('executed')\ndef f(chunks, rank, send, recv): return chunks\n", encoding="utf-8")
    function = LearnerFunction.read(str(path), "f")
    assert function.source() == [(2, "def f(chunks, rank, send, recv): return chunks")]
    with pytest.raises(BadInput, match="it has f"):
        LearnerFunction.read(str(path), "g")


def test_a_file_that_raises_when_it_is_read_says_where(tmp_path, capsys):
    path = tmp_path / "harm.py"
    path.write_text("x = 1\ny = x / 0\ndef f(chunks, rank, send, recv): return y\n", encoding="utf-8")
    assert main(["check", f"{path}:f"]) == 1
    out = capsys.readouterr().out
    assert "ZeroDivisionError" in out
    assert "line 2" in out


@pytest.mark.slow
def test_the_timeout_decides_whether_slow_code_passes(file, capsys):
    with open(file, "a", encoding="utf-8") as text:
        text.write("import time\ndef slow(*args):\n    time.sleep(1.5)\n    return my_ring(*args)\n")
    command = ["check", f"{file}:slow", "--ranks", "2", "--json", "--timeout"]
    assert main([*command, "0.3"]) == 1
    assert json.loads(capsys.readouterr().out)["verdict"] == "STALL"
    assert main([*command, "30"]) == 0


def test_the_default_timeout_is_that_of_rl_check():
    with mock.patch("ringlab.commands.check.check") as check:
        assert main(["check", "ring"]) == 0
    assert check.call_args.kwargs["timeout"] == inspect.signature(rl.check).parameters["timeout"].default


@pytest.mark.parametrize("seconds", ["0", "-1", "nan", "inf", "1e+99"])
def test_a_timeout_out_of_range_is_refused(seconds, capsys):
    assert main(["check", "ring", "--timeout", seconds]) == 1
    error = capsys.readouterr().err
    assert "timeout" in error and seconds in error and "positive" in error
