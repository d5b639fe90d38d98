"""Two kinds of links: the formulas say what runs on the virtual wire take, to the last digit."""

from fractions import Fraction

import pytest

import ringlab as rl
from ringlab.timing import hosts
from ringlab.verdicts import BadInput

FAST, SLOW = (Fraction(1, 10**6), Fraction(1, 10**9)), (Fraction(1, 10**5), Fraction(1, 10**8))
LONG, THIN = (Fraction(1, 10**5), Fraction(1, 10**9)), (Fraction(1, 10**6), Fraction(1, 10**8))


@pytest.mark.parametrize(("near", "far"), [(FAST, SLOW), (SLOW, FAST), (LONG, THIN)])
@pytest.mark.parametrize(("ranks", "group"), [(8, 4), (8, 2), (12, 3), (6, 2), (8, 8), (8, 1), (16, 4)])
def test_a_formula_is_a_run_to_the_last_digit(ranks, group, near, far):
    network = rl.Network(*near, groups=(group, *far))
    names = hosts.known(ranks, group)
    assert names == (["hierarchical", "ring", "leader"] if ranks % 8 else list(hosts.FORMS))
    for name in names:
        nbytes = 1000 * ranks
        assert hosts.seconds(name, ranks, nbytes, network) == hosts.played(name, ranks, nbytes, network), name


def test_a_ring_is_as_slow_as_its_slowest_link_in_every_round():
    """4 ranks in 2 hosts, 400 bytes: 6 rounds of 10 us + 100 bytes at 100 MB/s."""
    network = rl.Network(*FAST, groups=(2, *SLOW))
    assert hosts.seconds("ring", 4, 400, network) == 6 * Fraction(11, 10**6)
    assert hosts.seconds("ring", 4, 400, rl.Network(*FAST)) == 6 * Fraction(11, 10**7)


def test_a_hundred_thousand_ranks():
    """14 rounds inside and 2 * 12,499 across; nothing but messages counts for an empty buffer."""
    network = rl.Network(1, 0, groups=(8, 1, 0))
    assert [hosts.seconds(name, 100_000, 0, network) for name in ("hierarchical", "ring")] == [25_012, 199_998]
    assert hosts.seconds("halving", 2**17, 0, network) == 34


@pytest.mark.parametrize(
    ("arguments", "says"),
    [
        (("ring", 10, 8, rl.Network(1, 0, groups=(4, 1, 1))), "10 ranks do not fill hosts of 4\nuse 8 or 12"),
        (("halving", 12, 8, rl.Network(1, 0, groups=(4, 1, 1))), "halving needs powers of two"),
        (("ring", 8, 8, rl.Network(1, 0, slow={1: 2})), "hosts are known by two kinds of links only"),
        (("star", 8, 8, rl.Network(1, 0)), "algorithm='star' is not known"),
    ],
)
def test_what_has_no_formula_is_refused(arguments, says):
    with pytest.raises(BadInput) as caught:
        hosts.seconds(*arguments)
    assert says in str(caught.value)
