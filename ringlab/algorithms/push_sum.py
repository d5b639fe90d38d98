"""Push-sum: each rank hands half of what it has to somebody and expects nothing back (Kempe, Dobra and Gehrke 2003).

This file imports nothing. `plan` says who calls whom, one round after the other: `calls[rank]`, or the rank itself when
it is silent. A rank that is called often ends up with more than its share, so every rank keeps a weight as well. It
begins as 1 and is halved, sent and added exactly as the numbers are; numbers divided by weight are the estimate.
With 3 ranks that begin with 0, 6 and 12, and all call rank 0, which calls rank 1

    numbers   0 + 3 + 6 = 9     3 + 0 = 3     6
    weights   1/2 + 1/2 + 1/2   1/2 + 1/2     1/2
    estimate  9 / 1.5 = 6       3 / 1 = 3     6 / 0.5 = 12

No number and no weight is ever made or lost, so all estimates come to the sum of the numbers over the sum of the
weights: the mean. A message that gets lost takes both with it, and ranks then agree on another value.

Without a plan rank r calls r + 1, r + 2, r + 4, ... in turn.
"""


def push(chunks, rank, send, recv, plan):
    """Return `chunks` after the rounds of `plan`, in which a rank sends half of each and adds what it receives."""
    for calls in plan:
        if calls[rank] != rank:
            for i in range(len(chunks)):
                chunks[i] = chunks[i] / 2
            send(chunks[:], calls[rank])
        for src in [src for src, called in enumerate(calls) if called == rank != src]:
            parcel = recv(src)
            if parcel is not None:  # None: it got lost on the way
                for i in range(len(chunks)):
                    chunks[i] = chunks[i] + parcel[i]
    return chunks


def push_sum(chunks, rank, send, recv, plan=None):
    """Gossip by push-sum, with one-way messages. Return approximately the mean, on every rank."""
    p = len(chunks)
    if plan is None:
        distances = [2**k for k in range((p - 1).bit_length())]
        plan = [[(r + distance) % p for r in range(p)] for distance in distances] * (1 if p & (p - 1) == 0 else 5)
    *numbers, weight = push([*chunks, 1.0], rank, send, recv, plan)
    for i in range(p):
        chunks[i] = numbers[i] / weight
    return chunks


push.lends = push_sum.lends = False  # a rank adds into what its receiver may still read
push.postcondition = push_sum.postcondition = "mean"
