"""A correct ring passes in any style, and a label does not hide extra traffic."""

import collections
import copy
import json
import pickle
import threading
from concurrent.futures import ThreadPoolExecutor

import numpy as np
import pytest

import ringlab as rl

pytestmark = pytest.mark.slow

# How (index, chunk) becomes a list of messages, and how it is read back with get().
LABELS = {
    "tuple": (lambda c, x: [(c, x)], lambda get: get()),
    "dict": (lambda c, x: [{"index of the chunk": c, "values": x}], lambda get: get().values()),
    "key": (lambda c, x: [{c: x}], lambda get: get().popitem()),
    "nested": (lambda c, x: [["reduce-scatter or all-gather", (np.int32(c), x)]], lambda get: get()[1]),
    "array": (lambda c, x: [[x, np.array([c, 0])]], lambda get: ((m := get())[1][0], m[0])),
    "apart": (lambda c, x: [c, x], lambda get: (get(), get())),
    "appended": (lambda c, x: [np.append(x, c).astype(x.dtype)], lambda get: (int((m := get())[-1]), m[:-1])),
    "pickled": (lambda c, x: [pickle.dumps((c, x))], lambda get: pickle.loads(get())),
    "text": (lambda c, x: [(json.dumps({"c": c}), x)], lambda get: (json.loads((m := get())[0])["c"], m[1])),
}


def labelled(form, extra_rounds=0):
    pack, unpack = LABELS[form]

    def ring(chunks, rank, send, recv):
        p, c = len(chunks), rank
        for k in range(2 * p - 2 + extra_rounds):
            for message in pack(c, chunks[c]):
                send(message, (rank + 1) % p)
            c, got = unpack(lambda: recv((rank - 1) % p))
            chunks[c] = chunks[c] + got if k < p - 1 else got
        return chunks

    return ring


def laps(parts, rank, send, recv, c):
    p = len(parts)
    for k in range(2 * p - 2):
        send(parts[c], (rank + 1) % p)
        c, got = (c - 1) % p, recv((rank - 1) % p)
        parts[c] = parts[c] + got if k < p - 1 else got
    return parts


def shallow_copy(chunks, rank, send, recv):
    return tuple(laps(chunks.copy(), rank, send, recv, rank))


def deep_copy(chunks, rank, send, recv):
    return np.concatenate(laps(copy.deepcopy(chunks), rank, send, recv, rank))


def in_a_dict(chunks, rank, send, recv):
    chunks[:] = laps(dict(enumerate(chunks)), rank, send, recv, rank).values()
    return chunks


def reversed_twice(chunks, rank, send, recv):
    chunks.reverse()
    return laps(chunks, rank, send, recv, rank)[::-1]


def rotated_every_round(chunks, rank, send, recv):
    p, order = len(chunks), chunks[:]
    chunks[:] = chunks[rank:] + chunks[:rank]
    for k in range(2 * p - 2):
        send(chunks[0], (rank + 1) % p)
        chunks[:] = chunks[-1:] + chunks[:-1]
        chunks[0] = recv((rank - 1) % p) + (k < p - 1) * chunks[0]
    chunks[:] = order
    return chunks


def in_a_deque(chunks, rank, send, recv):
    p, queue = len(chunks), collections.deque(chunks)
    queue.rotate(-rank)
    for k in range(2 * p - 2):
        send(queue[0], (rank - 1) % p)
        queue.rotate(-1)
        np.add(queue[0] if k < p - 1 else 0, recv((rank + 1) % p), out=queue[0])
    return chunks


def doubled_list(chunks, rank, send, recv):
    p, carried = len(chunks), chunks[rank]
    for k, chunk in enumerate((chunks * 3)[rank + 1 : rank + 2 * p - 1]):
        send(data=carried, to=(rank - 1) % p)
        chunk[:] = carried = sum([recv(source=(rank + 1) % p), *[chunk][: k < p - 1]])
    return chunks


def recursive(chunks, rank, send, recv, k=0):
    p = len(chunks)
    if k == 2 * p - 2:
        return chunks
    c, d = (rank - k) % p, (rank - k - 1) % p
    send(chunks[c : c + 1], (rank + 1) % p)
    (got,) = recv((rank - 1) % p)
    new = [*chunks[:d], got + chunks[d] if k < p - 1 else got, *chunks[d + 1 :]]
    return recursive(new, rank, send, recv, k + 1)


def sends_on_a_thread(chunks, rank, send, recv):
    def threaded(*message):
        (thread := threading.Thread(target=send, args=message)).start()
        thread.join()

    return laps(chunks, rank, threaded, recv, rank)


def as_bytes(chunks, rank, send, recv):
    dtype = chunks[0].dtype
    return laps(chunks, rank, lambda x, to: send(x.tobytes(), to), lambda src: np.frombuffer(recv(src), dtype), rank)


def padded(chunks, rank, send, recv):
    rows = np.stack([np.pad(x, (0, len(chunks[0]) - len(x))) for x in chunks])
    return [row[: len(x)] for row, x in zip(laps(rows, rank, send, recv, rank), chunks)]


def with_placeholders(chunks, rank, send, recv):
    return laps(chunks, rank, lambda x, to: send([None, x, True], to), lambda src: recv(src)[1], rank)


STYLES = [shallow_copy, deep_copy, in_a_dict, reversed_twice, rotated_every_round, in_a_deque, doubled_list, recursive]
STYLES += [sends_on_a_thread, as_bytes, padded, with_placeholders]


@pytest.mark.parametrize("ring", STYLES)
def test_a_ring_passes_in_any_style(ring):
    verdict = rl.check(ring, ranks=3, at_most="ring")
    assert verdict, verdict


@pytest.mark.parametrize("form", LABELS)
def test_an_index_is_free_but_another_chunk_is_not(form):
    verdict = rl.check(labelled(form), ranks=2, at_most="ring")
    assert verdict, verdict
    verdict = rl.check(labelled(form, extra_rounds=1), ranks=2, at_most="ring")
    assert verdict.verdict == "OVER_BOUND"
    assert "1.5 S out" in str(verdict)  # three halves


def test_the_capstone_accepts_an_index_in_a_message_of_its_own():
    assert rl.exercises.ring_sum.check(labelled("apart"))


def test_a_labelled_ring_has_the_trace_of_a_ring():
    mine, builtin = (rl.run(ring, wire="virtual").trace for ring in (labelled("dict"), "ring"))
    assert [(one.chunks, one.terms) for one in mine.events] == [(one.chunks, one.terms) for one in builtin.events]


def test_an_index_stays_an_integer_under_another_operation():
    def program(chunks, rank, send, recv):
        send((2, chunks[0]), rank)
        chunks[0] = recv(rank)[0] + 3
        return chunks

    assert rl.run(program, [np.zeros(1)], op="max", wire="virtual").outputs[0].tolist() == [5]


def test_receiving_on_another_thread_is_refused_with_the_remedy():
    def ring(chunks, rank, send, recv):
        with ThreadPoolExecutor(1) as pool:
            return laps(chunks, rank, send, lambda src: pool.submit(recv, src).result(), rank)

    assert "call recv() directly" in str(rl.check(ring, ranks=2))
