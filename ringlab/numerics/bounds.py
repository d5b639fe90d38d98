"""How large the error of a sum can be, as a multiple of sum|x|; `u` is half the step above 1 of the format.

N. Higham, "Accuracy and Stability of Numerical Algorithms", 2nd ed., chapter 4. First order in u: without the factor
1 / (1 - n u), so they mean nothing once n u nears 1.
"""

import math

from ..utils import validate
from ..wires.dtypes import format_of


def worst_bound(terms, dtype):
    """The worst-case error bound (n - 1) u for any order and any data: one rounding per addition, all the same way.

    Here and in the other bounds, `terms` is the number n of terms, and u is the unit roundoff of `dtype`.

    >>> worst_bound(257, "bfloat16")
    1.0
    """
    return (validate.whole("terms", terms) - 1) * format_of(dtype).u


def typical_bound(terms, dtype):
    """The typical error sqrt(n) u of sequential summation, if rounding errors have mean zero (Higham and Mary 2019).

    That assumption fails once most terms are below half an ulp of the sum: each is then lost, always in the same
    direction. For 1,024 numbers from [0, 1) in bfloat16, the error is four times this estimate.
    """
    return math.sqrt(validate.whole("terms", terms)) * format_of(dtype).u


def tree_bound(terms, dtype):
    """The error bound ceil(log2 n) u of pairwise summation of n = `terms` numbers, as done by a tree."""
    return (validate.whole("terms", terms) - 1).bit_length() * format_of(dtype).u


def kahan_bound(terms, dtype):
    """The error bound 2 u + n u**2 of compensated summation, which hardly depends on the number n of `terms`."""
    u, terms = format_of(dtype).u, validate.whole("terms", terms)
    return 2 * u + terms * u * u
