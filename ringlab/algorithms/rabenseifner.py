"""Rabenseifner's all-reduce in the order that MPICH uses: the largest messages go to the nearest ranks.

This file imports nothing. With 8 ranks, the reduce-scatter halves the message and doubles the distance in each round:

    round 0   0<>1   2<>3   4<>5   6<>7    4 chunks each way; the lower rank keeps the lower half
    round 1   0<>2   1<>3   4<>6   5<>7    2 chunks
    round 2   0<>4   1<>5   2<>6   3<>7    1 chunk

Rank r then owns the chunk whose index is r with its bits reversed, and the all-gather retraces the rounds backwards.
On equal links this costs the same as `halving`, which starts with the farthest rank. When neighbouring ranks share a
host, most of the bytes stay inside it.

If p is not a power of two, the first ranks pair up, and the even rank of each pair is represented by the odd one.
"""


def rabenseifner_allreduce(chunks, rank, send, recv):
    """Rabenseifner's all-reduce, as in MPICH: recursive halving and doubling, the nearest partner first."""
    p = len(chunks)
    pairs = p - (1 << (p.bit_length() - 1))
    active = [r for r in range(p) if r % 2 or r >= 2 * pairs]  # a power of two of them

    def add_from(peer, part):
        message = recv(peer)
        for i in range(part.start, part.stop):
            chunks[i] += message[i - part.start]

    def copy_from(peer, part):
        message = recv(peer)
        for i in range(part.start, part.stop):
            chunks[i] = message[i - part.start]

    if rank not in active:
        send(chunks[:], rank + 1)
        copy_from(rank + 1, slice(0, p))
        return chunks
    if rank < 2 * pairs:
        add_from(rank - 1, slice(0, p))

    kept, rounds = slice(0, p), []
    for bit in range(p.bit_length() - 1):
        peer = active[active.index(rank) ^ (1 << bit)]
        middle = (kept.start + kept.stop + 1) // 2
        lower, upper = slice(kept.start, middle), slice(middle, kept.stop)
        kept, given = (lower, upper) if rank < peer else (upper, lower)
        send(chunks[given], peer)
        add_from(peer, kept)
        rounds.append((peer, kept, given))
    for peer, kept, given in reversed(rounds):
        send(chunks[kept], peer)
        copy_from(peer, given)

    if rank < 2 * pairs:
        send(chunks[:], rank - 1)
    return chunks


# Lending is safe: a half that was sent is not written until the partner that read it returns it complete.
rabenseifner_allreduce.lends = True
