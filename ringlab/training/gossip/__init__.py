"""Gossip: decentralized averaging on any graph.

graphs.py    who can talk with whom, and how fast a graph mixes
plans.py     who talks with whom in which round
pairs.py     what happens to messages: lost ones, and sums that make up for them
rounds.py    `rl.gossip.run`: round after round on virtual or real ranks
"""

from .graphs import complete, exponential, graph_of, random, ring, rounds_to, spectral_gap, torus
from .rounds import run, wave

__all__ = [
    "complete",
    "exponential",
    "graph_of",
    "random",
    "ring",
    "rounds_to",
    "run",
    "spectral_gap",
    "torus",
    "wave",
]
