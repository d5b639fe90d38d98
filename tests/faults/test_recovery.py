"""What a fault costs: who hears of it and when, how often to save, how long to wait."""

import math
import re

import numpy as np
import pytest

import ringlab as rl
from ringlab.faults.recovery.policy import Again, Elastic
from ringlab.legacy import deadlines, intervals
from ringlab.verdicts import BadInput

DAY = 24 * 3600


@pytest.mark.parametrize(
    ("cost", "between", "young", "daly", "lost"), [(60, DAY, 3220, 3180, 3.73), (300, 3 * 3600, 2546, 2350, 23.57)]
)
def test_the_formulas_of_young_and_daly(cost, between, young, daly, lost):
    assert (round(rl.faults.young(cost, between)), round(rl.faults.daly(cost, between))) == (young, daly)
    assert round(100 * rl.faults.waste(rl.faults.young(cost, between), cost, between), 2) == lost


def test_who_saves_longer_than_machines_live_saves_once_a_life():
    assert rl.faults.daly(50, 20) == 20


@pytest.mark.parametrize(("interval", "cost", "between"), [(800, 60, DAY), (3220, 60, DAY), (900, 300, 3 * 3600)])
def test_what_is_played_agrees_with_the_exact_expectation(interval, cost, between):
    """Of exponential failures: a life of mean M holds 1 / (e^((tau + C) / M) - 1) whole intervals."""
    kept = interval / between / math.expm1((interval + cost) / between)
    assert intervals.tried(interval, cost, between, failures=200_000) == pytest.approx(1 - kept, abs=0.005)
    late = intervals.tried(interval, cost, between, restart=between, failures=200_000)
    assert late == pytest.approx(1 - kept / 2, abs=0.005), "half of the time nothing runs"


def test_youngs_interval_loses_least_when_it_is_played():
    found = rl.faults.intervals(60, DAY)
    assert found.best.interval == pytest.approx(rl.faults.young(60, DAY))
    assert len(found.rows) == 7
    assert "3220 s   3.7 %" in repr(found) and repr(found).count("<- least") == 1
    assert found.figure().data[-1]["x"] == [row.interval for row in found.rows]


@pytest.mark.parametrize(
    ("call", "says"),
    [
        (lambda: rl.faults.young(0, 1), "cost=0 is not a valid number of seconds"),
        (lambda: rl.faults.daly(1, -1), "between=-1 is not a valid number of seconds"),
        (lambda: rl.faults.intervals(choices=[]), "choices is empty"),
        (lambda: rl.faults.intervals(choices=[1, "often"]), "choices='often' is not a valid number"),
        (lambda: rl.faults.deadlines([0, 0]), "silences are all 0"),
        (lambda: rl.faults.deadlines([1]), "silences has 1 times"),
        (lambda: rl.faults.deadlines(fixed=[0]), "fixed=0 is not a valid number of seconds"),
        (lambda: rl.faults.witness(), "faults is empty"),
        (lambda: rl.faults.witness("crash"), "'crash' strikes nobody here"),
        (lambda: rl.faults.witness(rl.faults.crash(4, 0)), r"crash\(rank=4.* never strike\n.*ranks 0 to 3"),
    ],
)
def test_what_cannot_be_is_said(call, says):
    with pytest.raises(BadInput, match=says):
        call()


def test_a_limit_that_learns_follows_the_silences():
    """From a mean of 8 and a deviation of 4: 8 + 16; then 8 + (16 - 8) / 8 and 4 + (8 - 4) / 4, and so on."""
    assert deadlines.learning([8, 16, 9]) == [1.0, 24.0, 9 + 4 * 5]
    assert deadlines.learning([8, 16, 9], floor=26) == [1.0, 26, 29]


def test_a_fixed_limit_is_too_short_or_too_long_and_one_that_learns_is_neither():
    short, middle, long, learning = rl.faults.deadlines().rows
    assert (short.false_alarms, middle.false_alarms, long.false_alarms) == (200, 200, 0)
    assert learning.false_alarms < 10
    assert learning.waited < long.waited / 5


@pytest.mark.slow
def test_death_is_heard_at_once_silence_at_the_limit_and_a_straggler_by_nobody():
    faults = rl.faults
    seen = faults.witness(faults.crash(2, 1), faults.stop(2, 1), faults.delay(1, 2, 0.2), timeout=0.8)
    assert repr(seen).splitlines() == [
        "crash: KILLED, and ranks 0, 1 and 3 hear of it at once",
        "stop: STALL, and ranks 0, 1 and 3 hear of it at the time limit",
        "delay: nobody is told, and ranks 0, 2 and 3 are late, all of them",
    ]
    assert min(seen.sights[2].seconds.values()) >= 0.2, "nobody finishes before the delayed message"
    assert len(re.findall("rank [0-3]:", seen.table())) == 9
    assert [trace["name"] for trace in seen.figure().data] == ["crash", "stop", "delay"]


def test_a_fault_beyond_the_last_round_is_told():
    with pytest.raises(BadInput, match=r"crash\(rank=1, round=6.* would never strike"):
        rl.faults.witness(rl.faults.crash(1, 6))


def test_a_slow_link_delays_every_message_from_its_round_on():
    """In virtual time: 2 rounds, then 4 sends that each come 10 later than the one before, and the last one's way."""
    run = rl.run("ring", wire="virtual", wraps=[rl.faults.slow(rank=1, round=2, seconds=10)])
    once = rl.run("ring", wire="virtual", wraps=[rl.faults.delay(rank=1, round=2, seconds=10)])
    assert run.verdict is once.verdict is None
    assert once.seconds == 6 + 10 and run.seconds == 2 + 4 * 10 + 1


def test_calls_on_an_elastic_team_count_on_all_ranks_or_on_none():
    def mine(comm):
        return comm.allreduce(np.array([10.0**comm.rank]))[0]

    with Elastic(4, "spare", spares=1) as elastic:
        assert elastic.call(mine) == [1111.0] * 4
        elastic.team.kill(1)
        with pytest.raises(Again):
            elastic.call(mine)
        assert elastic.call(mine) == [1111.0] * 4
        elastic.team.kill(0)
        with pytest.raises(Again):
            elastic.call(mine)
        assert elastic.call(mine) == [111.0] * 3
        assert [repair.lost for repair in elastic.repairs] == [1, 1]
