"""Generated all-reduces note what they really hold, and their traces must show that or nothing.

`python tests/trace/test_generated_programs.py 3000` tries more of them, and prints the share of masked values.
"""

import collections
import dataclasses
import importlib.util
import os
import pickle
import random
import sys
import tempfile
import traceback
import warnings
from pathlib import Path

import numpy as np
import pytest

import ringlab as rl
from ringlab.views.player.encoding import encode

pytestmark = pytest.mark.filterwarnings("ignore::ringlab.ranks.remarks.NumberWarning")

STORES = ["buffer", "views", "list", "copies", "dict", "variable", "float64 copies"]
SPLITS = ["usual", "padded", "padded if needed", "rest last", "strided"]
UNCHANGED = ["bare", "copy", "pair", "dict", "bytes", "numbers"]
ALTERED = ["float16", "float16 bytes", "halved", "doubled"]
MISTAKES = ["overwrites", "adds twice", "off by one", "wrong slot", "sends input", "discards", "returns input"]


@dataclasses.dataclass(frozen=True)
class Style:
    schedule: str = "ring"
    store: str = "copies"
    split: str = "usual"
    message: str = "bare"
    divides: str = "never"
    writes_back: bool = False
    adapter: str | None = None
    mistake: str | None = None  # one of MISTAKES, or "deadlock"
    stuck_at: int = 0  # the receive at which rank 1 waits for the wrong rank
    ranks: int = 4
    size: int = 8
    wire_dtype: str | None = None
    seed: int = 0

    @property
    def is_ordinary(self):
        """A correct ring that sends its sums unchanged, as whole chunks."""
        plain = self.message in UNCHANGED and self.divides in ("never", "last") and self.split != "strided"
        return plain and self.schedule == "ring" and self.mistake is None

    @property
    def kind(self):
        if self.is_ordinary:
            what = "ordinary ring"
        elif self.mistake:
            what = "deadlock" if self.mistake == "deadlock" else "one mistake"
        elif self.split == "strided":
            what = "strided"
        else:
            what = "star or butterfly" if dataclasses.replace(self, schedule="ring").is_ordinary else "cast or scaled"
        in_chunks = self.store == "buffer" and not self.split.startswith("padded")
        return what, self.adapter or ("in chunks" if in_chunks else "elsewhere")


def random_style(seed, adapters):
    pick = random.Random(seed).choice
    adapter, schedule = pick(adapters), pick(["ring"] * 4 + ["star", "butterfly"])
    ranks = pick([2, 4]) if schedule == "butterfly" else pick([2, 3, 4, 5])
    mistake = pick([None, None, None, pick(MISTAKES), pick(MISTAKES), "deadlock"])
    store, split = pick(STORES), pick(["usual"] * 3 + SPLITS)
    message = pick([pick(UNCHANGED), pick(UNCHANGED), pick(ALTERED)])
    if adapter:
        message = pick(["bare", "bare", "copy", "float16", "halved"])
    if store == "float64 copies":  # with narrower messages, nothing outside the code need show that it is wider
        message = pick(["bare", "copy"])
    if store == "variable" and (schedule != "ring" or mistake not in (None, "deadlock")):
        store = "dict"
    if message == "doubled" and ranks == 2:  # with a division at the start, it would look like one at the end
        message = "halved"
    size = ranks * pick([2, 3, 1200])
    if mistake in (None, "deadlock") or split == "padded":
        size += pick(range(ranks))
    casts = not adapter and message in ("bare", "copy", "pair") and store != "float64 copies"
    divides = pick(["never"] * 5 + ["first", "owner", "last"])
    stale_buffer = (store, mistake, divides) == ("views", "off by one", "owner")
    if stale_buffer or (store, ranks, divides) == ("variable", 2, "first"):  # no message reveals these divisions
        divides = "never"
    return Style(
        *(schedule, store, split, message, divides, pick([True, False])),
        *(adapter, mistake, pick(range(2 * ranks - 2)), ranks, size, pick([None] * 4 + ["float16"]) if casts else None),
        seed,
    )


def steps_of(style, rank):
    """Yield ("send", "add" or "copy", chunks, peer), and ("turn", chunks, None) once these are complete."""
    p, everything = style.ranks, list(range(style.ranks))
    if style.schedule == "ring":
        for k in range(2 * p - 2):
            if k == p - 1:
                yield "turn", [(rank + 1) % p], None
            c = (rank - k - (k >= p - 1 and style.mistake == "off by one")) % p
            yield "send", [c], (rank + 1) % p
            yield "add" if k < p - 1 else "copy", [(c - 1) % p], (rank - 1) % p
    elif style.schedule == "butterfly":
        for bit in range(p.bit_length() - 1):
            for kind in ("send", "add"):
                yield from ((kind, [c], rank ^ (1 << bit)) for c in everything)
    elif rank:
        yield from (("send", [c], 0) for c in everything)
        yield from (("copy", [c], 0) for c in everything)
    else:
        yield from (("add", [c], peer) for peer in range(1, p) for c in everything)
        yield "turn", everything, None
        yield from (("send", [c], peer) for peer in range(1, p) for c in everything)


def cut(style, flat):
    p, n = style.ranks, len(flat)
    if style.split == "padded" or (style.split == "padded if needed" and n % p):
        return list(np.pad(flat, (0, -n % p)).reshape(p, -1))
    if style.split == "rest last":
        return np.split(flat, [c * (n // p) for c in range(1, p)])
    if style.split == "strided":
        return [flat[c::p] for c in range(p)]
    return np.array_split(flat, p)


def joined(style, parts, size):
    parts = [parts[c] for c in range(style.ranks)]
    flat = np.concatenate(parts)
    if style.split == "strided":
        for c, part in enumerate(parts):
            flat[c :: style.ranks] = part
    return flat[:size]


def packed(style, c, x):
    if style.message in ("float16", "float16 bytes"):
        x = x.astype(np.float16)
    if style.message.endswith("bytes"):
        return x.tobytes()
    forms = {"copy": x.copy(), "pair": (c, x), "dict": {"chunk": c, "values": x}, "halved": x / 2, "doubled": x * 2}
    return x.tolist() if style.message == "numbers" else forms.get(style.message, x)


def unpacked(style, message, dtype):
    if style.message.endswith("bytes"):
        message = np.frombuffer(message, dtype if style.message == "bytes" else np.float16)
    if style.message in ("pair", "dict"):
        message = message[1 if style.message == "pair" else "values"]
    return np.array(message, dtype) * {"halved": 2, "doubled": 0.5}.get(style.message, 1)


def all_reduce(style, flat, rank, send, receive, note):
    """Reduce `flat` and return the result. `note(events, array)` is told what it holds after so many calls."""
    p, size, original = style.ranks, len(flat), flat.copy()
    parts = cut(style, flat)
    if style.store in ("copies", "dict", "float64 copies"):
        parts = [part.astype(np.float64 if style.store == "float64 copies" else part.dtype) for part in parts]
    if style.store == "dict":
        parts = dict(enumerate(parts))
    stored = list(parts) if style.store == "variable" else None  # gets only the complete sums

    def put(c, values, adds):
        if style.store in ("buffer", "copies") or (style.store == "views" and adds):
            parts[c][...] = values
        else:
            parts[c] = values
        if stored and not adds:
            stored[c][...] = values

    for c in range(p) if style.divides == "first" else ():
        put(c, parts[c] / p, adds=True)
    events = receives = 0
    for kind, chunks, peer in steps_of(style, rank):
        c = chunks[0]
        note(events, joined(style, parts, size))
        if kind == "turn":
            for c in chunks if style.divides == "owner" or stored else ():
                put(c, parts[c] / (p if style.divides == "owner" else 1), adds=False)
            continue
        events += 1
        if kind == "send":
            outgoing = parts[c]
            if style.mistake == "sends input":
                outgoing = cut(style, original)[c].astype(outgoing.dtype)
            send(packed(style, c, outgoing), peer)
            continue
        if style.mistake == "deadlock" and rank == 1 and receives >= style.stuck_at:
            while True:
                receive(packed(style, c, parts[c]), (peer + 2) % p if p > 2 and peer != p - 1 else peer)
        receives += 1
        came = unpacked(style, receive(packed(style, c, parts[c]), peer), parts[c].dtype)
        if style.mistake == "wrong slot" and (kind == "add") == style.writes_back:
            c = (c + 1) % p
        adds = style.mistake == "adds twice" or (kind == "add" and style.mistake != "overwrites")
        if not (style.mistake == "discards" and kind == "add"):
            put(c, parts[c] + came if adds else came, kind == "add")
    result = original if style.mistake == "returns input" else joined(style, parts, size)
    note(events, joined(style, parts, size))
    result = result / p if style.divides == "last" else result
    note(events, result.astype(flat.dtype) if style.writes_back or style.adapter else result)
    return result


def algorithm_of(style, folder):
    def noting(flat, rank):
        run = "real" if flat.size == style.size and flat.all() else "dry"  # marks are mostly zeros

        def note(events, held):
            with open(os.path.join(folder, f"{run}{rank}"), "ab") as file:
                pickle.dump((events, np.array(held)), file)

        return note

    def native(chunks, rank, send, recv):
        flat = chunks.buffer
        result = all_reduce(style, flat, rank, send, lambda like, peer: recv(peer), noting(flat, rank))
        if not style.writes_back:
            return result
        flat[:] = result
        return chunks

    def with_mpi4py(send, recv, comm):
        def receive(like, peer):
            came = np.empty(like.shape, like.dtype)
            comm.Recv(came, source=peer)
            return came

        def post(x, peer):
            message = np.array(x, order="C")
            sends.append((comm.Isend(message, dest=peer), message))

        recv[:] = send
        sends = []
        recv[:] = all_reduce(style, recv, comm.Get_rank(), post, receive, noting(send, comm.Get_rank()))
        for request, _ in sends:
            request.Wait()

    def with_torch(tensor):
        import torch
        import torch.distributed as dist

        def receive(like, peer):
            came = torch.from_numpy(np.empty(like.shape, like.dtype))
            dist.recv(came, peer)
            return came.numpy()

        def post(x, peer):
            dist.send(torch.from_numpy(np.ascontiguousarray(x)), peer)

        flat = tensor.numpy()
        flat[:] = all_reduce(style, flat, dist.get_rank(), post, receive, noting(flat, dist.get_rank()))

    if style.adapter == "mpi4py":
        return rl.interop.from_mpi4py(with_mpi4py, dtype="float32")
    return rl.interop.from_torch(with_torch) if style.adapter else native


def notes_in(path):
    """By the number of events, what the rank held then. After its last event, it also notes its result."""
    notes = collections.defaultdict(list)
    with open(path, "rb") as file:
        while file.peek():
            events, held = pickle.load(file)
            notes[events].append(held)
    return notes


def has_terms(marks, chunk, terms, ranks):
    """Whether a buffer of marks holds these terms in `chunk`, but for a common factor."""
    counts = marks.reshape(ranks, ranks, ranks)[chunk, chunk]
    if not counts.any():
        return not terms
    counts = counts / counts[counts > 0].min()
    if not terms:  # which stands for anything but a plain sum
        return not np.allclose(counts, counts.round(), rtol=0, atol=1e-6)
    shown = np.bincount(terms, minlength=ranks)
    return np.allclose(counts, shown / shown[shown > 0].min(), rtol=1e-3)


def examine(style, folder, wire="virtual"):
    """Assert that the trace shows nothing false. Return (masked, all) of the values that a run this size records."""
    folder.mkdir()
    inputs = list(np.random.default_rng(style.seed).uniform(1, 90, (style.ranks, style.size)).astype(np.float32))
    if style.seed % 4 == 0:
        inputs = [np.full(style.size, 10**rank, np.float32) for rank in range(style.ranks)]
    try:
        trace = rl.run(algorithm_of(style, str(folder)), inputs, wire=wire, wire_dtype=style.wire_dtype).trace
    except (rl.Deadlock, rl.RankException) as error:  # a stuck rank may take a message of the wrong size
        if style.mistake != "deadlock":
            raise
        trace = error.trace
    trace.save(folder / "trace.json")
    loaded = rl.load(folder / "trace.json")
    assert (loaded.events, loaded.changes, loaded.table()) == (trace.events, trace.changes, trace.table())
    assert encode(loaded) == encode(trace)
    real, dry = ([notes_in(folder / f"{run}{rank}") for rank in range(style.ranks)] for run in ("real", "dry"))
    recorded, masked, total = np.ma.count(trace.buffers(-1)[0]), 0, 0
    for round in range(trace.rounds):
        for rank, (shown, again) in enumerate(zip(trace.buffers(round), loaded.buffers(round))):
            assert shown.tolist() == again.tolist()
            rounds = np.maximum.accumulate([-1] + [event.round for event, _ in trace.by_rank(rank)])[1:]
            events = int((rounds <= round).sum())
            if not events or events not in real[rank]:
                continue
            known = ~np.ma.getmaskarray(shown)
            held = real[rank][events]
            assert any((np.asarray(shown)[known] == one[known]).all() for one in held), (round, rank, shown, held)
            masked, total = masked + max(0, recorded - known.sum()), total + recorded
            for chunk, terms in enumerate(trace.holds(round)[rank] if trace.provenance else ()):
                if terms is not None:
                    assert any(has_terms(one, chunk, terms, style.ranks) for one in dry[rank][events]), (round, rank)
    assert all(all(event.terms or ()) for event in trace.events)  # these only add and scale, as their dry runs say
    if style.is_ordinary:
        assert not masked and "masked" not in encode(trace) and trace.provenance
    check_messages(style, trace, real)
    return masked, total


def check_messages(style, trace, notes):
    if style.mistake == "sends input" or (style.mistake == "wrong slot" and style.size % style.ranks):
        return  # the notes lack what these send: the input, or sums in the padding
    for rank in range(style.ranks):
        steps = [step for step in steps_of(style, rank) if step[0] != "turn"]
        for place, ((event, _), (kind, (c,), _)) in enumerate(zip(trace.by_rank(rank), steps)):
            if (kind, event.kind) != ("send", "send") or (event.data is None and not style.is_ordinary):
                continue
            sent = cut(style, notes[rank][place][-1])[c] * {"halved": 0.5, "doubled": 2}.get(style.message, 1)
            if style.wire_dtype or style.message.startswith("float16"):
                sent = sent.astype(np.float16)
            assert event.data.shape == sent.shape and np.ma.filled(event.data == sent, True).all()


@pytest.mark.slow
@pytest.mark.parametrize(
    "seed", [*range(12), *(pytest.param(seed, marks=pytest.mark.night) for seed in range(12, 100))]
)
def test_a_trace_shows_only_what_the_rank_held(seed, tmp_path):
    examine(random_style(seed, [None, None, "mpi4py"]), tmp_path / "run")


@pytest.mark.slow
@pytest.mark.parametrize("size", [8, 4800])
@pytest.mark.parametrize("store", ["views", "buffer"])
@pytest.mark.parametrize("change", [{"message": "float16"}, {"divides": "owner"}, {"message": "halved"}], ids=str)
def test_a_copy_that_changes_values_but_no_terms(change, store, size, tmp_path):
    style = Style(store=store, mistake="overwrites", writes_back=True, size=size, seed=1, **change)
    masked, _ = examine(style, tmp_path / "run")
    assert store == "views" or not masked


@pytest.mark.slow
@pytest.mark.parametrize("ranks", [3, 5, 6])
@pytest.mark.parametrize("mistake", [None, "adds twice", "wrong slot"])
def test_a_ring_that_divides_first_and_sends_fp16_keeps_its_values(mistake, ranks, tmp_path):
    style = Style(store="buffer", message="float16", divides="first", writes_back=True, mistake=mistake, seed=1)
    masked, _ = examine(dataclasses.replace(style, ranks=ranks, size=2 * ranks), tmp_path / "run")
    assert not masked


@pytest.mark.slow
@pytest.mark.parametrize("adapter", [None, "mpi4py", "torch"])
@pytest.mark.parametrize("seeds", [range(100, 103), pytest.param(range(103, 108), marks=pytest.mark.night)], ids=len)
def test_the_same_on_real_processes(adapter, seeds, tmp_path):
    if adapter == "torch" and not importlib.util.find_spec("torch") and not os.environ.get("CI"):
        pytest.skip("PyTorch is not installed")
    styles = [random_style(seed, [adapter]) for seed in seeds] + [Style(store="buffer", adapter=adapter)]
    for style in styles:
        examine(style, tmp_path / str(style.seed), wire="pipe")


def sweep(count, first=0):
    totals = collections.defaultdict(lambda: np.zeros(4, int))
    for seed in range(first, first + count):
        style = random_style(seed, [None] * 7 + ["mpi4py"] * 2 + ["torch"])
        with tempfile.TemporaryDirectory() as folder:
            try:
                totals[style.kind] += (1, 0, *examine(style, Path(folder, "run")))
            except Exception as error:
                totals[style.kind] += (1, 1, 0, 0)
                print(
                    style,
                    repr(error)[:300],
                    "in line",
                    traceback.extract_tb(error.__traceback__)[-1].lineno,
                    flush=True,
                )
        if (seed + 1 - first) % 500 == 0 or seed + 1 == first + count:
            print(f"After {seed + 1 - first} programs:")
            for kind, (programs, failed, masked, total) in sorted(totals.items()):
                share = masked / max(1, total)
                print(f"{', '.join(kind):30} {programs:5} programs, {failed} failed, {share:6.1%} masked", flush=True)
    return any(failed for _, failed, _, _ in totals.values())


if __name__ == "__main__":
    warnings.simplefilter("ignore")
    sys.exit(sweep(*map(int, sys.argv[1:])))
