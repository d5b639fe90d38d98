"""How far apart are two results? In steps of their format, in elements, in replicas."""

import hashlib

import numpy as np

from ..ranks.reduction import numbers
from ..utils import validate
from ..verdicts import BadInput
from ..wires.dtypes import format_of
from .sums import native, neighbour

FAR = np.uint64(2**64 - 1)  # the distance between a number and NaN


def ulp(x):
    """The unit in the last place (ulp) of `x`: the distance from |x| to the next larger number of its format.

    >>> float(ulp(np.float32(1e8))), float(ulp(np.float16(2048)))
    (8.0, 2.0)
    """
    x = np.abs(numbers(x, "x"))
    need_floats(x)
    above = neighbour(x, up=True)
    with np.errstate(all="ignore"):
        below = x - neighbour(x, up=False)
        return np.where(np.isfinite(above), above - x, below).astype(x.dtype)


def ulp_distance(a, b):
    """The distance between `a` and `b` in units in the last place, element by element, as uint64.

    It is 0 for equal numbers, for +0 and -0, and for two NaNs, and 2**64 - 1 between a number and NaN.

    >>> int(ulp_distance(np.float32(1), np.nextafter(np.float32(1), np.float32(2))))
    1
    """
    a, b = _two(a, b)
    need_floats(a)
    if a.dtype != b.dtype:
        raise BadInput(f"{a.dtype} and {b.dtype} have different steps", "give two results of one dtype")
    with np.errstate(all="ignore"):  # where() computes both sides
        a_place, b_place = _place(a), _place(b)
        steps = np.where(a_place > b_place, a_place - b_place, b_place - a_place)
    nans = (a != a).astype(int) + (b != b)
    return np.where(nans == 1, FAR, np.where(nans == 2, np.uint64(0), steps))


def _place(x):
    """The place of each number in the order of all numbers of its format, as uint64."""
    half = np.uint64(2**63)
    bits = x.view(f"u{x.dtype.itemsize}").astype(np.uint64)
    sign = np.uint64(2 ** (8 * x.dtype.itemsize - 1))
    return np.where(bits >= sign, half - (bits - sign), half + bits)


def same_bits(a, b):
    """Whether two arrays have the same bits, element by element. So -0 differs from 0, and a NaN can equal itself."""
    a, b = _two(a, b)
    if a.dtype != b.dtype:
        raise BadInput(f"{a.dtype} and {b.dtype} cannot have the same bits", "give two results of one dtype")
    size = a.dtype.itemsize
    left, right = (np.ascontiguousarray(x).reshape(-1).view(np.uint8).reshape(-1, size) for x in (a, b))
    return (left == right).all(axis=1).reshape(a.shape)


def differing(a, b):
    """The fraction of elements whose bits differ, from 0 to 1."""
    same = same_bits(a, b)
    return float(np.mean(~same)) if same.size else 0.0


def count_replicas(outputs):
    """The number of bitwise distinct results among the ranks. After an all-reduce it should be 1.

    >>> count_replicas([np.float32([0, 1]), np.float32([0, 1]), np.float32([-0.0, 1])])
    2
    """
    outputs = validate.several("outputs", outputs, "results", 0)
    return len({np.ascontiguousarray(native(numbers(output, "outputs"))).tobytes() for output in outputs})


def fingerprint(x):
    """A short hash of the bits, shape and dtype of `x`, which is the same on every machine."""
    x = np.ascontiguousarray(numbers(x, "x"))
    little = x.astype(x.dtype.newbyteorder("<")) if x.dtype.byteorder == ">" else x
    said = f"{x.dtype.name} {x.shape} ".encode() + little.tobytes()
    return hashlib.sha256(said).hexdigest()[:8]


def _two(a, b):
    """Two results as arrays that can be compared element by element."""
    a, b = native(numbers(a, "a")), native(numbers(b, "b"))
    if a.shape != b.shape:
        raise BadInput(f"shapes {a.shape} and {b.shape} cannot be compared", "give two results of one shape")
    return a, b


def need_floats(x):
    """BadInput for an array whose numbers have no places that an integer could count."""
    if x.dtype.kind == "c" or format_of(x.dtype).bits > 64:
        raise BadInput(f"{x.dtype} has no steps that can be counted", "use float64 or shorter")
