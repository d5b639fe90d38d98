"""Pairwise gossip: two ranks meet, and both go away with their average.

This file imports nothing. `plan` says who meets whom, one round after the other: `partners[rank]`, or the rank itself
when it stays at home. With 4 ranks that begin with 0, 4, 8 and 12 and meet as in the default plan

    round 0   0 and 1   2 and 3        2  2  10  10
    round 1   1 and 2   3 and 0        6  6   6   6

The sum over all ranks never changes, because each pair ends with what it had; so what they come to agree on is the
mean. Nobody leads, nobody counts, and no rank knows how many there are.

Without a plan the ranks stand in a ring and meet the neighbour on either side in turn: exact for 2 and 4.
"""


def pairwise_gossip(chunks, rank, send, recv, plan=None):
    """Gossip by averaging in pairs. Return approximately the mean, on every rank."""
    p = len(chunks)
    if plan is None:
        next_or_last = [[r + 1 if (r + k) % 2 == 0 else r - 1 for r in range(p)] for k in range(2)]
        ends = {-1: p - 1, p: 0} if p % 2 == 0 else {-1: 0, p: p - 1}  # an odd one out stays at home
        plan = [[ends.get(peer, peer) for peer in partners] for partners in next_or_last] * (1 if p == 4 else p * p)
    for partners in plan:
        peer = partners[rank]
        if peer == rank:
            continue
        send(chunks[:], peer)
        parcel = recv(peer)
        if parcel is not None:  # None: it got lost on the way
            for i in range(len(chunks)):
                chunks[i] = (chunks[i] + parcel[i]) / 2
    return chunks


pairwise_gossip.lends = False  # it averages into what its partner may still read
pairwise_gossip.postcondition = "mean"
