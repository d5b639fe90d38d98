"""`rl.forecast`: an all-reduce on this machine, predicted from messages and additions alone, and only then timed.

For each number of ranks alpha, beta and gamma are measured with that many ranks at once (`rl.measure`), and the closed
form says what the all-reduce will take. `check()` runs it and puts the two side by side. What is left between them is
what the three numbers do not know: that copying in the second half of a ring costs, too, that beta is not one number
when a buffer outgrows a cache, how the system deals out cores, and what one call costs besides its messages.
"""

from html import escape
from typing import NamedTuple

from ..programs.launch import launch
from ..ranks.progress import Progress
from ..runs._network_notes import all_but, warn_of_ignored
from ..timing.bench.ours import one_allreduce
from ..timing.bench.stopwatch import most_repeats, warm_ups
from ..timing.cost import ALLREDUCES, seconds
from ..timing.measuring import WIRES, measure
from ..verdicts import BadInput, given
from ..verdicts.door import door
from ..verdicts.units import in_bytes, in_unit
from ..verdicts.wording import plural
from ..wires.network import need
from .figures.forecasts import forecast_figure

SIZES = (1_000, 4_000, 16_000, 64_000, 256_000, 1_000_000, 4_000_000, 16_000_000)
AT_ONCE = 8_000_000  # bytes of all-reduces in a row in one turn
MOST_IN_A_ROW = 10
MOST_WARM_UPS = 10
SMALL = 100_000  # bytes: what is over so soon is timed twice as often


class Row(NamedTuple):
    """One all-reduce: seconds predicted; after `check`, the times of all turns, sorted, each of the slowest rank."""

    ranks: int
    nbytes: int
    predicted: float
    times: tuple = ()

    @property
    def measured(self):
        """Seconds of the fastest turn, or None before `check`."""
        return self.times[0] if self.times else None

    @property
    def middle(self):
        """Seconds of the median turn, or None before `check`."""
        return self.times[len(self.times) // 2] if self.times else None

    @property
    def factor(self):
        """How many times as long as predicted it took."""
        return self.measured / self.predicted


class Forecast:
    """rows: `Row`s.  networks: {ranks: Measured}.  `check()` times what was predicted; `figure()` draws it."""

    def __init__(self, algorithm, wire, networks, rows):
        self.algorithm, self.wire, self.networks, self.rows = algorithm, wire, networks, tuple(rows)

    @property
    def worst(self):
        """The largest factor between prediction and measurement, either way; None before `check`."""
        factors = [row.factor for row in self.rows if row.times]
        return max(max(f, 1 / f) for f in factors) if factors else None

    def check(self, turns=5):
        """This forecast, with every row timed on real processes: `turns` times and more, the fastest counts."""
        turns = given.whole("turns", turns)
        found = []
        with Progress(f"timing the {self.algorithm}", len(self.rows), "sizes") as progress:
            for row in self.rows:
                found.append(row._replace(times=self._time(row, turns)))
                progress.reach(len(found))
        self.rows = tuple(found)
        return self

    def _time(self, row, turns):
        count = max(1, min(MOST_IN_A_ROW, AT_ONCE // row.nbytes, most_repeats(row.ranks)))
        warm = min(MOST_WARM_UPS, warm_ups(row.predicted or None))
        args = (row.nbytes, count, warm, True, self.algorithm)
        times = []
        for _ in range(2 * turns if row.nbytes <= SMALL else turns):
            found = launch(one_allreduce, row.ranks, self.wire, args=args, progress=False)
            times.append(max(took for took, _ in found))
        return tuple(sorted(times))

    def __repr__(self):
        lines = [f"{self.algorithm} over {self.wire}, ms"]
        timed = self.worst is not None
        lines.append(f"{'ranks':>5} {'bytes':>11} {'predicted':>10}" + f" {'measured':>10} {'factor':>7}" * timed)
        for row in self.rows:
            line = f"{row.ranks:>5} {row.nbytes:>11,} {1e3 * row.predicted:>10.3f}"
            lines.append(line + f" {1e3 * row.measured:>10.3f} {row.factor:>7.2f}" if row.times else line)
        if timed:
            lines.append(f"never off by more than a factor of {self.worst:.2f}")
        return "\n".join(lines)

    def _repr_html_(self):
        """The last line, and the table folded under it."""
        first, *_, last = repr(self).split("\n")
        said = last if self.worst is not None else f"{first}: {plural(len(self.rows), 'prediction')}"
        if self.worst is not None and len(self.rows) == 1:
            (row,) = self.rows
            said = f"{row.ranks} ranks, {in_bytes(row.nbytes)}: {in_unit(row.predicted, digits=3)} predicted"
            said += f", {in_unit(row.measured, digits=3)} measured"
        return f"<details><summary>{escape(said)}</summary><pre>{escape(repr(self))}</pre></details>"

    def figure(self):
        """The predictions as a line for each number of ranks, measured times over them, and the factor below."""
        return forecast_figure(self)


@door
def forecast(wire="pipe", ranks=(2, 4, 8), sizes=SIZES, algorithm="ring", networks=None):
    """Predict an all-reduce's time on this machine. Returns a `Forecast`, whose `check()` then measures it.

    Parameters
    ----------
    wire
        The transport.
    ranks
        The numbers of ranks.
    sizes
        The buffer sizes per rank, in bytes of float32.
    algorithm
        The name of an algorithm that has a closed form.
    networks
        Earlier results of `rl.measure` to reuse, as `{ranks: measured}`.
    """
    given.choice("wire", wire, WIRES)
    given.choice("algorithm", algorithm, ALLREDUCES)
    ranks = [given.ranks(p) for p in (ranks if isinstance(ranks, (list, tuple, range)) else [ranks])]
    sizes = [_size(n) for n in (sizes if isinstance(sizes, (list, tuple, range)) else [sizes])]
    if not ranks or not sizes:
        raise BadInput("ranks and sizes are empty", "give at least one of each")
    if networks is not None and not isinstance(networks, dict):
        raise BadInput(f"networks={given.shown(networks)} is not a dict", "give {ranks: what rl.measure returned}")
    networks, measured = {p: need(network) for p, network in (networks or {}).items()}, {}
    for network in networks.values():
        warn_of_ignored(network, all_but("gamma", "ports"))
    with Progress("measuring messages and additions", len(ranks), "numbers of ranks") as progress:
        for p in ranks:
            measured[p] = networks[p] if p in networks else measure(wire, p, progress=False)
            progress.reach(len(measured))
    rows = [
        Row(p, n, float(seconds(algorithm, p, n, network.alpha, network.beta, network.gamma, network.ports)))
        for p, network in measured.items()
        for n in sizes
    ]
    for row in rows:
        if not row.predicted:  # nothing that is measured is a multiple of it
            raise BadInput(
                f"{algorithm} over {plural(row.ranks, 'rank')} takes no time on this network",
                "use 2 ranks or more, and a network that costs something",
            )
    return Forecast(algorithm, wire, measured, rows)


def _size(nbytes):
    advice = "use whole multiples of 4, up to 2**30"
    size = given.whole("sizes", nbytes, 4, 2**30, advice)
    if size % 4:
        raise BadInput(f"sizes={size} is not the size of a float32 buffer", advice)
    return size
