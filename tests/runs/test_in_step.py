"""All ranks of a ring at once: the same numbers, events and times as when they take turns."""

from fractions import Fraction

import numpy as np
import pytest

import ringlab as rl
from ringlab.runs import in_step
from ringlab.runs.simulate import simulate

NETWORKS = {
    "rounds": rl.Network(1, 0),
    "seconds": rl.Network(1e-6, 3e-9),
    "exact": rl.Network(Fraction(1, 3), Fraction(1, 7), gamma=Fraction(1, 11)),
    "additions cost": rl.Network(1e-6, 1e-9, gamma=2e-9),
    "a port per neighbour": rl.Network(1e-6, 1e-9, ports="per-neighbour"),
}


@pytest.mark.slow
@pytest.mark.parametrize("ranks", [1, 2, 3, 4, 7, 16])
@pytest.mark.parametrize("network", NETWORKS)
def test_numbers_events_and_times_are_those_of_ranks_that_take_turns(ranks, network):
    network, draw = NETWORKS[network], np.random.default_rng(ranks)
    for size in (0, 1, ranks, ranks + 1, 5 * ranks + 2):
        for function in (rl.ring_allreduce, rl.reduce_scatter, rl.all_gather):
            for op in ("sum", "max"):
                buffers = [draw.normal(size=size).astype("f4") for _ in range(ranks)]
                returned, steps = in_step.play(function, buffers, op, network, None)
                expected, wire = simulate(function, [b.copy() for b in buffers], op, network, lines="ours")
                assert np.array_equal(returned, expected), "bit for bit"
                assert [steps[rank] for rank in range(ranks)] == wire.events
                assert steps.now == wire.now


def test_the_counts_are_those_of_the_events():
    run = rl.run("ring", ranks=3, size=4, wire="virtual")  # chunks of 2, 1 and 1 elements of 8 bytes
    # rank r sends chunks r, r-1, r+1, r and receives r-1, r-2, r, r-1: all 32 bytes and c[r], or c[r-1], once more
    assert (run.sent, run.received, run.messages) == ((48, 40, 40), (40, 48, 40), (4, 4, 4))
    assert [sum(e.nbytes for e, _ in run.trace.by_rank(r) if e.kind == "send") for r in range(3)] == [48, 40, 40]


@pytest.mark.parametrize(
    ("function", "network", "wire_dtype"),
    [
        (rl.star_allreduce, rl.Network(1, 0), None),
        (rl.ring_allreduce, rl.Network(1, 0).slow_rank(1, 3), None),
        (rl.ring_allreduce, rl.Network(1, 0, eager=8), None),
        (rl.ring_allreduce, rl.Network(1, 0), "float16"),
        (lambda chunks, rank, send, recv: chunks, rl.Network(1, 0), None),
    ],
)
def test_where_ranks_differ_they_take_turns(function, network, wire_dtype):
    assert not in_step.applies(function, network, wire_dtype)


@pytest.mark.night
def test_four_thousand_ranks():
    run = rl.run("ring", ranks=4096, size=4096, wire="virtual", network=rl.Network(1, 0))
    assert run.verdict is None
    assert run.seconds == 2 * 4095
    assert set(run.messages) == {2 * 4095}


def test_one_rank_has_no_steps_and_its_trace_ends():
    run = rl.run("ring", ranks=1, wire="virtual")
    assert run.trace.events == ()
    assert list(in_step.Steps(2, rl.Network(0, 0))) == [[], []]
