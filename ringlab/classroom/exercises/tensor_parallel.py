"""`gated_block(comm, X, A, C, B, b, dY)`: the tensor-parallel forward and backward pass of Y = ((XA) * (XC)) B + b.

Each rank gets its columns of A and C and its rows of B, and returns the complete (Y, dX). Checked on real ranks against
the unsplit block, with a budget of two all-reduces.
"""

from collections.abc import Callable, Sequence
from typing import Any

import numpy as np
from numpy.typing import NDArray

from .outcome import Outcome, judged, not_written
from .playing import play, takes, two

Array = NDArray[np.float64]
Case = tuple[int, int, int]  # ranks, batch size, seed

CASES = ((2, 3, 0), (4, 6, 1), (3, 2, 2))
FEATURES, HIDDEN_PER_RANK = 5, 7


def fresh(rng: np.random.Generator) -> dict[str, list[Case]]:
    """New cases for grading, by milestone."""
    sizes = {"two ranks": (2,), "more ranks": (3, 4)}
    return {name: [(t, int(rng.integers(2, 5)), int(rng.integers(10**6))) for t in sizes[name]] for name in sizes}


@judged
def check(gated_block: Callable[..., Any], questions: Sequence[Case] = CASES) -> Outcome:
    """Check that every rank returns the output and input gradient of the unsplit block, using two all-reduces."""
    refused: Outcome | None = takes(gated_block, "comm", "X", "A", "C", "B", "b", "dY")
    if refused is not None:
        return refused
    for ranks, batch, seed in questions:
        shards = _shards(ranks, batch, seed)
        played = play(gated_block, ranks, [(shards,)], _call)
        if isinstance(played, Outcome):
            return played
        returned, sent = played
        if all(answer is None for (answer,) in returned):
            stub: Outcome = not_written("gated_block(comm, X, A, C, B, b, dY) gives None", gated_block)
            return stub
        for rank, (answer,) in enumerate(returned):
            if problem := _diagnose(answer, shards, rank):
                return Outcome(False, f"not right yet: on rank {rank} of {ranks}, {problem}")
        if sent > (budget := 4 * (ranks - 1) * shards[0][0].nbytes):
            text = f"correct, but {ranks} ranks send {sent:,} bytes, where two all-reduces send {budget:,}"
            return Outcome(False, f"{text}\nAdd the two branches' contributions to `dX` before you communicate.")
    return Outcome(True, "passed: Y and dX match the unsplit block on every rank, with the bytes of two all-reduces")


def _shards(ranks: int, batch: int, seed: int) -> list[list[Array]]:
    """The arguments of each rank."""
    normal = np.random.default_rng(seed).standard_normal
    x, dy, bias, shape = (
        normal((batch, FEATURES)),
        normal((batch, FEATURES)),
        normal(FEATURES),
        (FEATURES, HIDDEN_PER_RANK),
    )
    return [[x, normal(shape), normal(shape), normal(shape[::-1]), bias, dy] for _ in range(ranks)]


def _call(comm: Any, gated_block: Callable[..., Any], shards: list[list[Array]]) -> list[Array] | None:
    answer = gated_block(comm, *(array.copy() for array in shards[comm.rank]))
    if answer is None or answer is NotImplemented:
        return None
    try:
        return [np.asarray(part, float) for part in two(answer)]
    except (TypeError, ValueError, OverflowError):
        return []


def _diagnose(answer: list[Array] | None, shards: list[list[Array]], rank: int) -> str | None:
    ranks, shape, bias = len(shards), shards[0][0].shape, shards[0][4]
    if not answer or any(part.shape != shape for part in answer):
        return f"the result is not two arrays of shape {shape}\nEvery rank must `return Y, dX`."
    terms = []
    for x, a, c, b, _, dy in shards:
        u, v, dh = x @ a, x @ c, dy @ b.T
        terms.append([(u * v) @ b, (dh * v) @ a.T, (dh * u) @ c.T, (dh * u) @ a.T + (dh * v) @ c.T])
    own, (y, via_a, via_c, swapped) = terms[rank], np.sum(terms, axis=0)
    times = "twice" if ranks == 2 else f"{ranks} times"
    averaged = "The partial results were averaged. They are terms of a sum, so do not divide by `comm.size`."
    forward = [
        (y + ranks * bias, f"The bias was added {times}, once on each rank. Add it after the all-reduce."),
        (y, "The bias is missing."),
        (own[0] + bias, "It contains only this rank's hidden units. The forward pass needs an all-reduce."),
        (y / ranks + bias, averaged),
        (via_a + via_c, "The results are in the wrong order: `return Y, dX`."),
    ]
    backward = [
        (own[1] + own[2], "It contains only this rank's hidden units. The backward pass needs an all-reduce too."),
        (via_a, "The branch through `C` is missing."),
        (via_c, "The branch through `A` is missing."),
        (swapped, "By the product rule, the gradient of each factor is multiplied by the other factor."),
        ((via_a + via_c) / ranks, averaged),
        ((via_a + via_c) * ranks, f"It was counted {times}. `dY` is already complete and needs no all-reduce."),
    ]
    for name, got, right, mistakes in (("Y", answer[0], y + bias, forward), ("dX", answer[1], via_a + via_c, backward)):
        if not np.allclose(got, right):
            general = "Work it out for one rank first, then ask which matrix product sums over the hidden units."
            return f"`{name}` is wrong\n" + next((hint for wrong, hint in mistakes if np.allclose(got, wrong)), general)
    return None
