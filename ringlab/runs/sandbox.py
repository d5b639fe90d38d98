"""The second step of `rl.run`, on the virtual wire: built-in algorithms run in the caller, other code in a worker.

An endless loop or `os._exit` in a user's code must not reach the caller. In a worker it is supervised, and gives the
same errors as on real wires.
"""

import functools
import sys
from collections.abc import Callable, Iterable, Sequence
from typing import Any

import numpy as np

from ..ranks.interfaces import FailurePolicy
from ..ranks.output import PrinterForAll
from ..ranks.progress import Progress, with_progress
from ..ranks.protocol import Options, Simulated, Simulation
from ..ranks.remarks import Heard
from ..ranks.serialization.arrivals import load
from ..ranks.serialization.shipping import ship
from ..ranks.supervision import reports
from ..ranks.supervision.call import CallConfig
from ..ranks.supervision.supervisor import supervise
from ..ranks.worker import serving
from ..ranks.worker.alone import alone, noting
from ..ranks.worker.failures import describe_failure
from ..trace import source
from ..trace._numbers import Array
from ..trace.provenance import Provenance
from ..utils.validate import Limits
from ..verdicts import Deadlock, Interrupted
from ..wires import Wrap
from ..wires.network import Network
from ..wires.record import MOVED, Block
from ..wires.virtual.failure import RankFailed
from ..wires.virtual.wire import VirtualWire
from . import in_step
from .outcome import Outcome, Program
from .probe import MAX_RANKS
from .simulate import simulate
from .tracer import Function
from .warm import single_world

STEPS_PER_MESSAGE = 5  # that a simulation reports: before and after the send and the receive, and a change of rank
PLAIN_SUM: Options = {"op": "sum", "wire_dtype": None, "adopt": True, "sampling_args": None}
LIMITS = Limits.of(10.0)


def run_virtual(
    function: Function,
    buffers: list[Array],
    network: Network,
    probe: Provenance | None = None,
    limits: Limits = LIMITS,
    wraps: Sequence[Wrap] = (),
    world: FailurePolicy | None = None,
    options: Options = PLAIN_SUM,
) -> Outcome:
    """Simulate one all-reduce. The outcome's times are virtual."""
    story = reports.Story(probe, function)
    if (source.is_builtin(function) or serving) and not wraps:  # `serving`: this process is a worker already
        return _run_here(function, [buffer.copy() for buffer in buffers], network, story, options)
    shipped = ship((function, network, tuple(wraps)), ("the function", "the network", "wrapper"))
    task = alone(_prepare, shipped, buffers=buffers, rounds=probe.starts if probe else None, options=options)
    ranks, free_steps = len(buffers), 0
    if ranks > MAX_RANKS:  # no dry run has counted the messages, so allow for those of a ring in each direction
        free_steps = STEPS_PER_MESSAGE * 4 * ranks**2
    world = world or single_world()
    config = CallConfig(world=world, ranks=1, limits=limits, story=story, simulated_ranks=ranks, free_steps=free_steps)
    outcome, _ = run_in_worker(config, task)
    return outcome


def _run_here(
    function: Function, buffers: list[Array], network: Network, story: reports.Story, options: Options
) -> Outcome:
    logs: list[bytearray] = []  # `simulate` fills these as it goes, so they are there after a failure too
    with Progress(f"{story.name} on {len(buffers)} virtual ranks", story.messages) as progress:
        try:
            if in_step.applies(function, network, options["wire_dtype"]):
                op, sampling_args = options["op"], options["sampling_args"]
                returned, steps = in_step.play(function, buffers, op, network, progress.reach, sampling_args)
                return Outcome(returned, steps, max(steps.now), logs=steps.logs)
            returned, wire = simulate(
                function, buffers, network=network, logs=logs, lines="ours", on_progress=progress.reach, **options
            )
        except (Deadlock, RankFailed) as failure:
            error = reports.failed(describe_failure(failure), story)
            error.__cause__ = failure.__cause__
            return Outcome([], failure.programs, 0, logs=logs, error=error)
        except KeyboardInterrupt:
            raise Interrupted("the call was interrupted; your inputs are unchanged") from None
    return Outcome(returned, wire.events, max(wire.now), logs=logs)


def run_in_worker(config: CallConfig, task: Simulation) -> tuple[Outcome, Simulated | None]:
    """In the caller: return the outcome of a simulation, and the worker's value if it has replied."""
    remarks = Heard()
    result = supervise(config, lambda group: [task], remarks.collect)
    if result.error is not None:
        return Outcome([], [], 0, error=result.error), None
    value: Simulated = result.replies[0]["value"]
    error = None
    if value["failure"] is None:
        remarks.warn()
    else:
        error = reports.failed(value["failure"], config.story, result.seconds)
    programs = [unpack(program) for program in with_progress(value["programs"], "reading the events", "ranks")]
    return Outcome(value["returned"], programs, value["seconds"], logs=value["value_logs"], error=error), value


def _prepare(
    shipped: bytes, block: Block, *, buffers: list[Array], rounds: list[list[int]] | None, options: Options
) -> Callable[[], Simulated]:
    function, network, wraps = load(shipped)

    def run() -> Simulated:
        logs: list[bytearray] = []
        simulation = functools.partial(
            simulate, function, buffers, network=network, wraps=wraps, starts=rounds, logs=logs, **options
        )
        value = as_plain_data(simulation, block)
        value["value_logs"] = [bytes(log) for log in logs]
        return value

    return run


def as_plain_data(simulation: Callable[..., tuple[list[Any], VirtualWire]], block: Block) -> Simulated:
    """In the worker: run a simulation. A simulated rank's failure is part of the value, since the worker is fine."""
    sys.stdout = sys.stderr = PrinterForAll(block)
    value: Simulated = {"returned": [], "programs": [], "seconds": 0, "failure": None, "value_logs": []}
    try:
        value["returned"], wire = simulation(watch=noting(block))
    except (RankFailed, Deadlock) as failure:
        value["failure"] = describe_failure(failure)
        value["programs"] = _pack_all(failure.programs, block)
    else:
        value["programs"] = _pack_all(map(wire.events_of, range(wire.ranks)), block)
        value["seconds"] = max(wire.now)
    return value


def _pack_all(programs: Iterable[Program], block: Block) -> list[list[Any]]:
    packed = []
    for program in programs:
        packed.append(pack(program))
        block.state[MOVED] += 1  # millions of events take so long that silence would count as a stall
    return packed


def pack(program: Program) -> list[Any]:
    """Return a rank's events as two arrays, which travel fast, or as lists if their times are exact fractions."""
    times = [time for _, _, _, _, start, end in program for time in (start, end)]
    if any(type(time) not in (int, float) for time in times):
        return [list(event) for event in program]
    whole = all(type(time) is int for time in times)
    counts = [(kind, peer, line, nbytes) for kind, peer, line, nbytes, _, _ in program]
    return [
        np.array(counts, np.int64).reshape(-1, 4),
        np.array(times, np.int64 if whole else np.float64).reshape(-1, 2),
    ]


def unpack(packed: list[Any]) -> Program:
    """Undo `pack`."""
    if len(packed) == 2 and isinstance(packed[0], np.ndarray):
        counts, times = packed
        return [(*what, *when) for what, when in zip(counts.tolist(), times.tolist(), strict=True)]
    return [tuple(event) for event in packed]
