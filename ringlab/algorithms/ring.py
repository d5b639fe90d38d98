"""Ring all-reduce: reduce-scatter, then all-gather.

This file imports nothing. It does not know whether `send` is a socket, shared memory, MPI or a virtual clock,
nor whether a chunk holds gradients or marks that say whose gradient it holds.

With 4 ranks, reduce-scatter moves (chunk: from > to; the receiver adds)

    step 0   0: 0>1   1: 1>2   2: 2>3   3: 3>0
    step 1   3: 0>1   0: 1>2   1: 2>3   2: 3>0
    step 2   2: 0>1   3: 1>2   0: 2>3   1: 3>0

and leaves rank r with the complete chunk (r + 1) % 4. All-gather goes on in the same way (the receiver replaces)

    step 0   1: 0>1   2: 1>2   3: 2>3   0: 3>0
    step 1   0: 0>1   1: 1>2   2: 2>3   3: 3>0
    step 2   3: 0>1   0: 1>2   1: 2>3   2: 3>0

so every rank sends on what it has just received: p - 1 rounds add, p - 1 rounds copy. Each rank sends 2(p - 1)
messages and, when p divides the buffer of S bytes, 2(p - 1)/p * S bytes: no all-reduce built from messages
between ranks can do with fewer (Patarasuk and Yuan 2009).

`shift` turns the chunk numbers: after a reduce-scatter rank r owns chunk (r + 1 - shift) % p. The default 0 counts
steps from 0; shift=1 gives the ownership that MPI and NCCL promise, chunk r on rank r. An all-gather must be given
the shift of the reduce-scatter before it: mixing two numberings leaves equal, wrong replicas
(`ringlab.algorithms.bugs.mixed_numbering`).
"""


def reduce_scatter(chunks, rank, send, recv, shift=0):
    """Return the chunks with chunk (r + 1 - shift) % p fully summed on rank r. The others hold partial sums."""
    p = len(chunks)
    for k in range(p - 1):
        send(chunks[(rank - k - shift) % p], (rank + 1) % p)
        chunks[(rank - k - 1 - shift) % p] += recv((rank - 1) % p)
    return chunks


def all_gather(chunks, rank, send, recv, shift=0):
    """Return all chunks complete, given that rank r starts with the complete chunk (r + 1 - shift) % p."""
    p = len(chunks)
    for k in range(p - 1):
        send(chunks[(rank - k + 1 - shift) % p], (rank + 1) % p)
        chunks[(rank - k - shift) % p] = recv((rank - 1) % p)  # replace, not add: it is complete already
    return chunks


def ring_allreduce(chunks, rank, send, recv):
    """Ring all-reduce: p - 1 rounds of reduce-scatter add the chunks, then p - 1 rounds of all-gather copy the sums.

    Pass it to `rl.run`, which calls it on each of the p ranks: `rl.run(rl.ring_allreduce, [[1, 2], [10, 20]])`.

    Parameters
    ----------
    chunks
        This rank's buffer, cut into p arrays. It is summed in place and returned.
    rank
        This rank's number, from 0 to p - 1.
    send, recv
        `send(x, dst)` sends to rank `dst`, and `recv(src)` returns the next message from rank `src`.
    """
    reduce_scatter(chunks, rank, send, recv)
    all_gather(chunks, rank, send, recv)
    return chunks


# Lending a chunk instead of copying it is safe here: what a rank sends in one round it next writes when the
# chunk comes back round, and that is after its receiver has read it and passed the sum on.
reduce_scatter.lends = all_gather.lends = ring_allreduce.lends = True
# Every rank does the same, whatever its number, and only ever sends to the next and receives from the one before.
reduce_scatter.in_step = all_gather.in_step = ring_allreduce.in_step = True
reduce_scatter.postcondition, all_gather.postcondition = "reduce_scatter", "all_gather"
