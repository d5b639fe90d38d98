"""All-reduce programs as students write them, right and wrong. Each notes what it really holds.

`note.start(rank, held)` comes first, `note(held)` after each receive, and `note.also(held)` after any other change.
A program may have these traits:

    whole           a correct ring that sends its sums unchanged, so nothing may be masked
    lossy           its values are not plain sums of the inputs
    mixes           it puts elements into another chunk, and contributions count only a chunk's own elements
    even, float     it needs chunks of one length, or floating-point inputs
    mpi4py, torch   it needs that adapter
"""

import collections
import pickle
import zlib
from pathlib import Path

import numpy as np

PROGRAMS = {}


class Notes:
    """Writes to a file that is named after the rank and its input, so that a dry run has files of its own."""

    def __init__(self, folder):
        self.folder, self.receives = folder, 0

    def start(self, rank, held):
        self.path = self._path(rank, held)
        self.path.write_bytes(b"")
        self.also(held)

    def __call__(self, held):
        self.receives += 1
        self.also(held)

    def also(self, held):
        with self.path.open("ab") as file:
            pickle.dump((self.receives, self._flat(held)), file)

    def read(self, rank, values):
        """Return the buffers that the rank with this input held, by its number of receives."""
        held = collections.defaultdict(list)
        with self._path(rank, [values]).open("rb") as file:
            while file.peek():
                receives, buffer = pickle.load(file)
                held[receives].append(buffer)
        return held

    def _path(self, rank, held):
        return Path(self.folder, f"{rank}-{zlib.crc32(self._flat(held))}")

    def _flat(self, held):
        arrays = held.values() if isinstance(held, dict) else held
        return np.concatenate([np.array(np.asarray(array), float).ravel() for array in arrays])


def program(*traits):
    def register(make):
        PROGRAMS[make.__name__] = (make, traits)
        return make

    return register


def ring_steps(rank, p):
    """Yield the chunk to send, the chunk to receive, and whether to add it."""
    for step in range(2 * (p - 1)):
        yield (rank - step) % p, (rank - step - 1) % p, step < p - 1


def ring(
    name,
    *traits,
    keep=lambda c: [x.copy() for x in c],
    pack=lambda x, i: x,
    unpack=lambda m, like: m,
    add=lambda a, b: a + b,
    copy=lambda a, b: b,
    steps=ring_steps,
    finish=lambda sums, chunks: sums,
):
    def code(chunks, rank, send, recv, note):
        p = len(chunks)
        sums = keep(chunks)
        note.start(rank, chunks)
        note.also(sums)
        for out, into, adding in steps(rank, p):
            send(pack(sums[out], out), (rank + 1) % p)
            came = unpack(recv((rank - 1) % p), sums[into])
            sums[into] = add(sums[into], came) if adding else copy(sums[into], came)
            note(sums)
        return finish(sums, chunks)

    PROGRAMS[name] = (code, traits)


def write_back(sums, chunks):
    for i in range(len(chunks)):
        chunks[i] = sums[i]
    return chunks


def gather_off_by_one(rank, p):
    for out, into, adding in ring_steps(rank, p):
        yield (out, into, True) if adding else ((out - 1) % p, (into - 1) % p, False)


def wrong_slot(rank, p):
    for out, into, adding in ring_steps(rank, p):
        yield out, out if adding else into, adding


def one_step_short(rank, p):
    yield from list(ring_steps(rank, p))[:-1]


def only_reduce(rank, p):
    yield from list(ring_steps(rank, p))[: p - 1]


def same_chunk(rank, p):
    for _, _, adding in ring_steps(rank, p):
        yield rank, (rank - 1) % p, adding


def rank_zero_stops(rank, p):
    yield from list(ring_steps(rank, p))[: 1 if rank == 0 else None]


def shifted(rank, p):
    yield from ring_steps(rank + 1, p)


PLACES = {"chunks": lambda c: c, "list": list, "copy": lambda c: [x.copy() for x in c]}
for place, keep in PLACES.items():
    ring(f"ring_{place}", "whole", keep=keep)
    ring(f"gather_off_{place}", "even", keep=keep, steps=gather_off_by_one)
    ring(f"wrong_slot_{place}", "even", "mixes", keep=keep, steps=wrong_slot)
    ring(f"short_{place}", keep=keep, steps=one_step_short)
    ring(f"always_adds_{place}", keep=keep, copy=lambda a, b: a + b)
    ring(f"never_adds_{place}", keep=keep, add=lambda a, b: b)
    ring(f"ignores_gather_{place}", keep=keep, copy=lambda a, b: a)
    ring(f"same_chunk_{place}", keep=keep, steps=same_chunk)
    ring(f"deadlock_{place}", keep=keep, steps=rank_zero_stops)
    ring(f"subtracts_{place}", "lossy", keep=keep, add=lambda a, b: a - b)
    ring(f"averages_{place}", "lossy", "float", keep=keep, add=lambda a, b: (a + b) / 2)
    ring(
        f"half_messages_{place}",
        "lossy",
        "float",
        keep=keep,
        pack=lambda x, i: x.astype(np.float16),
        unpack=lambda m, like: m.astype(like.dtype),
    )
    ring(f"scaled_{place}", "float", keep=keep, pack=lambda x, i: x * 4, unpack=lambda m, like: m / 4)
    ring(
        f"bytes_{place}",
        "whole",
        keep=keep,
        pack=lambda x, i: x.tobytes(),
        unpack=lambda m, like: np.frombuffer(m, like.dtype),
    )
    ring(f"labelled_{place}", "whole", keep=keep, pack=lambda x, i: (i, x), unpack=lambda m, like: m[1])
    ring(f"forgets_to_return_{place}", keep=keep, finish=lambda s, c: c)
ring(
    "ring_dict",
    "whole",
    keep=lambda c: {i: x.copy() for i, x in enumerate(c)},
    finish=lambda s, c: [s[i] for i in sorted(s)],
)
ring("ring_written_back", "whole", finish=write_back)
ring("ring_shifted", "whole", steps=shifted)
ring("ring_2d", "whole", "even", keep=lambda c: np.stack(list(c)), finish=lambda s, c: list(s))
ring("dict_message", "whole", pack=lambda x, i: {"index": i, "data": x}, unpack=lambda m, like: m["data"])
ring("text_label", "whole", pack=lambda x, i: ("chunk", x), unpack=lambda m, like: m[1])
ring("array_label", "whole", pack=lambda x, i: [np.array([i]), x], unpack=lambda m, like: m[1])
ring(
    "index_in_front",
    "float",
    pack=lambda x, i: np.concatenate([np.array([i], x.dtype), x]),
    unpack=lambda m, like: m[1:],
)
ring("python_lists", pack=lambda x, i: x.tolist(), unpack=lambda m, like: np.array(m, like.dtype))
ring("negated", pack=lambda x, i: -x, unpack=lambda m, like: -m)
ring("reversed_message", pack=lambda x, i: x[::-1], unpack=lambda m, like: m[::-1])
ring("column_message", "whole", pack=lambda x, i: x.reshape(-1, 1), unpack=lambda m, like: m.ravel())
ring("wider_messages", "float", pack=lambda x, i: x.astype(np.float64), unpack=lambda m, like: m.astype(like.dtype))
ring("divides_first", "lossy", "float", keep=lambda c: [x / len(c) for x in c])
ring("divides_last", "float", finish=lambda s, c: [x / len(c) for x in s])
ring("starts_from_zero", keep=lambda c: [np.zeros_like(x) for x in c])
ring("takes_the_maximum", "lossy", add=np.maximum)
ring("only_reduces", steps=only_reduce)
ring("adds_twice", add=lambda a, b: a + b + b)
ring("returns_reversed", "even", "mixes", finish=lambda s, c: s[::-1])


@program("whole")
def one_variable(chunks, rank, send, recv, note):
    p = len(chunks)
    note.start(rank, chunks)
    seen = [x.copy() for x in chunks]
    carry, out = chunks[rank], [None] * p
    for _, into, adding in ring_steps(rank, p):
        send(carry, (rank + 1) % p)
        carry = recv((rank - 1) % p)
        if adding:
            carry = carry + chunks[into]
        out[into] = seen[into] = carry
        note(seen)
    return out


@program("whole")
def in_a_class(chunks, rank, send, recv, note):
    class Node:
        def __init__(self):
            self.parts = [x.copy() for x in chunks]

        def step(self, out, into, adding):
            send(self.parts[out], (rank + 1) % len(chunks))
            if adding:
                self.parts[into] += recv((rank - 1) % len(chunks))
            else:
                self.parts[into][:] = recv((rank - 1) % len(chunks))

    node = Node()
    note.start(rank, chunks)
    for step in ring_steps(rank, len(chunks)):
        node.step(*step)
        note(node.parts)
    return node.parts


@program("whole")
def reduces_in_chunks_gathers_elsewhere(chunks, rank, send, recv, note):
    p = len(chunks)
    note.start(rank, chunks)
    out = list(chunks)
    for mine, into, adding in ring_steps(rank, p):
        send(out[mine], (rank + 1) % p)
        if adding:
            out[into] += recv((rank - 1) % p)
        else:
            out[into] = recv((rank - 1) % p)
        note(out)
    return out


@program("whole")
def reduces_elsewhere_gathers_in_chunks(chunks, rank, send, recv, note):
    p = len(chunks)
    note.start(rank, chunks)
    sums = list(chunks)
    for out, into, adding in ring_steps(rank, p):
        if not adding:
            chunks[out] = sums[out]
        send(sums[out], (rank + 1) % p)
        came = recv((rank - 1) % p)
        sums[into] = sums[into] + came if adding else came
        if not adding:
            chunks[into] = came
        note(sums)
    return chunks


@program("whole")
def anticlockwise(chunks, rank, send, recv, note):
    p, sums = len(chunks), list(chunks)
    note.start(rank, chunks)
    for step in range(2 * p - 2):
        i = (rank + step + 1) % p
        if rank % 2:
            outgoing = sums[(rank + step) % p]
            came = recv((rank + 1) % p)
            send(outgoing, (rank - 1) % p)
        else:
            send(sums[(rank + step) % p], (rank - 1) % p)
            came = recv((rank + 1) % p)
        sums[i] = came + sums[i] if step < p - 1 else came
        note(sums)
    return sums


def flat_ring(name, split, *traits, pad=None):
    def code(chunks, rank, send, recv, note):
        p, flat = len(chunks), np.concatenate(list(chunks))
        n = len(flat)
        note.start(rank, chunks)
        if pad:
            flat = np.concatenate([flat, np.zeros(pad(n, p), flat.dtype)])
        parts = split(flat, p)
        for out, into, adding in ring_steps(rank, p):
            send(parts[out], (rank + 1) % p)
            came = recv((rank - 1) % p)
            parts[into][:] = parts[into] + came if adding else came
            note([flat[:n]])
        return np.array_split(flat[:n], p)

    PROGRAMS[name] = (code, traits)


def rounded_down(x, p):
    return np.split(x[: len(x) // p * p], p)


flat_ring("flat", np.array_split, "whole")
flat_ring("padded", np.split, "whole", pad=lambda n, p: -n % p)
flat_ring("strided", lambda x, p: [x[i::p] for i in range(p)])
flat_ring("remainder_last", lambda x, p: np.split(x, [len(x) // p * i for i in range(1, p)]), "whole")
flat_ring("remainder_lost", rounded_down)
flat_ring("parts_reversed", lambda x, p: np.array_split(x, p)[::-1], "whole")


def whole_buffer(name, walk, *traits):
    """Register `walk(total, rank, p, send, recv)`, which yields its sum after each receive, in three places."""

    def flat(chunks, rank, send, recv, note):
        note.start(rank, chunks)
        total = mine = np.concatenate(list(chunks))
        for total in walk(mine, rank, len(chunks), send, recv):
            note([total])
        return np.array_split(total, len(chunks))

    def stored(chunks, rank, send, recv, note):
        chunks[:] = flat(chunks, rank, send, recv, note)
        return chunks

    def in_chunks(chunks, rank, send, recv, note):
        note.start(rank, chunks)
        for total in walk(np.concatenate(list(chunks)), rank, len(chunks), send, recv):
            chunks[:] = np.array_split(total, len(chunks))
            note(chunks)
        return chunks

    for code in (flat, stored, in_chunks):
        PROGRAMS[f"{name}_{code.__name__}"] = (code, traits)


def star(total, rank, p, send, recv):
    if rank:
        send(total, 0)
        yield recv(0)
        return
    for peer in range(1, p):
        total = total + recv(peer)
        yield total
    for peer in range(1, p):
        send(total, peer)


def star_keeps_last(total, rank, p, send, recv):
    if rank:
        send(total, 0)
        yield total + recv(0)
        return
    for peer in range(1, p):
        result = total + recv(peer)
        yield result
    for peer in range(1, p):
        send(result, peer)


def tree(total, rank, p, send, recv):
    children = [child for child in (2 * rank + 1, 2 * rank + 2) if child < p]
    for child in children:
        total = total + recv(child)
        yield total
    if rank:
        send(total, (rank - 1) // 2)
        total = recv((rank - 1) // 2)
        yield total
    for child in children:
        send(total, child)


def doubling(total, rank, p, send, recv):
    for bit in (1, 2, 4):
        if rank ^ bit < p:
            send(total, rank ^ bit)
            total = total + recv(rank ^ bit)
            yield total


def doubling_sends_its_input(total, rank, p, send, recv):
    mine = total
    for bit in (1, 2, 4):
        if rank ^ bit < p:
            send(mine, rank ^ bit)
            total = total + recv(rank ^ bit)
            yield total


def pass_around(total, rank, p, send, recv):
    carry = total
    for _ in range(p - 1):
        send(carry, (rank + 1) % p)
        carry = recv((rank - 1) % p)
        total = total + carry
        yield total


def passes_its_sum(total, rank, p, send, recv):
    for _ in range(p - 1):
        send(total, (rank + 1) % p)
        total = total + recv((rank - 1) % p)
        yield total


def all_to_all(total, rank, p, send, recv):
    for peer in range(p):
        if peer != rank:
            send(total, peer)
    for peer in range(p):
        if peer != rank:
            total = total + recv(peer)
            yield total


def chain(total, rank, p, send, recv):
    if rank:
        total = total + recv(rank - 1)
        yield total
    if rank < p - 1:
        send(total, rank + 1)
        total = recv(rank + 1)
        yield total
    if rank:
        send(total, rank - 1)


def all_receive_first(total, rank, p, send, recv):
    send(total, (rank + 1) % p)
    total = total + recv((rank - 1) % p)
    yield total
    yield recv((rank - 1) % p)


for walk in (
    star,
    star_keeps_last,
    tree,
    doubling,
    doubling_sends_its_input,
    pass_around,
    passes_its_sum,
    all_to_all,
    chain,
    all_receive_first,
):
    whole_buffer(walk.__name__, walk)


@program()
def scatters_then_gathers(chunks, rank, send, recv, note):
    p, sums = len(chunks), list(chunks)
    note.start(rank, chunks)
    others = [peer for peer in range(p) if peer != rank]
    for peer in others:
        send(sums[peer], peer)
    for peer in others:
        sums[rank] = sums[rank] + recv(peer)
        note(sums)
    for peer in others:
        send(sums[rank], peer)
    for peer in others:
        sums[peer] = recv(peer)
        note(sums)
    return sums


@program()
def collects_then_sums(chunks, rank, send, recv, note):
    p, came = len(chunks), []
    note.start(rank, chunks)
    for peer in range(1, p):
        send(list(chunks), (rank + peer) % p)
    for peer in range(1, p):
        came.append(recv((rank - peer) % p))
        note(chunks)
    sums = [sum((other[i] for other in came), chunks[i]) for i in range(p)]
    note.also(sums)
    return sums


def mpi_ring(name, exchange, *traits, private=False, steps=ring_steps, gather_adds=False):
    def code(send, recv, comm, note):
        rank, p = comm.Get_rank(), comm.Get_size()
        note.start(rank, [send])
        work = send.copy() if private else recv
        work[:] = send
        parts = np.array_split(work, p)
        for out, into, adding in steps(rank, p):
            came = exchange(comm, parts[out], np.empty_like(parts[into]), (rank + 1) % p, (rank - 1) % p)
            if adding or gather_adds:
                parts[into] += came
            else:
                parts[into][:] = came
            note([work])
        recv[:] = work

    PROGRAMS[name] = (code, ("mpi4py", *traits))


def sendrecv(comm, outgoing, incoming, right, left):
    comm.Sendrecv(outgoing, dest=right, recvbuf=incoming, source=left)
    return incoming


def nonblocking(comm, outgoing, incoming, right, left):
    requests = [comm.Irecv(incoming, source=left, tag=7), comm.Isend(outgoing.copy(), dest=right, tag=7)]
    for request in requests:
        request.Wait()
    return incoming


def lowercase(comm, outgoing, incoming, right, left):
    return comm.sendrecv(outgoing, dest=right, source=left)


def lowercase_labelled(comm, outgoing, incoming, right, left):
    return comm.sendrecv((right, outgoing), dest=right, source=left)[1]


def scaled(comm, outgoing, incoming, right, left):
    return sendrecv(comm, outgoing * 2, incoming, right, left) / 2


for exchange in (sendrecv, nonblocking, lowercase, lowercase_labelled):
    mpi_ring(f"mpi_{exchange.__name__}", exchange, "whole")
mpi_ring("mpi_private", sendrecv, "whole", private=True)
mpi_ring("mpi_scaled", scaled, "float")
mpi_ring("mpi_gather_off", sendrecv, "even", steps=gather_off_by_one)
mpi_ring("mpi_wrong_slot", sendrecv, "even", "mixes", steps=wrong_slot, private=True)
mpi_ring("mpi_always_adds", sendrecv, gather_adds=True)
mpi_ring("mpi_deadlock", sendrecv, steps=rank_zero_stops)


@program("mpi4py")
def mpi_star(send, recv, comm, note):
    rank, p = comm.Get_rank(), comm.Get_size()
    note.start(rank, [send])
    if rank:
        comm.Send(send, dest=0)
        comm.Recv(recv, source=0)
        note([recv])
        return
    recv[:] = send
    scratch = np.empty_like(send)
    for peer in range(1, p):
        comm.Recv(scratch, source=peer)
        recv += scratch
        note([recv])
    for peer in range(1, p):
        comm.Send(recv, dest=peer)


@program("mpi4py")
def mpi_pass_around(send, recv, comm, note):
    rank, p = comm.Get_rank(), comm.Get_size()
    note.start(rank, [send])
    recv[:] = send
    carry = send.copy()
    for _ in range(p - 1):
        comm.Sendrecv_replace(carry, dest=(rank + 1) % p, source=(rank - 1) % p)
        recv += carry
        note([recv])


def torch_ring(name, *traits, clone=False, steps=ring_steps, split="tensor_split", mean=False):
    def code(tensor, note):
        import torch
        import torch.distributed as dist

        rank, p = dist.get_rank(), dist.get_world_size()
        note.start(rank, [tensor])
        parts = [part.clone() if clone else part for part in getattr(torch, split)(tensor, p)]
        for out, into, adding in steps(rank, p):
            came = torch.zeros_like(parts[into])
            request = dist.isend(parts[out], (rank + 1) % p)
            dist.recv(came if adding else parts[into], (rank - 1) % p)
            request.wait()
            if adding:
                parts[into] += came
            note(parts)
        tensor.copy_(torch.cat(parts))
        if mean:
            tensor /= p

    PROGRAMS[name] = (code, ("torch", *traits))


torch_ring("torch_views", "whole")
torch_ring("torch_clones", "whole", clone=True)
torch_ring("torch_chunk", "whole", "even", split="chunk")
torch_ring("torch_mean", "float", mean=True)
torch_ring("torch_gather_off", "even", clone=True, steps=gather_off_by_one)


def owner_divides(name, keep):
    def code(chunks, rank, send, recv, note):
        p, sums = len(chunks), keep(chunks)
        note.start(rank, chunks)
        for step, (out, into, adding) in enumerate(ring_steps(rank, p)):
            if step == p - 1:
                sums[out] = sums[out] / p
                note.also(sums)
            send(sums[out], (rank + 1) % p)
            came = recv((rank - 1) % p)
            sums[into] = sums[into] + came if adding else came
            note(sums)
        return sums

    PROGRAMS[name] = (code, ("lossy", "float"))


owner_divides("owner_divides_chunks", PLACES["chunks"])
owner_divides("owner_divides_list", list)
ring("clips", "lossy", add=lambda a, b: np.clip(a + b, -2, 50))
ring("rounds", "lossy", "float", pack=lambda x, i: np.round(x), unpack=lambda m, like: m)
ring(
    "skips_zeros",
    pack=lambda x, i: x if x.any() else None,
    unpack=lambda m, like: np.zeros_like(like) if m is None else m,
)
ring("sends_two", pack=lambda x, i: (x, x), unpack=lambda m, like: m[0])
ring("halves", pack=lambda x, i: np.array_split(x, 2), unpack=lambda m, like: np.concatenate(m))
ring(
    "half_bytes",
    "lossy",
    "float",
    pack=lambda x, i: x.astype(np.float16).tobytes(),
    unpack=lambda m, like: np.frombuffer(m, np.float16).astype(like.dtype),
)
ring(
    "single_bytes",
    "lossy",
    "float",
    keep=PLACES["chunks"],
    pack=lambda x, i: x.astype(np.float32).tobytes(),
    unpack=lambda m, like: np.frombuffer(m, np.float32).astype(like.dtype),
)
ring("counts", "whole", pack=lambda x, i: (x, len(x), 0.5), unpack=lambda m, like: m[0])
ring("rounds_result", "lossy", "float", finish=lambda s, c: [np.round(x) for x in s])
ring("returns_flat", "whole", finish=lambda s, c: np.array_split(np.concatenate(s), len(c)))


@program("whole")
def receives_into_chunks(chunks, rank, send, recv, note):
    p, sums = len(chunks), [x.copy() for x in chunks]
    note.start(rank, chunks)
    for out, into, adding in ring_steps(rank, p):
        send(sums[out], (rank + 1) % p)
        chunks[into] = recv((rank - 1) % p)
        sums[into] = sums[into] + chunks[into] if adding else chunks[into].copy()
        note(sums)
    return sums


@program("whole")
def adds_into_the_message(chunks, rank, send, recv, note):
    p, sums = len(chunks), list(chunks)
    note.start(rank, chunks)
    for out, into, adding in ring_steps(rank, p):
        send(sums[out], (rank + 1) % p)
        came = recv((rank - 1) % p)
        if adding:
            came += sums[into]
        sums[into] = came
        note(sums)
    return sums


@program("whole")
def two_ways(chunks, rank, send, recv, note):
    """Reduces clockwise and gathers anticlockwise."""
    p, sums = len(chunks), list(chunks)
    note.start(rank, chunks)
    for out, into, _ in only_reduce(rank, p):
        send(sums[out], (rank + 1) % p)
        sums[into] = sums[into] + recv((rank - 1) % p)
        note(sums)
    for step in range(p - 1):
        send(sums[(rank + 1 + step) % p], (rank - 1) % p)
        sums[(rank + 2 + step) % p] = recv((rank + 1) % p)
        note(sums)
    return sums


@program()
def stale_snapshot(chunks, rank, send, recv, note):
    p, sums = len(chunks), list(chunks)
    note.start(rank, chunks)
    for out, into, adding in ring_steps(rank, p):
        send(chunks[out], (rank + 1) % p)
        came = recv((rank - 1) % p)
        sums[into] = sums[into] + came if adding else came
        note(sums)
    return sums


@program()
def raises(chunks, rank, send, recv, note):
    p, sums = len(chunks), list(chunks)
    note.start(rank, chunks)
    for step in range(p):
        send(sums[rank - step], (rank + 1) % p)
        sums[rank - step - 1] = sums[rank - step - 1] + recv((rank - 1) % p)
        note(sums)
    raise IndexError("list index out of range")


def halved(comm, outgoing, incoming, right, left):
    return sendrecv(comm, outgoing.astype(np.float32), incoming.astype(np.float32), right, left)


mpi_ring("mpi_cast", halved, "lossy", "float")


@program("mpi4py", "whole")
def mpi_padded(send, recv, comm, note):
    rank, p, n = comm.Get_rank(), comm.Get_size(), len(send)
    note.start(rank, [send])
    work = np.pad(send, (0, -n % p)).reshape(p, -1)
    scratch = np.empty_like(work[0])
    for out, into, adding in ring_steps(rank, p):
        sendrecv(comm, work[out], scratch, (rank + 1) % p, (rank - 1) % p)
        work[into] = work[into] + scratch if adding else scratch
        note([work.ravel()[:n]])
    recv[:] = work.ravel()[:n]


@program("mpi4py", "whole")
def mpi_one_variable(send, recv, comm, note):
    rank, p = comm.Get_rank(), comm.Get_size()
    note.start(rank, [send])
    inputs, outputs = np.array_split(send, p), np.array_split(recv, p)
    seen = dict(enumerate(x.tolist() for x in inputs))
    carry = inputs[rank]
    for _, into, adding in ring_steps(rank, p):
        carry = lowercase(comm, carry, None, (rank + 1) % p, (rank - 1) % p)
        if adding:
            carry = carry + inputs[into]
        outputs[into][:] = carry
        seen[into] = carry.tolist()
        note(seen)


@program("mpi4py", "whole")
def mpi_dict(send, recv, comm, note):
    rank, p = comm.Get_rank(), comm.Get_size()
    note.start(rank, [send])
    sums = dict(enumerate(np.array_split(send.copy(), p)))
    for out, into, adding in ring_steps(rank, p):
        came = lowercase(comm, sums[out], None, (rank + 1) % p, (rank - 1) % p)
        sums[into] = sums[into] + came if adding else came
        note(sums)
    return np.concatenate([sums[i] for i in range(p)])


@program("mpi4py")
def mpi_forgets_to_copy(send, recv, comm, note):
    rank, p = comm.Get_rank(), comm.Get_size()
    note.start(rank, [send])
    parts = np.array_split(recv, p)
    note.also(parts)
    for out, into, adding in ring_steps(rank, p):
        came = lowercase(comm, parts[out], None, (rank + 1) % p, (rank - 1) % p)
        parts[into][:] = parts[into] + came if adding else came
        note(parts)


@program("mpi4py")
def mpi_remainder_lost(send, recv, comm, note):
    rank, p = comm.Get_rank(), comm.Get_size()
    note.start(rank, [send])
    recv[:] = send
    parts = rounded_down(recv, p)
    for out, into, adding in ring_steps(rank, p):
        came = lowercase(comm, parts[out], None, (rank + 1) % p, (rank - 1) % p)
        parts[into][:] = parts[into] + came if adding else came
        note([recv])


flat_ring("always_pads", np.split, pad=lambda n, p: p - n % p)
