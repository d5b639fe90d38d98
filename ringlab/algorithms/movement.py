"""Collectives that only move data: broadcast, gather, scatter and all-to-all.

`parts` is a list with one slot per rank, and a slot may hold any message.
"""

from collections.abc import Callable

Send = Callable[[object, int], None]
Recv = Callable[[int], object]


def binomial_broadcast(parts: list[object], rank: int, send: Send, recv: Recv, root: int = 0) -> list[object]:
    """Copy the root's `parts[root]` to every rank in ceil(log2 p) rounds, along the tree of `tree.broadcast`."""
    p = len(parts)
    place = (rank - root) % p
    step = place & -place if place else 1 << (p - 1).bit_length()  # the distance to this rank's parent
    if place:
        parts[root] = recv((rank - step) % p)
    while step := step // 2:
        if place + step < p:
            send(parts[root], (rank + step) % p)
    return parts


def gather(parts: list[object], rank: int, send: Send, recv: Recv, root: int = 0) -> list[object]:
    """Copy `parts[r]` from every rank r to the root."""
    if rank != root:
        send(parts[rank], root)
        return parts
    for peer in range(len(parts)):
        if peer != root:
            parts[peer] = recv(peer)
    return parts


def scatter(parts: list[object], rank: int, send: Send, recv: Recv, root: int = 0) -> list[object]:
    """Copy the root's `parts[r]` to every rank r."""
    if rank != root:
        parts[rank] = recv(root)
        return parts
    for peer in range(len(parts)):
        if peer != root:
            send(parts[peer], peer)
    return parts


def all_to_all(parts: list[object], rank: int, send: Send, recv: Recv) -> list[object]:
    """Send `parts[r]` to every rank r in p - 1 rounds, and return the list of what each rank sent here."""
    p = len(parts)
    received = list(parts)
    for k in range(1, p):
        send(parts[(rank + k) % p], (rank + k) % p)
        received[(rank - k) % p] = recv((rank - k) % p)
    return received
