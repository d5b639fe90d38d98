"""Where a virtual run happens: our own algorithms in this process, any other code in a rank process.

An endless loop or `os._exit` in a learner's code must not touch the kernel; in a rank process it gets the same
verdicts as on real wires. What a program runs on a rank is there already.
"""

import sys

import numpy as np

from ..ranks.output import PrinterForAll
from ..ranks.progress import Progress
from ..ranks.remarks import Heard
from ..ranks.serialization.arrivals import load
from ..ranks.serialization.shipping import ship
from ..ranks.supervision import reports
from ..ranks.supervision.supervisor import Supervisor
from ..ranks.worker import serving
from ..ranks.worker.alone import alone, noting
from ..ranks.worker.failures import describe_exception
from ..trace import source
from ..verdicts import Deadlock, Interrupted
from ..verdicts.locations import decode
from ..verdicts.waits import Wait
from ..wires.record import MOVED
from ..wires.virtual.failure import RankFailed
from . import in_step
from .probe import MAX_RANKS
from .recording import with_progress
from .simulate import simulate
from .warm import single_world

STEPS_PER_MESSAGE = 5  # that a simulation reports: before and after the send and the receive, and a change of rank


def run_virtual(function, buffers, network, probe, limits, wraps=(), world=None, logs=None, **options):
    """(what each rank returned, events per rank, virtual seconds of the slowest rank) of one virtual all-reduce.

    With the option `record`, the list `logs` gets the value logs of the ranks, even if the run fails.
    """
    logs = [] if logs is None else logs
    story = reports.Story(probe, function=function)
    if (source.is_builtin(function) or serving) and not wraps:
        return _run_here(function, [buffer.copy() for buffer in buffers], network, story, options | {"logs": logs})
    shipped = ship((function, network, tuple(wraps)), ("the function", "the network", "wrapper"))
    command = alone(play_virtual, shipped, buffers=buffers, starts=probe and probe.starts, **options)
    ranks, free_steps = len(buffers), 0
    if ranks > MAX_RANKS:  # no dry run has counted the messages, so allow for those of a ring in each direction
        free_steps = STEPS_PER_MESSAGE * 4 * ranks**2
    supervisor = Supervisor(world or single_world(), 1, limits, story, virtual=ranks, free_steps=free_steps)
    return _there(supervisor, command, logs)


def _there(supervisor, command, labels=None):
    heard = Heard()
    (reply,), _ = supervisor.call([command], heard.collect)
    if labels is not None:
        reply["value"], *labels[:] = reply["value"]
    if isinstance(reply["value"], dict):
        verdict = reports.failed(reply["value"]["failed"], supervisor.story, supervisor.seconds)
        supervisor.lines = [decode(Wait(*wait).line) for wait in reply["value"]["failed"]["waits"]]
        verdict.left = supervisor.story.probe, [unpack(program) for program in reply["value"]["programs"]]
        raise verdict
    heard.warn()
    returned, packed, seconds = reply["value"]
    return returned, [unpack(program) for program in with_progress(packed, "reading the events", "ranks")], seconds


def play_virtual(call, block):
    """For `alone`: all ranks of a virtual all-reduce."""
    function, network, wraps = load(call["function"])
    options = {key: call[key] for key in ("buffers", "op", "wire_dtype", "adopt", "starts")}

    def play():
        logs: list = []
        options.update(network=network, wraps=wraps, record=call.get("record"), logs=logs)
        result = _packed(block, simulate, function, **options)
        return result, *map(bytes, logs)

    return play


def _packed(block, simulation, *args, **options):
    """What a simulation returned, its events and its virtual seconds; or, as plain data, how it failed."""
    sys.stdout = sys.stderr = PrinterForAll(block)
    try:
        returned, virtual = simulation(*args, watch=noting(block), **options)
    except (RankFailed, Deadlock) as error:  # told as a value: nothing is wrong with this process
        return {"failed": describe_exception(error), "programs": _pack_all(error.programs, block)}
    return returned, _pack_all(map(virtual.events_of, range(virtual.ranks)), block), max(virtual.now)


def _pack_all(programs, block):
    packed = []
    for program in programs:
        packed.append(pack(program))
        block.state[MOVED] += 1  # millions of events take so long that silence would count as a stall
    return packed


def _run_here(function, buffers, network, story, options):
    with Progress(f"{story.name} on {len(buffers)} virtual ranks", story.messages) as progress:
        try:
            if in_step.applies(function, network, options["wire_dtype"]):
                record = options.get("record")
                returned, steps = in_step.play(function, buffers, options["op"], network, progress.reach, record)
                options["logs"] += steps.logs
                return returned, steps, max(steps.now)
            returned, wire = simulate(
                function, buffers, network=network, lines="ours", on_progress=progress.reach, **options
            )
        except (Deadlock, RankFailed) as error:
            verdict = reports.failed(describe_exception(error), story)
            verdict.left = story.probe, error.programs
            raise verdict from error.__cause__
        except KeyboardInterrupt:
            raise Interrupted("the call was interrupted; your inputs are unchanged") from None
    return returned, wire.events, max(wire.now)


def pack(program):
    """A rank's events as arrays, for the way to the kernel; as they are where the times are exact fractions."""
    times = [time for event in program for time in event[4:]]
    if any(type(time) not in (int, float) for time in times):
        return [list(event) for event in program]
    whole = all(type(time) is int for time in times)
    return [
        np.array([event[:4] for event in program], np.int64).reshape(-1, 4),
        np.array(times, np.int64 if whole else np.float64).reshape(-1, 2),
    ]


def unpack(packed):
    """The events of `pack`, as tuples."""
    if len(packed) == 2 and isinstance(packed[0], np.ndarray):
        return [(*what, *when) for what, when in zip(packed[0].tolist(), packed[1].tolist(), strict=True)]
    return [tuple(event) for event in packed]
