"""Measure what `rl.show` adds to a large simulated ring: python tools/bench_show.py. Exits with 1 above the budget."""

import subprocess
import sys
from pathlib import Path

RANKS = (1024, 4096)
MAX_SECONDS, MAX_MB = 2, 300
WORKER = """
import sys, time, tracemalloc
import ringlab as rl
ranks, traced = int(sys.argv[1]), sys.argv[2] == "memory"
start = time.perf_counter()
run = rl.run("ring", ranks=ranks, size=ranks, wire="virtual")
middle = time.perf_counter()
if traced:
    tracemalloc.start()
rl.show(run)._repr_html_()
print(middle - start, time.perf_counter() - middle, tracemalloc.get_traced_memory()[1] / 1e6)
"""


def measure(ranks: int, what: str) -> list[float]:
    """Return the seconds of the run and of the player, and the player's peak MB, in a new process."""
    command = [sys.executable, "-c", WORKER, str(ranks), what]
    return [float(word) for word in subprocess.check_output(command, cwd=Path(__file__).parents[1]).split()]


if __name__ == "__main__":
    over_budget = False
    for ranks in RANKS:
        run, show, _ = measure(ranks, "time")
        _, _, memory = measure(ranks, "memory")  # apart, because tracing the allocations slows them down
        print(f"{ranks:,} ranks: rl.run {run:.2f} s; rl.show adds {show:.2f} s and {memory:.0f} MB")
        over_budget |= show > MAX_SECONDS or memory > MAX_MB
    sys.exit(int(over_budget))
