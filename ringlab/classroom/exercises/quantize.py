"""`quantize(x, levels, rng)`: unbiased stochastic quantization to multiples of max|x| / levels."""

from collections.abc import Sequence
from typing import Any

import numpy as np

from ..feedback.example import NO_RESULT, Example, Words, literal
from ..harness.attempt_reports import point_to
from ..harness.case_checks import Answer, Case, check_cases, is_vector, returned_but
from ..harness.case_lists import split
from ..harness.failure import Diagnosis
from ..harness.heartbeat import first_prints_only, heartbeat
from ..harness.outcome import Outcome, judged

DRAWS = 1500
RARE = 2  # of these draws
TOLERANCE = 0.08  # of the spacing: over six standard errors of the mean, so a correct answer does not fail by chance


def fresh(rng: np.random.Generator) -> dict[str, list[Case]]:
    """Draw cases that can flag a graded answer, by milestone."""

    def cases(low: float) -> list[Case]:
        return [(rng.uniform(low, 3, 8).round(2).tolist(), int(rng.integers(2, 12))) for _ in range(2)]

    return {"positive elements": cases(0.1), "any gradient": cases(-5)}


QUESTIONS: list[Case] = [
    ([1.0, 20.0, 13.0], 4),
    ([3.0, -20.0, -11.0, 0.0], 4),
    ([0.0, 0.0], 4),
    ([-3.0, 0.0, -0.7], 1),
    ([0.3, 0.9, 0.7], 200),
    ([1e-8, -1e-8, 3e-9, -3e-9], 1),  # tiny, with a sum of zero
]
MILESTONES = split(QUESTIONS, "positive elements", lambda x, levels: min(x) > 0, "any gradient")


@judged
def check(quantize: Answer, questions: Sequence[Case] = QUESTIONS) -> Outcome:
    """Check that `quantize` rounds to a neighbouring level and is unbiased, in each of `questions`."""

    def sample(x: list[float], levels: int) -> list[Any] | bool | None:
        """The distinct results, each with the first call that gave it and its count; False if `rng` is ignored."""
        rng = np.random.default_rng(0)
        tally: dict[str, list[Any]] = {}
        with first_prints_only():
            for number in range(DRAWS):
                heartbeat()
                draw = np.asarray(quantize(np.array(x), levels, rng)).tolist()
                if draw is None and not number:
                    return None
                tally.setdefault(repr(draw), [draw, number, 0])[2] += 1
            if _first_draws(quantize, x, levels) != _first_draws(quantize, x, levels):
                return False
        return list(tally.values())

    success = f"every element goes to a neighbouring level, and {DRAWS:,} draws show no bias"
    return check_cases(
        "quantize(x, levels, rng)",
        quantize,
        questions,
        _diagnose,
        success,
        sample,
        example=_example,
        fix="The spacing is the largest magnitude divided by `levels`. An element that is the fraction f of the way "
        "from one multiple to the next is rounded up with probability f.",
    )


def _first_draws(quantize: Answer, x: list[float], levels: int) -> str:
    rng = np.random.default_rng(0)
    return repr([np.asarray(quantize(np.array(x), levels, rng)).tolist() for _ in range(20)])


def _diagnose(tally: Any, x: list[float], levels: int) -> str | None:
    if tally is False:
        text = "gives different results for generators with the same seed\nAll random numbers must come from `rng`."
    elif fault := _fault(tally, x, levels):
        text = fault[0]
    else:
        return None
    return text if isinstance(text, Diagnosis) else Diagnosis(text, f"it {text}")


def _example(tally: Any, x: list[float], levels: int) -> Example:
    call, spacing = f"`quantize(x={literal(x)}, levels={levels}, rng=rng)`", max(map(abs, x)) / levels or 1
    options = (sorted({spacing * to(round(one / spacing, 9)) for to in (np.floor, np.ceil)}) for one in x)
    allowed = Words(f"`[{', '.join(' or '.join(map(literal, pair)) for pair in options)}]`")
    if tally is NO_RESULT or tally is False or (fault := _fault(tally, x, levels)) is None:
        return Example(call, allowed)
    _, number, value, i = fault
    point_to(call=number)
    if i is None:
        return Example(call, allowed, value)
    return Example(call, x[i], value, f"mean of element {i} over {DRAWS:,} calls")


def _fault(tally: Any, x: list[float], levels: int) -> tuple[str, int, Any, int | None] | None:
    """What is wrong, the call that shows it, the wrong result or mean, and the biased element if there is one."""
    spacing = max(map(abs, x)) / levels
    draws, numbers, counts = zip(*tally or [(None, 0, 1)])
    for number, draw in zip(numbers, draws):
        if not is_vector(draw, len(x)):
            return returned_but(draw, f"the result is not an array of {len(x)} finite numbers"), number, draw, None
        if not spacing and draw != x:
            return returned_but(draw, "a zero gradient must stay zero"), number, draw, None
    if not spacing:
        return None
    units, exact = np.array(draws, float) / spacing, np.array(x) / spacing
    misplaced = (np.abs(units - units.round()) > 1e-3) | (np.abs(units - exact) > 1 - 1e-3)
    # In float32, an exact multiple can lie a hair beside its level, and is then rounded away once in a long while.
    beside = (np.abs(units - units.round()) < 1e-3) & (np.abs(np.abs(units - exact) - 1) < 1e-3)
    misplaced &= ~(beside & (np.dot(counts, beside) <= RARE))
    if misplaced.any():
        row, i = np.argwhere(misplaced)[0].tolist()
        nearest = "is not one of its two nearest multiples" if exact[i] % 1 else "changes an exact multiple"
        text = f"turned {x[i]:g} into {draws[row][i]:.6g}, which {nearest} of {spacing:.4g}"
        return text, numbers[row], draws[row], None
    means = np.average(units, axis=0, weights=counts)
    bias = np.abs(means - exact)
    if bias.max() < TOLERANCE:
        return None
    i = int(bias.argmax())
    same = "" if np.ptp(units, axis=0).any() else "\nEvery call gave the same result."
    mean = float(f"{spacing * means[i]:.3g}")
    return f"is biased: {x[i]:g} becomes {mean:g} on average{same}", 0, mean, i
