"""Results from whole numbers are floats to other libraries, and behave like the Fractions of earlier releases."""

import copy
import json
import math
import operator
import pickle
import statistics
from fractions import Fraction

import numpy as np
import plotly.graph_objects as go
import pytest
from hypothesis import given, seed
from hypothesis import strategies as st

import ringlab as rl
from ringlab.timing._exact_float import ExactFloat

FRACTIONS = st.fractions(-(10**20), 10**20, max_denominator=10**6)
OTHERS = st.one_of(
    FRACTIONS,
    st.integers(-(2**70), 2**70),
    st.floats(-1e20, 1e20),
    st.complex_numbers(max_magnitude=1e20),
)
ARITHMETIC = [getattr(operator, name) for name in "add sub mul truediv floordiv mod".split()] + [divmod]
COMPARISONS = [getattr(operator, name) for name in "eq ne lt le gt ge".split()]
UNARY = [hash, str, repr, bool, int, float, complex, abs, round, math.floor, math.ceil, math.trunc, Fraction]
UNARY += [operator.neg, operator.pos, "{}".format, lambda x: round(x, 2), lambda x: x**-2, lambda x: x**40]
UNARY += [operator.attrgetter(name) for name in ("numerator", "denominator", "real")]
UNARY += [operator.methodcaller(name) for name in ("as_integer_ratio", "limit_denominator", "conjugate")]
UNARY += [lambda x: sum([x, x, 1]), lambda x: statistics.mean([x, x + 1]), lambda x: isinstance(x, Fraction)]


def outcome(function, *operands):
    """The repr of the result, which tells a Fraction from a float, or the type of the error."""
    try:
        return repr(function(*operands))
    except (TypeError, ArithmeticError) as error:
        return type(error)


@seed(0)
@given(FRACTIONS, OTHERS)
def test_it_computes_and_compares_like_its_fraction_on_either_side(exact, other):
    count = ExactFloat(exact)
    for function in ARITHMETIC + COMPARISONS:
        assert outcome(function, count, other) == outcome(function, exact, other), function
        assert outcome(function, other, count) == outcome(function, other, exact), function
        assert outcome(function, count, count + 1) == outcome(function, exact, exact + 1), function


@seed(0)
@given(FRACTIONS)
def test_it_converts_hashes_and_prints_like_its_fraction(exact):
    for function in UNARY:
        assert outcome(function, ExactFloat(exact)) == outcome(function, exact), function


@seed(0)
@given(FRACTIONS, st.integers(1, 1000))
def test_numpy_integers_keep_it_exact_and_arrays_stay_floats(exact, factor):
    count = ExactFloat(exact)
    assert np.int64(factor) * count == count * np.int64(factor) == factor * exact
    for product in (np.arange(3) * count, count * np.arange(3), np.arange(3) * np.array([count])):
        assert product.dtype == float and product[2] == 2 * float(exact)


@seed(0)
@given(FRACTIONS)
def test_copies_and_pickles_keep_both_natures(exact):
    count = ExactFloat(exact)
    pickles = [pickle.loads(pickle.dumps(count, protocol)) for protocol in range(pickle.HIGHEST_PROTOCOL + 1)]
    for again in (copy.copy(count), copy.deepcopy(count), *pickles):
        assert again == exact and isinstance(again, float)


def results(number):
    """Every number that the formulas and `rl.compare` give for whole arguments of this type."""
    size, cost = number(1000), rl.cost
    found = [*cost.cost("halving", 6, size, 1, 2), *cost.lower_bounds(3, size, 1, 2, 3)]
    found += [formula("ring", 3, size) for formula in (cost.critical_bytes, cost.bytes_per_rank, cost.busiest_port)]
    found += [cost.seconds("ring", 3, size, network=rl.Network(1, 2)), cost.crossover(size, 3, 1)]
    found += [cost.half_peak(size, 3), cost.switch_point("tree", "ring", 8, size, 7)]
    found += [cost.algbw(size, 3), cost.busbw("allreduce", 3, size, 7), rl.sharding.memory(1000, 3, 3, number(2))]
    for row in rl.compare(["ring", "tree"], size, rl.Network(1, 2), ranks=3).rows:
        found += row[1:-1]
    return found


def test_whole_arguments_give_ordinary_numbers_with_the_values_of_fractions():
    numbers, fractions = results(int), results(Fraction)
    assert numbers == fractions and Fraction(4000, 3) in numbers
    assert {type(one) for one in fractions} == {int, Fraction}
    numbers.append(rl.cost.in_network_gain(3))
    floats = [float(one) for one in numbers]
    assert json.loads(json.dumps(numbers)) == floats
    assert np.array(numbers).dtype == float
    assert [f"{one:,.1f}" for one in numbers] == [f"{one:,.1f}" for one in floats]
    drawn = go.Figure(go.Bar(y=numbers)).data[0].y
    assert list(drawn) == floats and {type(one) for one in drawn} == {int, float}


def test_a_network_may_follow_the_size_as_in_compare():
    network, cost = rl.Network(2, 3, ports="per-neighbour"), rl.cost
    calls = {cost.seconds: ("star", [4, 8], 80), cost.cost: ("star", 4, 80), cost.crossover: (80,)}
    calls |= {cost.fastest: (8, 80), cost.switch_point: ("tree", "direct", 8), cost.half_peak: ()}
    for formula, arguments in calls.items():
        assert repr(formula(*arguments, network)) == repr(formula(*arguments, network=network))


def test_a_whole_count_takes_the_formats_of_an_integer():
    sent = rl.cost.bytes_per_rank("ring", 8, 16384)
    assert f"{sent} {sent:,} {sent:d} {sent:.3}" == "28672 28,672 28672 2.87e+04"


@pytest.mark.parametrize(
    "options",
    [{"network": rl.Network(Fraction(1, 3), 1)}, {"alpha": 1, "beta": 1, "across": (Fraction(1, 3), 1)}],
)
def test_a_fraction_anywhere_in_the_call_keeps_fractions(options):
    assert type(rl.cost.seconds("hierarchical", 4, 8, group=2, **options)) is Fraction


def test_it_stays_exact_when_it_goes_back_into_ringlab():
    third = rl.cost.algbw(1, 3)
    assert rl.cost.bytes_per_rank("ring", 3, third) == Fraction(4, 9)
    assert rl.run("ring", ranks=2, wire="virtual", network=rl.Network(third, 0)).seconds == Fraction(2, 3)
    assert rl.launch(lambda comm: comm.broadcast(third), 2)[1] == Fraction(1, 3)


@pytest.mark.slow
def test_a_comparison_goes_through_pandas_to_plotly():
    pd, px = pytest.importorskip("pandas"), pytest.importorskip("plotly.express")
    table = pd.DataFrame(rl.compare(algorithms=["ring", "tree"], nbytes=np.ones(1000).nbytes).rows)
    assert table.describe().critical_bytes["max"] == 6 * 8000
    figure = px.bar(table, x="algorithm", y="critical_bytes")
    assert list(figure.data[0].y) == [2 * 7 * 1000, 6 * 8000] and figure.to_json()
