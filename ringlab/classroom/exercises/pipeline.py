"""`limited_schedule(stage, p, m, limit)`: a pipeline schedule that holds at most `limit` microbatches on any stage.

It returns the stage's passes in order, as ("F", i) and ("B", i). Any schedule passes that is complete, stays within the
limit, does not deadlock, and pays for the bubble at most once per `limit` microbatches.
"""

from collections import deque
from collections.abc import Callable, Sequence
from typing import Any

import numpy as np

from ...verdicts import given
from .arrays import listed
from .asking import Raised, ask
from .outcome import Outcome, judged, not_written
from .playing import takes

Case = tuple[int, int, int]  # stages, microbatches, limit

CASES = ((4, 8, 2), (4, 8, 3), (2, 3, 1), (3, 2, 5), (1, 3, 2), (6, 13, 4))
MILLISECONDS = {"F": 10, "B": 20}


def fresh(rng: np.random.Generator) -> dict[str, list[Case]]:
    """New cases for grading, by milestone."""

    def case(remainder: int) -> Case:
        limit, waves, extra = rng.integers(2, 6, size=3).tolist()
        return limit + extra, limit * waves + remainder, limit

    return {"the limit divides m": [case(0) for _ in range(3)], "any m": [case(1) for _ in range(3)]}


@judged
def check(limited_schedule: Callable[..., Any], questions: Sequence[Case] = CASES) -> Outcome:
    """Simulate the schedule on several pipelines, and check its completeness, memory and time."""
    refused: Outcome | None = takes(limited_schedule, "stage", "p", "m", "limit")
    if refused is not None:
        return refused
    answers = ask(listed(limited_schedule), [(stage, *case) for case in questions for stage in range(case[0])])
    if isinstance(answers, Outcome):
        return answers
    if answers[0] is None:
        stub: Outcome = not_written("limited_schedule(stage, p, m, limit) gives None", limited_schedule)
        return stub
    for p, m, limit in questions:
        orders, answers = answers[:p], answers[p:]
        local = (f"stage {i} {text}" for i, order in enumerate(orders) if (text := _stage_problem(order, m, limit)))
        if problem := next(local, None) or _pipeline_problem(orders, m, limit):
            return Outcome(False, f"not right yet: with p={p}, m={m} and limit={limit}, {problem}")
    return Outcome(True, f"passed: within the memory limit and the time bound on {len(questions)} pipelines")


def _stage_problem(order: Any, m: int, limit: int) -> str | None:
    if isinstance(order, Raised):
        return f"raised {order.text}, at {order.where}"
    passes, form = (
        [[kind, i] for kind in "FB" for i in range(m)],
        f'Return a list of `("F", i)` and `("B", i)` for i < {m}.',
    )
    if not isinstance(order, list):
        return f"returns {given.shown(order)}\n{form}"
    if unknown := [entry for entry in order if entry not in passes]:
        return f"has the entry {given.shown(unknown[0])}\n{form}"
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
    bound = (m + -(-m // limit) * (p - 1)) * sum(MILLISECONDS.values())
    if max(clocks) > bound:
        return (
            f"the step takes {max(clocks)} ms, and the bound is {bound} ms\n"
            "Look at the timeline: does a stage wait for one pass while another is ready to run?"
        )
    return None
