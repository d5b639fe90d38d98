"""What a checker found wrong with a run on ranks, and the case that shows it."""

import sys
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

import numpy as np

from ..feedback.example import MAX_DEPTH, MAX_ITEMS, NO_RESULT, Example, literal
from .attempt_reports import point_to
from .failure import NOT_RIGHT
from .outcome import Outcome, wrong
from .tolerance import TOLERANCE, is_close


class Problem(NamedTuple):
    """A sentence, the compared values as in `Example`, and where to look as in `Attempt`."""

    text: str
    expected: Any
    actual: Any = NO_RESULT
    what: str = "result"
    rank: int = 0
    fix: str = ""
    tolerance: float = TOLERANCE
    event: tuple[str, int] | None = None
    argument: int = sys.maxsize  # which argument of the event's call is wrong, if any
    call: int | None = None

    def outcome(self, case: str, prefix: str = "", lead: str = NOT_RIGHT) -> Outcome:
        """Return the failed outcome, and give its report this description of the case."""
        example = Example(case, self.expected, self.actual, self.what, self.tolerance)
        event = self.event and (*self.event, self.argument)
        point_to(example=example, rank=self.rank, fix=self.fix, event=event, call=self.call)
        return wrong(prefix + self.text, lead)


def call_on_ranks(name: str, arguments: Sequence[Mapping[str, Any]]) -> str:
    """Describe a call with these arguments on each rank. Those that all ranks share are given once."""

    def shown(key: str, value: Any) -> str:
        is_large = isinstance(value, np.ndarray) and value.size > 2 * MAX_ITEMS
        return f"`{key}` of shape {value.shape}" if is_large else f"`{key}={literal(value)}`"

    ranks = [[shown(*item) for item in own.items()] for own in arguments]
    shared = [text for text in ranks[0] if all(text in own for own in ranks)]
    others = (", ".join(text for text in own if text not in shared) for own in ranks)
    head = f"`{name}` on {len(ranks)} ranks" + f" with {', '.join(shared)}" * bool(shared)
    return f"{head}." + "".join(f" Rank {rank} has {text}." for rank, text in enumerate(others) if text)


def as_data(value: Any, depth: int = MAX_DEPTH) -> Any:
    """Return the beginning of any value as numbers, text and lists, which can leave a rank."""
    if isinstance(value, (np.ndarray, np.generic)):
        value = value.tolist()
    if isinstance(value, (list, tuple)) and depth:
        items = [as_data(item, depth - 1) for item in value[:64]]
        return items if isinstance(value, list) else tuple(items)
    if value is None or isinstance(value, float) or (isinstance(value, int) and abs(value) < 2**63):
        return value
    return f"<{type(value).__name__}>"


def as_array(value: Any) -> Any:
    """Return a result as an array of floats if it can be one, and otherwise `as_data`."""
    if value is None or value is NotImplemented:
        return None
    try:
        return np.asarray(value, float)
    except (TypeError, ValueError, OverflowError):
        return as_data(value)


def has_shape(value: Any, shape: tuple[int, ...]) -> bool:
    return isinstance(value, np.ndarray) and value.shape == shape


def is_stub(function: Any) -> bool:
    """Return whether a function does no more than return an argument or an empty value."""
    code = getattr(function, "__code__", None)
    return code is None or len(code.co_code) <= len((lambda argument: argument).__code__.co_code)


class Mistakes:
    """The known wrong formulas that have given the student's result in every case so far."""

    def __init__(self) -> None:
        self.seen: list[tuple[Any, Any, tuple[Any, ...]]] = []

    def add(self, result: Any, formulas: Any, *case: Any) -> None:
        """Add a case, for which ``formulas(*case)`` maps sentences to values. Nothing is computed until one fails."""
        self.seen.append((result, formulas, case))

    def sentence(self, atol: float = 1e-9) -> str:
        """Return the sentence of the first such formula as a new line, or else ""."""
        matches = [
            [text for text, value in formulas(*case).items() if np.allclose(result, value, atol=atol)]
            for result, formulas, case in self.seen
        ]
        return next((f"\n{text}" for text in matches[-1] if all(text in other for other in matches)), "")


def compare_outputs(
    outputs: Sequence[Any], expected: Any, mistakes: Mistakes, fix: str, tolerance: float = TOLERANCE
) -> Problem | None:
    """Compare each rank's array with its part of `expected`. `mistakes` already has this case."""
    for rank, (got, right) in enumerate(zip(outputs, expected)):
        if not has_shape(got, right.shape):
            text = (
                f"the result of rank {rank} is not an array of shape {right.shape}, with one row for each of its tokens"
            )
            return Problem(text, right, got, f"result on rank {rank}", rank)
    for rank, (got, right) in enumerate(zip(outputs, expected)):
        if not is_close(got, right, tolerance):
            text = (
                f"the outputs are wrong{mistakes.sentence()}" if np.isfinite(got).all() else "an output is not finite"
            )
            return Problem(text, right, got, f"result on rank {rank}", rank, fix, tolerance)
    return None
