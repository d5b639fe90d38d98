"""The lecture's examples, and the numbers that its slides quote as {{< var NAME >}}."""

import ast
import functools
import json
import warnings
from pathlib import Path
from typing import Any

import numpy as np
from source import DeckError

import ringlab as rl

RANKS = 4  # in the pictures and animations of the star and the ring: 3, 4 or 5
NETWORK, SIZE = rl.Network(alpha=50e-6, beta=1 / 10e9), 12e6  # as in lesson 06
LARGE_NETWORK, LARGE_SIZE, LARGE_RANKS = rl.Network(alpha=5e-6, beta=1 / 25e9), 7e9 * 2, 512
NOTEBOOKS = Path(__file__).resolve().parents[1] / "notebooks"


def seconds(algorithm: str, ranks: int, size: float = SIZE, network: rl.Network = NETWORK) -> float:
    return float(rl.cost.seconds(algorithm, ranks, size, network.alpha, network.beta))


def terms(ranks: int, size: float = SIZE, network: rl.Network = NETWORK) -> tuple[float, float]:
    """Return the ring's latency term and bandwidth term, in seconds."""
    latency = seconds("ring", ranks, size, rl.Network(alpha=network.alpha, beta=0))
    return latency, seconds("ring", ranks, size, network) - latency


def tree_wins() -> int:
    """Return the fewest ranks on which the tree is faster than the ring."""
    return next(p for p in range(3, 4096) if seconds("tree", p) < seconds("ring", p))


def traffic(algorithm: str, ranks: int) -> np.ndarray:
    """Return what each rank sends, in multiples of its array."""
    run = rl.run(algorithm, ranks=ranks, size=ranks, wire="virtual")
    return np.array(run.sent) / int(run.outputs[0].nbytes)


def slow_ring() -> tuple[float, np.ndarray]:
    """Return by what factor one slow link delays a ring of 8, and the share of the time that each link is busy."""
    faulty = NETWORK.slow_link(3, 4, 10)
    before, after = (rl.run("ring", ranks=8, size=100_000, wire="virtual", network=one) for one in (NETWORK, faulty))
    busy = np.zeros(8)
    for event in after.trace.events:
        if event.kind == "send":
            busy[event.rank] += faulty.seconds(event.rank, event.peer, event.nbytes)
    return after.seconds / before.seconds, busy / after.seconds


def sum_of_ones(count: int, dtype: str) -> float:
    return float(rl.numerics.in_order(np.ones(count), dtype))


@functools.cache
def rounding_error(algorithm: str, ranks: int) -> float:
    """Return the typical relative error of a sum of signed fp16 numbers, added in the algorithm's order."""
    inputs = rl.numerics.normals(0, (ranks, 1024)).astype(np.float16)
    exact = inputs.astype(np.float64).sum(axis=0)
    total = {"ring": rl.numerics.in_order, "tree": rl.numerics.pairwise}[algorithm](inputs)
    return float(np.linalg.norm(total - exact) / np.linalg.norm(exact))


def choices(question: str) -> list[str]:
    """Return the choices of a lesson's prediction, such as "03-1"."""
    [path] = NOTEBOOKS.glob(f"{question.partition('-')[0]}_*.ipynb")
    for cell in json.loads(path.read_text(encoding="utf-8"))["cells"]:
        source = "".join(cell["source"])
        if cell["cell_type"] == "code" and f'id="{question}"' in source:
            call = next(node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Call))
            return [str(choice) for choice in ast.literal_eval(call.args[1])]
    raise ValueError(f"{path.name} has no prediction with the id {question}")


def vote(question: str, offered: list[Any], answer: object, prefix: str = "") -> dict[str, str]:
    """Letter the choices. While they are those of the lesson's question, `ringlab class --codes` can count the vote."""
    texts = [f"({letter})\u00a0{prefix}{choice}" for letter, choice in zip("ABCDEF", offered)]
    source = f"This is question {question} of the lessons." if list(map(str, offered)) == choices(question) else ""
    return {"choices": " \u2003".join(texts), "answer": texts[offered.index(answer)], "source": source}


def ring_example() -> dict[str, str]:
    """Return what the slides say about the ring of RANKS ranks."""
    if RANKS not in (3, 4, 5):
        raise DeckError(
            f'Slide "Reduce-scatter": RANKS = {RANKS} in examples.py, but the vote needs 3 ranks, '
            "and the digits of more than 5 ranks do not fit on a slide."
        )
    trace = rl.run(rl.reduce_scatter, ranks=RANKS, wire="virtual").trace
    sums = np.cumsum(10 ** np.arange(RANKS))
    return {
        "ranks": str(RANKS),
        "others": str(RANKS - 1),
        "gradients": " + ".join(f"*g*~{rank}~" for rank in range(RANKS)),
        "inputs": ", ".join(str(10**rank) for rank in range(RANKS)),
        "sums": ", ".join(map(str, sums[1:])),
        "sum": str(sums[-1]),
        "without_1": str(sums[-1] - 10),
        "owner": str(trace.owner(2)),
        "path": " → ".join(str((2 + hop) % RANKS) for hop in range(RANKS)),
        "sent_by_1": ", ".join(f"c{(1 - k) % RANKS}" for k in range(trace.rounds)),
    }


def duration(time: float) -> str:
    """Return a time to two significant digits."""
    units = (("minutes", 60, 120), ("s", 1, 0.1), ("ms", 1e-3, 1e-3), ("µs", 1e-6, 0))  # name, size, used from
    name, size = next((name, size) for name, size, least in units if time >= least)
    return f"{float(f'{time / size:.2g}'):g}\u00a0{name}"


def rate(network: rl.Network) -> str:
    return f"{1e-9 / network.beta:.0f}\u00a0GB/s"


def variables() -> dict[str, Any]:
    large = (LARGE_RANKS, LARGE_SIZE, LARGE_NETWORK)
    ring = ring_example()
    crossover = round(SIZE * NETWORK.beta / NETWORK.alpha)
    if not 3 <= crossover <= 200:
        raise DeckError(
            f'Slide "At how many ranks are the two terms equal?": NETWORK and SIZE in examples.py give {crossover}. '
            "The charts of the crossover and of the tree can show 3 to 200."
        )
    stall = f"{sum_of_ones(5000, 'fp16'):.0f}"
    slowdown, busy = slow_ring()
    gpus = rl.read_nccl(rl.A100)
    fitted = gpus.network()
    misfit = max(abs(seconds("ring", gpus.ranks, row.nbytes, fitted) / row.seconds - 1) for row in gpus.rows)
    faster = rl.Network(alpha=NETWORK.alpha, beta=NETWORK.beta / 10)
    shards = [np.array([1.0, 2.0, 3.0]), np.array([10.0])]
    means = rl.run("ring", [shard.mean(keepdims=True) for shard in shards], op="mean", wire="virtual")
    ones = {}
    for adds, sends in (("bf16", "bf16"), ("fp32", "bf16"), ("fp32", "fp32")):
        with warnings.catch_warnings(action="ignore"):  # the 16-bit sums are intended
            run = rl.run(
                "ring", [np.array([256.0])] + [np.ones(1)] * 15, wire="virtual", accumulate=adds, wire_dtype=sends
            )
        ones[f"{adds}-{sends}"] = f"{float(run.outputs[0][0]):g}"
    return {
        "ring": ring,
        "owner_vote": vote("03-1", list(range(RANKS)), int(ring["owner"]), "rank\u00a0"),
        "crossover_vote": vote("06-12", sorted({14, crossover, 2 * crossover, 10 * crossover}), crossover),
        "stall_vote": vote("09-1", choices("09-1"), stall),
        "mean_of_means": f"{means.outputs[0][0]:g}",
        "true_mean": f"{np.concatenate(shards).mean():g}",
        "large": {
            "size": f"{LARGE_SIZE / 1e9:g}\u00a0GB",
            "parameters": f"{LARGE_SIZE / 2e9:g} billion",
            "ranks": str(LARGE_RANKS),
            "alpha": duration(LARGE_NETWORK.alpha),
            "bandwidth": rate(LARGE_NETWORK),
            "once": duration(LARGE_SIZE * LARGE_NETWORK.beta),
            "ring": duration(seconds("ring", *large)),
            "star": duration(seconds("star", *large)),
            "latency": duration(terms(*large)[0]),
        },
        "sent": {name: f"{traffic(name, 8).max():g}\u00a0*S*" for name in ("ring", "star")},
        "size": f"{SIZE / 1e6:g}\u00a0MB",
        "alpha": duration(NETWORK.alpha),
        "bandwidth": rate(NETWORK),
        "megabyte": duration(NETWORK.seconds(0, 1, 1e6)),
        "eight": {"round": duration(NETWORK.seconds(0, 1, SIZE / 8)), "total": duration(seconds("ring", 8))},
        "once": duration(SIZE * NETWORK.beta),
        "limit": duration(2 * SIZE * NETWORK.beta),
        "crossover": str(crossover),
        "saving": f"{1 - seconds('ring', 512, SIZE, faster) / seconds('ring', 512):.0%}",
        "tree_wins": str(tree_wins()),
        "slowdown": f"{slowdown:.0f}",
        "utilization": f"{busy.mean():.0%}",
        "gpus": {"alpha": duration(fitted.alpha), "bandwidth": rate(fitted), "error": f"{misfit:.0%}"},
        "stall": stall,
        "growth": f"{rounding_error('ring', 1024) / rounding_error('ring', 4):.0f}",
        "ones": ones,
    }
