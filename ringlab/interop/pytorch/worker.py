"""The rank's side of a PyTorch launch. The process serves this one launch, so nothing set up here is undone."""

import itertools
import os
import sys
import warnings
from collections import Counter
from collections.abc import Callable, Sequence
from typing import Any

import torch
import torch.distributed as dist

from ...programs.communicator.comm import Algorithm, Comm
from ...ranks.backend import backend_of
from ...ranks.worker.traces_left import LIBRARIES
from ...trace import source
from ...wires.mismatches import TagMismatch, places
from . import private
from .backend import NAME, RinglabGroup
from .config import TorchConfig
from .observer import Observer
from .work import CollectiveWork, MessageWork, Scheduler


def run(
    function: Callable[..., Any], config: TorchConfig, comm: Comm, args: Sequence[Any], algorithm: Algorithm
) -> Any:
    """Set up `torch.distributed` and return `function(rank, world_size, *args)`."""
    _set_environment(comm.rank, comm.size)
    if sys.platform == "linux" and backend_of(config.wire).local:
        # unpinned, as under torchrun: a rank has several threads
        os.sched_setaffinity(0, os.sched_getaffinity(os.getppid()))
    source.skip_libraries((*LIBRARIES, "<frozen ", os.path.dirname(torch.__file__) + os.sep))
    scheduler, observer = Scheduler(comm._stream), Observer(comm._endpoint)
    if config.backend == NAME:
        _register(comm, config, algorithm, scheduler, observer)
    stores = itertools.count()

    def new_store() -> Any:
        if config.backend == NAME and hasattr(dist, "HashStore"):  # it needs no rendezvous; Windows lacks this store
            return dist.HashStore()
        return dist.FileStore(os.path.join(config.folder, f"store-{next(stores)}"), -1)

    private.redirect_groups(config.backend, comm.rank, comm.size, new_store)
    if config.regions:
        warnings.filterwarnings("ignore", r"Using `torch.compile\(module\)` when there are global hooks")
        observer.record_regions()
    if config.initialize:
        dist.init_process_group(config.backend)
        private.allow_second_init()
    else:
        private.refuse_spawn()
    try:
        result = function(comm.rank, comm.size, *args)
        scheduler.check_handles()
        return result
    except Exception as error:
        if scheduler.error is None or scheduler.error is error:
            raise
        raise scheduler.error from None


def _set_environment(rank: int, size: int) -> None:
    """Set the variables that `torchrun` sets. Nothing listens on the master's port."""
    os.environ.update(dict.fromkeys(("RANK", "LOCAL_RANK", "ROLE_RANK"), str(rank)))
    os.environ.update(dict.fromkeys(("WORLD_SIZE", "LOCAL_WORLD_SIZE", "ROLE_WORLD_SIZE"), str(size)))
    os.environ.update(GROUP_RANK="0", GROUP_WORLD_SIZE="1", MASTER_ADDR="127.0.0.1", MASTER_PORT="29500")
    os.environ.update(TORCHELASTIC_RUN_ID="none", TORCHELASTIC_RESTART_COUNT="0", TORCHELASTIC_MAX_RESTARTS="0")
    if loopback := {"linux": "lo", "darwin": "lo0"}.get(sys.platform):
        os.environ.setdefault("GLOO_SOCKET_IFNAME", loopback)


def _register(world: Comm, config: TorchConfig, algorithm: Algorithm, scheduler: Scheduler, observer: Observer) -> None:
    generation = 0  # of the default group; names start again after `destroy_process_group`
    created: Counter[str] = Counter()

    def create(options: Any, _: object) -> RinglabGroup:
        nonlocal generation
        ranks, name = private.group_options(options)
        generation += not ranks
        if len(ranks) > 1:
            _claim_name(os.path.join(config.folder, f"group-{generation}-{name}"), ranks, world.rank)
        # As with Gloo, groups meet by name, so a rank that has skipped a `new_group` call is in a different group.
        created[key := f"{name} {ranks}"] += 1
        comm = world._subgroup(ranks, (NAME, name, created[key])) if ranks else world
        return RinglabGroup(comm, name, algorithm, scheduler, observer, can_probe=backend_of(config.wire).local)

    for cls in (RinglabGroup, CollectiveWork, MessageWork, Observer):
        private.hide_from_compiler(cls)
    dist.Backend.register_backend(NAME, create, extended_api=True, devices=["cpu"])
    private.allow_monitored_barrier()
    private.skip_flight_recorder(NAME)


def _claim_name(folder: str, ranks: list[int], rank: int) -> None:
    """Raise a mismatch if another rank has created a group of this name with other members. Gloo would mix them up."""
    members = f"{sum(1 << member for member in ranks):x}"
    os.makedirs(os.path.join(folder, f"{rank}-{members}"), exist_ok=True)
    for peer, theirs in sorted(entry.split("-") for entry in os.listdir(folder)):
        if theirs != members:
            others = [member for member in range(4 * len(theirs)) if int(theirs, 16) >> member & 1]
            text = f"rank {rank} calls new_group({sorted(ranks)}) where rank {peer} calls new_group({others})"
            advice = "every rank must create every group, in the same order, even those that it is not in"
            raise TagMismatch(int(peer), f"{text}\n{advice}{places({rank: source.calling_line()})}")
