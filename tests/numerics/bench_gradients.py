"""Time and memory of the drift tools on 8 ranks of ten million elements: python tests/numerics/bench_gradients.py"""

import time
import tracemalloc

import ml_dtypes
import numpy as np

import ringlab as rl

RANKS, SHAPE = 8, (4000, 2500)
CASES = {  # one rank's data, from normal numbers; bytes per element
    "fp32": (lambda x: 1e-3 * x, 4),
    "bf16, transposed": (lambda x: (1e-3 * x).astype(ml_dtypes.bfloat16).T, 2),
    "100 layers": (lambda x: dict(enumerate(np.split(1e-3 * x, 100))), 4),
    "underflowing": (lambda x: 1e-7 * x, 4),
    "overflowing": (lambda x: 2e4 * x, 4),
}


def measure(tool, data):
    """Elapsed and CPU seconds of a call, and the peak of this process's allocations during another."""
    begin, cpu_begin = time.perf_counter(), time.process_time()
    repr(tool(data=data))
    elapsed, cpu = time.perf_counter() - begin, time.process_time() - cpu_begin
    tracemalloc.start()
    repr(tool(data=data))
    _, peak = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    return elapsed, cpu, peak


def main():
    rng = np.random.default_rng(0)
    for name, (convert, itemsize) in CASES.items():
        data = [convert(rng.standard_normal(SHAPE, np.float32)) for _ in range(RANKS)]
        print(f"{name}: {RANKS * np.prod(SHAPE) * itemsize / 1e6:.0f} MB of input")
        for tool in (rl.show_drift, rl.numerics.measure_drift):
            elapsed, cpu, peak = measure(tool, data)
            print(f"  {tool.__name__:14}{elapsed:5.1f} s ({cpu:.1f} s of CPU), {peak / 1e6:.0f} MB extra", flush=True)


if __name__ == "__main__":
    main()
