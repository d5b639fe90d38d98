"""Exercises whose check this version of ringlab lacks, because it was retired or belongs to a newer release."""

import ast
import functools
import re
from collections.abc import Iterator

from .. import exercises
from ..checker.checking import CARDS, WHATS
from ..lessons import exercise_finder
from ..lessons.exercise_finder import Exercise, Lesson
from ..parsing import statements
from ..parsing.submission import Notebook


def name_of(checker: str) -> str:
    """Return the name of the exercise that a checker belongs to if it is unknown here, and otherwise ""."""
    if checker.startswith(exercise_finder.EXERCISES):
        name = checker.split(".")[2]
        return "" if name in dir(exercises) else name
    _, _, what = checker.partition(f"{exercise_finder.ALLREDUCE_CHECK}:")
    return "" if what in (*WHATS, *CARDS) else what


def is_unknown(exercise: Exercise) -> bool:
    """Whether an exercise needs a check that is unknown here."""
    return any(map(name_of, exercise.checkers))


def exercises_in(notebook: Notebook, edition: Lesson) -> Iterator[Exercise]:
    """Yield an exercise for each call of an unknown check in a notebook. Its answers are the call's arguments.

    A retired exercise counts only in the editions that had it, and not where it was pasted in.
    """
    every = notebook.parsed[0]
    known = statements.aliases(every)
    for statement in every:
        for node in statements.executed_nodes(statement.node):
            name = name_of(exercise_finder.checker(node, known))
            if not name or not isinstance(node, ast.Call):
                continue
            if name in _retired() and all(one.name != name for one in edition.exercises):
                continue
            answers = tuple(part.id for part in ast.walk(node) if isinstance(part, ast.Name) and part.id not in known)
            optional = "optional" in notebook.cells[statement.cell - 1].tags
            yield Exercise(name, edition.name, answers, ast.unparse(node), optional)


@functools.cache
def _retired() -> frozenset[str]:
    return frozenset(one.name for lesson in exercise_finder.released() for one in lesson.exercises).difference(
        dir(exercises)
    )


def is_answered(exercise: Exercise, notebook: Notebook, edition: Lesson) -> bool:
    """Whether a notebook has more than the lesson's stub for an exercise, even in a cell that does not parse."""
    every, broken = notebook.parsed
    for statement in every:
        if statement.binds.isdisjoint(exercise.answers):
            continue
        if statement.fingerprint not in edition.fingerprints and not exercise_finder.is_stub(statement.node):
            return True
    defined = {name for cell in broken for name in re.findall(r"\bdef +(\w+)", notebook.cells[cell - 1].source)}
    return not defined.isdisjoint(exercise.answers)
