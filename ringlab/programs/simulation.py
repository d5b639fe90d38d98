"""A program on virtual ranks, which all run in one worker."""

import numpy as np

from ..ranks.serialization.arrivals import load
from ..ranks.serialization.shipping import ship
from ..ranks.supervision.reports import Story
from ..ranks.supervision.supervisor import Supervisor
from ..ranks.worker.alone import alone
from ..ranks.worker.pristine import guarded
from ..runs.sandbox import _packed, _there
from ..runs.simulate import _for_each, _watched, _wire
from ..runs.warm import single_world
from ..trace.source import record_sites
from ..verdicts import Deadlock, Mismatch
from ..wires.call_log import CallLog
from ..wires.codec import encode
from ..wires.mismatches import TagMismatch, explain_hang, explain_unread
from ..wires.virtual.endpoint import Marks, VirtualEndpoint
from ..wires.virtual.failure import RankFailed
from .communicator.comm import Comm, run_program
from .quoting import quote_lines


def launch_virtual(program, args, ranks, network, limits, labels, world=None, progress=True):
    """As `run_virtual`, for `program(comm, *args)`; the list `labels` gets the tags and logs, even if it fails."""
    shipped = ship((program, network, tuple(args)), ("the function", "the network", "argument"), ranks)
    command = alone(play_virtual_launch, shipped, ranks=ranks)
    supervisor = Supervisor(world or single_world(), 1, limits, Story(None, program), virtual=ranks, bar=progress)
    try:
        return _there(supervisor, command, labels)
    except (Mismatch, Deadlock) as error:
        if labels:
            quote_lines(error, map(CallLog, labels[1]), supervisor.lines)
        raise


def play_virtual_launch(call, block):
    """For `alone`: all ranks of any program."""
    program, network, args = load(call["function"])
    marks = Marks(call["ranks"])
    record_sites(block.add_site)

    def play():
        outcome = _packed(block, simulate_program, program, args, call["ranks"], network, marks)
        return outcome, [np.array(tags, np.int64) for tags in marks.tags], marks.logs

    return play


def simulate_program(program, args, ranks, network, marks=None, watch=None, **wire_options):
    """(what each rank returned, the VirtualWire after the run) of `program(comm, *args)` on every rank."""
    wire = _wire(ranks, network, watch, wire_options)
    marks = marks or Marks(ranks)
    own = _for_each(ranks, (program, args))

    def play(rank):
        program, args = guarded(own[rank][0]), own[rank][1]

        def on_this_rank(send, recv):
            if watch is not None:
                send, recv = _watched(send, recv, lambda: watch(rank, wire.completed(rank)))
            returned = run_program(program, Comm(rank, ranks, VirtualEndpoint(wire, rank, send, recv, marks)), args)
            encode(returned)  # here, where it is known whose it is, if it cannot travel
            return returned

        return on_this_rank

    try:
        returned = wire.run([play(rank) for rank in range(ranks)])
    except Deadlock as error:
        waits, programs = {wait.rank: wait for wait in error.waits}, error.programs
        found = explain_hang(list(map(CallLog, marks.logs)), marks.positions, waits, set(error.done))
        if found is None:
            raise
    else:
        unread = wire.unread()
        found = explain_unread(list(map(CallLog, marks.logs)), unread) if unread else None
        if found is None:
            return returned, wire
        waits, programs = {}, wire.events
    failed = RankFailed(found.rank, len(programs[found.rank]))
    failed.waits, failed.programs = waits, programs
    raise failed from TagMismatch(found.peer, found.text)
