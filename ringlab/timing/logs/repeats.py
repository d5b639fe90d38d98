"""Compare repeated measurements of one job, so that runs that disagree are not merged unnoticed."""

from collections.abc import Iterable, Sequence
from statistics import median

Times = Iterable[tuple[int, float]]  # (bytes, seconds)
TOLERANCE = 1.5  # repeats that differ by more than this factor disagree
LARGEST_SIZES = 2
MAX_GROUPS = 8  # more than these are scatter rather than different configurations


def spread(times: Times) -> float:
    """Return the factor between the slowest and the fastest repeat that a quarter of the repeated sizes reach.

    A spike at a single size therefore does not count. The largest sizes do if they all reach a higher factor: runs
    with the same latency but different bandwidths differ only there, and those are the sizes that a plan uses.
    """
    factors = [max(some) / min(some) for _, some in sorted(by_size(times).items()) if len(some) > 1]
    return max(sorted(factors)[len(factors) * 3 // 4], min(factors[-LARGEST_SIZES:])) if factors else 1.0


def agreeing(runs: Sequence[Times]) -> list[Sequence[int]]:
    """Group the indices of runs: each joins the first group whose first run it agrees with."""
    medians = [[(size, median(some)) for size, some in by_size(run).items()] for run in runs]
    groups: list[list[int]] = []
    for index, run in enumerate(medians):
        if group := next((group for group in groups if spread(medians[group[0]] + run) <= TOLERANCE), None):
            group.append(index)
        elif len(groups) == MAX_GROUPS:
            return [range(len(runs))]
        else:
            groups.append([index])
    return list(groups)


def by_size(times: Times) -> dict[int, list[float]]:
    """The times of each size above 0."""
    sizes: dict[int, list[float]] = {}
    for nbytes, seconds in times:
        if nbytes:
            sizes.setdefault(nbytes, []).append(seconds)
    return sizes
