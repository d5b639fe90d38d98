"""`resync(comm, step, w)`: after a failure, bring the survivors and the spares to the newest state that any has."""

import functools
from collections.abc import Sequence
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ..feedback.example import NO_RESULT, Example
from ..harness.attempt_reports import point_to
from ..harness.case_checks import Answer
from ..harness.case_lists import split
from ..harness.failure import Diagnosis
from ..harness.outcome import Outcome, judged, not_written, wrong
from ..harness.rank_problems import as_array, as_data, call_on_ranks, has_shape
from ..harness.run_program import play, require_signature, two
from ..harness.tolerance import is_copy

SPARE = -1
EARLY = 10  # before this step, the weights are few enough to read


def fresh(rng: np.random.Generator) -> dict[str, list[list[int]]]:
    """Draw the step of each rank that can flag a graded answer, by milestone."""

    def cases(*offsets: int) -> list[list[int]]:
        steps = [SPARE, *(int(rng.integers(1, 999)) + np.array(offsets)).tolist()]
        return [steps[shift:] + steps[:shift] for shift in range(len(steps))]

    return {"survivors agree": cases(0, 0, 0), "some are ahead": cases(1, 0, 1) + cases(0, 1, 0, 0)}


QUESTIONS = [
    *([7, 7, 7, SPARE], [SPARE, 7, 7, 7], [7, 8, 7, SPARE], [SPARE, 7, 8, 8], [SPARE, SPARE, SPARE, 0]),
    *([8, 7, SPARE, 7], [7, SPARE, 8, 7], [7, 7, SPARE, 7, 8]),  # every rank is once the only one ahead
    *([3], [0, 1], [5, 5, 5], [300, SPARE, 300, 300], [SPARE, 70_000, 70_001, 70_001, SPARE, 70_001]),
]
MILESTONES = split(QUESTIONS, "survivors agree", lambda *steps: len({*steps} - {SPARE}) == 1, "some are ahead")


@judged
def check(resync: Answer, questions: Sequence[Sequence[int]] = QUESTIONS) -> Outcome:
    """Check that every rank returns the highest step and exactly its weights. A question has each rank's step."""
    require_signature(resync, "comm", "step", "w")
    for steps in questions:
        small = max(steps) < EARLY
        example = functools.partial(_example, steps, small)
        results, _ = play(resync, len(steps), (steps, small), _call, example, "virtual" if small else None)
        for rank, result in enumerate(results):
            if problem := _diagnose(result, steps, small, results):
                fix = "Any rank may be the one that is ahead, or several may be. All need a copy of the state of one."
                point_to(rank=rank, example=example(rank, result), fix=fix)
                if all(one is None for one in results):
                    return not_written("resync(comm, step, w) gives None", resync)
                text = f"rank {rank} {problem}"
                return wrong(Diagnosis(f"with the ranks at steps {list(steps)}, {text}", text))
    return Outcome(True, "passed: every rank continues from the newest step, with identical weights")


def _weights(step: int, small: bool) -> NDArray[np.float64]:
    w = np.array([10 * step + 10, -step - 1, 0.1]) if small else np.random.default_rng(abs(step)).normal(size=64)
    return w * np.nan if step == SPARE else w


def _example(steps: Sequence[int], small: bool, rank: int, result: Any = NO_RESULT) -> Example:
    call = call_on_ranks("resync", [{"step": step, "w": _weights(step, small)} for step in steps])
    return Example(call, (max(steps), _weights(max(steps), small)), result, f"result on rank {rank}", 0.0)


def _call(comm: Any, resync: Answer, steps: Sequence[int], small: bool) -> Any:
    result = resync(comm, steps[comm.rank], _weights(steps[comm.rank], small))
    if (pair := two(result)) is None:
        return as_data(as_array(result))
    step, w = map(as_array, pair)
    return step.item() if isinstance(step, np.ndarray) and step.size == 1 else step, w


def _diagnose(result: Any, steps: Sequence[int], small: bool, everyone: Sequence[Any]) -> str | None:
    newest, (step, w) = max(steps), two(result) or (None, result)
    expected = _weights(newest, small)
    if not isinstance(step, float) or not has_shape(w, expected.shape):
        return "does not return a pair (step, w) with w in its original shape"
    if step != newest:
        return f"returns step {step:g}, which is not the newest"
    if np.array_equal(w, expected):
        return None
    if is_copy(w, expected):  # in float32, which is fine if no rank keeps more digits
        others = [pair[1] for pair in map(two, everyone) if pair and has_shape(pair[1], w.shape)]
        if any(is_copy(other, expected) and (other != w).any() for other in others):
            return "returns the weights rounded to float32, but another rank returns other bits"
        return None
    if np.isnan(w).any():
        return "returns NaN\nA spare's weights are NaN, and so is any sum or product with them."
    if np.allclose(w, expected):
        return "returns weights that differ from the newest in the last bits"
    known = {f"the weights of step {other}": _weights(other, small) for other in steps}
    known[f"the sum of the {steps.count(newest)} newest copies"] = steps.count(newest) * expected
    hint = next((f"\nThey equal {text}." for text, value in known.items() if np.allclose(w, value)), "")
    return f"returns the right step, but not its weights{hint}"
