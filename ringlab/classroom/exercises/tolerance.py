"""`wrong_elements(total, terms)`: a tolerance test for a sum whose order of additions is unknown."""

from collections.abc import Sequence
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from ..feedback.example import Example, literal
from ..harness.attempt_reports import point_to
from ..harness.case_checks import Answer, Case, check_cases, returned, returned_but
from ..harness.case_lists import split
from ..harness.list_answers import listed
from ..harness.outcome import Outcome, judged

FORMAT = "The unit roundoff u depends on the dtype."


class _Element(NamedTuple):
    terms: NDArray[np.float64]
    total: float
    wrong: bool
    description: str


def fresh(rng: np.random.Generator) -> dict[str, list[Case]]:
    """Draw cases that can flag a graded answer, by milestone: a dtype, a number of ranks and a seed."""
    return {
        dtype: [(dtype, int(rng.integers(3, most)), int(rng.integers(2**30))) for _ in range(3)]
        for dtype, most in (("float32", 200), ("float16", 17))
    }


QUESTIONS: list[Case] = [  # dtype, ranks and seed; a fourth item selects one element to go with the exact sum
    *(
        (dtype, p, 0, other)
        for p in (4, 12)
        for dtype in ("float16", "float32")
        for other in (6, 1, 2, 3, 4, 5, *range(7, 17))
    ),
    *((dtype, 2, 0, other) for dtype in ("float16", "float32") for other in (6, 2, 7)),
    *(("float32", 3, 3), ("float32", 16, 0), ("float16", 16, 1), ("float32", 100, 2)),
]
MILESTONES = split(QUESTIONS, "float32", lambda dtype, *_: dtype == "float32", "float16")


@judged
def check(wrong_elements: Answer, questions: Sequence[Case] = QUESTIONS) -> Outcome:
    """Check that `wrong_elements` accepts worst-case rounding and rejects faults, in each of `questions`."""

    def call(*case: Any) -> Any:
        return listed(wrong_elements)(*_arguments(*case))

    signature = "wrong_elements(total, terms)"
    success = "accepts the worst rounding errors, and finds faults at every scale"
    labels = [f"wrong_elements for {p} ranks in {dtype}" for dtype, p, *_ in questions]
    return check_cases(signature, wrong_elements, questions, _diagnose, success, call, example=_example, labels=labels)


def _arguments(dtype: str, *case: Any) -> tuple[NDArray[Any], NDArray[Any]]:
    terms, total, *_ = zip(*_elements(dtype, *case))
    return np.array(total, dtype), np.array(terms, dtype).T.copy()


def _example(result: Any, dtype: str, *case: Any) -> Example:
    total, terms = _arguments(dtype, *case)
    elements = _elements(dtype, *case)
    shown = range(2) if len(total) == 2 else (_misjudged(result, elements) or [0])[:1]
    columns = (f"`total[{i}]` is `{literal(total[i], 9)}` for the terms `{literal(terms[:, i], 9)}`" for i in shown)
    call = f"`wrong_elements(total, terms)` in {dtype}, with `terms` of shape {terms.shape}. {', and '.join(columns)}"
    return Example(call, [i for i, one in enumerate(elements) if one.wrong], result)


def _elements(dtype: str, p: int, seed: int, other: int = 0) -> list[_Element]:
    """Correct and faulty sums of p terms, in random order, or only the first and `other`. Each exposes one weakness."""
    rng, u = np.random.default_rng(seed), float(np.finfo(dtype).eps) / 2
    plain = np.arange(p, 0.0, -1) if other else rng.integers(16, 32, p) / 16  # these add exactly in any order
    small, ties, cancelling = plain / 1024, np.array([1, u, *[u] * (p - 3), 0])[:p], np.zeros(p)
    cancelling[:3] = (1024, 1024 * u, -1024)[:p]
    similar = np.r_[1, 1 + u * 2.0 ** np.floor(np.log2(np.arange(2, p + 1)))]  # each partial sum is rounded down
    minute = -plain * (2.0**-40 if dtype == "float32" else 2.0**-6)
    late = np.zeros(p)  # the large terms are on the last ranks, so rank 0's magnitude says nothing about them
    late[[0, -2, -1]] = 1024 * u, 1024, -1024
    deep = "is a correct sum: added in rank order, each small term is rounded away."
    cancels = "is a correct sum of large terms that cancel, and a small one that is rounded away."
    tiny = "has small terms, and over 4 times their worst rounding error."
    dominated = "has only one large term, and over 4 times the worst rounding error."
    elements = [
        _Element(plain, plain.sum(), False, "is the exact sum."),
        _Element(np.zeros(p), 0, False, "is a sum of zeros, and exact."),
        _Element(ties, 1, False, deep),
        _Element(cancelling, 0, False, cancels),
        _Element(-cancelling, 0, False, cancels),
        _Element(late, 0, False, cancels),
        _Element(plain, plain[1:].sum(), True, "lacks one rank's term."),
        _Element(small, small.sum() * (1 + 5.5 * (p - 1) * u), True, tiny),
        _Element(plain, np.nan, True, "is NaN, which is neither greater nor less than any bound."),
        _Element(similar, p, False, "is a correct sum: added in rank order, every partial sum is rounded down."),
        _Element(-similar, -p, False, "is a correct sum: added in rank order, every partial sum is rounded up."),
        _Element(plain, np.inf, True, "is infinite, although the sum cannot overflow."),
        _Element(minute, minute.sum() * (1 + 5.5 * (p - 1) * u), True, tiny),
        _Element(np.zeros(p), 2.0**-14, True, "is not zero, although all its terms are."),
        _Element(np.r_[1, [u] * (p - 1)], 1 + (p - 1) * u, False, "is the exact sum, rounded once."),
        _Element(plain, -plain.sum(), True, "has the wrong sign."),
        _Element(ties, ties.sum() * (1 + 5.5 * (p - 1) * u), True, dominated),
    ]
    return [elements[index] for index in ((0, other) if other else rng.permutation(len(elements)))]


def _misjudged(result: Any, elements: list[_Element]) -> list[int] | None:
    if not (isinstance(result, list) and all(type(i) is int and 0 <= i < len(elements) for i in result)):
        return None
    return [i for i, one in enumerate(elements) if (i in result) != one.wrong]


def _diagnose(result: Any, *case: Any) -> str | None:
    misjudged = _misjudged(result, elements := _elements(*case))
    if misjudged is None:
        return returned_but(result, "the result is not a list of indices into `total`")
    if not misjudged:
        return None
    if len(misjudged) == len(elements):
        return returned(result, "That lists the correct elements, not the wrong ones.")
    bound = "An element's error can be up to the greatest depth, times u, times the sum of its terms' magnitudes."
    point_to(fix=f"{bound} {FORMAT}")
    return returned(result, f"Element {misjudged[0]} {elements[misjudged[0]].description}")
