"""Time the main calls here and in another checkout, in turn: python tools/bench_run.py OTHER_CHECKOUT."""

import contextlib
import statistics
import subprocess
import sys
from pathlib import Path

CASES = {
    "default": ("", 300),
    "16 MiB, pipe": ("size=2**21", 15),
    "16 MiB, shm": ("size=2**21, wire='shm'", 15),
    "16 MiB of fp16": ("halves()", 5),
    "16 MiB, added in fp16": ("halves(), accumulate='fp16'", 5),
    "10 million of fp64": ("normal('float64')", 7),
    "10 million of fp32": ("normal('float32')", 7),
    "10 million of fp32, added in fp16": ("normal('float32'), accumulate='fp16'", 3),
    "1,024 simulated ranks": ("ranks=1024, size=1024, wire='virtual'", 15),
}
CALLS = {name: (f"rl.run('ring', {arguments})", calls) for name, (arguments, calls) in CASES.items()} | {
    "with rl.show": ("rl.show(rl.run('ring'))._repr_html_()", 100),
    "with rl.show, 4 x 1,000 random": ("rl.show(rl.run('ring', small))._repr_html_()", 100),
    "show_drift, 8 x 10 million": ("rl.show_drift(list(normal('float32', 8)))._repr_html_()", 5),
}
WARM_UP = 2
WORKER = """
import functools, resource, sys, time
import numpy as np
import ringlab as rl
halves = functools.cache(lambda: [np.random.default_rng(r).normal(size=2**23).astype("float16") for r in range(4)])
normal = functools.cache(lambda dtype, ranks=4: np.random.default_rng(0).standard_normal((ranks, 10**7), dtype))
small = np.random.default_rng(0).standard_normal((4, 1000))
for _ in sys.stdin:
    start, cpu = time.perf_counter(), time.process_time()
    {}
    memory = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
    print(time.perf_counter() - start, time.process_time() - cpu, memory, flush=True)
"""


def measure(folders: list[Path], code: str, calls: int) -> list[list[float]]:
    """Return for each checkout the medians of the time, and of the caller's CPU time and peak memory."""
    command = [sys.executable, "-c", WORKER.format(code)]
    rows: list[list[list[float]]] = [[] for _ in folders]
    with contextlib.ExitStack() as stack:
        workers = [
            stack.enter_context(subprocess.Popen(command, 0, cwd=folder, stdin=subprocess.PIPE, stdout=subprocess.PIPE))
            for folder in folders
        ]
        for _ in range(WARM_UP + calls):
            for worker, mine in zip(workers, rows):
                assert worker.stdin and worker.stdout
                worker.stdin.write(b"\n")
                mine.append([float(word) for word in worker.stdout.readline().split()])
    return [[statistics.median(column) for column in zip(*mine[WARM_UP:])] for mine in rows]


if __name__ == "__main__":
    if len(sys.argv) != 2 or not Path(sys.argv[1], "ringlab").is_dir():
        sys.exit(__doc__)
    for name, case in CALLS.items():
        ours, theirs = measure([Path(__file__).parents[1], Path(sys.argv[1])], *case)
        time, cpu, memory = (a / b for a, b in zip(ours, theirs))
        print(f"{name}: {1e3 * ours[0]:.1f} ms; ratios: time {time:.2f}, CPU {cpu:.2f}, memory {memory:.2f}")
