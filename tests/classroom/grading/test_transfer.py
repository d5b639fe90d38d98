"""A call on copies, carried back as plain data, leaves the originals as a direct call would."""

import collections
import copy
import decimal
import itertools

import numpy as np
import pytest

from ringlab.algorithms.chunks import Chunks
from ringlab.classroom.grading import transfer
from ringlab.wires import codec


def call(function, *args):
    shared = transfer.reachable(args)
    copies, shared_copies = copy.deepcopy((args, shared))
    header, buffers = codec.encode(transfer.pack(function(*copies), shared_copies))
    return transfer.unpack(codec.decode(header, bytearray(b"".join(buffers))), shared)


@pytest.mark.parametrize(
    "value",
    [{1, (2, 3)}, {frozenset("a"): range(1, 9, 2)}, collections.deque([None]), decimal.Decimal("0.1"), np.float64(2)],
)
def test_a_result_keeps_its_value_and_type(value):
    found = call(lambda: value)
    assert found == value and type(found) is type(value)


def test_field_names_and_yielded_items_arrive():
    assert call(lambda: collections.namedtuple("Pair", "a b")(1, 2)).b == 2
    assert next(call(lambda: (x for x in "ab"))) == "a"


@pytest.mark.parametrize("split", [lambda x: np.split(x, 2), lambda x: Chunks(x, 2)])
def test_a_change_to_a_view_reaches_its_array(split):
    def add(whole, chunks):
        chunks[1] += 1
        return chunks

    x = np.zeros(4)
    chunks = split(x)
    assert call(add, x, chunks) is chunks and x.tolist() == [0, 0, 1, 1]


def test_a_generator_of_random_numbers_advances():
    rng = np.random.default_rng(1)
    assert [call(lambda rng: rng.random(), rng) for _ in range(2)] == np.random.default_rng(1).random(2).tolist()


@pytest.mark.parametrize("make", [object, itertools.count, lambda: [print]])
def test_other_objects_are_refused(make):
    with pytest.raises(transfer.Unsupported):
        call(make)
