"""Estimate the links of a `Cluster` from measured all-reduce times.

Runs on one host determine the link inside a host; runs on several determine the network. The fit minimizes a robust
loss on log(model / measured), plus a penalty for leaving NCCL's own estimates, which decides whatever the data do not.
"""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import lru_cache
from typing import NamedTuple

import numpy as np
from numpy.typing import ArrayLike

from .cluster import LAUNCH_OVERHEAD, NETWORK_LATENCY, NVLINK_LATENCY, PROTOCOLS, Array, Cluster, Link, fastest

OUTLIER = 1.0  # log ratio beyond which a point counts for less and less
PRIOR_WEIGHT = 0.02
LARGE = 64 * 2**20  # bytes from which a sweep shows the bandwidth
POPULATION, GENERATIONS = 64, 160
MAX_POINTS = 64  # sizes of one sweep that enter the search


class Sweep(NamedTuple):
    """The times of one communicator, by increasing size."""

    ranks: int
    per_host: int
    nbytes: tuple[int, ...]
    seconds: tuple[float, ...]

    @property
    def hosts(self) -> int:
        """The number of hosts."""
        return -(-self.ranks // self.per_host)

    @property
    def peak_busbw(self) -> float:
        """The highest bus bandwidth measured, in bytes per second."""
        return 2 * (self.ranks - 1) / self.ranks * float(np.divide(self.nbytes, self.seconds).max())

    def thinned(self, most: int) -> "Sweep":
        """At most this many of the points, spread evenly over the logarithm of the size."""
        if len(self.nbytes) <= most:
            return self
        keep = np.unique(np.searchsorted(self.nbytes[:-1], np.geomspace(self.nbytes[0], self.nbytes[-1], most)))
        return self._replace(nbytes=tuple(self.nbytes[i] for i in keep), seconds=tuple(self.seconds[i] for i in keep))


@lru_cache(maxsize=32)
def calibrate(cluster: Cluster, sweeps: tuple[Sweep, ...]) -> Cluster:
    """Replace the links of `cluster` that the sweeps have measured."""
    if local := [sweep for sweep in sweeps if sweep.hosts == 1]:
        cluster = _fit_link(cluster, local)
    if remote := [sweep for sweep in sweeps if sweep.hosts > 1]:
        # Whatever crossed the network also crossed the hosts, so an assumed link there must not be the bottleneck.
        speedup = max(1.0, (1 if local else 1.5) * max(one.peak_busbw for one in remote) * cluster.inside.beta[-1])
        inside = replace(cluster.inside, beta=tuple(beta / speedup for beta in cluster.inside.beta))
        cluster = _fit_link(replace(cluster, inside=inside), remote)
    return cluster


def late_switches(cluster: Cluster, sweep: Sweep) -> tuple[int, ...]:
    """For LL and LL128, the size up to which the run seems to have kept it although the next was faster, or 0.

    NCCL chooses from built-in estimates. Where a protocol is slower than it expects, times climb and then drop.
    """
    times = replace(cluster, per_host=sweep.per_host).candidates(sweep.ranks, sweep.nbytes)

    def loss(*switches: int) -> Array:
        return _loss(fastest(restricted(times, sweep.nbytes, switches)) / np.array(sweep.seconds))

    found: list[int] = []
    for _ in PROTOCOLS[1:]:
        gain = np.cumsum(loss(*found) - loss(*found, sweep.nbytes[-1]))
        found.append(sweep.nbytes[int(gain.argmax())] if gain.max() > _loss(np.array(1.3)) else 0)
    return tuple(found)


def restricted(times: dict[str, Array], nbytes: ArrayLike, switches: Sequence[int]) -> dict[str, Array]:
    """Rule out each protocol, by an infinite time, at the sizes before the switch to it."""
    size = np.asarray(nbytes, float)
    return {
        name: np.where(size > max(switches[: PROTOCOLS.index(name.split()[1])], default=-1), time, np.inf)
        for name, time in times.items()
    }


def _fit_link(cluster: Cluster, sweeps: Sequence[Sweep]) -> Cluster:
    remote = sweeps[0].hosts > 1
    peak = max(one.peak_busbw / (replace(cluster, per_host=one.per_host).channels if remote else 1) for one in sweeps)
    saturated = max(one.nbytes[-1] for one in sweeps) >= LARGE
    two_hosts = any(one.hosts == 2 for one in sweeps)  # their busbw can be twice the bandwidth of the NICs
    priors = [  # (typical value, standard deviation of its logarithm)
        (LAUNCH_OVERHEAD, 0.25 if remote else 1.5),
        (NETWORK_LATENCY[0], 1.5) if remote else (NVLINK_LATENCY[0], 0.5),
        (1.0, 0.5),  # extra latency of LL128 over LL, relative
        (1.0, 0.5),  # extra latency of Simple over LL128, relative
        (1 / peak, 1.5 if not saturated else 0.7 if two_hosts else 0.15),
        (2.0, 1.5),  # LL takes 2 + this times as long per byte as Simple
        (0.2, 1.0),  # LL128 takes 128/120 + this times as long
        (1.9, 0.3),  # the ring factor; NCCL's estimate for Simple is 1.4 to 1.9
    ]
    centre, spread = np.log([value for value, _ in priors]), np.array([deviation for _, deviation in priors])

    def with_link(values: Sequence[float] | Array) -> Cluster:
        overhead, alpha, slower, slowest, beta, ll, ll128, ring_factor = values
        alphas = (alpha, alpha * (1 + slower), alpha * (1 + slower) * (1 + slowest))
        link = Link(alphas, (beta * (2 + ll), beta * (128 / 120 + ll128), beta), overhead, ring_factor if remote else 1)
        return replace(cluster, network=link) if remote else replace(cluster, inside=link)

    sweeps = [sweep.thinned(MAX_POINTS) for sweep in sweeps]

    def objective(population: Array) -> Array:
        trial = with_link(np.exp(centre + spread * population).T[..., None])
        total: Array = PRIOR_WEIGHT * (population**2).sum(axis=1)
        for ranks, per_host, sizes, measured in sweeps:
            total += _loss(replace(trial, per_host=per_host).seconds(ranks, sizes) / measured).sum(axis=1)
        return total

    return with_link(np.exp(centre + spread * _minimize(objective, len(priors))).tolist())


def _loss(ratio: Array) -> Array:
    """The Cauchy loss of log(ratio)."""
    return np.log1p((np.log(ratio) / OUTLIER) ** 2)


def _minimize(objective: Callable[[Array], Array], dimensions: int) -> Array:
    """Seeded differential evolution. The minimum over six curves has kinks and local optima that trap a descent."""
    rng = np.random.RandomState(0)  # this generator's stream is the same in every NumPy release
    population = 1.5 * rng.standard_normal((POPULATION, dimensions))
    scores = objective(population)
    for _ in range(GENERATIONS):
        leaders = population[np.argsort(scores, kind="stable")[rng.randint(POPULATION // 5, size=POPULATION)]]
        first, second = population[rng.randint(POPULATION, size=(2, POPULATION))]
        step = 0.6 * (leaders - population + first - second) * (rng.random_sample(population.shape) < 0.9)
        trials = np.clip(population + step, -20, 20)
        trial_scores = objective(trials)
        better = trial_scores < scores
        population[better], scores[better] = trials[better], trial_scores[better]
    best: Array = population[scores.argmin()]
    return best
