"""Where a formula and a run assume different ports, the user is told. Any other warning fails these tests."""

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
@pytest.mark.parametrize("network", [NETWORK, NETWORK.but(multiport=[0])])
def test_a_switch_with_one_port_warns_and_keeps_its_time(algorithm, network):
    with pytest.warns(UserWarning, match=r"multiport=\[7\]") as caught:
        seconds = simulated(algorithm, network)
    assert [warning.filename for warning in caught] == [__file__]
    assert seconds == rl.cost.seconds(algorithm, 8, NBYTES, ports=1, network=NETWORK)


@pytest.mark.parametrize("algorithm", SWITCHES)
@pytest.mark.parametrize("ranks", [8, np.int64(8)])
@pytest.mark.parametrize("network", [NETWORK.but(multiport=[7]), NETWORK.but(ports="per-neighbour")])
def test_with_a_port_per_worker_the_run_equals_the_formula(algorithm, ranks, network):
    formula = rl.cost.seconds(algorithm, ranks, NBYTES, network=network)
    assert simulated(algorithm, network, ranks) == formula
    assert rl.compare([algorithm], NBYTES, NETWORK, ranks - 1).rows[0].seconds == formula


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
