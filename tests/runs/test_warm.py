"""The worlds that `rl.run` keeps: there when a call comes, and at rest when none does."""

import math

import pytest

import ringlab as rl
from ringlab.runs import warm


@pytest.fixture
def shared(monkeypatch):
    monkeypatch.setattr(warm, "IDLE_SECONDS", 0.2)
    kept = warm._Shared()
    yield kept
    kept.get(1).close()


@pytest.mark.slow
def test_ranks_rest_each_time_that_nobody_called_for_a_while(shared, monkeypatch):
    rest_when_idle = warm._Elastic.rest_when_idle

    def rest_only_after_the_call(world, seconds):
        """The first call imports modules, which can take longer than this test's idle time."""
        return rest_when_idle(world, seconds if called else math.inf)

    monkeypatch.setattr(warm._Elastic, "rest_when_idle", rest_only_after_the_call)
    for _ in range(3):
        called = False
        world = shared.get(2)
        watch = shared._janitor
        assert rl.run("ring", ranks=2, world=world).outputs[0].tolist() == [11] * 8
        called = True
        watch.join(60)
        assert not watch.is_alive() and shared._janitor is None
        assert world._group is None and world._starter is None


def test_a_world_that_is_asked_for_does_not_rest_before_its_call(shared):
    world = shared.get(2)
    world.used -= 100
    assert shared.get(2) is world
    assert not world.rest_when_idle(50)


@pytest.mark.slow
def test_the_world_that_replaces_a_closed_one_rests_too(shared, monkeypatch):
    monkeypatch.setattr(warm, "IDLE_SECONDS", 2)
    shared.get(2).close()
    world = shared.get(2)
    shared._janitor.join(60)
    assert world._group is None and world._starter is None
