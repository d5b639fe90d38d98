"""What is wrong on a command line is told in a short sentence, before anything is measured."""

import json
import os
import shlex
import subprocess
import sys

import pytest

from ringlab.__main__ import main

FILE = """
import os as module
class Ring:
    pass
value = 5
def ring(chunks, rank, send, recv):
    return chunks
"""


@pytest.fixture
def here(tmp_path, monkeypatch):
    """An empty folder for the command, with a learner's file."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("RINGLAB_LESSONS", str(tmp_path / "lessons"))
    (tmp_path / "mine.py").write_text(FILE, encoding="utf-8")
    return tmp_path


@pytest.mark.parametrize(
    ("line", "says"),
    [
        ("faultstorm --wires foo", "BAD_INPUT: --wires='foo' is not known"),
        ("faultstorm --count -1", "BAD_INPUT: --count=-1 is out of range"),
        ("faultstorm --jobs 0", "BAD_INPUT: --jobs=0 is out of range"),
        ("faultstorm --json no/where", "BAD_INPUT: no/where cannot be written: No such file or directory"),
        ("run --perfetto no/where", "BAD_INPUT: no/where cannot be written: No such file or directory"),
        ("bench --plot .", "BAD_INPUT: . cannot be written: Is a directory"),
        ("bench interaction --json no/where", "BAD_INPUT: no/where cannot be written: No such file or directory"),
        ("fit --plot no/where", "BAD_INPUT: no/where cannot be written: No such file or directory"),
        ("run --json a --perfetto ./a", "BAD_INPUT: --json and --perfetto are the same file, ./a"),
        (
            "run --launcher srun",
            "BAD_INPUT: --launcher does not go with --wire pipe\n  use --wire mpi, or leave it out",
        ),
        ("bench --quick --against none --wires foo", "BAD_INPUT: wire='foo' is not known"),
        ("bench --quick --against none --sizes 1MB,zwei", "BAD_INPUT: size 'zwei'"),
        ("bench --against none --sizes none", "BAD_INPUT: sizes is empty"),
        ("bench --against none --hosts mine.py", "BAD_INPUT: hosts are for the mpi wire only"),
        ("new-copy ../../x", "ringlab: there is no file ../../x"),
        ("check mine.py:Ring", "BAD_INPUT: Ring in {here}/mine.py is a class, not a function\n  it has ring"),
        ("check mine.py:module", "BAD_INPUT: module in {here}/mine.py is a module, not a function\n  it has ring"),
        ("check mine.py:value", "BAD_INPUT: value in {here}/mine.py is a value, not a function\n  it has ring"),
    ],
)
def test_a_slip_is_told_at_once(here, capsys, line, says):
    assert main(line.split()) == 1
    printed = capsys.readouterr()
    assert printed.err.startswith(says.replace("{here}/", f"{here}{os.sep}").format(here=here))
    assert printed.out == ""
    assert {path.name for path in here.iterdir()} <= {"mine.py", "lessons"}, "nothing is left of the check"


def test_a_file_that_is_there_is_kept_until_there_is_something_to_write(here, capsys):
    (here / "old").write_text("precious", encoding="utf-8")
    assert main(["run", "--wire", "virtual", "--round", "99", "--json", "old"]) == 1
    assert (here / "old").read_text(encoding="utf-8") == "precious"


def test_what_is_saved_as_a_dash_has_standard_output_for_itself(here, capsys):
    assert main(["run", "--wire", "virtual", "--json", "-"]) == 0
    printed = capsys.readouterr()
    assert json.loads(printed.out)["algorithm"] == "ring_allreduce"
    assert printed.out.count("\n") == 1
    assert printed.err.endswith("every rank holds the sum\ntrace saved in standard output\n")
    assert {path.name for path in here.iterdir()} == {"mine.py"}


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="a full device")
@pytest.mark.parametrize(
    ("target", "code", "says"),
    [("> /dev/full", 1, "ringlab: [Errno 28] No space left on device\n"), ("| true", 0, ""), (">&-", 0, "")],
)
def test_output_that_nobody_takes_is_no_long_story(target, code, says):
    line = f"{shlex.quote(sys.executable)} -m ringlab run --wire virtual {target}"
    done = subprocess.run(line, shell=True, capture_output=True, text=True, timeout=60)
    assert (done.returncode, done.stderr) == (code, says)


@pytest.mark.slow
def test_a_terminal_without_our_signs_gets_others():
    environment = {**os.environ, "PYTHONIOENCODING": "ascii"}
    command = [sys.executable, "-m", "ringlab", "run", "--wire", "virtual", "--ranks", "2", "--state"]
    done = subprocess.run(command, env=environment, capture_output=True, text=True, timeout=60)
    assert (done.returncode, done.stderr) == (0, "")
    assert ["c0", "0?", "?1"] in map(str.split, done.stdout.splitlines())


def test_ctrl_c_is_one_line(monkeypatch, capsys):
    def interrupted(options):
        raise KeyboardInterrupt

    monkeypatch.setattr("ringlab.commands.doctor.command", interrupted)
    assert main(["doctor"]) == 130
    assert capsys.readouterr().err == "ringlab: stopped\n"


def test_it_knows_its_version(capsys):
    with pytest.raises(SystemExit) as ended:
        main(["--version"])
    assert (ended.value.code, capsys.readouterr().out) == (0, "ringlab 0.25.0\n")
