"""Sites that only call out, and rounds that go on when a rank of a site is killed."""

import pytest

import ringlab as rl
from ringlab.legacy.reaching import ANSWERS, CALLS, NEVER, SELF

SIZE = 8 * (64 * 32 + 32 + 32 * 10 + 10)


def test_who_can_talk_with_whom():
    network = rl.Network(groups=(2, 1, 0), nat=(2, 3, 4, 5))
    assert rl.federated.reach(network, 6).rows == [
        [SELF, CALLS, *[ANSWERS] * 4],
        [CALLS, SELF, *[ANSWERS] * 4],
        [CALLS, CALLS, SELF, CALLS, NEVER, NEVER],
        [CALLS, CALLS, CALLS, SELF, NEVER, NEVER],
        [CALLS, CALLS, NEVER, NEVER, SELF, CALLS],
        [CALLS, CALLS, NEVER, NEVER, CALLS, SELF],
    ]
    blocked = rl.Network(blocked=[(0, 1)], nat=(2,), off=[((1, 0), 0, None)])
    assert rl.federated.reach(blocked, 3).rows == [
        [SELF, NEVER, ANSWERS],
        [NEVER, SELF, ANSWERS],
        [CALLS, CALLS, SELF],
    ]


@pytest.mark.slow
def test_behind_nat_only_stars_run():
    trials = rl.federated.who_can_run(rl.federated.sites(4, 2), 8)
    assert [trial.algorithm for trial in trials if trial.seconds is not None] == ["star", "sites"]
    assert "ring                cannot: rank 2 is behind NAT and has not called rank 1 first" in repr(trials)
    open_to_all = rl.federated.who_can_run(rl.Network(1, 0), 8)
    assert all(trial.seconds for trial in open_to_all)


def test_ranks_of_one_site_reach_each_other_behind_its_nat():
    network = rl.federated.sites(2, 3)
    alone = rl.Network(1, 0, nat=range(3, 6))
    assert network.shelters(4, 0) and not network.shelters(4, 3) and alone.shelters(4, 3)


@pytest.mark.slow
def test_real_sites_go_on_when_one_is_killed_in_the_middle_of_a_round():
    trained = rl.federated.train(sites=3, ranks=2, rounds=3, killed=(1, 2))
    assert trained.answered == ((0, 1, 2), (0, 1), (0, 1, 2))
    assert trained.verdicts == ((1, 2, "KILLED"),)
    assert trained.losses[-1] < trained.losses[0]
    assert trained.across == 9 * SIZE + 8 * (SIZE + 8)
    assert trained.flat == 2 * trained.across
    assert "round 1: 2 of 3 answered" in repr(trained) and "site 2 KILLED" in repr(trained)


def test_real_sites_learn_what_the_virtual_ones_do():
    real = rl.federated.train(sites=2, ranks=2, rounds=2, local=3, amounts=[1, 2, 3, 4])
    virtual = rl.routes("federated", 4, 6, sites=2, local=3, amounts=[1, 2, 3, 4], data="by class")
    assert real.losses[-1] == pytest.approx(virtual.rows[0].loss, rel=1e-9)


@pytest.mark.parametrize(
    ("call", "says"),
    [
        (lambda: rl.federated.train(killed=(9, 0)), "round=9"),
        (lambda: rl.federated.train(killed=(0, 3)), "site=3"),
        (lambda: rl.federated.train(sites=0), "sites=0"),
        (lambda: rl.federated.reach("lan", 3), "is not a Network"),
        (lambda: rl.federated.who_can_run(rl.federated.sites(4, 2), 9), "ranks=9, and the sites have 8 in all"),
        (lambda: rl.federated.reach(rl.federated.sites(4, 2), 10), "ranks=10, and the sites have 8 in all"),
        (lambda: rl.run("star", ranks=3, wire="virtual", network=rl.federated.sites(1, 2)), "the sites have 2 in all"),
        (lambda: rl.federated.sites(across="moon"), "network='moon' is not a Network"),
    ],
)
def test_what_cannot_be_is_said(call, says):
    with pytest.raises(rl.verdicts.BadInput) as error:
        call()
    assert says in str(error.value)
