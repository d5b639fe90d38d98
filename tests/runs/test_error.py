"""`rl.run(dtype=)` and `run.error`, against `math.fsum`."""

import functools
import math
import re

import numpy as np
import pytest

import ringlab as rl
from ringlab.runs._error import BLOCK

run = functools.partial(rl.run, wire="virtual")
quiet = pytest.mark.filterwarnings("ignore::ringlab.ranks.remarks.NumberWarning")


@pytest.mark.parametrize("form", ["fp64", "fp32", "fp16", "bf16", "e4m3"])
@pytest.mark.parametrize(("given", "op"), [("f8", "sum"), ("f4", "mean"), ("f2", "sum")])
def test_the_bits_of_accumulate_and_their_error_without_a_warning(form, given, op, recwarn):
    inputs = np.random.default_rng(0).normal(size=(4, BLOCK + 9)).astype(given)
    exact = np.array([math.fsum(column) for column in inputs.T.tolist()]) / (4 if op == "mean" else 1)
    result = run("star", inputs, dtype=form, op=op)
    assert not recwarn
    assert np.array_equal(result.outputs, run("star", inputs, accumulate=form, op=op).outputs)
    expected = np.linalg.norm(result.outputs[0] - exact) / np.linalg.norm(exact)
    inputs[:] = result.outputs[0][:] = 0
    assert type(result.error) is float and result.error == pytest.approx(expected, rel=1e-6, abs=0)


@pytest.mark.parametrize("options", [{"accumulate": "fp16"}, {"wire_dtype": "fp16"}, {"dtype": "int8"}, {"dtype": "x"}])
def test_a_refusal_names_dtype(options):
    with pytest.raises(rl.BadInput, match=r"\bdtype"):
        run("ring", **{"dtype": "fp16"} | options)


def test_integers_round_without_a_warning_too(recwarn):
    assert run("ring", [[2048], [1]], dtype="fp16").error == pytest.approx(1 / 2049) and not recwarn


@quiet
@pytest.mark.parametrize(
    ("inputs", "form", "error"),
    [
        ([[4e4], [4e4]], "fp16", math.inf),
        ([[400.0], [400]], "e4m3", math.inf),
        ([[1e308], [1e308]], None, math.inf),
        ([[1.0], [-1]], "fp16", 0),
        ([[2049.0], [-1], [-2048]], "fp16", math.inf),
        ([[2048, math.nan], [1, 1]], "fp16", 1 / 2049),
        ([[2**62 + 1], [-(2**62)]], None, 0),
        (np.int8([[100], [100]]), None, 256 / 200),
        ([[2**24 * 1j], [1j]], "complex64", 1 / (2**24 + 1)),
        ([[1e308] * 9, [1e307] * 9], None, 0),
        ([[], []], "fp16", 0),
        ([2048.0, 1.0], "fp16", 1 / 2049),
    ],
)
def test_edge_cases(inputs, form, error):
    assert run("star", inputs, dtype=form).error == pytest.approx(error)


def test_a_wrong_element_is_found_in_a_later_block():
    def spoils_the_last(chunks, rank, send, recv):
        rl.ring_allreduce(chunks, rank, send, recv)
        chunks[-1][-1] += 1
        return chunks

    assert f"element {BLOCK + 8}: 1112" in str(run(spoils_the_last, size=BLOCK + 9).verdict)


def test_nan_where_there_is_nothing_to_compare():
    assert math.isnan(run(lambda chunks, rank, send, recv: [chunk[:1] for chunk in chunks]).error)
    assert math.isnan(run(rl.reduce, ranks=65).error)


@quiet
@pytest.mark.parametrize("given", ["f2", "f4"])
@pytest.mark.parametrize("op", ["sum", "mean"])
@pytest.mark.parametrize(
    "options",
    [{"dtype": "fp16"}, {"accumulate": "fp16"}, {"wire_dtype": "fp16"}, {"accumulate": "fp16", "wire_dtype": "e5m2"}],
)
def test_following_the_advice_ends_an_overflow(given, op, options):
    inputs = np.full((4, 4), 30000, given)
    with pytest.warns(rl.Overflow) as caught:
        run("ring", inputs, op=op, **options)
    advice = str(caught.pop(rl.Overflow).message)
    options = options | dict(re.findall(r"(\w+)='(\w+)'", advice))
    if wider := re.search(r"give (\w+) inputs", advice):
        inputs, options = inputs.astype(wider[1]), {}
    assert run("ring", inputs, op=op, **options).error == 0
