"""What a check of an exercise gives back."""

import functools
import inspect
import re
from collections.abc import Callable
from html import escape
from typing import Any, cast

from ...runs.warm import single_world
from ...verdicts._autograders import is_grading
from ...verdicts.door import Function
from ...verdicts.wording import harmless
from ...views.widgets.stills import paragraphs
from .. import ledger
from .._feedback.repeat import capturing_prints
from ..judge.status import Status, banner
from . import _feedback

STUB = "not written yet"  # how the text of an exercise begins that nobody has tried
MAX_TEXT = 4000  # characters
ERRORS = re.compile(r"\w+Error\b|STALL|KILLED|EXITED")  # a small case may end so only if the judged one did


class Outcome:
    """The result of checking an exercise.

    Attributes
    ----------
    passed
        Whether the answer is correct.
    text
        What is wrong, or what has passed. The same answer always gets the same text. When it is displayed, an outcome
        also shows the answer's code with its values, and what it printed.
    """

    def __init__(self, passed, text):
        self.passed, self.text, self._report = bool(passed), harmless(text, MAX_TEXT), None

    def __bool__(self):
        return self.passed

    def __repr__(self):
        return "\n".join([*self._report.paragraphs(), *self._report.details()]) if self._report else self.text

    def _repr_html_(self):
        """The status, and the text with a paragraph per line and names from the code set as code."""
        lines = (re.sub("`(.+?)`", r"<code>\1</code>", escape(line)) for line in self.text.split("\n"))
        status: Status = "passed" if self.passed else "not attempted" if self.text.startswith(STUB) else "failed"
        if self._report and (self._report.lead or self._report.details() or repr(self) != self.text):
            return banner(status, self._report.lead) + self._report.html()
        return banner(status) + paragraphs(*lines)


class Failed(Exception):
    """Ends a `judged` check early, with this outcome."""

    def __init__(self, outcome: Outcome) -> None:
        super().__init__(outcome.text)
        self.outcome = outcome


def not_written(what: str, function: object) -> Outcome:
    """The Outcome of a stub; where `function` has been written and gives None all the same, it lost its `return`."""
    code = getattr(function, "__code__", None)
    if what.endswith("None") and code is not None and len(code.co_code) > len((lambda: None).__code__.co_code):
        return Outcome(False, f"not right yet: {what}\nDoes it return its answer?")
    return Outcome(False, f"{STUB}: {what}")


def _run(check: Callable[[], Any], small: bool = False, known: Any = ()) -> tuple[Any, _feedback.Attempts, str]:
    """Return the outcome of a check, its attempts and what it printed."""
    with _feedback.collecting(small) as attempts, capturing_prints() as printed:
        attempts.known.update(known)
        try:
            outcome = check()
        except Failed as failed:
            outcome = failed.outcome
    return outcome, attempts, printed.getvalue()


def _has_own_cases(check, answer, options):
    """Whether this call uses the exercise's own cases. Other `questions` may be easier, and are no progress."""
    signature = inspect.signature(check)
    given = signature.bind(*answer, **options).arguments
    return "questions" not in given or given["questions"] is signature.parameters["questions"].default


def judged(check: Function) -> Function:
    """An exercise's `check`, whose outcome is written into the learner's ledger under the name of its file."""

    @functools.wraps(check)
    def noted(*answer, **options):
        run = functools.partial(_run, functools.partial(check, *answer, **options))
        with single_world().keeping():
            outcome, attempts, printed = run()
            if isinstance(outcome, Outcome) and not is_grading():
                text, failing = outcome.text, None if outcome or outcome.text.startswith(STUB) else attempts.last
                if failing and attempts.has_small and "STALL" not in text:
                    small, again, its_prints = run(small=True, known=attempts.known)
                    if not small and set(ERRORS.findall(small.text)) <= set(ERRORS.findall(text)):
                        text, failing, printed = small.text, again.last, its_prints
                outcome._report = _feedback.report_on(text, failing, printed)
        if (outcome or not repr(outcome).startswith(STUB)) and _has_own_cases(check, answer, options):
            ledger.keep("exercises", check.__module__.rpartition(".")[2], bool(outcome))
        return outcome

    return cast(Function, noted)
