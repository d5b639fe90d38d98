"""One peer a round, each time twice as far away: gossip that is exact after log2 p rounds when p is a power of two.

This file imports nothing. With 8 ranks, round k sends to the rank 2^k further on and averages with what comes

    round 0   each holds the mean of 2: its own, and that of the rank before
    round 1   of 4
    round 2   of 8: all of them

(Ying and others, Exponential graph is provably efficient for decentralized deep training, 2021.) For other numbers of
ranks it goes round five times: every time the distance to the mean shrinks to a quarter or less.

It is recursive doubling with every message one way. Each round costs a whole buffer, so all of them cost log2(p) * S
bytes where the ring costs 2(p - 1)/p * S; but a round needs one partner and not the whole ring.
"""


def exponential_gossip(chunks, rank, send, recv):
    """Gossip on the one-peer exponential graph. Return the mean, which is approximate unless p is a power of two."""
    p = len(chunks)
    distances = [2**k for k in range((p - 1).bit_length())]
    for distance in distances * (1 if p & (p - 1) == 0 else 5):
        send(chunks[:], (rank + distance) % p)
        parcel = recv((rank - distance) % p)
        for i in range(p):
            chunks[i] = (chunks[i] + parcel[i]) / 2
    return chunks


exponential_gossip.lends = False  # it averages into what others may still read
exponential_gossip.postcondition = "mean"
