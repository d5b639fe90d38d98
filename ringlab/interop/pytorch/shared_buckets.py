"""Moves DDP's gradient buckets into shared memory, where neighbours read them without a copy.

A bucket in private memory has to be copied out piece by piece, which more than doubles the cost of its all-reduce and
needs sender and receiver to run at the same time.
"""

import contextlib
import weakref
from typing import Any

import numpy as np
import torch

from ...programs.communicator.comm import Comm
from ...utils import machine
from ...verdicts import NoResource
from . import private

MIN_BYTES = 2**18
SHARE = 0.25  # of the free shared memory that one bucket may take on all ranks, so that messages still find room

_seen: weakref.WeakSet[Any] = weakref.WeakSet()


def share(bucket: Any, comm: Comm) -> None:
    """Move a bucket on its second use: DDP discards the buckets of its first step. It stays put if there is no room."""
    if not comm._endpoint.can_lend or bucket.is_sparse or not private.CAN_MOVE_STORAGE:
        return
    storage = bucket.untyped_storage()
    # Storage is not resizable once it has been moved, or once a NumPy array points into it.
    if storage.nbytes() < MIN_BYTES or not storage.resizable():
        return
    if storage not in _seen:
        _seen.add(storage)
        return
    free = machine.free_shm()
    if free is None or storage.nbytes() * comm.size <= SHARE * free:
        with contextlib.suppress(NoResource):
            private.move_storage(storage, torch.from_numpy(comm.empty(storage.nbytes(), np.uint8)).untyped_storage())
