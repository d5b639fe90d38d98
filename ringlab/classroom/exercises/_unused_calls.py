"""Find the calls of `gradient` that do not reach a training loop's result, such as those in a print or an assertion.

The loop runs again with extra weights that start at zero, one for each call on each rank. A call's gradient has a
minute value for its own extra weight, and zero for the others. So a call reaches the result if its weight has moved.
"""

import itertools
from collections import Counter
from collections.abc import Callable, Sequence
from typing import Any, Protocol

import numpy as np
from numpy.typing import NDArray

from ...programs.communicator.comm import Comm
from ..feedback.rerun import capturing_prints
from ..harness.attempt_reports import collecting
from ..harness.outcome import Outcome
from ._capstone import simulate

Vector = NDArray[np.float64]
TAG = 1e-20  # below the absolute tolerance of `np.allclose`, and well within the range of float32


class Model(Protocol):
    def gradient(self, w: Vector, samples: Sequence[int]) -> Vector: ...

    def start(self, rank: int) -> Vector: ...


def unused_calls(
    counts: Sequence[int], model: Model, train_replica: Callable[..., Any], batches: Any, rate: float, alike: bool
) -> list[set[int]] | None:
    """Return the numbers of each rank's unused calls, given how many calls each makes.

    Returns None if the loop does not run with the extra weights. An assertion that two gradients are exactly equal
    stops it, for example.
    """
    ranks, most = len(counts), max(counts)
    with collecting(), capturing_prints():  # this run is not the one to report
        run = simulate(_tagged_replica, ranks, most, model, train_replica, batches, rate, alike)
    if isinstance(run, Outcome) or not np.isfinite(list(run)).all():
        return None
    moved = np.any(list(run), axis=0)
    return [set(np.flatnonzero(~moved[rank, :count]).tolist()) for rank, count in enumerate(counts)]


def _tagged_replica(
    comm: Comm, most: int, model: Model, train_replica: Callable[..., Any], batches: Any, rate: float, alike: bool
) -> Vector:
    """On a rank: the final extra weights, by rank and call."""
    start, numbers = model.start(0 if alike else comm.rank), itertools.count()

    def gradient(w: Vector, samples: Sequence[int]) -> Vector:
        tags = np.zeros((comm.size, most))
        tags[comm.rank, next(numbers)] = TAG
        if not len(samples):
            tags[:] = np.nan
        return np.append(model.gradient(w[: len(start)], samples), tags)

    w = train_replica(comm, np.append(start, np.zeros(comm.size * most)), batches, gradient, rate)
    return np.array(w[len(start) :], float).reshape(comm.size, most)


def includes_even_shards(calls: Sequence[Sequence[list[int]]], batch: list[int]) -> bool:
    """Return whether the samples of each rank's calls could include an even division of the batch.

    This is all that can be checked if it is not known which calls are used.
    """
    fewest, most = len(batch) // len(calls), -(-len(batch) // len(calls))
    shards = [[samples for samples in mine if len(samples) <= most and set(samples) <= set(batch)] for mine in calls]
    taken = [list(itertools.chain(*mine)) for mine in shards]
    return min(map(len, taken)) >= fewest and Counter(itertools.chain(*taken)) >= Counter(batch)
