"""The links that a plan runs on, from data sheets or from logs, and how far its predictions can be trusted."""

import os
from collections.abc import Iterator, Sequence
from dataclasses import replace

import numpy as np

from ...timing.calibration import Sweep
from ...timing.cluster import NETWORK_LATENCY, NVLINK_LATENCY, Cluster, Link, fastest
from ...timing.cluster_fit import ClusterFit, LogSource, load_logs, message_size
from ...timing.logs.identify import PASS_RANKS
from ...timing.logs.repeats import TOLERANCE
from ...timing.nccl import Log
from ...utils import validate
from ...utils.format_units import RATES, in_unit, time_text
from ...verdicts import BadInput
from ...wires.network import PRESETS, Network, need
from ..scaling import alike

LinkSource = Network | ClusterFit | LogSource | Sequence[LogSource]

# Factors between the estimate and nine in ten real times; docs/cost-model.md has the evidence.
MEASURED, EXTRAPOLATED, UNVALIDATED = 1.25, 2.3, 3.0
NOMINAL_LOW, NOMINAL_LARGE, NOMINAL_SMALL = 0.9, 2.3, 6.0  # from data sheets, for messages from `LARGE` up and below
LARGE = 32 * 2**20
MAX_TRUSTED_GROWTH, MIN_TRUSTED_HOSTS = 70, 8


class Interconnect:
    """The links within and between hosts. Logs, if given, override the nominal links that they have measured."""

    def __init__(
        self,
        network: LinkSource,
        inside: LinkSource | None,
        usual_inside: str,
        per_host: int | None,
        nics: int | None,
        alpha: float | None,
    ) -> None:
        far_logs, near_logs = _logs(network), _logs(inside)
        self.far = link("network", "400G" if far_logs else network)
        self.near = link("inside", usual_inside if near_logs or inside is None else inside)
        self.alpha = alpha
        if alpha is not None:
            self.far = self.far.but(alpha=alpha)
        if isinstance(network, ClusterFit):
            nics = nics or network.cluster.nics
        self.cluster = Cluster(
            _nominal(self.near, NVLINK_LATENCY), _nominal(self.far, NETWORK_LATENCY), per_host or 8, nics
        )
        self.fit = ClusterFit(near_logs + far_logs, self.cluster) if near_logs or far_logs else None
        if self.fit:
            self.cluster = replace(self.fit.cluster, per_host=per_host or self.fit.cluster.per_host)
            if alpha is not None:
                fitted = self.cluster.network
                alphas = tuple(one - fitted.alpha[0] + alpha for one in fitted.alpha)
                self.cluster = replace(self.cluster, network=replace(fitted, alpha=alphas))
            self.near = _fitted(self.fit, self.cluster.inside, remote=False) or self.near
            self.far = _fitted(self.fit, self.cluster.network, remote=True) or self.far

    @property
    def names(self) -> tuple[str, str]:
        """Descriptions of the link within a host and of one NIC."""
        return _describe(self.near), _describe(self.far)

    def seconds(self, ranks: int, nbytes: float, only: str | None = None) -> float:
        """The predicted time of NCCL's all-reduce, optionally restricted to "ring" or "tree"."""
        predicted = float(fastest(self.cluster.candidates(ranks, nbytes), only))
        if sweeps := self.measurements(ranks):  # never contradict a log of this very job
            log_ratios = [
                np.interp(
                    np.log(nbytes), np.log(one.nbytes), np.log(one.seconds / self.cluster.seconds(ranks, one.nbytes))
                )
                for one in sweeps
            ]
            predicted *= float(np.exp(np.mean(log_ratios)))
        return predicted

    def measurements(self, ranks: int) -> list[Sweep]:
        """The measured runs with exactly these ranks and hosts."""
        shape = ranks, min(ranks, self.cluster.per_host)
        return [one for one in self.evidence(ranks) if (one.ranks, one.per_host) == shape and self.alpha is None]

    def evidence(self, ranks: int) -> list[Sweep]:
        """The measured runs that used the same kind of link as this many ranks do."""
        return (
            [one for one in self.fit.sweeps if (one.hosts > 1) == (ranks > self.cluster.per_host)] if self.fit else []
        )

    def factors(self, ranks: int, nbytes: float) -> tuple[float, float]:
        """The multiples of `seconds` between which a real all-reduce of this size should lie."""
        high = max([MEASURED, *(factor for factor, _ in self.extrapolations(ranks, nbytes, nbytes) if ranks > 1)])
        if not (self.fit and self.evidence(ranks)):
            return NOMINAL_LOW, high
        disagreements = [spread for spread in self.fit.spreads.values() if spread > TOLERANCE]
        high = max([high, *disagreements, *(errors.p90 for errors in self.fit.errors)])
        return 1 / high, high

    def extrapolations(self, ranks: int, smallest: float, largest: float) -> Iterator[tuple[float, str]]:
        """Each way in which a prediction goes beyond the measurements, with the error factor to allow for it."""
        sweeps, per_host = self.evidence(ranks), min(ranks, self.cluster.per_host)
        if not sweeps:
            where = "between hosts" if ranks > per_host else "within a host"
            factor = NOMINAL_LARGE if smallest >= LARGE else NOMINAL_SMALL
            yield factor, f"from nominal link speeds; no all_reduce_perf log of the links {where} was given"
            return
        nearest = min(sweeps, key=lambda one: max(one.ranks / ranks, ranks / one.ranks))
        if nearest.ranks != ranks:  # between two measured job sizes too, since protocol switches move
            text = f"from {nearest.ranks:,} measured ranks to {ranks:,}"
            factor = UNVALIDATED if ranks > MAX_TRUSTED_GROWTH * nearest.ranks else EXTRAPOLATED
            if 1 < nearest.hosts < MIN_TRUSTED_HOSTS and ranks > max(one.ranks for one in sweeps):
                yield UNVALIDATED, f"{text}; {nearest.hosts} hosts say little about a large network"
            else:
                yield factor, text
        if ranks > per_host and all(one.per_host != per_host for one in sweeps):
            yield UNVALIDATED, f"from {nearest.per_host} to {per_host} GPUs per host; check the number of NICs"
        low, high = min(one.nbytes[0] for one in sweeps), max(one.nbytes[-1] for one in sweeps)
        for measured, wanted, reach in ((low, smallest, low / smallest), (high, largest, largest / high)):
            if reach > 1:
                factor = MEASURED if reach <= 4 else EXTRAPOLATED if reach <= MAX_TRUSTED_GROWTH else UNVALIDATED
                yield factor, f"from messages of {message_size(measured)} to {message_size(wanted)}"
        if self.alpha is not None:
            yield EXTRAPOLATED, "to a latency other than the measured one"


def link(name: str, value: object) -> Network:
    """The link meant by a preset, a speed such as "200G" or "300 GB/s", or a `Network`."""
    try:
        found: Network = need(value)
    except BadInput:
        raise BadInput(
            f"{name}={validate.shown(value)} is not a link speed, a preset or an existing file",
            f'use a speed such as "200G" or "25 GB/s", the path of an nccl-tests log, or {", ".join(PRESETS)}',
        ) from None
    alike(name, found, "give alpha and beta only; hosts are per_host=")
    return found


def _logs(source: LinkSource | None) -> list[Log]:
    if isinstance(source, ClusterFit):
        pairs = zip(source.logs, source.sweeps, strict=True)
        return [Log(log.name, log.rows, log.bad, log.collective, log.ranks, one.per_host) for log, one in pairs]
    if isinstance(source, str):
        return read_logs(source) if source not in PRESETS and os.path.isfile(source) else []
    return read_logs(source) if isinstance(source, (Log, os.PathLike, list, tuple)) else []


def read_logs(source: LogSource | Sequence[LogSource], ranks: int | None = None) -> list[Log]:
    """Read logs for a plan, whose own `ranks` is not the one that the reader's advice refers to."""
    try:
        return load_logs(source, ranks)
    except BadInput as error:
        advice = "pass rl.read_nccl(path, ranks=...) (--log-ranks on the command line)"
        raise BadInput(*(line.replace(PASS_RANKS, advice) for line in error.lines)) from None


def _nominal(network: Network, latencies: tuple[float, ...]) -> Link:
    return Link.nominal(float(network.alpha), float(network.beta), latencies)


def _fitted(fit: ClusterFit, fitted: Link, remote: bool) -> Network | None:
    names = {log.name: None for log, sweep in zip(fit.logs, fit.sweeps, strict=True) if (sweep.hosts > 1) == remote}
    return Network(fitted.alpha[0], fitted.beta[-1], name=f"fitted to {', '.join(names)}") if names else None


def _describe(network: Network) -> str:
    rate = in_unit(1 / network.beta, RATES, 3) if network.beta else "unlimited bandwidth"
    return f"{rate}, latency {time_text(float(network.alpha))}" + f" ({network.name})" * bool(network.name)
