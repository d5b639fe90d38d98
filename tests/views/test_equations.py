"""A student with a calculator agrees with the equations in captions, headlines and notebooks' tables."""

import html
import random
import re
from decimal import Decimal

import numpy as np
import pytest

import ringlab as rl

pytestmark = pytest.mark.filterwarnings("ignore::ringlab.ranks.remarks.NumberWarning")

NUMBER = r"-?\d+(?:\.\d+)?(?:e[-+]?\d+)?"
TERM = rf"(\[[^\]]*\]|\(?{NUMBER}\)?)"
EQUATION = re.compile(rf"{TERM} ([+÷]) {TERM} ([=≈]) {TERM}")


def on_screen(run, follow=None):
    player = rl.show(run, follow=follow)
    last = re.sub("<desc>.*</desc>", "", player._svg_at(player._duration()))
    headlines = [text for text in re.findall(r"<text[^>]*>([^<]*)", last) if EQUATION.fullmatch(text)]
    table = html.unescape(re.sub("<[^>]*>", "", run.trace.table(values=True)._repr_html_()))
    return [*player._playback.sentences, *headlines, *table.splitlines()]


def equations(line):
    for first, operator, second, sign, result in EQUATION.findall(line):
        for numbers in zip(*(re.findall(NUMBER, term) for term in (first, second, result)), strict=True):
            yield operator, sign, *map(Decimal, numbers)


def half_unit(number):
    """Half of the last digit. Trailing zeros are not written, so "1" stands for at least 1.00."""
    return Decimal(10) ** min(number.as_tuple().exponent, number.adjusted() - 2) / 2


def generated(seed):
    """A run, its format, and the last decimal of its inputs if they are typed."""
    pick, rng = random.Random(seed).choice, np.random.default_rng(seed)
    ranks, digits, decimals = pick([2, 3, 4, 7, 8, 12]), pick(range(1, 8)), pick(range(8))
    shape = ranks, pick([1, 2, 9]) * ranks
    kind, unit = pick(["positive", "signed", "close", "mixed", "random"]), Decimal(10) ** -decimals
    whole = rng.integers(1, 10**digits, shape)
    if kind == "close":
        whole = pick([1, 7]) * 10 ** (digits - 1) + rng.integers(0, 9, shape)
    if kind == "mixed":
        whole //= 10 ** rng.integers(0, digits, shape)
    if kind != "positive":
        whole *= rng.choice([-1, 1], shape)
    inputs = whole / 10**decimals
    if kind == "random":
        inputs, unit = rng.normal(0, 10.0 ** (digits - 5), shape), None
    dtype = pick(["float64", "float32", "float32", "bfloat16"])
    if dtype == "float32":
        inputs = inputs.astype(pick(["float32", "float64"]))
    run = rl.run(pick(["ring", "tree", "star"]), inputs, dtype=dtype, op=pick(["sum", "mean"]), wire="virtual")
    return run, dtype, unit


@pytest.mark.parametrize("seed", [*range(12), *(pytest.param(n, marks=pytest.mark.slow) for n in range(12, 60))])
def test_both_sides_agree_and_typed_decimals_are_kept(seed):
    run, dtype, unit = generated(seed)
    checked = 0
    for line in on_screen(run, follow=[None, 0][seed % 2]):
        for operator, sign, a, b, result in equations(line):
            checked += 1
            if dtype == "bfloat16" and (sign == "≈" or "(rounded" in line):
                continue
            exact, slack = a + b, half_unit(a) + half_unit(b)
            if operator == "÷":
                exact, slack = a / b, half_unit(a) / b
            assert abs(result - exact) <= slack + half_unit(result), line
            if unit and dtype != "bfloat16":
                format_error = Decimal(float(np.finfo(dtype).eps)) * max(abs(a), abs(exact))
                if format_error < unit / 20:
                    assert abs(result - exact) < unit / 2, line
    assert checked


@pytest.mark.parametrize("dtype", ["float32", "float64"])
@pytest.mark.parametrize(
    ("column", "equation"),
    [
        ([1.0008, 1.0005], "1.0005 + 1.0008 = 2.0013"),
        ([-1.005, 1.008], "1.008 + (-1.005) = 0.003"),
        ([-1000, 1000.01], "1000.01 + (-1000) = 0.01"),
        ([0.123456, 0.987655], "0.987655 + 0.123456 = 1.111111"),
        ([12345.67, 1.01], "1.01 + 12345.67 = 12346.68"),
        ([1.0001, 1.0002, 1.0004], "3.0007 ÷ 3 = 1.00023"),
        ([1, 1, 1.0001], "3.0001 ÷ 3 = 1.00003"),
        ([1000, 1000, 1001], "3001 ÷ 3 = 1000.3"),
        ([1000.01, -1000], "0.01 ÷ 2 = 0.005"),
        ([1000.01, -1000, 0], "0.01 ÷ 3 = 0.003333"),
        ([3.4, -3.38], "0.02 ÷ 2 = 0.01"),
        ([100000.5, 0.125], "0.125 + 100000.5 = 100000.625"),
        ([238696, 593040.1], "831736.1 ÷ 2 = 415868.05"),
        ([1, 2, 7], "10 ÷ 3 = 3.333"),
    ],
)
def test_typed_numbers(column, equation, dtype):
    inputs = np.array([[x] * len(column) for x in column], dtype)
    said = " ".join(rl.show(rl.run("ring", inputs, op="mean", wire="virtual"), follow=0)._playback.sentences)
    assert re.search(rf"{re.escape(equation)}(?!\d)", said), said


def test_a_rounded_mean_has_no_more_digits_than_float32():
    run = rl.run("ring", np.float32([[1234567] * 3, [0.1234567] * 3, [1] * 3]), op="mean", wire="virtual")
    ((*_, mean),) = equations(rl.show(run)._playback.sentences[-1])
    assert str(mean) == f"{run.outputs[0][0]:.7g}"
