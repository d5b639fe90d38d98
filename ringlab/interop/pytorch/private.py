"""Every use of a private PyTorch API. Look here first when a new version fails."""

import contextlib
import functools
import inspect
import os
import sys
from collections.abc import Callable, Iterator
from types import FrameType
from typing import Any

import torch
import torch.distributed as dist
from torch.distributed import distributed_c10d as c10d

from .config import OWN_RANKS

CAN_MOVE_STORAGE = hasattr(torch.UntypedStorage, "_swap_data_ptr_")  # since 2.12


def redirect_groups(backend: str, rank: int, size: int, store: Callable[[], Any]) -> None:
    """Make every new process group use `backend`, and rendezvous through `store()` instead of the network.

    `dist.get_backend()` still reports the name that was asked for, because scripts branch on it.
    """
    create, pid = c10d._new_process_group_helper, os.getpid()

    def redirected(group_size: int, group_rank: int, ranks: Any, asked: str, *args: Any, **options: Any) -> Any:
        group, prefix_store = create(group_size, group_rank, ranks, backend, *args, **options)
        if group in c10d._world.pg_map:
            c10d._world.pg_map[group] = asked, prefix_store
        if backend == "gloo" and not ranks:  # or a fast rank could close its sockets while a peer is still connecting
            prefix_store.set(f"connected {rank}", "")
            prefix_store.wait([f"connected {other}" for other in range(size)])
        return group, prefix_store

    def rendezvous(url: str, its_rank: int = -1, its_size: int = -1, **_: Any) -> Iterator[tuple[Any, int, int]]:
        if os.getpid() != pid:
            raise RuntimeError(OWN_RANKS)
        if its_rank not in (-1, rank) or its_size not in (-1, size):
            given = f"rank={its_rank}, world_size={its_size}"
            raise ValueError(f"init_process_group got {given}, but this process is rank {rank} of {size}")
        yield store(), rank, size

    c10d._new_process_group_helper, c10d.rendezvous = redirected, rendezvous


def allow_second_init() -> None:
    """Make `init_process_group` replace the default group, for functions written for `torch.multiprocessing.spawn`."""
    inner = dist.init_process_group.__wrapped__

    def init_process_group(*args: Any, **options: Any) -> None:
        if dist.is_initialized():
            dist.destroy_process_group()
        inner(*args, **options)

    for cell in dist.init_process_group.__closure__:
        if cell.cell_contents is inner:  # inside the logging decorator, which also reaches imports by name
            cell.cell_contents = init_process_group


def allow_monitored_barrier() -> None:
    """`dist.monitored_barrier` refuses every backend that is not called "gloo"."""
    get_backend = c10d.get_backend

    def backend_name(group: Any = None) -> Any:
        return "gloo" if sys._getframe(1).f_code.co_name == "monitored_barrier" else get_backend(group)

    c10d.get_backend = functools.wraps(get_backend)(backend_name)


def skip_flight_recorder(backend: str) -> None:
    """PyTorch 2.15 attaches a flight recorder to other backends, which fails on a group without a C++ backend."""
    if hasattr(c10d, "_FR_SELF_RECORDING_BACKENDS"):
        c10d._FR_SELF_RECORDING_BACKENDS.add(backend)


def refuse_spawn() -> None:
    """Make `torch.multiprocessing.spawn` fail in a process that has no group, because it is then starting ranks."""
    module: Any = sys.modules["torch.multiprocessing.spawn"]
    start = module.start_processes

    def start_processes(*args: Any, **options: Any) -> Any:
        if not dist.is_initialized():
            raise RuntimeError(OWN_RANKS)
        return start(*args, **options)

    module.start_processes = torch.multiprocessing.start_processes = start_processes


def profiled(name: str) -> contextlib.AbstractContextManager[Any]:
    """Return a context that `torch.profiler` records as an event, if it is running."""
    return torch.profiler.record_function(name) if torch.autograd._profiler_enabled() else contextlib.nullcontext()


def group_options(options: Any) -> tuple[list[int], str]:
    """Return the world ranks (none for the default group) and the name in a `_DistributedBackendOptions`."""
    return list(options.global_ranks_in_group), options.group_id


def after_backward(callback: Callable[[], None]) -> None:
    """From a gradient hook: call `callback` once all gradients exist, before callbacks queued later, such as DDP's."""
    with contextlib.suppress(RuntimeError):  # not inside a backward pass
        torch.autograd.Variable._execution_engine.queue_callback(callback)


def move_storage(storage: Any, target: Any) -> None:
    """Make `storage`, and with it every tensor that views it, use the memory of `target`."""
    target.copy_(storage)
    storage._swap_data_ptr_(target)


def is_autograd_engine(frame: FrameType | None) -> bool:
    """Return whether `frame` runs the autograd engine, so that its callee was called from C++, as by DDP's reducer."""
    return frame is not None and frame.f_code.co_name == "_engine_run_backward"


def hide_from_compiler(cls: type) -> None:
    """Keep `torch.compile` out of a class's methods, which PyTorch expects to be C++.

    Unlike `torch.compiler.disable`, this neither imports the compiler nor adds a frame to the stack.
    """
    frames = torch._C._dynamo.eval_frame
    skip = frames._FrameExecStrategy(frames._FrameAction.SKIP, frames._FrameAction.SKIP)
    for _, method in inspect.getmembers(cls, inspect.isfunction):
        frames.set_code_exec_strategy(method.__code__, skip)


class GroupBase(dist.ProcessGroup):  # type: ignore[misc]
    """What PyTorch asks of a process group beyond its collectives. The defaults need a C++ backend."""

    def __init__(self, rank: int, size: int, name: str, backend: str) -> None:
        super().__init__(rank, size)
        self._group_name, self._backend_name = name, backend

    @property
    def group_name(self) -> str:
        """The name by which device meshes and functional collectives find this group."""
        return self._group_name

    @property
    def _device_types(self) -> list[Any]:
        return [torch.device("cpu")]

    def _get_backend(self, device: Any) -> Any:
        """There is no C++ backend, but since 2.14 `batch_isend_irecv` asks that of every group whether it coalesces."""
        return None if sys._getframe(1).f_code.co_name == "batch_isend_irecv" else super()._get_backend(device)

    def getGroupName(self) -> str:
        """Return `group_name`, for C++ callers."""
        return self._group_name

    def getBackendName(self) -> str:
        """Return the backend's name, for C++ callers."""
        return self._backend_name

    def _allgather_base(self, *args: Any) -> Any:
        return self.all_gather_single(*args)

    def _reduce_scatter_base(self, *args: Any) -> Any:
        return self.reduce_scatter_single(*args)

    # The names of the single-tensor collectives up to PyTorch 2.12.

    def alltoall_base(self, *args: Any, **options: Any) -> Any:
        """Call `all_to_all_single`."""
        return self.all_to_all_single(*args, **options)

    def allgather_into_tensor_coalesced(self, *args: Any) -> Any:
        """Call `all_gather_single_coalesced`."""
        return self.all_gather_single_coalesced(*args)

    def reduce_scatter_tensor_coalesced(self, *args: Any) -> Any:
        """Call `reduce_scatter_single_coalesced`."""
        return self.reduce_scatter_single_coalesced(*args)


class WorkBase(dist.Work):  # type: ignore[misc]
    """A Work from which `dist.recv` can learn the sender."""

    def _source_rank(self) -> Any:
        return self.source_rank()
