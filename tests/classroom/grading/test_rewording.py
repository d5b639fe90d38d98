"""Errors are read by their fields, so rewording them cannot change a mark."""

import ast
import json
import os
import re
import shutil
import subprocess
import sys
import threading
from pathlib import Path

import pytest
from bank.handed_in import SETUP, save
from bank.masters import MASTERS

import ringlab as rl

ROOT = Path(rl.__file__).parent
# The files whose sentences are the messages of errors. Elsewhere, those in `raise` statements are reworded.
MESSAGES = (
    "supervision/reports.py",
    "worker/failures.py",
    "wires/wait_for_graph.py",
    "cargo.py",
    "pool.py",
    "codec.py",
)
STARTS_RANKS = ["assert f(3) == getattr(rl, 'launch')(lambda comm: 6, 1)[0]"]
CASES = {name: MASTERS[name] for name in ("generator as argument", "wrapped recursion")}
CASES["starts ranks"] = ("", STARTS_RANKS, "def f(x): return 2 * x", "def f(x): return x * x")
CASES["hangs or raises"] = (
    "",
    ["assert rl.check(f, ranks=2)"],
    "def f(chunks, rank, send, recv):\n    return recv(1 - rank)",
    "def f(chunks, rank, send, recv):\n    send(chunks[0], 7)",
)
GRADE = """
import json, sys
import ringlab
from ringlab.classroom.grading import worker
from ringlab.classroom.lessons import exercise_finder
pairs = zip(sys.argv[1::2], sys.argv[2::2])
marks = [mark for master, answer in pairs for mark in worker.judge(answer, exercise_finder.lessons(master))]
print(json.dumps([[mark.share, mark.verdict, mark.ungraded, mark.text] for mark in marks]))
"""


def reword(file):
    """Join the words of a file's messages with "~"."""
    tree = ast.parse(file.read_text(encoding="utf-8"))
    places = [tree] if file.as_posix().endswith(MESSAGES) else [one for one in ast.walk(tree) if type(one) is ast.Raise]
    for node in (node for place in places for node in ast.walk(place)):
        if isinstance(node, ast.Constant) and isinstance(node.value, str):
            node.value = re.sub(r"(?<=[a-z]) (?=[a-z])", "~", node.value)
    if places:
        file.write_text(ast.unparse(tree), encoding="utf-8")


def marks_by(package, files):
    environment = os.environ | {"PYTHONPATH": str(package.parent)}
    command = [sys.executable, "-c", GRADE, *map(str, files)]
    done = subprocess.run(command, cwd=package.parent, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout.splitlines()[-1])


@pytest.mark.slow
def test_a_copy_with_other_messages_gives_the_same_marks(tmp_path):
    files = []
    for number, (setup, tests, *answers) in enumerate(CASES.values()):
        stub = "def f(*args):\n    raise NotImplementedError"
        master = save(tmp_path / f"master{number}.ipynb", SETUP, setup, stub, *tests)
        for letter, answer in zip("ab", answers):
            files += [master, save(tmp_path / f"{letter}{number}.ipynb", SETUP, setup, answer)]
    copy = shutil.copytree(ROOT, tmp_path / "copy" / "ringlab", ignore=shutil.ignore_patterns("__pycache__"))
    for file in copy.rglob("*.py"):
        reword(file)
    before, after = marks_by(ROOT, files), marks_by(copy, files)
    assert [mark[:3] for mark in after] == [mark[:3] for mark in before]
    assert {mark[1] for mark in before} >= {"LOOK", "PASSED", "WRONG", "DEADLOCK", "EXCEPTION"}
    assert "~" in after[0][3] and "~" in after[2][3], after  # the copy was used, also on the ranks


def starts_ranks(comm):
    rl.launch(print, 1)


def calls_helper(comm):
    return starts_ranks(comm)


@pytest.mark.parametrize("wire", ["pipe", "virtual"])
@pytest.mark.parametrize(
    ("program", "reason"),
    [
        (starts_ranks, "nested_ranks"),
        (lambda comm: comm.send(1, 7), "no_such_rank"),
        (lambda comm: comm.send(0, [1, 2]), "not_a_rank"),
        (lambda comm: comm.send(print, 0), "not_plain"),
        (lambda comm: int("ranks cannot start ranks"), None),
    ],
)
def test_the_reason_of_an_error_survives_the_trip_from_a_rank(program, reason, wire):
    with pytest.raises(rl.RankException) as caught:
        rl.launch(program, 1, wire)
    assert caught.value.reason == reason


def test_what_cannot_be_sent_has_a_reason():
    with pytest.raises(rl.BadInput) as caught:
        rl.launch(lambda comm, lock: None, 1, args=(threading.Lock(),))
    assert caught.value.reason == "unsendable"


def test_an_error_has_the_users_frames():
    with pytest.raises(rl.RankException) as caught:
        rl.launch(calls_helper, 1)
    functions = (calls_helper, starts_ranks)
    assert caught.value.frames == tuple((__file__, f.__code__.co_firstlineno + 1, f.__name__) for f in functions)
