"""A learner's program on real ranks, for an exercise that is not an all-reduce: what it returned, and what it sent."""

from ...programs.launch import launch
from ...ranks.supervision.reports import UNCHANGED
from ...trace.source import signature_of
from ...verdicts import RinglabError
from ..feedback.report import Lead
from .attempt_reports import Attempt, point_to, program_job, register
from .failure import NOT_RIGHT, Diagnosis, exception_of, line_of
from .outcome import Failed, Outcome, wrong

TIMEOUT = 10.0  # seconds


def play(function, ranks, case, play_case, example, wire=None):
    """(what came back from each rank, bytes sent by all ranks). An error in the run ends the `judged` check.

    play_case(comm, function, *case) runs on every rank, and returns plain data.
    example describes the case if the run ends in an error: an Example, or a function of the rank that failed.
    """
    register(Attempt(program_job, [(play_case, (function, *case), ranks)], ranks, TIMEOUT))
    try:
        returned = launch(_play, ranks, wire, args=(function, case, play_case), timeout=TIMEOUT, progress=False)
    except RinglabError as error:
        rank = error.rank or 0
        point_to(example=example(rank) if callable(example) else example, rank=rank)
        raise Failed(failure(error, ranks)) from None
    return list(returned), sum(returned.sent)


def failure(error, ranks=None):
    """The Outcome of a run of an answer that ended in an error."""
    lines = [line for line in error.lines[:3] if not line.startswith(UNCHANGED)]
    told = "\n".join(lines)
    brief = f"deadlock: {told}" if error.verdict == "DEADLOCK" else told
    lead = Lead(f"not right yet, with {ranks} ranks: ", f" with {ranks} ranks") if ranks else NOT_RIGHT
    return ended_by(error, Diagnosis(f"{error.verdict}: {told}", brief), lead)


def ended_by(error: RinglabError, problem: str, lead: str = NOT_RIGHT) -> Outcome:
    """The Outcome of a run that ended in an error, in a checker's own words."""
    point_to(error=error)
    cause = {"exception": exception_of(error), "reason": error.reason}
    return wrong(problem, lead, verdict=error.verdict, line=line_of(error), **cause)


def _play(comm, function, case, play_case):
    return play_case(comm, function, *case)


def two(answer):
    """Both things that a function returned, as a tuple, a list or an array; None where there are not two."""
    try:
        first, second = answer
    except (TypeError, ValueError):
        return None
    return first, second


def takes(function, *names):
    """None, or the Outcome of a function that cannot be called with as many arguments."""
    try:
        signature_of(function).bind(*names)
    except ValueError:  # code in C, which does not tell
        return None
    except TypeError:
        name = getattr(function, "__name__", "your function")
        call = f"{name}({', '.join(names)})"
        return wrong(f"it is called as {call} and does not take that argument list", wrong_signature=True)
    return None


def require_signature(function: object, *names: str) -> None:
    """End a `judged` check if the function cannot be called with as many arguments."""
    if (refused := takes(function, *names)) is not None:
        raise Failed(refused)
