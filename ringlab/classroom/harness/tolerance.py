"""How close a result must be to the expected one, in exercises whose subject is not precision."""

from typing import Any

import numpy as np
from numpy.typing import ArrayLike, NDArray

# A short computation in float32 stays well within this, and one rounding to a 16-bit format does not.
TOLERANCE = 2e-5
FLOAT64_TOLERANCE = 1e-12


def close_elements(result: ArrayLike, expected: ArrayLike, tolerance: float = TOLERANCE) -> NDArray[np.bool_]:
    """Compare element by element, relative to the largest expected magnitude.

    A small element may be a difference of large ones, whose rounding errors it keeps. NaN is close to nothing.
    """
    values = np.asarray(expected, float)
    with np.errstate(invalid="ignore", over="ignore"):
        return np.asarray(abs(np.asarray(result, float) - values) <= tolerance * abs(values).max(initial=0))


def is_close(result: Any, expected: ArrayLike, tolerance: float = TOLERANCE) -> bool:
    """Return whether a result consists of numbers, has the expected shape, and is close in every element."""
    try:
        numbers = np.asarray(result)
    except ValueError:  # rows of different lengths
        return False
    if numbers.dtype.kind not in "iuf" or numbers.shape != np.shape(expected):
        return False
    return bool(close_elements(numbers, expected, tolerance).all())


def is_copy(result: NDArray[Any], original: NDArray[np.float64]) -> bool:
    """Return whether every element is the original one, or that rounded to float32. For data that is only moved."""
    if result.shape != original.shape or result.dtype.kind not in "iufO":
        return False
    same = result == original
    return bool(same.all() or (same | (result == original.astype(np.float32))).all())
