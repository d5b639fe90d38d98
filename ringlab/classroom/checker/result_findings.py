"""Findings that know what is wrong with the result, but not at which step it went wrong.

The dry run sees the chunks only at calls of `send` and `recv`, so it dates every change to the call before it. That
call is not to blame if one of ringlab's algorithms made it, or if the code after the last message made the change.
"""

from .finding import Finding
from .observed_steps import Seen, Step

GOALS = {
    "allreduce": "the sum over all ranks",
    "mean": "the mean over all ranks",
    "reduce_scatter": "one complete chunk on each rank",
    "all_gather": "every complete chunk on every rank",
}
SCALED = ("sum_not_mean", "mean_not_sum", "divided", "counted")  # the result is a multiple of the sum
# Families whose text describes the final chunks, and those whose hints hold wherever the mistake is.
TEXT_HOLDS = (*SCALED, "shifted")
MISSING_ROUNDS = ("adding_missing", "copying_missing", "adds_too_short", "copies_too_short")
HINTS_HOLD = ("sum_not_mean", "mean_not_sum", "divided", "weighed", "floor", "zeros", "wrong_start", *MISSING_ROUNDS)
ABOUT_THE_RETURN = ("reordered", "not_one_each")


def without_blame(seen: Seen, finding: Finding, what: str) -> Finding:
    """Return a finding of a wrong result without its step, round and line, unless the student's own step caused it."""
    if finding.family in ABOUT_THE_RETURN or not _has_no_culprit(seen, finding.step, what):
        return finding
    plain = plainly(finding, what)
    text = finding.text if finding.family in TEXT_HOLDS else plain.text
    family = finding.family if finding.family in (*TEXT_HOLDS, *HINTS_HOLD, "strange") else plain.family
    return plain._replace(text=text, family=family)


def for_hints(finding: Finding) -> Finding:
    """Return the finding with a family whose hints assume no more than is known."""
    return finding._replace(family="result") if finding.result_only and finding.family not in HINTS_HOLD else finding


def plainly(finding: Finding, what: str) -> Finding:
    """Return a finding that says only that the result is wrong."""
    text, where = f"the result is not {GOALS[what]}", "Compare your result with the expected one."
    return Finding("WRONG_RESULT", "result", text, finding.rank, chunk=finding.chunk, where=where, result_only=True)


def _has_no_culprit(seen: Seen, step: Step | None, what: str) -> bool:
    if step is None:
        return any(seen.data.delegated)
    if seen.is_delegated(step):
        return True
    is_last = step is seen.programs[step.rank][-1]
    carried = sum(len(part) if part else seen.ranks for part in step.parts)  # chunks, at most
    return what == "mean" and is_last and len(step.changes) > carried
