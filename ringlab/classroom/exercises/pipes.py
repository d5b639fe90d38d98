"""`ring_allgather(x, rank, p, right, left)`: gather arrays of different lengths over real pipes.

The participants are threads of one supervised process, so a deadlock ends when that process is stopped.
"""

import functools
import itertools
import threading
from collections.abc import Callable
from typing import Any

import multiprocess
import numpy as np

from ...ranks.worker.failures import describe_exception
from ...trace._values import shown, snapshot
from ...utils.source_locations import Line
from ...utils.validate import Limits
from ...utils.wording import listed, plural
from ...verdicts import RinglabError
from ..feedback import recorder, waits
from ..feedback.example import NO_RESULT, Example, Words, literal
from ..feedback.phrases import in_a_list
from ..feedback.rerun import rank_of_thread, run_job, this_thread
from ..harness import step_locators
from ..harness.attempt_reports import Attempt, point_to, register
from ..harness.case_lists import split
from ..harness.failure import Diagnosis
from ..harness.outcome import Outcome, judged, not_written, wrong
from ..harness.run_program import failure, require_signature
from ..harness.tolerance import is_copy
from ._pipe_ends import await_senders, inheriting_ranks, noting

Lengths = tuple[int, ...]  # the number of elements on each rank

MAY_USE = ("threading", "concurrent", "multiprocess")
TIMEOUT = 10.0  # seconds
QUIET = 0.5  # seconds for which a run that has timed out is repeated
LARGE = 150_000  # float64 elements: more than a pipe buffers
_SIGNED: dict[Lengths, list[list[float]]] = {(3, 2, 4): [[5, 0, -1], [0, 0], [-2, 5, 5, 0]]}  # inputs, by their lengths
RETURNED_NONE = "ring_allgather(x, rank, p, right, left) gives None"


def fresh(rng: np.random.Generator) -> dict[str, list[Lengths]]:
    """Draw the cases that can flag a graded answer, grouped by milestone."""
    return {
        "small arrays": [*(tuple(rng.integers(1, 9, p).tolist()) for p in (6, 3, 1)), (2, 0, 1, 0)],
        "large arrays": [tuple((LARGE + rng.integers(0, 99, p)).tolist()) for p in (3, 4)],
    }


CASES: list[Lengths] = [(2, 1, 3, 2), (1, 2), (3, 0, 1, 0, 2), (4,), (0, 2, 0), (0, 0), *_SIGNED, (1, 2, 1) * 3]
CASES += [(LARGE, LARGE + 1, LARGE + 2), (LARGE + 1, LARGE)]
MILESTONES = split(CASES, "small arrays", lambda *lengths: max(lengths) < LARGE, "large arrays")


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
    require_signature(ring_allgather, "x", "rank", "p", "right", "left")
    for lengths in questions or CASES:
        case, ranks = f"with array lengths {lengths},", len(lengths)
        register(Attempt(_run_ring, [(ring_allgather, lengths)], ranks, TIMEOUT, needs=(0, 1, 3, 4), unit="round"))
        try:
            ending = run_job(_run_ring, (ring_allgather, lengths), ranks, Limits.of(TIMEOUT))["value"]
        except RinglabError as error:
            point_to(example=_example(lengths))
            outcome: Outcome = failure(error, ranks)
            if error.verdict != "STALL":
                return outcome
            fix = "Send and receive at the same time, as `sendrecv` does with its thread."
            point_to(fix=fix * (max(lengths) >= LARGE))
            hint = "\nThese arrays do not fit in a pipe's buffer, so a send waits until its receiver reads it."
            hint *= max(lengths) >= LARGE
            problem = Diagnosis(f"{case} the ranks timed out (STALL){hint}", f"the ranks timed out{hint}")
            return wrong(problem, verdict="STALL")
        if ending["raised"] or ending["wrong"]:
            point_to(example=_example(lengths, *([] if ending["raised"] else min(ending["wrong"]))))
        if ending["raised"]:
            rank, kind, message, line, file = ending["raised"]
            text = f"{kind}{': ' * bool(message)}{message}, at line {line}"
            starved = kind == "EOFError"
            if ending["in a thread"] and starved:
                point_to(rank=rank, locate=waits.explain_receive)
                failed = f"A thread raised {ending['in a thread']}, so rank {rank} waits for a message in vain."
                return wrong(f"{case} a thread has failed\n{failed}", verdict="EXCEPTION")
            misplaced = (
                functools.partial(step_locators.at_store, ending["received"][rank]) if 0 not in lengths else None
            )
            point_to(
                rank=rank,
                locate=waits.explain_receive if starved else misplaced if "NoneType" in message else None,
            )
            waiting = f"\nRank {rank} waits for more messages than are sent to it." * starved
            return wrong(
                f"{case} rank {rank} raised {text}{waiting}",
                verdict="EXCEPTION",
                line=Line(line, file),
                exception=(kind, message),
            )
        if ending["results"][0] == "None":
            stub: Outcome = not_written(RETURNED_NONE, ring_allgather)
            return stub
        if mistake := _first_mistake(ending["results"], ending["received"], lengths):
            return wrong(Diagnosis(f"{case} {mistake}", mistake))
    return Outcome(True, "passed: every rank gets all the arrays in rank order, including empty and large ones")


def _example(lengths: Lengths, rank: int = 0, result: Any = NO_RESULT) -> Example:
    inputs, small = _inputs(lengths), max(lengths) < LARGE
    given = listed([f"`{literal(x)}`" if small else f"{len(x):,} numbers" for x in inputs])
    call = f"`ring_allgather` on {plural(len(lengths), 'rank')}, whose `x` are {given}"
    expected = np.concatenate(inputs) if small or result is not NO_RESULT else Words("all of them, in rank order")
    return Example(call, expected, Words(result) if isinstance(result, str) else result, f"result on rank {rank}")


def _first_mistake(results: list[Any], received: list[list[int | None]], lengths: Lengths) -> str:
    """Describe the first wrong result by the messages that led to it, or return "" if there is none."""
    p = len(lengths)
    rank = next((rank for rank, result in enumerate(results) if result is not None), None)
    if rank is None:
        return ""
    result, came = results[rank], received[rank]
    if isinstance(result, str):
        point_to(rank=rank)
        join = "\nJoin the parts with `np.concatenate`." * (result in ("a list", "a tuple"))
        return f"rank {rank} returns {result}, but the result has to be one array with {sum(lengths)} elements{join}"
    has = (
        "the right numbers with some arrays cut apart"
        if result == [None, None]
        else "other numbers than the inputs"
        if result == [None]
        else f"the arrays of rank{'s' * (len(result) > 1)} {in_a_list(result, 2 * p)}"
        if result
        else "an empty array"
    )
    returns = f"rank {rank} returns {has}"
    traceable = 0 not in lengths and None not in came
    for round, whose in enumerate(came if traceable else ()):
        if whose in (rank, *came[:round]) and round < p - 1:
            sender = (rank - 1) % p
            point_to(rank=sender, event=("recv", round))
            again = "its own array" if whose == sender else f"rank {whose}'s array"
            return (
                f"in round {round} rank {sender} sends {again} again, instead"
                f" of one that it has received since, so {returns}"
            )
    in_rounds = all(len(one) == len(came) for one in received)  # a relay may need fewer messages on some ranks
    if len(came) != p - 1 and ((traceable and in_rounds) or not came):
        point_to(rank=rank, locate=functools.partial(step_locators.at_loop_of, "recv"))
        return f"rank {rank} receives {plural(len(came), 'array')} but needs {p - 1}, and returns {has}"
    if traceable and len(came) == p - 1:
        shuffled = None not in result and sorted(result) == list(range(p))
        point_to(rank=rank, locate=functools.partial(step_locators.at_store, came))
        wanted = "which is not rank order" if shuffled else "instead of every array once"
        return f"rank {rank} receives the arrays of ranks {listed(came)}, as it should, but returns {has}, {wanted}"
    for round, (receiver, messages) in itertools.product(range(p - 1), enumerate(received if in_rounds else ())):
        owner, sender = (receiver - round - 1) % p, (receiver - 1) % p
        if round < len(messages) and (whose := messages[round]) not in (None, owner) and lengths[whose]:
            point_to(rank=sender, event=("recv", round))
            due = f"rank {owner}'s{' empty one' * (not lengths[owner])}"
            return f"in round {round} rank {sender} sends rank {whose}'s array, not {due}, and {returns}"
    point_to(rank=rank)
    return returns


def _inputs(lengths: Lengths) -> list[Any]:
    """Numbers that show their rank: 10.1, 10.2 on rank 1. Long arrays get random digits, so that all bits matter."""
    if given := _SIGNED.get(tuple(lengths)):
        return [np.array(x, float) for x in given]
    rng = np.random.default_rng(lengths)
    tails = [np.arange(1, n + 1) / 10 if n < 10 else rng.random(n) for n in lengths]
    return [10.0 * rank + tail for rank, tail in enumerate(tails)]


def _owners(result: Any, inputs: list[Any]) -> Any:
    """None for the right result. Otherwise the ranks whose arrays it consists of, or what it is instead.

    [None] stands for other numbers, and [None, None] for the right ones with an array cut apart.
    """
    if not isinstance(result, np.ndarray) or result.ndim != 1:
        return (
            "None"
            if result is None
            else f"shape {result.shape}"
            if isinstance(result, np.ndarray)
            else f"a {type(result).__name__}"
        )
    if is_copy(result, np.concatenate(inputs)):
        return None
    same_numbers = result.dtype.kind == "f" and is_copy(np.sort(result), np.sort(np.concatenate(inputs)))
    owners: list[int] = []
    while len(result) and len(owners) < 4 * len(inputs):
        whose = next((r for r, x in enumerate(inputs) if len(x) and is_copy(result[: len(x)], x)), None)
        if whose is None:
            return [None] * (1 + same_numbers)
        owners.append(whose)
        result = result[len(inputs[whose]) :]
    return owners


def _run_ring(watch: Callable[[int], None], function: Callable[..., object], lengths: Lengths) -> dict[str, Any]:
    """On a worker: run every participant in a thread, and describe what each received, returned or raised."""
    p, inputs = len(lengths), _inputs(lengths)
    readers, writers = zip(*[multiprocess.Pipe(duplex=False) for _ in range(p)])
    results: list[Any] = [None] * p
    received: list[list[int | None]] = [[] for _ in range(p)]
    incorrect: list[tuple[int, Any]] = []
    errors: list[tuple[int, str, str, int, str]] = []  # rank, type, message, line and file
    has_ended = [threading.Event() for _ in range(p)]

    def participate(rank: int) -> None:
        this_thread.rank, left = rank, readers[rank - 1]
        for method in ("recv", "recv_bytes"):
            setattr(left, method, noting(getattr(left, method), inputs, (rank - 1) % p, received[rank]))
        try:
            result: Any = function(inputs[rank].copy(), rank, p, writers[rank], left)
            results[rank] = owners = _owners(result, inputs)
            if owners is not None:
                numbers = isinstance(owners, list) and result.dtype.kind in "iuf"
                incorrect.append((rank, result if numbers else shown(snapshot(result))))
        except recorder.Stopped:
            return
        except BaseException as error:
            told = describe_exception(error)
            text = "; ".join(told["instead"]) or told["text"]
            errors.append((rank, told["type"], text, told["line"], told["file"]))
        has_ended[rank].set()
        await_senders(rank, receiver_ended := has_ended[(rank + 1) % p])
        if not receiver_ended.is_set():
            writers[rank].close()  # a neighbour that is still waiting gets EOFError rather than a timeout

    def on_thread_error(ended: Any) -> None:
        told = describe_exception(ended.exc_value)
        in_threads.append(f"{told['type']}: {told['text']}")

    in_threads: list[str] = []
    threading.excepthook, hook = on_thread_error, threading.excepthook
    threads = [threading.Thread(target=participate, args=(rank,), daemon=True) for rank in range(p)]
    rank_of_thread.update(zip(threads, range(p)))
    stuck = recorder.Recorder.active is not None and recorder.Recorder.active.endless
    with inheriting_ranks():
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join(QUIET / p if stuck else None)
    threading.excepthook = hook
    first = min(errors, key=lambda error: (error[1] == "EOFError", len(received[error[0]]), error[0]), default=None)
    return {
        "results": results,
        "wrong": incorrect,
        "received": received,
        "raised": first,
        "in a thread": min(in_threads, default=""),
    }
