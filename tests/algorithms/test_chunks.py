"""Chunks: parts of one buffer, and the assignment that copies."""

import numpy as np
import pytest

from ringlab.algorithms.chunks import Chunks, Maximum, Minimum, bounds


@pytest.mark.parametrize(
    ("n", "p", "offsets"),
    [
        (10, 4, [0, 3, 6, 8, 10]),
        (8, 4, [0, 2, 4, 6, 8]),
        (2, 4, [0, 1, 2, 2, 2]),
        (0, 3, [0, 0, 0, 0]),
        (5, 1, [0, 5]),
    ],
)
def test_the_first_chunks_are_longer_by_one(n, p, offsets):
    assert bounds(n, p) == offsets


def test_assigning_copies_into_the_buffer():
    flat = np.arange(6.0)
    chunks = Chunks(flat, 3)
    chunks[1] = np.array([10.0, 20.0])
    chunks[2] += np.array([100.0, 200.0])
    assert flat.tolist() == [0, 1, 10, 20, 104, 205]


def test_a_chunk_indexes_like_a_list():
    chunks = Chunks(np.arange(5.0), 3)
    assert chunks[-1].tolist() == [4]
    assert [part.tolist() for part in chunks[1:]] == [[2, 3], [4]]
    with pytest.raises(IndexError):
        chunks[3]
    assert repr(chunks) == "Chunks([[0.0, 1.0], [2.0, 3.0], [4.0]])"
    assert repr(Chunks(np.arange(2001), 1)) == "Chunks([[0, 1, 2, ..., 1998, 1999, 2000]])"


def test_plus_of_a_maximum_keeps_the_larger_from_either_side():
    big, plain = np.array([1.0, 5.0]).view(Maximum), np.array([3.0, 2.0])
    assert (big + plain).tolist() == [3, 5]
    assert (plain + big).tolist() == [3, 5]
    big += plain
    assert big.tolist() == [3, 5]
    assert (np.array([1, 5]).view(Minimum) + np.array([3, 2])).tolist() == [1, 2]


def test_adding_to_a_slice_adds_array_by_array():
    chunks = Chunks(np.arange(5.0), 3)
    chunks[0:2] += [np.array([10.0, 20.0]), np.array([30.0, 40.0])]
    assert chunks.buffer.tolist() == [10, 21, 32, 43, 4]
    with pytest.raises(ValueError, match="3 arrays do not go into 2 chunks"):
        chunks[0:2] += [np.ones(2)]
    assert chunks.buffer.tolist() == [10, 21, 32, 43, 4]


def test_a_slice_takes_one_value_for_each_of_its_parts():
    chunks = Chunks(np.arange(7.0), 3)
    chunks[:] = [2 * part for part in chunks]
    assert chunks.buffer.tolist() == [0, 2, 4, 6, 8, 10, 12]
    chunks[::2] = [1, np.array([5, 6])]
    assert chunks.buffer.tolist() == [1, 1, 1, 6, 8, 5, 6]
    with pytest.raises(ValueError, match="1 arrays do not go into 2 chunks"):
        chunks[1:] = [0]


@pytest.mark.parametrize(
    ("value", "says"),
    [
        (None, "None was put into chunk 1: does a function lack its `return`?"),
        ("12", "a str was put into chunk 1: a chunk takes numbers"),
        ([1, None], "a list was put into chunk 1: a chunk takes numbers"),
        (np.array([1.0, 2.5]), "fractions were put into chunk 1 of int64: they would be cut off, give floats"),
        (np.array([1.0, np.nan]), "fractions were put into chunk 1 of int64"),
    ],
)
def test_what_would_become_other_numbers_is_no_chunk(value, says):
    chunks = Chunks(np.arange(6), 3)
    with pytest.raises(TypeError) as caught:
        chunks[1] = value
    assert says in str(caught.value)
    chunks[1] = np.array([7.0, 8.0])
    assert chunks.buffer.tolist() == [0, 1, 7, 8, 4, 5]


def test_adding_to_all_chunks_adds_array_by_array():
    chunks = mine = Chunks(np.arange(5.0), 3)
    chunks += [np.array([10.0, 20.0]), np.array([30.0, 40.0]), np.array([50.0])]
    assert chunks is mine
    assert chunks.buffer.tolist() == [10, 21, 32, 43, 54]
    with pytest.raises(ValueError, match="4 arrays do not go into 3 chunks"):
        chunks += [np.ones(2)]


def test_one_number_is_for_all_chunks():
    chunks = Chunks(np.arange(5.0), 3)
    chunks += 1
    assert chunks.buffer.tolist() == [1, 2, 3, 4, 5]
    chunks[1:] = 0
    chunks[:1] = np.float32(7)
    assert chunks.buffer.tolist() == [7, 7, 0, 0, 0]
    with pytest.raises(TypeError, match="None was put into chunk 0: does a function lack its `return`"):
        chunks[:] = None


def test_a_list_that_has_grown_by_adding_says_so():
    chunks = Chunks(np.arange(4.0), 2)
    total = chunks[:]
    for _ in range(3):
        total += [np.ones(2), np.ones(2)]
    with pytest.raises(ValueError, match=r"8 arrays do not go into 2 chunks: a list's \+= appends"):
        chunks[:] = total
