"""Give the outcome of any exercise the student's code with its values, and what it printed.

The helpers that run an answer (`ask`, `play` and `simulate`) register each run as an `Attempt`. When a check fails, the
last one is the failing case, and `judged` has it repeated and explained.
"""

import ast
import contextlib
import re
from collections.abc import Callable, Iterator, Sequence
from contextvars import ContextVar
from dataclasses import dataclass, replace
from typing import Any, TypeVar

from ...programs.simulation import simulate_program
from ...trace._values import shown
from ...verdicts import RinglabError
from ...wires.network import ROUNDS
from .._feedback import causes, errors, phrases, python_rules, search, waits
from .._feedback.errors import Account
from .._feedback.example import Example
from .._feedback.execution import Execution, Rank, is_array
from .._feedback.repeat import Job, Repeat, best_effort, repeat
from .._feedback.report import Report
from .._feedback.table import Style, build_table

# The verdicts in an outcome's text are for the grader.
CODE = re.compile(r"\b(DEADLOCK|EXCEPTION|EXITED|KILLED|MISMATCH|STALL|WRONG_RESULT): | \(STALL\)")
LEAD = re.compile(r"not right yet(, with \d+ ranks)?: ")
Cases = TypeVar("Cases")
Locate = Callable[[Execution, Rank], Account | None]


@dataclass(frozen=True)
class Attempt:
    """A run of an answer that can be repeated as `job(watch, *case)` for one of `cases`.

    `error` is what ended it, `case` the one that failed, and `rank` the one to show. `needs` are the positions of the
    parameters that the result must depend on. `locate` points to the step that a checker's diagnosis is about, and
    `fix` is the checker's hint.
    """

    job: Job
    cases: Sequence[Sequence[Any]]
    ranks: int
    timeout: float
    error: RinglabError | None = None
    case: int | None = None
    rank: int = 0
    needs: Sequence[int] = ()
    unit: str = "pass"
    locate: Locate | None = None
    fix: str = ""
    example: Example | None = None
    call: int | None = None
    event: tuple[str, int] | None = None


@dataclass
class Attempts:
    last: Attempt | None = None
    small: bool = False  # whether this run is on the small cases
    has_small: bool = False


_attempts: ContextVar[Attempts | None] = ContextVar("attempts", default=None)


@contextlib.contextmanager
def collecting(small: bool = False) -> Iterator[Attempts]:
    """Keep the last attempt of a check."""
    token = _attempts.set(attempts := Attempts(small=small))
    try:
        yield attempts
    finally:
        _attempts.reset(token)


def choose(realistic: Cases, small: Cases) -> Cases:
    """Return the cases that decide the verdict, or the small ones when a failed check runs again for its report."""
    if (attempts := _attempts.get()) is None:
        return realistic
    attempts.has_small = True
    return small if attempts.small else realistic


def register(attempt: Attempt) -> None:
    if (attempts := _attempts.get()) is not None:
        attempts.last = attempt


def point_to(**facts: Any) -> None:
    """Set fields of the last attempt, such as the `case` that is being judged."""
    if (attempts := _attempts.get()) is not None and attempts.last is not None:
        attempts.last = replace(attempts.last, **facts)


def program_job(watch: Any, program: Any, args: Sequence[Any], ranks: int, network: Any = ROUNDS) -> None:
    """The job that repeats `launch(program, ranks, args=args)`."""
    simulate_program(program, args, ranks, network, watch=watch)


def report_on(text: str, attempt: Attempt | None, printed: str) -> Report:
    """Return the report for the failing outcome `text`. `printed` is all that the check's runs printed."""
    lines = CODE.sub(lambda code: "deadlock: " * (code[1] == "DEADLOCK"), text).split("\n")
    again = _repeat(attempt) if attempt else None
    printed = (again and again.printed) or printed
    if attempt and again and again.execution and again.execution.ranks:
        with best_effort():
            return replace(_explained(lines, attempt, again.execution, printed), example=attempt.example)
    return Report(lines, printed=printed, example=attempt.example if attempt else None)


def _explained(lines: list[str], attempt: Attempt, execution: Execution, printed: str) -> Report:
    rank = _rank_to_show(execution, attempt)
    cause, account = _diagnose(execution, rank, attempt)
    if cause is None and account is None:
        last = rank.main.steps[-1]
        says_more = len(rank.steps) > 1 or execution.size > 1 or not isinstance(last.node, ast.Return)
        table = build_table(execution, last, False, None, Style(attempt.unit)) if says_more else None
        return Report(lines, table=table, printed=printed)
    lead = match[0] if (match := LEAD.match(lines[0])) else ""
    if account and (attempt.error or rank.failing):  # this replaces the error's own text
        told = "\n".join(attempt.error.lines) if attempt.error else ""
        said = [*account.sentences, *(line for line in lines[1:] if line not in told)]
    else:
        said = [phrases.sentence(lines[0].removeprefix(lead)), *lines[1:], *(account.sentences if account else ())]
    if cause:  # the checker's hints are about the symptom
        kept = 1 + 2 * cause.partial if attempt.needs or attempt.error or rank.failing else len(said)
        said = [cause.text, *(one for one in said[:kept] if not re.search("gives None|return its answer", one))]
    found = cause or account
    assert found is not None
    step, marked = (
        (found.step, True)
        if isinstance(found, causes.Cause)
        else (found.source or found.focus.step, found.focus.wrong_step)
    )
    table = build_table(
        execution, step, marked, (step.frame.file, found.guilty) if found.guilty else None, Style(attempt.unit)
    )
    fix = found.fix or attempt.fix * (cause is None)
    if (
        not fix
        and account
        and not isinstance(step.node, ast.If)
        and rank.finished
        and len(behind := phrases.lines_behind(step)) > 1
    ):
        fix = f"That value is made on lines {phrases.in_a_list(behind, 9)}. Go through them in the table, and find the"
        fix += " first value that you did not expect."
    return Report(said, cause.stress if cause else "", "", table, printed, lead or "not right yet: ", fix)


def _rank_to_show(execution: Execution, attempt: Attempt) -> Rank:
    """The rank that the error or the checker names, unless only others have raised."""
    number = attempt.error.rank if attempt.error and attempt.error.rank is not None else attempt.rank
    return min(execution.ranks.values(), key=lambda rank: (rank.failing is None, rank.number != number))


def _diagnose(execution: Execution, rank: Rank, attempt: Attempt) -> tuple[causes.Cause | None, Account | None]:
    """The cause, if the run proves one, and an account of the step at which it goes wrong, if that is known."""
    verdict = attempt.error.verdict if attempt.error else ""
    endless = (causes.endless_loop(one) for one in execution.ranks.values() if one.end == "cut")
    if verdict == "STALL" and (cause := next(filter(None, endless), None)):
        return cause, None
    account = waits.explain_collectives(execution) if verdict in ("MISMATCH", "DEADLOCK") else None
    account = account or (attempt.locate(execution, rank) if attempt.locate else None)
    account = account or (waits.explain_stall(execution) if verdict == "STALL" else None)
    if rank.failing and verdict != "MISMATCH":
        account = account or errors.explain_exception(rank, execution.size > 1)
    focus = account.focus if account else causes.Focus(rank.main.steps[-1], wrong_step=False)
    parameters = focus.step.frame.root.parameters
    needs = [parameters[position] for position in attempt.needs if position < len(parameters)]
    cause = search.find_cause(execution, replace(focus, needs=needs))
    result = rank.main.value
    if (
        cause is None
        and execution.is_complete
        and ("nan" in shown(result) or (is_array(result) and result.get("fill") == 0))
    ):
        cause = python_rules.spread_nan(execution)
    return cause, account


def _repeat(attempt: Attempt) -> Repeat | None:
    """Repeat the failing case: the only one, or the first that ends in an error. None if that is not known."""
    endless = attempt.error is not None and attempt.error.verdict == "STALL"
    cases = attempt.cases if attempt.case is None else attempt.cases[attempt.case :][:1]
    if attempt.error is None and len(cases) != 1:
        return None
    for case in cases[:8]:
        again = repeat(attempt.job, case, attempt.ranks, timeout=attempt.timeout, endless=endless, about=[attempt.rank])
        if len(cases) == 1 or again.execution is None or not again.execution.is_complete:
            return again
    return None
