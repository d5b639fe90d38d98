"""`quantize(x, levels, rng)`: unbiased stochastic quantization to multiples of max|x| / levels."""

from collections.abc import Sequence
from typing import Any

import numpy as np

from .case_checks import Answer, Case, check_cases, is_vector, returned
from .outcome import Outcome, judged

QUESTIONS: list[Case] = [([0.3, 1.0, 0.7], 4), ([0.5, -2.0, -0.2, 0.0], 1), ([-3.1, 7.0, 0.4], 15), ([0.0, 0.0], 4)]
DRAWS = 1500
TOLERANCE = 0.08  # of the spacing: over six standard errors of the mean, so a correct answer does not fail by chance


def fresh(rng: np.random.Generator) -> dict[str, list[Case]]:
    """Draw cases for grading, by milestone."""

    def cases(low: float) -> list[Case]:
        return [(rng.uniform(low, 3, 8).round(2).tolist(), int(rng.integers(2, 12))) for _ in range(2)]

    return {"positive elements": cases(0.1), "any gradient": [*cases(-5), QUESTIONS[-1]]}


@judged
def check(quantize: Answer, questions: Sequence[Case] = QUESTIONS) -> Outcome:
    """Check that `quantize` rounds to a neighbouring level and is unbiased, in each of `questions`."""

    def sample(x: list[float], levels: int) -> list[Any] | None:
        rng = np.random.default_rng(0)
        draws = [np.asarray(quantize(np.array(x), levels, rng)).tolist() for _ in range(DRAWS)]
        return None if draws[0] is None else draws

    success = f"every element goes to a neighbouring level, and {DRAWS:,} draws show no bias"
    return check_cases("quantize(x, levels, rng)", quantize, questions, _diagnose, success, sample)


def _diagnose(draws: Any, x: list[float], levels: int) -> str | None:
    spacing = max(map(abs, x)) / levels
    for draw in draws or [None]:
        if not spacing and draw != x:
            return returned(draw, "A zero gradient must stay zero. Do you divide by its largest magnitude?")
        if not is_vector(draw, len(x)):
            return returned(draw, "Return an array of finite numbers with the shape of `x`.")
    if not spacing:
        return None
    units, exact = np.array(draws, float) / spacing, np.array(x) / spacing
    misplaced = (np.abs(units - units.round()) > 1e-4) | (np.abs(units - exact) > 1 - 1e-4)
    if misplaced.any():
        row, i = np.argwhere(misplaced)[0]
        return f"turned {x[i]} into {draws[row][i]:.4g}\nRound to one of the two nearest multiples of {spacing:.4g}."
    bias = np.abs(units.mean(axis=0) - exact)
    if bias.max() < TOLERANCE:
        return None
    i = bias.argmax()
    hint = "The closer an element is to the upper level, the more often it must be rounded up."
    if not np.ptp(units, axis=0).any():
        hint = "Every call gave the same result. Use `rng` to choose between the two levels."
    return f"is biased: {x[i]} becomes {spacing * units[:, i].mean():.3g} on average\n{hint}"
