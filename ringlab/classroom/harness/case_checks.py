"""Check a learner's function case by case, and report the first case that fails."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

import numpy as np

from ..feedback.example import NO_RESULT, Example, call_of, literal
from .attempt_reports import point_to
from .call_function import Raised, ask
from .failure import WRONG_RESULT, Diagnosis
from .outcome import Failed, Outcome, not_written, wrong
from .tolerance import TOLERANCE

Case = tuple[Any, ...]
Answer = Callable[..., Any]
MAX_SHOWN = 200  # characters of a wrong result


def results_of(
    signature: str,
    answer: Answer,
    cases: Sequence[Case],
    call: Answer | None = None,
    labels: Sequence[str] = (),
    example: Callable[..., Example] | None = None,
) -> Iterator[Any]:
    """Run an answer on a rank and yield its result for each case, within a `judged` check.

    `signature` is shown if the answer is still a stub, and `call` is a wrapper to run in its place. A case that raised
    is reported when its turn comes, as the call or by its label, and with ``example(NO_RESULT, *case)``.

    Raises
    ------
    Failed
        If the answer is a stub, cannot be run, or raised.
    """
    yield from _in_turn(signature, answer, cases, ask(call or answer, cases), labels, example)


def _in_turn(
    signature: str,
    answer: Answer,
    cases: Sequence[Case],
    results: list[Any] | Outcome,
    labels: Sequence[str],
    example: Callable[..., Example] | None,
) -> Iterator[Any]:
    if isinstance(results, Outcome):  # only the repeat finds out which case it was
        point_to(confirm=lambda case, _: {"example": example and example(NO_RESULT, *cases[case])})
        raise Failed(results)
    if results[0] is None:
        point_to(case=0, example=example and example(None, *cases[0]))
        raise Failed(not_written(f"{signature} gives None", answer))
    for index, result in enumerate(results):
        point_to(case=index)
        if isinstance(result, Raised):
            point_to(example=example and example(NO_RESULT, *cases[index]))
            label = labels[index] if labels else _call_of(signature, cases[index])
            raise Failed(result.outcome(label))
        yield result
    point_to(case=None)  # whatever is found later is not about the last case


def _call_of(signature: str, case: Case) -> str:
    return f"{signature.partition('(')[0]}({', '.join(map(literal, case))})"


def _example_of(signature: str, expected: Answer, **options: Any) -> Callable[..., Example]:
    """Return ``example(result, *case)`` for a plain call. Parameters that a case has no value for are shown by name."""
    name, _, parameters = signature.removesuffix(")").partition("(")
    names = parameters.split(", ")

    def example(result: Any, *case: Any) -> Example:
        call = call_of(name, **dict(zip(names, case))).removesuffix(")`")
        rest = "".join(f", {one}={one}" for one in names[len(case) :])
        return Example(f"{call}{rest})`", expected(*case), result, **options)

    return example


def _is_close(result: Any, value: Any, rtol: float = TOLERANCE, atol: float = 0.0) -> bool:
    """Compare numbers or nested lists of numbers. Anything else is unequal."""
    if isinstance(value, (list, tuple, np.ndarray)):
        same_length = isinstance(result, list) and len(result) == len(value)
        return same_length and all(_is_close(*pair, rtol, atol) for pair in zip(result, value))
    return type(result) in (int, float) and bool(abs(result - value) <= atol + rtol * abs(value))


def _known_mistake(
    mistakes: Callable[..., Mapping[str, Any]], cases: Sequence[Case], results: Sequence[Any], same: Answer = _is_close
) -> str:
    """Return the sentence of a wrong formula that gives the result of every case, as a new line, or else ""."""
    candidates = list(mistakes(*cases[0]))
    for case, result in zip(cases, results):
        values = mistakes(*case) if candidates else {}
        candidates = [text for text in candidates if text not in values or same(result, values[text])]
    return f"\n{candidates[0]}" if candidates else ""


def check_cases(
    signature: str,
    answer: Answer,
    cases: Sequence[Case],
    diagnose: Callable[..., str | None],
    success: str,
    call: Answer | None = None,
    *,
    expected: Answer | None = None,
    example: Callable[..., Example] | None = None,
    mistakes: Callable[..., Mapping[str, Any]] | None = None,
    same: Answer = _is_close,
    labels: Sequence[str] = (),
    **facts: Any,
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
    expected, example
        ``expected(*case)`` is the correct result, for the report. If the call or the result needs another description,
        ``example(result, *case)`` gives the whole `Example`.
    mistakes, same
        ``mistakes(*case)`` maps sentences to the values of known wrong formulas. A sentence is added only if
        ``same(result, value)`` holds in every case for which it has a value.
    labels
        What to call each case, instead of the call with its arguments.
    **facts
        Passed to `point_to` when a result is wrong, such as a reminder as `fix`.
    """
    example = example or (expected and _example_of(signature, expected))
    results = ask(call or answer, cases)
    try:
        for index, result in enumerate(_in_turn(signature, answer, cases, results, labels, example)):
            if problem := diagnose(result, *cases[index]):
                point_to(**facts, **({"example": example(result, *cases[index])} if example else {}))
                label = labels[index] if labels else _call_of(signature, cases[index])
                known = _known_mistake(mistakes, [cases[index], *cases], [result, *results], same) if mistakes else ""
                text = f"{label} {problem}{known}"
                if example and isinstance(problem, Diagnosis):
                    text = Diagnosis(text, problem.brief + known)
                return wrong(text)
    except Failed as failed:
        return failed.outcome
    return Outcome(True, f"passed: {success}")


def returned(result: object, hint: str = "") -> Diagnosis:
    """Describe a wrong result, with any hint on the next line."""
    text = literal(result)
    return Diagnosis(
        f"returned {text[:MAX_SHOWN]}{'...' * (len(text) > MAX_SHOWN)}\n{hint}".rstrip(),
        f"{WRONG_RESULT}\n{hint}".rstrip(),
    )


def returned_but(result: object, objection: str) -> Diagnosis:
    """Describe a wrong result, with an objection that can also stand alone."""
    return Diagnosis(f"{returned(result)}, but {objection}", objection)


def is_vector(result: object, length: int) -> bool:
    """Return whether a result is a list of that many finite numbers. (`ask` turns NaN and infinity into text.)"""
    return isinstance(result, list) and len(result) == length and all(type(x) in (int, float) for x in result)
