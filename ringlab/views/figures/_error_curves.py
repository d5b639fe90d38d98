"""What `rl.drift_curves` draws for gradients: the typical error against the number of ranks."""

import functools
import itertools
import math
from collections.abc import Sequence

import numpy as np

from ...algorithms import ALGORITHMS
from ...numerics._layers import MAX_INPUTS, read_layers
from ...numerics.additions import Array
from ...ranks.progress import with_progress
from ...ranks.reduction import choose_dtypes
from ...runs._assess import all_equal
from ...runs._error import EXACT, blocks, reduced, typical_error
from ...runs.arguments import algorithm_name
from ...runs.sandbox import run_virtual
from ...runs.spec import COPIES
from ...utils import validate
from ...utils.wording import listed
from ...verdicts import BadInput
from ...wires.dtypes import format_of, is_float, short_name
from ...wires.network import ROUNDS
from .._heading import titled
from ._line_chart import check_size, line_chart
from ._rank_counts import BY_FACTORS
from .plot import Plot

MAX_RANKS, MAX_COUNTS = 1024, 64  # the largest number of ranks, and how many different ones
NOT_DRAWN = {math.inf: "Infinite errors, as after an overflow,", 0: "Errors of zero"}


def error_curves(data: object, ranks: object, algorithms: object, dtypes: object, title: object) -> Plot:
    """Run every algorithm in every format on the first P ranks of `data`, and draw the errors."""
    names = list(dict.fromkeys(map(algorithm_name, validate.one_or_more("algorithms", algorithms))))
    formats = dict.fromkeys(short_name(format_of(one).name) for one in validate.one_or_more("dtypes", dtypes))
    asked = [] if ranks is None else validate.several("ranks", ranks, "numbers, such as ranks=[2, 4, 8]")
    check_size(len(names) * len(formats), len(asked), MAX_COUNTS)
    counts = sorted({validate.whole("ranks", one, 2, MAX_RANKS) for one in asked})
    heading = titled(title, "Rounding error of an all-reduce\nSimulated runs, as in run.error.")
    inputs, source = _inputs(data, max(counts, default=MAX_RANKS))
    counts = counts or sorted({len(inputs), *(2**k for k in range(1, len(inputs).bit_length()))})
    if counts[-1] > len(inputs):
        raise BadInput(f"ranks= goes up to {counts[-1]}, but the data have {len(inputs)} ranks", "leave out ranks=")

    lines: dict[str, list[float]] = {}
    runs = list(itertools.product(counts, names, formats))
    exact_sum = functools.lru_cache(1)(lambda count: _exact_sum(inputs[:count]))
    for count, name, form in with_progress(runs, "Measuring the errors", "runs"):
        error = typical_error([exact_sum(count)], _outputs(name, inputs[:count], form))
        lines.setdefault(f"{name}, {form}", []).append(error)
    notes, remarks = [heading, source], []
    if is_float(inputs[0].dtype) and any(format_of(form).u < format_of(inputs[0].dtype).u for form in formats):
        notes.append(f"Unlike a run's outputs, the sums are not rounded back to {short_name(inputs[0].dtype)}.")
    for value, kind in NOT_DRAWN.items():
        if labels := [label for label, errors in lines.items() if value in errors]:
            notes.append(f"{kind} are not drawn ({'; '.join(labels)}).")
    dashed = [f"{name}, {form}" for name in names[1::2] for form in formats]
    if grouped := [name for name in names if name in BY_FACTORS]:
        remarks.append(f"Read {listed(grouped)} only at the dots: the error depends on the factors of P.")
    curves = {label: (counts, errors) for label, errors in lines.items()}
    chart = line_chart(" ".join(notes), "ranks", counts, "typical error (relative)", curves, dashed, remarks)
    for trace in chart.data:
        trace.update(mode="lines+markers", marker={"color": trace["line"]["color"], "size": 7})
    return chart


def _inputs(data: object, ranks: int) -> tuple[list[Array], str]:
    """Return a flat array for each of at most so many ranks, and a sentence about them."""
    if data is None:
        normals = np.random.default_rng(0).standard_normal((ranks, 512))
        return list(normals), "Each rank has 512 normal random numbers."
    if isinstance(data, np.ndarray) and data.shape[:1] == (ranks,):  # so there is no doubt that its rows are ranks
        data = list(data)
    layers = [layer._arrays for layer in read_layers(data, ranks, MAX_INPUTS).values()]
    formats = {array.dtype for arrays in layers for array in arrays}
    dtype = next(iter(formats)) if len(formats) == 1 else np.dtype(np.float64)
    validate.room(COPIES * dtype.itemsize * sum(array.size for arrays in layers for array in arrays), "these runs")
    inputs = []
    for arrays in zip(*layers):
        parts = [np.asarray(array, dtype).reshape(-1) for array in arrays]
        inputs.append(parts[0] if len(parts) == 1 else np.concatenate(parts))
    source = "P ranks sum the first P of your inputs" + (f", with all {len(layers)} layers." if layers[1:] else ".")
    return inputs, source


def _exact_sum(inputs: list[Array]) -> Array:
    return np.concatenate([reduced([one[block] for one in inputs], "sum", EXACT) for block in blocks(inputs[0].size)])


def _outputs(algorithm: str, inputs: list[Array], dtype: str) -> list[Array]:
    """Return a run's sums in `dtype`, or one if all are equal. This saves the time that its verdict takes."""
    inputs, dtypes, _ = choose_dtypes(inputs, "sum", dtype, None, None)
    with np.errstate(all="ignore"):
        buffers = [np.asarray(array, dtypes.sum) for array in inputs]
    sums: Sequence[Array] = run_virtual(ALGORITHMS[algorithm], buffers, ROUNDS).check().returned
    if all_equal([one.view(np.uint8) for one in sums]):
        sums = sums[:1]
    return list(sums)
