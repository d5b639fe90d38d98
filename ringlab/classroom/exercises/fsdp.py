"""`fsdp_bytes(shapes, p, reshard)`: the bytes that one rank sends in a mixed-precision FSDP2 step."""

import math
from collections.abc import Callable, Sequence

import numpy as np

from ..feedback.example import literal
from ..harness.case_checks import _example_of, check_cases, returned_but
from ..harness.case_lists import seeded, split
from ..harness.failure import Diagnosis
from ..harness.outcome import Outcome, judged
from ..harness.tolerance import is_close

Shapes = Sequence[tuple[int, ...]]
Question = tuple[Shapes, int, bool]
PARAMETER_BYTES, GRADIENT_BYTES = 2, 4


def sent_bytes(shapes: Shapes, p: int, reshard: bool) -> int:
    """Return the reference answer. The lesson's tests compare it with traces of FSDP2."""
    shard = sum(-(-rows // p) * math.prod(rest) for rows, *rest in shapes)
    return (p - 1) * shard * ((1 + reshard) * PARAMETER_BYTES + GRADIENT_BYTES)


def fresh(rng: np.random.Generator) -> dict[str, list[Question]]:
    """Draw the questions that can flag a graded answer, grouped by milestone."""

    def draw(padded: bool, reshard: bool) -> Question:
        p, rows, columns, depth = rng.integers(2, 40, 4).tolist()
        rows = rows * p + padded * int(rng.integers(1, p))
        return [(rows, columns), (rows,), (p, columns, depth)], p, reshard

    milestones = {"even shards": False, "padded shards": True}
    return {name: [draw(padded, reshard) for reshard in (True, False) * 2] for name, padded in milestones.items()}


QUESTIONS: list[Question] = [
    *(([(8, 5)], 4, True), ([(8, 5)], 4, False), ([(5, 10)], 4, True), ([(4, 5, 2), (1,)], 3, False)),
    *(([(8, 5)], 1, True), ([(8, 5), (4,), (4,)], 4, True), ([(8, 4), (8,)], 2, False), ([(10, 64), (10,)], 4, True)),
    ([(5, 3, 3, 3), (1,), (7, 5)], 3, False),
    *seeded(fresh),
]
MILESTONES = split(QUESTIONS, "even shards", lambda shapes, p, _: not any(s[0] % p for s in shapes), "padded shards")


@judged
def check(fsdp_bytes: Callable[..., object], questions: list[Question] = QUESTIONS) -> Outcome:
    """Check a prediction of FSDP2's traffic with bf16 parameters and float32 gradients.

    Parameters
    ----------
    fsdp_bytes
        A function of `(shapes, p, reshard)` that returns the bytes one rank sends per step.
    questions
        The arguments to try.
    """
    success = "your byte counts match FSDP2, padding included"
    example = _example_of("fsdp_bytes(shapes, p, reshard)", sent_bytes)
    fix = (
        "A rank sends p - 1 padded shards per collective: 2 bytes per element in an all-gather, 4 in a reduce-scatter."
    )
    return check_cases(
        f"fsdp_bytes{questions[0]}",
        fsdp_bytes,
        questions,
        _diagnose,
        success,
        example=example,
        mistakes=_mistakes,
        fix=fix,
    )


def _diagnose(answer: object, shapes: Shapes, p: int, reshard: bool) -> str | None:
    if isinstance(answer, bool) or not isinstance(answer, (int, float)):
        return returned_but(answer, "it should return a number of bytes")
    expected = sent_bytes(shapes, p, reshard)
    if is_close(answer, expected):
        return None
    return Diagnosis(f"gives {literal(answer)}, but a rank sends {expected}")


def _mistakes(shapes: Shapes, p: int, reshard: bool) -> dict[str, float]:
    return {
        "That equals the total of all ranks.": p * sent_bytes(shapes, p, reshard),
        "That equals the bytes with two all-gathers, whatever `reshard` is.": sent_bytes(shapes, p, True),
        "That equals the bytes with one all-gather, whatever `reshard` is.": sent_bytes(shapes, p, False),
        "That equals the bytes for the opposite value of `reshard`.": sent_bytes(shapes, p, not reshard),
        "That equals the bytes without padding.": sent_bytes([(p, *shape) for shape in shapes], p, reshard) / p,
    }
