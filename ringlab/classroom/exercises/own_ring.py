"""`my_ring(chunks, rank, send, recv)`: the ring of lesson 03, checked before it sums DDP's gradients in lesson 17."""

from collections.abc import Callable

import numpy as np

from ...runs.arguments import resolve
from ...runs.warm import single_world
from ...utils.entry_point import door
from ..checker.checking import Check
from ..checker.verdict import Verdict
from ..checker.verdict_text import tell
from ..harness.hint_requests import remembered
from ..records import ledger

RANKS = [4, 1, 2, 3, 5, 8]  # those of `rl.check`, in its order
TIMEOUT = 5.0  # seconds


def fresh(rng: np.random.Generator) -> dict[str, int]:
    """Draw the seed of the test data that can flag a graded answer."""
    return {"the ring": int(rng.integers(2**32))}


@door
def check(my_ring: Callable[..., object], questions: int | None = None) -> Verdict:
    """Test a ring as `rl.check(my_ring, at_most="ring")` does, and record the result for lesson 17 only.

    It trains nothing, so it needs no PyTorch.

    Parameters
    ----------
    my_ring
        A function `f(chunks, rank, send, recv)`.
    questions
        A seed that selects other test data, as used for grading.
    """
    # `rl.check` itself would record the result under the function's name, which is lesson 03's exercise.
    function = resolve(my_ring, plain=False)
    judged = Check(function, RANKS, at_most="ring", seed=questions)
    with single_world().keeping():
        judged.judge(timeout=TIMEOUT + judged.traits.startup_seconds)
        verdict: Verdict = remembered(tell(judged, record=questions is None))
    if questions is None and not verdict.borrowed and verdict.verdict != "NOT_WRITTEN":
        ledger.keep("exercises", "own_ring", verdict.passed)
    return verdict
