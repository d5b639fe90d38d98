"""Puts an `Assessment` into the words of a summary and of a verdict."""

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np

from ..ranks import number_warnings
from ..trace._assessment import OVERFLOWED, USE_CHECK, Assessment, Code, Loss, Outputs
from ..trace._numbers import Array
from ..trace.provenance import Provenance
from ..verdicts import WrongResult
from ..wires.dtypes import is_float
from ._assess import Difference
from ._dry_run import Findings, final_counts
from .reference import reference
from .spec import RunSpec

TEST_THE_CODE = "to test the code, use rl.check"


class Summary(NamedTuple):
    """What a `Run` says about its result."""

    assessment: Assessment
    words: str
    verdict: WrongResult | None = None


def words_for(found: Assessment, findings: Findings, spec: RunSpec, probe: Provenance | None) -> str:
    """Describe the result of an all-reduce."""
    op = spec.op
    if found.overflowed:
        if found.wrong_result:
            return f"{OVERFLOWED}; {_symptom(found, probe, spec.ranks)}"
        if found.outputs is Outputs.UNDECIDED:
            return f"{OVERFLOWED}; {TEST_THE_CODE}"
        if found.loss is Loss.OVERFLOW_BY_ORDER:
            return "the sum overflows in some orders of adding"
        return OVERFLOWED
    if found.hidden_mistake:
        return f"the code {findings.mistake}; these inputs hide the mistake, so use rl.check"
    if found.outputs is Outputs.MEAN:
        if found.loss is Loss.ROUNDING:
            return clauses("every rank holds a rounded mean, not the sum", found.error_text("mean"))
        return "every rank holds the mean, not the sum"
    if found.outputs is Outputs.WRONG:
        words = clauses(_symptom(found, probe, spec.ranks), found.error_text(op))
        if found.error and found.code is Code.UNKNOWN:
            words += f"; {TEST_THE_CODE}"
        return words
    if found.outputs is Outputs.UNDECIDED:
        return f"{clauses(_agreement(found), found.error_text(op))}; this run {USE_CHECK}"
    if found.loss is Loss.CUT:
        return str(number_warnings.on_cut(spec.dtypes.wire))
    if found.loss in (Loss.NONE, Loss.WRAPPED):  # a remark follows that names the integer type
        return f"every rank holds the {op}"
    if found.ranks_agree:
        return clauses(f"every rank holds a rounded {op}", found.error_text(op))
    return clauses(f"ranks hold different roundings of the {op}", found.error_text(op))


def _symptom(found: Assessment, probe: Provenance | None, ranks: int) -> str:
    """Describe a wrong result by the inputs that its chunks contain, if those explain it."""
    counts = final_counts(probe, ranks)
    if counts is None or set(counts) == {1}:
        if found.ranks_agree:
            return "ranks agree on a wrong result"
        return "ranks differ"
    if len(set(counts)) == 1 and counts[0] is not None:
        return f"every gradient counted {counts[0]} times"
    return f"{_agreement(found)}, {counts.count(1)} of {len(counts)} chunks complete"


def evidence(
    found: Assessment, difference: Difference | None, findings: Findings, spec: RunSpec, outputs: Sequence[Array]
) -> str:
    """The first line of the verdict."""
    if difference is None:
        if found.loss in (Loss.NONE, Loss.ROUNDING):
            return f"the code {findings.mistake or 'scales the sum'}"
        return "its sums overflow, and not every chunk holds every gradient once"
    return quote(difference, spec, outputs)


def quote(difference: Difference, spec: RunSpec, outputs: Sequence[Array]) -> str:
    """Set a wrong element, as the caller gets it, beside its right value."""
    rank, index, expected = difference
    output = outputs[rank].reshape(-1)
    if index is None:
        return f"rank {rank} returned {output.size} elements, {spec.buffers[0].size} were expected"
    if is_float(spec.dtypes.input):  # the buffers may have rounded the inputs
        terms = [array.flat[index : index + 1] for array in spec.inputs]
        expected = reference(terms, spec.op, terms[0].dtype).values[0]
    right = np.asarray(expected)
    if spec.op == "mean":
        right = right / spec.ranks
    if output[index] == right:  # a conversion has hidden the difference
        return f"rank {rank} computed a wrong result in {spec.dtypes.sum.name}"
    return f"rank {rank}, element {index}: {output[index]}, the {spec.op} is {right}"


def _agreement(found: Assessment) -> str:
    if found.ranks_agree:
        return "ranks agree"
    return "ranks differ"


def clauses(*texts: str) -> str:
    return ", ".join(filter(None, texts))
