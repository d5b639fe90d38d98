"""What a rank can be asked to do: its part of one all-reduce or of any program, or all ranks of a call alone.

Each `play(rank, call, wire, block)` gets everything ready and returns the function that does it; what that returns is
the rank's answer, plain data.
"""

from ...algorithms.chunks import ADDERS, Chunks, returned_buffer
from ...trace.source import lines_in
from ...wires._keywords import with_keywords
from ...wires._value_log import Recorder, sampling
from ...wires.casting import Casting
from ...wires.dtypes import quiet
from ...wires.endpoint import RealEndpoint
from ...wires.transfer import COPY
from ..backend import backend_of
from ..serialization.arrivals import load
from ..serialization.shipping import ANY, OURS
from .pristine import guarded


def _play_run(rank, call, wire, block):
    """One all-reduce over the chunks of a buffer; answers with the buffer that came back."""
    function, wraps = guarded(load(call["function"]), call["code"] < ANY), load(call["wraps"]) if call["wraps"] else ()
    ranks, backend = call["ranks"], backend_of(call["wire"])
    buffer = backend.buffer(wire, call["buffer"], ranks)
    adder = ADDERS[call["op"]]
    casting = Casting.between(buffer.dtype, call["wire_dtype"], call.get("adopt", True))
    recorder = None
    if call.get("record"):
        recorder = Recorder(buffer, sampling(*call["record"]), block.add_values, lambda: block.count)
        casting = recorder.casting(casting)
    integers = buffer.dtype.kind in "iu"
    endpoint = RealEndpoint(wire, block, ranks, casting=casting, adder=adder, integers=integers, **_manner(call))
    send, recv = endpoint.send, endpoint.recv
    if recorder and (casting or wraps):
        send, recv = recorder.at_wire(send, recv)
    for wrap in wraps:
        send, recv = wrap.wrap(rank, send, recv, endpoint.clock(call["starts"]))
    if recorder:
        send, recv = recorder.at_algorithm(send, recv)
    if wraps or recorder:
        send, recv = with_keywords(send, recv)
    chunks = Chunks(buffer.view(adder), ranks)

    def play():
        with quiet():
            endpoint.use(call.get("transfer", COPY))
            lines_in(None if call["code"] == OURS else function)
            try:
                returned = function(chunks, rank, send, recv)
            finally:
                lines_in(None)
                if recorder:
                    recorder.snapshot()
            endpoint.settle()
            if returned is chunks and backend.in_place and not chunks._reordered:
                return "in place"
            return returned_buffer(returned, chunks)

    return play


def _play_launch(rank, call, wire, block):
    """Any program on this rank. The caller names the function of ours that runs it."""
    return load(call["play"])(rank, call, RealEndpoint(wire, block, call["ranks"], **_manner(call)))


def _manner(call):
    """How messages go in this call: whether sends block, the network that is emulated, and which sends wait."""
    backend, network = backend_of(call["wire"]), load(call["network"]) if call.get("network") else None
    return {"blocking": backend.blocking, "network": network, "eager": call.get("eager"), "costs": backend.costs}


def _play_alone(rank, call, wire, block):
    """All ranks of a call in this one process, as the function knows that came along: see `alone.py`."""
    return load(call["play"])(call, block)


PLAYS = {"run": _play_run, "launch": _play_launch, "alone": _play_alone}
