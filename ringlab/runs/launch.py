"""`rl.launch`: any program on every rank."""

import functools

from ..ranks.remarks import Heard
from ..ranks.serialization.shipping import ship
from ..ranks.supervision.reports import Story
from ..ranks.supervision.supervisor import Supervisor
from ..trace.source import name_of
from ..verdicts import given
from ..verdicts.door import door
from ..verdicts.wording import plural
from ..wires.network import of
from . import recording
from .arguments import asked_or_of, check_call, check_count, check_function, check_options, check_world
from .real import check_clocks, emulation, to_program
from .sandbox import launch_virtual
from .warm import shared_world


class Returned(list):
    """The list of what each rank returned, with `.seconds` and `.trace` of the run.

    sent, received, messages: per rank bytes, bytes, sends; exact, also where the trace is the beginning of a long run.
    """

    def __init__(self, values, seconds, name, programs, more=(), **clock):
        super().__init__(values)
        self.seconds, self._clock = seconds, clock
        self._name, self._make_programs, self._more = name, programs, more

    @functools.cached_property
    def _programs(self):
        return self._make_programs()

    @functools.cached_property
    def _counts(self):
        return recording.counted(self._programs, self._more)

    sent = property(lambda self: self._counts[0], doc="Bytes sent, per rank.")
    received = property(lambda self: self._counts[1], doc="Bytes received, per rank.")
    messages = property(lambda self: self._counts[2], doc="Sends, per rank.")

    @functools.cached_property
    def trace(self):
        """The Trace of this run; of a very long one its beginning."""
        return recording.build(None, self._programs, self._more, algorithm=self._name, **self._clock)


@door
def launch(
    program,
    ranks=None,
    wire=None,
    args=(),
    timeout=60.0,
    world=None,
    network=None,
    eager=None,
    progress=True,
    deadline=None,
    hosts=None,
):
    """Run `program(comm, *args)` on every rank; the list of what each returned, in rank order.

    ranks, wire: by default those of `world`, a `rl.World` whose ranks do it, else 4 and "pipe".
    comm: a `Comm`, with rank, size, send, recv, allreduce, barrier, empty. A program may return None,
    numbers, text, bytes, arrays, and lists, tuples, dicts of these. timeout: longest time in seconds that a rank which
    others wait for may show no event. deadline: longest time for the whole call, however busy it is; by default an
    hour, or 3 times `timeout` where that is below 60. network, eager: a network, emulated on real wires, and above how
    many bytes a send waits for its receiver, as for `rl.run`. progress: show a bar when it takes long. hosts: for
    wire="mpi", where the ranks run, as for `rl.run`. Raises a
    `ringlab.verdicts.RinglabError` when a rank fails.
    """
    check_function(program, "program", "give f(comm)")
    args = given.several("args", args, "arguments", 0)
    check_call(program, 1 + len(args), f"comm and {plural(len(args), 'argument')}" if args else "comm")
    ranks, wire = asked_or_of(world, ranks, wire)
    limits = given.limits(check_options(wire, timeout), deadline)
    ranks = check_count(ranks, virtual=wire == "virtual")
    check_world(world, ranks, virtual=wire == "virtual")
    if wire == "virtual":
        network = of(network, eager).check(ranks)
        returned, programs, seconds = launch_virtual(program, args, ranks, network, limits, world, progress)
        return Returned(returned, seconds, name_of(program), lambda: programs, clock="virtual")
    world = world or shared_world(ranks, wire, hosts, exact=True)
    command = {
        "do": "launch",
        "function": ship((program, tuple(args)), ("the function", "argument"), ranks),
        "ranks": ranks,
        "wire": wire,
    }
    check_clocks(world, network)
    command |= emulation(network, eager, ranks)
    supervisor = Supervisor(world, ranks, limits, Story(None, function=program), bar=progress)

    def commands(world):
        if wire == "shm":
            world.arena.make_room(ranks, 0)
        return [command] * ranks

    heard = Heard()
    replies, _ = supervisor.call(commands, heard.collect)
    heard.warn()
    begin = min(reply["start"] for reply in replies)
    seconds = max(reply["end"] - reply["start"] for reply in replies) / 1e9
    events, more = zip(*supervisor.events, strict=True)
    return Returned(
        [reply["value"] for reply in replies],
        seconds,
        name_of(program),
        lambda: [to_program(mine, begin) for mine in events],
        more,
        clock_error=getattr(world, "clock_error", 0.0),
    )
