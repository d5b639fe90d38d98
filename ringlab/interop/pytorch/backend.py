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
from . import _checks as check
from .messages import Messages
from .observer import Observer
from .private import GroupBase, is_autograd_engine, profiled
from .shared_buckets import share
from .work import Scheduler

NAME = "ringlab"
Tensors = list[Any]
BITWISE = {"BAND": "band", "BOR": "bor", "BXOR": "bxor"}
OPS = {"SUM": "sum", "AVG": "mean", "PRODUCT": "prod", "MIN": "min", "MAX": "max", **BITWISE}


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
        """Reduce a tensor in place. Sums and averages use the launch's algorithm."""
        tensor, opts = check.single("all_reduce", _listed(tensors)), opts if op is None else op
        op, name = _op(opts, tensor), self._observer.label(sys._getframe(), [tensor])
        if tensor.is_sparse:
            return self._issue(lambda: self._sum_sparse(tensor, name), [tensor], opts)
        check.writable("all_reduce", [tensor])
        if is_autograd_engine(sys._getframe().f_back):  # only DDP's reducer knows where these bytes are
            share(tensor, self._comm)

        def run() -> None:
            with _in_place(tensor) as flat:
                self._allreduce(flat, op, name)

        return self._issue(run, [tensor], opts)

    def allreduce_coalesced(self, tensors: Tensors, opts: Any = None) -> Any:
        """Reduce each tensor in place. All are read before any is written, since they may share memory."""
        tensors = _listed(tensors)
        check.paired("all_reduce_coalesced", tensors, tensors)
        check.alike("all_reduce_coalesced", tensors, tensors[0], shape=False)
        check.writable("all_reduce_coalesced", tensors)
        op, name = _op(opts, tensors[0]), self._observer.label(sys._getframe(), tensors)

        def run() -> None:
            for tensor, flat in zip(tensors, [_array(tensor).flatten() for tensor in tensors], strict=True):
                self._allreduce(flat, op, name)
                self._store(tensor, flat, self._comm.rank)

        return self._issue(run, tensors, opts)

    def reduce(self, tensors: Any, opts: Any = None, op: Any = None, timeout: object = None, *, root: int = 0) -> Any:
        """Reduce into the root's tensor."""
        tensor, root = check.single("reduce", _listed(tensors)), check.root("reduce", opts, root, self._comm.size)
        check.writable("reduce", [tensor])
        op = _op(getattr(opts, "reduceOp", op), tensor)
        return self._issue(lambda: self._reduce(tensor, tensor, op, root), [tensor], opts)

    def broadcast(self, tensors: Any, opts: Any = None, timeout: object = None, *, root: int = 0) -> Any:
        """Copy the root's tensor into everyone's."""
        tensor, root = check.single("broadcast", _listed(tensors)), check.root("broadcast", opts, root, self._comm.size)
        check.writable("broadcast", [tensor])

        def run() -> None:
            with _in_place(tensor) as flat:
                self._comm.broadcast(flat, root, out=flat)

        return self._issue(run, [tensor], opts)

    def allgather(self, outputs: Tensors, inputs: Any, opts: Any = None, timeout: object = None) -> Any:
        """Gather every rank's tensor into a list."""
        tensor = check.single("all_gather", _listed(inputs))
        targets = self._parts("all_gather", outputs, tensor)
        check.writable("all_gather", targets)
        return self._issue(lambda: self._store_each(targets, self._comm._all_gather_list(_flat(tensor))), targets, opts)

    def allgather_coalesced(self, outputs: list[Tensors], inputs: Tensors, opts: Any = None) -> Any:
        """Gather several tensors; `outputs` has one list per rank."""
        check.per_rank("all_gather_coalesced", outputs, self._comm.size)
        for targets in outputs:
            check.paired("all_gather_coalesced", targets, inputs)
            check.writable("all_gather_coalesced", targets)
            for target, tensor in zip(targets, inputs, strict=True):
                check.alike("all_gather_coalesced", [target], tensor)
        results = [tensor for targets in zip(*outputs, strict=True) for tensor in targets]
        return self._issue(lambda: self._gather_several(outputs, inputs), results, opts)

    def all_gather_single(self, output: Any, tensor: Any, opts: Any = None) -> Any:
        """Gather every rank's tensor into one."""
        return self.all_gather_single_coalesced([output], [tensor], opts)

    def all_gather_single_coalesced(self, outputs: Tensors, inputs: Tensors, opts: Any = None) -> Any:
        """Run `all_gather_single` on each pair of tensors."""
        check.paired("all_gather", outputs, inputs)
        check.sharded("all_gather", outputs, inputs, self._comm.size)
        check.writable("all_gather", outputs)

        def run() -> None:
            if len(inputs) > 1:
                shards = [output.detach().tensor_split(self._comm.size) for output in outputs]
                self._gather_several(list(zip(*shards, strict=True)), inputs)
                return
            with _in_place(outputs[0]) as flat:
                self._comm.all_gather(_flat(inputs[0]), order="rank", out=flat)

        return self._issue(run, outputs, opts)

    def reduce_scatter(
        self, outputs: Any, inputs: Tensors, opts: Any = None, timeout: object = None, *, op: Any = None
    ) -> Any:
        """Reduce item r of a list into rank r's output. Items of unequal size take one reduce each."""
        output, opts = check.single("reduce_scatter", _listed(outputs)), opts if op is None else op
        parts, rank = self._parts("reduce_scatter", inputs, output, shape=False), self._comm.rank
        check.alike("reduce_scatter", [parts[rank]], output)
        check.writable("reduce_scatter", [output])
        target = _array(output)
        if any(np.shares_memory(target, _array(part)) for other, part in enumerate(parts) if other != rank):
            raise ValueError("the output of reduce_scatter overlaps the input for another rank; use clone()")
        if len({part.numel() for part in parts}) == 1:
            whole = torch.cat([part.detach().reshape(-1) for part in parts])
            return self.reduce_scatter_single(output, whole.view(len(parts), *output.shape), opts)
        op = _op(opts, output)

        def run() -> None:
            for root, part in enumerate(parts):
                self._reduce(output, part, op, root)

        return self._issue(run, [output], opts)

    def reduce_scatter_single(self, output: Any, tensor: Any, opts: Any = None) -> Any:
        """Reduce shard r of a tensor into rank r's output."""
        return self.reduce_scatter_single_coalesced([output], [tensor], opts)

    def reduce_scatter_single_coalesced(self, outputs: Tensors, inputs: Tensors, opts: Any = None) -> Any:
        """Run `reduce_scatter_single` on each pair of tensors. All are read before any is written."""
        check.paired("reduce_scatter", outputs, inputs)
        check.sharded("reduce_scatter", inputs, outputs, self._comm.size)
        check.writable("reduce_scatter", outputs)
        ops = [_op(opts, tensor) for tensor in inputs]

        def run() -> None:
            shards = [
                self._comm.reduce_scatter(flat, op=op, order="rank", wire_dtype=_if_short(flat))
                for flat, op in zip(map(_flat, inputs), ops, strict=True)
            ]
            for output, shard in zip(outputs, shards, strict=True):
                self._store(output, shard, self._comm.rank)

        return self._issue(run, outputs, opts)

    def gather(self, outputs: Tensors, inputs: Any, opts: Any = None, timeout: object = None, *, root: int = 0) -> Any:
        """Gather every rank's tensor into the root's list."""
        tensor, root = check.single("gather", _listed(inputs)), check.root("gather", opts, root, self._comm.size)
        targets = self._parts_of_root("gather", outputs, tensor, root)
        check.writable("gather", targets)
        return self._issue(lambda: self._store_each(targets, self._comm.gather(_flat(tensor), root)), targets, opts)

    def scatter(self, outputs: Any, inputs: Tensors, opts: Any = None, timeout: object = None, *, root: int = 0) -> Any:
        """Copy item r of the root's list to rank r."""
        output, root = check.single("scatter", _listed(outputs)), check.root("scatter", opts, root, self._comm.size)
        parts = self._parts_of_root("scatter", inputs, output, root)
        check.writable("scatter", [output])

        def run() -> None:
            self._store(output, self._comm.scatter([_flat(part) for part in parts], root), root)

        return self._issue(run, [output], opts)

    def alltoall(self, outputs: Tensors, inputs: Tensors, opts: Any = None) -> Any:
        """Exchange item r of a list with each rank r."""
        for tensors in (inputs, outputs):
            check.per_rank("all_to_all", tensors, self._comm.size)
            check.alike("all_to_all", tensors, inputs[0])
        check.writable("all_to_all", outputs)
        return self._issue(lambda: self._exchange(outputs, inputs), outputs, opts)

    def all_to_all_single(
        self, output: Any, tensor: Any, output_sizes: list[int], input_sizes: list[int], opts: Any = None
    ) -> Any:
        """Exchange slice r of the first dimension with each rank r."""
        check.alike("all_to_all_single", [output], tensor, shape=False)
        check.writable("all_to_all_single", [output])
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
        return self._messages.send(check.single("send", tensors), dst, tag)

    def recv(self, tensors: Tensors, src: int, tag: int) -> Any:
        """Post a receive."""
        return self._messages.recv(check.single("recv", tensors), src, tag)

    def recv_anysource(self, tensors: Tensors, tag: int) -> Any:
        """Post a receive from any rank."""
        return self._messages.recv_any(check.single("recv", tensors), tag)

    def split_group(self, *args: Any, **options: Any) -> Any:
        """Refuse, since the inherited method needs a C++ backend and crashes without one."""
        raise NotImplementedError("split_group and merge_remote_group are not supported; use dist.new_group")

    merge_remote_group = split_group

    def _issue(self, collective: Callable[[], object], outputs: Tensors, opts: Any) -> Any:
        with profiled(f"{NAME}:{sys._getframe(1).f_code.co_name}"):
            return self._scheduler.run(collective, outputs, getattr(opts, "asyncOp", True))

    def _allreduce(self, flat: Any, op: str, name: str) -> None:
        algorithm = self._algorithm if op in ("sum", "mean") else "ring"
        self._comm.allreduce(flat, op, algorithm, flat, name, accumulate=_if_short(flat))

    def _reduce(self, output: Any, tensor: Any, op: str, root: int) -> None:
        flat = _flat(tensor)
        if (result := self._comm.reduce(flat, op, root, wire_dtype=_if_short(flat))) is not None:
            self._store(output, result, root)

    def _gather_several(self, outputs: Sequence[Sequence[Any]], inputs: Tensors) -> None:
        """Gather all inputs, and only then write the outputs rank by rank, as Gloo does. They may share memory."""
        gathered = [self._comm._all_gather_list(_flat(tensor)) for tensor in inputs]
        for src, targets in enumerate(outputs):
            for target, parts in zip(targets, gathered, strict=True):
                self._store(target, parts[src], src)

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
        sizes = sizes or [len(tensor) // ranks] * ranks
        check.per_rank("all_to_all_single", sizes, ranks)
        return list(tensor.detach().split(sizes))

    def _store(self, tensor: Any, values: Any, src: int) -> None:
        self._comm._fill(_array(tensor), values, src)

    def _store_each(self, tensors: Tensors, parts: Any) -> None:
        for src, tensor in enumerate(tensors):
            self._store(tensor, parts[src], src)

    def _parts(self, call: str, lists: Tensors, model: Any, shape: bool = True) -> Tensors:
        """Return the one list in `lists`, which must have a tensor like `model` for each rank."""
        parts = list(check.single(call, _nested(lists), "list of tensors"))
        check.per_rank(call, parts, self._comm.size)
        check.alike(call, parts, model, shape)
        return parts

    def _parts_of_root(self, call: str, lists: Tensors, model: Any, root: int) -> Tensors:
        if self._comm.rank == root:
            return self._parts(call, lists, model)
        if any(_nested(lists)):
            raise ValueError(f"only the root of {call}, rank {root}, passes a list of tensors")
        check.alike(call, (), model)
        return []


def _listed(tensors: Any) -> Tensors:
    return [tensors] if isinstance(tensors, torch.Tensor) else list(tensors)


def _nested(tensors: Tensors) -> list[Tensors]:
    return [tensors] if tensors and isinstance(tensors[0], torch.Tensor) else tensors


def _op(opts: Any, tensor: Any) -> str:
    """Return the communicator's name for the operation in `opts`, which may also be a bare ReduceOp or None."""
    given = dist.ReduceOp.SUM if opts is None else getattr(opts, "reduceOp", opts)
    name = getattr(given, "op", given).name
    if name not in OPS:
        raise NotImplementedError(f"ReduceOp.{name} is not supported; use one of {', '.join(OPS)}")
    if name == "AVG" and not (tensor.is_floating_point() or tensor.is_complex()):
        raise NotImplementedError(f"ReduceOp.AVG is not supported for {tensor.dtype}; use SUM and divide")
    if (name in BITWISE and tensor.is_floating_point()) or (name not in ("SUM", "AVG") and tensor.is_complex()):
        raise NotImplementedError(f"ReduceOp.{name} is not supported for {tensor.dtype}")
    if name != "SUM" and tensor.is_sparse:
        raise NotImplementedError(f"ReduceOp.{name} is not supported for sparse tensors; use SUM")
    return "max" if name == "SUM" and tensor.dtype == torch.bool else OPS[name]


def _array(tensor: Any) -> Any:
    check.on_cpu(tensor)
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
