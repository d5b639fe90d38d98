"""PowerSGD: a gradient matrix as the product of a tall and a flat one, and sums that a plain all-reduce can add.

One step for a matrix M of n x m on each rank, with a flat matrix q of m x r that all ranks have in common:

    tall = sum over ranks of M q        an all-reduce of n r numbers; then its columns are made orthonormal
    flat = sum over ranks of M' tall    an all-reduce of m r numbers
    the sum of all M is about tall flat', and this rank's part of it is tall (M' tall)'

What is added are numbers, not codes, so the ring is ridden twice as it is. `flat` is the next step's q: a power
iteration that goes on from step to step, and finds the directions that matter (Vogels et al., arXiv 1905.13727).
Vectors, and matrices that two factors would make no smaller, travel whole with the first sum.
"""

from dataclasses import dataclass

import numpy as np

from ..utils import validate
from .draws import uniform


@dataclass(frozen=True)
class LowRank:
    """The recipe: factors of `rank` columns; seed: of the first q."""

    training_only = True  # `rl.run` refuses it

    rank: int = 1
    seed: int = 0

    def factors(self, shape):
        """(n, m, columns) of an array of that shape as a matrix, all axes but the first in one; None: it goes whole."""
        if len(shape) < 2 or 0 in shape:
            return None
        n, m = shape[0], int(np.prod(shape[1:]))
        columns = min(self.rank, n, m)
        return (n, m, columns) if columns * (n + m) < n * m else None

    def first(self, shape, number=0):
        """The q to begin with, of array `number`: the same on all ranks."""
        _, m, columns = self.factors(shape)
        return uniform(m * columns, self.seed, number).reshape(m, columns) * 2 - 1

    def _warm_start(self, previous, shape, number):
        """Return the previous step's q, with random columns in place of those that are zero or not finite.

        Power iteration never leaves such a column, so one zero, rank-deficient or overflowed gradient would disable it
        for the rest of the run. All ranks hold the same q and draw the same replacement.
        """
        if previous is None or previous.shape != self.factors(shape)[1:]:
            return self.first(shape, number)
        usable = previous.any(axis=0) & np.isfinite(previous).all(axis=0)
        return previous if usable.all() else np.where(usable, previous, self.first(shape, number))

    def reduce(self, arrays, flats, allreduce):
        """(sums over all ranks, this rank's parts of them, flats for the next step), each a list as long as `arrays`.

        flats: of the step before, None where there is none; those of another rank are not used.  allreduce(vector): the
        sum of all ranks' vectors.
        """
        matrices = [x.reshape(len(x), -1) if self.factors(x.shape) else None for x in arrays]
        before = [
            None if m is None else self._warm_start(flat, x.shape, i)
            for i, (x, m, flat) in enumerate(zip(arrays, matrices, flats, strict=True))
        ]
        talls = summed([x if m is None else m @ q for x, m, q in zip(arrays, matrices, before, strict=True)], allreduce)
        talls = [t if m is None else orthonormal(t) for t, m in zip(talls, matrices, strict=True)]
        own = [None if m is None else m.T @ t for m, t in zip(matrices, talls, strict=True)]
        after = iter(summed([q for q in own if q is not None], allreduce))
        after = [None if m is None else next(after) for m in matrices]
        sums = [t if q is None else (t @ q.T).reshape(x.shape) for x, t, q in zip(arrays, talls, after, strict=True)]
        mine = [x if q is None else (t @ q.T).reshape(x.shape) for x, t, q in zip(arrays, talls, own, strict=True)]
        return sums, mine, after


def summed(arrays, allreduce):
    """The arrays' sums over all ranks, by one all-reduce."""
    if not arrays:
        return []
    whole = allreduce(np.concatenate([x.reshape(-1) for x in arrays]))
    parts = np.split(whole, np.cumsum([x.size for x in arrays])[:-1])
    return [part.reshape(x.shape) for part, x in zip(parts, arrays, strict=True)]


def orthonormal(matrix):
    """Its columns made orthogonal and of length 1, one after the other (Gram and Schmidt); what is left of none is 0.

    All ranks hold the same bits, take the same steps, and get the same.
    """
    made = matrix.copy()
    for i in range(made.shape[1]):
        column = made[:, i]
        size = np.linalg.norm(column)
        for _ in range(2):  # once more, for what rounding left
            for j in range(i):
                column -= (made[:, j] @ column) * made[:, j]
        left = np.linalg.norm(column)
        column /= left if left > 1e-6 * size else np.inf
    return made


def low_rank(rank=1, seed=0):
    """Send each gradient matrix as a product of two low-rank factors (PowerSGD).

    This is for `rl.training.train(compress=...)`, not for a single `rl.run`.

    Parameters
    ----------
    rank
        The rank of the approximation: the number of columns of each factor.
    seed
        The seed for the random initial factor.
    """
    return LowRank(validate.whole("rank", rank), validate.whole("seed", seed, 0))
