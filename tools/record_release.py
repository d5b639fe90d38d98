"""Record this version's lessons, so that students' copies of them can be graded after the lessons change.

    .venv/bin/python tools/record_release.py

Run it after setting the version, as the last step of a release. Running it again replaces this version's record. It
also adds the version to the newest answer to each exercise in tests/compatibility/answers.toml.
"""

import json
import re
import sys
from collections.abc import Collection
from pathlib import Path

from ringlab import __version__
from ringlab.classroom.grading import editions
from ringlab.classroom.lessons import exercise_finder

ROOT = Path(__file__).resolve().parents[1]
ANSWERS = ROOT / "tests" / "compatibility" / "answers.toml"
ENTRY = re.compile(r"^\[\[(\w+)\]\]\nreleases = (\[.*\])$", re.MULTILINE)


def with_release(answers: str, release: str, exercises: Collection[str]) -> str:
    """Return the text of answers.toml with `release` in the last entry of these exercises, and in no other."""
    last = {entry[1]: entry.start() for entry in ENTRY.finditer(answers)}
    if missing := sorted(set(exercises) - set(last)):
        sys.exit(f"First add an answer to {ANSWERS}, with `releases = []`, for: {', '.join(missing)}")

    def updated(entry: re.Match[str]) -> str:
        name = entry[1]
        releases = [one for one in json.loads(entry[2]) if one != release]
        if name in exercises and entry.start() == last[name]:
            releases.append(release)
        return f"[[{name}]]\nreleases = {json.dumps(releases)}"

    return ENTRY.sub(updated, answers)


def main() -> None:
    lessons = exercise_finder.lessons(ROOT / "notebooks")
    exercises = {exercise.name for lesson in lessons for exercise in lesson.exercises}
    answers = with_release(ANSWERS.read_text(encoding="utf-8"), __version__, exercises)
    editions.record(__version__, lessons)
    ANSWERS.write_text(answers, encoding="utf-8")
    print(f"Recorded {len(lessons)} notebooks and {len(exercises)} exercises as {__version__}.")


if __name__ == "__main__":
    main()
