"""Few elements instead of all: their values and their places, 4 bytes a place."""

import math
from dataclasses import dataclass

import numpy as np

from ..utils import validate
from ..verdicts import BadInput
from .compressor import Compressor
from .draws import scattered


@dataclass(frozen=True)
class Sparse(Compressor):
    """Sends the elements that `places` names. All others arrive as 0."""

    def places(self, x, where):
        """The places, from the first up, of the elements to send."""
        raise NotImplementedError

    def parts(self, x, where):
        """int32 places and values."""
        places = self.places(x, where)
        return [places.astype(np.int32), x[places]]

    def vector(self, parts, size, dtype):
        """Zeros, and the values at their places."""
        x = np.zeros(size, dtype)
        x[parts[0]] = parts[1]
        return x


@dataclass(frozen=True)
class _Counted(Sparse):
    """Sends a number of elements: `k` of each array, or a share `ratio` of it, rounded up."""

    ratio: float | None = None
    k: int | None = None

    def count(self, size):
        """How many of `size` elements are sent."""
        if self.k is None:
            return max(1, math.ceil(size * self.ratio * (1 - 1e-12)))  # 700 * 0.01 is a little more than 7
        if self.k > size:
            raise BadInput(f"k={self.k} of {size} elements", f"give k from 1 to {size}, or a ratio")
        return self.k

    def check(self, buffers, op, cast, pieces):
        """BadInput as well for more elements than a message has."""
        super().check(buffers, op, cast, pieces)
        size = len(buffers[0])
        shortest = max(1, size // pieces)  # what is empty needs no elements
        if self.k is not None and size and self.k > shortest:
            what = f"c{pieces - 1} has" if pieces > 1 else "there are"
            raise BadInput(
                f"k={self.k}, and {what} {size // pieces} elements", "each message has its own k: give a ratio"
            )


class TopK(_Counted):
    """The largest elements, whatever their sign. Of equals the first go; NaN counts as the largest, so it is seen."""

    def places(self, x, where):
        """The places of the largest."""
        k, sizes = self.count(len(x)), np.abs(x)
        if k == len(x):
            return np.arange(k)
        sizes = np.where(np.isnan(sizes), np.inf, sizes)
        least = np.partition(sizes, len(x) - k)[len(x) - k]
        chosen = sizes > least
        (equal,) = np.nonzero(sizes == least)
        chosen[equal[: k - np.count_nonzero(chosen)]] = True
        return np.flatnonzero(chosen)


@dataclass(frozen=True)
class RandomK(_Counted):
    """Elements drawn by lot, others on each rank and in each message.

    unbiased: what is sent is multiplied by n / k, so that its mean over many draws is right; its errors are larger, and
    with error feedback they grow.
    """

    unbiased: bool = False
    seed: int = 0

    @property
    def fair(self):
        """When it was asked for."""
        return self.unbiased

    def places(self, x, where):
        """The places that the lots fell on."""
        k = self.count(len(x))
        lots = scattered(len(x), self.seed, *where)
        return np.sort(np.argpartition(lots, k - 1)[:k])

    def parts(self, x, where):
        """As for all, and longer when unbiased."""
        places, values = super().parts(x, where)
        with np.errstate(over="ignore"):  # infinity is seen
            return [places, values * x.dtype.type(len(x) / len(values)) if self.unbiased else values]


@dataclass(frozen=True)
class Threshold(Sparse):
    """All elements of at least `least`, whatever their sign: many or none. NaN is sent."""

    least: float = 0.0

    def places(self, x, where):
        """The places of what is large enough."""
        return np.flatnonzero(~(np.abs(x) < self.least))


class Nonzero(Sparse):
    """All elements but zeros: nothing is lost. Where that takes more bytes than the array itself, that is sent."""

    def places(self, x, where):
        """The places of what is no zero."""
        return np.flatnonzero(x)

    def parts(self, x, where):
        """Places and values, or all values."""
        places, values = super().parts(x, where)
        return [places, values] if places.nbytes + values.nbytes < x.nbytes else [x.copy()]

    def vector(self, parts, size, dtype):
        """The same array again."""
        return parts[0].astype(dtype) if len(parts) == 1 else super().vector(parts, size, dtype)


def _counted(kind, ratio, k, **more):
    if (ratio is None) == (k is None):
        raise BadInput("how many elements are to be sent?", "give ratio=0.01 (a share of them), or k=10")
    if ratio is not None:
        ratio = validate.number(
            "ratio", ratio, above=0, most=1, advice="use a share of the elements, above 0 and up to 1"
        )
    else:
        k = validate.whole("k", k)
    return kind(ratio=ratio, k=k, **more)


def top_k(ratio=None, k=None, adopt=True):
    """Send only the elements of largest magnitude (top-k sparsification).

    Each takes 8 bytes for float32. The squared error is at most (1 - k/n) ||x||^2, with equality if all magnitudes are
    equal.

    Parameters
    ----------
    ratio
        The fraction of each array to send, rounded up.
    k
        The number of elements to send, instead of `ratio`.
    adopt
        Whether a sender keeps the compressed values that it sent, so that the replicas stay equal.
    """
    return _counted(TopK, ratio, k, adopt=adopt)


def random_k(ratio=None, k=None, unbiased=False, seed=0, adopt=True):
    """Send randomly chosen elements: a fraction `ratio` of each array, rounded up, or `k` of them.

    With `unbiased`, they are scaled by n / k, so that the expected result equals the input.
    """
    seed = validate.whole("seed", seed, 0)
    return _counted(RandomK, ratio, k, unbiased=validate.truth("unbiased", unbiased), seed=seed, adopt=adopt)


def threshold(least, adopt=True):
    """Send the elements whose magnitude is at least `least`. A message may be empty."""
    return Threshold(least=float(validate.number("least", least, above=0)), adopt=adopt)


def nonzero():
    """Send only the nonzero elements. This is lossless, and meant for gradients that are already sparse."""
    return Nonzero()
