"""Measure large simulated runs with the default inputs: python tools/bench_many_ranks.py. It needs Linux.

Exits with 1 if the built-in ring is above its memory budget.
"""

import subprocess
import sys
from pathlib import Path

MAX_RING_MB = 400
CASES = [("ring", 1024), ("ring", 4096), ("tree", 1024), ("own", 1024)]
WORKER = """
import resource, sys, time
import ringlab as rl
def own(chunks, rank, send, recv):
    return rl.ring_allreduce(chunks, rank, send, recv)
start = time.perf_counter()
run = rl.run(rl.ALGORITHMS.get(sys.argv[1], own), ranks=int(sys.argv[2]), wire="virtual")
assert run.error == 0
print(time.perf_counter() - start, time.process_time(), resource.getrusage(resource.RUSAGE_SELF).ru_maxrss * 1024 / 1e6)
"""

if __name__ == "__main__":
    over_budget = False
    for name, ranks in CASES:
        command = [sys.executable, "-c", WORKER, name, str(ranks)]
        seconds, cpu, memory = map(float, subprocess.check_output(command, cwd=Path(__file__).parents[1]).split())
        print(f"{name}, {ranks:,} ranks: {seconds:.1f} s; the caller used {cpu:.1f} s of CPU and {memory:.0f} MB")
        over_budget |= name == "ring" and memory > MAX_RING_MB
    sys.exit(int(over_budget))
