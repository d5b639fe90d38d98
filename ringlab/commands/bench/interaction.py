"""`ringlab bench interaction`: the waits that a learner feels."""

import os
import statistics
import subprocess
import sys
import time
import tracemalloc
from typing import NamedTuple

import numpy as np

from ...timing.bench.table import Status, save
from ...utils.debugger import without_debugger
from ...utils.format_units import time_text

IMPORT = "import numpy, time; t = time.perf_counter(); import ringlab; print(time.perf_counter() - t)"
FIRST = """
import time, ringlab as rl
t = time.perf_counter(); rl.run("ring"); print(time.perf_counter() - t)
"""
TRACED_BYTES = 64 * 10**6
EXPLORER_RANKS = (4, 1024)


class Figure(NamedTuple):
    """One measured wait: median and quartiles, in `unit` ("s", "bytes", or "share")."""

    what: str
    value: float
    low: float
    high: float
    unit: str = "s"


def figure(what, values, unit="s"):
    """The Figure of repeated measurements."""
    values = sorted(values)
    low, middle, high = statistics.quantiles(values, n=4, method="inclusive") if len(values) > 1 else values * 3
    return Figure(what, middle, low, high, unit)


def environment():
    """That of a learner's Python, which keeps what it has compiled."""
    return {name: value for name, value in os.environ.items() if name != "PYTHONDONTWRITEBYTECODE"}


def in_fresh_processes(code, times):
    """What `code` prints, a number, in so many new Pythons."""
    found = []
    for _ in range(times):
        with without_debugger():
            done = subprocess.run(
                [sys.executable, "-c", code], capture_output=True, text=True, timeout=120, check=True, env=environment()
            )
        found.append(float(done.stdout))
    return found


def warm_calls(ranks, wire, times):
    """Seconds of calls of `rl.run` with everything in place."""
    from ...runs.run import run

    for _ in range(3):
        run("ring", ranks=ranks, wire=wire)
    found = []
    for _ in range(times):
        start = time.perf_counter()
        run("ring", ranks=ranks, wire=wire)
        found.append(time.perf_counter() - start)
    return found


def players(times):
    """(seconds to make a player of a run, its bytes of HTML)."""
    from ...runs.run import run
    from ...views.player.player import show

    traced = run("ring")
    seconds = []
    for _ in range(times):
        start = time.perf_counter()
        html = show(traced)._repr_html_()
        seconds.append(time.perf_counter() - start)
    return seconds, len(html.encode())


def _traced_and_not(comm, times, nbytes):
    """(seconds with, seconds without the record) of the same ring over shared memory, in turn."""
    from ...algorithms import ring_allreduce
    from ...algorithms.chunks import Chunks
    from ...wires.transfer import BORROW, COPY, LEND

    wire = comm._endpoint._wire
    x = comm.empty(nbytes // 4, np.float32)
    x[:] = 0
    chunks, rank = Chunks(x, comm.size), comm.rank
    pairs = [(comm.send, comm.recv), (wire.send, lambda src: wire.recv(src)[0])]
    found = [[], []]
    for turn in range(2 * times + 2):
        comm.barrier()
        wire.use(LEND | BORROW, chunks)
        start = time.perf_counter()
        ring_allreduce(chunks, rank, *pairs[turn % 2])
        wire.settle(lambda peer, number: None)
        if turn >= 2:
            found[turn % 2].append(time.perf_counter() - start)
        wire.use(COPY)
    return found


def trace_overhead(times, ranks=2, nbytes=TRACED_BYTES):
    """By which share a recorded all-reduce takes longer, pair by pair."""
    from ...programs.world import World

    with World(ranks, "shm") as world:
        found = world.launch(_traced_and_not, args=(times, nbytes), progress=False)
    traced, bare = (np.max([rank[k] for rank in found], axis=0) for k in (0, 1))
    return (traced / bare - 1).tolist()


def notebook_starts(times):
    """Seconds from the start of a kernel to the end of its first cell, which imports the lab; None without Jupyter."""
    try:
        from jupyter_client.manager import start_new_kernel
    except ModuleNotFoundError:
        return None
    found = []
    for _ in range(times):
        start = time.perf_counter()
        manager, client = start_new_kernel(env=environment(), stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        try:
            client.execute_interactive("import numpy as np, ringlab as rl", timeout=60)
            found.append(time.perf_counter() - start)
        finally:
            client.stop_channels()
            manager.shutdown_kernel(now=True)
    return found


def explorer_waits(most):
    """Figures for the explorer: each control is moved to its first `most` values, on few and on many ranks."""
    try:
        from ...classroom.explorer.panel import explore
    except ImportError:
        return []
    numbers, figures, shown = [], [], []
    for ranks in EXPLORER_RANKS:
        explorer = explore(ranks, size=7e9)
        explorer._code.observe(lambda _: shown.append(time.perf_counter()), "spoken")
        for control in explorer._controls.widgets.values():
            first = control.index
            for index in range(min(most, len(control.options))):
                shown.clear()
                start = time.perf_counter()
                control.index = index
                explorer.still()
                if shown:
                    numbers.append(shown[0] - start)
                    figures.append(time.perf_counter() - start)
            control.index = first
    rows = []
    for what, waits in (("numbers", numbers), ("figures", figures)):
        rows += [figure(f"explorer: {what} after a change", waits), figure(f"explorer: {what}, slowest", [max(waits)])]
    for size in (2 * 10**4, 8 * 10**10):
        tracemalloc.start()
        explore(ranks, size=size)
        rows.append(figure(f"explorer: peak memory, {size:,} parameters", tracemalloc.get_traced_memory()[1:], "bytes"))
        tracemalloc.stop()
    return rows


def measure(times=9, say=lambda text: None):
    """All figures, as a list."""
    say("importing")
    rows = [figure("import ringlab, beyond numpy", in_fresh_processes(IMPORT, times))]
    say("first calls")
    rows.append(figure("first call of rl.run, 4 ranks", in_fresh_processes(FIRST, max(3, times // 3))))
    for wire in ("pipe", "shm"):
        for ranks in (2, 4, 8):
            say(f"warm calls, {ranks} ranks over {wire}")
            rows.append(figure(f"warm call of rl.run, {ranks} ranks, {wire}", warm_calls(ranks, wire, 2 * times)))
    say("the player")
    seconds, size = players(times)
    rows.append(figure("rl.show of a run", seconds))
    rows.append(figure("rl.show of a run, HTML", [size], "bytes"))
    say("the explorer")
    rows += explorer_waits(2 * times)
    say("the record")
    rows.append(figure("record of a run of 64 MB, 2 ranks, shm", trace_overhead(times), "share"))
    say("notebooks")
    starts = notebook_starts(max(3, times // 3))
    if starts:
        rows.append(figure("notebook: kernel up and ringlab imported", starts))
    return rows


def text(rows):
    """The figures as lines."""
    say = {
        "s": time_text,
        "bytes": lambda value: f"{value / 1000:.1f} kB",
        "share": lambda value: f"{100 * value:+.1f}%",
    }
    width = max(len(row.what) for row in rows)
    return [
        f"{row.what.ljust(width)}  {say[row.unit](row.value).rjust(8)}"
        + (f"   ({say[row.unit](row.low)} to {say[row.unit](row.high)})" if row.high != row.low else "")
        for row in rows
    ]


def add_arguments(parser):
    """The options of `ringlab bench interaction`."""
    parser.add_argument("--turns", type=int, default=9, metavar="N", help="repetitions (default: 9)")
    parser.add_argument("--json", metavar="FILE", help="save the figures")


def command(options):
    """Measure, print, and save when asked."""
    status = Status()
    rows = measure(max(1, options.turns), status.say)
    status.clear()
    print("\n".join(text(rows)))
    print("\nmedians, and from the lower to the upper quartile")
    if options.json:
        save(rows, options.json)
        print(f"figures saved in {options.json}")
    return 0
