"""A wrong ring passes once its last hint is followed, and its report names only a round that the run shows."""

import itertools
import re
import runpy

import pytest
from test_homework import needs

import ringlab as rl

HEADS = {
    "plain": "def f(parts, rank, send, recv):\n    p = len(parts)",
    "mpi4py": """import numpy as np
def f(send, recv, comm):
    rank, p = comm.rank, comm.size
    recv[:] = send
    parts = np.array_split(recv, p)""",
    "torch": """import torch.distributed as dist
def f(send, recv):
    rank, p = dist.get_rank(), dist.get_world_size()
    recv[:] = send
    parts = list(recv.tensor_split(p))""",
}
EXCHANGES = {
    "plain": "send(out, to); got = recv(source)",
    "mpi4py": "got = comm.sendrecv(out, to, source=source)",
    "torch": "got = parts[i].clone(); job = dist.isend(out, to); dist.recv(got, source); job.wait()",
}
RING = """{}
    to, source = (rank + 1) % p, (rank - 1) % p
    for k in range(2 * p - 2):
        out, i = parts[(rank - k) % p], (rank - k - 1) % p
        {}
        if k < p - 1:
            parts[i] += got
        else:
            parts[i][:] = got
    return parts
"""
# The wrong code, what the last hint says, and the code that it leads to.
MISTAKES = {
    "copy": ("parts[i][...] = got", "+=", "parts[i] += got"),
    "rebound": ("parts[i] = got", "x[:] = y", "parts[i][:] = got"),
    "leftward": (
        "(rank - 1) % p, (rank + 1) % p",
        "Send to (rank + 1) % p and receive from (rank - 1) % p.",
        "(rank + 1) % p, (rank - 1) % p",
    ),
    "constant": ("+= got + 1", "only the received data", "+= got"),
    "sender": ("got = dist.recv(", "ignore what it returns", "dist.recv("),
    "no input": ("pass", "recv[:] = send", "recv[:] = send"),
}
TORCH = [needs("torch"), pytest.mark.slow]
LIBRARIES = ["mpi4py", pytest.param("torch", marks=TORCH)]


@pytest.fixture
def check(tmp_path):
    numbers = itertools.count()

    def checked(library, *edits, ranks=4):
        source = RING.format(HEADS[library], EXCHANGES[library])
        for old, new in edits:
            assert source.count(old) == 1
            source = source.replace(old, new)
        path = tmp_path / f"answer{next(numbers)}.py"
        path.write_text(source)
        function = runpy.run_path(str(path), run_name="__main__")["f"]
        if library != "plain":
            function = getattr(rl.interop, f"from_{library}")(function)
        return rl.check(function, ranks=ranks, wire="virtual", confirm=False)

    return checked


@pytest.mark.parametrize(
    ("library", "mistake"),
    [
        *(("mpi4py", one) for one in MISTAKES if one != "sender"),
        *(pytest.param("torch", one, marks=TORCH) for one in MISTAKES),
    ],
)
def test_a_ring_passes_after_its_last_hint(check, library, mistake):
    wrong, advice, followed = MISTAKES[mistake]
    assert advice in check(library, (followed, wrong)).to_dict()["hints"][-1]
    assert check(library, (followed, wrong), (wrong, followed)).passed


def test_a_plain_leftward_ring_passes_with_its_neighbours_exchanged(check):
    wrong, _, right = MISTAKES["leftward"]
    assert check("plain", (right, wrong)).to_dict()["hints"][-1] == "Exchange the two neighbours."
    assert check("plain", (right, wrong), ("to, source =", "source, to =")).passed


@pytest.mark.parametrize("ranks", [2, 3, 4])
def test_a_ring_that_never_adds_is_told_to(check, ranks):
    verdict = check("mpi4py", ("parts[i] +=", "parts[i][:] ="), ranks=ranks)
    assert "Accumulate" in verdict.to_dict()["hints"][-1]


@pytest.mark.parametrize(
    ("edits", "is_forgotten"),
    [
        ([("recv[:] = send", "pass"), ("return parts", "return np.concatenate(parts)")], True),
        ([("recv[:] = send", "recv = send.copy()")], False),
        ([("sendrecv(out", "sendrecv(0 * out")], False),
        ([("recv[:] = send", "recv = send.copy()"), ("sendrecv(out", "sendrecv(out.tolist()")], False),
    ],
)
def test_only_a_ring_without_its_input_is_told_to_copy_it(check, edits, is_forgotten):
    assert ("recv[:] = send" in check("mpi4py", *edits).to_dict()["hints"][-1]) == is_forgotten


@pytest.mark.parametrize("ranks", [3, 4])
@pytest.mark.parametrize("mistake", ["copy", "rebound", "constant"])
@pytest.mark.parametrize("library", LIBRARIES)
def test_a_mistake_that_is_seen_late_has_no_round_or_line(check, library, mistake, ranks):
    wrong, _, right = MISTAKES[mistake]
    verdict = check(library, (right, wrong), ranks=ranks)
    assert (verdict.verdict, verdict.round) == ("WRONG_RESULT", None)
    assert not re.search(r"(round|[Ll]ine) \d", verdict.lines[0] + verdict.to_dict()["hints"][0])


def test_the_passes_of_a_loop_over_phases_are_not_called_rounds(check):
    phases = "for first in (0, p - 1):\n      for k in range(first, first + p - 1):"
    verdict = check("mpi4py", ("for k in range(2 * p - 2):", phases), ("[:] = got", " += got"))
    labels = re.findall(r"(?m)^  ((?:round|pass) [\d, ]+):", str(verdict))
    assert labels == [f"pass {phase}, {k}" for phase in range(2) for k in range(3)]
    assert verdict.round == 3


@needs("torch")
@pytest.mark.slow
@pytest.mark.parametrize(("call", "is_group"), [("dist.group.WORLD.size()", True), ("print().wait()", False)])
def test_the_methods_of_a_group_are_refused_as_unsupported(check, call, is_group):
    verdict = check("torch", ("dist.get_world_size()", call))
    assert verdict.verdict == "EXCEPTION"
    assert ("not supported" in verdict.lines[0]) == is_group
