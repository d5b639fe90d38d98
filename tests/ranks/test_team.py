"""Teams: a ring is taken apart and made again, and nothing of the old one is in the new one."""

import functools
import gc
import os
import signal
import sys
import threading

import numpy as np
import pytest
from processes import forget_other_tests

import ringlab as rl
from ringlab import verdicts
from ringlab.programs.team import Team
from ringlab.ranks.launching import launcher
from ringlab.ranks.launching.forked import Server
from ringlab.ranks.launching.portable import send_signal
from ringlab.ranks.launching.process import Worker
from ringlab.ranks.supervision import watchdog
from ringlab.ranks.worker.membership import Revoked
from ringlab.training import members
from ringlab.training.config import configure
from ringlab.wires.record import IDLE, PHASE, RECEIVING


def total(comm):
    """(the sum of 10**rank, this process)"""
    return comm.allreduce(np.full(5, 10.0**comm.rank))[0], os.getpid()


def struck(comm, rank, name):
    """An all-reduce in which one rank gets a signal."""
    if comm.rank == rank:
        send_signal(os.getpid(), name)
    return comm.allreduce(np.ones(3))


def sums(returned):
    return [value for value, _ in returned]


def pids(returned):
    return [pid for _, pid in returned]


@pytest.fixture(params=["pipe", "shm"])
def wire(request):
    return request.param


def test_the_others_live_on_when_a_rank_dies(wire):
    with Team(4, wire=wire) as team:
        before = rl.launch(total, world=team)
        with pytest.raises(verdicts.RankKilled, match="rank 2 was killed by signal 9"):
            rl.launch(struck, world=team, args=(2, "SIGKILL"))
        assert team.repair() == [2]
        assert team.form([0, 1, 3]) == 3
        after = rl.launch(total, world=team)
        assert sums(before) == [1111.0] * 4 and sums(after) == [111.0] * 3
        assert pids(after) == [pid for rank, pid in enumerate(pids(before)) if rank != 2]


def test_a_spare_takes_the_dead_ranks_place_and_a_fresh_one_becomes_the_spare(wire):
    with Team(3, spares=1, wire=wire) as team:
        before = pids(rl.launch(total, world=team))
        assert team.spares == (3,)
        team.kill(1)
        assert not team.launcher.workers[1].alive, "it cannot answer the next call"
        with pytest.raises(verdicts.RankKilled):
            rl.launch(total, world=team)
        assert team.repair() == [1]
        team.form([0, 3, 2])
        after = rl.launch(total, world=team)
        assert sums(after) == [111.0] * 3
        assert (pids(after)[0], pids(after)[2]) == (before[0], before[2]) and pids(after)[1] not in before
        team.invite()
        team.await_newcomers(60)
        assert (team.newcomers, team.spares) == ((), (1,))


@pytest.mark.slow
def test_a_stopped_rank_is_found_by_the_time_limit_and_never_comes_back(wire):
    with Team(3, wire=wire) as team:
        with pytest.raises(verdicts.Stall) as caught:
            rl.launch(struck, world=team, args=(1, "SIGSTOP"), timeout=1)
        assert team.repair(caught.value.rank) == [1]
        team.form([0, 2])
        assert sums(rl.launch(total, world=team)) == [11.0] * 2


@pytest.mark.slow
@pytest.mark.skipif(sys.platform == "win32", reason="synchronizes through a FIFO")
def test_who_was_stopped_before_it_read_is_blamed_and_not_the_message(wire, tmp_path):
    """Rank 1 waits, is stopped, and only then rank 0 sends: the message lies before one that does not wake up."""
    gate = tmp_path / "gate"
    os.mkfifo(gate)

    def program(comm):
        if comm.rank == 0:
            gate.read_bytes()
            comm.send(np.ones(3), 1)
        comm.recv(1 - comm.rank)

    with Team(2, wire=wire) as team:

        def stop():
            state = team.launcher.blocks[1].state
            while state[PHASE] != RECEIVING:
                pass
            send_signal(team.launcher.workers[1].process.pid, "SIGSTOP")
            gate.write_text("go")

        stopping = threading.Thread(target=stop)
        stopping.start()
        with pytest.raises(verdicts.Stall, match="rank 1 made no progress for 1 s, its time limit"):
            rl.launch(program, world=team, timeout=1)
        stopping.join()


@pytest.mark.slow
def test_who_was_stopped_at_rest_costs_a_time_limit_and_no_more(wire):
    """A spare is found out by the next repair, a member by the next call, which has nothing to load."""
    recipe = configure()
    with Team(3, spares=1, wire=wire, limit=0.5) as team:
        run = functools.partial(rl.launch, members.weights_of, world=team, args=(0,), timeout=1)
        rl.launch(members.enter, world=team, args=(recipe, 0, (7.0, 0.0, []), 0, []))
        assert run() == [7.0] * 3
        for place in (1, 3):
            send_signal(team.launcher.workers[place].process.pid, "SIGSTOP")
        with pytest.raises(verdicts.Stall, match="rank 1 made no progress for 1 s") as caught:
            run()
        assert team.repair(caught.value.rank) == [1]
        assert team.spares == ()


@pytest.mark.slow
def test_who_was_stopped_before_its_first_call_had_time_to_load(monkeypatch):
    monkeypatch.setattr(watchdog, "START_UP", 0.5)
    with Team(2) as team:
        send_signal(team.launcher.workers[1].process.pid, "SIGSTOP")
        with pytest.raises(verdicts.Stall, match=r"for 1 s, its time limit and 0.5 s to load its function"):
            rl.launch(total, world=team, timeout=0.5)


def test_ranks_that_die_on_their_way_up_are_started_again(monkeypatch):
    seat, deaths = launcher.Launcher._launch, [2, 0, 2]

    def fatal(self, place):
        one = seat(self, place)
        if place in deaths:
            deaths.remove(place)
            one.kill()
            one.process.join(10)
            one.channel.open = False  # it may have been up before the kill came
        return one

    monkeypatch.setattr(launcher.Launcher, "_launch", fatal)
    with Team(3) as team:
        assert deaths == [] and sums(rl.launch(total, world=team)) == [111.0] * 3
    deaths += [1] * 6
    with pytest.raises(verdicts.StartupFailed, match="rank 1 ended with code -9 before it was up"):
        Team(3)
    assert deaths == [], "five are started again, the sixth is no accident"


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="looks into /proc")
@pytest.mark.parametrize(
    "moment", [(Worker, "end"), (launcher, "Worker"), (Team, "form"), (Server, "start"), (launcher.Launcher, "kill")]
)
def test_interrupts_at_any_moment_leave_no_files_behind(monkeypatch, wire, moment):
    """One as a rank starts or ends, or between the two: what is open is closed before it is heard."""
    where, name = moment
    real = getattr(where, name)

    def interrupted(*args, **settings):
        signal.raise_signal(signal.SIGINT)
        done = real(*args, **settings)
        signal.raise_signal(signal.SIGINT)
        return done

    forget_other_tests()
    Team(2, wire=wire).close()
    before = len(os.listdir("/proc/self/fd"))
    monkeypatch.setattr(where, name, interrupted)
    for _ in range(3):
        with pytest.raises(KeyboardInterrupt):
            Team(2, wire=wire).close()
    gc.collect()
    assert len(os.listdir("/proc/self/fd")) == before


@pytest.mark.slow
def test_a_late_message_of_the_old_ring_never_reaches_the_new_one(wire):
    def early(comm):
        for peer in range(comm.size):
            if peer != comm.rank:
                comm.send(np.full(12 * 10**5, -7.0), peer)  # too much for the pipe: some is still to be written
        if comm.rank == 0:
            send_signal(os.getpid(), "SIGKILL")
        comm.recv(0)
        comm.recv(0)

    with Team(4, wire=wire) as team:
        with pytest.raises(verdicts.RankKilled):
            rl.launch(early, world=team)
        assert team.repair() == [0]
        team.form([1, 2, 3])
        for _ in range(3):
            assert sums(rl.launch(total, world=team)) == [111.0] * 3


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="looks into /proc")
def test_rings_leave_no_files_behind(wire):
    def files(comm):
        comm.allreduce(np.ones(10**5))
        return len(os.listdir("/proc/self/fd"))

    forget_other_tests()
    with Team(3, wire=wire) as team:
        counts = []
        for _ in range(6):
            team.form([2, 1, 0])
            counts.append((len(os.listdir("/proc/self/fd")), *rl.launch(files, world=team)))
        assert counts[-1] == counts[1]


def test_what_ranks_waited_for_in_the_last_ring_is_forgotten():
    with Team(3) as team:
        with pytest.raises(verdicts.RankKilled):
            rl.launch(struck, world=team, args=(2, "SIGKILL"))
        team.repair()
        waited = [block.state[PHASE] for block in team._group.blocks[:2]]
        team.form([0, 1])
        assert waited == [RECEIVING] * 2
        assert [block.state[PHASE] for block in team._group.blocks] == [IDLE] * 2


def test_who_is_blamed_is_lost_even_if_it_lives():
    with Team(3) as team:
        assert team.repair(1) == [1]
        team.form([0, 2])
        assert sums(rl.launch(total, world=team)) == [11.0] * 2


def test_who_does_not_leave_the_old_ring_in_time_is_lost():
    def deaf(comm):
        if comm.rank == 0:
            send_signal(os.getpid(), "SIGKILL")
        while comm.rank == 1:
            try:
                comm.recv(0)
            except BaseException:
                continue
        comm.recv(0)

    with Team(3, limit=0.5) as team:
        with pytest.raises(verdicts.RankKilled):
            rl.launch(deaf, world=team)
        assert team.repair() == [0, 1]
        team.form([2])
        assert sums(rl.launch(total, world=team)) == [1.0]


def test_the_end_of_a_ring_is_no_exception_that_a_learner_catches():
    assert not issubclass(Revoked, Exception)


def test_a_call_that_leaves_messages_behind_is_followed_by_a_fresh_ring(wire):
    with Team(2, wire=wire) as team:
        rl.launch(lambda comm: comm.send(5, 1 - comm.rank), world=team)
        assert rl.launch(lambda comm: comm.sendrecv(comm.rank, 1 - comm.rank, 1 - comm.rank), world=team) == [1, 0]
        assert team.rings == 2


def test_a_closed_team_says_so():
    team = Team(1)
    team.close()
    team.close()
    for use in (lambda: rl.launch(total, world=team), team.repair, team.invite):
        with pytest.raises(verdicts.Closed, match="this team is closed"):
            use()


def test_ranks_have_no_teams():
    with pytest.raises(verdicts.RankException, match="ranks cannot start ranks"):
        rl.launch(lambda comm: Team(2), ranks=1)
