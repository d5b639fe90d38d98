"""Number formats by name, and what each can hold: the short floats of low precision included.

bfloat16 and the 8-bit floats come from ml_dtypes, which is imported when one of them is first named and not before.
"""

import contextlib
import functools
import sys
from typing import Any, NamedTuple

import numpy as np

from ..utils import validate
from ..verdicts import BadInput

# What people call them: numpy's (and ml_dtypes') names
SHORT_NAMES = {
    "fp64": "float64",
    "fp32": "float32",
    "fp16": "float16",
    "bf16": "bfloat16",
    "fp8": "float8_e4m3fn",
    "e4m3": "float8_e4m3fn",
    "e5m2": "float8_e5m2",
}


class Format(NamedTuple):
    """What a float format can hold.

    digits: significant bits, the hidden one included.  u: half the step above 1, the largest relative error of one
    rounding.  largest, smallest_normal, smallest: positive numbers; below `smallest_normal` precision fades.
    """

    name: str
    bits: int
    digits: int
    u: float
    largest: float
    smallest_normal: float
    smallest: float


def dtype_of(name, what="dtype"):
    """Return the NumPy dtype for a name ("float16", "bf16", "fp8", ...), a type, or a NumPy or PyTorch dtype.

    "fp8" means E4M3. Anything else raises `BadInput`, whose message calls the argument `what`.

    >>> dtype_of("bf16").name, dtype_of(np.float32).name
    ('bfloat16', 'float32')
    """
    if isinstance(name, getattr(sys.modules.get("torch"), "dtype", ())):
        name = str(name).removeprefix("torch.")
    if isinstance(name, str):
        name = SHORT_NAMES.get(name.lower().removeprefix("fp8_"), name)
    try:
        if name is not None:  # which numpy takes for float64
            return np.dtype(name)
    except (TypeError, ValueError, SyntaxError):
        pass
    import ml_dtypes

    try:
        return np.dtype(getattr(ml_dtypes, name))
    except (AttributeError, TypeError):
        raise BadInput(
            f"{what}={validate.shown(name)} is not a numeric dtype",
            f"use a numpy dtype, or one of {', '.join(SHORT_NAMES)}",
        ) from None


def short_name(dtype: object) -> str:
    """The usual name of a format in any spelling, such as "fp16" for `np.float16` and "fp8" for "e4m3"."""
    name: str = dtype_of(dtype).name
    return next((short for short, full in SHORT_NAMES.items() if full == name), name)


def name_of(dtype):
    """A name from which `dtype_of` makes the same dtype: numpy's own text knows byte orders, but not short floats."""
    own = dtype.kind == "V" or (dtype.kind == "f" and dtype.itemsize == 1)
    return dtype.name if own else dtype.str


def is_float(dtype):
    """Whether the dtype is a real float: numpy's, bfloat16 and the 8-bit ones."""
    return dtype.kind == "f" or (dtype.kind == "V" and dtype.name.startswith(("bfloat", "float")))


@functools.cache
def shows_overflow(dtype):
    """Whether a float dtype has a zero, and infinity or NaN for what is too large; the 4- and 6-bit ones stay silent.

    >>> shows_overflow(dtype_of("e5m2")), shows_overflow(dtype_of("float4_e2m1fn"))
    (True, False)
    """
    with np.errstate(all="ignore"):
        too_large, zero = np.array([np.inf, 0]).astype(dtype)
    return not np.isfinite(too_large) and bool(zero == 0)


def is_short(dtype):
    """Whether it is a float of 16 bits or fewer, in which a running sum soon stops growing."""
    return is_float(dtype) and dtype.itemsize <= 2


def format_of(dtype):
    """Return the `Format` of a floating-point dtype, or of a complex dtype's parts. Others raise `BadInput`.

    It has the `bits` of a number, the `digits` of its significand, the unit roundoff `u`, and the positive numbers
    `largest`, `smallest_normal` and `smallest`.

    >>> format_of("fp16").u == 2**-11, format_of("bf16").digits
    (True, 8)
    """
    return _format_of(dtype_of(dtype))


@functools.cache  # every run asks for some
def _format_of(dtype):
    if dtype.kind == "c":
        dtype = np.empty(0, dtype).real.dtype
    if not is_float(dtype):
        raise BadInput(f"{dtype} is not a floating-point dtype", f"use one of {', '.join(SHORT_NAMES)}")
    finfo: Any = np.finfo
    if dtype.kind == "V" or dtype.itemsize == 1:
        from ml_dtypes import finfo
    info = finfo(dtype)
    numbers = (info.eps, info.max, info.smallest_normal, info.smallest_subnormal)
    convert = float if dtype.itemsize <= 8 else np.longdouble
    sizes: Any = (convert(number) for number in numbers)
    eps, largest, normal, smallest = sizes
    digits = 1 - round(np.log2(float(eps)))
    return Format(dtype.name, 8 * dtype.itemsize, digits, eps / 2, largest, normal, smallest)


@contextlib.contextmanager
def quiet():
    """How numpy behaves where an all-reduce runs, on every wire, whatever the notebook has set with `np.seterr`.

    As it does by default, but silent about overflow: a run finds that itself and says what to do.
    """
    with np.errstate(over="ignore", invalid="ignore", divide="warn", under="ignore"):
        yield
