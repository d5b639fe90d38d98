"""Which process of which job the homework takes itself for, and the variables that its launcher would have set."""

import contextvars
import os
from typing import NamedTuple

from ...ranks.worker import serving


class Process(NamedTuple):
    """One rank of one job. A student's file is loaded once for each, since its globals may hold the rank."""

    library: str
    rank: int
    size: int
    rehearsed: bool  # it runs in the middle of another call


PROCESS: contextvars.ContextVar[Process | None] = contextvars.ContextVar("process", default=None)


def launcher_variables() -> dict[str, str]:
    """Return what `torchrun`, or the `mpiexec` of MPICH and Open MPI, sets for the rank that is running."""
    process = PROCESS.get()
    if process is None:
        return {}
    if process.library == "torch":
        ranks = ["RANK", "LOCAL_RANK"]
        sizes = ["WORLD_SIZE", "LOCAL_WORLD_SIZE"]
        others = {"GROUP_RANK": "0", "MASTER_ADDR": "127.0.0.1", "MASTER_PORT": "29500"}
    else:
        ranks = ["PMI_RANK", "OMPI_COMM_WORLD_RANK", "OMPI_COMM_WORLD_LOCAL_RANK"]
        sizes = ["PMI_SIZE", "OMPI_COMM_WORLD_SIZE", "OMPI_COMM_WORLD_LOCAL_SIZE"]
        others = {}
    return dict.fromkeys(ranks, str(process.rank)) | dict.fromkeys(sizes, str(process.size)) | others


def export_rank() -> None:
    """Set the launcher's variables. Simulated ranks share them, so each does this when its turn comes."""
    if serving:
        os.environ.update(launcher_variables())
