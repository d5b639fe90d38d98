"""Rank 0's result of the menu's algorithms, bit for bit, without their messages.

Simulating a ring of 1,024 ranks takes two million messages. These functions make the same additions in the same order
on whole rows. Each takes an array with one row per rank, and adds in its dtype.
"""

from __future__ import annotations

from collections.abc import Callable

import numpy as np

from ...algorithms.chunks import bounds
from ...numerics.additions import Array
from ...timing.closed_forms import square


def _chunk_numbers(x: Array) -> Array:
    ranks, size = x.shape
    return np.repeat(np.arange(ranks), np.diff(bounds(size, ranks)))


def _around(x: Array, first: Array, step: int = 1) -> Array:
    """Add the rows in cyclic order, beginning for each element at its row in `first`."""
    elements = np.arange(x.shape[1])
    total: Array = x[first, elements]
    for k in range(1, len(x)):
        total += x[(first + step * k) % len(x), elements]
    return total


def _tree(x: Array) -> Array:
    while len(x) > 1:
        x = _add_pairs(x, len(x) // 2)
    return x.ravel()


def _add_pairs(x: Array, pairs: int) -> Array:
    end = 2 * pairs
    return np.concatenate([x[0:end:2] + x[1:end:2], x[end:]])


def _to_power_of_two(x: Array) -> Array:
    return _add_pairs(x, len(x) - 2 ** (len(x).bit_length() - 1))


def _halving(x: Array) -> Array:
    x = _to_power_of_two(x)
    while len(x) > 1:
        x = np.add(*np.split(x, 2))
    return x.ravel()


def _torus(x: Array) -> Array:
    _, rows = square(len(x))
    first_column, first_row = np.divmod(_chunk_numbers(x), rows)
    return _around(np.array([_around(row, first_column) for row in np.split(x, rows)]), first_row)


SUMS: dict[str, Callable[[Array], Array]] = {
    "ring": lambda x: _around(x, _chunk_numbers(x)),
    "tree": _tree,
    "star": lambda x: _around(x, np.zeros(x.shape[1], int)),
    "doubling": lambda x: _tree(_to_power_of_two(x)),
    "halving": _halving,
    "direct": lambda x: _around(x, _chunk_numbers(x), -1),
    "torus": _torus,
}
