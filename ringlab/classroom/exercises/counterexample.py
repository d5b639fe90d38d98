"""`ring_wins(p)`: float32 inputs whose sum a ring gets exactly and a tree does not."""

import warnings
from fractions import Fraction
from typing import Any

import numpy as np

from ...ranks.remarks import Overflow
from ...runs.run import run
from ..feedback.example import Words, literal
from ..harness.case_checks import Answer, check_cases, is_vector, returned
from ..harness.list_answers import listed
from ..harness.outcome import Outcome, judged

MAY_USE = ("ringlab.run",)  # searching is a fair way to find a counterexample
RANKS = (4, 5, 6, 7, 8, 13, 16)
LARGEST = float(np.finfo(np.float32).max)


@judged
def check(ring_wins: Answer) -> Outcome:
    """Run the ring and the tree on the numbers that the answer gives for each rank count."""
    success = "on your inputs the ring is exact and the tree is not, so the claim holds only for typical data"
    cases = [(p,) for p in RANKS]
    return check_cases("ring_wins(p)", ring_wins, cases, _diagnose, success, listed(ring_wins), expected=_wanted)


def _wanted(p: int) -> Words:
    return Words(f"{p} nonzero numbers whose float32 sum is exact from left to right, but not in pairs")


def _diagnose(numbers: Any, p: int) -> str | None:
    if not is_vector(numbers, p) or max(map(abs, numbers)) > LARGEST:
        return returned(
            numbers, f"The result must be a list of {p} numbers, one per rank, none larger than {LARGEST:g}."
        )
    x = np.array(numbers, np.float32)
    if not x.all():
        return returned(numbers, "In float32, none of the numbers may be zero.")
    exact = sum(map(Fraction, x.tolist()))
    with warnings.catch_warnings():
        warnings.simplefilter("ignore", Overflow)  # a tree that overflows is a valid counterexample
        ring, tree = (float(run(name, list(x[:, None]), wire="virtual").outputs[0][0]) for name in ("ring", "tree"))
    if not np.isfinite(ring):
        return returned(numbers, "A partial sum of the ring overflows.")
    if ring != exact:
        error = literal(float(Fraction(ring) - exact))
        return returned(
            numbers, f"The ring gives {literal(ring, 10)}, which is not their exact sum: it is off by {error}."
        )
    return returned(numbers, f"The tree gives the exact sum too, {literal(tree, 10)}.") if tree == exact else None
