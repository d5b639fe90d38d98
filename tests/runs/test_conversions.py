"""Algorithms, networks, formats and sizes mean the same in every call, and wrong guesses get true advice."""

from fractions import Fraction

import ml_dtypes
import numpy as np
import pytest

import ringlab as rl
from ringlab.utils import validate
from ringlab.verdicts import BadInput


def test_only_numbers_without_a_fractional_part_are_whole():
    for value in (25e6, np.float32(25e6), Fraction(25_000_000)):
        assert repr(validate.whole("size", value)) == "25000000"
    for value in (2.5, True, np.inf, np.nan, "4"):
        with pytest.raises(BadInput, match="is not an integer"):
            validate.whole("size", value)


@pytest.mark.parametrize("network", ["100G", "12.5 GB/s", "EDR", rl.Network(1e-6, 8e-11)])
@pytest.mark.parametrize("algorithm", ["ring", "ring_allreduce", rl.ring_allreduce])
def test_every_spelling_gives_the_same_time(algorithm, network):
    expected = pytest.approx(6 * (1e-6 + 2000 / 12.5e9))
    assert rl.run(algorithm, ranks=4.0, size=1e3, network=network, wire="virtual").seconds == expected
    assert rl.cost.seconds(algorithm, 4.0, 8e3, network=network) == expected
    comparison = rl.compare(algorithm, 8e3, network, 4.0)
    assert comparison["ring"].seconds == comparison[rl.ring_allreduce].seconds == expected


@pytest.mark.parametrize("name", ["two_way_ring", "switch"])
def test_a_function_gets_the_ports_that_its_name_gets(name):
    function = rl.ALGORITHMS[name]
    by_name, by_function = rl.compare([name, function], 64e3, "400G", 4).rows
    modelled = rl.cost.seconds(function, 4, 64e3, network="400G")
    assert by_name.seconds == by_function.seconds == pytest.approx(modelled)


def test_fp8_means_e4m3():
    assert {rl.numerics.dtype_of(name).type for name in ("fp8", "FP8", "fp8_e4m3")} == {ml_dtypes.float8_e4m3fn}


def test_the_switch_point_is_where_the_times_are_equal():
    assert rl.cost.switch_point("ring", "tree", 64, network="100G") is None
    size = rl.cost.switch_point("tree", "ring", 64, network="100G")
    assert size == rl.cost.switch_point("tree", rl.ring_allreduce, 64, 1e-6, 8e-11)
    ring, tree = (rl.cost.seconds(name, 64, size, network="100G") for name in ("ring", "tree"))
    assert ring == pytest.approx(tree)


@pytest.mark.parametrize(
    ("guess", "meant"),
    {
        "szie": "size",
        "netwrk": "network",
        "Ranks": "ranks",
        "nbytes": None,
        "p": "ranks",
        "wire_type": "wire_dtype",
    }.items(),
)
def test_only_a_misspelling_or_a_synonym_gets_a_suggestion(guess, meant):
    with pytest.raises(BadInput, match="its arguments are algorithm, inputs, ranks") as caught:
        rl.run("ring", **{guess: 1})
    assert [line for line in str(caught.value).splitlines() if "mean" in line] == [f"do you mean {meant}=?"] * bool(
        meant
    )


@pytest.mark.parametrize(
    ("call", "advice"),
    [
        (lambda: rl.Network(delay=1e-6), "its arguments are alpha, beta"),
        (lambda: rl.cost.seconds("ring", nodes=8, nbytes=1, network="400G"), "are algorithm, ranks, nbytes"),
        (lambda: rl.cost.seconds("ring", 8, 1, latency=1), "seconds has no argument 'latency'"),
        (lambda: rl.cost.seconds("ring", 8, 1, 1e-6), 'network="400G"'),
        (lambda: rl.cost.seconds("ring", 8, 1, 1e-6, network="400G"), "either the network or the numbers"),
        (lambda: rl.cost.seconds("ring", 8, 1, network=rl.Network().slow_rank(0, 2)), "identical links"),
        (lambda: rl.cost.seconds("ring", 8, 1, 1e-6, 12.5e9), "use beta=1 / 1.25e"),
    ],
)
def test_a_wrong_guess_is_told_what_works(call, advice):
    with pytest.raises(BadInput, match=advice):
        call()


def test_a_learners_function_does_not_get_the_formula_of_its_namesake():
    def ring_allreduce(chunks, rank, send, recv):
        return chunks

    with pytest.raises(BadInput, match="take your own function"):
        rl.curves(algorithm=ring_allreduce)


def test_no_format_of_the_sums_is_advised_if_the_messages_overflow():
    inputs = [np.full(4, value, rl.numerics.dtype_of("bf16")) for value in (3e5, 2.0)]
    with pytest.warns(Warning, match="does not fit"):
        summary = str(rl.run("ring", inputs, wire="virtual", wire_dtype="fp16"))
    assert "overflow" in summary and "accumulate=" not in summary
