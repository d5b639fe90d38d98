"""The trace of a run that could not finish: what its ranks did, up to where each of them stopped."""

import dataclasses
import functools
from typing import Any

from ..ranks.serialization.shipping import ship
from ..ranks.supervision.reports import Story
from ..trace import source
from ..trace._assessment import Assessment
from ..trace.provenance import Provenance
from ..trace.trace import Trace
from ..trace.traits import traits_of
from ..utils.validate import Limits
from ..verdicts import RinglabError
from ..wires.network import Network
from .outcome import Outcome, Programs
from .probe import probe_in_worker, with_ports
from .recording import TraceInfo, build, rounds_reached
from .spec import RunSpec
from .tracer import Function


def attach_trace(error: RinglabError, spec: RunSpec) -> None:
    """Let `error.trace` build the trace when it is first read, if the ranks left a record and it has no trace yet."""
    logs = vars(error).pop("_value_logs", ())
    if error.left is None or error.recorded is not None:
        return
    probe, programs = error.left
    outcome = Outcome([], programs, 0, logs=logs, error=error)
    info = TraceInfo.of(spec, outcome, Assessment(promise=spec.traits.postcondition))
    error.recorded = functools.partial(_trace, error, spec.function, probe, programs, info)


def _trace(
    error: RinglabError, function: Function, probe: Provenance | None, programs: Programs, info: TraceInfo
) -> Trace:
    if probe is None and not source.is_builtin(function):
        probe = _partial_dry_run(function, len(programs), info.ports)
    trace = build(probe, programs, dataclasses.replace(info, failure=failure_of(error)))
    trace.rounds = rounds_reached(trace)
    return trace


def failure_of(error: RinglabError) -> dict[str, Any]:
    """Describe an error as `Trace.failure` does."""
    first = error.lines[0] if error.lines else error.verdict
    return {
        "verdict": error.verdict,
        "rank": error.rank,
        "round": error.round,
        "text": f"{first[0].upper()}{first[1:]}.",
        "waiting": list(error.waiting),
    }


def _partial_dry_run(function: Function, ranks: int, ports: Network) -> Provenance | None:
    """Trace code whose dry run fails too, up to that failure. None if its worker hangs or dies."""
    if traits_of(function).pieces != 1:
        return None
    try:
        return with_ports(probe_in_worker(ship(function), ranks, Limits.of(1.0), Story(None), diagnose=True), ports)
    except RinglabError:
        return None
