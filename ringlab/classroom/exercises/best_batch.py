"""`best_tokens(flops, bandwidth, gpus, critical)`: the batch per GPU that minimizes the time to reach a given loss."""

import math
from collections.abc import Sequence
from typing import Any

import numpy as np

from ..harness.case_checks import Answer, Case, check_cases, is_vector, returned, returned_but
from ..harness.case_lists import seeded, split
from ..harness.failure import Diagnosis
from ..harness.outcome import Outcome, judged

TOLERANCE = 0.03  # leaves room for a search


def fresh(rng: np.random.Generator) -> dict[str, list[Case]]:
    """Draw cases that can flag a graded answer, by milestone."""

    def cases(low: int, high: int) -> list[Case]:
        drawn = rng.integers((3, 3, low, 2), (9, 7, high, 5), (3, 4)).tolist()
        return [(flops * 1e14, bandwidth * 1e10, gpus, critical * 1e6) for flops, bandwidth, gpus, critical in drawn]

    return {"few GPUs": cases(64, 100), "many GPUs": cases(2500, 8000)}


# The optima stay in the thousands, within the range of a numerical search.
QUESTIONS: list[Case] = [
    *((45e3, 5.0, 200, 1e5), (45e3, 5.0, 100, 8e5), (1e5, 5.0, 500, 8e5)),
    *((4e14, 5e10, 4096, 4e6), (4e14, 5e10, 64, 4e6), (1e15, 2.5e10, 512, 2e6), (4e14, 5e10, 1200, 4e6)),
    *seeded(fresh),
]
MILESTONES = split(QUESTIONS, "few GPUs", lambda flops, bandwidth, gpus, critical: gpus <= 100, "many GPUs")


@judged
def check(best_tokens: Answer, questions: Sequence[Case] = QUESTIONS) -> Outcome:
    """Check the tokens per GPU that `best_tokens` returns, to within 3%, in each of `questions`."""
    success = "on enough GPUs, training finishes soonest with some communication exposed"
    return check_cases(
        "best_tokens(flops, bandwidth, gpus, critical)",
        best_tokens,
        questions,
        _diagnose,
        success,
        expected=lambda *case: min(_candidates(*case)),
        mistakes=_mistakes,
        same=_near,
        fix="Per parameter, the forward pass on D tokens takes `2 * D / flops`. It is followed by the longer of the "
        "backward pass, `4 * D / flops`, and the all-reduce, `4 / bandwidth`. The global batch is `gpus * D`.",
    )


def _candidates(flops: float, bandwidth: float, gpus: int, critical: float) -> tuple[float, float]:
    """The compute-bound threshold, and the stationary point of (2 D + 4 threshold) (1 + critical / (gpus D))."""
    return flops / bandwidth, math.sqrt(2 * flops / bandwidth * critical / gpus)


def _near(result: Any, value: float) -> bool:
    return is_vector([result], 1) and math.isclose(result, value, rel_tol=TOLERANCE)


def _diagnose(result: Any, *case: Any) -> str | None:
    if not is_vector([result], 1):
        return returned_but(result, "the tokens per GPU are one finite number")
    return (
        None
        if _near(result, min(_candidates(*case)))
        else Diagnosis(f"{returned(result)}, which is not the best batch", "the result is not the best batch")
    )


def _mistakes(flops: float, bandwidth: float, gpus: int, critical: float) -> dict[str, float]:
    threshold, stationary = _candidates(flops, bandwidth, gpus, critical)
    return {
        "That matches the best global batch, not the tokens per GPU.": min(threshold, stationary) * gpus,
        "That matches the batch that just hides all communication. A smaller one finishes sooner here.": threshold,
        "That is above the compute-bound threshold, but matches the optimum of the formula for below it.": stationary,
        "That matches the optimum without overlap.": stationary / math.sqrt(3),
        "That matches the critical batch size per GPU. The optimum also depends on the hardware.": critical / gpus,
    }
