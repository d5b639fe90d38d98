"""In lessons 13 to 21, a failed check shows a case that can be worked by hand, and the table of its run."""

import inspect
import math
from functools import partial

import pytest
from bank.later_mistakes import IN_WORDS, MISTAKES
from bank.restyling import assert_same_cause
from bank.submissions import SOLVED
from lesson_definitions import answered
from sweeps import one_in

import ringlab as rl
from ringlab.classroom.feedback.example import Words, literal
from ringlab.classroom.harness import outcome, rank_problems

pytestmark = pytest.mark.slow
LESSONS = {"sliding_window": "20", "top_k_experts": "21"}  # the other solutions need only lesson 19's imports


def answers(exercise, source):
    """The arguments of an exercise's check."""
    defined = vars(answered(LESSONS.get(exercise, "19"), source, math=math, dim=64, RANKS=4))
    names = inspect.signature(getattr(rl.exercises, exercise).check).parameters
    return {name: defined[name] for name in names if name in defined}


@pytest.mark.parametrize(("exercise", "old", "new", "case", "expected", "actual"), one_in(2, MISTAKES))
def test_a_wrong_answer_gets_a_small_case_and_a_table(exercise, old, new, case, expected, actual):
    def check(source):
        return getattr(rl.exercises, exercise).check(**answers(exercise, source))

    result = check(wrong := SOLVED[exercise].replace(old, new))
    example = result._report.example
    assert not result and case in example.call, result
    if expected is IN_WORDS:
        assert isinstance(example.expected, Words)
    else:
        assert literal(example.expected) == literal(expected)
    assert literal(example.actual) == (actual if isinstance(actual, str) else literal(actual))
    assert result._report.table is not None
    assert_same_cause(result, wrong, check)


@pytest.mark.parametrize("exercise", sorted({exercise for exercise, *_ in MISTAKES}))
def test_the_solution_passes_the_small_cases(exercise):
    check = partial(getattr(rl.exercises, exercise).check.__wrapped__, **answers(exercise, SOLVED[exercise]))
    result, *_ = outcome._run(check, small=True)
    assert result, result


def test_a_wrong_formula_is_named_only_if_it_fits_every_case():
    mistakes = rank_problems.Mistakes()
    for x, result, sentence in ((2, 4, "\ndouble"), (3, 9, "\nsquare"), (4, 8, "")):
        mistakes.add(result, lambda x: {"double": 2 * x, "square": x * x}, x)
        assert mistakes.sentence() == sentence


def test_an_experiment_that_fails_shows_its_claim_and_its_values():
    def root():
        star = rl.run("star", ranks=2, wire="virtual")
        return star.messages[0]

    report = rl.check(root, what="root")._report
    assert "one of 8 ranks" in report.example.call and report.example.actual == 1 and report.table is not None
