"""The words and the verdict of a run, from its `Assessment`."""

import dataclasses
from collections.abc import Sequence
from typing import NamedTuple

from ..ranks import number_warnings
from ..ranks.backend import backend_of
from ..trace._assessment import OVERFLOWED, USE_CHECK, Assessment, Code, Loss, Outputs
from ..trace._numbers import Array
from ..trace.provenance import Provenance
from ..verdicts import WrongResult
from ._assess import Difference, assess, lost_values
from ._dry_run import Findings, final_counts, findings_of
from ._precision import cast_advice, describe_formats
from .postconditions import judge_other_promise, promise_of
from .spec import Outcome, RunSpec
from .wraps import never_struck


class Summary(NamedTuple):
    """What a `Run` says about its result."""

    assessment: Assessment
    words: str
    verdict: WrongResult | None


def summarize(spec: RunSpec, probe: Provenance | None, outcome: Outcome, outputs: Sequence[Array]) -> Summary:
    """Compare a run with what its algorithm promises. This also warns about numbers that were lost."""
    if promise_of(spec.function) == "allreduce":
        summary = _of_allreduce(spec, probe, outcome, outputs)
    else:
        summary = _of_other_collective(spec, probe, outcome, outputs)
    dtypes = spec.dtypes
    remarks = number_warnings.on_numbers(spec.inputs, outputs, outcome.returned, spec.op, dtypes.sum, dtypes.wire)
    remarks += never_struck(spec.wraps, probe, outcome.programs, backend_of(spec.wire).simulated)
    remarks += describe_formats(spec, outcome)
    if advice := _advice(summary.assessment, spec, outcome):
        remarks.append(advice)
    if remarks:
        return summary._replace(words=f"{summary.words} ({'; '.join(remarks)})")
    return summary


def _of_allreduce(spec: RunSpec, probe: Provenance | None, outcome: Outcome, outputs: Sequence[Array]) -> Summary:
    findings = findings_of(probe, spec.op)
    assessment, difference = assess(spec, probe, findings, outcome, outputs)
    words, verdict = _words(assessment, findings, spec, probe), None
    if assessment.wrong_result:
        lines = [_evidence(assessment, difference, findings, spec, outcome), words]
        if advice := _advice(assessment, spec, outcome):
            lines.append(advice)
        verdict = WrongResult(*lines, rank=difference and difference.rank)
    if not spec.compressed or assessment.code is Code.WRONG:
        return Summary(assessment, words, verdict)

    from .compressed import judge_compressed

    judged = judge_compressed(words, verdict, spec.function, spec.buffers, outputs, spec.op, probe)
    if judged == (words, verdict):
        return Summary(assessment, words, verdict)
    own = _with_own_rules(assessment.code, assessment.overflowed, *judged)
    return own._replace(assessment=dataclasses.replace(own.assessment, measured=assessment.measured))


def _of_other_collective(
    spec: RunSpec, probe: Provenance | None, outcome: Outcome, outputs: Sequence[Array]
) -> Summary:
    words, verdict = judge_other_promise(spec, outcome.returned, probe)
    return _with_own_rules(Code.UNKNOWN, bool(lost_values(spec.inputs, outputs).size), words, verdict)


def _with_own_rules(code: Code, overflowed: bool, words: str, verdict: WrongResult | None) -> Summary:
    """The summary of a run that does not promise the exact sum on every rank. An overflow still comes first."""
    assessment = Assessment(code)
    if verdict is not None:
        assessment = Assessment(code, Outputs.WRONG)
    if not overflowed:
        return Summary(assessment, words, verdict)
    assessment = dataclasses.replace(assessment, loss=Loss.OVERFLOW)
    if verdict is None:
        return Summary(assessment, OVERFLOWED, None)
    return Summary(assessment, f"{OVERFLOWED}; {words}", verdict)


def _words(found: Assessment, findings: Findings, spec: RunSpec, probe: Provenance | None) -> str:
    op = spec.op
    if found.overflowed:
        if found.wrong_result:
            return f"{OVERFLOWED}; {_symptom(found, probe, spec.ranks)}"
        if found.outputs is Outputs.UNDECIDED:
            return f"{OVERFLOWED}; to test the code, use rl.check"
        if found.loss is Loss.OVERFLOW_BY_ORDER:
            return "the sum overflows in some orders of adding"
        return OVERFLOWED
    if found.hidden_mistake:
        return f"the code {findings.mistake}; these inputs hide the mistake, so use rl.check"
    if found.outputs is Outputs.MEAN:
        if found.loss is Loss.ROUNDING:
            return _clauses("every rank holds a rounded mean, not the sum", found.error_text("mean"))
        return "every rank holds the mean, not the sum"
    if found.outputs is Outputs.WRONG:
        words = _clauses(_symptom(found, probe, spec.ranks), found.error_text(op))
        if found.error and found.code is Code.UNKNOWN:
            words += "; to test the code, use rl.check"
        return words
    if found.outputs is Outputs.UNDECIDED:
        return f"{_clauses(_agreement(found), found.error_text(op))}; this run {USE_CHECK}"
    if found.loss is Loss.CUT:
        return str(number_warnings.on_cut(spec.dtypes.wire))
    if found.loss is Loss.NONE:
        return f"every rank holds the {op}"
    if found.ranks_agree:
        return _clauses(f"every rank holds a rounded {op}", found.error_text(op))
    return _clauses(f"ranks hold different roundings of the {op}", found.error_text(op))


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


def _evidence(
    found: Assessment, difference: Difference | None, findings: Findings, spec: RunSpec, outcome: Outcome
) -> str:
    """The first line of the verdict."""
    if difference is None:
        if found.loss in (Loss.NONE, Loss.ROUNDING):
            return f"the code {findings.mistake or 'scales the sum'}"
        return "its sums overflow, and not every chunk holds every gradient once"
    rank, index, expected = difference
    returned = outcome.returned[rank]
    if index is None:
        return f"rank {rank} returned {returned.size} elements, {spec.buffers[0].size} were expected"
    name = spec.op
    if name == "mean":  # the division comes later
        name = "sum"
    return f"rank {rank}, element {index}: {returned[index]}, the {name} is {expected}"


def _advice(found: Assessment, spec: RunSpec, outcome: Outcome) -> str:
    if found.outputs is Outputs.WRONG and found.code is not Code.WRONG:
        return cast_advice(spec, outcome)
    return ""


def _agreement(found: Assessment) -> str:
    if found.ranks_agree:
        return "ranks agree"
    return "ranks differ"


def _clauses(*texts: str) -> str:
    return ", ".join(filter(None, texts))
