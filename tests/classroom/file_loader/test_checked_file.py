"""A file given to `ringlab check` or `ringlab run` behaves like a module, and hides no other module."""

import os
import subprocess
import sys
import threading

import pytest
from sweeps import one_in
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
# It names a log after its module, reads a file through its loader, and has a new process run its code as joblib does.
AS_A_MODULE = """\
import logging, os, pkgutil, subprocess, sys
from typing import NamedTuple
import cloudpickle

STEP = int(pkgutil.get_data(__name__, "step.txt"))
WORKER = "import pickle, sys; f, args = pickle.load(sys.stdin.buffer); print(*f(*args))"

class Neighbours(NamedTuple):
    left: int
    right: int

def compute(rank, p):
    return Neighbours((rank - STEP) % p, (rank + STEP) % p)

def neighbours(rank, p):
    logging.FileHandler(os.path.join(os.path.dirname(__file__), f"{__name__}.log")).close()
    job = cloudpickle.dumps((compute, (rank, p)))
    printed = subprocess.check_output([sys.executable, "-P", "-c", WORKER], input=job)
    return Neighbours(*map(int, printed.split()))
"""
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
on_every_wire = pytest.mark.parametrize(
    "wire", ["pipe", "shm", "virtual", "pipe-blocking", pytest.param("mpi", marks=MPI)]
)
with_both_libraries = pytest.mark.parametrize("library", [pytest.param(name, marks=needs(name)) for name in HOMEWORK])


@pytest.fixture(scope="module", autouse=True)
def own_fork_server():
    """Later tests should not fork ranks that carry PyTorch."""
    yield
    rl.close()


def saved(path, source):
    path.write_text(source, encoding="utf-8")
    return f"{path}:f"


def checked_in_a_new_process(function, *options):
    command = [sys.executable, "-P", "-m", "ringlab", "check", function, "--ranks", "2", "--timeout", "60", *options]
    folder = os.path.dirname(function)
    return subprocess.run(command, cwd=folder, capture_output=True, text=True, timeout=300, check=False)


@pytest.mark.parametrize("annotations", one_in(2, DATACLASSES))
@on_every_wire
def test_a_ring_with_a_dataclass_runs_and_passes_on_every_wire(tmp_path, wire, annotations):
    ring = saved(tmp_path / "ring.py", DATACLASSES[annotations] + RING)
    assert main(["run", ring, "--ranks", "3", "--wire", wire]) == 0
    assert main(["check", ring, "--ranks", "3", "--wire", wire]) == 0


@pytest.mark.posix
@pytest.mark.parametrize("annotations", one_in(2, DATACLASSES))
@with_both_libraries
def test_homework_with_a_dataclass_passes_on_the_real_library(tmp_path, capsys, monkeypatch, library, annotations):
    monkeypatch.delenv("RINGLAB_CONFIRM")
    homework = saved(tmp_path / "ring.py", DATACLASSES[annotations] + HOMEWORK[library])
    assert main(["check", homework, "--ranks", "3", "--adapter", library]) == 0
    assert "\nconfirmed on real" in capsys.readouterr().out


@on_every_wire
def test_a_ring_that_uses_its_module_runs_and_passes_on_every_wire(tmp_path, wire):
    saved(tmp_path / "step.txt", "1")
    ring = saved(tmp_path / "ring.py", AS_A_MODULE + RING)
    assert main(["run", ring, "--ranks", "3", "--wire", wire]) == 0
    assert main(["check", ring, "--ranks", "3", "--wire", wire, "--timeout", "60"]) == 0
    assert [log.name for log in tmp_path.glob("*.log")] == ["__checked_ring__.log"]


@pytest.mark.posix
@with_both_libraries
def test_homework_that_uses_its_module_passes_on_the_real_library(tmp_path, capsys, monkeypatch, library):
    monkeypatch.delenv("RINGLAB_CONFIRM")
    saved(tmp_path / "step.txt", "1")
    homework = saved(tmp_path / "ring.py", AS_A_MODULE + HOMEWORK[library])
    assert main(["check", homework, "--ranks", "3", "--adapter", library, "--timeout", "60"]) == 0
    assert "\nconfirmed on real" in capsys.readouterr().out


@pytest.mark.parametrize(
    ("file", "module"),
    [
        ("my-ring (1).py", "__checked_my_ring__1___"),
        ("ring.v2.py", "__checked_ring_v2__"),
        ("2_übung.py", "__checked_2_übung__"),
        ("__main__.py", "__checked___main____"),
        ("ring", "__checked_ring__"),
    ],
)
def test_the_module_is_named_with_an_identifier(tmp_path, file, module):
    saved(tmp_path / "step.txt", "1")
    ring = saved(tmp_path / file, AS_A_MODULE + RING)
    assert main(["run", ring, "--ranks", "2"]) == 0
    assert [log.stem for log in tmp_path.glob("*.log")] == [module]


def test_the_file_is_in_no_package_like_a_script(tmp_path):
    ring = saved(tmp_path / "ring.py", DATACLASSES["postponed"] + "assert __package__ is None\n" + RING)
    assert main(["check", ring, "--ranks", "3"]) == 0


def test_a_neighbour_does_not_serve_the_next_check(tmp_path):
    for name in ("with", "without"):
        (tmp_path / name).mkdir()
        saved(tmp_path / name / "ring.py", "from helper import neighbours\n" + RING)
    saved(tmp_path / "with" / "helper.py", DATACLASSES["postponed"])
    assert main(["check", f"{tmp_path / 'with' / 'ring.py'}:f", "--ranks", "2"]) == 0
    assert main(["check", f"{tmp_path / 'without' / 'ring.py'}:f", "--ranks", "2"]) == 1


@needs("torch")
def test_pytorch_does_not_take_unused_neighbours_for_its_libraries(tmp_path):
    saved(tmp_path / "cuda.py", "open(__file__ + '.ran', 'w').close()\n")
    (tmp_path / "triton").mkdir()
    imports_more = "    import torch._dynamo\n    near ="
    source = DATACLASSES["postponed"] + HOMEWORK["torch"].replace("    near =", imports_more)
    done = checked_in_a_new_process(saved(tmp_path / "ring.py", source), "--adapter", "torch")
    assert done.returncode == 0, done.stdout
    assert not (tmp_path / "cuda.py.ran").exists()


def test_a_syntax_warning_is_shown_once(tmp_path):
    done = checked_in_a_new_process(saved(tmp_path / "ring.py", DATACLASSES["postponed"] + RING + "f is 1\n"))
    assert (done.returncode, done.stderr.count("SyntaxWarning")) == (0, 1)


@pytest.mark.posix
def test_a_named_pipe_is_read_once(tmp_path):
    path = tmp_path / "ring.py"
    os.mkfifo(path)
    threading.Thread(target=saved, args=(path, DATACLASSES["postponed"] + RING), daemon=True).start()
    assert checked_in_a_new_process(f"{path}:f").returncode == 0


def test_a_neighbour_can_import_the_checked_file(tmp_path):
    (tmp_path / "helper.py").write_text("from ring import neighbours\n", encoding="utf-8")
    ring = saved(tmp_path / "ring.py", DATACLASSES["postponed"].replace("\n\n", "\nimport helper\n\n", 1) + RING)
    assert main(["check", ring, "--ranks", "3"]) == 0


def test_the_checked_file_can_import_a_package_of_its_own_name(tmp_path):
    (tmp_path / "ring").mkdir()
    (tmp_path / "ring" / "__init__.py").write_text(DATACLASSES["postponed"], encoding="utf-8")
    ring = saved(tmp_path / "ring.py", "from ring import neighbours\n" + RING)
    assert main(["check", ring, "--ranks", "3"]) == 0


def test_an_undefined_name_is_not_looked_for_in_cells(tmp_path, capsys):
    path = tmp_path / "ring.py"
    path.write_text("def f(send, recv, comm):\n    recv[:] = sent\n", encoding="utf-8")
    assert main(["check", f"{path}:f", "--adapter", "mpi4py", "--ranks", "2"]) == 1
    printed = capsys.readouterr().out
    assert "`sent`" in printed and "cell" not in printed
