"""Captions, headlines, cards and notebooks' tables show the stored numbers, and "=" only between equal ones."""

import html
import random
import re
from decimal import Decimal
from fractions import Fraction

import numpy as np
import pytest

import ringlab as rl
from ringlab.views.player.encoding import encode

pytestmark = pytest.mark.filterwarnings("ignore::ringlab.ranks.remarks.NumberWarning")

NUMBER = r"-?\d+(?:\.\d+)?(?:e[-+]?\d+)?"
TERM = rf"(\[[^\[\]]*\]|\(?{NUMBER}\)?)"
EQUATION = re.compile(rf"{TERM} ([+÷]) {TERM} ([=≈]) {TERM}(?:, which is rounded to ({NUMBER}))?")
KINDS = ["positive", "signed", "close", "mixed", "cancelling", "random"]
FORMATS = [
    {"dtype": "fp64"},
    {"dtype": "fp32"},
    {"dtype": "fp16"},
    {"dtype": "bf16"},
    {"accumulate": "fp32", "wire_dtype": "fp16"},
    {"accumulate": "fp32", "wire_dtype": "bf16"},
]


def generated(seed: int) -> rl.Run:
    """A run on a ring. Any 36 consecutive seeds have every kind of input in every format."""
    pick, rng = random.Random(seed).choice, np.random.default_rng(seed)
    kind, options = KINDS[seed % 6], FORMATS[seed // 6 % 6]
    ranks, digits, decimals = pick([2, 3, 3, 4]), pick(range(1, 8)), pick(range(8))
    if "fp16" in options.values():  # nothing overflows
        decimals = max(decimals, digits - 3)
    shape = ranks, pick([1, 1, 2, 9]) * ranks
    whole = rng.integers(1, 10**digits, shape)
    if kind == "close":
        whole = pick([1, 7]) * 10 ** (digits - 1) + rng.integers(0, 9, shape)
    if kind == "mixed":
        whole //= 10 ** rng.integers(0, digits, shape)
    if kind == "cancelling":
        whole[1:] = rng.integers(1, 10, whole[1:].shape)
        whole[-1] -= whole[0]
    elif kind != "positive":
        whole *= rng.choice([-1, 1], shape)
    inputs = whole / 10**decimals
    if kind == "random":
        inputs = rng.normal(0, 10.0 ** (digits - 5), shape)
    if "fp32" in options.values():
        inputs = inputs.astype(pick(["float32", "float64"]))
    return rl.run("ring", inputs, op=pick(["sum", "mean"]), wire="virtual", **options)


def table_text(trace: rl.Trace, **which: int) -> str:
    return html.unescape(re.sub("<[^>]*>", "", trace.table(values=True, **which)._repr_html_()))


def exact(values: np.ndarray) -> list[Fraction]:
    return [Fraction(float(x)) for x in values]


def assert_shows(text: str, values: list[Fraction], digits: int = 4) -> None:
    """Each number in the text is its value, correctly rounded to the digits that it has, and to at least these."""
    numbers = re.findall(NUMBER, text)
    assert 0 < len(numbers) <= len(values), text
    for number, value in zip(numbers, values):
        shown = Decimal(number)
        if "." not in number:  # its trailing zeros only fill places
            shown = shown.normalize()
        last = min(shown.as_tuple().exponent, Decimal(float(value)).adjusted() - digits + 1)
        assert abs(Fraction(shown) - value) <= Fraction(10) ** last / 2, (text, float(value))


def checked_equations(text: str) -> list[tuple[str, ...]]:
    """The equations in a text, whose signs must be right."""
    equations = EQUATION.findall(text)
    for first, operator, second, sign, result, stored in equations:
        columns = zip(*(map(Fraction, re.findall(NUMBER, term)) for term in (first, second, result)), strict=True)
        holds = all((a + b if operator == "+" else a / b) == c for a, b, c in columns)
        assert (sign == "=") == holds, (first, operator, second, result)
        if stored:
            assert Decimal(result).as_tuple().exponent <= Decimal(stored).as_tuple().exponent, (result, stored)
    return equations


def assert_adds(text: str, old: list[Fraction], came: list[Fraction], new: list[Fraction], digits: int = 4) -> None:
    """The text has one equation, which shows this addition from the element that it names, or else from the first."""
    ((first, _, second, _, result, stored),) = checked_equations(text)
    if stored:
        start = int(re.search(r"On rank \d+, element (\d+)", text)[1])
        old, came, new = old[start:], came[start:], new[start:]
        assert_shows(result, [old[0] + came[0]])
    assert_shows(first, old, digits)
    assert_shows(second, came, digits)
    assert_shows(stored or result, new, digits)


@pytest.mark.parametrize("seed", range(36))
def test_numbers_are_the_stored_ones_and_equal_means_equal(seed):
    run = generated(seed)
    trace, data = run.trace, encode(run.trace)
    texts, size = data["numbers"], run.outputs[0].size // trace.ranks
    notes = texts["followed"][0]["notes"]
    checked_equations(f"{data} {table_text(trace)}")

    def held(round, rank):
        return exact(trace.buffers(round)[rank][:size])

    for round in range(trace.ranks - 1):  # chunk 0 goes from rank `round` to the next
        rank, place = round + 1, 2 * round + 1
        (message,) = [one.data for one in trace.events if (one.kind, one.round, one.rank) == ("recv", round, rank)]
        addition = held(round - 1, rank), exact(message), held(round, rank)
        carried, caption = texts["landings"][f"{rank} {place} 0"]
        roundings = [words for *where, words, _ in texts.get("roundings", ()) if where == [round, rank, 0]]
        assert_shows(carried, exact(message))
        assert_adds(caption or roundings[0], *addition)
        assert_adds(table_text(trace, round=round, chunk=0), *addition, digits=3)
        headline = " ".join(notes.get(str(round), ()))
        if found := re.match(rf"({NUMBER}) → {NUMBER} ({NUMBER}) \+ \(?({NUMBER})", headline):
            assert Fraction(found[1]) == Fraction(found[2]) + Fraction(found[3]), headline

    for rank, card in enumerate(texts["cells"][:: trace.nchunks]):
        for done, listed, first, short in card:
            assert_shows(listed, held(done - 1, rank))
            assert_shows(first, held(done - 1, rank))
            assert_shows(short, held(done - 1, rank), digits=3)

    ending = " ".join([*notes["done"], texts["followed"][0]["end"]])
    element = int((re.findall(r"element (\d+)", ending) or [0])[0])
    rank = int((re.findall(r"on rank (\d+)", ending) or [0])[0])
    output = exact(run.outputs[rank][element:])
    divisions = checked_equations(ending)
    assert bool(divisions) == (trace.op == "mean")
    for total, _, _, _, mean, _ in divisions:
        assert_shows(total, held(run.rounds - 1, rank)[element:])
        assert_shows(mean, output)
    for result in re.findall(rf"(?:result:|The result[\w ]* is) ({NUMBER})", ending):
        assert_shows(result, output)


@pytest.mark.parametrize(
    ("first", "second", "op", "equation"),
    [
        (np.inf, 1.0, "sum", "[1] + [inf] = [inf]"),
        (np.inf, -np.inf, "sum", "[-inf] + [inf] = [nan]"),
        (np.nan, 1.0, "max", "max([1], [nan]) = [nan]"),
        (0.1, -0.2, "min", "min([-0.2], [0.1]) = [-0.2]"),
        (np.float16(6e4), np.float16(6e4), "sum", "[60000] + [60000] ≈ [inf]"),
        (np.int8(100), np.int8(100), "sum", "[100] + [100] ≈ [-56]"),
        (2j, 1 - 3j, "sum", "[1-3j] + [2j] = [1-1j]"),
        (0.1j, 0.2j, "sum", "[0.2j] + [0.1j] ≈ [0.30000000000000004j]"),
    ],
)
def test_only_a_notebooks_table_chooses_its_sign(first, second, op, equation):
    inputs = np.array([[first] * 2, [second] * 2])
    trace = rl.run("ring", inputs, op=op, accumulate=inputs.dtype, wire="virtual").trace
    assert equation in table_text(trace).replace("∞", "inf").replace("NaN", "nan")
    assert equation.replace("≈", "=") in trace.table(values=True)


@pytest.mark.parametrize("dtype", ["float32", "float64"])
@pytest.mark.parametrize(
    ("column", "equation"),
    [
        ([1.0008, 1.0005], "1.0005 + 1.0008 = 2.0013"),
        ([-1.005, 1.008], "1.008 + (-1.005) = 0.003"),
        ([0.123456, 0.987655], "0.987655 + 0.123456 = 1.111111"),
        ([12345.67, 1.01], "1.01 + 12345.67 = 12346.68"),
        ([1.0001, 1.0002, 1.0004], "3.0007 ÷ 3 ≈ 1.00023"),
        ([1, 1, 1.0001], "3.0001 ÷ 3 ≈ 1.00003"),
        ([1000, 1000, 1001], "3001 ÷ 3 ≈ 1000.3"),
        ([3.4, -3.38], "0.02 ÷ 2 = 0.01"),
        ([100000.5, 0.125], "0.125 + 100000.5 = 100000.625"),
        ([0.125, 0.25, 0.5, 0.25], "1.125 ÷ 4 = 0.28125"),
        ([10.1, 20.2, 30.3, 40.5], "101.1 ÷ 4 = 25.275"),
        ([1] * 7 + [0.91], "7.91 ÷ 8 = 0.98875"),
        ([1, 2, 7], "10 ÷ 3 ≈ 3.333"),
    ],
)
def test_typed_numbers(column, equation, dtype):
    inputs = np.array([[x] * len(column) for x in column], dtype)
    said = " ".join(rl.show(rl.run("ring", inputs, op="mean", wire="virtual"), follow=0)._playback.sentences)
    assert re.search(rf"{re.escape(equation)}(?!\d)", said), said


@pytest.mark.parametrize(
    ("column", "in_float64", "in_float32"),
    [
        ([-1000, 1000.01], "1000.01 + (-1000) = 0.01,", "1000.01 + (-1000) ≈ 0.01001,"),
        ([1000.01, -1000, 0], "0.01 ÷ 3 ≈ 0.003333", "0.01001 ÷ 3 ≈ 0.003337"),
        ([238696, 593040.1], "831736.1 ÷ 2 = 415868.05", "831736.125 ÷ 2 = 415868.0625"),
        ([-1e6, 0.3, 1e6], "1000000 + (-999999.7) = 0.3,", "1000000 + (-999999.6875) = 0.3125,"),
    ],
)
def test_typed_numbers_show_what_float32_made_of_them(column, in_float64, in_float32):
    for dtype, equation in (("float64", in_float64), ("float32", in_float32)):
        inputs = np.array([[x] * len(column) for x in column], dtype)
        player = rl.show(rl.run("ring", inputs, op="mean", wire="virtual"), follow=0)
        assert equation in " ".join(player._playback.sentences)


def test_a_rounded_mean_has_no_more_digits_than_float32():
    run = rl.run("ring", np.float32([[1234567] * 3, [0.1234567] * 3, [1] * 3]), op="mean", wire="virtual")
    ((*_, mean, _),) = checked_equations(rl.show(run)._playback.sentences[-1])
    assert mean == f"{run.outputs[0][0]:.7g}"


@pytest.mark.parametrize("seed", [seed for seed in range(108) if seed % 36 < KINDS.index("random")])
def test_typed_decimals_keep_their_places_in_float64(seed):
    run = generated(seed)
    equations = checked_equations(f"{encode(run.trace)} {table_text(run.trace)}")
    assert {sign for _, operator, _, sign, *_ in equations if operator == "+"} == {"="}
