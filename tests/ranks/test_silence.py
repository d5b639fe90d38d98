"""A silent rank is blamed for the time in which it could have moved, and not for that in which it had no core."""

from types import SimpleNamespace

import pytest

from ringlab.ranks import _deadline
from ringlab.ranks.supervision.monitor import RankState
from ringlab.ranks.supervision.silence import Silence

STATE = RankState(0, 0, 0, moved=7, line=0, checks=0)


class Clock:
    seconds = 0.0


def on_a_core(monkeypatch, clock, share):
    """Let the rank want a core all the time, and get this share of one."""
    monkeypatch.setattr(_deadline, "time", SimpleNamespace(monotonic=lambda: clock.seconds))
    monkeypatch.setattr(_deadline, "times_of", lambda pid: {"main": ("R", share * clock.seconds, 0.0)})


def until_blamed(monkeypatch, share, limit, most=1000.0):
    """(seconds until one rank is blamed that gets such a share of a core, when it was asked where it is)."""
    clock, asked = Clock(), []

    on_a_core(monkeypatch, clock, share)
    rank = SimpleNamespace(
        channel=SimpleNamespace(moved=0), process=SimpleNamespace(pid=1), ask=lambda: asked.append(clock.seconds)
    )
    mine = Silence([rank], clock)
    while clock.seconds < most:
        mine.note([STATE])
        if mine.too_long(0, limit, waits=False):
            return clock.seconds, asked
        clock.seconds += 0.25
    return None, asked


@pytest.mark.parametrize(
    ("share", "seconds", "asked"),
    [
        (1, 5.25, 4.75),  # it had a core all the time
        (0.5, 9.5, 9.0),  # half a second, and then half of nine
        (0.01, 150.0, 141.0),  # thirty times its limit is all that it gets
    ],
)
def test_a_rank_has_its_whole_limit_on_a_core(monkeypatch, share, seconds, asked):
    assert until_blamed(monkeypatch, share, 5) == (seconds, [asked])


def test_who_moves_begins_anew():
    clock = Clock()
    rank = SimpleNamespace(channel=SimpleNamespace(moved=0))
    mine = Silence([rank, rank], clock)
    mine.note([STATE, STATE])
    clock.seconds = 3
    mine.note([STATE._replace(moved=8), STATE])
    assert (mine.of(0), mine.of(1)) == (0, 3)
    assert mine.latest(within=1) == [0]
    assert mine.latest(within=3) == [0, 1]


def one_rank(monkeypatch, share):
    rank = SimpleNamespace(channel=SimpleNamespace(moved=0), process=SimpleNamespace(pid=1), ask=lambda: None)
    clock = Clock()
    on_a_core(monkeypatch, clock, share)
    return Silence([rank], clock), clock


def test_time_spent_waiting_for_a_peer_does_not_count_once_the_wait_is_over(monkeypatch):
    mine, clock = one_rank(monkeypatch, 1)
    for clock.seconds in range(20):
        mine.note([STATE], stuck={0})
        mine.too_long(0, 5, waits=True)
    assert mine.too_long(0, 5, waits=True)
    mine.note([STATE], stuck=())  # its message has come, and it has not had a core since
    assert not mine.too_long(0, 5, waits=False)


def test_a_rank_without_a_core_is_not_blamed_because_the_caller_looked_late(monkeypatch):
    mine, clock = one_rank(monkeypatch, 0.01)
    for clock.seconds in (0, 0.24, 0.49, 0.6, 0.8, 2.0):
        mine.note([STATE])
        assert not mine.too_long(0, 0.5, waits=False)
