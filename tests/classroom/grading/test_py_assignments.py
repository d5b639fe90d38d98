"""The assignments for mpi4py and PyTorch: each requirement has a hand-in that breaks it, and is quoted for it."""

import ast
import re
import shutil
from pathlib import Path

import nbformat
import pytest
from bank.handed_in import rows
from test_homework import needs

from ringlab import __main__
from ringlab.classroom.grading import checks, worker
from ringlab.classroom.grading._details import requirement_of
from ringlab.classroom.grading.assignment import Assignment
from ringlab.classroom.lessons import exercise_finder
from ringlab.classroom.lessons.copies import ROOT

pytestmark = pytest.mark.slow
ASSIGNMENTS = ROOT / "assignments"
MPI = """\
import numpy as np
from mpi4py import MPI
KEPT = {}
def ring_allreduce(values, c):
    p, r = c.Get_size(), c.Get_rank()
    out = values.copy()
    parts = np.array_split(out, p)
    for k in range(2 * p - 2):
        into = parts[(r - k - 1) % p]
        got = c.sendrecv(parts[(r - k) % p], (r + 1) % p, source=(r - 1) % p)
        into[:] = into + got if k < p - 1 else got
    return out
"""
TORCH = """\
import torch, torch.distributed as dist
def swap(part, to, like, source):
    got = torch.empty_like(like)
    work = dist.isend(part, to); dist.recv(got, source); work.wait()
    return got
def ring_allreduce(t):
    p, r = dist.group.WORLD.size(), dist.group.WORLD.rank()
    out = t.flatten().clone()
    parts = out.tensor_split(p)
    for k in range(2 * p - 2):
        into = parts[(r - k - 1) % p]
        got = swap(parts[(r - k) % p], (r + 1) % p, into, (r - 1) % p)
        into[:] = into + got if k < p - 1 else got
    t.copy_(out.view_as(t))
def average_gradients(model):
    for one in model.parameters():
        ring_allreduce(one.grad)
        one.grad /= dist.get_world_size()
"""
# These send as little as the ring, but straight to the owner of each chunk.
DIRECT = """\
    for k in range(1, p):
        parts[r][:] += swap(parts[(r + k) % p], (r + k) % p, parts[r], (r - k) % p)
    for k in range(1, p):
        parts[(r - k) % p][:] = swap(parts[r], (r + k) % p, parts[(r - k) % p], (r - k) % p)
    for k in ():
"""
MPI_SWAP = "    swap = lambda part, to, like, source: c.sendrecv(part, to, source=source)\n"
LOOP = "    for k in range(2 * p - 2):\n"
EXCHANGE = "got = c.sendrecv(parts[(r - k) % p], (r + 1) % p, source=(r - 1) % p)"
SMALL_BUFFER = "q = c.irecv(2**20, (r - 1) % p); c.send(parts[(r - k) % p], (r + 1) % p); got = q.wait()"
# The requirement that is broken, the edit that breaks it, and the most that such a hand-in may earn.
BROKEN = {
    "mpi4py": [
        (1, EXCHANGE, "c.send(parts[(r - k) % p], (r + 1) % p); got = c.recv(source=(r - 1) % p)", 1 / 2),
        (2, "return out", "return out.reshape(1, -1)", 2 / 3),
        (3, "return out", "values[:] = 0\n    return out", 2 / 3),
        (4, "return out", "return c.bcast(out)", 0),
        (5, "np.array_split", "np.split", 2 / 3),
        (6, EXCHANGE, SMALL_BUFFER, 2 / 3),
        (7, "k < p - 1", "k < 3", 2 / 3),
        (8, "out = values.copy()", "out = KEPT.setdefault(values.size, values.copy()); out[:] = values", 2 / 3),
        (9, "range(2 * p - 2)", "range(2 * p - 1)", 0.75),
        (10, LOOP, MPI_SWAP + DIRECT, 0.75),
    ],
    "pytorch": [
        (1, "into + got if", "got if", 1 / 2),
        (2, "t.copy_(out.view_as(t))", "return out.view_as(t)", 2 / 3),
        (3, "t.copy_(out.view_as(t))", "dist.broadcast(out, 0)", 0),
        (4, "out.tensor_split(p)", "out.chunk(p)", 2 / 3),
        (5, "out.view_as(t)", "out", 2 / 3),
        (6, "k < p - 1", "k < 3", 2 / 3),
        (7, "range(2 * p - 2)", "range(2 * p - 1)", 0.75),
        (8, LOOP, DIRECT, 0.75),
        (9, "/= dist.get_world_size()", "/= 4", 0),
        (10, "one.grad /=", "one.data += 1; one.grad /=", 0),
        (11, "ring_allreduce(one.grad)", "dist.all_reduce(one.grad)", 0),
    ],
}
RIGHT = {"mpi4py": MPI, "pytorch": TORCH}
STARTERS = {"mpi4py": "ring.py", "pytorch": "train.py"}
BOTH = ["mpi4py", pytest.param("pytorch", marks=needs("torch"))]
IN_CI = {("mpi4py", 3), ("mpi4py", 4), ("pytorch", 5)}


def statement(name):
    text = (ASSIGNMENTS / name / "statement.md").read_text(encoding="utf-8")
    return {int(number): sentence for number, sentence in re.findall(r"(?m)^(\d+)\. (.+)", text)}


def marks_of(folder, name, source, **assigned):
    path = folder / STARTERS[name]
    path.write_text(source, encoding="utf-8")
    masters = exercise_finder.lessons(ASSIGNMENTS / name / "master.ipynb")
    return list(worker.judge(path, masters, assignment=Assignment(**assigned)))


def broken():
    for name, cases in BROKEN.items():
        for case in cases:
            marks = [needs("torch")] if name == "pytorch" else []
            marks += [] if (name, case[0]) in IN_CI else [pytest.mark.night]
            yield pytest.param(name, *case, id=f"{name} {case[0]}", marks=marks)


@pytest.mark.parametrize("name", RIGHT)
def test_the_assertions_are_the_sentences_of_the_statement(name):
    master = exercise_finder.lesson(ASSIGNMENTS / name / "master.ipynb")
    nodes = [node for exercise in master.exercises for node in ast.walk(ast.parse(exercise.program))]
    messages = {requirement_of(node) for node in nodes if isinstance(node, ast.Assert)}
    assert messages == set(statement(name).values()) == master.requirements
    assert [case[0] for case in BROKEN[name]] == list(statement(name))
    assert all(exercise_finder.is_stub(ast.parse(exercise.stub).body[0]) for exercise in master.exercises)
    assert not master.unused
    assert not any(checks.unstated(exercise, master) for exercise in master.exercises)


def test_a_reworded_requirement_is_named_to_the_teacher(tmp_path):
    folder = shutil.copytree(ASSIGNMENTS / "mpi4py", tmp_path / "course")
    text = (folder / "statement.md").read_text(encoding="utf-8")
    (folder / "statement.md").write_text(text.replace("any n from 1 up", "any n >= 1"), encoding="utf-8")
    master = exercise_finder.lesson(folder / "master.ipynb")
    assert checks.unstated(master.exercises[0], master) == [statement("mpi4py")[5]]


@pytest.mark.parametrize("name", BOTH)
def test_a_right_answer_passes_and_the_starter_is_not_written(tmp_path, name):
    assert {mark.verdict for mark in marks_of(tmp_path, name, RIGHT[name])} == {"PASSED"}
    starter = (ASSIGNMENTS / name / STARTERS[name]).read_text(encoding="utf-8")
    assert {(mark.verdict, mark.share) for mark in marks_of(tmp_path, name, starter)} == {("NOT_WRITTEN", 0)}


@pytest.mark.parametrize(("name", "number", "old", "new", "most"), list(broken()))
def test_a_failure_quotes_the_requirement_to_the_student(tmp_path, name, number, old, new, most):
    assert old in RIGHT[name]
    marks = marks_of(tmp_path, name, RIGHT[name].replace(old, new))
    failed = next(mark for mark in marks if mark.verdict != "PASSED")
    assert [key for key, sentence in statement(name).items() if sentence in failed.text] == [number], failed
    assert failed.share <= most and not failed.ungraded and not failed.hidden
    assert failed.verdict != "KILLED"  # an error of PyTorch's own must not crash a simulated rank
    assert not failed.line or failed.line.partition(": ")[2] in RIGHT[name].replace(old, new)


def when(condition, action):
    """The right ring for mpi4py, with one more step at its start."""
    return MPI.replace("    out =", f"    if {condition}: {action}\n    out =")


SEND_FIRST = "c.send(0, (r + 1) % p); c.recv(source=(r - 1) % p)"
STAR = "return sum([values] + [c.sendrecv(values, (r + k) % p, source=(r - k) % p) for k in range(1, p)])"
WHOLE = "return sum([got := values] + [got := c.sendrecv(got, (r + 1) % p, source=(r - 1) % p) for _ in range(1, p)])"


@pytest.mark.parametrize(
    ("source", "number", "share", "facts"),
    [
        (when("len(values) < p", "return c.allreduce(values)"), 4, 0, ["1 element", "Comm.allreduce"]),
        (when("len(values) > 10**5", "return c.allreduce(values)"), 4, 0, ["1000000 elements", "Comm.allreduce"]),
        (when("len(values) < p", SEND_FIRST), 5, 2 / 3, ["1 element", "deadlock", "line 6)"]),
        (when("len(values) > 10**5", SEND_FIRST), 6, 2 / 3, ["1000000 elements", "deadlock"]),
        (when("len(values) > 10**5", "1 / 0"), 6, 2 / 3, ["ring_allreduce raised ZeroDivisionError"]),
        (when("len(values) > 10**5", "return values + 1"), 6, 2 / 3, ["ring_allreduce gives", "in element 0"]),
        (when("len(values) % 2**13 == 1 < len(values)", SEND_FIRST), 5, 2 / 3, ["131073 elements"]),
        pytest.param(when("True", "p = 4"), 7, 2 / 3, [], marks=pytest.mark.night),
        pytest.param(when("len(values) % p", WHOLE), 9, 0.75, ["1003"], marks=pytest.mark.night),
        pytest.param(when("len(values) < p", STAR), 10, 0.75, ["n = 1,"], marks=pytest.mark.night),
    ],
    ids=range(10),
)
def test_a_fault_at_one_length_is_found_and_described(tmp_path, source, number, share, facts):
    (mark,) = marks_of(tmp_path, "mpi4py", source)
    assert statement("mpi4py")[number] in mark.text and mark.share == pytest.approx(share), mark
    assert all(fact in mark.text for fact in facts) and not re.search(r"check_|only_the_sum|cell", mark.text), mark


def test_an_unsupported_call_at_one_length_is_left_for_review(tmp_path):
    (mark,) = marks_of(tmp_path, "mpi4py", when("len(values) > 10**5", "c.Bsend(values, r)"))
    assert mark.verdict == "LOOK" and "Bsend" in mark.text


@pytest.mark.night
@pytest.mark.parametrize("name", BOTH)
def test_a_ring_that_receives_from_any_source_passes(tmp_path, name):
    source = (
        RIGHT[name]
        .replace(", source=(r - 1) % p", "")
        .replace("dist.recv(got, source)", "dist.recv(got, None if len(got) else source)")
    )
    assert {mark.verdict for mark in marks_of(tmp_path, name, source)} == {"PASSED"}


def test_a_module_that_was_not_handed_in_is_called_missing(tmp_path):
    source = "from my_helpers import go\ndef ring_allreduce(x, comm):\n    return go(x, comm)"
    (mark,) = marks_of(tmp_path, "mpi4py", source)
    assert mark.verdict == "LOOK" and "my_helpers, which is missing" in mark.text


CHECK_SIZES = "dist.send(one.grad, (dist.get_rank() + 1) % 2); dist.recv(one.grad.clone(), (dist.get_rank() + 1) % 2)"
THREADED = "pool = ThreadPoolExecutor(); f = pool.submit(dist.send, part, to); dist.recv(got, source); f.result()"


@needs("torch")
@pytest.mark.parametrize(
    ("step", "verdict", "fact"),
    [
        ("if one.numel() == 1: continue", "WRONG", "of shape (1,)"),
        ("if any(one is part.scale for part in list(model.modules())[1:2]): continue", "WRONG", "0.scale"),
        ("if one.numel() > 10**5: dist.all_reduce(one.grad)", "WRONG", "torch.distributed.all_reduce"),
        (f"if dist.get_rank() < 2: {CHECK_SIZES}", "DEADLOCK", "waits in its send"),
    ],
)
def test_average_gradients_is_tried_on_its_hardest_inputs(tmp_path, step, verdict, fact):
    source = TORCH.replace("        ring_allreduce(one", f"        {step}\n        ring_allreduce(one")
    (mark,) = marks_of(tmp_path, "pytorch", source, weights={"average_gradients": 1})
    assert (mark.verdict, mark.share) == (verdict, 0) and fact in mark.text, mark


@needs("torch")
def test_a_send_from_a_thread_is_left_for_review(tmp_path):
    source = TORCH.replace("work = dist.isend(part, to); dist.recv(got, source); work.wait()", THREADED)
    source = f"from concurrent.futures import ThreadPoolExecutor\n{source}"
    marks = marks_of(tmp_path, "pytorch", source, allow=["concurrent.futures"])
    assert [mark.verdict for mark in marks] == ["LOOK", "LOOK"] and "thread" in marks[0].text


@pytest.mark.parametrize("ending", ["return out", "return None"])
def test_a_right_sum_in_the_wrong_place_keeps_two_thirds(tmp_path, ending):
    source = MPI.replace("values.copy()", "values").replace("return out", ending)
    (mark,) = marks_of(tmp_path, "mpi4py", source)
    assert mark.share == pytest.approx(2 / 3) and statement("mpi4py")[2] in mark.text


def test_the_manuals_added_requirement_costs_the_share_that_it_names(tmp_path):
    page = (ROOT / "docs" / "adapting.md").read_text(encoding="utf-8")
    cell = next(block for block in re.findall(r"```python\n(.*?)```", page, re.DOTALL) if "check_calls" in block)
    folder = shutil.copytree(ASSIGNMENTS / "mpi4py", tmp_path / "course")
    master = nbformat.read(folder / "master.ipynb", 4)
    master.cells.append(nbformat.v4.new_code_cell(cell))
    nbformat.write(master, folder / "master.ipynb")
    shares = []
    for source in (MPI, MPI.replace("    out =", "    assert p > 1\n    out =")):
        (folder / "ring.py").write_text(source, encoding="utf-8")
        shares += [mark.share for mark in worker.judge(folder / "ring.py", exercise_finder.lessons(folder))]
    assert shares == [1, 0.9]


def test_a_download_with_helper_modules_and_reports_is_graded_in_one_command(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    shutil.copytree(ASSIGNMENTS / "mpi4py", "course")
    prefix = "in/{}_assignsubmission_file_{}"
    files = {
        prefix.format("Ada_1", "ring.py"): "from mine import *\ndef ring_allreduce(x, comm):\n    return go(x, comm)",
        prefix.format("Ada_1", "mine.py"): MPI.replace("ring_allreduce", "go"),
        prefix.format("Ada_1", "report.pdf"): "%PDF-1.4",
        prefix.format("Bob_2", "ring.py"): "from mine import go\ndef ring_allreduce(x, comm):\n    return go(x, comm)",
    }
    Path("in").mkdir()
    for name, text in files.items():
        Path(name).write_text(text, encoding="utf-8")
    assert __main__.main(["grade", "in", "--masters", "course/master.ipynb", "--csv", "grades.csv"]) == 0
    assert {row["learner"]: row["total"] for row in rows("grades.csv")} == {"Ada": "1", "Bob": ""}
    printed = capsys.readouterr().out
    assert "1 .pdf, 1 .py" in printed and "SKIPPED" not in printed and "NO_LESSON" not in printed
