"""`max_nodes(cost, life, restart, budget)`: the largest job whose failures waste at most a given fraction of time."""

import math
from collections.abc import Sequence
from typing import Any

import numpy as np

from ..feedback.example import literal
from ..harness.attempt_reports import point_to
from ..harness.case_checks import Answer, Case, check_cases, returned
from ..harness.case_lists import split
from ..harness.outcome import Outcome, judged


def fresh(rng: np.random.Generator) -> dict[str, list[Case]]:
    """Draw cases that can flag a graded answer, by milestone."""

    def cases(restarts: list[int]) -> list[Case]:
        return [(int(rng.integers(5, 100)), 1e7 * int(rng.integers(5, 30)), restart, 0.08) for restart in restarts]

    return {"instant restarts": cases([0, 0, 0]), "slow restarts": cases(rng.integers(300, 2000, 3).tolist())}


QUESTIONS: list[Case] = [
    *((50, 4_000_000, 0, 0.1), (50, 4_000_000, 300, 0.13), (0.5, 1_000_000, 600, 0.3), (5, 3e7, 120, 0.02)),
    *((60, 1.6e8, 0, 0.1), (60, 1.6e8, 900, 0.1), (50, 300_000_000, 300, 0.13), (10, 2.9e8, 0, 0.09)),
]
MILESTONES = split(QUESTIONS, "instant restarts", lambda cost, life, restart, _: restart == 0, "slow restarts")


@judged
def check(max_nodes: Answer, questions: Sequence[Case] = QUESTIONS) -> Outcome:
    """Check that a job of `max_nodes` nodes wastes its budget, to within 1%, in each of `questions`."""
    success = "each job just meets its budget"
    signature = "max_nodes(cost, life, restart, budget)"
    return check_cases(signature, max_nodes, questions, _diagnose, success, expected=_largest)


def _largest(cost: float, life: float, restart: float, budget: float) -> int:
    root = 2 * budget / (math.sqrt(2 * cost) + math.sqrt(2 * cost + 4 * restart * budget))
    return math.floor(life * root**2 + 1e-6)


def _diagnose(result: Any, cost: float, life: float, restart: float, budget: float) -> str | None:
    if type(result) not in (int, float) or result < 1:
        return returned(result, "The result must be a number of nodes, at least 1.")
    mtbf = life / result
    checkpointing, restarting = math.sqrt(2 * cost / mtbf), restart / mtbf
    if math.isclose(checkpointing + restarting, budget, rel_tol=0.01):
        return None
    point_to(needs=(0, 1, 2, 3) if restart else (0, 1, 3))
    return returned(
        result,
        f"That job has an MTBF of {literal(mtbf)} s. It spends {100 * checkpointing:.3g}% of its time on saving and "
        f"repeated work, and {100 * restarting:.3g}% on restarts. Together they should equal {budget:.0%}.",
    )
