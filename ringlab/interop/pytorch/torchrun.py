"""`ringlab torchrun`: run an unchanged torchrun script and save its trace."""

import argparse
import functools
import os
import runpy
import sys
from collections import Counter
from pathlib import Path

from ...algorithms import ALGORITHMS
from ...ranks.launching import forked
from ...trace.trace import Trace
from ...verdicts import BadInput, RinglabError, given
from ...verdicts.wording import plural
from ...wires.choice import AUTO
from .config import TorchConfig
from .launcher import WIRES, start

TIMEOUT = 1800.0  # seconds, as for Gloo


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare the options of `ringlab torchrun`."""
    parser.allow_abbrev = False  # or the script's own options could be taken for these
    add = parser.add_argument
    add(
        "--ranks",
        "--nproc-per-node",
        "--nproc_per_node",
        type=int,
        default=4,
        metavar="P",
        help="processes (default: 4)",
    )
    add("--wire", choices=WIRES, default="pipe", help="the transport (default: pipe; shm is the fastest)")
    add("--algorithm", choices=(AUTO, *ALGORITHMS), default="ring", metavar="NAME", help="all-reduce (default: ring)")
    add("--trace", metavar="FILE", help="where to save the trace (default: SCRIPT.trace.json in the current folder)")
    add("--perfetto", metavar="FILE", help="also save the trace for ui.perfetto.dev")
    add("--timeout", type=float, default=TIMEOUT, metavar="SECONDS", help="longest silence of a rank (default: 1800)")
    add("--no-regions", action="store_true", help="do not record forward, backward and optimizer steps")
    add("--standalone", action="store_true", help="accepted for compatibility with torchrun")
    add("--nnodes", type=int, choices=[1], help="accepted for compatibility with torchrun")
    add("script", help="a Python script that calls torch.distributed.init_process_group")
    add("arguments", nargs=argparse.REMAINDER, help="passed to the script")


def command(options: argparse.Namespace) -> int:
    """Run the script. The trace is saved even if the script fails."""
    script = Path(options.script)
    if not script.is_file():
        raise BadInput(f"{script} is not a file", "give the path of a Python script")
    path = options.trace or f"{script.stem}.trace.json"
    given.places_to_write(**{"--trace": path, "--perfetto": options.perfetto})
    if any(name and os.path.exists(name) and script.samefile(name) for name in (path, options.perfetto)):
        raise BadInput(f"the trace would overwrite {script}", "choose another file name")
    main = functools.partial(_run_script, str(script.absolute()), options.arguments, os.getcwd())
    vars(main)["__name__"] = script.name
    forked.inherit_stderr = True  # for the script's logging, warnings and progress bars
    config = TorchConfig("ringlab", options.wire, not options.no_regions, initialize=False)
    limits = {"timeout": options.timeout, "deadline": given.LONGEST, "progress": False}
    try:
        result = start(main, options.ranks, config, options.algorithm, (), **limits)
    except RinglabError as error:
        if error.trace is not None and error.trace.events:
            _save(error.trace, path, options.perfetto)
        print(error.full(), file=sys.stderr)
        return 1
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


def _run_script(path: str, arguments: list[str], folder: str, rank: int, world_size: int) -> None:
    """Run the script as Python would. Its output goes straight to the terminal, except from an MPI job."""
    os.chdir(folder)
    sys.argv[:] = [path, *arguments]
    sys.path.insert(0, os.path.dirname(path))
    if "mpi4py.MPI" not in sys.modules:
        sys.stdout, sys.stderr = (open(fd, "w", 1, errors="backslashreplace", closefd=False) for fd in (1, 2))
    try:
        runpy.run_path(path, run_name="__main__")
    except SystemExit as stop:
        if stop.code not in (None, 0):
            raise
    finally:
        sys.stdout.flush()
        sys.stderr.flush()
