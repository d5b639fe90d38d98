"""`limited_schedule(stage, p, m, limit)`: a pipeline schedule that holds at most `limit` microbatches on any stage.

It returns the stage's passes in order, as ("F", i) and ("B", i). Any schedule passes that is complete, stays within the
limit, does not deadlock, and pays for the bubble at most once per `limit` microbatches.
"""

from collections import deque
from collections.abc import Callable, Sequence
from typing import Any

import numpy as np

from ...utils import validate
from ..feedback.example import NO_RESULT, Example, Words, call_of
from ..harness.attempt_reports import point_to
from ..harness.call_function import Raised, ask
from ..harness.case_lists import split
from ..harness.failure import Diagnosis
from ..harness.list_answers import listed
from ..harness.outcome import Outcome, judged, not_written, wrong
from ..harness.run_program import require_signature

Case = tuple[int, int, int]  # stages, microbatches, limit

MILLISECONDS = {"F": 10, "B": 20}


def fresh(rng: np.random.Generator) -> dict[str, list[Case]]:
    """New cases that can flag a graded answer, by milestone."""

    def case(remainder: int) -> Case:
        limit, waves, extra = rng.integers(2, 6, size=3).tolist()
        return limit + extra, limit * waves + remainder, limit

    return {"the limit divides m": [case(0) for _ in range(3)], "any m": [case(1) for _ in range(3)]}


CASES = (
    *((2, 2, 1), (2, 4, 2), (2, 3, 2), (2, 2, 3), (3, 1, 1), (3, 4, 2), (3, 5, 3), (1, 3, 2), (3, 2, 5)),
    *((4, 8, 2), (4, 8, 3), (7, 3, 1), (3, 11, 7), (6, 13, 4), (9, 20, 5)),
)
MILESTONES = split(CASES, "the limit divides m", lambda p, m, limit: m % limit == 0, "any m")


@judged
def check(limited_schedule: Callable[..., Any], questions: Sequence[Case] = CASES) -> Outcome:
    """Simulate the schedule on several pipelines, and check its completeness, memory and time."""
    require_signature(limited_schedule, "stage", "p", "m", "limit")
    answers = ask(listed(limited_schedule), [(stage, *case) for case in questions for stage in range(case[0])])
    if isinstance(answers, Outcome):
        return answers
    first = 0
    for p, m, limit in questions:
        orders, prefix = answers[first : first + p], f"with p={p}, m={m} and limit={limit}, "
        for stage, order in enumerate(orders):
            if text := _stage_problem(order, m, limit):
                call = call_of("limited_schedule", stage=stage, p=p, m=m, limit=limit)
                wanted = Words(f"Fi and later Bi, once for each i < {m}, holding at most {limit} at a time")
                point_to(case=first + stage, example=Example(call, wanted, _shown(order)))
                if answers[0] is None:
                    return not_written("limited_schedule(stage, p, m, limit) gives None", limited_schedule)
                if isinstance(order, Raised):
                    return order.outcome(f"{prefix}stage {stage}")
                return wrong(Diagnosis(f"{prefix}stage {stage} {text}", f"stage {stage} {text}"))
        if text := _pipeline_problem(orders, m, limit):
            call = f"`limited_schedule(stage, p={p}, m={m}, limit={limit})` for every stage."
            call += " A forward pass takes {F} ms, and a backward pass {B} ms.".format(**MILLISECONDS)
            actual = Words("; ".join(f"stage {stage}: {_shown(order)}" for stage, order in enumerate(orders)))
            point_to(
                case=first, example=Example(call, Words(f"schedules that end within {_bound(p, m, limit)} ms"), actual)
            )
            return wrong(Diagnosis(prefix + text, text))
        first += p
    return Outcome(True, f"passed: within the memory limit and the time bound on {len(questions)} pipelines")


def _shown(order: Any) -> Any:
    """A well-formed schedule as "F0 F1 B0 B1", and anything else as it is."""
    if (
        order
        and isinstance(order, list)
        and all(isinstance(one, list) and list(map(type, one)) == [str, int] for one in order)
    ):
        return Words(" ".join(f"{kind}{i}" for kind, i in order))
    return NO_RESULT if isinstance(order, Raised) else order


def _bound(p: int, m: int, limit: int) -> int:
    return (m + -(-m // limit) * (p - 1)) * sum(MILLISECONDS.values())


def _stage_problem(order: Any, m: int, limit: int) -> str | None:
    passes, form = (
        [[kind, i] for kind in "FB" for i in range(m)],
        f'A schedule is a list of `("F", i)` and `("B", i)` for i < {m}.',
    )
    if not isinstance(order, list):
        return f"returns {validate.shown(order)}\n{form}"
    if unknown := [entry for entry in order if entry not in passes]:
        return f"has the entry {validate.shown(unknown[0])}\n{form}"
    for entry in passes:
        if order.count(entry) != 1:
            return f"runs {entry[0]}{entry[1]} {order.count(entry)} times\nEvery pass must run exactly once."
    held: set[int] = set()
    for kind, i in order:
        if kind == "B" and i not in held:
            return f"runs B{i} before F{i}\nA backward pass needs the activations of its forward pass."
        held ^= {i}
        if len(held) > limit:
            return f"holds {len(held)} microbatches after F{i}\nOnly a backward pass frees a microbatch's activations."
    return None


def _pipeline_problem(orders: list[Any], m: int, limit: int) -> str | None:
    p, queues = len(orders), [deque(order) for order in orders]
    clocks = [0] * p
    finished: dict[tuple[int, str, int], int] = {}
    while any(queues):
        before, waits = len(finished), []
        for stage, queue in enumerate(queues):
            if queue:
                kind, i = queue[0]
                source = stage - 1 if kind == "F" else stage + 1
                ready = finished.get((source, kind, i)) if 0 <= source < p else 0
                if ready is None:
                    waits.append(f"stage {stage} waits for {kind}{i} from stage {source}")
                else:
                    clocks[stage] = finished[stage, kind, i] = max(clocks[stage], ready) + MILLISECONDS[kind]
                    queue.popleft()
        if len(finished) == before:
            return f"the pipeline deadlocks\n{'; '.join(waits)}."
    bound = _bound(p, m, limit)
    return f"the step takes {max(clocks)} ms, and the bound is {bound} ms" if max(clocks) > bound else None
