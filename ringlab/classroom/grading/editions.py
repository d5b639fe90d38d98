"""Recognize which lesson a notebook is a copy of, and of which release.

`released.json` has the statement fingerprints and the exercises of each release; `tools/record_release.py` adds one.
They apply to unedited lessons only. The closest of those competes with a teacher's own masters in `_recognition`.
"""

import dataclasses
import functools
import json
from collections.abc import Collection, Sequence

from ...utils.atomic_write import atomic_write
from ...verdicts import BadInput
from ..lessons import copies, exercise_finder
from ..lessons.exercise_finder import RELEASED, Exercise, Lesson, released
from ..parsing.submission import Notebook
from . import _recognition
from ._evidence import Evidence


def recognize(notebook: Notebook, current: Sequence[Lesson], likely: Collection[str] = ()) -> Lesson | None:
    """Return the edition that a notebook is a copy of, or None. The `likely` names win a tie, and then the first."""
    return next(iter(_candidates(Evidence(notebook, current), current, likely)), None)


def _candidates(evidence: Evidence, current: Sequence[Lesson], assigned: Collection[str]) -> list[Lesson]:
    """Return the edition that a notebook is a copy of; several if that is ambiguous, and none if it is none."""
    unedited = _unedited(current)
    names = {lesson.name for lesson in unedited.values()}
    masters = [dataclasses.replace(lesson, shipped_as="") for lesson in current if lesson.name not in names]
    if unedited:
        masters.insert(0, _closest(evidence, _editions_of(evidence, unedited), assigned))
    if _is_of_dropped_lesson(evidence, current, unedited.keys()):  # it may share an exercise with another lesson
        masters = [
            one for one in masters if evidence.resembles(one) or (one.name in assigned and evidence.answered(one))
        ]
    if all(one.shipped_as for one in masters):
        return _recognition.choose(evidence, masters, assigned)
    return _recognition.choose(evidence, masters, assigned, [_closest_shipped(evidence)])


def _closest_shipped(evidence: Evidence) -> Lesson:
    """Return the closest of ringlab's own lessons, whether or not it is among the masters."""
    closest = _closest(evidence, list(released()), ())
    return _closest(evidence, [*_installed(closest.name), closest], ())


@functools.cache
def _installed(name: str) -> list[Lesson]:
    """Return today's edition of a lesson, if this installation has it unedited."""
    try:
        found = map(exercise_finder.lesson, copies.masters_folder().glob(f"{name}.ipynb"))
        return [one for one in found if one.shipped_as]
    except (FileNotFoundError, BadInput):
        return []


def _unedited(current: Sequence[Lesson]) -> dict[str, Lesson]:
    """Return the unedited lessons, by the names they were shipped under. A second copy of one is the teacher's own."""
    names = {lesson.name for lesson in current}
    found: dict[str, Lesson] = {}
    for lesson in current:
        if lesson.shipped_as and (lesson.name == lesson.shipped_as or lesson.shipped_as not in names):
            found.setdefault(lesson.shipped_as, lesson)
    return found


def _editions_of(evidence: Evidence, unedited: dict[str, Lesson]) -> list[Lesson]:
    """Return the editions of the unedited lessons that the notebook could be a copy of, today's first."""
    notebook = evidence.notebook
    earlier = [one for one in released() if one.name in unedited and notebook.lesson_id in ("", one.id)]
    if notebook.excerpt:
        named = [one for one in earlier if one.name == notebook.name.partition("-")[0]]
        if named:
            return [_as_edition_of(unedited[one.name], one) for one in named]
    editions = list(unedited.values())
    for old in filter(evidence.matches, earlier):
        today = unedited[old.name]
        # A complete copy of today's lesson has today's exercises, whatever was added to it.
        if _tasks(old) == _tasks(today) or not evidence.has_all_of(today):
            editions.append(_as_edition_of(today, old))
    return editions


def _closest(evidence: Evidence, editions: list[Lesson], assigned: Collection[str]) -> Lesson:
    """Return the edition that has most in common with the notebook. Each measure breaks the ties of those before it."""
    for has_label in (evidence.has_id_of, evidence.has_name_of):  # whatever was pasted in from other lessons
        if names := {one.name for one in editions if has_label(one) and evidence.resembles(one)}:
            editions = [one for one in editions if one.name in names]
            break
    measures = (evidence.matches, evidence.has_id_of, evidence.answered, evidence.has_name_of, evidence.has_check_of)
    for measure in measures:
        best = max(map(measure, editions))
        editions = [one for one in editions if measure(one) == best]
    return next((one for one in editions if one.name in assigned), editions[0])


def _is_of_dropped_lesson(evidence: Evidence, current: Sequence[Lesson], renamed: Collection[str]) -> bool:
    if any(map(evidence.has_label_of, current)):
        return False
    kept = {*renamed, *(lesson.name for lesson in current)}
    return any(evidence.matches(one) and evidence.is_copy_of(one) for one in released() if one.name not in kept)


def _tasks(lesson: Lesson) -> set[tuple[str, bool]]:
    return {(one.name, one.optional) for one in lesson.exercises}


def _as_edition_of(today: Lesson, old: Lesson) -> Lesson:
    """Return a released lesson under the name that it has in this course."""
    exercises = tuple(dataclasses.replace(one, lesson=today.name) for one in old.exercises)
    return dataclasses.replace(old, name=today.name, exercises=exercises, shipped_as=today.shipped_as)


def exercises_in(notebook: Notebook, edition: Lesson, current: Sequence[Lesson]) -> list[Exercise]:
    """Return the exercises that a copy has, each filed under the lesson that it belongs to today.

    These are the exercises of its edition, and any whose check was pasted in from another lesson.
    """
    today = [exercise for lesson in current for exercise in lesson.exercises]
    unedited = {lesson.name for lesson in _unedited(current).values()}
    found = []
    for exercise in edition.exercises:
        homes = [one.lesson for one in today if one.name == exercise.name and one.lesson in unedited]
        moved = edition.release and homes and edition.name not in homes
        found.append(dataclasses.replace(exercise, lesson=homes[0]) if moved else exercise)
    added = notebook.fingerprints - edition.fingerprints
    names = {exercise.name for exercise in found}
    return found + [exercise for exercise in today if exercise.tests & added and exercise.name not in names]


def record(release: str, lessons: Sequence[Lesson]) -> None:
    """Add the lessons of a release to `released.json`."""
    entries = [
        {
            "release": lesson.release or release,
            "name": lesson.name,
            "id": lesson.id,
            "exercises": [(one.name, one.answers, one.program, one.optional) for one in lesson.exercises],
            "fingerprints": " ".join(sorted(lesson.fingerprints)),
        }
        for lesson in (*lessons, *(one for one in released() if one.release != release))
    ]
    atomic_write(RELEASED, "[\n" + ",\n".join(map(json.dumps, entries)) + "\n]\n")
    released.cache_clear()
