"""The gossip-graph checker judges the number of ranks that it was asked about."""

import pytest

from ringlab.classroom.exercises import mixing


def ring(ranks):
    return [(rank, (rank + 1) % ranks) for rank in range(ranks)]


def with_chords(ranks):
    return ring(ranks) + [(rank, (rank + round(ranks**0.5)) % ranks) for rank in range(ranks)]


@pytest.mark.parametrize(("links", "ranks", "passes"), [(ring, 4, True), (ring, 16, False), (with_chords, 36, True)])
def test_the_graph_is_judged_at_the_requested_size(links, ranks, passes):
    assert mixing.check(links, questions=ranks).passed is passes
