"""Who has which images: alike for everybody, or each with classes of its own and as many as it happens to have."""

import numpy as np

from ...utils import validate
from ..handwritten import permutation, share_out


def shuffled(labels, ranks, amounts=None, seed=0):
    """Per rank the places of its images, all classes mixed. amounts: one weight per rank, for unequal amounts."""
    return share_out(permutation(len(labels), seed + 1), ranks, amounts)


def by_class(labels, ranks, amounts=None, seed=0):
    """Per rank the places of its images, a few classes each: with 10 classes on 5 ranks two that no other has.

    Its own classes are mixed, or a rank would learn one after the other, and forget.
    """
    order = permutation(len(labels), seed + 1)
    order = order[np.argsort(labels[order], kind="stable")]
    parts = share_out(order, ranks, [1] * ranks if amounts is None else amounts)
    return [part[permutation(len(part), seed + 2)] for part in parts]


SHARES = {"shuffled": shuffled, "by class": by_class}


def shares_of(data, labels, ranks, amounts=None, seed=0):
    """Per rank the places of its images; `data` is a name of SHARES."""
    return SHARES[validate.choice("data", data, SHARES)](labels, ranks, amounts, seed)
