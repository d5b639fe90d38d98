"""What compression can save, counted: closed forms, each compared with a run by the tests."""

import math

from ..utils import validate


def density(d, ranks):
    """The fraction of nonzero elements in a sum over `ranks` gradients, each with a fraction `d` of nonzeros.

    On p ranks this is 1 - (1 - d)^p, which assumes independent positions. Gradients of one model tend to be large in
    the same positions, and their sum is then sparser.

    >>> round(density(0.01, 256), 3)
    0.924
    """
    return 1 - (1 - validate.number("d", d, most=1)) ** validate.whole("ranks", ranks, 1, validate.MOST_RANKS)


def saving(d, ranks):
    """The factor by which `gathered(top_k(d))` sends fewer bytes than a dense ring, for float32: 1 / (d p) on p ranks.

    Each rank sends 8 d n (p - 1) bytes of indices and values, whereas the ring sends 8 n (p - 1) / p. Sparsification
    therefore saves bytes only while d < 1 / p.

    >>> round(saving(0.001, 4)), round(saving(0.01, 256), 2)
    (250, 0.39)
    """
    return 1 / (validate.number("d", d, above=0, most=1) * validate.whole("ranks", ranks, 1, validate.MOST_RANKS))


def sum_bits(steps, ranks):
    """The bits needed for a sum of `ranks` numbers, each quantized to `steps` equal steps from minimum to maximum.

    An int8 has 254 (or 255) steps, and a sign has 1. A ring's partial sums outgrow the format of its inputs.

    >>> [sum_bits(254, p) for p in (2, 8, 64, 256)], [sum_bits(1, p) for p in (2, 8, 64, 256)]
    ([9, 11, 14, 16], [2, 4, 7, 9])
    """
    return (validate.whole("steps", steps) * validate.whole("ranks", ranks, 1, validate.MOST_RANKS)).bit_length()


def hop_noise(ranks):
    """The error of a sum that a ring quantizes at every hop, relative to quantizing once on each rank.

    On p ranks this is sqrt((p - 1) / 2). A partial sum of k gradients is sqrt(k) times as large as one, and so is its
    quantization step. The variances of the p - 1 hops therefore add up to 1 + 2 + ... + (p - 1), against p for one
    quantization per rank.

    >>> [round(hop_noise(p), 2) for p in (2, 8, 64)]
    [0.71, 1.87, 5.61]
    """
    return math.sqrt((validate.whole("ranks", ranks, 1, validate.MOST_RANKS) - 1) / 2)
