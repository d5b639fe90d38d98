"""An exercise that asks for a list takes what numpy's calls, Python's sets and generators give just as well."""

import functools
import itertools
from collections.abc import Iterable

import numpy as np

LONGEST = 10_000  # things that a generator may give: one without end is no list
AS_THEY_ARE = (int, float, list, tuple, str, bytes, dict)


def listed(function):
    """The same function; an array, set, range, generator or the like that it returns is a list."""

    @functools.wraps(function)
    def answer(*question):
        return _as_list(function(*question))

    return answer


def _as_list(said):
    if isinstance(said, np.ndarray):
        return said.tolist()
    if isinstance(said, AS_THEY_ARE) or not isinstance(said, Iterable):
        return said
    found = list(itertools.islice(said, LONGEST + 1))
    return found if len(found) <= LONGEST else said
