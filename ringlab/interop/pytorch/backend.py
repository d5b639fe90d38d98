"""The process group that carries PyTorch's collectives over a `Comm`. Method names and signatures are PyTorch's."""

import contextlib
import sys
from collections.abc import Callable, Iterator, Sequence
from typing import Any

import numpy as np
import torch
import torch.distributed as dist

from ...programs.communicator.comm import Algorithm, Comm
from ...wires.dtypes import is_short
from ...wires.tensors import to_numpy
from .messages import Messages
from .observer import Observer
from .private import GroupBase, is_autograd_engine, profiled
from .shared_buckets import share
from .work import Scheduler

NAME = "ringlab"
Tensors = list[Any]
OPS = {"SUM": "sum", "AVG": "mean", "PRODUCT": "prod", "MIN": "min", "MAX": "max"}
OPS |= {"BAND": "band", "BOR": "bor", "BXOR": "bxor"}


class RinglabGroup(GroupBase):
    """One rank's handle on a PyTorch process group.

    PyTorch calls a collective with lists of tensors and an options object. Programs may also call it with single
    tensors and a `root`, `op` or `timeout`.
    """

    def __init__(
        self, comm: Comm, name: str, algorithm: Algorithm, scheduler: Scheduler, observer: Observer, can_probe: bool
    ) -> None:
        super().__init__(comm.rank, comm.size, name, NAME)
        self._comm, self._algorithm = comm, algorithm
        self._scheduler, self._observer = scheduler, observer
        self._messages = Messages(comm, can_probe, scheduler)

    def allreduce(self, tensors: Any, opts: Any = None, timeout: object = None, *, op: Any = None) -> Any:
        """Reduce each tensor in place. Sums and averages use the launch's algorithm."""
        tensors, opts = _listed(tensors), opts if op is None else op
        ops, name = [_op(opts, tensor) for tensor in tensors], self._observer.label(sys._getframe(), tensors)
        if is_autograd_engine(sys._getframe().f_back):  # only DDP's reducer knows where these bytes are
            share(tensors[0], self._comm)

        def run() -> None:
            for tensor, op in zip(tensors, ops, strict=True):
                if tensor.is_sparse:
                    self._sum_sparse(tensor, name)
                    continue
                algorithm = self._algorithm if op in ("sum", "mean") else "ring"
                with _in_place(tensor) as flat:
                    self._comm.allreduce(flat, op, algorithm, flat, name, accumulate=_if_short(flat))

        return self._issue(run, tensors, opts)

    allreduce_coalesced = allreduce

    def reduce(self, tensors: Any, opts: Any = None, op: Any = None, timeout: object = None, *, root: int = 0) -> Any:
        """Reduce into the root's tensor."""
        tensors, root = _listed(tensors), _root(opts, root)
        op = _op(getattr(opts, "reduceOp", op), tensors[0])

        def run() -> None:
            flat = _flat(tensors[0])
            if (result := self._comm.reduce(flat, op, root, wire_dtype=_if_short(flat))) is not None:
                self._store(tensors[0], result, root)

        return self._issue(run, tensors, opts)

    def broadcast(self, tensors: Any, opts: Any = None, timeout: object = None, *, root: int = 0) -> Any:
        """Copy the root's tensor into everyone's."""
        tensors, root = _listed(tensors), _root(opts, root)

        def run() -> None:
            with _in_place(tensors[0]) as flat:
                self._comm.broadcast(flat, root, out=flat)

        return self._issue(run, tensors, opts)

    def allgather(self, outputs: Tensors, inputs: Any, opts: Any = None, timeout: object = None) -> Any:
        """Gather every rank's tensor into a list."""
        outputs, inputs = _nested(outputs), _listed(inputs)

        def run() -> None:
            for targets, tensor in zip(outputs, inputs, strict=True):
                self._store_each(targets, self._comm._all_gather_list(_flat(tensor)))

        return self._issue(run, [tensor for targets in outputs for tensor in targets], opts)

    def allgather_coalesced(self, outputs: list[Tensors], inputs: Tensors, opts: Any = None) -> Any:
        """Gather several tensors; `outputs` has one list per rank."""
        return self.allgather([list(targets) for targets in zip(*outputs, strict=True)], inputs, opts)

    def all_gather_single(self, output: Any, tensor: Any, opts: Any = None) -> Any:
        """Gather every rank's tensor into one."""
        return self.all_gather_single_coalesced([output], [tensor], opts)

    def all_gather_single_coalesced(self, outputs: Tensors, inputs: Tensors, opts: Any = None) -> Any:
        """Run `all_gather_single` on each pair of tensors."""
        self._check_shards("all_gather", outputs, inputs)

        def run() -> None:
            for output, tensor in zip(outputs, inputs, strict=True):
                with _in_place(output) as flat:
                    self._comm.all_gather(_flat(tensor), order="rank", out=flat)

        return self._issue(run, outputs, opts)

    def reduce_scatter(
        self, outputs: Any, inputs: Tensors, opts: Any = None, timeout: object = None, *, op: Any = None
    ) -> Any:
        """Reduce item r of a list into rank r's output. Items of unequal size take one reduce each."""
        outputs, opts = _listed(outputs), opts if op is None else op
        (output,), (parts,) = outputs, _nested(inputs)
        if len({part.numel() for part in parts}) == 1:
            return self.reduce_scatter_single(output, torch.cat([part.detach().reshape(-1) for part in parts]), opts)
        op = _op(opts, output)

        def run() -> None:
            for root, flat in enumerate(map(_flat, parts)):
                if (result := self._comm.reduce(flat, op, root, wire_dtype=_if_short(flat))) is not None:
                    self._store(output, result, root)

        return self._issue(run, outputs, opts)

    def reduce_scatter_single(self, output: Any, tensor: Any, opts: Any = None) -> Any:
        """Reduce shard r of a tensor into rank r's output."""
        return self.reduce_scatter_single_coalesced([output], [tensor], opts)

    def reduce_scatter_single_coalesced(self, outputs: Tensors, inputs: Tensors, opts: Any = None) -> Any:
        """Run `reduce_scatter_single` on each pair of tensors."""
        self._check_shards("reduce_scatter", inputs, outputs)
        ops = [_op(opts, tensor) for tensor in inputs]

        def run() -> None:
            for output, flat, op in zip(outputs, map(_flat, inputs), ops, strict=True):
                shard = self._comm.reduce_scatter(flat, op=op, order="rank", wire_dtype=_if_short(flat))
                self._store(output, shard, self._comm.rank)

        return self._issue(run, outputs, opts)

    def gather(self, outputs: Tensors, inputs: Any, opts: Any = None, timeout: object = None, *, root: int = 0) -> Any:
        """Gather every rank's tensor into the root's list."""
        outputs, inputs, root = _nested(outputs), _listed(inputs), _root(opts, root)

        def run() -> None:
            if parts := self._comm.gather(_flat(inputs[0]), root):
                self._store_each(outputs[0], parts)

        return self._issue(run, outputs[0] if outputs else [], opts)

    def scatter(self, outputs: Any, inputs: Tensors, opts: Any = None, timeout: object = None, *, root: int = 0) -> Any:
        """Copy item r of the root's list to rank r."""
        outputs, root = _listed(outputs), _root(opts, root)
        parts = [_flat(tensor) for tensors in _nested(inputs) for tensor in tensors]
        return self._issue(lambda: self._store(outputs[0], self._comm.scatter(parts, root), root), outputs, opts)

    def alltoall(self, outputs: Tensors, inputs: Tensors, opts: Any = None) -> Any:
        """Exchange item r of a list with each rank r."""
        return self._issue(lambda: self._exchange(outputs, inputs), outputs, opts)

    def all_to_all_single(
        self, output: Any, tensor: Any, output_sizes: list[int], input_sizes: list[int], opts: Any = None
    ) -> Any:
        """Exchange slice r of the first dimension with each rank r."""
        outputs, inputs = self._split(output, output_sizes), self._split(tensor, input_sizes)
        return self._issue(lambda: self._exchange(outputs, inputs), [output], opts)

    def barrier(self, opts: Any = None, timeout: object = None) -> Any:
        """Wait for every rank."""
        return self._issue(self._comm.barrier, [], opts)

    def monitored_barrier(self, timeout: object = None, wait_all_ranks: bool = False) -> None:
        """Wait for every rank. Every collective here reports a missing rank."""
        self.barrier().wait()

    def send(self, tensors: Tensors, dst: int, tag: int) -> Any:
        """Start a send."""
        return self._messages.send(tensors[0], dst, tag)

    def recv(self, tensors: Tensors, src: int, tag: int) -> Any:
        """Post a receive."""
        return self._messages.recv(tensors[0], src, tag)

    def recv_anysource(self, tensors: Tensors, tag: int) -> Any:
        """Post a receive from any rank."""
        return self._messages.recv_any(tensors[0], tag)

    def _issue(self, collective: Callable[[], object], outputs: Tensors, opts: Any) -> Any:
        with profiled(f"{NAME}:{sys._getframe(1).f_code.co_name}"):
            return self._scheduler.run(collective, outputs, getattr(opts, "asyncOp", True))

    def _sum_sparse(self, tensor: Any, name: str) -> None:
        """Gather all ranks' entries and add them locally, as Gloo does."""
        own = tensor.detach().coalesce()
        indices, values = zip(*self._comm._all_gather_list((own.indices(), own.values()), name), strict=True)
        total = torch.sparse_coo_tensor(torch.cat(indices, 1), torch.cat(values), own.shape, check_invariants=True)
        with torch.no_grad():
            tensor.copy_(total.coalesce())

    def _exchange(self, outputs: Tensors, inputs: Tensors) -> None:
        self._store_each(outputs, self._comm.all_to_all([_flat(tensor) for tensor in inputs]))

    def _split(self, tensor: Any, sizes: list[int]) -> Tensors:
        ranks = self._comm.size
        if not sizes and len(tensor) % ranks:
            raise ValueError(f"all_to_all_single cannot split {len(tensor)} rows evenly across {ranks} ranks")
        return list(tensor.detach().split(sizes or [len(tensor) // ranks] * ranks))

    def _store(self, tensor: Any, values: Any, src: int) -> None:
        self._comm._fill(_array(tensor), values, src)

    def _store_each(self, tensors: Tensors, parts: Sequence[Any]) -> None:
        if len(tensors) != len(parts):
            raise ValueError(f"the output list has {len(tensors)} tensors for {len(parts)} ranks")
        for src, tensor in enumerate(tensors):
            self._store(tensor, parts[src], src)

    def _check_shards(self, call: str, wholes: Tensors, shards: Tensors) -> None:
        for whole, shard in zip(wholes, shards, strict=True):
            if whole.dtype != shard.dtype or whole.numel() != self._comm.size * shard.numel():
                needed = f"{self._comm.size} x {shard.numel()} elements of {shard.dtype}"
                raise ValueError(f"{call} needs a full tensor with {needed}, not {whole.numel()} of {whole.dtype}")


def _listed(tensors: Any) -> Tensors:
    return [tensors] if isinstance(tensors, torch.Tensor) else list(tensors)


def _nested(tensors: Tensors) -> list[Tensors]:
    return [tensors] if tensors and isinstance(tensors[0], torch.Tensor) else tensors


def _root(opts: Any, root: int) -> int:
    """Return the root in `opts`, which may also be a bare rank, or `root` if there is none."""
    return root if opts is None else int(getattr(opts, "rootRank", opts))


def _op(opts: Any, tensor: Any) -> str:
    """Return the communicator's name for the operation in `opts`, which may also be a bare ReduceOp or None."""
    given = dist.ReduceOp.SUM if opts is None else getattr(opts, "reduceOp", opts)
    name = getattr(given, "op", given).name
    if name not in OPS:
        raise NotImplementedError(f"ReduceOp.{name} is not supported; use one of {', '.join(OPS)}")
    if name == "AVG" and not (tensor.is_floating_point() or tensor.is_complex()):
        raise NotImplementedError(f"ReduceOp.AVG is not supported for {tensor.dtype}; use SUM and divide")
    if name != "SUM" and tensor.is_sparse:
        raise NotImplementedError(f"ReduceOp.{name} is not supported for sparse tensors; use SUM")
    return "max" if name == "SUM" and tensor.dtype == torch.bool else OPS[name]


def _array(tensor: Any) -> Any:
    array = to_numpy(tensor)
    return array.view(np.uint8) if array.dtype == bool else array


def _flat(tensor: Any) -> Any:
    return _array(tensor).ravel()


def _if_short(array: Any) -> Any:
    """Return the dtype of 16-bit floats, which PyTorch sends as they are and the communicator would widen."""
    return array.dtype if is_short(array.dtype) else None


@contextlib.contextmanager
def _in_place(tensor: Any) -> Iterator[Any]:
    """Yield a tensor as a flat array whose changes reach the tensor, even if that is not contiguous."""
    array = _array(tensor)
    flat = array.ravel()
    yield flat
    if not array.flags.c_contiguous:
        array[...] = flat.reshape(array.shape)
