"""Process behaviour that must be the same on every system and with both start methods."""

import errno
import os
import subprocess
import sys
import threading
import traceback
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace
from unittest import mock

import numpy as np
import psutil
import pytest
from processes import forget_other_tests

import ringlab as rl
from ringlab import verdicts
from ringlab.programs.team import WIRES, Team
from ringlab.ranks.backend import Backend
from ringlab.wires.record import EVENTS, PHASE, RECEIVING, own_block

STARTS = ["forkserver", "spawn"] if sys.platform == "linux" else ["spawn"]


def total(comm):
    return int(comm.allreduce(10**comm.rank))


def last_rank_dies(comm):
    if comm.rank < comm.size - 1:
        comm.recv(comm.size - 1)
    while own_block().others[0].state[PHASE] != RECEIVING:
        pass
    os.kill(os.getpid(), 9)


def wait_until(condition):
    for _ in range(6000):
        if condition():
            return
        threading.Event().wait(0.01)
    pytest.fail("the condition never became true")


@pytest.mark.parametrize("start", STARTS)
def test_ranks_are_multiprocess_processes_and_start_after_a_reset(start, monkeypatch):
    monkeypatch.delattr(sys.modules["__main__"], "__spec__")  # as IPython's %reset does
    with rl.World(1, start=start) as world:
        kinds = world.launch(lambda comm: type(sys.modules["multiprocess"].current_process()).__name__)
    assert kinds == ["SpawnProcess" if start == "spawn" else "ForkProcess"]


@pytest.mark.slow
@pytest.mark.parametrize("wire", WIRES)
@pytest.mark.parametrize("start", STARTS)
def test_the_last_survivor_continues(start, wire):
    with Team(2, wire=wire, start=start) as team:
        with pytest.raises(verdicts.RankKilled, match=r"signal 9 \(SIGKILL\)"):
            rl.launch(last_rank_dies, world=team)
        assert team.repair() == [1]
        team.form([0])
        assert rl.launch(total, world=team) == [1]


@pytest.mark.slow
@pytest.mark.parametrize("wire", WIRES)
def test_training_continues_with_one_of_two_ranks(wire):
    faults = {1: [rl.faults.delay(1, 0, 0.2), rl.faults.crash(1, 1)]}  # the survivor is asleep by then
    done = rl.training.train(2, wire, 1, on_failure="reform", faults=faults, batch=128, progress=False)
    assert (sum(entry.lost for entry in done.log), done.counted) == (1, (1, 1))


def test_a_rank_reports_an_interrupted_wait_only_once():
    with Team(2) as team:
        with pytest.raises(verdicts.RankKilled):
            rl.launch(last_rank_dies, world=team)
        team.repair()
        assert team.heard[0] > 0
        team.form([0])
        team.repair()  # this time it was not waiting
        assert team.heard == {0: 0}


def test_a_subgroup_fails_alone():
    with Team(4) as team:
        left, right = team.subgroup([0, 1]), team.subgroup([2, 3])
        with pytest.raises(verdicts.RankKilled):
            rl.launch(last_rank_dies, world=right)
        assert rl.launch(total, world=left) == [11, 11]
        right.form([2])  # also without repair()
        assert (rl.launch(total, world=right), left.rings, right.rings) == ([1], 1, 2)
        for places in ([], [2, 2], [7]):
            with pytest.raises(verdicts.BadInput):
                right.form(places)
    with pytest.raises(verdicts.Closed):
        rl.launch(total, world=left)


def test_replace_ends_a_running_call():
    def forever(comm):
        while True:
            comm.barrier()

    with ThreadPoolExecutor() as threads, rl.World(2) as world:
        blocks = world.ready().blocks
        call = threads.submit(world.launch, forever)
        wait_until(lambda: blocks[0].state[EVENTS])
        world.replace()
        assert isinstance(call.exception(), verdicts.RankKilled)
        assert world.launch(total) == [11, 11]


@pytest.mark.parametrize("start", STARTS)
@pytest.mark.parametrize(("number", "remedy"), [(errno.EAGAIN, "ulimit -u"), (errno.EMFILE, "ulimit -n")])
def test_a_refused_process_names_the_limit(start, number, remedy):
    rl.close()
    target = "multiprocess.process.BaseProcess.start" if start == "spawn" else "subprocess.Popen._execute_child"
    with mock.patch(target, side_effect=OSError(number, os.strerror(number))), rl.World(2, start=start) as world:
        with pytest.raises(verdicts.NoResource, match=remedy):
            world.ready()


@pytest.mark.linux
@pytest.mark.parametrize("start", STARTS)
def test_a_start_that_runs_out_of_descriptors_at_any_point_closes_what_it_opened(start, monkeypatch):
    import resource

    # The preflight check would raise the limit, or not, depending on how recently it last ran.
    monkeypatch.setattr("ringlab.ranks.launching.preflight.free_memory_for", lambda ranks: None)

    def open_descriptors():
        return psutil.Process().num_fds()

    with rl.World(1, start=start) as world:
        world.ready()  # spawning starts a resource tracker, which stays
    forget_other_tests()
    before, limits = open_descriptors(), resource.getrlimit(resource.RLIMIT_NOFILE)
    errors = []  # kept, as a notebook keeps the last one, so that the garbage collector cannot close anything
    for limit in range(before + 100):
        resource.setrlimit(resource.RLIMIT_NOFILE, (limit, limits[1]))
        try:
            with rl.World(2, start=start) as world:
                world.ready()
            break
        except verdicts.RinglabError as error:
            errors.append(error)
        finally:
            resource.setrlimit(resource.RLIMIT_NOFILE, limits)
            rl.close()
        assert open_descriptors() <= before, errors[-1]
    assert len(errors) == limit, "the last start must succeed"
    assert any("ulimit -n" in str(error) for error in errors)


@pytest.mark.parametrize(
    ("place", "arguments", "raised"),
    [
        ("ringlab.ranks.launching.launcher.pair", (errno.ENOENT, "no such file"), verdicts.StartupFailed),
        ("multiprocess.process.BaseProcess.start", ("raised by a signal handler",), OSError),
    ],
)
def test_only_a_refused_spawn_loses_the_variables_in_its_traceback(place, arguments, raised):
    error = OSError(*arguments)

    def fail(*args, clue=42):
        raise error

    with mock.patch(place, fail), pytest.raises(raised), rl.World(2, start="spawn") as world:
        world.ready()
    *_, (frame, _) = traceback.walk_tb(error.__traceback__)
    assert frame.f_locals.get("clue") == 42


class Unplugged(Backend):
    def link(self, size, temporary):
        raise OSError(errno.ENOENT, "no such device")


def test_a_users_backend_keeps_its_variables_for_the_debugger(monkeypatch):
    monkeypatch.setitem(sys.modules, "my_wire", SimpleNamespace(Unplugged=Unplugged))
    with pytest.raises(verdicts.StartupFailed, match="no such device") as caught, rl.World(2) as world:
        rl.run("ring", ranks=2, wire="my_wire:Unplugged", world=world)
    *_, (frame, _) = traceback.walk_tb(caught.value.__context__.__traceback__)
    assert set(frame.f_locals) == {"self", "size", "temporary"}


class Mistyped(Backend):
    def link(self, size, temporary):
        raise NameError("sise")


@pytest.mark.slow
@pytest.mark.parametrize("backend", [Unplugged, Mistyped])
def test_a_backend_that_failed_to_link_does_not_fail_later_ranks(backend, monkeypatch):
    monkeypatch.setitem(sys.modules, "my_wire", SimpleNamespace(Broken=backend))
    try:
        with pytest.raises((verdicts.StartupFailed, NameError), match=r"no such device|sise"):
            rl.run("ring", ranks=2, wire="my_wire:Broken")
        for _ in range(3):  # a failure replaces the ranks, and the next ones may have been started already
            with pytest.raises(rl.RinglabError, match="ZeroDivisionError"):
                rl.launch(lambda comm: 1 / 0, 2)
            assert rl.launch(total, 2) == [11, 11]
    finally:
        rl.close()


def test_blocking_sends_deadlock_only_when_the_link_is_full():
    def exchange(comm, size):
        comm.send(np.zeros(size, np.uint8), 1 - comm.rank)
        return len(comm.recv(1 - comm.rank))

    assert rl.launch(exchange, 2, "pipe-blocking", args=(1024,)) == [1024] * 2
    with pytest.raises(verdicts.Deadlock):
        rl.launch(exchange, 2, "pipe-blocking", args=(2**20,))


FROZEN = """
import os, sys, ringlab as rl
from ringlab.ranks.launching.portable import send_signal
world = rl.World(1)
pid = world.ready().ranks[0].process.pid
send_signal(pid, "SIGSTOP")
print(pid, flush=True)
sys.stdin.read()
os.kill(os.getpid(), 9)
"""


@pytest.mark.slow
def test_a_frozen_rank_does_not_outlive_its_caller():
    with subprocess.Popen([sys.executable, "-c", FROZEN], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as caller:
        rank = psutil.Process(int(caller.stdout.readline()))
    _, alive = psutil.wait_procs([rank], 30)
    for process in alive:
        process.kill()
    assert not alive
