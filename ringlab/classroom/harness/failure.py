"""Why a check did not pass, as data. The grader and the report read these fields, and never the message."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Self

from ...verdicts import RinglabError
from ..feedback.report import Lead

NOT_RIGHT = Lead("not right yet: ")
WRONG_RESULT = "the result is wrong"


@dataclass(frozen=True)
class Failure:
    """The facts behind a failed `Outcome`.

    Attributes
    ----------
    verdict
        WRONG, NOT_WRITTEN, BORROWED, or the verdict of the error that ended the run.
    lead, lines
        How the report opens. Unlike the outcome's text, the lines leave the call and its values to the report's case.
    line
        The line of the student's code at which the run ended, or 0.
    exception
        The type and the message of what the answer raised.
    reason
        The `reason` of the error that ended the run.
    wrong_signature
        Whether the function does not take the exercise's arguments, and so may be meant for another one.
    """

    verdict: str = "WRONG"
    lead: str = NOT_RIGHT
    lines: Sequence[str] = ()
    line: int = 0
    exception: tuple[str, str] = ("", "")
    wrong_signature: bool = False
    reason: str | None = None


class Diagnosis(str):
    """What is wrong, in words that stand alone. `brief` is for a report, whose case already shows the values."""

    brief: str

    def __new__(cls, text: str, brief: str = WRONG_RESULT) -> Self:
        diagnosis = super().__new__(cls, text)
        diagnosis.brief = brief
        return diagnosis


def exception_of(error: object) -> tuple[str, str]:
    """Return the type and message of the exception on a rank that caused an error, or two empty strings."""
    return getattr(error, "_exception", ("", ""))


def line_of(error: RinglabError) -> int:
    """Return the line at which a rank raised, stalled or waited, or 0."""
    for wait in getattr(error, "waits", ()):
        if wait.rank == error.rank:
            return wait.line or 0
    return getattr(error, "_line", 0)
