"""What was assigned: which lessons and exercises count, and for how many points."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from ...verdicts import BadInput, given
from ..lab import copies
from ..lab._tour import TOUR
from .asked import Exercise, Lesson
from .marks import Mark

Key = tuple[str, str]  # lesson and exercise
TOUR_NOT_SET = "beside other lessons, the tour counts only with --lesson tour"


@dataclass(frozen=True)
class Assignment:
    """The teacher's choice. By default, the required exercises of whichever lessons were handed in."""

    lessons: Sequence[str] = ()
    weights: dict[str, float] = field(default_factory=dict)  # if given, exactly these exercises count
    optional: bool = False
    allow: Sequence[str] = ()  # further dotted names that answers may use

    def counts(self, exercise: Exercise) -> bool:
        """Whether an exercise is part of the assignment."""
        if self.lessons and exercise.lesson not in self.lessons:
            return False
        return exercise.name in self.weights if self.weights else self.optional or not exercise.optional

    def points(self, known: Sequence[Lesson], handed_in: Collection[str]) -> dict[Key, float]:
        """Return the points of each exercise that counts."""
        return {
            (lesson.name, exercise.name): self.weights.get(exercise.name, 1.0)
            for lesson in known
            for exercise in lesson.exercises
            if lesson.name in (self.lessons or handed_in) and self.counts(exercise)
        }

    def _without_stray_checks(self, judged: Mapping[str, Sequence[Mark]]) -> Mapping[str, Sequence[Mark]]:
        """Drop the marks of checks that were pasted in from a lesson that was neither assigned nor handed in."""
        counted = {mark.lesson for marks in judged.values() for mark in marks if not mark.pasted}.union(self.lessons)
        not_set = [Mark.of_file("NOT_SET", "it only has exercises of another lesson; name that with --lesson")]
        return {path: [mark for mark in marks if mark.lesson in counted] or not_set for path, marks in judged.items()}

    def _without_unassigned_tour(self, judged: Mapping[str, Sequence[Mark]]) -> Mapping[str, Sequence[Mark]]:
        """Drop the tour's marks if it only came along with other lessons, as it does in a student's whole folder."""
        handed_in = {mark.lesson for marks in judged.values() for mark in marks if mark.exercise}
        if self.lessons or TOUR not in handed_in or len(handed_in) == 1:
            return judged
        not_set = [Mark.of_file("NOT_SET", TOUR_NOT_SET)]
        return {path: [mark for mark in marks if mark.lesson != TOUR] or not_set for path, marks in judged.items()}


def choose_lessons(words: Sequence[str], masters: Path) -> list[str]:
    """Resolve the values of ``--lesson``."""
    try:
        folder = masters if masters.is_dir() else masters.parent
        return list(dict.fromkeys(copies.find_lesson(word, folder) for word in words))
    except ValueError as error:
        raise BadInput(str(error)) from None


def choose_exercises(words: Sequence[str], lessons: Sequence[Lesson]) -> dict[Exercise, float]:
    """Resolve the values of ``--exercise``: the name of an exercise or of its function, and perhaps ``=POINTS``."""
    available = [exercise for lesson in lessons for exercise in lesson.exercises]
    chosen = {}
    for word in words:
        name, weighted, weight = (part.strip() for part in word.partition("="))
        found = [one for one in available if one.name == name] or [one for one in available if name in one.answers]
        if not found:
            raise BadInput(f"there is no exercise {name!r}", f"choose from {', '.join(one.name for one in available)}")
        if len(found) > 1:
            raise BadInput(f"{name!r} is in {' and '.join(one.lesson for one in found)}", "choose one with --lesson")
        try:
            points = float(weight.replace(",", ".")) if weighted else 1.0
        except ValueError:
            raise BadInput(f"--exercise {word}: {weight!r} is not a number", f"write --exercise {name}=2") from None
        chosen[found[0]] = given.number(f"--exercise {name}", points, "points", above=0, most=10**6)
    return chosen
