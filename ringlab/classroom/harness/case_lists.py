"""Build an exercise's one list of cases, and the milestones that divide it for partial credit."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

import numpy as np

SEED = 2718


def seeded(fresh: Callable[[np.random.Generator], Mapping[str, Sequence[Any]]]) -> list[Any]:
    """Return one fixed draw of an exercise's random cases, to follow those that are written out."""
    return [case for cases in fresh(np.random.default_rng(SEED)).values() for case in cases]


def split(cases: Sequence[Any], first: str, belongs: Callable[..., object], rest: str) -> dict[str, list[Any]]:
    """Return two milestones: `first` has the cases for which ``belongs(*case)`` holds, and `rest` has the others."""
    return {
        first: [case for case in cases if belongs(*case)],
        rest: [case for case in cases if not belongs(*case)],
    }
