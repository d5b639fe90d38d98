"""Random programs give the same result on `chunks` as on a plain list of arrays, or say what to write instead."""

import copy
import pickle
import random
import weakref

import numpy as np
import pytest

import ringlab as rl
from ringlab.algorithms.chunks import Chunks

# Statements on the list `c`. The indices i and j are random; `echo` sends a message and receives an equal one.
SUPPORTED = [
    "d = c.copy(); d[i] += 1; d[j] = None; d.pop()",
    "d = copy.copy(c); d[i] += 2; d[j] = None; d.pop()",
    "d = copy.deepcopy(c); d[i] += 3; d.append(0); c[j] += d[j]",
    "d = pickle.loads(pickle.dumps(c)); d[i] += 4; c[j] += d[j]",
    "d = c[i:] + c + [] + 2 * c; d[j] += 5",
    "d = e = []; d += c; e[i] += 6",
    "d = echo(c); c[i] += d.pop(i)",
    "c[:] = echo({'all': c})['all']",
    "c[i:j] = [x + 7 for x in echo(c[i:j])]",
    "c[i] = c[i] * 2",
    "c[:] = [x[::-1] for x in c]",
    "c[:] = c[i:] + c[:i]",
    "c[::2] = reversed(c[::2])",
    "first = c[0]; c.reverse(); first += 8",
    "c.sort(key=len, reverse=i > j)",
]
MAY_BE_REFUSED = [
    "c[i], c[j] = c[j], c[i]",
    "c[:1], c[-1:] = c[-1:], c[:1]",
    "random.Random(i).shuffle(c)",
    "c[i], c[j] = c[j].copy(), c[i].copy()",
    "for k, x in enumerate(c[i:] + c[:i]): c[k] = x",
    "c[:] = [x.copy() for x in c[::-1]]",
    "c[:] = [x[:] for x in c[::-1]]",
    "c.append(c.pop(i))",
    "c.insert(0, c[-1]); del c[-1]",
    "c[:0] = c[-1:]; c[-1:] = []",
    "d = c[::-1]; c.clear(); c.extend(d)",
    "c *= 2; del c[len(c) // 2 :]",
]


def play(c, statements, seed, echo=copy.deepcopy):
    """Apply random statements to `c` and to a plain list, and compare the two after each."""
    rng, plain = random.Random(seed), [x.copy() for x in c]
    for statement in rng.choices(statements, k=12):
        names = {"i": rng.randrange(len(c)), "j": rng.randrange(len(c))}
        names |= {"copy": copy, "pickle": pickle, "random": random}
        exec(statement, names | {"c": plain, "echo": copy.deepcopy})
        try:
            exec(statement, names | {"c": c, "echo": echo})
        except (TypeError, ValueError) as error:
            if statement in MAY_BE_REFUSED and "`chunks = list(chunks)`" in str(error):
                return None
            raise
        if [x.tolist() for x in c] != [x.tolist() for x in plain]:
            raise AssertionError(f"seed {seed}: {statement}")
    return np.concatenate(plain)


@pytest.mark.parametrize("statement", MAY_BE_REFUSED)
def test_chunks_agree_with_a_list_or_refuse(statement):
    for seed in range(50):
        chunks = Chunks(np.arange(1.0, seed % 13 + 1), 1 + seed % 5)
        expected = play(chunks, [*SUPPORTED, statement, statement], seed)
        assert expected is None or chunks.buffer.tolist() == expected.tolist()


@pytest.mark.slow
@pytest.mark.parametrize("wire", ["virtual", "pipe", "shm"])
def test_ranks_return_what_a_list_would_hold(wire):
    def program(chunks, rank, send, recv):
        for seed in range(5):
            play(chunks, SUPPORTED, seed, lambda x: (send(x, (rank + 1) % 3), recv((rank - 1) % 3))[1])
        chunks.sort(key=len)  # leaves the longest chunk last
        return chunks

    x, queue = np.arange(7.0), []
    plain = program(np.array_split(x.copy(), 3), 0, lambda x, _: queue.append(copy.deepcopy(x)), lambda _: queue.pop())
    outputs = rl.run(program, [x] * 3, wire=wire).outputs
    launched = rl.launch(lambda comm: comm.allreduce(x.copy(), algorithm=program), ranks=3, wire=wire)
    assert np.array_equal([*outputs, *launched], [np.concatenate(plain)] * 6)


@pytest.mark.slow
def test_chunks_agree_with_a_list_in_a_check():
    def program(chunks, rank, send, recv):
        views, values = chunks.copy(), copy.deepcopy(chunks)
        play(chunks, SUPPORTED, rank, lambda x: (send(x, rank), recv(rank))[1])
        chunks[:] = views
        chunks[:] = values
        return rl.ring_allreduce(chunks, rank, send, recv)

    verdict = rl.check(program, ranks=3, timeout=30)
    assert verdict, verdict


def test_assignment_changes_an_earlier_view():
    chunks = Chunks(np.arange(4.0), 4)
    old = chunks[1]
    chunks[1] = chunks[3]
    assert old.tolist() == [3]
    chunks[1:] = chunks[:-1]
    assert chunks.buffer.tolist() == [0, 0, 3, 2]


@pytest.mark.slow
def test_all_chunks_are_cast_like_a_list():
    def swap(chunks, rank, send, recv):
        send(chunks, 1 - rank)
        return [mine + theirs for mine, theirs in zip(chunks, recv(1 - rank))]

    assert rl.run(swap, [np.ones(6)] * 2, wire="virtual", wire_dtype="float16").sent == (6 * 2,) * 2


@pytest.mark.slow
@pytest.mark.parametrize("wire", ["virtual", "pipe", "shm"])
@pytest.mark.parametrize("in_place", [True, False])
def test_the_buffer_can_be_assigned(wire, in_place):
    def mean(chunks, rank, send, recv):
        rl.ring_allreduce(chunks, rank, send, recv)
        if in_place:
            chunks.buffer /= 2
        else:
            chunks.buffer = chunks.buffer / 2
        return chunks

    assert rl.run(mean, [np.full(2, 1.0), np.full(2, 2.0)], wire=wire).outputs[0].tolist() == [1.5, 1.5]
    assert rl.launch(lambda comm: comm.allreduce(np.full(2, comm.rank + 1.0), algorithm=mean)[0], 2, wire) == [1.5] * 2


def test_a_write_to_the_buffer_of_reordered_chunks_is_not_lost_silently():
    chunks = Chunks(np.arange(4.0), 4)
    chunks.reverse()
    with pytest.raises(ValueError, match="read-only"):
        chunks.buffer[:] = 0


def test_an_earlier_view_can_be_assigned_to_its_own_chunk():
    chunks = Chunks(np.arange(2.0), 2)
    old = chunks[0]
    chunks[0] = chunks[1]
    old += 10
    chunks[0] = old
    assert chunks.buffer.tolist() == [11, 1]


def test_chunks_can_be_a_weak_key():
    chunks = Chunks(np.arange(4.0), 2)
    assert weakref.WeakKeyDictionary({chunks: "state"})[chunks] == "state"


@pytest.mark.slow
@pytest.mark.parametrize("wire", ["virtual", "pipe"])
def test_an_array_in_a_dict_has_the_operation_and_the_wire_dtype(wire):
    def swap(chunks, rank, send, recv):
        send({"x": chunks.buffer}, 1 - rank)
        total = recv(1 - rank)["x"]
        total += chunks.buffer
        return total

    inputs = [np.full(6, 2.0), np.full(6, 3.0)]
    wide, narrow = (rl.run(swap, inputs, op="max", wire=wire, wire_dtype=one) for one in (None, "float16"))
    assert wide.outputs[0].tolist() == narrow.outputs[0].tolist() == [3] * 6
    assert wide.sent[0] - narrow.sent[0] == 6 * (8 - 2)
