"""The time of an all-reduce as NCCL runs it: parallel rings or pipelined trees, with one of three protocols.

With P ranks on H hosts of G each, C channels (one per NIC) and S bytes, every protocol has a latency term L and a
bandwidth term W for each algorithm:

    ring   L = k (2(P-H) alpha_in + 2(H-1) alpha_net)       W = 2(P-1)/P S max(beta_in, beta_net/C)
           T = t0 + L + W
    tree   L = 2(G-1) alpha_in + 2 log2(H) alpha_net        W = 2 S max(beta_in, beta_net/C)
           T = t0 + L + (H/2)^0.1 (W + 2 sqrt(L W))

LL never exceeds the bandwidth that NCCL allows it. The prediction is the smallest of the six.
Lesson 15 derives the main terms, and `docs/cost-model.md` gives the errors.
"""

import math
from dataclasses import dataclass
from typing import Any

import numpy as np
from numpy.typing import ArrayLike, NDArray

from ..utils import validate
from ..utils.parse_units import read_size
from ..verdicts import BadInput

Array = NDArray[np.float64]

PROTOCOLS = ("LL", "LL128", "Simple")
PAYLOAD = (4 / 8, 120 / 128, 1.0)  # the share of each protocol's bytes that is data rather than flags
# Seconds per hop for each protocol, and per call, as in NCCL 2.23's src/graph/tuning.cc.
NVLINK_LATENCY = (0.6e-6, 1.9e-6, 3.4e-6)
NETWORK_LATENCY = (5e-6, 8.5e-6, 14e-6)
LAUNCH_OVERHEAD = 6.8e-6
# The highest bus bandwidth that the same file (`llMaxBws`) allows LL on one host, on two and on more.
LL_MAX_BANDWIDTH = (141e9, 39e9, 20.4e9)
# Empirical: large trees move data more slowly than their depth explains, but by how much differs between clusters.
CONTENTION = 0.1


@dataclass(frozen=True)
class Link:
    """One kind of link. Each number may also be an array, which evaluates many candidate links at once.

    Attributes
    ----------
    alpha, beta
        Seconds per hop and seconds per byte of payload, for LL, LL128 and Simple.
    overhead
        Seconds to launch a collective whose slowest link is of this kind (t0).
    ring_factor
        How many times longer a hop takes in a ring than in a tree (k).
    """

    alpha: tuple[Any, ...]
    beta: tuple[Any, ...]
    overhead: Any = LAUNCH_OVERHEAD
    ring_factor: Any = 1.0

    @classmethod
    def nominal(cls, alpha: float, beta: float, latencies: tuple[float, ...]) -> "Link":
        """A link from its data sheet. No hop is faster than NCCL's own estimates, `latencies`."""
        return cls(tuple(max(alpha, least) for least in latencies), tuple(beta / share for share in PAYLOAD))


@dataclass(frozen=True)
class Cluster:
    """Identical hosts joined by a network.

    Attributes
    ----------
    inside
        The link of one GPU to the others in its host.
    network
        The link of one NIC.
    per_host
        GPUs per host.
    nics
        NICs per host. None means one per GPU.
    """

    inside: Link
    network: Link
    per_host: int = 8
    nics: int | None = None

    @property
    def channels(self) -> int:
        """The number of rings or trees that cross the network in parallel."""
        return min(self.per_host, self.nics or self.per_host)

    def candidates(self, ranks: int, nbytes: ArrayLike) -> dict[str, Array]:
        """Seconds for each algorithm and protocol, under names such as "tree LL". A single host runs only rings."""
        ranks, size = validate.whole("ranks", ranks, 1, validate.MOST_RANKS), _sizes(nbytes)
        hosts, local = -(-ranks // self.per_host), min(ranks, self.per_host)
        outer = self.network if hosts > 1 else self.inside
        times = {}
        for i, protocol in enumerate(PROTOCOLS):
            alpha_in, alpha_net = self.inside.alpha[i], self.network.alpha[i]
            beta_in = self.inside.beta[i] if local > 1 else 0.0
            beta_net = self.network.beta[i] / self.channels if hosts > 1 else 0.0
            if protocol == "LL":
                beta_in = np.maximum(beta_in, 1 / LL_MAX_BANDWIDTH[min(hosts, 3) - 1])

            latency = outer.ring_factor * 2 * ((ranks - hosts) * alpha_in + (hosts - 1) * alpha_net)
            transfer = 2 * (ranks - 1) / ranks * size * np.maximum(beta_in, beta_net)
            times[f"ring {protocol}"] = outer.overhead * (ranks > 1) + latency + transfer
            if hosts > 1:
                latency = 2 * ((local - 1) * alpha_in + math.log2(hosts) * alpha_net)
                # Two hosts exchange the buffer once in each direction; in a larger tree a host sends it twice.
                transfer = size * np.maximum(2 * beta_in, min(2, hosts - 1) * beta_net)
                pipelined = transfer + 2 * np.sqrt(latency * transfer)
                times[f"tree {protocol}"] = outer.overhead + latency + (hosts / 2) ** CONTENTION * pipelined
        return times

    def seconds(self, ranks: int, nbytes: ArrayLike) -> Array:
        """The time of the fastest algorithm and protocol, for one size or an array of sizes."""
        return fastest(self.candidates(ranks, nbytes))


def fastest(times: dict[str, Array], only: str | None = None) -> Array:
    """The smallest of `Cluster.candidates`, optionally for one algorithm or protocol."""
    best: Array = np.min([time for name, time in times.items() if only is None or only in name.split()], axis=0)
    return best


def _size(value: Any) -> Any:
    try:
        return float(value)
    except ValueError:
        return read_size(value)


def _sizes(nbytes: ArrayLike) -> Array:
    try:
        if np.asarray(nbytes).dtype.kind in "UO":
            nbytes = np.frompyfunc(_size, 1, 1)(np.asarray(nbytes, dtype=object))
        size = np.asarray(nbytes, dtype=float)
        if np.all((size >= 0) & (size <= validate.LARGEST)):
            return size
    except BadInput:
        raise
    except (TypeError, ValueError, OverflowError):
        pass
    raise BadInput(f"nbytes={validate.shown(nbytes)} is not a message size", "give bytes, as a number or an array")
