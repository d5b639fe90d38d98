"""What `rl.run` says of numbers that were lost: never a wrong one without a word, and no right ring called wrong."""

import warnings
from fractions import Fraction

import numpy as np
import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

import ringlab as rl
from ringlab.ranks.remarks import LowPrecision, Overflow, WrappedAround
from ringlab.runs.reference import reference
from ringlab.verdicts import BadInput
from ringlab.wires.dtypes import dtype_of

BY_ORDER = "the sum overflows in some orders of adding"


def run(inputs, **options):
    """(the Run, categories of the warnings)."""
    with warnings.catch_warnings(record=True) as heard:
        warnings.simplefilter("always")
        done = rl.run(options.pop("algorithm", "ring"), inputs, wire="virtual", **options)
    return done, {warning.category for warning in heard}


@pytest.mark.parametrize(
    ("dtype", "large", "options"),
    [
        ("float64", 1e308, {}),
        ("float64", 1e308, {"op": "mean"}),
        ("float32", 3e38, {}),
        ("float16", 60000, {"accumulate": "float16"}),
        ("bf16", 3e38, {"accumulate": "bf16"}),
        ("float32", 60000, {"wire_dtype": "fp16"}),
        ("complex128", 1e308 * (1 - 1j), {}),
        ("complex64", 3e38j, {}),
    ],
)
@pytest.mark.parametrize("algorithm", ["ring", "star", "doubling", "pass_around"])
def test_an_overflow_that_depends_on_the_order_is_no_wrong_result(algorithm, dtype, large, options):
    signs = (1, 1, -1, -1)
    inputs = [np.array([large * sign, rank, 1, 2 * rank, 5], dtype_of(dtype)) for rank, sign in enumerate(signs)]
    done, heard = run(inputs, algorithm=algorithm, **options)
    assert done.verdict is None
    lost = not all(np.isfinite(complex(output[0])) for output in done.outputs)
    short = dtype in ("float16", "bf16") or "wire_dtype" in options
    assert (Overflow in heard) == done.words.startswith("the outputs overflowed" if short else BY_ORDER) == lost
    assert lost or algorithm != "ring"
    share = 4 if options.get("op") == "mean" else 1
    assert [complex(x) * share for x in done.outputs[2][1:]] == [6, 4, 12, 20]


def twice(chunks, rank, send, recv):
    chunks[rank] *= 2
    return rl.ring_allreduce(chunks, rank, send, recv)


def test_nothing_hides_behind_numbers_that_overflow():
    inputs = [np.array([sign * 1e308, 1 + rank, 1, 1]) for rank, sign in enumerate((1, 1, -1, -1))]
    done, _ = run(inputs, algorithm=twice)
    assert done.verdict.lines[0] == "rank 0, element 1: 12.0, the sum is 10.0"
    done, _ = run([x[:1] for x in inputs], algorithm=twice)
    assert done.verdict.lines[0] == "its sums overflow, and not every chunk holds every gradient once"
    near = [np.array([8e307 * sign]) for sign in (1, 1, -1, 1)]  # sum|x| is infinite, no partial sum is
    assert run(near)[0].verdict is None
    assert run(near, algorithm=lambda chunks, *_: chunks)[0].verdict is not None


def test_a_sum_that_fits_in_no_order_is_told_and_blames_nobody():
    done, heard = run([np.full(4, 3e38, np.float32)] * 4)
    assert done.verdict is None
    assert done.words == "the outputs overflowed (float32 overflowed in the sum)"
    assert heard == {Overflow}
    half = run([np.full(4, 3e38, np.float32)] * 4, algorithm=lambda chunks, *_: chunks)[0]
    assert half.verdict is not None, "one that adds nothing hides behind no overflow"


@pytest.mark.parametrize("argument", ["accumulate", "wire_dtype"])
@pytest.mark.parametrize(("dtype", "value", "ends"), [("int8", 1000, "-128 to 127"), ("uint64", -1, "0 to 18446744")])
@pytest.mark.parametrize("op", ["sum", "mean", "max", "min"])
def test_integers_that_do_not_fit_are_refused_before_anything_moves(op, argument, dtype, value, ends):
    inputs = [np.array([1, 2, 3]), np.array([4, 5, value])]
    with pytest.raises(BadInput) as caught:
        rl.run("ring", inputs, op=op, **{argument: dtype})
    assert caught.value.lines[0] == f"{argument}='{dtype}' cannot hold {value}, which rank 1 brings"
    assert ends in caught.value.lines[1]


def test_partial_sums_that_messages_cut_are_told():
    inputs = [np.array([x, rank]) for rank, x in enumerate((100, 100, -100, -100))]
    done, heard = run(inputs, wire_dtype="int8")
    assert done.outputs[0].tolist() == [0, 6], "200 was cut to -56, and came right again"
    assert not heard
    done, heard = run([abs(x) for x in inputs], wire_dtype="int8")
    assert done.outputs[0].tolist() == [400 - 512, 6]
    assert done.verdict is None
    assert heard == {WrappedAround}
    assert repr(done).endswith("a partial sum did not fit int8 (up to 127) on the wire")


def test_whole_numbers_that_floats_round_are_told():
    inputs = [np.array([2**24 + 1, 1]), np.array([0, 2])]
    done, heard = run(inputs, accumulate="float32")
    assert done.outputs[1].tolist() == [2**24, 3]
    assert heard == {LowPrecision}
    assert repr(done).endswith("every rank holds the sum (rounded to float32)")
    assert repr(run(inputs, accumulate="float64")[0]).endswith("every rank holds the sum")


@pytest.mark.parametrize(
    "inputs",
    [
        [[np.ma.array([1.0, 9.0], mask=[0, 1])] * 2] * 2,
        [[1.0, 2.0], np.ma.array([1.0, 2.0])],
        [([np.ma.array([1.0])],)] * 2,
    ],
)
def test_masks_are_not_lost_in_lists(inputs):
    with pytest.raises(BadInput, match=r"rank \d's input is a masked array, whose mask would be lost"):
        rl.run("ring", inputs)


def test_the_reference_of_heavy_sums_is_right():
    right = reference(
        [np.array([1e308, 3.0]), np.array([1e308, 4.0]), np.array([-1.5e308, 5.0])], "sum", np.dtype(float)
    )
    assert right.values.tolist() == pytest.approx([5e307, 12])
    assert right.spills.tolist() == [True, False]
    assert np.isfinite(right.tolerance).all()


INTEGERS = ["i1", "u1", "i2", "i4", "u4", "i8", "u8"]


@settings(max_examples=150, deadline=None, suppress_health_check=list(HealthCheck), derandomize=True)
@given(st.data())
def test_any_integers_in_any_dtypes_are_exact_or_somebody_says_so(data):
    info = np.iinfo(data.draw(st.sampled_from(INTEGERS)))
    numbers = st.lists(st.integers(info.min, info.max) | st.integers(0, 20), min_size=3, max_size=3)
    inputs = [np.array(data.draw(numbers), info.dtype) for _ in range(data.draw(st.integers(1, 5)))]
    op = data.draw(st.sampled_from(["sum", "mean", "max", "min"]))
    kinds = st.none() | st.sampled_from([*INTEGERS, "f4", "f8"])
    options = {"accumulate": data.draw(kinds), "wire_dtype": data.draw(kinds)}
    added = np.int64 if op == "mean" and info.bits < 64 else info.dtype
    widest = {"accumulate": info.dtype, "wire_dtype": options["accumulate"] or added}  # what each would have to hold
    try:
        done, heard = run(inputs, op=op, algorithm=data.draw(st.sampled_from(["ring", "star", "halving"])), **options)
    except BadInput as error:  # before anything moved
        done, refusal = None, str(error)
    if done is None:  # only a dtype that is too narrow may be refused
        name = refusal.partition("=")[0]
        assert options.get(name) and not np.can_cast(widest[name], options[name]), (refusal, options)
        return
    assert done.verdict is None, (done.verdict, options)
    columns = zip(*(array.tolist() for array in inputs), strict=True)
    if op == "mean":
        exact = [Fraction(sum(column), len(inputs)) for column in columns]
        right = done.outputs[0] == pytest.approx([float(x) for x in exact], rel=1e-15)
    else:
        exact = [{"sum": sum, "max": max, "min": min}[op](column) for column in columns]
        right = [int(x) for x in done.outputs[0].tolist()] == exact
    assert right or heard or not repr(done).endswith(f"every rank holds the {op}"), (inputs, options, done.outputs[0])


def test_a_right_sum_that_lost_its_small_terms_is_called_rounded():
    inputs = [np.full(3, x, np.float32) for x in (1e8, -1e8, 1)]
    ring, around, doubling = (rl.run(name, inputs, wire="virtual") for name in ("ring", "pass_around", "doubling"))
    assert [mine.tolist() for mine in ring.outputs] == [[1, 0, 0]] * 3
    assert repr(ring).endswith("every rank holds a rounded sum")
    assert [mine[0] for mine in around.outputs] == [0, 1, 0]
    assert repr(around).endswith("ranks hold different roundings of the sum")
    assert repr(doubling).endswith("every rank holds the sum")
