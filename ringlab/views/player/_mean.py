"""The division that turns the sums in the picture into a mean."""

from typing import NamedTuple

import numpy as np

from ...ranks.reduction import result_of
from ...trace._assessment import SPOILED
from ...trace._notation import Notation
from ...trace.trace import Trace


class Division(NamedTuple):
    equation: str  # such as "1111 ÷ 4 = 277.75", or empty if the numbers are not known
    sentence: str


def division(trace: Trace, chunk: int, index: int, rank: int) -> Division:
    """Describe how a rank divided one element of a chunk. It is called a mean only if the sum is right."""
    words = f"The outputs are divided by {trace.ranks}"
    if rank in complete_on(trace, chunk) and not trace._wrong and trace._assessment.loss not in SPOILED:
        words = f"Dividing by {trace.ranks} gives {trace._assessment.held('mean')}"
    unknown = Division("", f"{words}.")
    if trace._recorded is None or rank >= len(trace._recorded.numbers.ranks):
        return unknown
    numbers = trace._recorded.numbers
    total = numbers.held(rank, trace.by_rank(rank), trace.rounds)[chunk][index : index + 1]
    outputs = numbers.ranks[rank].output
    output = outputs[chunk][index : index + 1]
    expected = result_of(total, total.shape, output.dtype, "mean", trace.ranks)
    if not total.size or total.dtype.kind == "c" or not np.array_equal(expected, output):
        return unknown

    equation = Notation.of(numbers).division(total[0], trace.ranks, output[0])
    where = ""
    if any((values != output).any() for values in outputs):
        where = f" (element {numbers.edges[chunk] + index})"
    return Division(equation, f"{words}: {equation}{where}.")


def complete_on(trace: Trace, chunk: int) -> list[int]:
    """Return the ranks on which a chunk is known to end with every input exactly once."""
    if not trace.provenance:
        return []
    ranks, holds = list(range(trace.ranks)), trace.holds(trace.rounds - 1)
    return [rank for rank in ranks if sorted(holds[rank][chunk] or ()) == ranks]
