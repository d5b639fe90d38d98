"""Plain data crosses processes without pickle, unchanged."""

from fractions import Fraction
from typing import NamedTuple

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st

from ringlab.algorithms.chunks import Chunks
from ringlab.wires import codec


def there_and_back(value):
    header, buffers = codec.encode(value)
    return codec.decode(header, b"".join(buffers))


@pytest.mark.parametrize(
    "value",
    [
        None,
        True,
        -3,
        2**70,
        0.1,
        "ümläut <b>",
        b"\x00\xff",
        1 + 2j,
        Fraction(22, 7),
        [],
        [1, [2, (3, "x")]],
        (),
        {"a": 1, 2: (None, b"q")},
        {("t", 1): [True]},
    ],
)
def test_values_survive_the_journey_with_their_types(value):
    back = there_and_back(value)
    assert back == value
    assert type(back) is type(value)


@pytest.mark.parametrize("dtype", ["i1", "u8", "f2", "f4", ">f8", "c16", "bool", "longdouble"])
@pytest.mark.parametrize("shape", [(), (0,), (3,), (2, 0, 3), (2, 3)])
def test_arrays_keep_shape_dtype_and_bits(dtype, shape):
    array = (np.arange(np.prod(shape, dtype=int)) % 2).reshape(shape).astype(dtype)
    for back in (there_and_back(array), there_and_back({"x": array})["x"], there_and_back([array, array])[1]):
        assert back.dtype == array.dtype
        assert back.shape == shape
        np.testing.assert_array_equal(back, array)


def test_bfloat16_keeps_its_name():
    ml_dtypes = pytest.importorskip("ml_dtypes")
    array = np.array([1.5, -2.0], ml_dtypes.bfloat16)
    assert there_and_back(array).dtype == array.dtype
    assert there_and_back(array).tolist() == [1.5, -2.0]


def test_arrays_among_other_things_come_back_in_order():
    value = {"a": [np.arange(3), "x", np.arange(4.0)], "b": (b"raw", np.ones((2, 2)))}
    back = there_and_back(value)
    assert back["a"][0].tolist() == [0, 1, 2]
    assert back["a"][2].tolist() == [0, 1, 2, 3]
    assert back["b"][0] == b"raw"
    assert back["b"][1].tolist() == [[1, 1], [1, 1]]


def test_numpy_scalars_that_python_has_too_become_numbers():
    assert repr(there_and_back([np.int64(3), np.float64(0.5), np.float32(0.5)])) == "[3, 0.5, np.float32(0.5)]"


@pytest.mark.parametrize(("value", "name"), [(object(), "object"), ({1, 2}, "set"), (len, "builtin")])
def test_what_is_not_plain_is_named(value, name):
    with pytest.raises(TypeError, match=f"{name}.*cannot be sent between processes"):
        codec.encode(value)


def test_chunks_arrive_as_a_list():
    arrived = codec.copied(Chunks(np.arange(4.0), 2))
    assert type(arrived) is list
    assert np.array_equal(arrived, [[0, 1], [2, 3]])


def test_an_object_array_is_refused():
    with pytest.raises(TypeError, match="dtype object cannot be sent between processes"):
        codec.encode(np.array([1, "a"], object))


class Split(NamedTuple):
    whole: int
    part: np.ndarray


def test_a_message_weighs_what_its_arrays_weigh():
    assert codec.numbers_in(np.zeros(3)) == 24
    assert codec.numbers_in([np.zeros(3), np.zeros(2, "f4")]) == 32
    assert codec.numbers_in(list(np.array(["abc", "xyz"]))) == codec.numbers_in(["abc", "xyz"]) == 6
    assert codec.numbers_in(Split(whole=1, part=np.zeros(3))) == codec.numbers_in((1, np.zeros(3))) == 32


LEAVES = st.one_of(
    st.none(),
    st.booleans(),
    st.integers(),
    st.floats(allow_nan=False),
    st.fractions(),
    st.complex_numbers(allow_nan=False),
    st.text(st.characters(exclude_categories=())),  # halves of characters, too
    st.binary(),
)
KEYS = st.recursive(LEAVES, lambda parts: st.lists(parts, max_size=3).map(tuple), max_leaves=4)
VALUES = st.recursive(
    LEAVES,
    lambda parts: (
        st.lists(parts, max_size=4) | st.lists(parts, max_size=4).map(tuple) | st.dictionaries(KEYS, parts, max_size=3)
    ),
    max_leaves=10,
)


@given(VALUES)
def test_nested_plain_data_survives_with_its_types_and_its_weight(value):
    for back in (there_and_back(value), codec.copied(value)):
        assert back == value
        assert type(back) is type(value)
        assert codec.numbers_in(back) == codec.numbers_in(value)


def nested(levels):
    value = []
    for _ in range(levels):
        value = [value]
    return value


def test_lists_a_hundred_deep_travel_and_deeper_ones_are_refused():
    assert there_and_back(nested(99)) == nested(99)
    for ask in (codec.encode, codec.copied, codec.numbers_in):
        with pytest.raises(TypeError, match="a list cannot be sent between processes: it is 100 levels deep in others"):
            ask(nested(100))


def test_arrays_behind_odd_bytes_are_aligned():
    _, array = there_and_back((b"odd", np.arange(3.0)))
    assert array.flags.aligned
    assert array.tolist() == [0, 1, 2]


def test_a_damaged_shape_does_not_spoil_later_messages():
    """Layouts are cached, and 4321.0 is the same key as 4321."""
    header, _ = codec.encode({"x": np.empty((0, 4321))})
    with pytest.raises(TypeError):
        codec.decode(header.replace(b"4321", b"4321.0"), b"")
    assert codec.decode(header, b"")["x"].shape == (0, 4321)
