"""`sent(n, p, rank)`: how many elements a rank of a ring sends, for any buffer and any number of ranks.

Judged against counters: the ring itself is played with a send that only counts, for every n to 50 and P up to 9.
"""

import functools
import itertools

import numpy as np

from ...algorithms import ring_allreduce
from ...algorithms.chunks import Chunks, bounds
from ..feedback.example import Example, call_of
from ..harness.case_checks import check_cases, returned
from ..harness.case_lists import split
from ..harness.failure import Diagnosis
from ..harness.outcome import judged

RANKS, ELEMENTS = range(1, 10), range(51)
FIRST = (10, 4, 0)  # the lesson's own case is asked first
MODULO = "Chunk indices wrap around modulo p."


@functools.cache
def counted(n, p, rank):
    """Elements that `rank` sends when the ring of p ranks runs on n elements: its program, with a send that counts."""
    chunks, lengths = Chunks(np.zeros(n), p), []
    ring_allreduce(chunks, rank, lambda part, dst: lengths.append(len(part)), lambda src: 0.0)
    return sum(lengths)


def usual():
    """All (n, p, rank), the lesson's first, a single rank last."""
    every = [(n, p, rank) for p in (*RANKS[1:], RANKS[0]) for n in ELEMENTS for rank in range(p)]
    first = [(FIRST[0], FIRST[1], rank) for rank in range(FIRST[1])]
    every += [(1000, 13, rank) for rank in range(13)]
    return [*first, *(question for question in every if question not in first)]


def fresh(rng):
    """Questions that can flag a graded answer, by milestone: every rank of each ring."""

    def rings(lengths):
        return [(int(n), p, rank) for p in range(2, 13) for n in lengths(p) for rank in range(p)]

    return {
        "equal chunks": rings(lambda p: p * rng.integers(1, 90, 3)),
        "chunks of any length": [*rings(lambda p: rng.integers(0, 900, 5)), (int(rng.integers(1, 900)), 1, 0)],
    }


MILESTONES = split(usual(), "equal chunks", lambda n, p, rank: p > 1 and n % p == 0, "chunks of any length")


@judged
def check(sent, questions=None):
    """An Outcome: whether `sent(n, p, rank)` is what the ring's counters say.

    `questions` replaces the default test cases with tuples of (n, p, rank).
    """
    asked = questions or usual()
    success = f"matches the ring for every n up to {ELEMENTS[-1]} and P up to {RANKS[-1]}"
    fix = f"In each phase, a rank sends every chunk but one. The reduce-scatter begins with chunk `rank`. {MODULO}"
    return check_cases(
        f"sent{asked[0]}", sent, asked, _diagnose, success, example=_example, mistakes=_mistakes, fix=fix
    )


def _sizes(n, p):
    return [high - low for low, high in itertools.pairwise(bounds(n, p))]


def _example(said, n, p, rank):
    call = f"{call_of('sent', n=n, p=p, rank=rank)}, where the ring's chunks have the lengths `{_sizes(n, p)}`"
    return Example(call, counted(n, p, rank), said)


def _diagnose(said, *question):
    return (said is True or said != counted(*question)) and Diagnosis(
        f"{returned(said)}, but the ring sends {counted(*question)}"
    )


def _mistakes(n, p, rank):
    if p == 1:
        return {}
    sizes, messages = _sizes(n, p), 2 * (p - 1)
    own, first, second = (sizes[(rank + place) % p] for place in range(3))

    def unwrapped(beyond):
        on = [*sizes, beyond, beyond]
        return 2 * n - on[rank + 1] - on[rank + 2]

    return {
        f"That equals the count if an index past p - 1 meant a short chunk. {MODULO}": unwrapped(n // p),
        f"That equals the count if an index past p - 1 meant no chunk. {MODULO}": unwrapped(0),
        "That equals the average over all ranks. Chunks are of unequal length.": messages * n / p,
        "That equals the average, rounded down. Chunks are of unequal length.": messages * n // p,
        "That equals the count if every chunk were as long as the longest.": messages * max(sizes),
        "That equals the count if every chunk were as short as the shortest.": messages * min(sizes),
        "That equals the count if every chunk were as long as chunk `rank`.": messages * own,
        "That equals what it receives, not what it sends.": 2 * n - own - first,
        "That equals the bytes in float64, not the number of elements.": 8 * (2 * n - first - second),
        "That equals the reduce-scatter twice. The all-gather skips a different chunk.": 2 * (n - first),
        "That equals the reduce-scatter only, without the all-gather.": n - first,
        "That equals the count if only one chunk were skipped. Each phase skips one.": 2 * n - first,
        "That equals the whole buffer twice. A rank skips one chunk in each phase.": 2 * n,
        "That equals the number of messages, not of elements.": messages,
    }
