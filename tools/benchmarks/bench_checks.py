"""Time passing and failing checks in a warm process: python tools/benchmarks/bench_checks.py"""

import os
import statistics
import sys
import tempfile
import time
from functools import partial
from pathlib import Path

sys.path += [str(Path(__file__).parents[2] / "tests" / folder) for folder in ("classroom", "lessons")]

from bank.mistakes import GATHER, MEAN, RING, TRAIN, define
from bank.submissions import SOLVED
from lesson_definitions import answered

import ringlab as rl

REPEATS = 7
COST = "def cost(p, nbytes, alpha, beta):\n    return 2 * (p - 1) * (alpha + beta * nbytes / p)\n"
SAFE_MEAN = """def safe_mean(grads):
    return rl.run("ring", [g / 4 for g in grads], wire_dtype="float16").outputs[0] * (4 / len(grads))
"""
CHECKS = {  # the check, a correct answer, and an edit that breaks it
    "01 weighted_mean": (rl.exercises.mean.check, MEAN, "/ n", "/ comm.size"),
    "01 train_replica": (rl.exercises.training_loop.check, TRAIN, "w - ", "w + "),
    "03 my_ring": (partial(rl.check, at_most="ring"), RING, "] = recv", "] += recv"),
    "03b ring_allgather": (rl.exercises.pipes.check, GATHER, "parts[(rank - k) % p]", "x"),
    "06 cost": (rl.exercises.cost.check, COST, "(p - 1)", "p"),
    "09 safe_mean": (rl.exercises.precision.check, SAFE_MEAN, "g / 4", "g"),
    "19 train": (
        partial(rl.exercises.resume.check, None),
        SOLVED["resume"],
        "len(mine) / len(batch) * grad",
        "grad / comm.size",
    ),
}


def median_seconds(name, check, source, passes):
    answer, seconds = answered("19", source).train if name.startswith("19") else define(source), []
    for _ in range(REPEATS + 1):
        start = time.perf_counter()
        assert bool(check(answer)) == passes, name
        seconds.append(time.perf_counter() - start)
    return statistics.median(seconds[1:])


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as os.environ["RINGLAB_LESSONS"]:
        for name, (check, source, old, new) in CHECKS.items():
            passing = median_seconds(name, check, source, True)
            failing = median_seconds(name, check, source.replace(old, new), False)
            print(f"{name:<20} passes in {passing:.3f} s, fails in {failing:.3f} s", flush=True)
