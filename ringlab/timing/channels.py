"""Several rings at once, one per network interface: what NCCL calls channels. A formula, and a run that checks it.

Ring c enters every host at local rank c and leaves it at local rank c - 1, so each ring crosses between hosts on links
of its own. With two hosts of three ranks and two channels:

    channel 0    0 > 1 > 2 >> 3 > 4 > 5 >> 0
    channel 1    1 > 2 > 0 >> 4 > 5 > 3 >> 1
"""

from collections.abc import Callable
from functools import partial
from typing import Any

import numpy as np

from ..runs.simulate import simulate
from ..wires.network import Network
from .hosts import scaled


def multi_ring_allreduce(
    chunks: Any, rank: int, send: Callable[[Any, int], None], recv: Callable[[int], Any], per_host: int, channels: int
) -> Any:
    """All-reduce over `channels` rings, each of which carries its own slice of every chunk."""
    p = len(chunks)
    rings = [[r - r % per_host + (r + c) % per_host for r in range(p)] for c in range(channels)]
    places = [ring.index(rank) for ring in rings]

    def piece(index: int, channel: int) -> Any:
        chunk = chunks[index % p]
        return chunk[len(chunk) * channel // channels : len(chunk) * (channel + 1) // channels]

    for k in range(2 * (p - 1)):
        for c, place in enumerate(places):
            send(piece(place - k, c), rings[c][(place + 1) % p])
        for c, place in enumerate(places):
            own, received = piece(place - k - 1, c), recv(rings[c][place - 1])
            own[:] = own + received if k < p - 1 else received
    return chunks


def seconds(ranks: int, nbytes: Any, network: Network, channels: int) -> Any:
    """2(P-1) rounds, each as long as the busiest link needs for its pieces of S/(CP) bytes.

    A link between hosts carries one ring. A link within a host carries every ring that does not leave the host there.
    """
    per_host, alpha, beta = network.groups or (ranks, 0, 0)
    piece = nbytes / (channels * ranks)
    inside = network.alpha + network.beta * piece
    if ranks == per_host:
        return 2 * (ranks - 1) * channels * inside
    return 2 * (ranks - 1) * max(alpha + beta * piece, min(channels, per_host - 1) * inside)


def simulated(ranks: int, nbytes: Any, network: Network, channels: int) -> Any:
    """The time of a run on the virtual wire, in which a small buffer stands for `nbytes`."""
    per_host = network.groups[0] if network.groups else ranks
    buffers = [np.ones(ranks * channels) for _ in range(ranks)]
    links = scaled(network.but(ports="per-neighbour"), 1, nbytes / buffers[0].nbytes)
    _, wire = simulate(partial(multi_ring_allreduce, per_host=per_host, channels=channels), buffers, "sum", links)
    return max(wire.now)
