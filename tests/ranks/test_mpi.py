"""Ranks that a real MPI launcher has started: runs, traces and verdicts as on pipes, and nothing left behind."""

import os
import shlex
import signal
import subprocess
import sys
import textwrap
import threading
from pathlib import Path

import numpy as np
import pytest
from processes import left_after, nothing_left_in_shared_memory

import ringlab as rl
from ringlab.backends.mpi import leftovers, mpiexec
from ringlab.verdicts import Interrupted, RankExited, RankKilled, RinglabError, StartupFailed
from ringlab.wires.record import EVENTS

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(os.name == "nt", reason="MPI jobs need Linux or macOS"),
]


def path_of(kind):
    """The path of one kind of launcher, as a shell takes it; where it is missing, CI fails and others skip."""
    path = mpiexec.find(kind)
    if path is None and os.environ.get("CI"):
        pytest.fail(f"{kind} is not installed, and CI promises it")
    if path is None:
        pytest.skip(f"{kind} is not installed")
    return shlex.quote(path)


@pytest.fixture(scope="module", autouse=True)
def launcher():
    """MPICH, as the `mpi` extra brings it, for all in this file."""
    path = path_of("mpich")
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv(mpiexec.OWN, path)
        yield path
        rl.close()


@pytest.fixture(scope="module")
def world(launcher):
    with rl.World(4, "mpi") as world:
        yield world


@pytest.mark.parametrize("algorithm", ["ring", "halving", "double_tree", "torus"])
def test_the_trace_is_that_of_the_pipe_wire_event_by_event(world, algorithm):
    inputs = [np.random.default_rng(rank).normal(size=30_001).astype(np.float32) for rank in range(4)]
    there, here = world.run(algorithm, inputs), rl.run(algorithm, inputs)
    assert there.verdict is None
    assert [event[:8] for event in there.trace.events] == [event[:8] for event in here.trace.events]
    assert there.trace.changes == here.trace.changes
    assert [x.tobytes() for x in there.outputs] == [x.tobytes() for x in here.outputs]
    assert repr(there) == repr(here).replace("over pipe", "over mpi")
    for event in there.trace.events:
        assert 0 <= event.start <= event.end


def test_messages_of_any_size_cross_each_other_in_order_and_are_copies(world):
    """More of what every wire promises is tried at night, in `tests/wires/test_wires.py`."""

    def program(comm):
        sizes = (0, 1, 60_000, 20_000_000, 3)  # bytes: with and within its header, and in several parts
        others = [(comm.rank + k) % comm.size for k in range(comm.size)]
        for size in sizes:
            x = np.full(size, comm.rank, np.uint8)
            for dst in others:
                comm.send(x, dst)
            x[:] = 99
        return [
            [(x.size, set(x[::999].tolist())) == (n, {src} if n else set()) for n in sizes for x in [comm.recv(src)]]
            for src in others
        ]

    assert world.launch(program, ranks=3) == [[[True] * 5] * 3] * 3


def raises(chunks, rank, send, recv):
    send(chunks[0], (rank + 1) % 4)
    recv((rank - 1) % 4)
    if rank == 2:
        raise ValueError("no luck")
    recv((rank - 1) % 4)


def leaves(chunks, rank, send, recv):
    if rank == 1:
        sys.exit("bye")
    recv((rank - 1) % 4)


def exits(chunks, rank, send, recv):
    if rank == 1:
        os._exit(5)
    recv((rank - 1) % 4)


def is_killed(chunks, rank, send, recv):
    send(chunks[0], (rank + 1) % 4)
    recv((rank - 1) % 4)
    if rank == 3:
        os.kill(os.getpid(), signal.SIGKILL)
    recv((rank - 1) % 4)


def waits(chunks, rank, send, recv):
    recv((rank - 1) % 4)


def asks(chunks, rank, send, recv):
    input("which? ")


def loops(chunks, rank, send, recv):
    while rank == 1:
        pass
    recv((rank - 1) % 4)


def differs(comm):
    comm.allreduce(np.ones(4), "max" if comm.rank == 0 else "sum")


def forgets(comm):
    if comm.rank == 0:
        comm.send(np.ones(3), 1)
    comm.allreduce(np.ones(4))


def verdict_of(call, *args, **options):
    with pytest.raises(RinglabError) as caught:
        call(*args, **options)
    return caught.value.verdict, str(caught.value), caught.value.rank


@pytest.mark.parametrize(
    "function", [raises, leaves, exits, is_killed, waits, asks, loops], ids=lambda one: one.__name__
)
def test_code_that_fails_gets_the_words_of_the_pipe_wire(world, function):
    there = verdict_of(world.run, function, timeout=1)
    assert there == verdict_of(rl.run, function, timeout=1)
    assert world.run("ring").verdict is None, "the next call works"


@pytest.mark.parametrize("program", [differs, forgets], ids=lambda one: one.__name__)
def test_ranks_that_do_not_fit_are_found_though_none_can_look_into_anothers_record(world, program):
    there = verdict_of(world.launch, program)
    assert there[0] == "MISMATCH"
    assert there[1] == verdict_of(rl.launch, program)[1]


def test_what_ranks_print_comes_rank_by_rank(world, capsys):
    def program(comm):
        print(f"one\n{comm.rank} of {comm.size}")

    world.launch(program, ranks=2)
    assert capsys.readouterr().out == "[rank 0] one\n[rank 0] 0 of 2\n[rank 1] one\n[rank 1] 1 of 2\n"


def test_faults_to_order_strike_there_too(world):
    with pytest.raises(RankKilled, match=r"rank 2 was killed by signal 9 \(SIGKILL\) in round 3 of 6"):
        world.run("ring", wraps=[rl.faults.crash(2, 3)])


def test_an_interrupt_ends_the_job(world):
    def program(comm):
        while True:
            comm.barrier()

    crew = world.ready(4)

    def press():
        while crew.blocks[0].state[EVENTS] < 20:
            threading.Event().wait(0.01)
        os.kill(os.getpid(), signal.SIGINT)

    presser = threading.Thread(target=press)
    presser.start()
    with pytest.raises(Interrupted, match="the call was interrupted; your inputs are unchanged"):
        world.launch(program)
    presser.join()
    assert not crew.running
    assert world.run("ring").verdict is None


def test_what_a_host_lacks_is_told(monkeypatch, tmp_path):
    (tmp_path / "mpi4py.py").write_text("raise ImportError('libmpi.so.12: no such file')")
    monkeypatch.setenv("PYTHONPATH", str(tmp_path))
    with pytest.raises(StartupFailed) as caught:
        rl.World(2, "mpi").run("ring")
    assert caught.value.lines == (
        "mpi4py cannot be loaded (libmpi.so.12: no such file)",
        "pip install '.[mpi]' on every host",
    )


def test_the_judge_and_a_training_take_the_wire():
    assert rl.check("ring", ranks=(2, 3), wire="mpi").passed
    there, here = (rl.training.train(ranks=2, wire=wire, epochs=1, progress=False) for wire in ("mpi", "pipe"))
    assert (there.losses, there.accuracy) == (here.losses, here.accuracy)


def test_the_terminal_runs_it(launcher):
    command = [sys.executable, "-m", "ringlab", "run", "--wire", "mpi", "--ranks", "3", "--round", "0"]
    done = subprocess.run([*command, "--launcher", launcher], capture_output=True, text=True, timeout=200)
    assert done.returncode == 0, done.stderr
    assert done.stdout.endswith("ring_allreduce, 3 ranks over mpi: 12 messages, 256 bytes, every rank holds the sum\n")


@pytest.mark.parametrize("handing_on", ["", " < /dev/null"], ids=["as it is", "that hands on no input"])
def test_nothing_is_left_of_a_job_whose_kernel_was_killed(launcher, tmp_path, handing_on):
    code = """
        import os, signal, ringlab as rl
        rl.run("ring", wire="mpi")
        os.kill(os.getpid(), signal.SIGKILL)
    """
    own = tmp_path / "mpiexec"
    own.write_text(f'#!/bin/sh\nexec {launcher} "$@"{handing_on}\n')
    own.chmod(0o755)
    (tmp_path / "shared").mkdir()
    env = {
        **os.environ,
        "RINGLAB_TEST": str(tmp_path),
        "RINGLAB_MPI_FOLDER": f"{tmp_path}/shared",
        mpiexec.OWN: str(own),
    }
    with nothing_left_in_shared_memory():
        done = subprocess.run([sys.executable, "-c", textwrap.dedent(code)], env=env, timeout=200)
        assert done.returncode == -signal.SIGKILL
        assert left_after(f"RINGLAB_TEST={tmp_path}", 30) == []
    assert list((tmp_path / "shared").iterdir()) == []


@pytest.fixture
def segment():
    """A file of this test's own, with a name that MPICH might have chosen."""
    path = Path(f"/dev/shm/mpich_shm_{os.urandom(8).hex()}_0")
    path.write_bytes(b"\x07")
    yield path
    path.unlink(missing_ok=True)


@pytest.mark.linux
def test_a_file_of_the_users_in_shared_memory_outlives_the_job_even_under_one_of_mpis_names(launcher, segment):
    def program(comm, path):
        sys.dataset = np.memmap(path, np.uint8, "r+")  # still mapped when the rank ends
        return int(sys.dataset[0])

    with rl.World(2, "mpi") as world:
        assert world.launch(program, args=(str(segment),)) == [7, 7]
    assert segment.exists()


@pytest.mark.linux
def test_a_segment_is_not_removed_once_another_file_has_its_name(segment):
    mapped = np.memmap(segment, np.uint8, "r+")
    (first,) = [file for file in leftovers.mapped_by(os.getpid()) if file[0] == str(segment)]
    segment.unlink()
    segment.write_bytes(mapped.tobytes())
    assert str(segment) not in [file[0] for file in leftovers.mapped_by(os.getpid())]
    leftovers.remove([first])
    assert segment.exists()
    mapped = np.memmap(segment, np.uint8, "r+")
    leftovers.remove(file for file in leftovers.mapped_by(os.getpid()) if file[0] == str(segment))
    assert not segment.exists()


def test_a_program_may_talk_to_mpi_itself():
    def program(comm, code):
        from mpi4py import MPI

        if code and comm.rank == 1:
            MPI.COMM_WORLD.Abort(code)
        return MPI.COMM_WORLD.allreduce(comm.rank + 1)

    rl.run("ring", wire="mpi")  # on four ranks, of which the next call uses none
    assert rl.launch(program, 3, wire="mpi", args=(0,)) == [6, 6, 6]
    with pytest.raises((RankKilled, RankExited)) as caught:
        rl.launch(program, 3, wire="mpi", args=(7,))
    # whichever is seen first: that the rank has ended, or that the launcher has ended all
    if caught.value.rank != 1:
        abort = "MPI_Abort(MPI_COMM_WORLD, 7)"  # under load, MPICH's launcher can exit without printing this
        assert "ended by its launcher" in str(caught.value)
        assert (abort in str(caught.value)) == (abort in str(caught.value.details))


def test_another_mpi_does_as_well(monkeypatch):
    monkeypatch.setenv(mpiexec.OWN, path_of("openmpi"))
    here = rl.run("ring")
    with rl.World(4, "mpi") as world:
        there = world.run("ring")
        assert [event[:8] for event in there.trace.events] == [event[:8] for event in here.trace.events]
        assert verdict_of(world.run, is_killed) == verdict_of(rl.run, is_killed)
        assert world.run("ring").verdict is None, "the next call works"


def test_a_launcher_that_starts_nothing_is_quoted(monkeypatch):
    monkeypatch.setenv(mpiexec.OWN, "/bin/echo there is an error in")
    with pytest.raises(StartupFailed) as caught:
        rl.World(2, "mpi").run("ring")
    assert caught.value.lines[0] == "the MPI job did not start"
    assert caught.value.lines[1].startswith("there is an error in -n 2 ")


SRUN = """#!/bin/sh
# as `srun -n RANKS --overcommit --kill-on-bad-exit=0 PROGRAM` where the site has no way to MPI in its settings
[ "$1" = --version ] && echo slurm 22.05.8 && exit
ranks=$2
shift 4
export SLURM_STEP_ID=0
for rank in $(seq "$ranks"); do "$@" & done
wait
"""


def test_slurm_that_was_not_asked_for_mpi_is_told_apart_from_a_wrong_library(monkeypatch, tmp_path):
    srun = tmp_path / "srun"
    srun.write_text(SRUN)
    srun.chmod(0o755)
    monkeypatch.setenv(mpiexec.OWN, str(srun))
    with nothing_left_in_shared_memory(), pytest.raises(StartupFailed) as caught:
        rl.World(2, "mpi").run("ring")
    assert caught.value.lines[0] == "Slurm has started the ranks without MPI"
    assert caught.value.lines[1] == "name your site's way: --launcher 'srun --mpi=pmi2'"
    monkeypatch.setenv("PMI_RANK", "0")  # as `srun --mpi=pmi2` says, to an MPI that does not listen
    parted = "mpi4py does not belong to this launcher: 1 of 2 ranks came up together"
    with nothing_left_in_shared_memory(), pytest.raises(StartupFailed, match=parted):
        rl.World(2, "mpi").run("ring")
