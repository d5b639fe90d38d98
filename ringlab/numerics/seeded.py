"""Numbers from a seed that are the same on every machine and in every version of numpy.

numpy promises that of its bit generators but not of the streams made from them. Here everything is integer arithmetic
modulo 2**64 and one exact conversion.
"""

import math

import numpy as np

from ..compression.draws import mixed
from ..utils import validate

STEP = np.uint64(0x9E3779B97F4A7C15)  # 2**64 / golden ratio, odd


def random_bits(seed, shape):
    """An array of random uint64: the outputs of SplitMix64 started at `seed` (Steele, Lea, Flood, OOPSLA 2014).

    >>> [hex(x) for x in random_bits(0, 2).tolist()]
    ['0xe220a8397b1dcdaf', '0x6e789e6aa1b965f4']
    """
    shape, seed = _shape(shape), validate.whole("seed", seed, 0)
    state = np.arange(1, math.prod(shape) + 1, dtype=np.uint64) * STEP + np.array([seed % 2**64], np.uint64)
    return mixed(state).reshape(shape)


def uniforms(seed, shape):
    """Uniform float64 numbers in [0, 1), all multiples of 2**-32."""
    return (random_bits(seed, shape) >> np.uint64(32)).astype(np.int64) / 2.0**32


def normals(seed, shape):
    """Approximately normal float64 numbers with mean 0 and variance 1: each is twelve uniform numbers summed, minus 6.

    Such a sum is exact, so it does not depend on the platform's logarithm. 0.20% of the numbers lie beyond three
    standard deviations, against 0.27% for the normal distribution.
    """
    parts = (random_bits(seed, (12, *_shape(shape))) >> np.uint64(32)).astype(np.int64)
    return (parts.sum(axis=0) - 6 * 2**32) / 2.0**32


def _shape(shape):
    """A shape as a tuple; NoResource when nobody has memory for it."""
    sizes = [shape] if validate.as_count(shape) is not None else validate.several("shape", shape, "sizes", 0)
    sizes = tuple(validate.whole("shape", size, 0) for size in sizes)
    validate.room(8 * math.prod(sizes), f"{math.prod(sizes)} random numbers")
    return sizes
