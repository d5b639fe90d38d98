"""A report shows its reminder and its values openly, and its text has everything that its HTML has."""

from collections import defaultdict

import numpy as np
import pytest
from bank.mistakes import define
from bs4 import BeautifulSoup

import ringlab as rl
from ringlab.trace._values import shown, snapshot

MEAN = """\
def weighted_mean(comm, grad, count):
    {discarded}
    sums = comm.allreduce(np.concatenate([count * {used}, [count]]))
    return sums[:-1] {operator} sums[-1]
"""


def check_mean(discarded, used="grad", operator="/"):
    return rl.exercises.mean.check(define(MEAN.format(discarded=discarded, used=used, operator=operator)))


def test_without_a_cause_the_reminder_is_open():
    def peak_bytes(layers, ranks, cap):
        return sum(layers) // ranks + cap

    outcome = rl.exercises.peak_memory.check(peak_bytes)
    page, reminder = BeautifulSoup(outcome._repr_html_(), "html.parser"), outcome._report.reminder
    assert "buckets" in reminder and not page.find("details")
    assert reminder in page.text and reminder in str(outcome)


def test_a_discarded_array_is_named_and_its_fix_is_folded():
    outcome = check_mean("np.nan_to_num(grad)")
    report = outcome._report
    assert "discards the result of `np.nan_to_num(grad)`" in report.lines[0] and not report.reminder
    assert report.fix in BeautifulSoup(outcome._repr_html_(), "html.parser").details.text
    assert str(outcome).endswith(f"Hint: {report.fix}")


@pytest.mark.parametrize("call", ["np.shape(grad)", "np.nan_to_num(grad)", "np.zeros_like(grad)", "np.copy(grad)"])
def test_a_harmless_call_is_not_blamed(call):
    outcome = check_mean(call, "np.nan_to_num(grad)", "*")
    assert not outcome and "discards" not in str(outcome)


def test_the_arguments_of_concatenate_are_not_shown_as_its_result():
    assert "[[nan" not in str(check_mean("pass"))


@pytest.mark.parametrize(
    ("value", "start", "end"),
    [
        (np.arange(1.0, 10), "[1, 2, 3, 4, 5, 6, 7, 8, 9]", "9]"),
        (np.arange(5000), "[0, 1, 2, ", "...] (5,000 elements)"),
        (np.arange(100).reshape(50, 2), "[[0, 1], ...]", "(shape (50, 2))"),
        ([np.full(99, 0.125)] * 64, "[[0.125, 0.125, ", "...], ...] (64 elements)"),
        ({(r, r + 1): r + 0.25 for r in range(20)}, "{(0, 1): 0.25, (1, 2): 1.25, ", "...} (20 elements)"),
        (defaultdict(list, {0.5: [1]}), "{0.5: [1]}", "}"),
    ],
)
def test_a_long_value_is_cut_short(value, start, end):
    text = shown(snapshot(value))
    assert text.startswith(start) and text.endswith(end) and len(text) < 100
