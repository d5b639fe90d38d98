"""`rl.check(op=...)`. NumPy's reductions decide what is right, and real Gloo and MPI confirm homework."""

import functools
import os

import numpy as np
import pytest

import ringlab as rl
from ringlab import __main__
from ringlab.classroom.checker import numeric_runs

RANKS = (1, 2, 3)
check = functools.partial(rl.check, ranks=RANKS, wire="virtual")


def ring(chunks, rank, send, recv, combine, steps=(1, 1)):
    p = len(chunks)
    for k in range((p - 1) * steps[0]):
        send(chunks[(rank - k + 1) % p], (rank + 1) % p)
        chunks[(rank - k) % p] = combine(chunks[(rank - k) % p], recv((rank - 1) % p))
    for k in range((p - 1) * steps[1]):
        send(chunks[(rank - k + 2) % p], (rank + 1) % p)
        chunks[(rank - k + 1) % p] = recv((rank - 1) % p)
    return chunks


def ring_of(combine, steps=(1, 1)):
    return functools.partial(ring, combine=combine, steps=steps)


@pytest.mark.parametrize("op", ["sum", "mean", "max", "min"])
def test_a_function_passes_exactly_when_its_run_is_right(op):
    inputs = np.random.default_rng(0).normal(size=(3, 30))
    for function in ("ring", *map(ring_of, (np.add, np.maximum, np.minimum))):
        right = np.allclose(rl.run(function, inputs, op=op, wire="virtual").outputs, getattr(inputs, op)(axis=0))
        assert check(function, op=op, at_most="ring").passed == right


@pytest.mark.parametrize(
    ("combine", "family"),
    [
        (lambda own, other: own, "lost_extreme"),
        (lambda own, other: np.where(abs(own) > abs(other), own, other), "lost_extreme"),
        (lambda own, other: np.maximum(np.maximum(own, other), 0), "other_operation"),
        (lambda own, other: np.maximum(own, other).round(), "other_operation"),
    ],
    ids=["ignores the message", "by magnitude", "starts from zero", "rounds"],
)
def test_a_wrong_maximum_is_explained(combine, family):
    verdict = check(ring_of(combine), op="max")
    assert (verdict.family, verdict.credit) == (family, 0)
    assert "the maximum is" in verdict.lines[0]


def test_a_value_may_enter_a_maximum_twice():
    assert check(ring_of(np.maximum, steps=(2, 0)), op="max")
    assert not check(ring_of(np.add, steps=(2, 0)))


def test_a_reduce_scatter_may_leave_its_minima_on_any_rank():
    assert check(ring_of(np.minimum, steps=(1, 0)), op="min", what="reduce_scatter")
    assert not check(ring_of(np.maximum, steps=(1, 0)), op="min", what="reduce_scatter")


@pytest.mark.parametrize("op", ["max", "min"])
def test_every_rank_decides_every_element_even_with_one_element_per_rank(op):
    cases = list(numeric_runs.extreme_cases(numeric_runs.cases(5, None, "float32", True, True), op))
    winners = np.array([getattr(np, f"arg{op}")(case.buffers, axis=0) for case in cases])
    assert all(set(column) == set(range(5)) for column in winners.T)


@pytest.mark.parametrize(
    "options", [{"op": "prod"}, {"op": "max", "what": "mean"}, {"op": "min", "what": "all_gather"}]
)
def test_an_operation_that_does_not_apply_is_refused(options):
    with pytest.raises(rl.verdicts.BadInput, match="op="):
        rl.check("ring", **options)


def test_a_function_that_divides_is_sent_to_the_other_option():
    verdict = check(lambda chunks, *rest: np.concatenate(rl.ring_allreduce(chunks, *rest)[:]) / len(chunks), op="mean")
    assert 'use what="mean"' in repr(verdict)


HOMEWORK = {
    "mpi4py": """
import numpy as np
from mpi4py import MPI

def allreduce(send, recv, comm, op=MPI.SUM):
    combine = np.maximum if op is MPI.MAX else np.minimum if op == MPI.MIN else np.add
    recv[:] = passed = send
    for _ in range(comm.size - 1):
        outgoing, passed = passed, np.empty_like(send)
        comm.Sendrecv(outgoing, (comm.rank + 1) % comm.size, recvbuf=passed, source=(comm.rank - 1) % comm.size)
        recv[:] = combine(recv, passed)
""",
    "torch": """
import torch
import torch.distributed as dist

def allreduce(tensor, rank, size, op=dist.ReduceOp.SUM):
    combine = torch.maximum if op == dist.ReduceOp.MAX else torch.minimum if op == dist.ReduceOp.MIN else torch.add
    passed = tensor.clone()
    for _ in range(size - 1):
        outgoing, passed = passed, torch.empty_like(tensor)
        request = dist.isend(outgoing, (rank + 1) % size)
        dist.recv(passed, (rank - 1) % size)
        request.wait()
        tensor[:] = combine(tensor, passed)
""",
}


@pytest.mark.slow
@pytest.mark.linux
@pytest.mark.parametrize("library", HOMEWORK)
def test_homework_receives_the_operation(library, tmp_path, monkeypatch, capsys):
    if library == "torch" and not os.environ.get("CI"):
        pytest.importorskip("torch")
    file = tmp_path / "homework.py"
    command = ["check", f"{file}:allreduce", "--adapter", library, "--ranks", "2"]
    file.write_text(HOMEWORK[library].replace(".minimum", ".add"))
    assert __main__.main([*command, "--op", "max", "--scalar-chunks"]) == 0
    assert __main__.main([*command, "--op", "min"]) == 1
    assert "(the sum); the minimum is" in capsys.readouterr().out
    file.write_text(HOMEWORK[library])
    monkeypatch.setenv("RINGLAB_CONFIRM", "on")
    assert __main__.main([*command, "--op", "min"]) == 0
    assert "\nconfirmed on real" in capsys.readouterr().out
