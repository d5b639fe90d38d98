"""The case-by-case exercises of lessons 10 to 14b: their solutions pass, and typical mistakes are diagnosed."""

import numpy as np
import pytest
from bank.submissions import SOLVED

import ringlab as rl

ROUNDING = "np.floor(x / spacing + rng.random(x.shape))"
VARIANTS = [  # exercise, a part of its solution, what replaces it, and the expected feedback
    ("quantize", ROUNDING, "np.sign(x) * (abs(x / spacing) // 1 + rng.binomial(1, abs(x / spacing) % 1))", "passed"),
    ("quantize", ROUNDING, "np.rint(x / spacing)", "Use `rng`"),
    ("quantize", ROUNDING, "x / spacing", "two nearest multiples"),
    ("quantize", "rng.random(x.shape)", "rng.random(x.shape) ** 2", "is biased"),
    ("quantize", "np.abs(x).max()", "x.max()", "two nearest multiples"),
    ("quantize", "or 1.0", "or np.nan", "zero gradient"),
    ("launch_order", "while", "if", "the buckets to launch are [0, 1, 2]"),
    ("launch_order", "return result", "return sum(result, [])", "one list for each entry"),
    ("launch_order", "return result", "yield from map(tuple, result)", "passed"),
    ("accumulation", "np.ceil", "np.floor", "round up"),
    ("accumulation", " - 2 / 3", "", "Fewer are enough"),
    ("accumulation", "max(1,", "max(0,", "at least one"),
    ("job_size", "4 * restart", "0", "on restarts"),
    ("job_size", "int(", "float(", "passed"),
    ("fedavg", "weights + ", "", "mean update"),
    ("fedavg", "weights + ", "weights - ", "not a gradient"),
    ("fedavg", "[(update, count)", "[(update, 1)", "number of samples"),
    ("fedavg", "sum(count for _, count in replies)", "sum(counts)", "clients that replied"),
    ("fedavg", "max(1,", "max(0,", "ZeroDivisionError"),
]


def function_in(source):
    defined = {}
    exec(source, {"np": np}, defined)
    (function,) = defined.values()
    return function


@pytest.mark.slow
@pytest.mark.parametrize("name", sorted({name for name, *_ in VARIANTS}))
def test_the_solution_passes_the_lessons_cases_and_fresh_ones(name):
    exercise = getattr(rl.exercises, name)
    drawn = [cases for seed in range(3) for cases in exercise.fresh(np.random.default_rng(seed)).values()]
    outcome = exercise.check(
        function_in(SOLVED[name]), [case for cases in (exercise.QUESTIONS, *drawn) for case in cases]
    )
    assert outcome.passed, outcome


@pytest.mark.slow
@pytest.mark.parametrize(("name", "old", "new", "feedback"), VARIANTS)
def test_a_variant_of_the_solution_gets_its_feedback(name, old, new, feedback):
    assert old in SOLVED[name]
    outcome = getattr(rl.exercises, name).check(function_in(SOLVED[name].replace(old, new)))
    assert feedback in repr(outcome)
    assert outcome.passed == (feedback == "passed")
