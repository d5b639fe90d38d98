"""`rl.check(experiment, what="root")`: can an experiment tell what a text claims from what is so?

An experiment is a function without arguments that runs something and gives what came out. It passes when it gives what
is so, and something else where it is not so: then it lets the right claim stand and refutes a wrong one, as the printed
one may be. What is so, our own measurement says, made at that moment. `checker/experiment_claims.py` has the claims.
"""

import builtins
import functools
import itertools
import sys
import types
from dataclasses import replace
from typing import Any

from ...runs.arguments import check_function
from ...utils.grading_mode import is_grading
from ...verdicts._reasons import NESTED_RANKS
from ..feedback.example import NO_RESULT, Example, Words
from ..harness.attempt_reports import collecting, report_on
from ..harness.call_function import Raised, ask
from ..harness.failure import Failure
from ..harness.hint_requests import LINE, remembered
from ..harness.outcome import Outcome
from .experiment_claims import CARDS
from .finding import Finding
from .verdict import Milestones, Verdict

APART = "An experiment tells two claims apart only where they predict different results."


def check_experiment(function, what, timeout):
    """The Verdict on an experiment for the claim `what`, a key of `CARDS`."""
    check_function(function, "f", "give an experiment without arguments, as in lesson 16")
    card, name = CARDS[what], getattr(function, "__name__", "your experiment")
    with collecting() as attempts:
        answers = ask(function, [()], timeout)
        answer = NO_RESULT if isinstance(answers, Outcome) else answers[0]
    if answer is None:
        return _verdict(name, card, Finding("NOT_WRITTEN", "experiment", f"not written yet: {name}() gives None"))
    if isinstance(answers, Outcome):
        finding = Finding("EXCEPTION", "experiment", answers.text, error=attempts.last and attempts.last.error)
    elif text := _wrong(card, answer, card.found, function) or _blind(card, answer, function, timeout):
        finding = Finding("WRONG_RESULT", "experiment", f"not yet: {text}")
    else:
        return _verdict(name, card, None)
    if is_grading() or attempts.last is None:
        return _verdict(name, card, finding)
    wanted = Words("a measurement of the quantity in the claim")  # its value is what the student is to find
    example = Example(
        f"`{name}()`, for the claim: {card.says}", wanted, NO_RESULT if isinstance(answer, Raised) else answer
    )
    failure = answers._failure if isinstance(answers, Outcome) else Failure(lead="", lines=finding.text.split("\n"))
    if isinstance(answer, Raised):
        failure = replace(failure, verdict="EXCEPTION", exception=answer.exception)
    report = report_on(failure, replace(attempts.last, example=example), "")
    return _verdict(name, card, finding, replace(report, printed=""))  # the run has shown its prints


def _wrong(card, answer, found, function):
    """What keeps the experiment from telling, or ''."""
    if isinstance(answer, Raised):
        alone = answer.reason == NESTED_RANKS
        return 'it runs on a rank: keep wire="virtual"' if alone else f"it raised {answer.text}, at {answer.where}"
    if not _runs_something(function):
        return f"it gives {answer} without running anything"
    shown = f"{answer:g}" if isinstance(answer, (int, float)) else answer
    answer = round(answer) if isinstance(answer, float) else answer  # whole numbers are what all claims are about
    if answer == found:
        return ""
    if answer == card.printed:
        return f"it gives {shown}, as claimed. Would it give anything else if the claim were wrong?"
    return f"it gives {shown}, and {card.printed} is claimed. Does it measure the quantity in the claim?"


def _blind(card, answer, function, timeout):
    """What is wrong with an experiment that gives the same when an algorithm runs of which the claim is not so, or ''.

    A single run has one result, however often a ring would give the same.
    """
    if card.instead is None:
        return ""
    others = ask(functools.partial(_elsewhere, function, card.instead), [(1,), (2,)], timeout)
    if isinstance(others, Outcome) or any(other != [True, answer] for other in others):
        return ""
    if answer == card.printed:
        return f"it gives {answer:g}, as claimed. Would it give anything else if the claim were wrong?"
    return f"it gives {answer:g} also when the checker substitutes {card.instead!r}, for which that is false"


def _elsewhere(function, instead, every):
    """On the rank: (whether it runs an all-reduce, its answer) where each run, or every other one, is of `instead`.

    The same where it reads the errors that were saved of rings.
    """
    lab: Any = sys.modules[__name__.split(".")[0]]  # `rl`, whose `run` a learner calls
    real, saved, calls = lab.run, lab.numerics.saved_drift, itertools.count()

    def other(*args, **options):
        if next(calls) % every == 0:
            args, options = (instead, *args[1:]), {name: options[name] for name in options if name != "algorithm"}
        return real(*args, **options)

    def other_drift():
        next(calls)
        return _with_the_errors_of(instead, saved())

    lab.run, lab.numerics.saved_drift = other, other_drift
    try:
        answer = function()
    finally:
        lab.run, lab.numerics.saved_drift = real, saved
    return [next(calls) > 0, answer]


def _with_the_errors_of(instead, drift):
    """The saved errors, where a ring in float32 has those of another algorithm."""
    errors = {row.p: row.rms for row in drift.curve(instead, "fp32")}
    ring = {row: row._replace(rms=errors[row.p]) for row in drift.curve("ring", "fp32")}
    return drift._replace(rows=tuple(ring.get(row, row) for row in drift.rows))


def _runs_something(function):
    """Whether a function uses ringlab, or other functions from the notebook; one that only gives a number does not.

    Of a graded answer only the text is here: any name but Python's own will do.
    """
    code, known = getattr(function, "__code__", None), getattr(function, "__globals__", None)
    if code and known is None:
        return any(
            name not in vars(builtins) or name in getattr(function, "notebook_names", ()) for name in _names(code)
        )
    used = [known.get(name, name) for name in _names(code)] if code else [function]
    return any(callable(one) or "ringlab" in (one, getattr(one, "__name__", "")) for one in used)


def _names(code):
    """The names that code uses, also in its own functions, lambdas and generators."""
    within = (part for part in code.co_consts if isinstance(part, types.CodeType))
    return [*code.co_names, *(name for part in within for name in _names(part))]


def _verdict(name, card, finding, report=None):
    if finding is None:
        stands = "as claimed: the claim stands" if card.found == card.printed else f"and refutes the {card.printed}"
        lines = [f"passed: it gives {card.found:g}, {stands}"]
    else:
        lines = [finding.text, LINE]
    none = Milestones((0, 0), (0, 0), (0, 0))
    return remembered(
        Verdict(
            name=name,
            milestones=none,
            finding=finding,
            lines=lines,
            hints=(APART, *card.hints) if finding else (),
            report=report,
        )
    )
