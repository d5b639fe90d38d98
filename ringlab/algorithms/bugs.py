"""All-reduces with known bugs, to run, watch and diagnose. Like the algorithms, this file imports nothing."""


def mixed_numbering(chunks, rank, send, recv):
    """A ring whose replicas agree but are wrong: the reduce-scatter counts its steps from 0, the all-gather from 1.

    The all-gather starts from chunk r, but the reduce-scatter has completed chunk r + 1, so every rank distributes its
    own unreduced chunk. All ranks end with the same numbers, and no gradient has been averaged.
    """
    p = len(chunks)
    for k in range(p - 1):
        send(chunks[(rank - k) % p], (rank + 1) % p)
        chunks[(rank - k - 1) % p] += recv((rank - 1) % p)
    for k in range(1, p):
        send(chunks[(rank - k + 1) % p], (rank + 1) % p)
        chunks[(rank - k) % p] = recv((rank - 1) % p)
    return chunks
