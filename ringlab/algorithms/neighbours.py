"""Gossip with all neighbours: in every round each rank takes a weighted average of its own numbers and theirs.

This file imports nothing. `plan` says who talks with whom, one round after the other: `graph[rank]` are the neighbours
of a rank. The weight of a neighbour is 1 / (1 + the larger of both numbers of neighbours), after Metropolis; in a ring
everybody has two, so it is a third for each and a third for oneself. With 4 ranks in a ring that begin with 0, 4, 8, 12

    round 0   (12 + 0 + 4) / 3 = 5.33   (0 + 4 + 8) / 3 = 4   8   6.67
    round 1   (6.67 + 5.33 + 4) / 3 = 5.33   5.78   6.22   6.67

Two neighbours give each other the same weight, so what one gains the other loses, and the mean stays. How fast ranks
agree is a matter of the graph alone: in a ring of many ranks, p, the distance shrinks by about 13.16 / p^2 a round.

Without a plan the ranks stand in a ring.
"""


def neighbour_gossip(chunks, rank, send, recv, plan=None):
    """Gossip by weighted averaging with all neighbours. Return approximately the mean, on every rank."""
    if plan is None:
        p = len(chunks)
        plan = [[[(r + way) % p for way in (1, -1)[: p - 1]] for r in range(p)]] * (p * p)
    for graph in plan:
        peers = graph[rank]
        for peer in peers:
            send(chunks[:], peer)
        change = [0 * chunk for chunk in chunks]
        for peer in peers:
            weight = 1 / (1 + max(len(peers), len(graph[peer])))
            parcel = recv(peer)
            if parcel is not None:  # None: it got lost on the way
                for i in range(len(chunks)):
                    change[i] = change[i] + weight * (parcel[i] - chunks[i])
        for i in range(len(chunks)):
            chunks[i] = chunks[i] + change[i]
    return chunks


neighbour_gossip.lends = False  # it averages into what others may still read
neighbour_gossip.postcondition = "mean"
