"""The rank's side of `rl.launch`. The caller sends `prepare` by name, so the library's workers need not import it."""

from collections.abc import Callable
from typing import Any

from ..ranks.protocol import Launch
from ..ranks.serialization.arrivals import load
from ..ranks.serialization.shipping import ANY
from ..ranks.worker.pristine import guarded
from ..trace.source import record_sites
from ..wires.endpoint import RealEndpoint
from .communicator.comm import Comm, run_program


def prepare(task: Launch, origin: int, rank: int, endpoint: RealEndpoint) -> Callable[[], Any]:
    """Load the program of a task, and return the function that runs it."""
    program, args = load(task["function"])
    comm = Comm(rank, task["ranks"], endpoint)
    program = guarded(program, origin != ANY)
    record_sites(endpoint._block.add_site)
    return lambda: run_program(program, comm, args)
