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


def hinted_wraps(**guess):
    with pytest.raises(rl.BadInput) as caught:
        rl.run("ring", **guess)
    assert "partial" not in str(caught.value)
    return eval(re.search(r"wraps=(\[.*\])", str(caught.value))[1])


def test_the_hints_for_faults_work():
    assert rl.run("ring", wire="virtual", network="400G", wraps=hinted_wraps(delay=1)).seconds >= 0.1
    with pytest.raises(rl.RankKilled):
        rl.run("ring", wraps=hinted_wraps(kill=1))


@pytest.mark.parametrize("copies", ["all_gather", rl.algorithms.broadcast, rl.algorithms.direct.direct_all_gather])
def test_a_phase_that_only_copies_refuses_a_mean(copies):
    half = rl.run("reduce_scatter", [[1.0, 2, 3], [4, 5, 6], [7, 8, 9]], op="mean", wire="virtual")
    with pytest.raises(rl.BadInput, match="only copies"):
        rl.run(copies, half.outputs, op="mean", wire="virtual")
    assert rl.run("all_gather", half.outputs, wire="virtual").outputs[0].tolist() == [4, 5, 6]
