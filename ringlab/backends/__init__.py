"""Transports that the library loads by name when a call asks for them.

    shm/   shared memory between the processes of one machine
    mpi/   ranks started by mpiexec, srun or ipyparallel

The two that the library itself needs are in `ranks/pipe_backend.py` and `runs/virtual_backend.py`. A transport of your
own subclasses `Backend` and `Wire`; see "Add a wire" in docs/extending.md.
"""

from ..ranks.backend import Backend, Links
from ..wires import Wire
from ..wires.codec import decode, encode

__all__ = ["Backend", "Links", "Wire", "decode", "encode"]
