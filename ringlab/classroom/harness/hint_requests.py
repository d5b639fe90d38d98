"""How hints are asked for: by a button under the verdict in a notebook, by `rl.hint()` anywhere.

A fault that is checked again goes on where its hints were, and the second time the next one comes by itself; the last,
which says how to fix it, only when it is asked for. The text of a verdict never changes with that.
"""

from html import escape

from ...views.widgets import stills
from ...views.widgets.frontend import Output, in_jupyter, library_call
from ..feedback.report import Report

NAMES = ("where to look", "what is wrong", "how to fix it")
LINE = "call rl.hint() for a hint, and again for the next"

_last: list = []  # the last check: its Verdict, or the one Hint of an exercise
_faults: dict = {}  # name of a function -> (its last fault, the Verdict that told of it)


class Hint(str):
    """A hint that shows itself as it is, without quotes, at the end of a notebook cell."""

    def __repr__(self):
        return str(self)


def remembered(verdict):
    """Remember a Verdict as the last one, and go on with its hints when the same fault had some; gives the Verdict."""
    _last[:] = [verdict]
    if not in_jupyter():
        return verdict
    fault = (verdict.verdict, verdict.family, verdict.ranks, verdict.rank, verdict.round, verdict.chunk)
    before, earlier = _faults.get(verdict.name, (None, None))
    if before == fault and not verdict.passed:
        verdict.tell(max(len(earlier.told), min(len(earlier.told) + 1, len(NAMES) - 1)))
    _faults[verdict.name] = fault, verdict
    return verdict


def remember_exercise(passed: bool, attempted: bool, report: Report | None) -> None:
    """Make the check of an exercise the last one. Its report has at most one hint."""
    if passed:
        text = "The last check passed, so there is nothing to fix."
    elif not attempted:
        text = "The last check found no answer yet. Write the function, and run its cell again."
    elif report and (report.fix or report.reminder):
        text = report.fix or report.reminder
    else:
        text = "The last check has no hint beyond its report."
    _last[:] = [Hint(text)]


def hint():
    """The next hint for the last check.

    `rl.check` has three: where to look, what is wrong, and how to fix it. Other exercises have at most one.
    """
    if not _last:
        return Hint("Nothing has been checked yet: rl.check(my_ring)")
    (verdict,) = _last
    if isinstance(verdict, Hint):
        return verdict
    if verdict.passed:
        return verdict.hint
    known = len(verdict.told)
    verdict.tell(known + 1)
    return Hint(verdict.told[-1] if len(verdict.told) > known else "That was the last hint.")


def show(verdict):
    """Show a Verdict: in a notebook with a button for its hints, elsewhere as its text."""
    if not in_jupyter():
        print(verdict)
        return
    # The widget has a button in place of LINE, and a report has been shown already.
    said = "" if verdict._report else "\n".join(line for line in verdict.lines if line != LINE)
    text = f"<pre>{escape(said)}</pre>" if said else ""
    if verdict.passed:
        Output(repr(verdict), text)
        return

    def still():
        told = "".join(f"<li>{escape(text)}</li>" for text in verdict.told)
        ask = stills.typed(library_call("hint()"), "For the next hint, run this in a new cell:")
        return text + (f"<ol>{told}</ol>" if told else "") + ask

    def tell(count):
        verdict.tell(count)
        output.change(repr(verdict), still())
        return verdict.told

    try:
        from ...views.widgets.hints import Hints

        widget = Hints(said, NAMES, verdict.told, tell)
    except ImportError:  # no anywidget: rl.hint() does it
        widget = None
    output = Output(repr(verdict), still(), widget)
