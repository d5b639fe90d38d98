"""The stand-ins against real Gloo and MPI, and what `rl.check` makes of a run on those."""

import importlib.util
import os
import random
import socket
import sys

import psutil
import pytest
from processes import nothing_left_in_shared_memory, survivors
from ring_variants import VARIANTS, Variant

import ringlab as rl
from ringlab.__main__ import main
from ringlab.backends.mpi import mpiexec
from ringlab.classroom.file_loader.student_file import LearnerFunction
from ringlab.interop.homework import confirmation
from ringlab.verdicts import NoResource

pytestmark = [pytest.mark.slow, pytest.mark.posix]

SAMPLE = random.Random(0).sample(VARIANTS, 6)
# Whether these fail on the real library depends on timing or on the reuse of memory. The stand-in always fails them.
RACES = {"no wait", "dropped isend", "changed", "dropped temporary", "dropped Isend", "one Test"}
RACES.add("barrier for wait")  # this works, but leaves a request unfinished
# With 3 ranks the stand-in's longest chunk still fits the buffer of irecv. With 2 it does not.
MISSED = {Variant("mpi4py", algorithm, "irecv") for algorithm in ("chunked", "leftward")}


@pytest.fixture(scope="module", autouse=True)
def own_fork_server():
    """Later tests should not fork ranks that carry PyTorch."""
    yield
    rl.close()


def adapted(function, library="mpi4py"):
    if importlib.util.find_spec(library) is None and not os.environ.get("CI"):
        pytest.skip(f"needs {library}")
    return getattr(rl.interop, f"from_{library}")(function)


def read(variant, folder):
    return adapted(LearnerFunction.read(variant.write(folder), "ring"), variant.library)


@pytest.mark.parametrize(
    "variant", [pytest.param(one, marks=[] if one in SAMPLE else [pytest.mark.night]) for one in VARIANTS], ids=str
)
def test_the_stand_in_agrees_with_the_real_library(variant, tmp_path):
    ring = read(variant, tmp_path)
    ours, real = rl.check(ring, ranks=3, confirm=False), ring.confirm([3], "allreduce", 3.0)
    if variant in MISSED:
        ours = rl.check(ring, ranks=2, confirm=False)
    if real.confirmed is None:  # after a pause of the machine, the watchdog cannot tell a hang from slow code
        assert not ours and "still running" in real.text, f"{ours}\n{real.text}"
        return
    assert ours.passed == real.confirmed or (not ours and variant.exchange in RACES), f"{ours}\n{real.text}"


@pytest.mark.parametrize(("library", "name"), [("torch", "Gloo"), ("mpi4py", "MPI")])
def test_a_pass_is_confirmed(library, name, tmp_path):
    verdict = rl.check(read(Variant(library, "chunked", "rank 0 first"), tmp_path), ranks=(1, 2), confirm=True)
    assert verdict.confirmed and verdict.to_dict()["confirmed"]
    assert verdict.lines[-1] == f"confirmed on real {name} with 2 ranks and small and large messages"


TYPED_HOMEWORK = """
import typing
Buffer = typing.NewType("Buffer", object)
def exchange(send: Buffer, recv: Buffer, comm):
    recv[:] = send + comm.sendrecv(send, 1 - comm.rank)
"""


def test_real_mpi_gets_a_copy_of_a_type_whose_file_is_half_edited(tmp_path, monkeypatch, request):
    path = tmp_path / "typed_homework.py"
    path.write_text(TYPED_HOMEWORK)
    monkeypatch.syspath_prepend(tmp_path)
    module = importlib.import_module(path.stem)
    request.addfinalizer(lambda: sys.modules.pop(path.stem))
    path.write_text(TYPED_HOMEWORK + "def half_typed(")
    verdict = rl.check(adapted(module.exchange), ranks=2, confirm=True)
    assert verdict.confirmed, verdict


def hangs_when_long(send, recv, comm):
    if len(send) > 50_000:
        comm.Recv(recv, 1 - comm.rank)
    recv[:] = send + comm.sendrecv(send, 1 - comm.rank)


@pytest.fixture
def mpi_processes(monkeypatch, tmp_path):
    """A function that lists this test's MPI launchers and ranks, including orphans."""
    monkeypatch.syspath_prepend(tmp_path)  # sys.path is on their command lines
    words = {confirmation.MPI_RANK, str(tmp_path)}
    return lambda: [one for one in psutil.process_iter(["cmdline"]) if words.issubset(one.info["cmdline"] or ())]


def test_the_real_library_has_the_last_word(mpi_processes):
    ring = adapted(hangs_when_long)
    assert rl.check(ring, ranks=2).confirmed is None
    with nothing_left_in_shared_memory():
        verdict = rl.check(ring, ranks=2, confirm=True, timeout=3)
    assert (verdict.verdict, verdict.confirmed) == ("DEADLOCK", False) and verdict.credit < 1
    assert "65537 elements: on real MPI" in verdict.lines[0] and "comm.Recv(recv, 1 - comm.rank)" in verdict.lines[1]
    assert verdict.hint and not survivors(mpi_processes())


def test_ctrl_c_leaves_no_rank_running(monkeypatch, mpi_processes):
    ring, started = adapted(hangs_when_long), []

    def interrupted(process, timeout=None):
        monkeypatch.undo()
        while not confirmation.real_rank.reports(process.args[process.args.index("-c") + 2]):
            with pytest.raises(confirmation.subprocess.TimeoutExpired):
                process.wait(0.05)
        started.extend(mpi_processes())
        raise KeyboardInterrupt

    mpiexec.chosen()  # which waits for a process too
    monkeypatch.setattr(confirmation.subprocess.Popen, "wait", interrupted)
    with nothing_left_in_shared_memory(), pytest.raises(KeyboardInterrupt):
        ring.confirm([2], "allreduce", 60.0)
    assert len(started) >= 3 and not survivors(started)


def test_without_a_launcher_a_pass_stands_unconfirmed(monkeypatch, tmp_path, capsys):
    def missing():
        raise NoResource("no MPI launcher is installed")

    monkeypatch.setattr("ringlab.backends.mpi.mpiexec.chosen", missing)
    monkeypatch.delenv("RINGLAB_CONFIRM")
    words = ["check", f"{read(Variant('mpi4py', 'whole', 'Sendrecv'), tmp_path).path}:ring"]
    words += ["--ranks", "2", "--adapter", "mpi4py"]
    assert main(words) == 0 and "not confirmed on real MPI: no MPI launcher" in capsys.readouterr().out
    assert main([*words, "--no-confirm"]) == 0 and "confirmed" not in capsys.readouterr().out


def test_the_name_of_the_host_is_that_of_real_mpi():
    host = socket.gethostname()

    def exchange(send, recv, comm):
        from mpi4py import MPI

        assert MPI.Get_processor_name().partition(".")[0] == host.partition(".")[0]
        recv[:] = send + comm.sendrecv(send, 1 - comm.rank)

    verdict = rl.check(adapted(exchange), ranks=2, confirm=True)
    assert verdict.confirmed, verdict
