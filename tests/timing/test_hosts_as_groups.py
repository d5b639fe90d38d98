"""A two-level algorithm takes the network's hosts as its groups, in every call."""

import functools

import numpy as np
import pytest

import ringlab as rl

NEAR, FAR = (5e-6, 1 / 200e9), (10e-6, 1 / 12.5e9)
NETWORK = rl.Network(*NEAR, groups=(8, *FAR))
NBYTES = 2**14


def compared(algorithm, ranks, nbytes=NBYTES):
    return rl.compare([algorithm], nbytes, NETWORK, ranks).rows[0].seconds


def run(algorithm, ranks, nbytes=NBYTES):
    return rl.run(algorithm, ranks=ranks, size=nbytes // 8, wire="virtual", network=NETWORK).seconds


def launched(algorithm, ranks, nbytes=NBYTES):
    def program(comm):
        comm.allreduce(np.ones(nbytes // 8), algorithm=algorithm)

    return rl.launch(program, ranks, "virtual", network=NETWORK).seconds


def formula(algorithm, ranks, nbytes=NBYTES):
    return rl.cost.seconds(algorithm, ranks, nbytes, network=NETWORK)


@pytest.mark.parametrize("seconds", [compared, run, launched, formula])
@pytest.mark.parametrize("name", ["hierarchical", "leader"])
@pytest.mark.parametrize("ranks", [4, 8, 16])
def test_the_groups_are_the_hosts(seconds, name, ranks):
    expected = rl.cost.seconds(name, ranks, NBYTES, *NEAR, group=min(ranks, 8), across=FAR)
    assert seconds(name, ranks) == pytest.approx(expected)


@pytest.mark.parametrize("seconds", [compared, run, launched])
def test_a_partial_keeps_its_own_groups_or_takes_the_hosts(seconds):
    by_host = formula("hierarchical", 16)
    assert seconds(functools.partial(rl.hierarchical_allreduce), 16) == pytest.approx(by_host)
    assert seconds(functools.partial(rl.hierarchical_allreduce, group=4), 16) != pytest.approx(by_host)


@pytest.mark.parametrize("seconds", [compared, run, launched, formula])
def test_on_hosts_that_are_not_full_the_groups_are_the_largest_that_fit(seconds):
    expected = rl.cost.seconds("hierarchical", 12, 12 * 2**10, *NEAR, group=4, across=FAR)
    assert seconds("hierarchical", 12, 12 * 2**10) == pytest.approx(expected)


@pytest.mark.parametrize(("members", "group"), [(range(6), 2), (range(2, 6), 2), (range(1, 8), 1), (range(4, 8), 4)])
def test_so_are_those_of_a_subgroup(members, group):
    def program(comm, algorithm):
        if mine := comm.split(0 if comm.rank in members else None):
            return mine.allreduce(np.ones(84), algorithm=algorithm).tolist()

    network = NETWORK.but(groups=(4, *FAR))
    algorithms = "hierarchical", functools.partial(rl.hierarchical_allreduce, group=group)
    found, chosen = (rl.launch(program, 8, "virtual", (one,), network=network) for one in algorithms)
    assert found[members[0]] == [len(members)] * 84
    assert (found.seconds, found.sent) == (chosen.seconds, chosen.sent)


@pytest.mark.parametrize("wire", ["virtual", "pipe", "shm"])
def test_the_trace_is_that_of_the_chosen_groups(wire):
    network = rl.Network(1e-6, 0, groups=(2, 1e-5, 0))
    found = rl.run("hierarchical", ranks=6, wire=wire, network=network)
    chosen = rl.run(functools.partial(rl.hierarchical_allreduce, group=2), ranks=6, wire="virtual")
    assert found.verdict is None and found.trace.table() == chosen.trace.table()
    assert found.trace.source == rl.run("hierarchical", wire="virtual").trace.source
