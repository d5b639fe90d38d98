"""Give the outcome of any exercise the student's code with its values, and what it printed.

The helpers that run an answer (`ask`, `play` and `simulate`) register each run as an `Attempt`. When a check fails, the
last one is the failing case, and `judged` has it repeated and explained.
"""

import contextlib
from collections.abc import Iterator, Sequence
from contextvars import ContextVar
from dataclasses import dataclass, field, replace
from typing import Any, TypeVar

from ...programs.simulation import simulate_program
from ...wires.network import ROUNDS
from ..feedback.explain import Attempt as Attempt
from ..feedback.explain import explain
from ..feedback.report import Report
from .failure import Failure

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
    """Return the cases that decide the verdict, or the small ones when a failed check runs again for its report.

    This is for the capstone, whose jobs are too large to show, and for showing one exchange of lesson 05's ring.
    """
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


def report_on(failure: Failure, attempt: Attempt, printed: str) -> Report:
    """Return the report on the attempt that failed. `printed` is all that the check's runs printed."""
    if attempt.error and attempt.error.rank is not None:
        attempt = replace(attempt, rank=attempt.error.rank)
    if failure.verdict != "WRONG":
        attempt = replace(attempt, verdict=failure.verdict, exception=failure.exception[0])
    return explain(replace(attempt, lines=failure.lines, lead=failure.lead), printed)
