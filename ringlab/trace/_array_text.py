"""Recorded arrays as ASCII text. Each number has enough digits to be read back exactly in its dtype."""

from collections.abc import Callable, Sequence

import numpy as np

from ._numbers import Array, Sample

MAX_WHOLE = 8  # elements of an array that is written in full
MAX_LEADING = 4  # elements of any other


def array_texts(samples: Sequence[Sample], width: int, write: Callable[[np.floating], str] | None = None) -> list[str]:
    """Write equally many elements of each array, in about `width` characters altogether. An unknown array is "?"."""
    numbers = [_numbers(sample.head[:MAX_WHOLE], write or _float) for sample in samples]
    counts = list(range(MAX_LEADING, 0, -1))
    if all(sample.size <= MAX_WHOLE for sample in samples):
        counts.insert(0, MAX_WHOLE)
    for count in counts:
        texts = [_bracketed(mine[:count], sample.size) for mine, sample in zip(numbers, samples)]
        if sum(map(len, texts)) <= width:
            break
    return texts


def _bracketed(numbers: list[str], size: int) -> str:
    if size and not numbers:
        return "?"
    if len(numbers) < size:
        numbers = [*numbers, "..."]
    return f"[{', '.join(numbers)}]"


def _numbers(values: Array, write: Callable[[np.floating], str]) -> list[str]:
    if values.dtype.kind in "iucO":
        return [str(value).strip("()") for value in values]
    return list(map(write, values))


def _float(value: np.floating) -> str:
    number = float(value)
    if abs(number) < 1e18 and number.is_integer() and number == value:
        return str(int(number))
    if value.itemsize <= 2:  # NumPy's three or four digits would hide the rounding
        return f"{number:.6g}"
    return str(value)
