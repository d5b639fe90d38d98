"""Gossip as plain functions: near the mean on every rank, and judged by that."""

import re

import numpy as np
import pytest

import ringlab as rl
from ringlab.runs.postconditions import judge_mean

GOSSIP = [rl.exponential_gossip, rl.neighbour_gossip, rl.pairwise_gossip, rl.push_sum]


def inputs(ranks, size=5):
    return [np.arange(size) * 3.0 + rank**2 for rank in range(ranks)]


@pytest.mark.slow
@pytest.mark.parametrize("gossip", GOSSIP)
@pytest.mark.parametrize("ranks", [*range(1, 6), *(pytest.param(p, marks=pytest.mark.night) for p in (6, 7, 8, 13))])
def test_every_rank_ends_near_the_mean(gossip, ranks):
    run = rl.run(gossip, inputs(ranks), wire="virtual")
    mean = np.mean(inputs(ranks), axis=0)
    assert run.verdict is None
    assert repr(run).endswith(run.words) and "mean" in run.words
    assert max(np.abs(out - mean).max() for out in run.outputs) <= 1e-3 * max(1, ranks**2)


@pytest.mark.parametrize("ranks", [2, 4, 8, 16, pytest.param(64, marks=pytest.mark.night)])
def test_one_peer_a_round_is_exact_for_powers_of_two(ranks):
    run = rl.run(rl.exponential_gossip, inputs(ranks), wire="virtual")
    assert run.rounds == np.log2(ranks)
    assert run.words == "every rank holds the mean"
    assert run.sent == (5 * 8 * np.log2(ranks),) * ranks


def test_a_real_run_has_the_bits_of_the_virtual_one():
    for gossip in GOSSIP:
        real, virtual = (rl.run(gossip, inputs(4), wire=wire) for wire in ("pipe", "virtual"))
        assert np.array_equal(real.outputs, virtual.outputs)
        assert real.sent == virtual.sent


def test_gossip_gives_the_mean_by_itself():
    with pytest.raises(rl.verdicts.BadInput, match="push_sum gives the mean by itself, and op='mean'"):
        rl.run(rl.push_sum, op="mean", wire="virtual")


@pytest.mark.parametrize(
    ("held", "words", "says"),
    [
        ([6.0, 6.0, 6.0], "every rank holds the mean", None),
        (
            [6.0, 6.003, 5.997],
            "every rank is near the mean: the worst is off by 0.0005 of the largest initial error",
            None,
        ),
        ([6.1, 6.1, 6.1], "ranks agree on a wrong mean", "rank 0, element 0: 6.1, the mean is 6"),
        ([6.0, 6.0, 7.0], "ranks do not agree yet", "rank 2, element 0: 7, the mean is 6"),
        ([6.0, np.nan, 6.0], "ranks do not agree yet", "rank 1, element 0: nan, the mean is 6"),
    ],
)
def test_the_verdict_of_gossip(held, words, says):
    said, verdict = judge_mean([[0.0], [6.0], [12.0]], [[x] for x in held])
    assert said == words
    assert (verdict is None) == (says is None)
    if says:
        assert re.escape(says) in re.escape(str(verdict))


def test_a_small_element_beside_a_large_one_is_judged_as_well():
    given = [[0.0, 0.0], [6e6, 6.0], [12e6, 12.0]]
    words, verdict = judge_mean(given, [[6e6, 6.0], [6e6, 6.0], [6e6, 7.0]])
    assert words == "ranks do not agree yet"
    assert "rank 2, element 1: 7, the mean is 6" in str(verdict)


def test_rounding_is_no_wrong_mean():
    """Elements that all begin with nearly the same: float32 cannot keep a thousandth of so small a distance."""
    given = [[1e4 + x] for x in (0, 2**-10, 2**-9)]
    held = [[1e4 + 2**-10 + x] for x in (0, 2**-10, 0)]
    assert judge_mean(given, held)[1] is not None
    assert judge_mean(given, held, unit=2**-24)[1] is None
