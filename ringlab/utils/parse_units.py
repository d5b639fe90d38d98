"""Read sizes and times that are written with a unit, such as "25 MiB" and "0.2 ms".

The arithmetic is exact, so the result is the number that the caller would have typed. Anything but text is returned
unchanged, for the caller's own checks.
"""

import re
from fractions import Fraction
from typing import TypeVar

from ..verdicts import BadInput
from . import validate

Other = TypeVar("Other")

QUANTITY = re.compile(r"(?P<number>(\d{1,40}(\.\d{0,40})?|\.\d{1,40})([eE][-+]?\d{1,2})?)\s*(?P<unit>\w*)")
BYTES = {"": 1, "B": 1, "BYTE": 1, "BYTES": 1, "KB": 10**3, "MB": 10**6, "GB": 10**9, "TB": 10**12}
BYTES |= {"KIB": 2**10, "MIB": 2**20, "GIB": 2**30, "TIB": 2**40}
PER_SECOND = {"s": 1, "ms": 10**3, "us": 10**6, "\u00b5s": 10**6, "\u03bcs": 10**6, "ns": 10**9}  # micro sign and mu


def read_size(value: str | Other, name: str = "nbytes") -> float | Other:
    """The bytes that text stands for, as an int if they are whole. Raises `BadInput`, naming the argument."""
    if not isinstance(value, str):
        return value
    problem = "is not a valid number of bytes"
    if found := QUANTITY.fullmatch(value.strip()):
        unit = found["unit"].upper()
        if unit in ("K", "M", "G", "T"):
            problem = f"is ambiguous: {found['unit']} could mean {unit}B or {unit}iB"
        elif unit in BYTES and found["unit"].endswith("b"):
            problem = "is ambiguous: a small b could mean bits or bytes"
        elif unit in BYTES:
            size = Fraction(found["number"]) * BYTES[unit]
            return int(size) if size.denominator == 1 else float(size)
    advice = 'use a number, or text such as "25 MB" (25 * 10**6 bytes) or "25 MiB" (25 * 2**20 bytes)'
    raise BadInput(f"{name}={validate.shown(value)} {problem}", advice)


def read_time(value: str | Other) -> float | str | Other:
    """The seconds that text stands for. Text that is not a time is returned unchanged."""
    if isinstance(value, str):
        found = QUANTITY.fullmatch(value.strip())
        if found and found["unit"] in PER_SECOND:
            return float(Fraction(found["number"]) / PER_SECOND[found["unit"]])
    return value
