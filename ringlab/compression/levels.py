"""Few levels instead of all numbers: every element, in 1 to 8 bits, and one number for how large they are.

s levels up, s levels down and 0 take ceil(log2(2s + 1)) bits, packed without gaps: 2 for s = 1, 4 for s = 7, 8 for
s = 127.
"""

from dataclasses import dataclass

import numpy as np

from ..utils import validate
from .compressor import Compressor
from .draws import uniform

NORMS = ("max", "l2")


@dataclass(frozen=True)
class Levels(Compressor):
    """Rounds each element to one of `s` equal steps up to the array's norm, or down.

    norm: "max", the largest element, or "l2", the root of the sum of squares.  stochastic: up or down by lot, so that
    the mean of many draws is right; else to the nearest.
    """

    s: int = 127
    norm: str = "max"
    stochastic: bool = False
    seed: int = 0

    @property
    def fair(self):
        """By lot, it is."""
        return self.stochastic

    @property
    def bits(self):
        """Bits for each element."""
        return (2 * self.s).bit_length()

    def parts(self, x, where):
        """The norm, and the levels in bits."""
        wide = np.abs(x.astype(np.float64))
        largest = wide.max()
        if self.norm == "l2" and 0 < largest < np.inf:
            norm = largest * np.sqrt(np.sum((wide / largest) ** 2))  # so that no square overflows
        else:
            norm = largest
        with np.errstate(all="ignore"):
            norm = np.array([norm], x.dtype)
            if not norm[0] or not np.isfinite(norm[0]):
                return [norm, packed(np.full(len(x), self.s), self.bits)]
            steps = wide / float(norm[0]) * self.s
        steps = np.floor(steps + uniform(len(x), self.seed, *where)) if self.stochastic else np.rint(steps)
        steps = np.copysign(np.minimum(steps, self.s), x)
        return [norm, packed(steps.astype(np.int64) + self.s, self.bits)]

    def vector(self, parts, size, dtype):
        """Levels times norm; nothing but NaN when the norm is no number."""
        norm, bits = parts
        if not np.isfinite(norm[0]):
            return np.full(size, np.nan, dtype)
        values = (np.arange(2 * self.s + 1) - self.s) * (float(norm[0]) / self.s)
        return values.astype(dtype)[unpacked(bits, size, self.bits)]


class Sign(Compressor):
    """One bit for each element, and the mean of their sizes; 0 counts as above 0.

    The mean is the size that leaves least behind: ||x - sent||^2 = (1 - ||x||_1^2 / (n ||x||_2^2)) ||x||^2.
    """

    def parts(self, x, where):
        """The mean size, and 8 signs in a byte."""
        with np.errstate(all="ignore"):
            return [np.array([np.abs(x.astype(np.float64)).mean()], x.dtype), np.packbits(x >= 0)]

    def vector(self, parts, size, dtype):
        """The mean size with each sign; nothing but NaN when it is no number."""
        mean, bits = parts
        if not np.isfinite(mean[0]):
            return np.full(size, np.nan, dtype)
        return np.where(np.unpackbits(bits, count=size), mean[0], -mean[0]).astype(dtype)


def packed(numbers, bits):
    """Whole numbers below 2**bits (at most 8) as bytes, one right behind the other.

    >>> packed(np.array([1, 2, 3, 0]), 2).tolist()
    [108]
    """
    numbers = numbers.astype(np.uint8)
    if 8 % bits:
        return np.packbits(np.unpackbits(numbers[:, None], axis=1)[:, 8 - bits :])
    data = np.zeros(-(-len(numbers) * bits // 8), np.uint8)
    for i, shift in enumerate(range(8 - bits, -1, -bits)):  # the same, several times quicker
        part = numbers[i :: 8 // bits]
        data[: len(part)] |= part << np.uint8(shift)
    return data


def unpacked(data, size, bits):
    """The `size` numbers of `packed`."""
    if 8 % bits:
        rows = np.unpackbits(data, count=size * bits).reshape(size, bits)
        return np.packbits(np.pad(rows, ((0, 0), (8 - bits, 0))), axis=1)[:, 0]
    numbers = np.empty(size, np.uint8)
    for i, shift in enumerate(range(8 - bits, -1, -bits)):
        part = numbers[i :: 8 // bits]
        part[:] = (data[: len(part)] >> np.uint8(shift)) & np.uint8(2**bits - 1)
    return numbers


def int8(stochastic=False, seed=0, adopt=True):
    """Quantize each element to 8 bits: 127 equal steps on each side of zero, up to the largest magnitude.

    With `stochastic`, elements are rounded stochastically, which is unbiased.
    """
    return Levels(
        s=127, stochastic=validate.truth("stochastic", stochastic), seed=validate.whole("seed", seed, 0), adopt=adopt
    )


def qsgd(s=7, norm="l2", seed=0, adopt=True):
    """Quantize each element stochastically to one of `s` steps from zero to the norm (QSGD, Alistarh et al. 2017).

    The sign is kept. With norm="l2" the variance is at most min(n / s^2, sqrt(n) / s) ||x||^2. With norm="max" the
    steps go up to the largest magnitude.
    """
    s, norm = validate.whole("s", s, 1, 127), validate.choice("norm", norm, NORMS)
    return Levels(s=s, norm=norm, stochastic=True, seed=validate.whole("seed", seed, 0), adopt=adopt)


def ternary(seed=0, adopt=True):
    """Quantize stochastically to -1, 0 or 1 times the largest magnitude, in 2 bits (TernGrad, Wen et al. 2017)."""
    return qsgd(1, "max", seed, adopt)


def sign(adopt=True):
    """Send the sign of each element in one bit, and their mean magnitude (1-bit SGD, Seide et al. 2014)."""
    return Sign(adopt=adopt)
