"""`torus_cost(rows, columns, nbytes, alpha, beta)`: the time of a 2D torus all-reduce, checked by simulating one."""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

import numpy as np

from ...algorithms import torus_allreduce
from ...runs.simulate import simulate
from ...wires.network import Network
from ..harness.attempt_reports import point_to
from ..harness.case_checks import _example_of, check_cases, returned, returned_but
from ..harness.case_lists import split
from ..harness.failure import Diagnosis
from ..harness.outcome import Outcome, judged
from ..harness.tolerance import TOLERANCE

Case = tuple[int, int, int, float, float]  # rows, columns, bytes, alpha, beta


def simulated_seconds(rows: int, columns: int, nbytes: int, alpha: float, beta: float) -> float:
    """Run the algorithm on the virtual wire and return its time."""
    buffers = [np.ones(nbytes // 8) for _ in range(rows * columns)]
    _, wire = simulate(partial(torus_allreduce, columns=columns), buffers, "sum", Network(alpha, beta))
    return float(max(wire.now))


def fresh(rng: np.random.Generator) -> dict[str, list[Case]]:
    """Draw unseen cases that can flag a graded answer, by milestone."""

    def case(rows: int, columns: int) -> Case:
        elements, alpha, beta = rng.integers(2, 40, 3).tolist()
        return rows, columns, 8 * rows * columns * elements, alpha / 1e6, beta / 1e9

    return {"square grids": [case(3, 3), case(5, 5)], "any grid": [case(2, 7), case(6, 3), case(1, 5)]}


CASES = [
    *((rows, columns, 480, 10.0, 5.0) for rows, columns in ((3, 4), (6, 2), (2, 2), (1, 4), (3, 1), (1, 1))),
    *((3, 2, 480, 0.0, 3e-9), (3, 2, 480, 7e-6, 0.0)),
    *((rows, columns, 9600, 2e-6, 1e-9) for rows, columns in ((2, 4), (4, 4), (5, 3), (1, 6))),
]
MILESTONES = split(CASES, "square grids", lambda rows, columns, *_: rows == columns > 1, "any grid")


@judged
def check(torus_cost: Callable[..., float | None], questions: Sequence[Case] = CASES) -> Outcome:
    """Compare a formula for the 2D torus all-reduce with simulated runs.

    Parameters
    ----------
    torus_cost
        A function of ``(rows, columns, nbytes, alpha, beta)`` that returns seconds.
    questions
        The arguments to try.
    """
    return check_cases(
        "torus_cost(rows, columns, nbytes, alpha, beta)",
        torus_cost,
        questions,
        _diagnose,
        f"your formula matches simulated runs on {len(questions)} grids",
        example=_example_of("torus_cost(rows, columns, nbytes, alpha, beta)", simulated_seconds),
        mistakes=_mistakes,
        fix="Each phase takes its number of rounds times the time of one message. A row has `columns` ranks.",
    )


def _diagnose(answer: object, *case: Any) -> str | None:
    if isinstance(answer, bool) or not isinstance(answer, (int, float)):
        return returned_but(answer, "it should return a number of seconds")
    expected = simulated_seconds(*case)
    if math.isclose(answer, expected, rel_tol=TOLERANCE, abs_tol=1e-15):
        return None
    point_to(needs=range(5) if min(case[:2]) > 1 and all(case) else ())
    return Diagnosis(f"{returned(answer)}, but the simulated run takes {expected:.6g} seconds")


def _mistakes(rows: int, columns: int, nbytes: int, alpha: float, beta: float) -> dict[str, float]:
    def ring(p: int, size: float) -> float:
        return 2 * (p - 1) * (alpha + beta * size / p)

    row, column = ring(columns, nbytes), ring(rows, nbytes / columns)
    return {
        "That equals one ring over all ranks.": ring(rows * columns, nbytes),
        "That equals the time with all `nbytes` in phase 2. By then a rank owns only a part of the buffer.": (
            row + ring(rows, nbytes)
        ),
        "That equals the time with `nbytes / rows` in phase 2. A row splits the buffer among `columns` ranks.": (
            row + ring(rows, nbytes / rows)
        ),
        "That equals phase 2 plus one phase of the rows. The rows work twice.": row / 2 + column,
        "That equals the time with half of phase 2, which is a complete all-reduce.": row + column / 2,
        "That equals three complete all-reduces. Phases 1 and 3 are each only half of one.": 2 * row + column,
    }
