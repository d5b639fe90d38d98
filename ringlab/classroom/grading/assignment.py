"""What was assigned: which lessons and exercises count, and for how many points."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from ...utils import validate
from ...verdicts import BadInput
from ..lessons import copies, shipped
from ..lessons.exercise_finder import Exercise, Lesson
from ..lessons.tour import TOUR
from .marks import Mark

Key = tuple[str, str]  # lesson and exercise
SEVERAL = "to grade several notebooks, copy them all into one folder, and give that as --masters"
AMONG_MASTERS = "--lesson takes the name of one of the masters; for a notebook elsewhere, use --masters FILE"
TOUR_NOT_SET = "beside other lessons, the tour counts only with --lesson tour"


def labels(keys: Collection[Key]) -> dict[Key, str]:
    """Return the name of each exercise, with its lesson if another has the same name: "homework/my_ring"."""
    names = [name for _, name in keys]
    return {key: "/".join(key) if names.count(key[1]) > 1 else key[1] for key in keys}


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
    """Resolve the values of ``--lesson``. Each must name a master, and no two the same one of a teacher's."""
    folder = masters if masters.is_dir() else masters.parent
    chosen: dict[str, str] = {}
    for word in words:
        try:
            name = copies.find_lesson(word, folder)
        except ValueError as error:
            raise BadInput(str(error), AMONG_MASTERS if masters.is_dir() else SEVERAL) from None
        if not masters.is_dir() and name != masters.stem:
            raise BadInput(f"{name} cannot be graded, because --masters names only {masters.name}", SEVERAL)
        if chosen.setdefault(name, word) != word and name not in shipped.recorded().values():
            raise BadInput(f"--lesson {chosen[name]} and --lesson {word} both name {name}", SEVERAL)
    return list(chosen)


def choose_exercises(
    words: Sequence[str], lessons: Sequence[Lesson], assigned: Sequence[str] = ()
) -> dict[Exercise, float]:
    """Resolve the values of ``--exercise``: the name of an exercise or of its function, and perhaps ``=POINTS``."""
    available = [exercise for one in lessons if one.name in assigned or not assigned for exercise in one.exercises]
    chosen: dict[Exercise, float] = {}
    for word in words:
        name, weighted, weight = (part.strip() for part in word.partition("="))
        found = [one for one in available if one.name == name] or [one for one in available if name in one.answers]
        if not found:
            raise BadInput(f"there is no exercise {name!r}", f"choose from {', '.join(one.name for one in available)}")
        if len(found) > 1 and not (assigned and all(one.name == name for one in found)):
            raise BadInput(f"{name!r} is in {' and '.join(one.lesson for one in found)}", "choose one with --lesson")
        try:
            points = float(weight.replace(",", ".")) if weighted else 1.0
        except ValueError:
            raise BadInput(f"--exercise {word}: {weight!r} is not a number", f"write --exercise {name}=2") from None
        chosen |= dict.fromkeys(found, validate.number(f"--exercise {name}", points, "points", above=0, most=10**6))
    return chosen
