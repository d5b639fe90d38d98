"""algorithm="auto": what it takes for which size, and that it says so."""

import re
from fractions import Fraction

import numpy as np
import pytest

import ringlab as rl
from ringlab.utils.format_units import in_unit
from ringlab.wires import choice, rounds
from ringlab.wires.choice import REAL, choose

NETWORK = rl.Network(Fraction(1), Fraction(1, 1000), Fraction(1, 3000))


@pytest.mark.parametrize("name", ["ring", "doubling"])
@pytest.mark.parametrize("ranks", [2, 3, 4, 6, 8, 13])
def test_its_forms_are_those_of_the_cost_model(name, ranks):
    rounds, sent, added = getattr(choice, name)(ranks)
    nbytes = 840 * 13  # every number of ranks here divides it
    mine = rounds * NETWORK.alpha + nbytes * (Fraction(sent).limit_denominator(100) * NETWORK.beta)
    mine += nbytes * Fraction(added).limit_denominator(100) * NETWORK.gamma
    assert mine == rl.cost.seconds(name, ranks, nbytes, NETWORK.alpha, NETWORK.beta, NETWORK.gamma)


@pytest.mark.parametrize("ranks", [2, 4, 8])
def test_on_a_network_it_takes_what_the_simulation_finds_quickest(ranks):
    for size in (8, 80, 800, 8000, 80_000):
        inputs = [np.full(size, rank + 1.0) for rank in range(ranks)]
        seconds = {
            name: rl.run(name, inputs, wire="virtual", network=NETWORK).seconds
            for name in ("ring", "doubling", "halving")
        }
        run = rl.run("auto", inputs, wire="virtual", network=NETWORK)
        assert run.seconds == min(seconds.values())
        assert run.algorithm == f"{run.choice.name}_allreduce"


def test_real_wires_take_few_messages_for_small_buffers_and_few_bytes_for_large_ones():
    for wire in ("pipe", "shm"):
        found = [choose(8, nbytes, REAL[wire]).name for nbytes in (8, 4096, 2**22, 2**26)]
        assert found == ["doubling", "doubling", "direct", "direct"]
        assert [choose(2, nbytes, REAL[wire]).name for nbytes in (8, 2**26)] == ["doubling", "ring"]
        assert choose(1, 8, REAL[wire]).name == "ring"


def test_a_run_says_what_was_taken_and_why():
    run = rl.run("auto", ranks=8, wire="virtual")
    assert repr(run) == (
        "auto: doubling_allreduce, 8 ranks over virtual: 24 messages, 1536 bytes, every rank holds the sum"
    )
    assert run.choice.why == "64 bytes on 8 ranks: doubling 3 rounds, 3 s; halving 6 rounds, 6 s; ring 14 rounds, 14 s"
    assert rl.run("ring", wire="virtual").choice is None


@pytest.mark.parametrize("ranks", [3, 4, 8])
def test_it_gives_the_rounds_that_direct_takes_beside_those_that_it_counts(ranks):
    rounds = rl.run("direct", ranks=ranks, wire="virtual").rounds
    estimates, _, remark = choose(ranks, 64, REAL["pipe"]).why.partition("(")
    assert f"direct {ranks} rounds" in estimates
    assert "direct" in remark and re.findall(r"\d+", remark) == [str(rounds), str(ranks)]


def test_there_is_no_remark_on_direct_where_its_count_is_true_or_absent():
    assert "(" not in choose(2, 64, REAL["pipe"]).why + choose(4, 64, NETWORK).why


@pytest.mark.parametrize("links", [NETWORK, NETWORK.slow_link(0, 1, 2)])
def test_with_a_port_per_neighbour_it_sends_all_chunks_at_once(links):
    networks = (links, links.but(ports="per-neighbour"))
    one, many = (rl.run("auto", ranks=8, wire="virtual", network=network) for network in networks)
    assert one.choice.name != many.choice.name == "direct" and many.rounds == 2 and many.seconds < one.seconds


def test_a_program_may_leave_the_choice_to_comm():
    def program(comm):
        found = []
        for size in (2, 2**18, 2):
            total = comm.allreduce(np.ones(size), algorithm="auto")
            found.append((float(total.max()), comm.choice.name))
        return found

    with rl.World(4, "shm") as world:
        assert world.launch(program) == [[(4.0, "doubling"), (4.0, "direct"), (4.0, "doubling")]] * 4


HOSTS = rl.Network(1e-6, 1e-11, groups=(4, 1e-5, 1e-9))
UNEQUAL = [
    (16, HOSTS),
    (12, HOSTS.but(gamma=1e-11)),
    (16, rl.Network(1e-6, 1e-11, groups=(8, 1e-5, 1e-9))),
    (8, rl.Network(1e-6, 1e-10).slow_link(0, 4, 100)),
    (6, rl.Network(1e-6, 1e-10, slow={2: 10})),
]


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore:hierarchical_allreduce ignores your network's hosts")
@pytest.mark.parametrize("size", [48, 65_520])
@pytest.mark.parametrize(("ranks", "network"), UNEQUAL)
def test_on_unequal_links_it_is_near_the_fastest_and_reports_a_time_near_the_runs(ranks, network, size):
    how = {"ranks": ranks, "size": size, "wire": "virtual", "network": network}
    run = rl.run("auto", **how)
    rivals = [rl.run(name, **how).seconds for name in ("ring", "doubling", "halving", "hierarchical")]
    assert run.seconds <= 1.5 * min(rivals)
    assert run.verdict is None
    steps = getattr(rounds, run.choice.name)(ranks, *[run.choice.group] * bool(run.choice.group))
    estimate = rounds.seconds(steps, 8 * size, network, range(ranks))
    assert run.seconds == pytest.approx(estimate, rel=0.3)
    assert in_unit(estimate) in run.choice.why.partition(";")[0]


def test_on_unequal_links_the_estimate_includes_the_additions():
    ranks, nbytes, gamma = 8, 2**20, 1e-9
    free, costly = (
        rounds.seconds(rounds.ring(ranks), nbytes, HOSTS.but(gamma=one), range(ranks)) for one in (0, gamma)
    )
    assert costly - free == pytest.approx((ranks - 1) / ranks * nbytes * gamma)


def test_a_subgroup_chooses_by_the_links_between_its_own_ranks():
    def program(comm):
        names = []
        for color in (0, comm.rank // 4, comm.rank % 4):
            group = comm.split(color)
            assert group.allreduce(np.ones(65_536), algorithm="auto")[0] == group.size
            names.append(group.choice.name == "hierarchical")
        return names

    assert rl.launch(program, 16, "virtual", network=HOSTS) == [[True, False, False]] * 16


def test_it_avoids_a_closed_link():
    network = rl.Network(1, 0, blocked=((0, 2),))
    assert rl.run("auto", ranks=4, wire="virtual", network=network).choice.name == "ring"
