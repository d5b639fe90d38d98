"""Time the library's main calls, and measure their memory. Exits with 1 if a call is above its budget. Linux only.

python tools/benchmarks/bench_calls.py                        every case
python tools/benchmarks/bench_calls.py drift simulated        the cases whose names contain one of these words
python tools/benchmarks/bench_calls.py --against CHECKOUT     also the ratios to another checkout, in alternating calls

The time is the median that the caller waits. The memory is the peak of all processes together, including the inputs.
"""

import argparse
import contextlib
import math
import statistics
import subprocess
import sys
import uuid
from os import environ
from pathlib import Path
from typing import NamedTuple

from ringlab.commands.rehearsal.memory import Peak

ROOT = Path(__file__).parents[2]
MARK = "RINGLAB_BENCHMARK"


class Case(NamedTuple):
    call: str
    repeats: int  # after a first call that is not counted; with 0, that call is the measurement
    prepare: str = ""
    max_seconds: float = math.inf
    max_mb: float = math.inf


def gradients(convert: str) -> str:
    return f"data = [{convert} for x in (normal((4000, 2500), 'float32') for _ in range(8))]"


HALVES = "data = [normal(2**23).astype('float16') for _ in range(4)]"
LONG = "data = normal((4, 10**7), '{}')"
LARGE_RING = "run = rl.run('ring', ranks={0}, size={0}, wire='virtual')"
GRADIENTS = {
    "fp32": gradients("1e-3 * x"),
    "bf16, transposed": gradients("(1e-3 * x).astype(ml_dtypes.bfloat16).T"),
    "100 layers": gradients("dict(enumerate(np.split(1e-3 * x, 100)))"),
    "underflowing": gradients("1e-7 * x"),
    "overflowing": gradients("2e4 * x"),
}
CASES = {
    "default run": Case("rl.run('ring')", 300),
    "own ring, 4 processes": Case("rl.run(own)", 100),
    "own ring, check": Case("assert rl.check(own, at_most='ring')", 20),
    "own ring, 256 ranks": Case("rl.run(own, ranks=256, wire='virtual')", 5),
    "16 MiB, pipe": Case("rl.run('ring', size=2**21)", 15),
    "16 MiB, shm": Case("rl.run('ring', size=2**21, wire='shm')", 15),
    "16 MiB of fp16": Case("rl.run('ring', data)", 5, HALVES),
    "16 MiB, added in fp16": Case("rl.run('ring', data, accumulate='fp16')", 5, HALVES),
    "10 million of fp64": Case("rl.run('ring', data)", 7, LONG.format("float64")),
    "10 million of fp32": Case("rl.run('ring', data)", 7, LONG.format("float32")),
    "10 million, added in fp16": Case("rl.run('ring', data, accumulate='fp16')", 3, LONG.format("float32")),
    "simulated ring, 1,024 ranks": Case("rl.run('ring', ranks=1024, wire='virtual')", 15, max_mb=400),
    "simulated ring, 4,096 ranks": Case("rl.run('ring', ranks=4096, wire='virtual')", 0, max_mb=400),
    "simulated tree, 1,024 ranks": Case("rl.run('tree', ranks=1024, wire='virtual')", 0),
    "simulated own ring, 1,024 ranks": Case("rl.run(own, ranks=1024, wire='virtual')", 0),
    "run and show": Case("rl.show(rl.run('ring'))._repr_html_()", 100),
    "run and show, 4 x 1,000 random": Case(
        "rl.show(rl.run('ring', data))._repr_html_()", 100, "data = normal((4, 1000))"
    ),
    "show, 1,024 ranks": Case("rl.show(run)._repr_html_()", 0, LARGE_RING.format(1024), 2, 700),
    "show, 4,096 ranks": Case("rl.show(run)._repr_html_()", 0, LARGE_RING.format(4096), 2, 700),
    **{f"show_drift, {name}": Case("repr(rl.show_drift(data))", 0, data) for name, data in GRADIENTS.items()},
    **{
        f"measure_drift, {name}": Case("rl.numerics.measure_drift(data=data)", 0, data)
        for name, data in GRADIENTS.items()
    },
}
WORKER = """
import sys, time
import ml_dtypes
import numpy as np
import ringlab as rl

def own(chunks, rank, send, recv):
    p = len(chunks)
    for k in range(p - 1):
        send(chunks[(rank - k) % p], (rank + 1) % p)
        chunks[(rank - k - 1) % p] += recv((rank - 1) % p)
    for k in range(p - 1):
        send(chunks[(rank - k + 1) % p], (rank + 1) % p)
        chunks[(rank - k) % p] = recv((rank - 1) % p)
    return chunks

normal = np.random.default_rng(0).standard_normal
{0.prepare}
for _ in sys.stdin:
    start = time.perf_counter()
    {0.call}
    print(time.perf_counter() - start, flush=True)
"""


def time_one_call(worker: subprocess.Popen[bytes]) -> float:
    assert worker.stdin and worker.stdout
    worker.stdin.write(b"\n")
    return float(worker.stdout.readline())


def measure(checkouts: list[Path], case: Case) -> list[tuple[float, float]]:
    """Return the seconds and the MB in each checkout."""
    command = [sys.executable, "-c", WORKER.format(case)]
    workers, peaks = [], []
    with contextlib.ExitStack() as stack:
        for checkout in checkouts:
            name = uuid.uuid4().hex
            pipe, variables = subprocess.PIPE, environ | {MARK: name, "RINGLAB_PROGRESS": "off"}
            worker = subprocess.Popen(command, 0, cwd=checkout, stdin=pipe, stdout=pipe, env=variables)
            workers.append(stack.enter_context(worker))
            peaks.append(stack.enter_context(Peak(MARK, name, every=0.2)))
        turns = [[time_one_call(worker) for worker in workers] for _ in range(1 + case.repeats)]
        for peak in peaks:
            peak.look()
    seconds = map(statistics.median, zip(*(turns[1:] or turns)))
    return [(median, peak.bytes / 1e6) for median, peak in zip(seconds, peaks)]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("words", nargs="*", default=[""])
    parser.add_argument("--against", type=Path, action="append", default=[], metavar="CHECKOUT")
    options = parser.parse_args()
    for checkout in options.against:
        if not (checkout / "ringlab").is_dir():
            parser.error(f"{checkout} is not a checkout of ringlab")
    over_budget = False
    for name, case in CASES.items():
        if any(word in name for word in options.words):
            (seconds, memory), *others = measure([ROOT, *options.against], case)
            ratios = [f"; ratios: time {seconds / time:.2f}, memory {memory / size:.2f}" for time, size in others]
            print(f"{name}: {1e3 * seconds:,.1f} ms, {memory:,.0f} MB{''.join(ratios)}", flush=True)
            over_budget |= seconds > case.max_seconds or memory > case.max_mb
    return int(over_budget)


if __name__ == "__main__":
    sys.exit(main())
