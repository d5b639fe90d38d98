"""Wrong answers for lessons 02 to 12b, as edits of the solutions, with failing cases worked out independently."""

from typing import Any, NamedTuple

from . import submissions
from .handed_in import STAR

SOLVED = submissions.SOLVED | {"star": STAR}


class Slip(NamedTuple):
    """`inputs` is a part of the case that the report shows."""

    exercise: str
    old: str
    new: str
    inputs: str
    expected: Any
    actual: Any

    @property
    def source(self) -> str:
        assert self.old in SOLVED[self.exercise]
        return str(SOLVED[self.exercise].replace(self.old, self.new))


SLIPS = [
    Slip("star", "p + k - 2", "p - 1", "p=8, k=2", (14 + 2) / 2, 14 / 2),
    Slip("invariant", "k + 1 < distance", "k < distance", "p=4, rank=0, chunk=3, k=0", [0, 3], [0]),
    Slip("bytes", "rank + 2", "rank", "n=10, p=4, rank=0", 20 - 3 - 2, 20 - 3 - 3),
    Slip("deadlock", "return came", "return x", "[[10, 11], [20, 21]]", [10, 11], [20, 21]),
    Slip("deadlock", "rank % 2", "rank == 0", "on 4 ranks", "at most 2", 4),
    Slip("cost", " / p", "", "p=4, nbytes=160, alpha=10, beta=5", 6 * (10 + 5 * 40), 6 * (10 + 5 * 160)),
    Slip("torus", "columns - 2", "columns", "rows=3, columns=4, nbytes=480", 6 * 610 + 4 * 210, 140 + 4400),
    Slip("fit", "14 / t", "1 / t", "nbytes=[8, 16, 40], seconds=[112, 154, 280]", [5, 3], [14 * 5, 3]),
    Slip(
        "fit",
        "14 / t, 1.75 * n / t], axis=1), np.ones(len(t))",
        "14 + 0 * t, 1.75 * n], axis=1), t",
        "[70, 140, 140]",
        [4, 2],
        [6.25, 1.25],
    ),
    Slip("replicas", "output.tobytes()", "(output + 0).tobytes()", "[5.0, -0.0, 7.0]", [2], []),
    Slip("tolerance", "~(error <= bound)", "error > bound", "`nan` for the terms `[4, 3, 2, 1]`", [1], []),
    Slip("precision", "np.sqrt(len(grads))", "1", "each `[2000, 1, 1e-06]`", "`2000`, to within 1%", "`inf`"),
    Slip("precision", '"float16"', '"float32"', "64 fp16 arrays", "float16", "float32"),
    Slip("plan", "0, cap", "0, first", "[5, 40, 30, 20, 10], cap=60, first=25", [30, 70, 5], [30, 30, 40, 5]),
    Slip("launch_order", "while", "if", "ready=[1, 3, 0, 2]", [[], [], [], [0, 1, 2]], [[], [], [], [0]]),
    Slip("best_buckets", "max(free, ready[end - 1])", "ready[end - 1]", "[10, 20], transfer=[8, 3]", 2 + 7, 7),
    Slip("accumulation", "np.ceil", "np.round", "compute=6, allreduce=9, target=0.8", 4, 3),
    Slip("best_batch", "np.geomspace(10, 1e7, 5000)", "2 ** np.arange(12)", "flops=45000, bandwidth=5", 3000, 2048),
    Slip("peak_memory", "reducing + filling", "filling", "[20, 80, 40, 60], ranks=4", 50 + 60 + 120, 50 + 120),
    Slip(
        "sharded",
        " / comm.size",
        "",
        "[[-4, 1, 6, 0], [3, -3, 2, -4]]",
        [10.05, 20.1, 29.6, 40.2],
        [10.1, 20.2, 29.2, 40.4],
    ),
    Slip("quantize", "rng.random(x.shape)", "0.5", "x=[1, 20, 13], levels=4", 13, 15),
    Slip("two_stage", "owner - updates[-1]", "0", "rates=[10, 5]", [[40, 0, 0], [0, 0, 55]], [[40, 0, 0], [0, 0, 25]]),
    Slip("low_rank", "<= budget", "< budget", "[[9, 7, 5, 1], [6, 2, 1, 1]], budget=64", [3, 1], [2, 1]),
]

FOUR_BITS = """
def compress(x):
    scale = abs(x).max() / 7
    codes = np.resize(np.round(x / scale) + 8, len(x) + len(x) % 2).astype(np.uint8)
    return [codes[::2] * 16 + codes[1::2], np.float32([scale, len(x)])]
def decompress(message):
    packed, (scale, length) = message
    codes = np.stack([packed // 16, packed % 16], axis=1).ravel()[: int(length)]
    return (codes - 8.0) * scale
"""
