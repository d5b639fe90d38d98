"""Give the outcome of any exercise the student's code with its values, and what it printed.

The helpers that run an answer (`ask`, `play` and `simulate`) register each run as an `Attempt`. When a check fails, the
last one is the failing case, and `judged` has it repeated and explained.
"""

import contextlib
import re
from collections.abc import Iterator, Sequence
from contextvars import ContextVar
from dataclasses import dataclass, field, replace
from typing import Any, TypeVar

from ...programs.simulation import simulate_program
from ...wires.network import ROUNDS
from .._feedback.explain import Attempt as Attempt
from .._feedback.explain import explain
from .._feedback.report import Report

# The verdicts in an outcome's text are for the grader.
CODE = re.compile(r"\b(DEADLOCK|EXCEPTION|EXITED|KILLED|MISMATCH|STALL|WRONG_RESULT): | \(STALL\)")
LEAD = re.compile(r"not right yet(, with \d+ ranks)?: ")
Cases = TypeVar("Cases")


@dataclass
class Attempts:
    last: Attempt | None = None
    small: bool = False  # whether this run is on the small cases
    has_small: bool = False
    known: dict[Any, Any] = field(default_factory=dict)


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


def known() -> dict[Any, Any]:
    """Return a cache that a check shares with its run on the small cases."""
    attempts = _attempts.get()
    return attempts.known if attempts else {}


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
    """Return the report for the outcome `text`. `printed` is all that the check's runs printed."""
    lines = CODE.sub(lambda code: "deadlock: " * (code[1] == "DEADLOCK"), text).split("\n")
    if attempt is None:
        return Report(lines, printed=printed)
    lines = [
        line for line in lines if not line.endswith(("Does it return its answer?", "inputs are unchanged"))
    ] or lines
    lead = match[0] if (match := LEAD.match(lines[0])) else ""
    if error := attempt.error:
        attempt = replace(attempt, verdict=error.verdict, rank=attempt.rank if error.rank is None else error.rank)
    return explain(replace(attempt, lines=[lines[0].removeprefix(lead), *lines[1:]], lead=lead), printed)
