"""What a submitted notebook has in common with a master."""

import ast
import functools
import re
from collections.abc import Sequence

from ..lessons import exercise_finder
from ..lessons.exercise_finder import Exercise, Lesson
from ..parsing import statements
from ..parsing.submission import Notebook

MIN_MATCHES = 3  # fewer statements in common may be a coincidence
# Read from the text, so that an answer counts even if its cell has a syntax error.
DEFINITION = re.compile(r"^[ \t]*(?:def|class) +(\w+)", re.MULTILINE)


class Evidence:
    """One notebook, to be compared with the `current` masters and their earlier editions.

    Attributes
    ----------
    defined
        The names of its functions and classes.
    code
        The fingerprints of its statements. Imports are left out, since all notebooks have the same ones.
    """

    def __init__(self, notebook: Notebook, current: Sequence[Lesson]) -> None:
        self.notebook = notebook
        self.defined: set[str] = set()
        for cell in notebook.cells:
            self.defined.update(DEFINITION.findall(cell.source))
        self._imports: set[str] = set()
        self._checkers: set[str] = set()
        every = notebook.parsed[0]
        aliases = statements.aliases(every)
        for statement in every:
            self._checkers.update(exercise_finder.checkers_in(statement, aliases))
            match statement.node:
                case ast.Import() | ast.ImportFrom():
                    self._imports.add(statement.fingerprint)
                case ast.Assign(value=ast.Lambda()):
                    self.defined.update(statement.binds)
        self.code = notebook.fingerprints - self._imports
        in_file_name = [lesson.name for lesson in current if _words(lesson.name) in _words(notebook.name)]
        self.named_after = max(in_file_name, key=len, default="")

    def given_code(self, lesson: Lesson) -> frozenset[str]:
        """Return a master's statements without its stubs and tests, which students replace and teachers may hide."""
        code = lesson.fingerprints - self._imports
        for exercise in lesson.exercises:
            code -= _stubs(exercise)
            code -= {step.fingerprint for step in exercise.steps}
        return code

    def resembles(self, lesson: Lesson) -> bool:
        """Whether the notebook has at least half of what a solved copy of the master would have."""
        if not lesson.exercises and not self.matches(lesson):  # one line, rl.explore(), is all of the explorer
            return False
        found = self.code | self.defined
        expected = self.solved_copy(lesson)
        return 2 * len(expected & found) >= len(expected)

    def has_all_of(self, lesson: Lesson) -> bool:
        return self.solved_copy(lesson) <= self.code | self.defined

    def is_copy_of(self, lesson: Lesson) -> bool:
        """Whether the notebook began as this lesson, unlike a script that holds nothing but answers."""
        return self.has_label_of(lesson) or self.resembles(lesson)

    def has_label_of(self, lesson: Lesson) -> bool:
        return self.has_id_of(lesson) or self.has_name_of(lesson)

    def has_id_of(self, lesson: Lesson) -> bool:
        return bool(lesson.id) and lesson.id == self.notebook.lesson_id

    def has_name_of(self, lesson: Lesson) -> bool:
        return lesson.name == self.named_after

    def has_check_of(self, lesson: Lesson) -> bool:
        return any(exercise.checkers & self._checkers for exercise in lesson.exercises)

    def answered(self, lesson: Lesson) -> int:
        """Count the exercises whose functions the notebook defines."""
        return sum(self.defined.issuperset(exercise.answers) for exercise in lesson.exercises)

    def matches(self, lesson: Lesson) -> int:
        """Count the statements in common, unless they are too few to mean anything."""
        count = len(self.code & lesson.fingerprints)
        if count < MIN_MATCHES:
            return 0
        return count

    def solved_copy(self, lesson: Lesson) -> frozenset[str]:
        """The master's statements, with the answers' names in place of their stubs."""
        expected = self.given_code(lesson)
        for exercise in lesson.exercises:
            steps = {step.fingerprint for step in exercise.steps} - self._imports
            if not any(name.startswith("ringlab.") for name in exercise.checkers):  # its tests may be hidden
                steps &= self.code
            expected = expected.union(exercise.answers, steps)
        return expected


def _words(name: str) -> str:
    """Spell a file name so that "lab 1" is part of "ada_Lab_1", but not of "lab 10"."""
    return re.sub(r"[\W_]+", " ", f" {name.lower()} ")


@functools.cache
def _stubs(exercise: Exercise) -> frozenset[str]:
    cell = statements.parse([exercise.stub])[0]
    return frozenset(one.fingerprint for one in cell if not one.binds.isdisjoint(exercise.answers))
