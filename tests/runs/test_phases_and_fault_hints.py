"""One phase runs by its name, and a guessed argument for a fault gets a hint that works."""

import re

import numpy as np
import pytest

import ringlab as rl


@pytest.mark.parametrize("name", ["reduce_scatter", "all_gather"])
def test_a_phase_runs_by_name(name):
    named, given = (rl.run(phase, wire="virtual") for phase in (name, getattr(rl, name)))
    assert np.array_equal(named.outputs, given.outputs)
    assert (repr(named), named.trace.events) == (repr(given), given.trace.events)
    assert name not in rl.ALGORITHMS


def test_an_all_gather_says_that_it_divided():
    copied, divided = (rl.run("all_gather", ranks=3, op=op, wire="virtual") for op in ("sum", "mean"))
    assert np.array_equal(divided.outputs, np.divide(copied.outputs, 3))
    assert re.search("divided.* by 3", repr(divided))
    assert "divided" not in repr(copied) + repr(rl.run("ring", op="mean", wire="virtual"))


def hinted_wraps(**guess):
    with pytest.raises(rl.BadInput) as caught:
        rl.run("ring", **guess)
    assert "partial" not in str(caught.value)
    return eval(re.search(r"wraps=(\[.*\])", str(caught.value))[1])


def test_the_hints_for_faults_work():
    assert rl.run("ring", wire="virtual", network="400G", wraps=hinted_wraps(delay=1)).seconds >= 0.1
    with pytest.raises(rl.RankKilled):
        rl.run("ring", wraps=hinted_wraps(kill=1))
