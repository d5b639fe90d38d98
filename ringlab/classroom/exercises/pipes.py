"""`ring_allgather(x, rank, p, right, left)`: gather arrays of different lengths over real pipes.

The participants are threads of one supervised process, so a deadlock ends when that process is stopped.
"""

import threading
from collections.abc import Callable
from typing import Any

import multiprocess
import numpy as np

from .asking import Raised, ask
from .outcome import Outcome, judged, not_written
from .playing import takes

Lengths = tuple[int, ...]  # the number of elements on each rank

MAY_USE = ("threading", "concurrent", "multiprocess")
TIMEOUT = 10.0  # seconds
LARGE = 150_000  # float64 elements: more than a pipe buffers
CASES: list[Lengths] = [(2, 1, 3, 2), (1, 2), (3, 0, 1, 0, 2), (4,), (LARGE, LARGE + 1, LARGE + 2)]
RETURNED_NONE = "ring_allgather(x, rank, p, right, left) gives None"


def fresh(rng: np.random.Generator) -> dict[str, list[Lengths]]:
    """Draw the cases for grading, grouped by milestone."""
    return {
        "small arrays": [*(tuple(rng.integers(1, 9, p).tolist()) for p in (6, 3, 1)), (2, 0, 1, 0)],
        "large arrays": [tuple((LARGE + rng.integers(0, 99, p)).tolist()) for p in (3, 4)],
    }


@judged
def check(ring_allgather: Callable[..., object], questions: list[Lengths] | None = None) -> Outcome:
    """Run an all-gather over a ring of pipes and compare it with `np.concatenate`.

    Parameters
    ----------
    ring_allgather
        A function of `(x, rank, p, right, left)` that returns every rank's `x`, concatenated in rank order.
    questions
        For each case, the length of `x` on each rank.
    """
    refused: Outcome | None = takes(ring_allgather, "x", "rank", "p", "right", "left")
    if refused is not None:
        return refused
    for lengths in questions or CASES:
        answers = ask(_first_mistake, [(ring_allgather, lengths)], timeout=TIMEOUT)
        case = f"not right yet: with array lengths {lengths},"
        if isinstance(answers, Outcome):
            if "STALL" not in answers.text:
                return answers
            hint = "Does every rank receive before it sends, or is there an infinite loop?"
            if max(lengths) >= LARGE:
                hint = "These arrays do not fit in a pipe's buffer. Use the `sendrecv` that sends in a thread."
            return Outcome(False, f"{case} the ranks timed out (STALL)\n{hint}")
        (mistake,) = answers
        if isinstance(mistake, Raised):
            hint = "\nA rank is waiting for more messages than were sent." if "EOFError" in mistake.text else ""
            return Outcome(False, f"{case} a rank raised {mistake.text}, at {mistake.where}{hint}")
        if mistake == RETURNED_NONE:
            stub: Outcome = not_written(mistake, ring_allgather)
            return stub
        if mistake:
            return Outcome(False, f"{case} {mistake}")
    return Outcome(True, "passed: every rank gets all the arrays in rank order, including empty and large ones")


def _first_mistake(function: Callable[..., object], lengths: Lengths) -> str:
    """Describe the first wrong result, or return "" if there is none."""
    expected = np.random.default_rng(lengths).normal(size=sum(lengths))
    inputs = [part.copy() for part in np.split(expected, np.cumsum(lengths)[:-1])]
    for rank, result in enumerate(_run_ring(function, inputs)):
        if result is None:
            return RETURNED_NONE
        if not isinstance(result, np.ndarray):
            return f"rank {rank} returns a {type(result).__name__}\nJoin the parts with `np.concatenate`."
        if result.shape != expected.shape:
            hint = "Forward the array you have just received, for p - 1 rounds."
            return f"rank {rank} returns shape {result.shape} instead of {expected.shape}\n{hint}"
        if not np.array_equal(result, expected):
            if np.array_equal(np.sort(result), np.sort(expected)):
                return f"rank {rank} has the arrays in the wrong order\nWhose array arrives in round k?"
            return f"rank {rank} returns the wrong values\nAn all-gather passes the arrays on unchanged."
    return ""


def _run_ring(function: Callable[..., object], inputs: list[Any]) -> list[object]:
    """Return each participant's result, or raise the first exception that any of them raised."""
    p = len(inputs)
    readers, writers = zip(*[multiprocess.Pipe(duplex=False) for _ in range(p)])
    results: list[object] = [None] * p
    errors: list[Exception] = []

    def participate(rank: int) -> None:
        try:
            results[rank] = function(inputs[rank], rank, p, writers[rank], readers[rank - 1])
        except Exception as error:
            errors.append(error)
        finally:
            writers[rank].close()  # a neighbour that is still waiting gets EOFError rather than a timeout

    threads = [threading.Thread(target=participate, args=(rank,), daemon=True) for rank in range(p)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    for reader in readers:
        reader.close()
    if errors:
        raise errors[0]
    return results
