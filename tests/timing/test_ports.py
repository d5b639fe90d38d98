"""A formula and a run assume the same ports, or the user is told. Any other warning fails these tests."""

import functools
from fractions import Fraction

import numpy as np
import pytest

import ringlab as rl

NETWORK = rl.Network(Fraction(5, 10**6), Fraction(1, 10**10))
SIZE = 1600
NBYTES = 8 * SIZE
SWITCHES = ["switch", "nvls", rl.switch_allreduce, rl.nvls_allreduce]


def simulated(algorithm, network, ranks=8):
    return rl.run(algorithm, ranks=ranks, size=SIZE, wire="virtual", network=network).seconds


@pytest.mark.parametrize("algorithm", SWITCHES)
@pytest.mark.parametrize("ranks", [8, np.int64(8)])
@pytest.mark.parametrize("network", [NETWORK, NETWORK.but(multiport=[7]), NETWORK.but(ports="per-neighbour")])
def test_with_a_port_per_worker_the_run_equals_the_formula(algorithm, ranks, network):
    formula = rl.cost.seconds(algorithm, ranks, NBYTES, network=network)
    assert simulated(algorithm, network, ranks) == formula
    assert rl.compare([algorithm], NBYTES, NETWORK, ranks).rows[0].seconds == formula


def test_a_switch_has_its_ports_without_a_network_and_inside_a_partial():
    assert simulated("switch", None) == rl.cost.rounds("switch", 8)
    in_halves = functools.partial(rl.switch_allreduce, pieces=2)
    formula = rl.cost.seconds("switch", 8, NBYTES, network=NETWORK, pieces=2)
    assert simulated(in_halves, NETWORK) == rl.compare([in_halves], NBYTES, NETWORK, 8).rows[0].seconds == formula


def test_one_worker_needs_only_one_port():
    assert simulated("switch", NETWORK, ranks=2) == rl.cost.seconds("switch", 2, NBYTES, network=NETWORK)


@pytest.mark.parametrize(
    ("algorithm", "multiport", "ports"), [("switch", [0, 7], None), ("switch", [7], 1), ("star", [7], None)]
)
def test_a_formula_still_names_the_ports_that_it_ignores(algorithm, multiport, ports):
    with pytest.warns(UserWarning, match="multiport="):
        rl.cost.seconds(algorithm, 8, NBYTES, ports=ports, network=NETWORK.but(multiport=multiport))


@pytest.mark.parametrize("name", ["switch", "nvls"])
def test_an_audit_gives_no_advice_on_a_network_that_is_not_the_users(name):
    assert rl.audit("seconds > 0 if P == 3", name, tries=0).stands


@pytest.mark.parametrize(("ports", "winner"), [(1, "ring"), ("per-neighbour", "two_way_ring")])
def test_the_map_of_winners_agrees_with_the_simulation_of_a_two_way_ring(ports, winner):
    network, names = NETWORK.but(ports=ports), ["two_way_ring", "ring"]
    assert {rl.compare(names, nbytes, network, 8).fastest for nbytes in (10**4, 10**8)} == {winner}
    text = str(rl.winners(network, names, ranks=[8], smallest=10**4, largest=10**8, tolerance=0))
    assert ["P", "=", "8", winner] in [line.split() for line in text.splitlines()]
    (loser,) = set(names) - {winner}
    assert f"nowhere: {loser}" in text


@pytest.mark.parametrize("wire", ["virtual", "pipe"])
def test_the_run_its_trace_and_its_player_count_the_rounds_of_a_switch_alike(wire):
    run = rl.run("switch", ranks=8, wire=wire)
    assert run.rounds == run.trace.rounds == rl.show(run).data()["R"] == 9
    assert [(event.rank, event.peer) for event in run.trace.events if event.round == 0 and event.kind == "send"] == [
        (worker, 7) for worker in range(7)
    ]


def test_so_does_a_program():
    done = rl.launch(lambda comm: comm.allreduce(np.ones(8), algorithm="switch"), 8, "virtual")
    assert done.seconds == done.trace.rounds == done.trace.schedules[0].rounds == 9


def test_rounds_use_the_ports_of_any_function_program_or_failure():
    def mine(chunks, rank, send, recv):
        return rl.direct_allreduce(chunks, rank, send, recv)

    def stuck(chunks, rank, send, recv):
        mine(chunks, rank, send, recv)
        recv((rank + 1) % len(chunks))

    network = NETWORK.but(ports="per-neighbour")
    assert rl.run(mine, wire="virtual", network=network).rounds == 2
    assert rl.run("direct", ranks=65, size=65, wire="virtual", network=network).rounds == 2  # no dry run
    done = rl.launch(lambda comm: comm.allreduce(np.ones(4), algorithm="direct"), 4, "virtual", network=network)
    assert done.trace.rounds == done.trace.schedules[0].rounds == 2
    with pytest.raises(rl.Deadlock) as caught:
        rl.run(stuck, wire="virtual", network=network)
    assert caught.value.round == caught.value.trace.rounds == 2


def test_collectives_with_and_without_a_switch_may_follow_each_other_at_once():
    def program(comm):
        names = ["star", "switch", "tree", "nvls", "switch", "star"]
        comm.isend(comm.rank, (comm.rank + 1) % comm.size, tag=1)
        requests = [comm.iallreduce(np.full(8, k), algorithm=name) for k, name in enumerate(names)]
        return [request.wait()[0] for request in requests], comm.recv((comm.rank - 1) % comm.size, tag=1)

    for rank, (sums, note) in enumerate(rl.launch(program, 4, "virtual", network=NETWORK)):
        assert (sums, note) == ([4 * k for k in range(6)], (rank - 1) % 4)
