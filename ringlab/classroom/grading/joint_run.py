"""A second opinion on a teacher's tests: run them beside the answer, as a notebook does, on a locked rank.

The student's code could tamper with such a run, so it never earns or costs points. If it disagrees with the isolated
run, the test depends on something that `scope.py` does not carry, and the grade is left for review. It includes the
master's other statements, since the isolated run has only those whose effect shows in their text.
"""

import ast
import contextlib
import dataclasses
import io
import os
import random
import sys
from types import ModuleType
from typing import Any, cast

import numpy as np

from ...programs.launch import launch
from ...verdicts import BadInput, NoResource, RinglabError, StartupFailed
from ...verdicts._reasons import NESTED_RANKS
from ..lessons import exercise_finder
from ..lessons.exercise_finder import Exercise
from ..parsing import statements
from . import checks, lockdown, master_dependencies, scope
from .answer import Parcel, Version
from .checks import Result

START_RANKS = frozenset({"ringlab.run", "ringlab.launch", "ringlab.World"})


def evaluate(exercise: Exercise, version: Version, seed: int) -> Result:
    """Like `checks.evaluate`, but for a teacher's exercise the answer shares the notebook's state with the tests."""
    if exercise.with_setup is None:
        return checks.evaluate(exercise, version, seed)
    program, names, whole, drawn = exercise.with_setup(*version.first.refers_to(exercise.answers))
    exercise = Exercise(exercise.name, exercise.lesson, exercise.answers, program)
    shared = scope.Scope(names)
    random.seed()  # or an answer could carry the arguments of a hidden test into the next exercise's feedback
    np.random.seed()  # noqa: NPY002
    start = scope.random_state()
    result = checks.evaluate(exercise, version, seed, shared)
    if result.not_carried:
        return Result(0.0, "LOOK", f"the test needs what isolation does not carry: {result.text}")
    if result.verdict not in ("PASSED", "WRONG", "EXCEPTION"):
        return result
    if drawn and result.verdict != "PASSED":
        return Result(0.0, "LOOK", f"it depends on {min(drawn)}, which the tests draw at random again: {result.text}")
    known = statements.aliases(exercise.steps)
    if any(_starts_ranks(step, known) for step in exercise.steps):  # which a locked rank cannot do
        failed = next(
            (one.fingerprint for one in exercise.steps if one.fingerprint in exercise.tests - result.passed), ""
        )
        program = whole = _without_ranks(exercise)
        exercise = dataclasses.replace(exercise, program=program)
        if failed not in exercise.tests:
            return result
    share = _joint_share(exercise, whole, version, start)
    if share is None and whole != program:  # one of the other statements takes too long
        share = _joint_share(exercise, program, version, start)
    if share == result.share or (share is None and result.verdict == "PASSED"):
        return result
    if share is None:
        return Result(0.0, "LOOK", f"it fails in isolation, and the test needs what isolation forbids: {result.text}")
    earned = f"it earns {share:.0%} beside the tests but {result.share:.0%} in isolation"
    return Result(0.0, "LOOK", f"{earned}, so they depend on shared state: {result.text}")


def _starts_ranks(step: statements.Statement, known: statements.Aliases) -> bool:
    return any(
        exercise_finder.checker(node, known).startswith("ringlab.") or statements.resolve(node, known) & START_RANKS
        for node in ast.walk(step.node)
    )


def _without_ranks(exercise: Exercise) -> str:
    """The program without the statements that start ranks or use their results."""
    known, results, kept = statements.aliases(exercise.steps), set[str](), []
    for step in exercise.steps:
        if step.uses & results or _starts_ranks(step, known):
            results |= step.binds | (step.modifies - known.keys())
        else:
            kept.append(ast.unparse(step.node))
    return "\n".join(kept)


def _joint_share(exercise: Exercise, whole: str, version: Version, start: list[Any]) -> float | None:
    """The credit that the joint run gives, or None if it cannot be done."""
    args = (
        dataclasses.replace(exercise),
        whole,
        version.first.parcel,
        start,
        master_dependencies.read_so_far(),
        os.getcwd(),
    )
    try:
        (share,) = launch(_run, 1, args=args, timeout=2 * checks.TIMEOUT, progress=False)
    except (NoResource, StartupFailed):
        raise
    except RinglabError:
        return None
    return share if isinstance(share, float) else None


class _Unavailable(BaseException):
    """A statement needs what a locked rank lacks."""


class _Notebook:
    """Stands for the module `__main__`, so that ``mock.patch("__main__.name")`` finds the notebook's variables."""

    __spec__ = None

    def __init__(self, namespace: dict[str, Any]) -> None:
        self.__dict__ = namespace


class _JointRun(checks.Run):
    """Runs the program `whole`. As in a notebook, an error outside the exercise's own statements stops no test."""

    def __init__(self, exercise: Exercise, whole: str) -> None:
        super().__init__(dataclasses.replace(exercise, program=whole), 0, None, passes=(_Unavailable,))
        self._own = {step.fingerprint for step in exercise.steps}

    def execute(self, step: statements.Statement, namespace: dict[str, Any]) -> None:
        if step.fingerprint not in self._own:
            last = self._last  # which another exercise's checker would replace
            with contextlib.suppress(BaseException):
                super().execute(step, namespace)
            self._last = last
            return
        try:
            super().execute(step, namespace)
        except (OSError, ImportError):
            raise _Unavailable from None
        except BadInput as error:
            raise _Unavailable if error.reason == NESTED_RANKS else error from None


def _run(
    comm: object, exercise: Exercise, whole: str, parcel: Parcel, start: list[Any], files: list[str], folder: str
) -> float | None:
    """On the rank: the credit, or None if the tests cannot run here."""
    os.chdir(folder)
    sys.path += [os.path.dirname(file) for file in files if file.endswith(".py")] + [folder]
    lockdown.allow_reading(files)
    functions = parcel.functions
    scope.set_random_state(start)
    run, namespace, main = _JointRun(exercise, whole), scope.globals_of(functions[0]), sys.modules["__main__"]
    sys.modules["__main__"] = cast(ModuleType, _Notebook(namespace))
    try:
        with contextlib.redirect_stdout(io.StringIO()), contextlib.redirect_stderr(io.StringIO()):
            answers = dict(zip(exercise.answers, functions, strict=True))
            return float(run.result(answers, namespace).share)
    except _Unavailable:
        return None
    except checks.CheckFailed:  # the same statements ran in isolation, so the answer caused this
        return 0.0
    finally:
        sys.modules["__main__"] = main
