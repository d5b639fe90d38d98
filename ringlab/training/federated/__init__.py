"""Federated learning, with sites that are behind a NAT, are slow, or drop out.

    reaching.py    who can talk with whom, and which algorithms can run at all there
    rounds.py      sites of real processes around a hub; one of them may be killed in the middle of a round

What the routes cost, on one scale with rings and gossip, is in `ringlab.training.routes`.
"""

from .reaching import reach, sites, who_can_run
from .rounds import train

__all__ = ["reach", "sites", "train", "who_can_run"]
