"""One all-reduce on real ranks, over a wire of processes."""

from ..ranks.serialization.shipping import ship
from ..ranks.supervision import reports
from ..ranks.supervision.supervisor import Supervisor
from ..trace import source
from ..verdicts import BadInput, RinglabError
from ..wires.network import of
from .foretold import probe_of
from .warm import shared_world
from .wraps import check_rounds


def run_real(function, buffers, op, wire, limits, wraps, wire_dtype, adopt, world, network, eager):
    ranks = len(buffers)
    world = world or shared_world(ranks)
    probe = probe_of(function, ranks, world, limits)
    check_rounds(wraps, probe)
    check_clocks(world, network)
    command, emulated = command_of(function, ranks, op, wire, wraps, wire_dtype, adopt, network, eager)
    if wire == "shm":
        command["lends"] = not wraps and wire_dtype is None and not any(emulated.values()) and source.lends(function)

    def commands(world):
        lying = world.arena.lay_out(buffers) if wire == "shm" else [{"buffer": buffer} for buffer in buffers]
        return [
            {**command, **where, "starts": probe["starts"][rank] if probe else None} for rank, where in enumerate(lying)
        ]

    def collect(world, replies):
        for rank, reply in enumerate(replies):
            if isinstance(reply["value"], str):  # the buffer of its region
                reply["value"] = world.arena.pick_up(rank, buffers[rank])

    supervisor = Supervisor(world, ranks, limits, reports.Story(probe, function=function))
    try:
        replies, _ = supervisor.call(commands, collect)
    except RinglabError as error:
        if supervisor.events:
            begin = min((int(events["start"][0]) for events, _ in supervisor.events if len(events)), default=0)
            error.left = probe, [to_program(events, begin) for events, _ in supervisor.events]
        raise
    recorded = supervisor.events
    begin = min(reply["start"] for reply in replies)
    programs = [to_program(events, begin) for events, _ in recorded]
    seconds = max(reply["end"] - reply["start"] for reply in replies) / 1e9
    return [r["value"] for r in replies], programs, probe, seconds, tuple(more for _, more in recorded)


def command_of(function, ranks, op, wire, wraps, wire_dtype, adopt, network, eager):
    """(what all ranks are told to do, its part about the network)."""
    emulated = emulation(network, eager, ranks)
    command = {
        "do": "run",
        "function": ship(function),
        "wraps": ship(tuple(wraps), ("wrapper",)) if wraps else None,
        "ranks": ranks,
        "op": op,
        "wire_dtype": wire_dtype,
        "adopt": adopt,
        "wire": wire,
    }
    return command | emulated, emulated


def check_clocks(world, network):
    """BadInput for delays that nobody can emulate: the receiver must know when a message was sent."""
    if network is not None and getattr(world, "hosts", None):
        raise BadInput("network= needs one clock, and these ranks are on several hosts", "leave it out: theirs is real")


def emulation(network, eager, ranks):
    """What a rank must know to emulate a network's delays and its limit for sends that do not wait."""
    if network is None and eager is None:
        return {"network": None, "eager": None}
    whole = of(network, eager).check(ranks)
    for field in ("blocked", "nat", "off"):
        if getattr(whole, field):
            raise BadInput(f"network.{field} works on the virtual wire only", "use wire='virtual', or leave it out")
    return {"network": ship(whole) if network is not None else None, "eager": whole.eager}


def to_program(events, begin):
    """Recorded events as (kind, peer, line, nbytes, start, end), times in seconds since `begin` (nanoseconds)."""
    return [
        (kind, peer, line, nbytes, (start - begin) / 1e9, (end - begin) / 1e9)
        for kind, peer, line, _, nbytes, start, end in events.tolist()
    ]
