"""The time of an all-reduce from its rounds: the ring's formula, and estimates for networks whose links differ."""

import functools
import math
from collections.abc import Iterable, Sequence
from typing import Any, NamedTuple

from .network import Network


def ring_seconds(ranks: int, nbytes: Any, alpha: Any, beta: Any, gamma: Any = 0) -> Any:
    """Return 2(P - 1)(alpha + beta S/P) + (P - 1) gamma S/P, exactly if the arguments are Fractions."""
    return 2 * (ranks - 1) * alpha + (ranks - 1) * nbytes * (2 * beta + gamma) / ranks


@functools.lru_cache(1024)
def square(p: int) -> tuple[int, int]:
    """(longer, shorter) side of the grid of p ranks that is as square as p allows.

    >>> square(64), square(12), square(7)
    ((8, 8), (4, 3), (7, 1))
    """
    shorter = next(side for side in range(math.isqrt(p), 0, -1) if p % side == 0)
    return p // shorter, shorter


class Rounds(NamedTuple):
    """`times` rounds in which `share` of the buffer crosses each of `links`; a rank adds `adding` such shares."""

    times: int
    adding: int
    share: float
    links: Sequence[tuple[int, int]]


def ring(ranks: int) -> list[Rounds]:
    """The rounds of a ring."""
    return hierarchical(ranks, ranks)


def hierarchical(ranks: int, group: int) -> list[Rounds]:
    """The rounds of a ring inside each `group` of ranks, and of the rings across the groups."""
    inside = [(rank, rank - rank % group + (rank + 1) % group) for rank in range(ranks)]
    across = [(rank, (rank + group) % ranks) for rank in range(ranks)]
    rings = (group, 1 / group, inside), (ranks // group, 1 / ranks, across)
    return [Rounds(2 * (size - 1), size - 1, share, links) for size, share, links in rings if size > 1]


def halving(ranks: int) -> list[Rounds]:
    """The rounds of recursive halving and doubling, for a power of two."""
    distances = (1 << step for step in range(ranks.bit_length() - 1))
    return [Rounds(2, 1, away / ranks, [(rank, rank ^ away) for rank in range(ranks)]) for away in distances]


def doubling(ranks: int) -> list[Rounds]:
    """The rounds of recursive doubling. Ranks beyond a power of two first hand their data to a neighbour."""
    steps = ranks.bit_length() - 1
    extra = ranks - (1 << steps)
    active = [*range(1, 2 * extra, 2), *range(2 * extra, ranks)]
    folded = [(rank, rank + 1) for rank in range(0, 2 * extra, 2)]
    rounds = [
        Rounds(1, 1, 1, [(rank, active[place ^ (1 << step)]) for place, rank in enumerate(active)])
        for step in range(steps)
    ]
    return [*rounds, Rounds(1, 1, 1, folded), Rounds(1, 0, 1, [(b, a) for a, b in folded])] if extra else rounds


def seconds(rounds: Iterable[Rounds], nbytes: int, network: Network, members: Sequence[int]) -> float:
    """Return the time if every round waits for its slowest link; infinity if one never opens.

    `members` are the network's numbers of ranks 0, 1, ...
    """
    total = 0.0
    for count, adding, share, links in rounds:
        used = [(members[src], members[dst]) for src, dst in links]
        if any(network.opens(src, dst, 0) is None for src, dst in used):
            return math.inf
        slowest = max(network.seconds(src, dst, share * nbytes) for src, dst in used)
        total += count * slowest + adding * network.gamma * share * nbytes
    return total
