"""`ringlab torchrun`: run an unchanged torchrun script and save its trace."""

import argparse
import atexit
import contextlib
import functools
import gc
import io
import logging
import os
import re
import runpy
import sys
import threading
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from ..algorithms import ALGORITHMS
from ..interop.pytorch.config import OWN_RANKS, TorchConfig
from ..interop.pytorch.launcher import WIRES, start
from ..ranks.launching import forked
from ..ranks.supervision.reports import UNCHANGED
from ..trace.trace import Trace
from ..utils import validate
from ..utils.wording import plural
from ..verdicts import BadInput, RinglabError
from ..wires.choice import AUTO

TIMEOUT = 1800.0  # seconds, as for Gloo
USE_LAUNCH = "pass its worker function to rl.interop.launch_torch, or call it with RANK and WORLD_SIZE from os.environ"
# Options of torchrun that only say how its processes find each other, or when to restart them.
IGNORED = ["master-addr", "master-port", "local-addr", "max-restarts", "monitor-interval", "start-method", "role"]
IGNORED += ["rdzv-backend", "rdzv-endpoint", "rdzv-id", "rdzv-conf"]


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare the options of `ringlab torchrun`."""
    parser.allow_abbrev = False  # or the script's own options could be taken for these
    add = parser.add_argument
    add(
        "--ranks",
        "--nproc-per-node",
        "--nproc_per_node",
        type=processes,
        default=4,
        metavar="P",
        help="processes, or cpu for one per core (default: 4)",
    )
    add("--wire", choices=WIRES, default="pipe", help="the transport (default: pipe; shm is the fastest)")
    add("--algorithm", choices=(AUTO, *ALGORITHMS), default="ring", metavar="NAME", help="all-reduce (default: ring)")
    add("--trace", metavar="FILE", help="where to save the trace (default: SCRIPT.trace.json in the current folder)")
    add("--perfetto", metavar="FILE", help="also save the trace for ui.perfetto.dev")
    add("--timeout", type=float, default=TIMEOUT, metavar="SECONDS", help="longest silence of a rank (default: 1800)")
    add("--no-regions", action="store_true", help="do not record forward, backward and optimizer steps")
    add("--standalone", action="store_true", help="accepted for compatibility with torchrun")
    add("--nnodes", choices=("1", "1:1"), help="accepted for compatibility with torchrun")
    add("--node-rank", "--node_rank", choices=("0",), help=argparse.SUPPRESS)
    for name in IGNORED:
        add(*{f"--{name}", f"--{name.replace('-', '_')}"}, dest="ignored", help=argparse.SUPPRESS)
    add("-m", "--module", action="store_true", help="run a module, as python -m does")
    add("script", help="a Python script that calls torch.distributed.init_process_group")
    add("arguments", nargs=argparse.REMAINDER, help="passed to the script")


def processes(text: str) -> int:
    """Read the number of ranks as torchrun does."""
    return (os.cpu_count() or 1) if text in ("auto", "cpu") else int(text)


def command(options: argparse.Namespace) -> int:
    """Run the script. The trace is saved even if the script fails."""
    script = Path(options.script)
    if not options.module and not script.is_file():
        raise BadInput(f"{script} is not a file", "give the path of a Python script, or -m and the name of a module")
    path = options.trace or f"{script.name if options.module else script.stem}.trace.json"
    validate.places_to_write(**{"--trace": path, "--perfetto": options.perfetto})
    existing = [name for name in (path, options.perfetto) if name and os.path.exists(name)]
    if not options.module and any(map(script.samefile, existing)):
        raise BadInput(f"the trace would overwrite {script}", "choose another file name")
    target = options.script if options.module else str(script.absolute())
    main = functools.partial(_run_script, target, options.module, options.arguments, os.getcwd())
    vars(main)["__name__"] = script.name
    forked.inherit_stderr = True  # for the script's logging, warnings and progress bars
    config = TorchConfig("ringlab", options.wire, not options.no_regions, initialize=False)
    limits = {"timeout": options.timeout, "deadline": validate.LONGEST, "progress": False}
    try:
        result = start(main, options.ranks, config, options.algorithm, (), **limits)
    except RinglabError as error:
        if error.trace is not None and error.trace.events:
            _save(error.trace, path, options.perfetto)
        print(_explain(error), file=sys.stderr)
        return 1
    if not result.trace.events and not result.trace.collectives:
        print(f"No trace saved: the ranks that ran {script.name} did not communicate.", file=sys.stderr)
        print(f"If the script starts its own ranks, {USE_LAUNCH}.", file=sys.stderr)
        return 0
    counts = Counter(collective.kind for collective in result.trace.collectives)
    calls = ", ".join(f"{count} {kind}" for kind, count in counts.most_common()) or "none"
    sent = f"{sum(result.sent):,} bytes in {plural(sum(result.messages), 'message')}"
    print(f"{script.name} on {plural(options.ranks, 'rank')}: {sent}; collectives traced: {calls}", file=sys.stderr)
    _save(result.trace, path, options.perfetto)
    return 0


def _save(trace: Trace, path: str, perfetto: str | None) -> None:
    trace.save(path)
    if perfetto:
        trace.to_perfetto(perfetto)
    partial = f" ({trace.lacks})" if trace.missing else ""
    print(f"Trace saved{partial}. View it with rl.timeline(rl.load({path!r}))", file=sys.stderr)


def _explain(error: RinglabError) -> str:
    """Return the error without its advice for notebooks, and with advice for a script that expects a GPU."""
    lines = [line for line in error.full().splitlines() if not line.startswith(UNCHANGED)]
    if OWN_RANKS in error.lines[0]:
        return f"{OWN_RANKS.capitalize()}: {USE_LAUNCH}."
    if error.verdict == "EXCEPTION" and re.search(r"cuda|accelerator|NVIDIA", error.lines[0], re.IGNORECASE):
        lines.append("ringlab runs on the CPU: remove set_device(), device_ids= and moves to a GPU from the script")
    return "\n".join(lines)


def _run_script(target: str, is_module: bool, arguments: list[str], folder: str, rank: int, world_size: int) -> None:
    """Run a script or module as Python would. Its output goes straight to the terminal, except from an MPI job."""
    os.chdir(folder)
    sys.argv[:] = [target, *arguments]
    sys.path.insert(0, folder if is_module else os.path.dirname(os.path.realpath(target)))
    if "mpi4py.MPI" not in sys.modules:
        sys.stdout, sys.stderr = (open(fd, "w", 1, errors="backslashreplace", closefd=False) for fd in (1, 2))
    with _python_exit():
        if is_module:
            runpy.run_module(target, run_name="__main__", alter_sys=True)
        else:
            runpy.run_path(target, run_name="__main__")


@contextlib.contextmanager
def _python_exit() -> Iterator[None]:
    """Do what the interpreter does when a script ends, because a rank leaves through `os._exit`.

    The private functions are those that `multiprocessing` calls for the same reason.
    """
    atexit._clear()  # the handlers so far belong to the process that forked this one
    atexit.register(logging.shutdown)
    try:
        try:
            yield
        except SystemExit as stop:
            if stop.code not in (None, 0):
                raise
        threading._shutdown()  # type: ignore[attr-defined]
        atexit._run_exitfuncs()
    finally:
        for one in gc.get_objects():
            if issubclass(type(one), (io.TextIOWrapper, io.BufferedWriter, io.BufferedRandom)):
                with contextlib.suppress(OSError, ValueError):  # closed, or detached
                    one.flush()
