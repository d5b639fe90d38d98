"""A file given to `ringlab check` or `ringlab run` behaves like a module, and hides no other module."""

import pytest
from test_homework import needs

import ringlab as rl
from ringlab.__main__ import main

pytestmark = pytest.mark.slow

DATACLASSES = {
    "postponed": """\
from __future__ import annotations
from dataclasses import dataclass
from typing import ClassVar

@dataclass
class Neighbours:
    step: ClassVar[int] = 1
    left: int
    right: int

def neighbours(rank, p):
    return Neighbours((rank - Neighbours.step) % p, (rank + Neighbours.step) % p)
""",
    "quoted, inside a function": """\
from dataclasses import dataclass

def neighbours(rank, p):
    @dataclass(frozen=True, slots=True)
    class Neighbours:
        left: "int"
        right: "int"

    return Neighbours((rank - 1) % p, (rank + 1) % p)
""",
}
RING = """
def f(chunks, rank, send, recv):
    p = len(chunks)
    near = neighbours(rank, p)
    for k in range(2 * p - 2):
        send(chunks[(rank - k) % p], near.right)
        got, i = recv(near.left), (rank - k - 1) % p
        chunks[i] = chunks[i] + got if k < p - 1 else got
    return chunks
"""
HOMEWORK = {
    "mpi4py": """
def f(send, recv, comm):
    near = neighbours(comm.rank, comm.size)
    recv[:] = send
    for _ in range(comm.size - 1):
        send = comm.sendrecv(send, near.right, source=near.left)
        recv += send
""",
    "torch": """
import torch.distributed as dist

def f(send, recv):
    near = neighbours(dist.get_rank(), dist.get_world_size())
    recv[:] = send
    for _ in range(dist.get_world_size() - 1):
        got = send.clone()
        request = dist.isend(send, near.right)
        dist.recv(got, near.left)
        request.wait()
        send = got
        recv += got
""",
}
MPI = [needs("mpi4py"), pytest.mark.posix]


@pytest.fixture(scope="module", autouse=True)
def own_fork_server():
    """Later tests should not fork ranks that carry PyTorch."""
    yield
    rl.close()


def saved(path, source):
    path.write_text(source, encoding="utf-8")
    return f"{path}:f"


@pytest.mark.parametrize("annotations", DATACLASSES)
@pytest.mark.parametrize("wire", ["pipe", "shm", "virtual", "pipe-blocking", pytest.param("mpi", marks=MPI)])
def test_a_ring_with_a_dataclass_runs_and_passes_on_every_wire(tmp_path, wire, annotations):
    ring = saved(tmp_path / "ring.py", DATACLASSES[annotations] + RING)
    assert main(["run", ring, "--ranks", "3", "--wire", wire]) == 0
    assert main(["check", ring, "--ranks", "3", "--wire", wire]) == 0


@pytest.mark.posix
@pytest.mark.parametrize("annotations", DATACLASSES)
@pytest.mark.parametrize("library", [pytest.param(name, marks=needs(name)) for name in HOMEWORK])
def test_homework_with_a_dataclass_passes_on_the_real_library(tmp_path, capsys, monkeypatch, library, annotations):
    monkeypatch.delenv("RINGLAB_CONFIRM")
    homework = saved(tmp_path / "ring.py", DATACLASSES[annotations] + HOMEWORK[library])
    assert main(["check", homework, "--ranks", "3", "--adapter", library]) == 0
    assert "\nconfirmed on real" in capsys.readouterr().out


def test_a_neighbour_can_import_the_checked_file(tmp_path):
    (tmp_path / "helper.py").write_text("from ring import neighbours\n", encoding="utf-8")
    ring = saved(tmp_path / "ring.py", DATACLASSES["postponed"].replace("\n\n", "\nimport helper\n\n", 1) + RING)
    assert main(["check", ring, "--ranks", "3"]) == 0


def test_the_checked_file_can_import_a_package_of_its_own_name(tmp_path):
    (tmp_path / "ring").mkdir()
    (tmp_path / "ring" / "__init__.py").write_text(DATACLASSES["postponed"], encoding="utf-8")
    ring = saved(tmp_path / "ring.py", "from ring import neighbours\n" + RING)
    assert main(["check", ring, "--ranks", "3"]) == 0
