"""What a rank can be asked to do: its part of one all-reduce or of any program, or all ranks of a call alone.

Each `play(rank, call, wire, block)` gets everything ready and returns the function that does it; what that returns is
the rank's answer, plain data.
"""

import contextlib
import functools
import io
import sys

from ...algorithms.chunks import ADDERS, Chunks, returned_buffer
from ...wires.casting import Casting
from ...wires.dtypes import quiet
from ...wires.endpoint import RealEndpoint
from ...wires.record import CURRENT, EVENTS, MOVED
from ..communicator.comm import Comm, run_program
from ..output import Printer
from ..serialization.arrivals import load
from ..serialization.shipping import ANY, ship
from .pristine import guarded


def _play_run(rank, call, wire, block):
    """One all-reduce over the chunks of a buffer; answers with the buffer that came back."""
    function, wraps = guarded(load(call["function"]), call["code"] < ANY), load(call["wraps"]) if call["wraps"] else ()
    ranks = call["ranks"]
    buffer = wire.buffer(call["slot"], ranks) if "slot" in call else call["buffer"]
    adder = ADDERS[call["op"]]
    casting = Casting.between(buffer.dtype, call["wire_dtype"], call.get("adopt", True))
    endpoint = RealEndpoint(wire, block, ranks, casting=casting, adder=adder, **_manner(call))
    send, recv = endpoint.send, endpoint.recv
    for wrap in wraps:
        send, recv = wrap.wrap(rank, send, recv, endpoint.clock(call["starts"]))
    chunks = Chunks(buffer.view(adder), ranks)

    def play():
        with quiet():
            lends = call.get("lends", False)
            endpoint.lend(lends, reads=lends)
            returned = function(chunks, rank, send, recv)
            endpoint.settle()
            if returned is chunks and "slot" in call:
                return "in its region"
            return returned_buffer(returned, chunks)

    return play


def _play_launch(rank, call, wire, block):
    """Any program on this rank; answers with what it returned."""
    program, args = load(call["function"])
    comm = Comm(rank, call["ranks"], RealEndpoint(wire, block, call["ranks"], **_manner(call)))
    program = guarded(program, call["code"] < ANY)
    return lambda: run_program(program, comm, args)


def _manner(call):
    """How messages go in this call: whether sends block, the network that is emulated, and which sends wait."""
    network = load(call["network"]) if call.get("network") else None
    return {"blocking": call["wire"] == "pipe-blocking", "network": network, "eager": call.get("eager")}


def _play_alone(rank, call, wire, block):
    """All ranks of a call in this one process, as the function knows that came along: see `alone`."""
    return load(call["play"])(call, block)


def alone(play, function, **about):
    """The command that one process plays all ranks of a call. function: a Parcel, which may hold more.

    play(call, block), a function of ours, gets everything ready on the rank and returns what does it; `call` is this
    command there, and `block` the rank's part of the record.
    """
    return {"do": "alone", "play": _by_reference(play), "function": function, **about}


_by_reference = functools.cache(ship)


def noting(block):
    """Note in the record which rank has the floor, and how many events it has behind it where that is told."""

    def note(current, events=None):
        block.state[CURRENT] = current
        if events is not None:
            block.state[EVENTS] = events
        block.state[MOVED] += 1

    return note


@contextlib.contextmanager
def silence(block):
    """Nothing that is printed in here is shown."""
    sys.stdout = sys.stderr = io.StringIO()
    try:
        yield
    finally:
        sys.stdout = sys.stderr = Printer(block)


PLAYS = {"run": _play_run, "launch": _play_launch, "alone": _play_alone}
