"""`rl.fit_cluster`: the cluster model fitted to logs, with its errors and the limits of what it can predict."""

from collections.abc import Iterator, Sequence
from dataclasses import asdict, replace
from os import PathLike
from statistics import median
from typing import TYPE_CHECKING, Any, NamedTuple

import numpy as np
from numpy.typing import ArrayLike

from ..utils import validate
from ..utils.atomic_write import StrPath
from ..utils.format_units import BUFFERS, RATES, in_unit, time_text
from ..utils.wording import plural
from ..verdicts import BadInput
from ..wires.network import PRESETS
from .calibration import LARGE, Sweep, calibrate, late_switches, restricted
from .cluster import NETWORK_LATENCY, NVLINK_LATENCY, PROTOCOLS, Array, Cluster, Link, _sizes, fastest
from .logs import repeats
from .logs._overlap import INTERLEAVED
from .nccl import SAME_RANKS, Log, read_runs

if TYPE_CHECKING:
    from ..views.figures.plot import Plot

MAX_SWEEPS = 32
GOOD_MEDIAN, GOOD_P90 = 1.25, 1.75  # error factors up to which a fit counts as good
SMALL = 64 * 2**10  # bytes up to which a sweep shows the latency
DEFAULT = Cluster(
    Link.nominal(PRESETS["NVLink"].alpha, PRESETS["NVLink"].beta, NVLINK_LATENCY),
    Link.nominal(PRESETS["400G"].alpha, PRESETS["400G"].beta, NETWORK_LATENCY),
)

LogSource = Log | StrPath


class Errors(NamedTuple):
    """Statistics of the error factor max(model / measured, measured / model), which is 1 for a perfect fit."""

    median: float
    p90: float
    worst: float

    @classmethod
    def of(cls, model: ArrayLike, measured: ArrayLike) -> "Errors":
        """Compare two series of times."""
        ratio = np.asarray(model) / np.asarray(measured)
        return cls(*np.quantile(np.maximum(ratio, 1 / ratio), [0.5, 0.9, 1]).tolist())

    @property
    def poor(self) -> bool:
        """Whether the median exceeds 1.25 or the 90th percentile exceeds 1.75."""
        return self.median > GOOD_MEDIAN or self.p90 > GOOD_P90

    def __str__(self) -> str:
        return f"median {self.median:.2f}, 90th percentile {self.p90:.2f}, worst {self.worst:.2f}"


class ClusterFit:
    """The result of `fit_cluster`.

    Attributes
    ----------
    cluster
        The fitted `Cluster`.
    logs, sweeps, errors
        For each run: the `Log`, its median time for each size, and the model's `Errors` on it.
    spreads
        For each (ranks, GPUs per host), the factor by which repeated measurements differ.
    warnings
        Reasons to distrust the fit or the cluster.
    """

    def __init__(self, logs: Sequence[Log], start: Cluster) -> None:
        if len(logs) > MAX_SWEEPS:
            raise BadInput(f"{len(logs)} runs are too many to fit together", f"give at most {MAX_SWEEPS}")
        self.logs, self.sweeps = tuple(logs), tuple(_sweep(log, start.per_host) for log in logs)
        per_host = max(self.sweeps, key=lambda sweep: (sweep.hosts > 1, sweep.per_host)).per_host
        self.cluster = calibrate(replace(start, per_host=per_host), self.sweeps)
        self.switches = {(one.ranks, one.per_host): late_switches(self.cluster, one) for one in self.sweeps}
        self.errors = tuple(Errors.of(self._model(sweep), sweep.seconds) for sweep in self.sweeps)
        jobs: dict[tuple[int, int], list[tuple[int, float]]] = {}
        for log, sweep in zip(self.logs, self.sweeps, strict=True):
            jobs.setdefault((sweep.ranks, sweep.per_host), []).extend((row.nbytes, row.seconds) for row in log.rows)
        self.spreads = {job: repeats.spread(times) for job, times in jobs.items()}
        self.warnings = tuple(self._warnings())

    @property
    def poor(self) -> bool:
        """Whether the fit is poor on any of the logs."""
        return any(errors.poor for errors in self.errors)

    def candidates(self, ranks: int, nbytes: ArrayLike, per_host: int | None = None) -> dict[str, Array]:
        """Seconds for each algorithm and protocol; infinite where a measured run of this shape had not switched."""
        per_host = self.cluster.per_host if per_host is None else validate.whole("per_host", per_host)
        times = replace(self.cluster, per_host=per_host).candidates(ranks, nbytes)
        return restricted(times, _sizes(nbytes), self.switches.get((ranks, min(ranks, per_host)), ()))

    def seconds(self, ranks: int, nbytes: ArrayLike, per_host: int | None = None) -> Array:
        """Predict the time of an all-reduce.

        Parameters
        ----------
        ranks
            The number of GPUs.
        nbytes
            Bytes per rank: one size, such as 25e6 or "25 MB", or an array of sizes.
        per_host
            GPUs per host. The default is that of the logs.
        """
        return fastest(self.candidates(ranks, nbytes, per_host))

    def errors_on(self, log: Log) -> Errors:
        """The errors of the predictions for another run on the same cluster."""
        sweep = _sweep(log, self.cluster.per_host)
        return Errors.of(self._model(sweep), sweep.seconds)

    def __repr__(self) -> str:
        lines = [f"{log!r}\nerror factor of the model: {errors}" for log, errors in zip(self.logs, self.errors)]
        cluster, measured = self.cluster, {sweep.hosts > 1 for sweep in self.sweeps}
        if False in measured:
            lines += _describe("within a host, per GPU", cluster.inside, 1)
        if True in measured:
            title = f"between hosts, {plural(cluster.channels, 'NIC')} together"
            lines += _describe(title, cluster.network, cluster.channels)
            lines.append(f"  a hop in a ring takes {cluster.network.ring_factor:.2g} times as long")
        return "\n".join([*lines, *(f"warning: {warning}" for warning in self.warnings)])

    def table(self) -> str:
        """Each measurement beside the model, with the algorithm and protocol that the model uses for it."""
        lines = [f"{'ranks':>6} {'size':>12} {'measured':>9} {'model':>9} {'ratio':>6}  modelled as"]
        for sweep in self.sweeps:
            times = self.candidates(sweep.ranks, sweep.nbytes, sweep.per_host)
            for i, (size, measured) in enumerate(zip(sweep.nbytes, sweep.seconds, strict=True)):
                model, name = min((time[i], name) for name, time in times.items())
                cells = f"{message_size(size):>12} {time_text(measured):>9} {time_text(model):>9}"
                lines.append(f"{sweep.ranks:>6} {cells} {model / measured:>6.2f}  {name}")
        return "\n".join(lines)

    def figure(self) -> "Plot":
        """Draw the measurements as points and the model as lines."""
        from ..views.figures.plot import plot

        names = [f"{sweep.ranks:,} ranks" for sweep in self.sweeps]
        if len(set(names)) < len(names):
            names = [f"{name} (run {number})" for number, name in enumerate(names, 1)]
        sweeps = dict(zip(names, (sweep.thinned(1000) for sweep in self.sweeps), strict=True))
        return plot(
            lines={name: (sweep.nbytes, self._model(sweep)) for name, sweep in sweeps.items()},
            points={name: (sweep.nbytes, sweep.seconds) for name, sweep in sweeps.items()},
            title="All-reduce: measured (points) and model (lines)" + ", poor fit" * self.poor,
            xlabel="message size",
            ylabel="time",
            logx=True,
            logy=True,
            xunit="B",
            yunit="s",
            alt=f"The model is within a factor of {max(errors.worst for errors in self.errors):.1f} of every point.",
        )

    def to_dict(self) -> dict[str, Any]:
        """The parameters, measurements and errors as plain data, in seconds and bytes."""
        runs = [
            {"file": log.name, **sweep._asdict(), "model": self._model(sweep).tolist(), "errors": errors._asdict()}
            for log, sweep, errors in zip(self.logs, self.sweeps, self.errors, strict=True)
        ]
        return {"cluster": asdict(self.cluster), "runs": runs, "poor": self.poor, "warnings": list(self.warnings)}

    def _model(self, sweep: Sweep) -> Array:
        return self.seconds(sweep.ranks, sweep.nbytes, sweep.per_host)

    def _warnings(self) -> Iterator[str]:
        for (ranks, _), factor in self.spreads.items():
            if factor > repeats.TOLERANCE:
                yield (
                    f"the runs on {ranks:,} ranks disagree by a factor of {factor:.1f}, and the fit is a compromise; "
                    "keep only the runs of the configuration and job size that you mean"
                )
        for log, sweep, errors in zip(self.logs, self.sweeps, self.errors, strict=True):
            # A plan shows these warnings, but not the log's notes.
            yield from (f"in {log.name}, {note}" for note in log.notes if SAME_RANKS in note or note == INTERLEAVED)
            if errors.poor:
                yield f"poor fit to {log.name} ({errors}); do not rely on its predictions"
            elif errors.worst > 2:
                size = message_size(sweep.nbytes[np.abs(np.log(self._model(sweep) / sweep.seconds)).argmax()])
                yield f"the model misses {size} in {log.name} by a factor of {errors.worst:.1f}"
            if log.per_host is None:
                yield f"{log.name} does not show its hosts; {sweep.per_host} per host assumed (per_host=, --per-host)"
            if any(row.wrong for row in log.rows):
                yield f"{log.name} reports wrong results"
            slowdown = sweep.seconds / np.minimum.accumulate(sweep.seconds[::-1])[::-1]
            if slowdown.max() > 1.5:
                size = message_size(sweep.nbytes[slowdown.argmax()])
                settings = "all-reduce algorithms of your MPI" if log._osu else "values of NCCL_PROTO and NCCL_ALGO"
                yield (
                    f"in {log.name}, {size} takes {slowdown.max():.1f} times as long as a larger message; "
                    f"if that repeats, try other {settings}"
                )
        if min(sweep.nbytes[0] for sweep in self.sweeps) > SMALL:
            yield f"no size up to {message_size(SMALL)} was measured, so latencies are largely the model's defaults"
        if max(sweep.nbytes[-1] for sweep in self.sweeps) < LARGE:
            yield f"no size from {message_size(LARGE)} up was measured, so the peak bandwidth is uncertain"


def fit_cluster(
    logs: LogSource | Sequence[LogSource], per_host: int | None = None, nics: int | None = None
) -> ClusterFit:
    """Fit a model of NCCL's rings, trees and protocols to all-reduce logs from one cluster.

    Parameters
    ----------
    logs
        The path of a log, the result of `read_nccl`, or a list of up to 32 of these.
    per_host
        GPUs per host, for logs that do not show it. The default is 8.
    nics
        NICs per host. The default is one per GPU. It matters only when the number of GPUs per host varies.

    Returns
    -------
    ClusterFit
        Print it for parameters and errors; ``.figure()`` plots it and ``.seconds(ranks, nbytes)`` predicts.

    Raises
    ------
    BadInput
        If a log is unreadable, has no all-reduce, or has only one rank.
    """
    per_host = DEFAULT.per_host if per_host is None else validate.whole("per_host", per_host, 1, validate.MOST_RANKS)
    nics = None if nics is None else validate.whole("nics", nics, 1, validate.MOST_RANKS)
    return ClusterFit(load_logs(logs), replace(DEFAULT, per_host=per_host, nics=nics))


def load_logs(logs: LogSource | Sequence[LogSource], ranks: int | None = None) -> list[Log]:
    """Every run in one or several logs."""
    sources = [logs] if isinstance(logs, (Log, str, PathLike)) else validate.several("logs", logs, "logs")
    runs = ([one] if isinstance(one, Log) else read_runs(validate.place(one, "logs"), ranks) for one in sources)
    return [log for logs_of_one in runs for log in logs_of_one]


def message_size(nbytes: float) -> str:
    """A size in binary units, as benchmarks choose them."""
    return str(in_unit(nbytes, (("GiB", 2**30), *BUFFERS)))


def _sweep(log: Log, per_host: int) -> Sweep:
    log.need_allreduce()
    times = repeats.by_size(sorted((row.nbytes, row.seconds) for row in log.rows))
    if log.ranks < 2 or not times:
        cause = ["under mpirun or srun, each process is alone unless nccl-tests is built with MPI=1"]
        if log.ranks > 1 or log._osu:
            cause = []
        raise BadInput(f"{log.name} measured no communication", "measure sizes above 0, with 2 ranks or more", *cause)
    return Sweep(log.ranks, min(log.ranks, log.per_host or per_host), tuple(times), tuple(map(median, times.values())))


def _describe(title: str, link: Link, channels: int) -> list[str]:
    return [f"{title} (launch overhead {in_unit(link.overhead, digits=2)}):"] + [
        f"  {protocol:<7}{in_unit(alpha, digits=2):>8} per hop {in_unit(channels / beta, RATES, 2):>10}"
        for protocol, alpha, beta in zip(PROTOCOLS, link.alpha, link.beta, strict=True)
    ]
