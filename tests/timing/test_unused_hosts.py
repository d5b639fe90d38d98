"""A two-level algorithm says when its groups are not the network's hosts, and how to make them so."""

import functools
import re
import warnings

import numpy as np
import pytest

import ringlab as rl

NEAR, FAR = (5e-6, 1 / 200e9), (10e-6, 1 / 12.5e9)
NETWORK = rl.Network(*NEAR, groups=(8, *FAR))
NBYTES = 2**14


def compared(algorithm, ranks):
    return rl.compare([algorithm], NBYTES, NETWORK, ranks).rows[0].seconds


def run(algorithm, ranks):
    return rl.run(algorithm, ranks=ranks, size=NBYTES // 8, wire="virtual", network=NETWORK).seconds


def launched(algorithm, ranks):
    def program(comm):
        comm.allreduce(np.ones(NBYTES // 8), algorithm=algorithm)

    return rl.launch(program, ranks, "virtual", network=NETWORK).seconds


@pytest.mark.parametrize("seconds", [compared, run, launched])
@pytest.mark.parametrize("name", ["hierarchical", "leader"])
def test_the_warning_gives_the_call_that_uses_the_hosts(seconds, name):
    with pytest.warns(UserWarning, match="hosts of 8 ranks, and forms groups of 4") as caught:
        unchanged = seconds(name, 16)
    assert len(caught) == 1
    advised = eval(re.search(r"functools\.partial\(.*?\)", str(caught[0].message))[0])
    with warnings.catch_warnings(action="error"):
        assert unchanged == pytest.approx(seconds(functools.partial(rl.ALGORITHMS[name], group=4), 16))
        assert seconds(advised, 16) == pytest.approx(rl.cost.seconds(name, 16, NBYTES, *NEAR, group=8, across=FAR))


@pytest.mark.parametrize(("name", "ranks"), [("leader", 32), ("leader", 8), ("leader", 4), ("ring", 16), ("auto", 16)])
def test_no_warning_if_the_groups_are_the_hosts_or_there_is_one_host(name, ranks):
    with warnings.catch_warnings(action="error"):
        assert run(name, ranks) > 0


def test_hosts_that_are_not_full():
    with pytest.warns(UserWarning, match="multiple of 8 ranks"):
        compared("hierarchical", 12)
