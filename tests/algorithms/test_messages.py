"""Every form of message is cast, compressed and reduced like a bare array, and arrives with its fields."""

import collections
import copy
import importlib
import os
import pickle

import numpy as np
import pytest

import ringlab as rl
from ringlab.algorithms.chunks import Chunks, Maximum, viewed
from ringlab.wires.casting import Casting
from ringlab.wires.codec import NotPlain, copied

Piece = collections.namedtuple("Piece", "index data")
# For each form: how it packs an index and an array, and how it unpacks them.
FORMS = [
    (lambda i, x: (i, [x]), lambda m: (m[0] + 1 - 1, m[1][0])),
    (lambda i, x: ((i - 1, 1), x), lambda m: (m[0][0] + m[0][1], m[1])),
    (lambda i, x: {"at": [i - 1, np.int64(1)], "x": x}, lambda m: (m["at"][0] + m["at"][1], m["x"])),
    (Piece, lambda m: (m.index, m.data)),
    (lambda i, x: collections.OrderedDict(x=x, i=i), lambda m: list(m.values())[::-1]),
    (lambda i, x: collections.defaultdict(list, {i: [Piece("a", x)]}), lambda m: (min(m), m[min(m)][0].data)),
]


def in_every_form(chunks, rank, send, recv):
    """A ring that, on four ranks, uses another form in each of its six rounds."""
    p, index = len(chunks), rank
    for step, (pack, unpack) in enumerate(FORMS):
        send(pack(index, chunks[index]), (rank + 1) % p)
        index, data = unpack(recv((rank - 1) % p))
        if step < p - 1:
            data += chunks[index]
        chunks[index] = data
    return chunks


@pytest.mark.slow
@pytest.mark.parametrize("wire", ["virtual", "pipe", "shm"])
@pytest.mark.parametrize("options", [{"wire_dtype": "fp16"}, {"wraps": [rl.compression.top_k(0.1)]}, {"op": "min"}])
def test_the_form_changes_neither_the_result_nor_the_size_of_the_data(wire, options):
    inputs = np.random.default_rng(0).normal(size=(4, 4001)).astype("float32")
    mine, bare = (rl.run(ring, inputs, wire=wire, **options) for ring in (in_every_form, "ring"))
    assert np.array_equal(mine.outputs, bare.outputs)
    assert 0 < mine.sent[0] - bare.sent[0] < 20 * len(FORMS)  # the labels


@pytest.mark.slow
def test_tensors_are_cast_and_compressed_and_stay_tensors():
    torch = importlib.import_module("torch") if os.environ.get("CI") else pytest.importorskip("torch")
    values = torch.tensor([0.1, -3.0, 0.7, 2.0])
    casting = Casting(np.dtype("float32"), "bf16")
    sent = copied(casting.out(values.topk(2)))
    assert sent.values.dtype == torch.bfloat16 and sent.indices.tolist() == [3, 2]
    assert torch.equal(casting.back(sent).values, values[[3, 2]].bfloat16().float())
    link = []
    send, recv = rl.compression.top_k(0.5).wrap(0, lambda x, _: link.append(copied(x)), lambda _: link.pop())
    send([values], 1)
    assert torch.equal(recv(1)[0], torch.tensor([0, -3.0, 0, 2.0]))


def test_a_named_tuple_that_has_arrived_can_be_pickled():
    assert pickle.loads(pickle.dumps(copied(Piece(1, Piece(2, 3))))).data.index == 2


def test_a_message_that_contains_itself_is_refused_under_a_cast():
    message = []
    message += [message, message]
    with pytest.raises(NotPlain, match="contains itself"):
        copied(Casting(np.dtype("float32"), "fp16").out(message))


@pytest.mark.parametrize(
    ("message", "key", "integers", "expected"),
    [
        ([(2, 3)], 0, True, 3),
        ({"x": [2, 3]}, "x", True, 3),
        ({"x": [2, 3]}, "x", False, 5),
        (([2, 3], np.arange(1)), 0, True, 3),
        (([2, 3], np.ones(1)), 0, False, 5),
        (((2, 3), np.arange(1)), 0, True, 5),
        (((2.0, 3.0), np.ones(1)), 0, False, 3),
    ],
)
def test_under_max_labels_add_and_data_does_not(message, key, integers, expected):
    a, b = viewed(message, Maximum, integers)[key]
    assert a + b == expected


def test_a_deep_copy_adds_like_chunks_and_is_otherwise_a_list():
    x = np.arange(5.0)
    chunks = Chunks(x.copy(), 3)
    mine = copy.deepcopy(chunks)
    mine += chunks
    mine[1:] += chunks[1:]
    mine += 1
    mine.buffer /= 2
    assert np.array_equal(np.concatenate(mine), (x * [2, 2, 3, 3, 3] + 1) / 2)
    assert np.array_equal(chunks.buffer, x)
    with pytest.warns(RuntimeWarning, match="use extend"):
        assert mine[3:] == []
    mine[0], mine[2] = mine[2], mine[0]
    mine += [x]
    assert list(map(len, mine)) == [1, 2, 2, 5]
    assert np.array_equal(mine.buffer, np.concatenate(mine))


def assigns_to_a_shallow_copy(chunks, rank, send, recv):
    mine = copy.copy(chunks)
    send(mine, 1 - rank)
    mine[:] = [a + b for a, b in zip(mine, recv(1 - rank))]
    return chunks


def total(comm, algorithm, dtype=int):
    return comm.allreduce(np.array([10, 200], dtype) + comm.rank, algorithm=algorithm).tolist()


@pytest.mark.slow
def test_a_communicator_warns_of_a_result_that_went_wrong():
    with pytest.warns(RuntimeWarning, match="the copy"):
        assert rl.launch(total, 2, args=(assigns_to_a_shallow_copy, float))[0] != [21, 401]


@pytest.mark.slow
def test_labels_beside_integer_data_give_no_warning():
    assert rl.launch(total, 4, args=(in_every_form,)) == [[46, 806]] * 4
