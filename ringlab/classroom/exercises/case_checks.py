"""Check a learner's function case by case, and report the first case that fails."""

from collections.abc import Callable, Sequence
from typing import Any

from .asking import Raised, ask
from .outcome import Outcome, not_written

Case = tuple[Any, ...]
Answer = Callable[..., Any]
MAX_SHOWN = 200  # characters of a wrong result


def check_cases(
    signature: str,
    answer: Answer,
    cases: Sequence[Case],
    diagnose: Callable[..., str | None],
    success: str,
    call: Answer | None = None,
) -> Outcome:
    """Run an answer on a rank and judge each result.

    Parameters
    ----------
    signature
        The function as the lesson's stub declares it, such as ``"f(x, y)"``.
    answer
        The learner's function.
    cases
        The arguments of each call.
    diagnose
        ``diagnose(result, *case)`` returns what is wrong with a result, or None if it is correct.
    success
        The message when all cases pass.
    call
        A wrapper to run in place of `answer`, for converting arguments or results.
    """
    results = ask(call or answer, cases)
    if isinstance(results, Outcome):
        return results
    if results[0] is None:
        stub: Outcome = not_written(f"{signature} gives None", answer)
        return stub
    for case, result in zip(cases, results):
        problem = f"raised {result.text}, at line {result.line}" if isinstance(result, Raised) else None
        if problem := problem or diagnose(result, *case):
            return Outcome(False, f"not right yet: {signature.partition('(')[0]}{case} {problem}")
    return Outcome(True, f"passed: {success}")


def returned(result: object, hint: str) -> str:
    """Describe a wrong result, with a hint on the next line."""
    text = str(result)
    return f"returned {text[:MAX_SHOWN]}{'...' * (len(text) > MAX_SHOWN)}\n{hint}"


def is_vector(result: object, length: int) -> bool:
    """Return whether a result is a list of that many finite numbers. (`ask` turns NaN and infinity into text.)"""
    return isinstance(result, list) and len(result) == length and all(type(x) in (int, float) for x in result)
