"""One algorithm on one network has one time, one count of rounds and one error, whichever call is asked.

The truth is `rl.run` on the virtual wire. Each seed draws a network, a number of ranks and a buffer.
"""

import functools
import random
import re

import numpy as np
import pytest

import ringlab as rl
from ringlab.classroom.explorer import _cost, _gradients, _runs
from ringlab.classroom.explorer._answers import ANSWERS
from ringlab.classroom.explorer._setting import Algorithm, Setting
from ringlab.views.scenes.drift_sums import percent

TWO_LEVELS = ("hierarchical", "leader")
SEEDS = [pytest.param(seed, marks=[] if seed in (0, 3, 5, 6) else pytest.mark.night) for seed in range(80)]
ALPHA, BETA = 2**-23, 2**-36  # their multiples add exactly, so that rounding does not break ties at a port
PLAIN = rl.Network(5e-6, 1e-10)


@functools.cache
def case(seed):
    """The seed's lowest bits switch on ports, gamma and hosts."""
    rng = random.Random(seed)
    ranks = rng.randint(3, 9)

    def draw(unit):
        return rng.randint(1, 100) * unit

    network = rl.Network(draw(ALPHA), draw(BETA))
    if seed & 1:
        network = network.but(ports="per-neighbour")
    if seed & 2:
        network = network.but(gamma=draw(BETA))
    if seed & 4:
        network = network.but(groups=(rng.randint(2, 4), draw(4 * ALPHA), draw(4 * BETA)))
    size = 4 * ranks * rng.randint(1, 100)
    runs = {name: rl.run(name, ranks=ranks, size=size, wire="virtual", network=network) for name in rl.ALGORITHMS}
    return ranks, size, network, runs


def each_alone(comm, names, size):
    """The time of each all-reduce, when all ranks begin it together."""
    took = []
    for start, name in enumerate(names):
        comm.sleep(start - comm._endpoint.now())
        comm.allreduce(np.ones(size), algorithm=name)
        took.append(comm._endpoint.now() - start)
    return took


@pytest.mark.parametrize("seed", SEEDS)
def test_programs_comparisons_and_the_explorer_agree_with_the_run(seed):
    ranks, size, network, runs = case(seed)
    launched = rl.launch(each_alone, ranks, "virtual", (list(runs), size), network=network)
    comparison = rl.compare(list(runs), 8 * size, network, ranks)
    clock = rl.Network(1, 0, ports=network.ports, groups=network.groups and (network.groups[0], 1, 0))
    for (name, run), in_program in zip(runs.items(), np.max(list(launched), axis=0), strict=True):
        setting = Setting(Algorithm(name), ranks=ranks, size=size, dtype="fp64", network=network)
        explored, row = _cost.cost_of(setting), comparison[name]
        assert [in_program, row.seconds, explored.seconds] == pytest.approx([run.seconds] * 3, rel=1e-6), name
        rounds = rl.run(name, ranks=ranks, size=size, wire="virtual", network=clock).seconds
        animated = _runs.example(setting).outcome
        assert {run.rounds, run.trace.rounds, row.rounds, explored.rounds, animated.rounds} == {rounds}, name


@pytest.mark.parametrize("seed", SEEDS)
def test_a_formula_gives_the_time_of_the_run_or_bounds_it(seed):
    ranks, size, network, runs = case(seed)
    for name in TWO_LEVELS if network.groups else runs:
        form = rl.cost.cost(name, ranks, 8 * size, network=network)
        assert form.least - 1e-9 <= runs[name].seconds / form.seconds <= form.most + 1e-9, name
        (line,) = rl.curves(network, ranks=[ranks, 16], nbytes=8 * size, algorithms=[name]).to_plotly().data
        assert line.y[0] == pytest.approx(form.seconds, rel=1e-3), name


@pytest.mark.parametrize("seed", range(4))
def test_every_call_names_the_same_winner(seed):
    ranks, size, network, runs = case(seed)
    names, nbytes = ["ring", "direct", "star", "switch"], 8 * size
    on_map = re.search(r"P = \d+ +(\w+)", rl.winners(network, names, [ranks], nbytes, 1.01 * nbytes).text)[1]
    by_formula = rl.cost.fastest(ranks, nbytes, algorithms=names, network=network)
    for winner in (on_map, by_formula, rl.compare(names, nbytes, network, ranks).fastest):
        assert runs[winner].seconds == pytest.approx(min(runs[name].seconds for name in names))


@pytest.mark.parametrize("gamma", [0, 5e-11, 3e-10])
@pytest.mark.parametrize("pair", [("doubling", "halving"), ("tree", "ring"), ("tree", "direct")])
def test_at_the_switch_point_two_runs_take_equally_long(pair, gamma):
    network = PLAIN.but(gamma=gamma)
    few, many = rl.compare(pair, rl.cost.switch_point(*pair, 8, network=network), network, 8).rows
    assert few.seconds == pytest.approx(many.seconds)


def test_the_labels_in_a_message_keep_their_size():
    def labelled(chunks, rank, send, recv):
        p = len(chunks)
        for step in range(2 * p - 2):
            send(((rank - step) % p, chunks[(rank - step) % p]), (rank + 1) % p)
            index, part = recv((rank - 1) % p)
            chunks[index] = chunks[index] + part if step < p - 1 else part
        return chunks

    run = rl.run(labelled, ranks=4, size=6000, wire="virtual", network=PLAIN)
    assert rl.compare([labelled], 48_000, PLAIN, 4).rows[0].seconds == pytest.approx(run.seconds, rel=1e-9)


def test_a_wrong_sum_is_marked_and_never_wins():
    def guessed(chunks, rank, send, recv):
        return [len(chunks) * chunk for chunk in chunks]

    def in_bf16(chunks, rank, send, recv):
        bf16 = rl.numerics.dtype_of("bf16")
        return rl.ring_allreduce(chunks, rank, lambda x, dst: send(x.astype(bf16), dst), recv)

    wrong = [guessed, rl.reduce_scatter, rl.bugs.mixed_numbering]
    comparison = rl.compare([*wrong, in_bf16, "ring"], ranks=4)
    assert comparison.fastest == "in_bf16"
    marked = ["wrong" in line for line in str(comparison).splitlines()[2:]]
    assert marked == ["wrong" in name for name in comparison.figure().data[0]["y"][::-1]] == [True] * 3 + [False] * 2
    assert rl.compare(wrong, ranks=4).fastest is None


def test_a_bandwidth_between_hosts_gets_the_advice_of_beta():
    with pytest.raises(rl.BadInput, match=r"beta=1 / 2.5e\+10"):
        rl.cost.seconds("hierarchical", 16, 1e6, network=PLAIN.but(groups=(4, 5e-6, 25e9)))


@pytest.mark.parametrize("name", sorted(set(rl.ALGORITHMS) - {"pass_around"}))  # whose ranks end with different sums
def test_the_drift_figure_prints_the_error_of_the_run(name):
    rng = np.random.default_rng(list(name.encode()))
    values = rng.standard_normal((9, rng.integers(100, 3000)))
    values[rng.integers(9)] *= 100
    run = rl.run(name, list(values), wire="virtual", dtype="fp16")
    shown = rl.show_drift(values, algorithm=name, view="order")
    assert shown._sums(rl.ALGORITHMS[name], 9, "your data", "fp16").totals.with_inputs == pytest.approx(run.error)
    ring = rl.run("ring", list(values), wire="virtual", dtype="fp16")
    assert percent(ring.error) in repr(shown)


@pytest.mark.parametrize("name", TWO_LEVELS)
def test_the_explorer_sums_and_animates_the_groups_that_it_times(name):
    network = PLAIN.but(groups=(6, 1e-5, 1e-9))
    setting = Setting(Algorithm(name), ranks=18, dtype="fp16", network=network)
    run = rl.run(name, list(_gradients.exact(18, "fp16")), wire="virtual", network=network, dtype="fp16")
    assert ANSWERS["Drift"](setting).value == pytest.approx(run.error)
    assert _runs.example(setting).outcome.rounds == rl.run(name, ranks=12, wire="virtual", network=network).rounds
