"""Compress once, and hand it round: an all-reduce in which nothing is ever compressed again.

Every rank compresses its whole buffer, and the messages go round as they are, in p - 1 rounds. In the end every rank
has all of them, its own too, and adds up what they say in the order of the ranks: equal replicas, whatever was lost.
Each rank sends p - 1 messages. For k of n elements, at 4 bytes a place and 4 a value, that is 8k(p - 1) bytes where a
ring sends 8n(p - 1)/p: less as long as k/n < 1/p.
"""

from dataclasses import dataclass

import numpy as np

from ..utils import validate
from ..verdicts import BadInput
from .compressor import Compressor


@dataclass(frozen=True)
class Gathered:
    """An all-reduce `f(chunks, rank, send, recv)` that compresses by `method`; without one it hands chunks round."""

    method: Compressor | None

    @property
    def __name__(self):
        return f"gathered {type(self.method).__name__}"

    @property
    def marked(self):
        """The same without compression: it makes the same calls, and marks can be read in what it sends."""
        return Gathered(None)

    def check(self, buffers, op, cast, pieces):
        """BadInput for a run that cannot be compressed: here each buffer is one piece."""
        self.method.check(buffers, op, cast, 1)

    def __call__(self, chunks, rank, send, recv):
        p, parts = len(chunks), [np.array(chunks[i]) for i in range(len(chunks))]
        if self.method is None:
            messages = hand_round(parts, rank, p, send, recv)
            sums = [sum(same[1:], same[0]) for same in zip(*messages, strict=True)]
        else:
            mine = self.method.compress(np.concatenate(parts), rank)
            said = [self.method.decompress(message) for message in hand_round(mine, rank, p, send, recv)]
            sums = np.split(sum(said[1:], said[0]), np.cumsum([part.size for part in parts])[:-1])
        for i in range(p):
            chunks[i] = sums[i]
        return chunks


def hand_round(mine, rank, p, send, recv):
    """The messages of all ranks, in their order: each goes on as it came, p - 1 times."""
    messages = [mine] * p
    for k in range(p - 1):
        send(messages[(rank - k) % p], (rank + 1) % p)
        messages[(rank - k - 1) % p] = recv((rank - 1) % p)
    return messages


def gathered(method):
    """Return an all-reduce for `rl.run` that compresses each gradient once with `method` and all-gathers them."""
    if not isinstance(method, Compressor):
        raise BadInput(f"{validate.shown(method)} is not a compressor", "give one, as in gathered(top_k(0.01))")
    return Gathered(method)
