"""What others offer in the very processes of an MPI job: MPI's own all-reduce, and PyTorch's over Gloo or NCCL.

These run as programs on the job's ranks, so ours and theirs are measured on the same cores, hosts and cables.
"""

import functools
import importlib.util
import os
import socket
import sys
import time
import zlib

import numpy as np

from . import peer
from .stopwatch import fill, is_right, measure, repeat


def has_torch(comm):
    """On a rank: whether PyTorch is installed there."""
    return importlib.util.find_spec("torch") is not None


def mpi_allreduce(comm, nbytes, count, warm):
    """On a rank: (seconds per MPI_Allreduce, whether the result is right)."""
    _, allreduce, barrier, _ = _mpi(comm.size)
    return measure(np.empty(nbytes // 4, np.float32), allreduce, barrier, comm.rank, comm.size, count, warm)


@functools.cache
def _mpi(ranks):
    return peer.mpi(None, ranks)


def torch_allreduce(comm, nbytes, count, warm, folder):
    """On a rank: the same by `torch.distributed`, on its GPU by NCCL where every rank has one, else by Gloo.

    The numbers lie on the device before the clock starts.  folder: one that all ranks see, where they meet.
    """
    hosts = comm.all_gather(zlib.crc32(socket.gethostname().encode()), order="rank")
    here = hosts == zlib.crc32(socket.gethostname().encode())
    dist, device, synchronize = _torch(comm, folder, int(here[: comm.rank].sum()), int(here.sum()))
    import torch

    tensor = torch.zeros(nbytes // 4, dtype=torch.float32, device=device)
    for _ in range(warm):
        dist.all_reduce(tensor)
    numbers = np.empty(nbytes // 4, np.float32)
    fill(numbers, comm.rank)
    tensor.copy_(torch.from_numpy(numbers))
    synchronize()
    comm.barrier()
    start = time.perf_counter()
    grown = repeat(lambda: dist.all_reduce(tensor), tensor.mul_, comm.size, count)
    synchronize()
    seconds = (time.perf_counter() - start) / count
    return seconds, is_right(tensor.cpu().numpy(), comm.size, grown)


_met: dict = {}  # folder -> what its ranks have agreed on: they meet once


def _torch(comm, folder, number, on_host):
    """(torch.distributed, this rank's device, a function that waits for it); number: of this rank on its host."""
    if folder not in _met:
        import torch
        import torch.distributed as dist

        gpus = bool(comm.allreduce(int(torch.cuda.device_count() >= on_host), op="min"))
        if on_host == comm.size:
            os.environ.setdefault("GLOO_SOCKET_IFNAME", "lo" if sys.platform == "linux" else "lo0")
        torch.set_num_threads(1)
        dist.init_process_group(
            "nccl" if gpus else "gloo", init_method=f"file://{folder}/meeting", rank=comm.rank, world_size=comm.size
        )
        device = f"cuda:{number}" if gpus else "cpu"
        _met[folder] = dist, device, functools.partial(torch.cuda.synchronize, device) if gpus else lambda: None
    return _met[folder]
