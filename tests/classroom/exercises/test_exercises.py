"""Exercises: no answer passes that is none, and none breaks a check, whatever a learner's function returns."""

import random
import time
from decimal import Decimal

import numpy as np
import pytest
from sweeps import one_in
from tqdm.auto import tqdm

import ringlab as rl
from ringlab.classroom.harness import call_function
from ringlab.classroom.harness.call_function import ask

NO_ANSWERS = {
    "nan": float("nan"),
    "infinity": float("inf"),
    "a number too large for a float": 10**400,
    "a complex number": 1 + 2j,
    "an array": np.arange(3.0),
    "a list of nan": [float("nan")] * 2,
    "a list of huge numbers": [10**400] * 6,
    "a masked array": np.ma.array(np.arange(6.0), mask=True),
}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("exercise", "arguments"),
    one_in(
        3,
        [
            *(
                ("bytes", 3),
                ("cost", 4),
                ("torus", 5),
                ("fit", 2),
                ("mean", 3),
            ),
            *(
                ("plan", 3),
                ("precision", 1),
                ("replicas", 1),
                ("sharded", 4),
                ("star", 2),
            ),
            *(("quantize", 3), ("launch_order", 2), ("accumulation", 3), ("job_size", 4), ("fedavg", 3)),
            *(("tolerance", 2), ("best_buckets", 3), ("best_batch", 4), ("peak_memory", 3)),
            *(("two_stage", 3), ("low_rank", 3), ("async_checkpoint", 3), ("resync", 3)),
            *(("blame", 1), ("mixing", 1), ("nat", 2), ("push_sum", 6), ("slow_link", 1)),
            *(("tensor_parallel", 7), ("pipeline", 4), ("sliding_window", 5), ("top_k_experts", 5)),
        ],
    ),
)
def test_what_is_no_answer_does_not_pass(exercise, arguments):
    names = ", ".join("abcdefg"[:arguments])
    for what, answer in NO_ANSWERS.items():
        function = eval(f"lambda {names}: answer", {"__name__": "__main__", "answer": answer})
        outcome = getattr(rl.exercises, exercise).check(function)
        assert not outcome, what
        assert "not right yet" in repr(outcome) or "you say" in repr(outcome), what
        assert len(repr(outcome)) < 1000, what


def test_an_answer_is_a_number_of_any_make_and_an_error_has_the_learners_line():
    nested = []
    nested.append(nested)
    assert ask(lambda which: which, [(Decimal("2.5"),), ("x" * 10**6,)]) == [2.5, "x" * 1000]
    assert ask(lambda: nested, [()]) == ["<list in itself, or nested too deeply>"]

    def unlucky():
        return random.choice([])  # raises in random.py

    (raised,) = ask(unlucky, [()])
    assert raised.where == f"line {unlucky.__code__.co_firstlineno + 1}"


def test_a_cost_that_is_nan_is_no_time():
    assert rl.exercises.cost.check(lambda p, nbytes, alpha, beta: float("nan")).text == (
        "not right yet: cost(4, 160, 10, 5) returned nan, but it should return seconds"
    )


def test_a_hint_stands_apart_from_what_is_wrong():
    outcome = rl.exercises.star.check(lambda p, k: (p + k - 2) / k)
    _, hint = outcome.text.split("\n")
    assert hint == "That equals the traffic in one direction."
    assert f">{hint}</p>" in outcome._repr_html_()


def test_a_check_that_takes_long_shows_no_bar_of_ours(monkeypatch):
    """The learner would read of `_tell` and its events."""
    bars = []
    monkeypatch.setattr("ringlab.ranks.progress.PATIENCE", 0.0)
    monkeypatch.setattr("ringlab.ranks.progress.EVERY", 0.0)
    monkeypatch.setattr("tqdm.auto.tqdm", lambda **about: bars.append(about["desc"]) or tqdm(**about))

    assert ask(lambda seconds: time.sleep(seconds) or 7, [(0.2,)]) == [7]  # long enough to be looked at
    assert bars == []


def test_a_function_that_lost_its_return_is_asked_for_it():
    def cost(p, nbytes, alpha, beta):
        seconds = 2 * (p - 1) * (alpha + beta * nbytes / p)  # noqa: F841

    def stub(p, nbytes, alpha, beta):
        """Seconds of a ring."""
        return None

    said = "cost(p, nbytes, alpha, beta) gives None"
    assert rl.exercises.cost.check(cost).text == f"not right yet: {said}\nDoes it return its answer?"
    assert "without reaching a `return`" in repr(rl.exercises.cost.check(cost))
    assert repr(rl.exercises.cost.check(stub)) == f"not written yet: {said}"


def test_whole_floats_count_as_integers():
    assert [type(call_function._number(x)) for x in (3.0, np.float64(2), 2.5)] == [int, int, float]


@pytest.mark.slow
def test_an_answer_that_needs_a_missing_package_is_not_called_wrong():
    def star_bytes(p, nbytes):
        import not_installed

        return not_installed.f()

    outcome = rl.exercises.star.check(star_bytes)
    assert not outcome and repr(outcome).startswith("not checked") and "not_installed" in repr(outcome)
    assert "Not checked" in outcome._repr_html_()
