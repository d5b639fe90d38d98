"""What the process group refuses. Each check runs before a call is queued, so the group stays usable afterwards."""

from collections.abc import Sequence
from typing import Any

import torch

from ...verdicts import BadInput


def on_cpu(tensor: Any) -> None:
    """Require a tensor on the CPU. `fully_shard` moves a model to the GPU unless its mesh says otherwise."""
    if not tensor.is_cpu:
        raise BadInput(
            f"the tensor is on device {tensor.device}, and ringlab runs on the CPU",
            'use x.cpu(), or for fully_shard pass a mesh on the CPU: mesh=init_device_mesh("cpu", (world_size,))',
        )


def single(call: str, items: Sequence[Any], what: str = "tensor") -> Any:
    """Return the only item of a list. Lists of several are PyTorch's old interface for several GPUs per rank."""
    if len(items) != 1:
        raise ValueError(f"{call} takes one {what} per rank, not {len(items)}")
    return items[0]


def paired(call: str, outputs: Sequence[Any], inputs: Sequence[Any]) -> None:
    """Require at least one input, and an output for each."""
    if not inputs or len(outputs) != len(inputs):
        raise ValueError(f"{call} needs one or more inputs and as many outputs, not {len(inputs)} and {len(outputs)}")


def per_rank(call: str, items: Sequence[Any], ranks: int) -> None:
    """Require a list with an item for each rank."""
    if len(items) != ranks:
        raise ValueError(f"{call} needs a list with one item for each of the {ranks} ranks, not {len(items)}")


def alike(call: str, tensors: Sequence[Any], model: Any, shape: bool = True) -> None:
    """Require dense tensors with the dtype of `model`, and usually its shape."""
    for tensor in (model, *tensors):
        if tensor.layout != torch.strided:
            raise ValueError(f"{call} does not support the layout {tensor.layout}; use to_dense()")
        if tensor.dtype != model.dtype or (shape and tensor.shape != model.shape):
            found, needed = (f"{one.dtype} {tuple(one.shape)}" for one in (tensor, model))
            raise ValueError(f"{call} needs tensors of one dtype{' and shape' * shape}, but has {found} and {needed}")


def sharded(call: str, wholes: Sequence[Any], shards: Sequence[Any], ranks: int) -> None:
    """Require that each whole is `ranks` of its shard, concatenated or stacked along the first dimension."""
    for whole, shard in zip(wholes, shards, strict=True):
        alike(call, [whole], shard, shape=False)
        stacked = (ranks, *shard.shape)
        joined = (ranks * shard.shape[0], *shard.shape[1:]) if shard.dim() else stacked
        if whole.shape not in (joined, stacked):
            raise ValueError(f"{call} needs a full tensor of shape {joined}, not {tuple(whole.shape)}")


def writable(call: str, tensors: Sequence[Any]) -> None:
    """Require tensors that can hold a result: dense, with their own memory for each element."""
    for tensor in tensors:
        alike(call, (), tensor)
        if tensor.is_conj() or tensor.is_neg():
            raise ValueError(f"{call} cannot write to a conjugate or negative view; use clone()")
        if not tensor.is_contiguous() and _overlaps_itself(tensor):
            raise ValueError(f"{call} cannot write to a tensor whose elements share memory; use clone()")


def root(call: str, opts: Any, default: int, ranks: int) -> int:
    """Return the root in `opts`, which may also be a bare rank, or `default` if there is none."""
    rank = default if opts is None else int(getattr(opts, "rootRank", opts))
    if not 0 <= rank < ranks:
        raise ValueError(f"the root of {call} is {rank}, but the group has ranks 0 to {ranks - 1}")
    if index := getattr(opts, "rootTensor", 0):
        raise ValueError(f"{call} takes one tensor per rank, so rootTensor must be 0, not {index}")
    return rank


def _overlaps_itself(tensor: Any) -> bool:
    extent = 1
    for stride, size in sorted(zip(tensor.stride(), tensor.shape, strict=True)):
        if size > 1 and stride < extent:
            return True
        extent += stride * (size - 1)
    return False
