"""Where to evaluate a time that jumps from one number of ranks to the next, and where its line is then true."""

from collections.abc import Collection

POWERS_OF_TWO = {2**k for k in range(1, 21)}
JUMPS = {*range(2, 33), *(2**k + step for k in range(5, 21) for step in (-1, 0, 1))}
BY_POWERS = ("tree", "doubling", "halving", "rabenseifner", "parameter_server")  # smooth between the JUMPS
BY_FACTORS = ("torus", "hierarchical", "leader")  # these form equal groups, so they can jump at any number


def with_stops(algorithm: str, counts: Collection[int]) -> list[int]:
    """Fill in the powers of two between `counts`. If those have other numbers, follow the algorithm's jumps too."""
    stops = POWERS_OF_TWO if algorithm in BY_FACTORS or set(counts) <= POWERS_OF_TWO else JUMPS
    between = range(min(counts), max(counts))
    return sorted({*counts, *(stop for stop in stops if stop in between)})


def caveat(algorithm: str, ports: object, counts: Collection[int]) -> str:
    """Say where a line through the result of `with_stops` is true, or "" if it is close to the time everywhere."""
    by_ports = algorithm in ("two_way_ring", "double_tree") and ports != 1
    is_jagged = by_ports or algorithm in BY_POWERS + BY_FACTORS
    if not is_jagged or len(counts) > max(counts) - min(counts):
        return ""
    if set(counts) <= POWERS_OF_TWO:
        return "true only at powers of two"
    return "true only at powers of two and the given ranks" if algorithm in BY_FACTORS else ""
