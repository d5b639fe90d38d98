"""`peak_bytes(layers, ranks, cap)`: the peak gradient memory of ZeRO-2 with buckets that reduce in the background."""

from collections.abc import Sequence
from itertools import pairwise
from typing import Any

import numpy as np

from ..harness.attempt_reports import point_to
from ..harness.case_checks import Answer, Case, check_cases, is_vector, returned, returned_but
from ..harness.case_lists import seeded, split
from ..harness.failure import Diagnosis
from ..harness.outcome import Outcome, judged
from ..harness.tolerance import is_close


def fresh(rng: np.random.Generator) -> dict[str, list[Case]]:
    """Draw cases that can flag a graded answer, by milestone."""

    def cases(low: int, high: int) -> list[Case]:
        return [((40 * rng.integers(1, 12, 9)).tolist(), p, 40 * int(rng.integers(low, high))) for p in (2, 4, 8)]

    return {"a bucket per layer": cases(1, 2), "larger buckets": cases(8, 20)}


QUESTIONS: list[Case] = [
    *(([20, 80, 40, 60], 4, 50), ([40, 60], 4, 50), ([60], 3, 50), ([160, 240, 80], 2, 1000)),
    *(([40, 200, 160, 40], 4, 40), ([90, 60, 30], 3, 1), ([30, 60, 90], 3, 30), ([80, 800, 40, 40, 40], 8, 200)),
    *(([40, 40, 40, 40, 40, 40], 4, 80), ([400, 40, 80, 40, 120, 200, 40], 4, 100)),
    *seeded(fresh),
]
MILESTONES = split(QUESTIONS, "a bucket per layer", lambda layers, _, cap: min(layers) >= cap, "larger buckets")


@judged
def check(peak_bytes: Answer, questions: Sequence[Case] = QUESTIONS) -> Outcome:
    """Check the peak that `peak_bytes` returns in each of `questions`."""
    success = "overlap keeps a second bucket in memory, however many ranks there are"
    signature = "peak_bytes(layers, ranks, cap)"
    return check_cases(signature, peak_bytes, questions, _diagnose, success, expected=_peak, mistakes=_mistakes)


def _buckets(layers: list[int], cap: int) -> list[int]:
    buckets = [0]
    for nbytes in layers:
        if buckets[-1] >= cap:
            buckets.append(0)
        buckets[-1] += nbytes
    return buckets


def _largest_pair(buckets: list[int]) -> int:
    return max(map(sum, pairwise([0, *buckets])))


def _peak(layers: list[int], ranks: int, cap: int) -> float:
    return sum(layers) / ranks + _largest_pair(_buckets(layers[::-1], cap))


def _diagnose(result: Any, layers: list[int], ranks: int, cap: int) -> str | None:
    if not is_vector([result], 1):
        return returned_but(result, "the peak in bytes is one finite number")
    if is_close(result, peak := _peak(layers, ranks, cap)):
        return None
    buckets = f"the buckets hold {_buckets(layers[::-1], cap)} bytes, in the order in which they fill"
    point_to(needs=(0, 1), fix=f"In this case the shards take {sum(layers) / ranks:g} bytes, and {buckets}.")
    direction = "low" if result < peak else "high"
    return Diagnosis(f"{returned(result)}, which is too {direction}", f"the peak is too {direction}")


def _mistakes(layers: list[int], ranks: int, cap: int) -> dict[str, float]:
    shards, buckets = sum(layers) / ranks, _buckets(layers[::-1], cap)
    extras = {
        "the peak without the shards, which the rank holds all the time": _largest_pair(buckets) - shards,
        "the shards alone, without the full gradients that have not been freed yet": 0,
        "the peak without overlap. A bucket stays in memory while the next one fills": max(buckets),
        "the shards plus the two largest buckets. Only consecutive ones coexist": sum(sorted(buckets)[-2:]),
        "the shards plus twice the largest bucket": 2 * max(buckets),
        "the peak in forward order. The buckets fill from the last layer": _largest_pair(_buckets(layers, cap)),
        "the shards plus twice `cap`. A bucket can hold more than `cap`, and the last one less": 2 * cap,
    }
    return {f"That equals {words}.": shards + extra for words, extra in extras.items()}
