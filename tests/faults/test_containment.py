"""A death in a hierarchical all-reduce costs only its own group, and the result is the survivors' exact sum."""

import itertools
import sys

import numpy as np
import pytest

import ringlab as rl
from ringlab.faults import crash, resilient_allreduce

WIRES = ["pipe"] if sys.platform == "win32" else ["pipe", "shm"]
INPUTS = list(np.random.default_rng(0).integers(-(10**15), 10**15, (9, 7)))


def run(ranks, size, *faults, **options):
    result = resilient_allreduce(INPUTS[:ranks], size, faults, **options)
    survivors = sorted(set(range(ranks)) - {fault.rank for fault in faults})
    assert list(result.outputs) == survivors
    assert result.lost == tuple(sorted(fault.rank for fault in faults))
    for output in result.outputs.values():
        np.testing.assert_array_equal(output, sum(INPUTS[rank] for rank in survivors), strict=True)
    assert all(len(pids) == 1 for pids in result.pids.values())
    return result


def check_contained(ranks, size, dead, round, wire):
    result = run(ranks, size, crash(dead, round), wire=wire)
    groups = [tuple(r for r in range(first, first + size) if r != dead) for first in range(0, ranks, size)]
    own, leaders = groups[dead // size], tuple(group[0] for group in groups)
    assert result.reformed == ((own, leaders) if dead % size == 0 else (own,))
    (again,) = [stage for stage in result.stages if stage.phase == "group sum" and stage.repeated]
    assert again.rings == (own,)
    assert again.waiting == tuple(r for r in range(ranks) if r // size != dead // size)
    assert again.messages == 2 * (size - 1) * (size - 2)
    among_leaders = dead % size == 0 and round < 2 * (size - 1) + 2 * (ranks // size - 1)
    phase = "group sum" if round < 2 * (size - 1) else "leaders' sum" if among_leaders else "broadcast"
    assert [stage.phase for stage in result.stages if stage.lost] == [phase]


@pytest.mark.slow
@pytest.mark.parametrize(("dead", "round"), [(4, 1), (3, 5), (2, 6)])
def test_only_the_affected_rings_are_repaired(dead, round):
    check_contained(6, 3, dead, round, "pipe")


@pytest.mark.parametrize("wire", WIRES)
@pytest.mark.parametrize(
    ("ranks", "size"),
    [
        pytest.param(4, 2, marks=pytest.mark.slow),
        pytest.param(6, 3, marks=pytest.mark.night),
        pytest.param(6, 2, marks=pytest.mark.night),
        pytest.param(9, 3, marks=pytest.mark.night),
    ],
)
def test_death_at_every_rank_and_round(ranks, size, wire):
    for dead, round in itertools.product(range(ranks), range(2 * (size - 1) + 2 * (ranks // size - 1) + 1)):
        check_contained(ranks, size, dead, round, wire)


def test_flat_ring_repeats_everything():
    result = run(4, None, crash(1, 5))
    assert result.reformed == ((0, 2, 3),)
    assert result.repeated_messages == 2 * 3 * 2
    assert repr(result).splitlines()[2].split() == "group sum again [0 2 3] - -".split()


@pytest.mark.night
def test_flat_ring_survives_a_death_at_every_rank_and_round():
    for dead, round in itertools.product(range(4), range(6)):
        assert run(4, None, crash(dead, round)).reformed == (tuple(r for r in range(4) if r != dead),)


def test_no_fault_no_repair():
    result = run(4, 2)
    assert (result.reformed, [stage.messages for stage in result.stages]) == ((), [8, 4, 2])


@pytest.mark.parametrize("faults", [[(0, 0), (1, 0)], [(0, 0), (1, 2)], [(0, 1), (3, 1)]])
def test_several_deaths(faults):
    run(4, 2, *(crash(*fault) for fault in faults))


@pytest.mark.slow
def test_frozen_leader_is_replaced():
    assert run(4, 2, rl.faults.stop(2, 2), timeout=1).reformed == ((3,), (0, 3))


def test_no_survivor():
    with pytest.raises(rl.verdicts.NoResource, match="no rank survived"):
        run(2, 1, crash(0, 0), crash(1, 0))


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ((INPUTS[:6], 4), "does not divide 6 ranks"),
        ((INPUTS[:6], 3, [crash(0, 7)]), "has 7 rounds"),
        (([[1], [1, 2]],), "differ in shape"),
    ],
)
def test_bad_input(arguments, message):
    with pytest.raises(rl.verdicts.BadInput, match=message):
        resilient_allreduce(*arguments)
