"""The one path from a failed check to its report.

A checker supplies an `Attempt`. Its failing case is repeated and recorded, the wrong value is located, and a cause is
sought among the steps that feed it. If the repeat ends differently, the report has only what the checker has judged.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from ...trace._source_text import has_changed
from ...utils.best_effort import log_and_continue
from ...utils.source_locations import file_name
from ...verdicts import RinglabError
from . import errors, symptoms, waits
from .causes import Evidence, find_cause
from .example import Example
from .execution import Execution, Rank
from .phrases import code, sentence
from .report import Report
from .rerun import Job, Repeat, repeat
from .step_notes import Account, Focus
from .table import Style, build_table

Locate = Callable[[Execution, Rank], Account | None]
MAX_REPEATS = 8
WAITING = ("DEADLOCK", "MISMATCH", "STALL")


@dataclass(frozen=True)
class Attempt:
    """A run of an answer that can be repeated as `job(watch, *case)` for one of `cases`.

    Attributes
    ----------
    error, verdict, exception
        What ended the run, if it did not return. `exception` is the name of its type, where that is known.
    returned_none
        Whether the answer returned None in place of a result.
    case, rank, call
        The case that failed, the rank with the wrong value, and which of that rank's calls of the answer made it.
    event
        The kind and number of the note or "collective" that has the first wrong value, if that is not the result.
        A third item is the position of the argument.
    locate
        Finds the wrong step, for a checker that knows more than `event` can say.
    needs
        The positions of the parameters that the result must depend on.
    confirm
        Given a case and its repeat, returns None if that did not fail as the judged run did, and else fields to set.
    unit, style, legend
        The word for a column of the table, its other conventions, and a remark on its numbers.
    fix
        The checker's reminder of what the task requires.
    lines, lead
        What the checker says, and the words before that which give the verdict.
    """

    job: Job
    cases: Sequence[Sequence[Any]]
    ranks: int
    timeout: float
    error: RinglabError | None = None
    verdict: str = ""
    exception: str = ""
    returned_none: bool = False
    case: int | None = None
    rank: int = 0
    call: int | None = None
    event: tuple[str, int] | tuple[str, int, int] | None = None
    locate: Locate | None = None
    needs: Sequence[int] = ()
    confirm: Callable[[int, Repeat], dict[str, Any] | None] | None = None
    example: Example | None = None
    unit: str = "pass"
    style: Style = field(default_factory=Style)
    legend: str = ""
    fix: str = ""
    lines: Sequence[str] = ()
    lead: str = ""


def explain(attempt: Attempt, printed: str = "") -> Report:
    """Return the report on a failed attempt. `printed` is what the judged runs printed."""
    numbers = range(len(attempt.cases))[:MAX_REPEATS] if attempt.case is None else [attempt.case]
    if len(numbers) > 1 and not attempt.verdict:  # the failure is about several cases together
        numbers = []
    for number in numbers:
        how: dict[str, Any] = {"timeout": attempt.timeout, "endless": attempt.verdict == "STALL", "call": attempt.call}
        again = repeat(attempt.job, attempt.cases[number], attempt.ranks, about=[attempt.rank], **how)
        if again.execution is None:
            return _as_judged(attempt, again.printed or printed)
        fields = attempt.confirm(number, again) if attempt.confirm else {}
        if fields is not None and _ends_alike(attempt, again.execution, len(numbers) > 1):
            attempt = replace(attempt, **fields)
            report = _as_judged(attempt, again.printed or printed)
            if notice := _why_no_table(again.execution):
                return replace(report, lines=[*report.lines, notice])
            with log_and_continue():
                return _explained(attempt, again.execution, report) if again.execution.ranks else report
            return report
    remark = ["There is no table, because ringlab could not record this failure step by step."] * bool(numbers)
    return _as_judged(replace(attempt, lines=[*attempt.lines, *remark]), printed)


def _as_judged(attempt: Attempt, printed: str) -> Report:
    return Report(attempt.lines, printed=printed, lead=attempt.lead, reminder=attempt.fix, example=attempt.example)


def _ends_alike(attempt: Attempt, execution: Execution, one_of_several: bool) -> bool:
    """Whether a repeat has raised only what the judged run did, and has not returned where that did not."""
    raised = [rank.error for rank in execution.ranks.values() if rank.error]
    if raised and attempt.verdict not in ("MISMATCH", "EXITED", "NOT_WRITTEN"):
        if attempt.verdict == "EXCEPTION" and not attempt.exception:
            return True
        return any(error["type"] == attempt.exception or error["instead"] for error in raised)
    return not (one_of_several and execution.is_complete and attempt.verdict in (*WAITING, "EXCEPTION"))


def _why_no_table(execution: Execution) -> str:
    for file in filter(has_changed, execution.files):
        return (
            f"{code(file_name(file))} has changed since it was imported, and this check ran the imported code."
            " Restart the kernel, or call `importlib.reload` on the module and import its functions again."
        )
    missing = execution.files and not execution.ranks
    return "There is no table, because Python has not kept this function's source." * bool(missing)


def _explained(attempt: Attempt, execution: Execution, report: Report) -> Report:
    rank = min(execution.ranks.values(), key=lambda one: (one.failing is None, one.number != attempt.rank))
    symptom, cause = Account(Focus(rank.main.steps[-1], wrong_step=False), []), None
    with log_and_continue():
        symptom = _symptom(attempt, execution, rank) or symptom
        if attempt.verdict not in ("STALL", "OVER_BOUND"):
            error = f"{rank.error['type']}: {rank.error['text']}" if rank.error else ""
            cause = find_cause(Evidence(execution, symptom.focus, attempt.needs, error, _involves_none(attempt, error)))
    cause = None if cause and cause.sentences[0] in symptom.sentences else cause
    first, *more = attempt.lines
    if symptom.has_symptom:
        told = "\n".join(attempt.error.lines) if attempt.error else ""
        lines = [*symptom.sentences[: 1 if cause else None], *(line for line in more if line not in told)]
    else:
        lines = [sentence(first), *more, *symptom.sentences[: symptom.focus.wrong_step if cause else None]]
    found = cause or symptom
    step = found.source or found.focus.step
    guilty = (step.frame.file, found.guilty) if found.guilty else None
    centre = step if guilty else found.focus.step
    marked = found.focus.wrong_step and bool(found.sentences)
    if not marked and not guilty:
        messages = filter(attempt.style.in_wrong_round, rank.steps)
        centre = next(map(symptoms.outermost, messages), centre)
    table = build_table(execution, centre, marked, guilty, replace(attempt.style, unit=attempt.unit))
    if rank.failing or (cause and not cause.is_aside):
        report = replace(report, reminder="")
    if cause:
        lines = [*lines, *cause.sentences] if cause.is_aside else [*cause.sentences, *lines]
    return replace(report, lines=lines, table=table, legend=attempt.legend, fix=found.fix, account=found)


def _involves_none(attempt: Attempt, error: str) -> bool:
    """Whether None is in the result, or Python's exception mentions it."""
    result = attempt.example.actual if attempt.example else ()
    parts = result if isinstance(result, (list, tuple)) else [result]
    return attempt.returned_none or "None" in error or any(part is None for part in parts)


def _symptom(attempt: Attempt, execution: Execution, rank: Rank) -> Account | None:
    """Locate the first wrong value: a wait, what the checker points to, an exception, or else the result."""
    found = waits.explain_wait(execution, rank, attempt.verdict)
    found = found or (attempt.locate(execution, rank) if attempt.locate else None)
    if rank.failing and attempt.verdict != "MISMATCH":
        found = found or errors.explain_exception(execution, rank)
    if found or not rank.finished:
        return found and replace(found, has_symptom=found.has_symptom or not execution.is_complete)
    return (attempt.event and symptoms.at_event(rank, *attempt.event)) or symptoms.at_return(execution, rank)
