"""Decide which master a submitted notebook is a copy of.

Students add code freely, so code that a notebook shares with a master only makes that master a candidate. The lesson
id, the file name and the assignment choose among the candidates. Only an unedited lesson has earlier editions.
"""

import ast
import dataclasses
import functools
import re
from collections.abc import Collection, Sequence

from . import asked, statements
from .asked import Exercise, Lesson
from .submission import Notebook

MIN_MATCHES = 3  # statements in common that make a notebook a copy, as opposed to a coincidence


def unedited(current: Sequence[Lesson]) -> dict[str, Lesson]:
    """Return the unedited lessons, by the names they were shipped under. A second copy of one is the teacher's own."""
    names = {lesson.name for lesson in current}
    found: dict[str, Lesson] = {}
    for lesson in current:
        if lesson.shipped_as and (lesson.name == lesson.shipped_as or lesson.shipped_as not in names):
            found.setdefault(lesson.shipped_as, lesson)
    return found


class Evidence:
    """What one notebook has in common with the `current` masters, of which those named in `assigned` were set."""

    def __init__(self, notebook: Notebook, current: Sequence[Lesson], assigned: Collection[str] = ()) -> None:
        self._notebook, self._current, self._assigned = notebook, current, assigned
        every = notebook.parsed[0]
        known = statements.aliases(every)
        self._imports = {one.fingerprint for one in every if isinstance(one.node, statements.IMPORTS)}
        self._called = {name for one in every for name in asked.checkers_in(one, known)}
        defined = {one.node.name for one in every if isinstance(one.node, ast.FunctionDef)}
        self._features = (notebook.fingerprints - self._imports) | defined
        in_file_name = [lesson.name for lesson in current if _words(lesson.name) in _words(notebook.name)]
        self._name = max(in_file_name, key=len, default="")

    def candidates(self, released: Sequence[Lesson]) -> list[Lesson]:
        """Return the edition that the notebook is a copy of; several if that is ambiguous, and none if it is none."""
        shipped = unedited(self._current)
        names = {lesson.name for lesson in shipped.values()}
        pool = self._best_shipped(shipped, released)
        pool += [lesson for lesson in self._current if lesson.name not in names]
        plausible = [one for one in pool if self._resembles(one) or (self._votes(one) and self._answered(one))]
        if plausible:
            most = max(map(self._votes, plausible))
            tied = [one for one in plausible if self._votes(one) == most]
            return [one for one in tied if not any(self._rules_out(other, one) for other in tied)] or tied
        if self._is_of_dropped_lesson(released, shipped.keys()):
            return []
        pool = [one for one in pool if any(self._overlap(one))]
        best = max(map(self._rank, pool), default=())
        return [one for one in pool if self._rank(one) == best]

    def is_copy_of(self, lesson: Lesson) -> bool:
        """Whether the notebook began as this lesson, unlike a script that holds nothing but answers."""
        return self._same_id(lesson) or lesson.name == self._name or self._resembles(lesson)

    def _best_shipped(self, shipped: dict[str, Lesson], released: Sequence[Lesson]) -> list[Lesson]:
        """The closest edition of any unedited lesson, if there are such lessons."""
        notebook = self._notebook
        earlier = [one for one in released if one.name in shipped and notebook.lesson_id in ("", one.id)]
        editions = []
        if notebook.excerpt:
            named = [one for one in earlier if one.name == notebook.name.partition("-")[0]]
            editions = [_renamed(one, shipped[one.name].name) for one in named]
        if not editions:
            editions = list(shipped.values())
            for old in filter(self._matches, earlier):
                today = shipped[old.name]
                # A complete copy of today's lesson has today's exercises, whatever was added to it.
                if _tasks(old) == _tasks(today) or self._share(self._expected(today)) < 1:
                    editions.append(_renamed(old, today.name))
        labelled = {one.name for one in editions if self._same_id(one) and self._resembles(one)}
        labelled = labelled or {one.name for one in editions if one.name == self._name and self._resembles(one)}
        editions.sort(key=lambda one: (one.name in labelled, self._rank(one)), reverse=True)
        return editions[:1]

    def _is_of_dropped_lesson(self, released: Sequence[Lesson], renamed: Collection[str]) -> bool:
        if self._name or any(map(self._same_id, self._current)):
            return False
        kept = {*renamed, *(lesson.name for lesson in self._current)}
        return any(self._matches(one) and self.is_copy_of(one) for one in released if one.name not in kept)

    def _expected(self, lesson: Lesson) -> frozenset[str]:
        """What a solved copy would have: the master's statements, and the answers' names in place of their stubs."""
        expected = lesson.fingerprints - self._imports
        for exercise in lesson.exercises:
            expected = (expected - _stubs(exercise)).union(exercise.answers)
            if not any(name.startswith("ringlab.") for name in exercise.checkers):  # its tests may be hidden
                expected -= {step.fingerprint for step in exercise.steps} - self._features
        return expected

    def _share(self, features: frozenset[str]) -> float:
        return len(features & self._features) / max(len(features), 1)

    def _resembles(self, lesson: Lesson) -> bool:
        if not lesson.exercises and not self._matches(lesson):  # one line, rl.explore(), is all of the explorer
            return False
        return self._share(self._expected(lesson)) >= 0.5

    def _rules_out(self, winner: Lesson, loser: Lesson) -> bool:
        """Whether the notebook has most of what only `winner` has, and lacks most of what only `loser` has."""
        only_winner = self._expected(winner) - self._expected(loser)
        only_loser = self._expected(loser) - self._expected(winner)
        if only_winner and self._share(only_winner) <= 0.5:
            return False
        return bool(only_winner or only_loser) and self._share(only_loser) < 0.5

    def _votes(self, lesson: Lesson) -> int:
        """Count the signs that no cell can change. Any one of them may be stale, or shared by two masters."""
        return sum([self._same_id(lesson), lesson.name == self._name, lesson.name in self._assigned])

    def _same_id(self, lesson: Lesson) -> bool:
        return bool(lesson.id) and lesson.id == self._notebook.lesson_id

    def _answered(self, lesson: Lesson) -> int:
        return sum(self._features.issuperset(one.answers) for one in lesson.exercises)

    def _matches(self, lesson: Lesson) -> int:
        count = len(self._features & lesson.fingerprints)
        return count if count >= MIN_MATCHES else 0

    def _overlap(self, lesson: Lesson) -> tuple[int, ...]:
        checked = any(one.checkers & self._called for one in lesson.exercises)
        return self._matches(lesson), self._same_id(lesson), self._answered(lesson), lesson.name == self._name, checked

    def _rank(self, lesson: Lesson) -> tuple[int, ...]:
        return (*self._overlap(lesson), lesson.name in self._assigned)


def _words(name: str) -> str:
    """Spell a file name so that "lab 1" is part of "ada_Lab_1", but not of "lab 10"."""
    return re.sub(r"[\W_]+", " ", f" {name.lower()} ")


def _tasks(lesson: Lesson) -> set[tuple[str, bool]]:
    return {(one.name, one.optional) for one in lesson.exercises}


@functools.cache
def _stubs(exercise: Exercise) -> frozenset[str]:
    cell = statements.parse([exercise.stub])[0]
    return frozenset(one.fingerprint for one in cell if not one.binds.isdisjoint(exercise.answers))


def _renamed(edition: Lesson, name: str) -> Lesson:
    if edition.name == name:
        return edition
    exercises = tuple(dataclasses.replace(one, lesson=name) for one in edition.exercises)
    return dataclasses.replace(edition, name=name, exercises=exercises)
