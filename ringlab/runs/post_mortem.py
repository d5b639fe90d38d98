"""What a run that could not finish leaves: the record of its ranks, up to where each of them stopped."""

import functools

from ..ranks.serialization.shipping import ship
from ..ranks.supervision.reports import Story
from ..trace import source
from ..trace._assessment import Assessment
from ..verdicts import RinglabError
from . import recording
from .postconditions import promise_of
from .probe import probe_in_worker


def keep(error, function, ranks, **about):
    """Let `error.trace` be the Trace of the run that `error` ended, if its ranks left a record.

    about: op, values and clock of the run.  The trace is made when it is first asked for.
    """
    if error.left is not None:
        probe, programs = error.left
        error.recorded = functools.partial(_trace, error, function, ranks, probe, programs, about)


def _trace(error, function, ranks, probe, programs, about):
    if probe is None and not source.is_builtin(function):
        probe = _as_far_as_it_comes(function, ranks)
    failure, found = failure_of(error), Assessment(promise=promise_of(function))
    about = {"algorithm": source.name_of(function), "source": source.source_of(function), **about}
    whole = recording.build(probe, programs, failure=failure, assessment=found, **about)
    whole.rounds = 1 + max((event.round for event in whole.events), default=-1)
    return whole


def failure_of(error):
    """A verdict as the `failure` of a Trace."""
    first = error.lines[0] if error.lines else error.verdict
    return {
        "verdict": error.verdict,
        "rank": error.rank,
        "round": error.round,
        "text": f"{first[0].upper()}{first[1:]}.",
        "waiting": list(error.waiting),
    }


def _as_far_as_it_comes(function, ranks):
    """The probe of code that fails on marks too, up to there; None when its process does not come back."""
    if getattr(function, "pieces", 1) != 1:
        return None
    try:
        return probe_in_worker(ship(function), ranks, 1.0, Story(None), diagnose=True)
    except RinglabError:
        return None
