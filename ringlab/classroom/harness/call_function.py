"""Asking a learner's function many questions, on a rank: in the kernel it could hang or end the notebook."""

import contextlib
import math
import traceback
from decimal import Decimal
from fractions import Fraction
from typing import NamedTuple

import numpy as np

from ...programs.launch import launch
from ...ranks.worker.failures import describe_exception
from ...ranks.worker.pristine import guarded
from ...ranks.worker.traces_left import is_learners
from ...trace.source import home_of
from ...utils.source_locations import Line, describe
from ...verdicts import RinglabError
from ..feedback.recorder import Stopped
from .attempt_reports import Attempt, point_to, register
from .failure import Diagnosis
from .heartbeat import heartbeat
from .list_answers import _as_list
from .outcome import Outcome, wrong
from .run_program import failure, takes

LARGEST = 10**300  # of whole numbers: beyond, a float is none
EXACT = 2**53  # below, a float holds every whole number
LONGEST = 1000  # characters of a text: no exercise asks for one


class Raised(NamedTuple):
    """The answer of a function that raised: what, and where ('line 3', or 'line 3 of util.py' in a helper)."""

    text: str
    where: str
    exception: tuple[str, str] = ("", "")
    place: tuple[int, str] = (0, "")  # the line and its file
    reason: str | None = None  # as `RinglabError.reason`

    def outcome(self, label: str) -> Outcome:
        """The Outcome of the call that `label` describes."""
        told = f"raised {self.text}, at {self.where}"
        problem = Diagnosis(f"{label} {told}", f"it {told}")
        return wrong(problem, verdict="EXCEPTION", line=Line(*self.place), exception=self.exception)


def ask(function, questions, timeout=10.0):
    """The answers of `function(*question)` to all questions, in order, or an Outcome that says why there are none.

    Every call gets its own copy of the lists, dicts and arrays in its question.
    An answer is a plain number, text, bool, None, or a tuple or list of these; Raised where it raised (then the last
    answer). What no exercise can reckon with is text: "nan", "inf", and in brackets a number that is too large, or the
    type of anything else.
    """
    refused = takes(function, *map(str, questions[0]))
    if refused is not None:
        return refused
    register(Attempt(_call, [(function, question) for question in questions], 1, timeout))
    try:
        (told,) = launch(_tell, ranks=1, args=(function, questions), timeout=timeout, progress=False)
    except RinglabError as error:
        return failure(error)
    point_to(confirm=lambda case, again: {} if isinstance(told[case], dict) or again.value == told[case] else None)
    if isinstance(told[-1], dict):
        point_to(case=len(told) - 1)
    return [Raised(*answer["raised"]) if isinstance(answer, dict) else answer for answer in told]


def _call(watch, function, question):
    """On a worker: repeat one question."""
    watch(0)
    with contextlib.suppress(Exception, SystemExit, Stopped):  # the record has it
        return _told(guarded(function)(*_own_copy(question)))


def _tell(comm, function, questions):
    """On the rank: the answers as plain data."""
    answers = []
    for question in questions:
        heartbeat()
        try:
            answers.append(_told(function(*_own_copy(question))))
        except Exception as error:
            told = describe_exception(error)
            text = "; ".join(told["instead"]) or error
            kind, line = type(error).__name__, _own_line(error, function)
            where = describe(line if line.file else int(line))
            exception, place = (kind, str(text)[:LONGEST]), (int(line), line.file)
            answers.append({"raised": (f"{kind}: {text}"[:LONGEST], where, exception, place, told["reason"])})
            break
    return answers


def _own_copy(value):
    """Copy arguments, so that an answer may change them. Unlike after `deepcopy`, no two parts are the same object."""
    kind = type(value)
    if kind in (list, tuple):
        return kind([item if type(item) in (int, float) else _own_copy(item) for item in value])
    if kind is dict:
        return {key: _own_copy(item) for key, item in value.items()}
    if kind is np.ndarray:
        return value.copy(order="K")
    return value.copy() if kind is set else value


def _own_line(error, function):
    """The last line of the learner's own code that led to an error, and not one of a library; line 0 without any."""
    steps = [(frame.f_code, line) for frame, line in traceback.walk_tb(error.__traceback__)]
    own = [Line(line, code.co_filename, code.co_name) for code, line in steps if is_learners(code.co_filename)]
    if not own:
        return Line(0)
    return Line(own[-1]) if own[-1].file == (home_of(function) or own[0].file) else own[-1]


def _told(answer):
    try:
        return _plain(answer)
    except RecursionError:
        return f"<{type(answer).__name__} in itself, or nested too deeply>"


def _number(answer):
    if isinstance(answer, (int, Fraction)) and not -LARGEST <= answer <= LARGEST:
        return "<a number of more than 300 digits>"
    if isinstance(answer, int):
        return answer
    if isinstance(answer, Fraction) and answer.denominator == 1:
        return answer.numerator
    if float(answer).is_integer() and abs(answer) < EXACT:
        return int(answer)  # a rank or a count, as numpy's arrays hold them where nobody asks for integers
    return float(answer) if math.isfinite(answer) else str(float(answer))


def _plain(answer):
    if isinstance(answer, np.generic) or (isinstance(answer, np.ndarray) and answer.ndim == 0):
        answer = answer.item()
    if answer is NotImplemented or answer is None:
        return None
    if isinstance(answer, str):
        return answer[:LONGEST]
    if isinstance(answer, bool):
        return answer
    if isinstance(answer, (int, float, Fraction, Decimal, np.floating)):
        return _number(answer)
    if isinstance(answer, (list, tuple, set, frozenset)):
        return [_plain(_as_list(part)) for part in answer]
    return f"<{type(answer).__name__}>"
