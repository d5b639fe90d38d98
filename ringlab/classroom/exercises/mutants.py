"""`looks_correct(allreduce)`: a test that accepts correct all-reduces and rejects subtly broken ones."""

import functools
import random
from collections.abc import Callable, Sequence
from typing import Any

import numpy as np

from ..feedback.example import Example, literal
from ..harness.attempt_reports import point_to
from ..harness.case_checks import Answer, results_of
from ..harness.outcome import Outcome, judged, wrong

Rows = Any  # an array with one row per rank


def _in_pairs(x: Rows) -> Any:
    return x[0] if len(x) == 1 else _in_pairs(x[: len(x) // 2]) + _in_pairs(x[len(x) // 2 :])


def _as_a_ring(x: Rows) -> Any:
    chunks = np.array_split(x, len(x), axis=1)
    return np.concatenate([sum(np.roll(chunk, -start, axis=0)) for start, chunk in enumerate(chunks)])


def _without_remainder(x: Rows, previous: Rows) -> Any:
    return np.where(np.arange(x.shape[1]) < x.shape[1] // len(x) * len(x), x.sum(axis=0), x)


def _undelivered(x: Rows, previous: Rows, ranks: slice = slice(-1, None)) -> Any:
    outputs = np.tile(x.sum(axis=0), (len(x), 1))
    outputs[ranks] = x[ranks]
    return outputs


def _with_stale_buffer(x: Rows, previous: Rows) -> Any:
    return x.sum(axis=0) + (previous[-1] if np.shape(previous) == x.shape else 0)


# Each maps the inputs of this call and of the previous one to the outputs: one row per rank, or one row for all.
CORRECT: dict[str, Callable[[Rows, Rows], Any]] = {
    "adds in the order of the ranks": lambda x, _: sum(x),
    "adds in the order of a ring": lambda x, _: _as_a_ring(x),
    "adds in pairs": lambda x, _: _in_pairs(x),
}
BROKEN: dict[str, Callable[[Rows, Rows], Any]] = {
    "never communicates": lambda x, _: len(x) * x,
    "returns the elements in reverse order": lambda x, _: x.sum(axis=0)[::-1],
    "splits the array into equal chunks and forgets the rest": _without_remainder,
    "pairs up the ranks repeatedly and forgets those left over": lambda x, _: sum(x[: 2 ** (len(x).bit_length() - 1)]),
    "does not deliver the result to every rank": _undelivered,
    "means to skip zeros, but skips everything that is not positive": lambda x, _: np.maximum(x, 0).sum(axis=0),
    "gives up if a chunk is empty": lambda x, _: x if x.shape[1] < len(x) else x.sum(axis=0),
    "sends float32": lambda x, _: x.astype(np.float32).sum(axis=0, dtype=float),
    "reuses its buffer when the shape is unchanged, without clearing it": _with_stale_buffer,
}


@judged
def check(looks_correct: Answer) -> Outcome:
    """Give the test correct and broken all-reduces, and say which of them it misjudges."""
    names = [*CORRECT, *BROKEN]
    labels = [f"on an all-reduce that {name}, looks_correct" for name in names]
    call = functools.partial(_verdict, looks_correct)
    cases = [(name,) for name in names]
    verdicts = dict(zip(names, results_of("looks_correct(allreduce)", looks_correct, cases, call, labels, _example)))
    if misjudged := [name for name in names if (verdicts[name] is True) != (name in CORRECT)]:
        name = misjudged[0]
        point_to(case=names.index(name), example=_example(verdicts[name], name))
        if name in CORRECT:
            hint = "\nIt accepts another order of addition, whose sums can differ in the last bits."
            text = f"your test does not return True for a correct all-reduce that {name}"
            return wrong(text + hint * any(verdicts[other] is True for other in CORRECT))
        text = f"your test catches {len(BROKEN) - len(misjudged)} of {len(BROKEN)} broken all-reduces"
        return wrong(f"{text}\nIt accepts one that {name}.")
    return Outcome(True, f"passed: it accepts {len(CORRECT)} correct all-reduces and rejects {len(BROKEN)} broken ones")


def _example(verdict: Any, name: str) -> Example:
    """Describe an all-reduce, with the first of a few calls that it gets wrong on rank 0."""
    call = f"`looks_correct(allreduce)`, where `allreduce` {name}."
    plain, wide = np.array([[1.0, -2], [10, 20], [100, 200]]), np.array([[2.0**24 + 1], [10]])
    for x, previous in ((plain, None), (wide, None), (plain, plain)):
        output = np.broadcast_to((CORRECT | BROKEN)[name](x, previous), x.shape)[0]
        if (output != x.sum(axis=0)).any():
            call += f" On the inputs `{literal(x)}`, {'it' if previous is None else 'a second call'} gives rank 0"
            return Example(f"{call} `{literal(output)}` instead of `{literal(x.sum(axis=0))}`.", False, verdict)
    return Example(call, name in CORRECT, verdict)


def _verdict(looks_correct: Answer, name: str) -> bool | None:
    """Return whether the test accepts an all-reduce. One that leaves out a rank must be caught whichever it is."""
    function = (CORRECT | BROKEN)[name]
    if function is not _undelivered:
        return _accepts(looks_correct, function)
    left_out = slice(-1, None), slice(1), slice(1, -1)
    return any(_accepts(looks_correct, functools.partial(_undelivered, ranks=ranks)) for ranks in left_out)


def _accepts(looks_correct: Answer, function: Callable[[Rows, Rows], Any]) -> bool | None:
    previous = None

    def allreduce(inputs: Sequence[Any]) -> list[Any]:
        nonlocal previous
        x = np.array(list(inputs), float)
        if x.ndim != 2:
            raise ValueError("allreduce takes a list of one-dimensional arrays, one per rank")
        outputs, previous = function(x, previous), x
        return list(np.broadcast_to(outputs, x.shape).copy())

    random.seed(0)  # a test that draws from a global generator gets the same verdict every time
    np.random.seed(0)  # noqa: NPY002
    try:
        verdict = looks_correct(allreduce)
    except AssertionError:
        return False
    return None if verdict is None else bool(verdict)
