"""The inputs of `ringlab run --dtype`, and the lines in which `ringlab run` lists inputs and results."""

import math
from collections.abc import Sequence

import numpy as np

from ..runs._error import typical_error
from ..trace._array_text import MAX_WHOLE, array_texts
from ..trace._assessment import percent
from ..trace._numbers import Array, Sample
from ..utils import validate
from ..utils.wording import plural
from ..verdicts import BadInput
from ..wires.dtypes import SHORT_NAMES, dtype_of, format_of

MAX_RANKS = 8  # ranks that are listed
WIDTH = 90  # characters for one array


def rounding_inputs(name: str, ranks: int, size: int) -> list[Array]:
    """Return seeded random inputs that use every bit of a format's significand, so that their sums must round.

    They are whole numbers, which a reader can add by hand, unless they have to be halved to avoid an overflow.
    """
    dtype = dtype_of(name, "--dtype")
    if dtype.name not in SHORT_NAMES.values() or not dtype.isnative:
        raise BadInput(f"--dtype {name} is not a supported floating-point format", f"use {', '.join(SHORT_NAMES)}")
    size = validate.whole("size", size, 0)
    validate.room(16 * ranks * size, f"{ranks} inputs of {size} numbers")
    form = format_of(dtype)
    end = 2**form.digits
    whole = np.random.default_rng(0).integers(end // 2, end, (ranks, size))
    if size and whole[:, 0].sum() % 2 == 0:
        whole[0, 0] ^= 1  # the format has no odd number above `end`
    scale = 1.0
    while 2 * ranks * end * scale > form.largest:
        scale /= 2
    return [(row * scale).astype(dtype) for row in whole]


def input_lines(inputs: Sequence[Array], size: int) -> list[str]:
    """List the inputs. The arrays need to hold only the first of their `size` elements."""
    head = f"inputs: {plural(size, 'element')} of {inputs[0].dtype.name} per rank, in {plural(len(inputs), 'chunk')}"
    return [head, *_by_rank([Sample(array, size) for array in inputs])]


def result_lines(outputs: Sequence[Array]) -> list[str]:
    """List the outputs, once if they are all equal."""
    samples = [Sample(output.reshape(-1), output.size) for output in outputs]
    if all(np.array_equal(output, outputs[0]) for output in outputs[1:]):
        return ["result", f"every rank  {_text(samples[0])}"]
    return ["result", *_by_rank(samples)]


def error_lines(inputs: Sequence[Array], outputs: Sequence[Array]) -> list[str]:
    """Compare the outputs with the exact sum of `rounding_inputs`."""
    first = np.array([array[:MAX_WHOLE] for array in inputs]).astype(np.float64)
    too_long = inputs[0].dtype == np.float64  # for exact sums in float64
    if too_long:
        first = first.astype(np.int64).astype(object)
    lines = [f"exact sum   {_text(Sample(first.sum(axis=0), inputs[0].size))}"]
    if too_long or any(output.shape != inputs[0].shape for output in outputs):
        return lines
    error = typical_error(inputs, outputs)
    if math.isfinite(error):
        lines.append(f"typical error = norm(result - exact sum) / norm(exact sum) = {percent(error)}")
    return lines


def _by_rank(samples: Sequence[Sample]) -> list[str]:
    lines = [f"rank {rank}      {_text(sample)}" for rank, sample in enumerate(samples[:MAX_RANKS])]
    if len(samples) > MAX_RANKS:
        lines.append(f"... {plural(len(samples) - MAX_RANKS, 'more rank')}")
    return lines


def _text(sample: Sample) -> str:
    return array_texts([sample], WIDTH)[0]
