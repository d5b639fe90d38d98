"""Time from the interrupt button until a real kernel is idle again. Fails if any interrupt takes a second or more.

.venv/bin/python tools/benchmarks/bench_interrupt.py
"""

import random
import statistics
import sys
import time
from pathlib import Path

sys.path += [str(Path(__file__).parents[2] / "tests" / folder) for folder in ("lessons", "ranks")]

from test_kernel import DEFINITIONS, RIGHT, Kernel

BOUND = 1.0  # seconds
TURNS = 10


def seconds_to_interrupt(kernel: Kernel, algorithm: str, delay: float) -> float:
    """Interrupt a call of `algorithm` once it has run for `delay` seconds."""
    pressed = []

    def press() -> None:
        time.sleep(delay)
        pressed.append(time.perf_counter())
        kernel.manager.interrupt_kernel()

    _, error = kernel.run(f"print(flush=True); rl.run({algorithm}, timeout=600)", after=press)
    seconds = time.perf_counter() - pressed[0]
    if error not in ("Interrupted", "KeyboardInterrupt") or kernel.run(RIGHT) != ("True\n", None):
        raise RuntimeError(f"the cell ended with {error}, or the next call failed")
    return seconds


def main() -> int:
    """Print the median and the longest time for ranks that loop and for ranks that sleep."""
    kernel, draw, longest = Kernel("bench"), random.Random(0), 0.0
    try:
        kernel.run(DEFINITIONS + RIGHT)
        for algorithm, ranks in (("spin", "4 ranks in an endless loop"), ("wait", "4 sleeping ranks")):
            times = [seconds_to_interrupt(kernel, algorithm, draw.uniform(0.05, 0.6)) for _ in range(TURNS)]
            print(f"{ranks}: median {statistics.median(times):.2f} s, longest {max(times):.2f} s of {TURNS}")
            longest = max(longest, *times)
    finally:
        kernel.close()
    return int(longest >= BOUND)


if __name__ == "__main__":
    sys.exit(main())
