"""One all-reduce on real ranks, over a wire of processes."""

from ..ranks.backend import backend_of
from ..ranks.serialization.shipping import ship
from ..ranks.supervision import reports
from ..ranks.supervision.supervisor import Supervisor
from ..trace.provenance import Provenance
from ..verdicts import BadInput, RinglabError
from ..wires.network import of
from ..wires.transfer import allowed_by
from .spec import Outcome, RunSpec
from .warm import shared_world


def run_real(spec: RunSpec, probe: Provenance | None) -> Outcome:
    """Execute a run on the processes of a world."""
    function, buffers, ranks, wire = spec.function, spec.buffers, spec.ranks, spec.wire
    world = spec.world or shared_world(ranks, wire)
    check_clocks(world, spec.network)
    command = command_of(spec)
    backend = backend_of(wire)
    command["transfer"] = allowed_by(function)

    def commands(group):
        staged = backend.stage(group.connect(wire), buffers)
        return [
            {**command, "buffer": one, "starts": probe.starts[rank] if probe else None}
            for rank, one in enumerate(staged)
        ]

    def collect(group, replies):
        for rank, reply in enumerate(replies):
            if isinstance(reply["value"], str):  # the result was left in place
                reply["value"] = backend.collect(group.connect(wire), rank, buffers[rank])

    supervisor = Supervisor(world, ranks, spec.limits, reports.Story(probe, function=function))
    try:
        replies, _ = supervisor.call(commands, collect)
    except RinglabError as error:
        if supervisor.events:
            begin = min((int(events["start"][0]) for events, _ in supervisor.events if len(events)), default=0)
            error.left = probe, [to_program(events, begin) for events, _ in supervisor.events]
            vars(error)["_value_logs"] = supervisor.values
        raise
    recorded = supervisor.events
    begin = min(reply["start"] for reply in replies)
    programs = [to_program(events, begin) for events, _ in recorded]
    seconds = max(reply["end"] - reply["start"] for reply in replies) / 1e9
    more = tuple(more for _, more in recorded)
    return Outcome([r["value"] for r in replies], programs, seconds, more, supervisor.values)


def command_of(spec: RunSpec) -> dict:
    """The part of the command that is the same for all ranks."""
    return emulation(spec.network, spec.eager, spec.ranks) | {
        "do": "run",
        "function": ship(spec.function),
        "wraps": ship(tuple(spec.wraps), ("wrapper",)) if spec.wraps else None,
        "ranks": spec.ranks,
        "op": spec.op,
        "wire_dtype": spec.dtypes.cast,
        "adopt": spec.adopt,
        "wire": spec.wire,
        "record": spec.record,
    }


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
