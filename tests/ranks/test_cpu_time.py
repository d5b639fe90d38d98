"""A rank that was kept from the processor is not one that was silent."""

import os
import sys
import threading
from types import SimpleNamespace
from unittest import mock

import pytest

from ringlab.ranks import _deadline
from ringlab.ranks.supervision import cpu_time


def own_seconds(before, after, passed):
    clock, times = iter([100.0, 100.0 + passed]), iter([before, after])
    with mock.patch.multiple(_deadline, time=SimpleNamespace(monotonic=clock.__next__), times_of=lambda _: next(times)):
        return _deadline.LoadClock(lambda: [1]).seconds()


@pytest.mark.parametrize(
    ("before", "after", "seconds"),
    [
        (("S", 1.0, 2.0), ("S", 1.0, 2.0), 3.0),  # slept
        (("R", 1.0, 2.0), ("T", 1.0, 2.0), 3.0),  # stopped
        (("R", 1.0, 2.0), ("R", 4.0, 2.0), 3.0),  # looped on a core of its own
        (("R", 1.0, 2.0), ("R", 1.5, 3.5), 0.5),  # looped on a sixth of a core
        (("S", 1.0, 2.0), ("R", 1.0, 2.0), 3.0 / _deadline.AT_MOST),  # was woken, and has not run yet
        (("R", 1.0, 2.0), ("S", 1.1, 4.9), pytest.approx(0.1)),  # ran a little at last, and sleeps
    ],
)
def test_only_the_time_counts_in_which_it_could_act(before, after, seconds):
    assert own_seconds({"main": before}, {"main": after}, 3.0) == seconds


def test_the_thread_that_was_kept_from_the_processor_counts():
    before = {"main": ("S", 1.0, 2.0), "writer": ("S", 0.5, 0.25)}
    assert own_seconds(before, {"main": ("S", 1.0, 2.0), "writer": ("R", 0.75, 0.25)}, 3.0) == 0.25
    assert own_seconds(before, {"main": ("S", 1.0, 2.0), "writer": ("S", 0.5, 1.25)}, 3.0) == 2.0


def test_a_thread_that_began_or_ended_meanwhile():
    sleeping = ("S", 1.0, 2.0)
    assert own_seconds({"main": sleeping}, {"main": sleeping, "writer": ("S", 0.5, 1.25)}, 3.0) == 1.75
    assert own_seconds({"main": sleeping, "writer": ("R", 0.0, 0.0)}, {"main": sleeping}, 3.0) == 3.0


def test_where_nobody_tells_all_time_counts():
    assert own_seconds({}, {}, 3.0) == 3.0


@pytest.mark.parametrize(("ran", "idle", "counted"), [(1, 0, 1), (1, 20, 10), (0, 0, 10)])
def test_starvation_is_estimated_without_proc(ran, idle, counted):
    assert own_seconds({"all": ("?", 5, 100)}, {"all": ("?", 5 + ran, 100 + idle)}, 10) == counted


@pytest.mark.skipif(sys.platform != "linux", reason="reads /proc")
def test_what_the_system_tells_of_this_process():
    state, ran, waited = cpu_time.times_of(os.getpid())[str(os.getpid())]
    assert (state, ran > 0, waited >= 0) == ("R", True, True)
    assert cpu_time.times_of(2**22 + 1) == {}


@pytest.mark.skipif(sys.platform != "linux", reason="reads /proc")
def test_each_thread_is_told_of():
    end = threading.Event()
    other = threading.Thread(target=end.wait)
    other.start()
    try:
        assert {str(os.getpid()), str(other.native_id)} <= set(cpu_time.times_of(os.getpid()))
    finally:
        end.set()
        other.join()
