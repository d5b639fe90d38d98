"""`ringlab bench ddp`: a training step of unmodified DDP on ringlab's backend, traced, and on Gloo."""

import argparse
import dataclasses
import json
import statistics
import sys
import time
from collections.abc import Callable, Sequence
from typing import Any

import numpy as np
import psutil

from ...interop.pytorch.launcher import BACKENDS, launch_torch, require_torch
from ...timing.bench.table import Status
from ...utils import validate
from ...utils.atomic_write import save_file

WIDTH, LAYERS, BATCH = 1024, 24, 8  # 25.2 million parameters
WARM_UP = 3  # steps; DDP rebuilds its buckets in the second
COPIES = 5  # of the parameters per rank at the peak: weights, gradients, old and new buckets, slack


@dataclasses.dataclass(frozen=True)
class DdpRow:
    """One backend at one size. Times are seconds per step, one value per turn."""

    backend: str
    ranks: int
    parameters: int
    seconds: list[float]  # the median over steps of the slowest rank
    cpu_seconds: list[float]  # of all threads, the mean over ranks
    peak_bytes: int  # the largest resident size of a rank, which counts its neighbour's shared buckets too
    proportional_bytes: int  # after the last step, the mean over ranks; on Linux shared pages are counted once
    agrees: bool  # whether every rank's last gradient matches Gloo's


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare the options of `ringlab bench ddp`."""

    def integers(text: str) -> list[int]:
        return [int(word) for word in text.split(",")]

    add = parser.add_argument
    add("--ranks", type=integers, default=[2, 4], metavar="LIST", help="numbers of processes (default: 2,4)")
    add("--wire", choices=("shm", "pipe"), default="shm", help="ringlab's transport (default: shm)")
    add("--layers", type=int, default=LAYERS, metavar="N", help=f"of {WIDTH} x {WIDTH} weights (default: {LAYERS})")
    add("--batch", type=int, default=BATCH, metavar="N", help=f"samples per rank and step (default: {BATCH})")
    add("--steps", type=int, default=8, metavar="N", help="timed steps per turn (default: 8)")
    add("--turns", type=int, default=3, metavar="N", help="launches of each backend, alternating (default: 3)")
    add("--json", metavar="FILE", help="save the rows")


def command(options: argparse.Namespace) -> int:
    """Measure and print. The exit code is 1 if the backends' gradients differ."""
    layers, batch, steps, turns = (
        validate.whole(f"--{name}", getattr(options, name)) for name in ("layers", "batch", "steps", "turns")
    )
    counts = [validate.ranks(ranks, "--ranks") for ranks in options.ranks]
    require_torch()
    validate.room(max(counts) * COPIES * layers * WIDTH**2 * 4, "the models")
    status = Status()
    rows = [row for ranks in counts for row in measure(ranks, options.wire, (layers, batch, steps), turns, status.say)]
    status.clear()
    print(f"DDP step, {rows[0].parameters / 1e6:.1f}M parameters, batch {batch} per rank, ringlab on {options.wire}")
    print(table(rows))
    if options.json:
        save_file(options.json, json.dumps([dataclasses.asdict(row) for row in rows], indent=1))
    return 0 if all(row.agrees for row in rows) else 1


def measure(ranks: int, wire: str, args: Sequence[int], turns: int, say: Callable[[str], None]) -> list[DdpRow]:
    """Return the rows of ringlab and of Gloo. They take turns to go first."""
    runs: dict[str, list[Any]] = {backend: [] for backend in BACKENDS}
    for turn in range(turns):
        for backend in BACKENDS[:: -1 if turn % 2 else 1]:
            say(f"{ranks} ranks, {backend}, turn {turn + 1} of {turns}")
            traced = backend != "gloo"
            run = launch_torch(
                _train, ranks, wire, args=args, backend=backend, regions=traced, timeout=1800, progress=False
            )
            runs[backend].append(run)
    expected = runs["gloo"][0][0]["gradient"]
    return [
        DdpRow(
            backend,
            ranks,
            found[0][0]["parameters"],
            [float(np.median(np.max([rank["seconds"] for rank in run], axis=0))) for run in found],
            [statistics.mean(rank["cpu"] for rank in run) for run in found],
            max(rank["peak"] for run in found for rank in run),
            max(sum(rank["proportional"] for rank in run) // ranks for run in found),
            all(np.allclose(rank["gradient"], expected, rtol=1e-3, atol=0) for run in found for rank in run),
        )
        for backend, found in runs.items()
    ]


def table(rows: Sequence[DdpRow]) -> str:
    """Return the rows as text, each figure with its ratio to Gloo's."""

    def figures(row: DdpRow) -> list[float]:
        times = [1e3 * statistics.median(seconds) for seconds in (row.seconds, row.cpu_seconds)]
        return [*times, row.peak_bytes / 1e6, row.proportional_bytes / 1e6]

    gloo = {row.ranks: figures(row) for row in rows if row.backend == "gloo"}
    heads = "".join(f"{head:>10}  /Gloo" for head in ("step ms", "CPU ms", "peak MB", "PSS MB"))
    lines = [f"ranks  backend{heads}  step ms by turn"]
    for row in rows:
        pairs = zip(figures(row), gloo[row.ranks], strict=True)
        cells = "".join(f"{value:10.0f}{value / max(base, 1e-9):7.2f}" for value, base in pairs)
        each = " ".join(f"{1e3 * seconds:.0f}" for seconds in row.seconds)
        lines.append(f"{row.ranks:5}  {row.backend:7}{cells}  {each}" + "  WRONG GRADIENT" * (not row.agrees))
    return "\n".join(lines)


def _train(rank: int, world_size: int, layers: int, batch: int, steps: int) -> dict[str, Any]:
    import torch

    torch.manual_seed(rank)
    linears = [torch.nn.Linear(WIDTH, WIDTH) for _ in range(layers)]
    network = torch.nn.Sequential(*(module for linear in linears for module in (linear, torch.nn.Tanh())))
    model = torch.nn.parallel.DistributedDataParallel(network)
    optimizer = torch.optim.SGD(model.parameters(), lr=0.01)
    x, y = torch.randn(2, batch, WIDTH)
    seconds, cpu = [], []
    for _ in range(WARM_UP + steps):
        torch.distributed.barrier()
        start, start_cpu = time.perf_counter(), time.process_time()
        optimizer.zero_grad()
        torch.nn.functional.mse_loss(model(x), y).backward()
        optimizer.step()
        seconds.append(time.perf_counter() - start)
        cpu.append(time.process_time() - start_cpu)
    memory = psutil.Process().memory_full_info()
    torch.distributed.barrier()  # nobody frees its model before all have measured
    return {
        "seconds": seconds[WARM_UP:],
        "cpu": statistics.median(cpu[WARM_UP:]),
        "peak": _peak_memory(),
        "proportional": getattr(memory, "pss", memory.rss),
        "parameters": sum(parameter.numel() for parameter in model.parameters()),
        "gradient": [parameter.grad.norm().item() for parameter in model.parameters()],
    }


def _peak_memory() -> int:
    """Return the most resident memory that this process has had, in bytes."""
    if sys.platform == "win32":
        return int(psutil.Process().memory_info().peak_wset)
    import resource

    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss * (1 if sys.platform == "darwin" else 1024)
