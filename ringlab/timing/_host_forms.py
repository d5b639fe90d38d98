"""Closed forms of the flat all-reduces on several hosts, with one link inside a host and another between hosts.

They assume equal chunks and that adding takes no time. Each link is a pair (alpha, beta).
"""

from fractions import Fraction

from ..wires.rounds import ring_seconds

Number = float | Fraction
Link = tuple[Number, Number]

POWERS_ONLY = ("halving", "rabenseifner", "doubling")  # for other numbers of ranks, their forms are estimates


def ring(p: int, nbytes: Number, group: int, near: Link, far: Link) -> Number:
    """2(p-1) messages of S/p, each as slow as the slowest link of the ring."""
    links = [near] * (group > 1) + [far] * (group < p)
    times: list[Number] = [ring_seconds(p, nbytes, *link) for link in links]
    return max(times)


def halving(p: int, nbytes: Number, group: int, near: Link, far: Link) -> Number:
    """Half of the buffer with a rank p/2 away, a quarter with one p/4 away, and so on, and all of it backwards."""
    return 2 * sum(_message(far if away >= group else near, nbytes * away / p) for away in _distances(p))


def rabenseifner(p: int, nbytes: Number, group: int, near: Link, far: Link) -> Number:
    """Halving with the nearest partner first, as in MPICH: the large messages stay within a host."""
    return 2 * sum(_message(far if away >= group else near, nbytes / (2 * away)) for away in _distances(p))


def doubling(p: int, nbytes: Number, group: int, near: Link, far: Link) -> Number:
    """The whole buffer with the next rank, with one 2 away, 4 away, and so on."""
    return sum(_message(far if away >= group else near, nbytes) for away in _distances(p))


ON_HOSTS = {"ring": ring, "halving": halving, "rabenseifner": rabenseifner, "doubling": doubling}


def is_exact(algorithm: str, ranks: int, group: int) -> bool:
    """Whether `ON_HOSTS` has a form that is exact for this many ranks in hosts of `group`."""
    if algorithm in POWERS_ONLY:
        return ranks.bit_count() == group.bit_count() == 1
    return algorithm in ON_HOSTS


def _message(link: Link, nbytes: Number) -> Number:
    alpha, beta = link
    return alpha + beta * nbytes


def _distances(p: int) -> list[int]:
    """1, 2, 4, ... below p."""
    return [1 << step for step in range(p.bit_length() - 1)]
