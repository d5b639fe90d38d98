"""The error of whole all-reduces against the number of ranks, measured on the virtual wire.

One run carries every dtype at once: a chunk is a parcel of arrays, one per dtype, so an algorithm that is run once on
a thousand virtual ranks adds up in all of them, in its own order.
"""

import functools
import json
import math
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

import numpy as np

from ..algorithms import ALGORITHMS
from ..algorithms.chunks import bounds
from ..ranks.progress import Progress
from ..runs.arguments import algorithm_name, builtin_name
from ..utils import validate
from ..utils.entry_point import door
from ..utils.short_repr import LONGEST
from ..verdicts import BadInput
from ..wires.dtypes import dtype_of, format_of
from ..wires.virtual.wire import VirtualWire
from ._errors import RangeCounts
from ._gradients import Gradients
from ._layers import read_layers
from .seeded import normals, uniforms
from .sums import fsum

RANKS = (2, 4, 8, 16, 32, 64, 128)
DATA = {"uniform": uniforms, "normal": normals}
HEADING = "RMS backward error (each element's error over its sum|x|)"
SAVED = Path(__file__).with_name("data") / "drift.json"


class Row(NamedTuple):
    """Backward errors of one algorithm, dtype and P: root mean square over the elements, and largest.

    An element's backward error is its error over sum|x|. Both are infinite when a sum overflowed.
    """

    algorithm: str
    dtype: str
    p: int
    rms: float
    largest: float

    @property
    def counts(self) -> RangeCounts | None:
        """For your own data, the `overflows` among all `sums`, and the `underflows` among all nonzero `inputs`."""
        return getattr(self, "_counts", None)


class _CountedRow(Row):
    """A row that has counts. They are no field, so that every row unpacks into five values."""

    _counts: RangeCounts

    def __repr__(self) -> str:
        return repr(Row(*self))


class Drift(NamedTuple):
    """Backward errors of all-reduces, as `rows` over `n` elements. Prints their root mean square.

    Attributes
    ----------
    rows
        Each has `algorithm`, `dtype`, `p`, `rms` and `largest`. For your own data, its `counts` has the `overflows`
        among all `sums`, and the `underflows` among all nonzero `inputs`.
    n, seed
        The elements per rank, and the seed of the data or the sample.
    data
        "uniform" or "normal". For your own data, a text that starts with "your" and has the table's notes.
    """

    rows: tuple
    n: int
    data: str
    seed: int

    def curve(self, algorithm, dtype):
        """Return the rows of one algorithm and dtype, by number of ranks. Raises `BadInput` if there are none."""
        algorithm = builtin_name(algorithm) or algorithm
        name, algorithm = dtype_of(dtype).name, algorithm if isinstance(algorithm, str) else validate.shown(algorithm)
        found = [row for row in self.rows if (row.algorithm, row.dtype) == (algorithm, name)]
        if not found:
            raise BadInput(f"{algorithm} in {name} was not measured", f"measured: {', '.join(self.names())}")
        return found

    def names(self):
        """Return the measured combinations, such as "ring float16"."""
        return list(dict.fromkeys(f"{row.algorithm} {row.dtype}" for row in self.rows))

    def only(self, algorithms=None, dtypes=None, ranks=None):
        """Return the subset for these algorithms, dtypes and numbers of ranks, in the order given."""
        algorithms = list(dict.fromkeys(row.algorithm for row in self.rows)) if algorithms is None else algorithms
        dtypes = list(dict.fromkeys(row.dtype for row in self.rows)) if dtypes is None else dtypes
        algorithms, dtypes = (
            validate.several("algorithms", algorithms, "names"),
            validate.several("dtypes", dtypes, "dtypes"),
        )
        ranks = None if ranks is None else validate.several("ranks", ranks, "numbers of ranks")
        rows = [row for dtype in dtypes for algorithm in algorithms for row in self.curve(algorithm, dtype)]
        return _with_notes(self._replace(rows=tuple(row for row in rows if ranks is None or row.p in ranks)))

    def __str__(self):
        names, cells = self.names(), {(f"{row.algorithm} {row.dtype}", row.p): _shown(row.rms) for row in self.rows}
        width = max(map(len, names), default=0) + 3
        lines = [HEADING, "P".rjust(5) + "".join(name.rjust(width) for name in names)]
        for p in sorted({row.p for row in self.rows}):
            lines.append(f"{p:>5}" + "".join(cells.get((name, p), "").rjust(width) for name in names))
        notes = self.data.splitlines()[1:]
        if self.data in DATA:
            lines[0] += ", without the rounding of the inputs"
        return "\n".join(lines + notes)

    def __repr__(self):
        table = str(self)
        if len(table) <= LONGEST:
            return table
        lines = [f"Drift of {len(self.rows)} rows; print() shows all, and only(algorithms, dtypes, ranks) selects from"]
        for label, field in (("algorithms", "algorithm"), ("dtypes", "dtype"), ("ranks", "p")):
            values = dict.fromkeys(str(getattr(row, field)) for row in self.rows)
            lines.append(f"{label}: {', '.join(values)}")
        return "\n".join(lines)

    def to_dict(self):
        """Return the plain data that `saved_drift` reads."""
        rows = [[*row[:3], *(x if math.isfinite(x) else None for x in row[3:])] for row in self.rows]
        return {**self._asdict(), "rows": rows}


def _with_notes(drift: Drift) -> Drift:
    """Describe the sample and the counts of exactly these rows in `data`."""
    counted = [(row, row.counts) for row in drift.rows if getattr(row, "counts", None)]
    if not counted:
        return drift
    ranks, size = max(row.p for row, _ in counted), counted[0][1].sums
    notes = [
        "This is not the typical error, which rl.show_drift gives: here small elements count as much as large ones.",
        "It includes the rounding of the inputs only where they are subnormal or underflow.",
    ]
    if drift.n < size:
        notes.append(f"It is from a sample of {drift.n:,} of {size:,} elements.")
    notes.append(f"Over all elements, on {ranks} ranks:")
    notes += [f"  {row.algorithm} {row.dtype}: {counts}" for row, counts in counted if row.p == ranks]
    return drift._replace(data="\n".join(["your", *notes]))


def _shown(error):
    return f"{error:.1e}" if math.isfinite(error) else "overflow"


def saved_drift():
    """Return the stored `Drift`: six algorithms and five dtypes, simulated on 2 to 1,024 ranks.

    `ringlab/numerics/data/make_drift.py` regenerates it.
    """
    data = json.loads(SAVED.read_text(encoding="utf-8"))
    rows = (Row._make(math.inf if x is None else x for x in row) for row in data["rows"])
    return Drift(**{**data, "rows": tuple(rows)})


@door
def measure_drift(
    algorithms=("ring", "tree"), dtypes=("float16", "float32"), ranks=RANKS, n=1024, data="uniform", seed=0
):
    """Simulate all-reduces that accumulate in low precision, and return their backward errors as a `Drift`.

    Each element is compared with the exact sum of the inputs as `dtype` represents them, and its error is divided by
    the sum of their magnitudes. For your own data, the error includes what inputs lose by underflow, and a row is
    infinite if any sum overflows, even outside the sample. Small elements count as much as large ones, so use
    `rl.show_drift` for the typical error of a model's gradients.

    Parameters
    ----------
    algorithms
        Names or functions from `rl.ALGORITHMS`.
    dtypes
        The formats of the additions.
    ranks
        The numbers of simulated ranks, up to 1,024. P ranks use the first P of your own data, and the default then
        ends with all of them.
    n
        Elements per rank. Larger data of your own are sampled.
    data
        "uniform" on [0, 1), "normal" with zero mean, or your own gradients in any form that `rl.show_drift` takes.
        Their layers are taken together.
    seed
        The seed for the data or the sample.
    """
    algorithms = validate.several("algorithms", algorithms, "names")
    if not all(isinstance(name, str) or callable(name) for name in algorithms):
        raise BadInput("algorithms must hold names or functions", "pass your gradients as data=")
    algorithms = [algorithm_name(name) for name in algorithms]
    dtypes = [dtype_of(format_of(dtype).name) for dtype in validate.several("dtypes", dtypes, "dtypes")]
    n, seed = validate.whole("n", n), validate.whole("seed", seed, 0)
    if not isinstance(data, str):
        gradients = Gradients(list(read_layers(data, validate.VIRTUAL_RANKS).values()))
        return _measure_own(gradients, algorithms, dtypes, ranks, n, seed)
    validate.choice("data", data, DATA)
    rows = []
    for p in _rank_counts(ranks, validate.VIRTUAL_RANKS):
        inputs = DATA[data](seed, (p, n))
        short = [inputs.astype(dtype) for dtype in dtypes]
        rows += _rows(algorithms, short, short)
    return Drift(_by_curve(rows), n, data, seed)


def _measure_own(gradients, algorithms, dtypes, ranks, n, seed):
    if ranks is RANKS:
        ranks = [p for p in RANKS if p < gradients.ranks] + [gradients.ranks]
    ranks = _rank_counts(ranks, gradients.ranks, f"the data have {gradients.ranks} ranks")
    sample = gradients.sample(n, seed)
    rows = []
    with Progress("Measuring the errors", len(ranks) * len(algorithms) * len(dtypes), "results") as progress:
        for p in ranks:
            inputs = sample[:p]
            with np.errstate(all="ignore"):
                short = [inputs.astype(dtype) for dtype in dtypes]
            references = [np.where(np.abs(inputs) < format_of(x.dtype).smallest_normal, inputs, x) for x in short]
            for row in _rows(algorithms, short, references):
                counts = gradients.count(row.dtype, p, functools.partial(_total, ALGORITHMS[row.algorithm]))
                rows.append(_counted(row, counts))
                progress.reach(len(rows))
    return _with_notes(Drift(_by_curve(rows), sample.shape[1], "your", seed))


def _counted(row: Row, counts: RangeCounts) -> Row:
    if counts.overflows:
        row = row._replace(rms=math.inf, largest=math.inf)
    counted = _CountedRow(*row)
    counted._counts = counts
    return counted


def _rank_counts(ranks, most, advice=None):
    return [validate.whole("ranks", p, 1, most, advice) for p in validate.several("ranks", ranks, "numbers of ranks")]


def _rows(algorithms, short, references):
    """A row for each algorithm and each array of inputs in `short`, against the exact sum of its reference."""
    exact = [fsum(inputs) for inputs in references]
    weights = [fsum(np.abs(inputs.astype(np.float64))) for inputs in references]
    for name in algorithms:
        for total, right, weight in zip(_totals(ALGORITHMS[name], short), exact, weights):
            with np.errstate(all="ignore"):
                errors = (np.abs(total.astype(np.float64) - right) / weight)[weight != 0]
            errors[np.isnan(errors)] = math.inf  # some formats have no infinity
            rms = math.sqrt(math.fsum((errors * errors).tolist()) / max(1, len(errors)))
            yield Row(name, total.dtype.name, len(short[0]), rms, float(errors.max(initial=0)))


def _by_curve(rows):
    curves = list(dict.fromkeys(row[:2] for row in rows))
    return tuple(sorted(rows, key=lambda row: curves.index(row[:2])))


class Parcel:
    """A chunk in several dtypes: adding two parcels adds array by array."""

    __slots__ = ("arrays",)

    def __init__(self, arrays):
        self.arrays = arrays

    def __iadd__(self, other):
        for mine, theirs in zip(self.arrays, other.arrays):
            mine += theirs
        return self

    def __len__(self):
        return len(self.arrays[0])

    def __getitem__(self, part):
        return Parcel([array[part] for array in self.arrays])

    def __setitem__(self, part, other):
        for mine, theirs in zip(self.arrays, other.arrays):
            mine[part] = theirs

    def __deepcopy__(self, memo):  # what a wire does to a message
        return Parcel([array.copy() for array in self.arrays])


def _total(function, inputs):
    """The sums of `inputs`, all added in the order of the first chunk, as in `rl.show_drift`."""
    return _totals(function, [inputs], [0] + [inputs.shape[1]] * len(inputs))[0]


def _totals(function, short, edges=None):
    """Per dtype rank 0's sum; short[d][rank] are the inputs in dtype d. One virtual run for all dtypes."""
    ranks, n = len(short[0]), len(short[0][0])
    edges = edges or bounds(n, ranks)

    def program(rank):
        parcels = [Parcel([xs[rank][low:high].copy() for xs in short]) for low, high in pairwise(edges)]
        return lambda send, recv: function(parcels, rank, send, recv)

    with np.errstate(all="ignore"):
        returned = VirtualWire(ranks, lines=None).run([program(rank) for rank in range(ranks)])[0]
    return [np.concatenate([returned[i].arrays[d] for i in range(ranks)]) for d in range(len(short))]
