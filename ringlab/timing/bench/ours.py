"""Our own all-reduce in the same measurement, and how fast this machine can copy and add at best."""

import socket
import time
from typing import Any

import numpy as np

from ...programs.world import World
from ...utils import machine
from ...wires import Recv, Send
from ...wires.record import MAX_EVENTS, own_block
from . import natives
from .stopwatch import measure, take_a_core

TIMEOUT = 300  # seconds for one measurement on a busy machine


def own_ring(chunks: Any, rank: int, send: Send, recv: Recv) -> Any:
    """The ring as a learner writes it. It is no built-in algorithm, so every message is copied."""
    p = len(chunks)
    right, left = (rank + 1) % p, (rank - 1) % p
    for k in range(p - 1):
        send(chunks[(rank - k) % p], right)
        chunks[(rank - k - 1) % p] += recv(left)
    for k in range(p - 1):
        send(chunks[(rank - k + 1) % p], right)
        chunks[(rank - k) % p] = recv(left)
    return chunks


def one_allreduce(comm, nbytes, count, warm, resident, algorithm):
    """On a rank: one measurement of `stopwatch.measure`, in shared memory (`resident`) or in memory of its own."""
    x = comm.empty(nbytes // 4, np.float32) if resident else np.empty(nbytes // 4, np.float32)
    block, full = own_block(), MAX_EVENTS // 2

    def allreduce(x):
        if block.count > full:  # a full record only counts, which is quicker: each timed message is to be written down
            block.count = block.logged = 0
        comm.allreduce(x, algorithm=algorithm, out=x)

    with take_a_core(comm.rank, comm.size):
        return measure(x, allreduce, comm.barrier, comm.rank, comm.size, count, warm)


def _memory_program(comm, nbytes, count, workers):
    """(seconds per byte moved by copying, by adding) on this rank, with as much memory in use as in an all-reduce."""
    if comm.rank >= workers:
        comm.barrier()
        comm.barrier()
        return None
    elements = max(1, nbytes * comm.size // workers // 8)
    a, b = comm.empty(elements, np.float32), comm.empty(elements, np.float32)
    a[:], b[:] = 1, 0
    found = []
    with take_a_core(comm.rank, workers):
        for action, moved in ((lambda: np.copyto(b, a), 2), (lambda: np.add(b, a, out=b), 3)):
            action()
            comm.barrier()
            start = time.perf_counter()
            for _ in range(count):
                action()
            found.append((time.perf_counter() - start) / (count * moved * a.nbytes))
    return tuple(found)


class OurJob:
    """`ranks` ranks of ours, ready to measure over any of our wires. hosts: of those that MPI starts."""

    failed = None

    def __init__(self, ranks, wires=(), hosts=None):
        self.ranks = ranks
        self._world = World(ranks, "shm")
        self._job = World(ranks, "mpi", hosts=hosts) if "mpi" in wires else None

    def measure(self, wire, resident, algorithm, nbytes, count, warm):
        """(seconds of the slowest rank per all-reduce, whether all results are right)."""
        return self._launch(one_allreduce, wire, (nbytes, count, warm, resident, algorithm))

    def other_hosts(self) -> list[str]:
        """The hosts on which the MPI job runs. Empty if there is none, or if it was left to run on this machine."""
        if self._job is None:
            return []
        names = [rank.about["host"] for rank in self._job.ready(self.ranks).ranks]
        elsewhere = self._job.hosts or set(names) != {socket.gethostname()}
        return list(dict.fromkeys(names)) if elsewhere else []

    def natives(self):
        """name -> `measure(nbytes, count, warm)` of the all-reduces that others offer in our MPI job."""
        if self._job is None:
            return {}
        found = {"MPI_Allreduce": lambda *args: self._launch(natives.mpi_allreduce, "mpi", args)}
        if all(self._job.launch(natives.has_torch, progress=False)):
            found["torch.distributed"] = lambda *args: self._launch(
                natives.torch_allreduce, "mpi", (*args, self._job.ready(self.ranks).folder)
            )
        return found

    def _launch(self, program, wire, args):
        world = self._job if wire == "mpi" else self._world
        found = world.launch(program, args=args, wire=wire, timeout=TIMEOUT, progress=False)
        return max(seconds for seconds, _ in found), all(right for _, right in found)

    def memory(self, nbytes, count):
        """(bytes per second moved by copying, by adding) of all cores together."""
        workers = max(1, min(self.ranks, int(machine.cpus())))
        found = self._world.launch(
            _memory_program, args=(nbytes, count, workers), wire="shm", timeout=TIMEOUT, progress=False
        )
        copy, add = (sum(1 / rank[k] for rank in found if rank is not None) for k in (0, 1))
        return copy, add

    def close(self):
        """End the ranks."""
        self._world.close()
        if self._job is not None:
            self._job.close()


def limit_seconds(ranks, nbytes, copy, add):
    """Seconds below which no ring of ours can stay: 3(P-1)S bytes moved by adding, 2(P-1)S by copying."""
    return (ranks - 1) * nbytes * (3 / add + 2 / copy)
