"""The rank's side of `rl.launch`. The caller sends `play` by name, so the library's workers need not import it."""

from collections.abc import Callable
from typing import Any

from ..ranks.serialization.arrivals import load
from ..ranks.serialization.shipping import ANY
from ..ranks.worker.pristine import guarded
from ..trace.source import record_sites
from ..wires.endpoint import RealEndpoint
from .communicator.comm import Comm, run_program


def play(rank: int, call: dict[str, Any], endpoint: RealEndpoint) -> Callable[[], Any]:
    """Load the program of a call, and return the function that runs it."""
    program, args = load(call["function"])
    comm = Comm(rank, call["ranks"], endpoint)
    program = guarded(program, call["code"] < ANY)
    record_sites(endpoint._block.add_site)
    return lambda: run_program(program, comm, args)
