"""A result of the wrong form is reported as that, and the table of a failed homework check shows the wrong round."""

import re
import runpy

import pytest
from sweeps import one_in
from test_homework import needs

import ringlab as rl

HEADS = {
    "plain": "def f(chunks, me, send, recv):\n    n, parts = len(chunks), list(chunks)",
    "mpi4py": "def f(send, recv, comm):\n    me, n = comm.rank, comm.size\n    parts = np.array_split(send.copy(), n)",
    "torch": "def f(tensor, me, world_size):\n    n, parts = world_size, list(tensor.clone().tensor_split(world_size))",
}
EXCHANGES = {
    "plain": "send(out, (me + 1) % n); got = recv((me - 1) % n)",
    "mpi4py": "got = comm.sendrecv(out, dest=(me + 1) % n, source=(me - 1) % n)",
    "torch": "got = out.clone(); w = dist.isend(out, (me + 1) % n); dist.recv(got, (me - 1) % n); w.wait()",
}
IN_TURNS = """if me % 2: got = comm.recv(source=(me - 1) % n)
        comm.send(out, dest=(me + 1) % n)
        if not me % 2: got = comm.recv(source=(me - 1) % n)"""
RING = """{imports}
{head}
    for i in range(n):
        parts[i] = parts[i] * 1
    for k in {rounds}:
        out, i = parts[(me - k) % n], (me - k - 1) % n
        {exchange}
        parts[i] = parts[i] * (k < n - 1) + got * (2 if k == {wrong_round} else 1)
    {ending}
"""
ROUNDS = {"reduce_scatter": "range(n - 1)", "all_gather": "range(n - 1, 2 * n - 2)"}
LIBRARIES = ["plain", "mpi4py", pytest.param("torch", marks=[needs("torch"), pytest.mark.slow])]
OWN_CHUNK = "return parts[(me + 1) % n]"


@pytest.fixture
def ring(tmp_path):
    def written(library, ending, what="allreduce", wrong_round=None, exchange=None):
        source = RING.format(
            imports="import torch.distributed as dist" if library == "torch" else "import numpy as np",
            head=HEADS[library],
            rounds=ROUNDS.get(what, "range(2 * n - 2)"),
            exchange=exchange or EXCHANGES[library],
            wrong_round=wrong_round,
            ending=ending,
        )
        (tmp_path / "answer.py").write_text(source)
        function = runpy.run_path(str(tmp_path / "answer.py"))["f"]
        if library == "plain":
            return function
        return getattr(rl.interop, f"from_{library}")(function, divisible=True)

    return written


@pytest.mark.parametrize("what", ["allreduce", "mean", "reduce_scatter", "all_gather"])
@pytest.mark.parametrize("library", LIBRARIES)
def test_a_rank_that_returns_only_its_chunk_is_told_to_return_all(ring, library, what):
    verdict = rl.check(ring(library, OWN_CHUNK, what), ranks=4, what=what, wire="virtual")
    assert (verdict.verdict, verdict.rank) == ("WRONG_RESULT", 0)
    assert "all the chunks" in verdict.lines[0] and "raised" not in str(verdict)
    assert re.search(r"Your result on rank 0: `\[(\d+), \1\]`", str(verdict))  # 2 of the case's 8 elements


@pytest.mark.parametrize("ending", ["return parts", "return me, parts[0]", "recv = tensor = parts[0]"])
@pytest.mark.parametrize("library", LIBRARIES[1:])
def test_homework_that_hands_over_no_array_keeps_the_credit_for_its_messages(ring, library, ending):
    verdict = rl.check(ring(library, ending), ranks=4, wire="virtual")
    assert verdict.verdict == "WRONG_RESULT" and "wrong length" not in str(verdict)
    assert ("all zeros" if library == "mpi4py" else "its own input") in verdict.lines[0]
    assert verdict.milestones.adding == (12, 12)


@pytest.mark.parametrize("exchange", [None, IN_TURNS], ids=["sendrecv", "in turns"])
def test_a_result_that_equals_the_input_is_blamed_on_no_round_or_line(ring, exchange):
    verdict = rl.check(ring("mpi4py", "recv[:] = send", exchange=exchange), ranks=4, wire="virtual")
    assert "round" not in verdict.lines[0] and "its own input" in verdict.lines[0]
    where, what, _ = verdict.to_dict()["hints"]
    assert not re.search(r"round|Line", where) and "overwrote" not in what


def test_a_run_reports_a_result_of_another_length_as_for_any_algorithm(ring):
    runs = [rl.run(ring(library, OWN_CHUNK), ranks=4, size=8, wire="virtual") for library in ("plain", "mpi4py")]
    assert str(runs[0].verdict) == str(runs[1].verdict) and runs[1].verdict is not None


@pytest.mark.parametrize("wrong_round", one_in(3, [0, 4, 7, 9]))
@pytest.mark.parametrize("exchange", [None, IN_TURNS], ids=["sendrecv", "in turns"])
def test_the_table_shows_the_wrong_round_and_its_line_in_a_long_function(ring, exchange, wrong_round):
    ending = "unused = 0\n    " * 30 + "recv[:] = np.concatenate(parts)"
    report = str(rl.check(ring("mpi4py", ending, wrong_round=wrong_round, exchange=exchange), ranks=6, wire="virtual"))
    assert re.search(rf"round {wrong_round}\b", report.splitlines()[0])
    assert re.search(rf"^  round {wrong_round}: .*k = {wrong_round};.* is now ", report, re.MULTILINE)
