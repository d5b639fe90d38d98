"""The values in a trace equal, bit for bit, a replay of the ring on plain lists of NumPy arrays."""

import collections
import copy
import json
import os
import pickle
import random

import ml_dtypes
import numpy as np
import pytest
import yaml
from IPython.core.formatters import DisplayFormatter

import ringlab as rl
from ringlab.backends.mpi import mpiexec
from ringlab.runs.run import _unrecorded

pytestmark = pytest.mark.filterwarnings("ignore::ringlab.ranks.remarks.NumberWarning")

Packet = collections.namedtuple("Packet", "index values")
STORES = {
    "in place": lambda chunks: chunks,
    "list": list,
    "copies": lambda chunks: [chunk.copy() for chunk in chunks],
    "deep copy": copy.deepcopy,
    "dict": lambda chunks: dict(enumerate(chunks)),
    "flat": lambda chunks: np.array_split(np.concatenate(chunks), len(chunks)),
}
MESSAGES = {
    "bare": (lambda c, x: x, lambda m, dtype: m),
    "pair": (lambda c, x: (c, x), lambda m, dtype: m[1]),
    "dict": (lambda c, x: {"header": ("chunk", c), "values": [x]}, lambda m, dtype: m["values"][0]),
    "named": (Packet, lambda m, dtype: m.values),
    "matrix": (lambda c, x: x[None], lambda m, dtype: m[0]),
}
SERIALIZED = {
    "bytes": (lambda c, x: x.tobytes(), np.frombuffer),
    "pickle": (lambda c, x: pickle.dumps((c, x)), lambda m, dtype: pickle.loads(m)[1]),
    "numbers": (lambda c, x: (c, x.tolist()), lambda m, dtype: np.array(m[1], dtype)),
    "appended": (lambda c, x: np.append(x, c), lambda m, dtype: m[:-1]),
    "prefixed": (lambda c, x: np.append(c, x), lambda m, dtype: m[1:]),
    "header": (lambda c, x: [np.array([c, 7]), x], lambda m, dtype: m[1]),
}
FORMATS = [(name, None) for name in ("float64", "float32", "float16", "bfloat16", "float8_e5m2", "int8", "int64")]
FORMATS += [("complex64", None), ("float32", "float16"), ("float32", "bfloat16"), ("float64", "float8_e4m3fn")]


def styled(store="copies", message="bare", ending="list", direction=1, shift=0):
    keep, (pack, unpack) = STORES[store], (MESSAGES | SERIALIZED)[message]

    def ring(chunks, rank, send, recv):
        p, parts = len(chunks), keep(chunks)
        c = (rank + shift) % p
        for k in range(2 * p - 2):
            send(pack(c, parts[c]), (rank + direction) % p)
            c, got = (c - direction) % p, unpack(recv((rank - direction) % p), chunks[0].dtype)
            parts[c] = parts[c] + got if k < p - 1 else got
        result = [parts[c] for c in range(p)]
        if ending == "written back":
            chunks[:] = result
        if ending == "mean":
            return [part / p for part in result]
        return {"list": result, "array": np.concatenate(result)}.get(ending, chunks)

    return ring


def one_variable(chunks, rank, send, recv):
    p, carried = len(chunks), chunks[rank]
    for k in range(2 * p - 2):
        send(carried, (rank + 1) % p)
        if k >= p - 1:
            chunks[(rank - k) % p] = carried
        carried = recv((rank - 1) % p)
        if k < p - 1:
            carried = chunks[(rank - k - 1) % p] + carried
    chunks[(rank + 2) % p] = carried
    return chunks


def replay(inputs, cast=None, direction=1, shift=0, add=np.add, cuts=None):
    """Return the buffers at the start and after each round, and each round's messages by sender."""
    p = len(inputs)
    held = [np.array_split(x, cuts or p) for x in inputs]
    buffers, messages = [inputs], []
    for k in range(2 * p - 2):
        moving = [(rank + shift - k * direction) % p for rank in range(p)]
        with np.errstate(all="ignore"):
            messages.append([held[rank][c].astype(cast or inputs[0].dtype) for rank, c in enumerate(moving)])
            for rank, c in enumerate(moving):
                held[rank][c] = got = messages[k][rank].astype(inputs[0].dtype)
                receiver = held[(rank + direction) % p]
                receiver[c] = add(receiver[c], got) if k < p - 1 else got
        buffers.append([np.concatenate(chunks) for chunks in held])
    return buffers, messages


def assert_same(found, expected, whole=True):
    assert (found.dtype, found.shape) == (expected.dtype, expected.shape)
    assert not whole or type(found) is np.ndarray
    known = ~np.ma.getmaskarray(found)
    assert np.asarray(found)[known].tobytes() == expected[known].tobytes()


def assert_replayed(trace, buffers, messages=None, whole=True):
    for round, expected in enumerate(buffers, -1):
        for pair in zip(trace.buffers(round), expected, strict=True):
            assert_same(*pair, whole)
    for event in trace.events if messages else ():
        assert_same(event.data, messages[event.round][event.rank if event.kind == "send" else event.peer], whole)


def gradients(ranks, size, dtype="float64", seed=0):
    values = np.random.default_rng(seed).uniform(-120, 120, (ranks, size))
    return list(values.astype(getattr(ml_dtypes, dtype, dtype)))


@pytest.mark.slow
@pytest.mark.parametrize(
    "wire", ["virtual", "pipe", "pipe-blocking", "shm", pytest.param("mpi", marks=pytest.mark.slow)]
)
def test_the_trace_equals_a_replay(wire, tmp_path, request):
    if wire == "mpi":
        if mpiexec.find("mpich") is None and not os.environ.get("CI"):
            pytest.skip("mpich is not installed")
        request.addfinalizer(rl.close)
    pick = random.Random(wire).choice
    for seed in range({"virtual": 60, "mpi": 6}.get(wire, 15)):
        ranks = pick([2, 3, 4, 5, 7]) if wire == "virtual" else 3
        (dtype, cast), op = pick(FORMATS), pick(["sum", "sum", "max"])
        inputs = gradients(ranks, pick([1, 4, 10, 23]), dtype, seed)
        way = {"direction": pick([1, -1]), "shift": pick(range(ranks))}
        ring = styled(pick(list(STORES)), pick(list(MESSAGES)), pick(["list", "array", "written back"]), **way)
        if seed % 3 == 0:
            ring, way = pick(["ring", one_variable]), {}
        run = rl.run(ring, inputs, wire=wire, op=op, accumulate=dtype, wire_dtype=cast)
        run.trace.save(tmp_path / "trace.json")
        expected = replay(inputs, cast, add=np.add if op == "sum" else np.maximum, **way)
        whole = not cast or inputs[0].size > 1  # one number may not reveal whether the cast rounded a private copy
        for trace in (run.trace, rl.load(tmp_path / "trace.json")):
            assert_replayed(trace, *expected, whole)
        assert run.trace.changes == rl.run(styled("in place", **way), ranks=ranks, wire="virtual").trace.changes


@pytest.mark.parametrize("message", SERIALIZED)
def test_chunks_are_found_inside_other_data(message):
    inputs = gradients(4, 10)
    trace = rl.run(styled(message=message), inputs, wire="virtual").trace
    assert_replayed(trace, replay(inputs)[0])
    assert trace.changes == rl.run("ring", wire="virtual").trace.changes


def test_a_ring_that_pads_and_cuts_the_buffer_itself():
    def ring(chunks, rank, send, recv):
        flat = np.concatenate(chunks)
        rows = np.pad(flat, (0, -len(flat) % len(chunks))).reshape(len(chunks), -1)
        return rl.ring_allreduce(rows, rank, send, recv).ravel()[: len(flat)]

    inputs = gradients(4, 10)
    assert_replayed(rl.run(ring, inputs, wire="virtual").trace, replay(inputs, cuts=[3, 6, 9])[0])


def test_an_average_that_is_only_returned_is_in_no_round():
    inputs = gradients(3, 7)
    buffers, messages = replay(inputs)
    assert_replayed(rl.run(styled(ending="mean"), inputs, wire="virtual").trace, buffers, messages)


def test_a_ring_that_loses_its_result_ends_with_its_inputs():
    inputs = gradients(3, 7)
    trace = rl.run(styled(ending="forgotten"), inputs, wire="virtual").trace
    assert trace.holds(3) == trace.initial
    assert np.array_equal(trace.buffers(3), inputs)


def test_a_sum_that_never_shows_is_masked():
    def hidden(chunks, rank, send, recv):
        total = parcel = np.concatenate(chunks)
        for _ in range(2):
            send(parcel, (rank + 1) % 3)
            parcel = recv((rank - 1) % 3)
            total = total + parcel
        return total

    trace = rl.run(hidden, ranks=3, wire="virtual").trace
    assert trace.buffers(0)[1].tolist() == [None] * 8
    assert trace.buffers(1)[1].tolist() == [111] * 8
    assert trace.holds(0)[1] == (None,) * 3 and trace.state(0).count("?") == 9


def off_by_one(chunks, rank, send, recv):
    return rl.algorithms.bugs.mixed_numbering([chunk.copy() for chunk in chunks], rank, send, recv)


def test_a_wrong_ring_on_a_copy_is_masked_from_the_sum_that_it_loses():
    trace, in_place = (rl.run(ring, wire="virtual").trace for ring in (off_by_one, rl.algorithms.bugs.mixed_numbering))
    for round in (0, 1, 5):
        assert trace.holds(round) == in_place.holds(round)
        assert np.array_equal(trace.buffers(round), in_place.buffers(round))
    for round in (2, 3, 4):
        assert trace.holds(round) == ((None,) * 4,) * 4
        assert not any(buffer.count() for buffer in trace.buffers(round))
    assert (trace.owner(0), trace.order(0)) == (None, "not known")


def test_a_program_masks_the_same_terms(tmp_path):
    def program(comm, ring):
        comm.allreduce(np.ones(8), algorithm=ring)

    rl.launch(program, args=[off_by_one], wire="virtual").trace.save(tmp_path / "trace.json")
    assert rl.load(tmp_path / "trace.json").collective(0).changes == rl.run(off_by_one, wire="virtual").trace.changes


@pytest.mark.parametrize("entry", [[0, 0], [4, 0, 0], [0, 12, 0], [0, 0, "c0"]])
def test_a_damaged_list_of_unknown_terms_is_refused(entry):
    with pytest.raises(rl.BadInput, match="not a valid trace"):
        rl.Trace.from_dict(rl.run("ring", wire="virtual").trace.to_dict() | {"unknown": [entry]})


def test_a_cast_of_the_messages_alone_is_not_taken_for_the_sums():
    def ring(chunks, rank, send, recv):
        sums = [chunk.copy() for chunk in chunks]
        return rl.ring_allreduce(sums, rank, lambda x, to: send(x.astype(np.float16), to), recv)

    trace = rl.run(ring, [np.full(4, x, np.float32) for x in (2048, 1, 1, 1)], wire="virtual").trace
    assert trace.buffers(0)[1].count() == 0
    captions = " ".join(rl.show(trace)._playback.sentences)
    assert "rounded" not in captions and captions.count("cannot see") == 1


def test_homework_that_adds_into_a_private_array_shows_its_sums():
    def homework(send, recv, comm):
        total, parcel = send.copy(), send.copy()
        for _ in range(comm.size - 1):
            comm.Sendrecv_replace(parcel, dest=(comm.rank + 1) % comm.size, source=(comm.rank - 1) % comm.size)
            total += parcel
        return total

    trace = rl.run(rl.interop.from_mpi4py(homework)).trace
    assert [trace.buffers(round)[0].tolist() for round in range(3)] == [[x] * 8 for x in (1001, 1101, 1111)]
    assert trace.events[0].data.tolist() == [1] * 8


def test_half_chunks_without_a_dry_run_are_saved_and_sampled_in_their_places(tmp_path):
    inputs = gradients(33, 140)
    trace = rl.run("two_way_ring", inputs, wire="virtual").trace
    trace.save(tmp_path / "trace.json")
    loaded = rl.load(tmp_path / "trace.json")
    assert (loaded.events, loaded.values) == (trace.events, trace.values)
    assert_replayed(loaded, [inputs], whole=False)
    assert loaded.buffers(0)[0].count() >= 33


@pytest.mark.parametrize("dtype", ["bfloat16", "float8_e4m3fn", "float8_e5m2"])
def test_the_extremes_of_a_sample_ignore_its_gaps(dtype):
    inputs = [np.resize(np.float32([-2, -1, -4, -3]), 8000)] * 4
    data = rl.run("ring", inputs, wire="virtual", wire_dtype=dtype).trace.events[0].data
    assert (data.max(), np.min(data), data.argmax(), data.argmin()) == (-1, -4, 1, 2)
    assert data.max().dtype == data.dtype and data[4:].max() is np.ma.masked


def test_the_attributes_of_an_event_are_plain_data():
    event = rl.run("ring", wire="virtual").trace.events[0]
    event.tag = 7
    for one in (event, pickle.loads(pickle.dumps(event)), copy.copy(event)):
        assert vars(one) == {"tag": 7} and one.data.tolist() == [1, 1]


@pytest.mark.parametrize("name", ["ring", "star", "pass_around", "two_way_ring"])
def test_a_classroom_run_is_recorded_whole(name):
    inputs = gradients(16, 64, "int64")
    trace = rl.run(name, inputs, wire="virtual").trace
    assert all(event.data is not None for event in trace.events)
    for round in range(trace.rounds):
        for buffer, held in zip(trace.buffers(round), trace.holds(round), strict=True):
            rows = np.reshape(inputs, (16, trace.nchunks, -1))
            assert_same(buffer, np.concatenate([rows[list(terms), c].sum(0) for c, terms in enumerate(held)]))


@pytest.mark.parametrize("wire", ["virtual", "pipe", "shm"])
@pytest.mark.parametrize("ring", ["ring", one_variable])
def test_a_large_run_keeps_a_sample(ring, wire):
    inputs = gradients(3, 400_001)  # large enough to be lent and streamed
    trace = rl.run(ring, inputs, wire=wire).trace
    assert_replayed(trace, *replay(inputs), whole=False)
    assert {buffer.count() for round in range(4) for buffer in trace.buffers(round)} == {12}
    assert {event.data.count() for event in trace.events} == {4}
    assert "sample" in repr(trace) and len(json.dumps(trace.to_dict())) < 20_000


@pytest.mark.parametrize("cast", [None, "float16"])
def test_many_ranks_keep_a_sample(cast):
    inputs = gradients(65, 140)
    buffers = rl.run("ring", inputs, wire="virtual", wire_dtype=cast).trace.buffers(70)
    assert [buffer.count() for buffer in buffers] == [4] * 4 + [0] * 61
    for pair in zip(buffers, replay(inputs, cast)[0][71], strict=True):
        assert_same(*pair, whole=False)


def test_a_full_log_leaves_gaps():
    def again(chunks, rank, send, recv):
        for _ in range(8):
            rl.ring_allreduce(chunks, rank, send, recv)
        return chunks

    trace = rl.run(again, ranks=2, size=2048).trace
    assert set(trace.buffers(3)[0]) == {22}
    assert trace.buffers(14)[0].count() == 0 and trace.events[-1].data is None


def test_a_file_keeps_infinities_and_nans(tmp_path):
    inputs = [np.array(x, np.float16) for x in ([np.inf, np.nan, -0.0, 6e4], [-np.inf, 1, -0.0, 6e4])]
    rl.run("ring", inputs, accumulate="fp16", wire="virtual").trace.save(tmp_path / "trace.json")
    assert_replayed(rl.load(tmp_path / "trace.json"), *replay(inputs))


@pytest.mark.parametrize("text", [None, "object:AAAAAAAAAAA=", "float64:AA==", "float9:", "int8:" + "A" * 40])
def test_a_damaged_array_is_refused(text):
    data = rl.run("ring", wire="virtual").trace.to_dict()
    data["numbers"]["ranks"][0]["start"][0] = text
    with pytest.raises(rl.BadInput, match="not a valid trace"):
        rl.Trace.from_dict(data)


@pytest.mark.parametrize("wire", ["pipe", "virtual"])
def test_a_failed_run_keeps_its_values(wire):
    inputs, fault = gradients(3, 7), rl.faults.crash if wire == "pipe" else rl.faults.fail
    with pytest.raises(rl.RinglabError) as caught:
        rl.run(styled(), inputs, wire=wire, wraps=[fault(1, 2)])
    buffers, messages = replay(inputs)
    assert_replayed(caught.value.trace, buffers[:2], messages)
    assert_same(caught.value.trace.buffers(1)[1], buffers[2][1])


def test_a_program_has_the_growing_sums_but_no_values():
    def program(comm, ring):
        comm.allreduce(np.ones(8), algorithm=ring)

    trace = rl.launch(program, args=[styled()], wire="virtual").trace.collective(0)
    assert trace.changes == rl.run("ring", wire="virtual").trace.changes
    assert trace.events[0].data is None
    with pytest.raises(rl.BadInput, match="no recorded values"):
        trace.buffers(0)


def test_a_timed_run_records_no_values():
    assert _unrecorded("ring").trace.events[0].data is None
    assert rl.run("ring").trace.events[0].data.tolist() == [1, 1]


def test_tables_are_strings_that_display_as_tables():
    trace = rl.run("ring", wire="virtual").trace
    for table in (trace.table(), trace.table(1), trace.state(1)):
        shown, _ = DisplayFormatter().format(table)
        assert isinstance(table, str) and shown["text/plain"] == table and table in shown["text/html"]
        assert yaml.safe_dump(table) == yaml.dump(table) == yaml.safe_dump(str(table))
