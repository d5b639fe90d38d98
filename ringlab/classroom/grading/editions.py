"""Recognize which lesson a notebook is a copy of, and of which release.

`released.json` has the statement fingerprints and the exercises of each earlier release. ringlab's maintainers add a
release with ``python -m ringlab.classroom.grading.editions RELEASE notebooks``. They apply to unedited lessons only.
"""

import argparse
import dataclasses
import functools
import json
from collections.abc import Collection, Sequence
from pathlib import Path

from ...verdicts import BadInput
from ...verdicts.atomic_write import atomic_write
from . import _recognition, asked
from .asked import Exercise, Lesson
from .submission import Notebook

RELEASED = Path(__file__).with_name("released.json")
MIN_MATCHES = _recognition.MIN_MATCHES


@functools.cache
def released() -> tuple[Lesson, ...]:
    """Return the lessons of earlier releases, newest first."""
    return tuple(
        Lesson(
            entry["name"],
            frozenset(entry["fingerprints"].split()),
            tuple(
                Exercise(name, entry["name"], tuple(answers), program, optional)
                for name, answers, program, optional in entry["exercises"]
            ),
            entry["id"],
            entry["release"],
        )
        for entry in json.loads(RELEASED.read_text(encoding="utf-8"))
    )


def recognize(notebook: Notebook, current: Sequence[Lesson], likely: Collection[str] = ()) -> Lesson | None:
    """Return the edition that a notebook is a copy of, or None. The `likely` names win a tie, and then the first."""
    return next(iter(_recognition.Evidence(notebook, current, likely).candidates(released())), None)


def exercises_in(notebook: Notebook, edition: Lesson, current: Sequence[Lesson]) -> list[Exercise]:
    """Return the exercises that a copy has, each filed under the lesson that it belongs to today.

    These are the exercises of its edition, and any whose check was pasted in from another lesson.
    """
    today = [exercise for lesson in current for exercise in lesson.exercises]
    unedited = {lesson.name for lesson in _recognition.unedited(current).values()}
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


def _main() -> None:
    parser = argparse.ArgumentParser(
        prog="python -m ringlab.classroom.grading.editions",
        description="Record the lessons of a release, so that students' copies of them can be graded after a change.",
    )
    parser.add_argument("release", metavar="RELEASE", help="the name to record them under, such as a version number")
    parser.add_argument("folder", metavar="FOLDER", help="the folder with the lessons, usually notebooks")
    args = parser.parse_args()
    try:
        lessons = asked.lessons(args.folder)
    except BadInput as error:
        parser.error(str(error))
    if not lessons:  # recording none would erase this release
        parser.error(f"there are no lessons in {args.folder}")
    record(args.release, lessons)


if __name__ == "__main__":
    _main()
