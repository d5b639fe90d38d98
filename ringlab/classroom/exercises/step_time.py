"""Capstone stage 5: `step_time` predicts how long a correct `sum_gradients` takes on the virtual clock."""

from typing import Any

import numpy as np

from ...programs.launch import launch
from ...wires.network import Network
from ..harness.attempt_reports import choose, point_to
from ..harness.case_checks import _example_of, check_cases
from ..harness.failure import Diagnosis
from ..harness.outcome import Outcome, judged
from . import _capstone, bucketing, reference
from ._capstone import Answer

EARLIER = _capstone.FUNCTIONS
MAY_USE = _capstone.may_use(EARLIER)
SIGNATURE = "step_time(sizes, seconds, cap, p, alpha, beta, itemsize)"
TOLERANCE = 0.01
_SMALL: list[tuple[Any, ...]] = [  # each adds one effect to those before it
    ([20], [0], 20, 4, 10, 0, 4),
    ([15], [0], 15, 5, 0, 10, 4),
    ([15], [0], 15, 5, 0, 10, 2),
    *(([15], [seconds], cap, 5, 5, 10, 2) for seconds, cap in ((0, 15), (0, 50), (0, 10), (100, 15))),
    ([3, 9, 6], [0, 0, 0], 12, 3, 5, 1, 2),
    *(([3, 9, 6], seconds, 12, 3, 5, 1, 2) for seconds in ([100, 200, 400], [10, 20, 5])),
    ([9, 6, 3], [10, 100, 20], 6, 3, 5, 1, 2),
]
_RULE = (
    "A bucket starts when its last gradient is ready and the previous bucket is done. Its all-reduce takes 2(p - 1) "
    "rounds, each of one chunk, and the step ends with the last bucket."
)
MILESTONES: dict[str, tuple[int, int]] = {"step time": (4, 600)}


def _cases(p: int, n: int) -> list[tuple[Any, ...]]:
    """Each case adds one effect to those before it."""
    sizes, seconds = [n, n, 2 * n, n, 3 * n], [0.01, 0.02, 0.03, 0.01, 0.02]
    cases: list[tuple[Any, ...]] = [
        ([n], [0], n, p, 1e-3, 0, 4),
        ([n], [0], n, p, 0, 1e-6, 4),
        ([n], [0], n, p, 0, 1e-6, 2),
        ([n], [0], n, p, 1e-3, 2e-6, 4),
        *(([7 * n], [0], 7 * n, other, 1e-3, 1e-6, 4) for other in (2, 3, 7)),
        ([n], [0], 3 * n, p, 0, 1e-6, 4),
        ([3 * n], [0], n, p, 1e-3, 1e-6, 4),
        ([n], [0.05], n, p, 1e-3, 0, 4),
        ([n] * 4, [0] * 4, 2 * n, p, 1e-3, 0, 2),
        (sizes, seconds, 2 * n, p, 1e-4, 2e-7, 4),
        (sizes, seconds, 2 * n, p, 2e-3, 5e-6, 4),
        ([8 * n, 6 * n, n, n], [0.01, 0.2, 0.001, 0.002], n, p, 1e-3, 2e-6, 2),
    ]
    for ranks, cap, itemsize in ((2, 5, 4), (3, 7, 2), (5, 9, 4), (6, 4, 2), (12, 11, 2), (5, 40, 4)):
        mixed = [60 * ranks * (1 + (cap * i + i * i) % 6) for i in range(7)]
        times = [0.002 * (1 + (ranks + 3 * i) % 8) for i in range(7)]
        cases.append((mixed, times, 60 * ranks * cap, ranks, 3e-3 / ranks, 1e-5 / ranks, itemsize))
    return cases


@judged
def check(
    ring_sum: Answer | None = None,
    sum_gradients: Answer | None = None,
    ring_bf16: Answer | None = None,
    step_time: Any = None,
    questions: tuple[int, int] = (4, 600),
) -> Outcome:
    """Compare each prediction with a simulated step of a correct trainer. Only `step_time` is needed."""
    cases = choose(_cases(*questions), _SMALL)
    model = _capstone.using(step_time, _capstone.replacements(step_time, {"make_buckets": bucketing.examine_grouping}))

    def predict(sizes: list[int], seconds: list[float], *others: Any) -> Any:
        return model(list(sizes), list(seconds), *others)

    success = f"your model predicts the simulated step within {TOLERANCE:.0%} in {len(cases)} settings"
    example = _example_of(SIGNATURE, lambda *case: _simulate(*case).seconds, what="seconds")
    return check_cases(SIGNATURE, step_time, cases, _diagnose, success, predict, example=example, fix=_RULE)


def _diagnose(predicted: Any, *case: Any) -> str | None:
    if type(predicted) not in (int, float):
        return "is not a finite number\nThe result must be the duration of the step in seconds."
    run = _simulate(*case)
    if abs(predicted - run.seconds) <= TOLERANCE * run.seconds:
        return None
    sizes, seconds, cap, p, alpha, beta, itemsize = case
    point_to(needs=[position for position, used in enumerate((beta, any(seconds), 0, p, alpha, beta, beta)) if used])
    spans = "; ".join(
        f"from {call.start:.4g} to {call.end:.4g} s, in {2 * (p - 1)} rounds of {itemsize * size / p:g} bytes"
        for size, call in zip(_capstone.bucket_sizes(sizes, cap), run.trace.collectives)
    )
    text = f"predicts {predicted:.6g} s, but the step takes {run.seconds:.6g} s"
    schedule = f"The simulation reduces the buckets {reference.make_buckets(sizes, cap)}: {spans}."
    return Diagnosis(f"{text}\n{schedule}", f"the prediction is wrong\n{schedule}")


def _simulate(
    sizes: list[int], seconds: list[float], cap: int, p: int, alpha: float, beta: float, itemsize: int
) -> Any:
    return launch(_step, p, "virtual", (sizes, seconds, cap, itemsize), network=Network(alpha, beta), progress=False)


def _step(comm: Any, sizes: list[int], seconds: list[float], cap: int, itemsize: int) -> None:
    grads = _capstone.backward(comm, [np.ones(size, np.float32) for size in sizes], seconds)
    reference.sum_gradients(comm, grads, sizes, cap, reference.ring_sum if itemsize == 4 else reference.ring_bf16)
