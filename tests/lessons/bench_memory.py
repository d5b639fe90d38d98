"""One student's peak memory in each lesson, by `ringlab rehearse`. Fails if the tour or a core lesson is over 350 MB.

.venv/bin/python tests/lessons/bench_memory.py          the tour, the core lessons and lesson 17
.venv/bin/python tests/lessons/bench_memory.py 05 10    these lessons

Linux only. Run it on an idle machine: a library that other processes have loaded counts only in part.
"""

import re
import subprocess
import sys

from ringlab.classroom.lab.core_path import CORE_PATH

BOUND = 350  # MB
BOUNDED = ("tour", *CORE_PATH)


def megabytes(lesson: str) -> int:
    command = [sys.executable, "-m", "ringlab", "rehearse", "--students", "1", "--lesson", lesson]
    done = subprocess.run(command, stdout=subprocess.PIPE, text=True)
    found = re.search(r"(\d+) MB for each student", done.stdout)
    if done.returncode or not found:
        sys.exit(f"Lesson {lesson} could not be measured:\n{done.stdout}")
    return int(found[1])


def main(lessons: list[str]) -> int:
    too_large = []
    for lesson in lessons or [*BOUNDED, "17"]:
        peak = megabytes(lesson)
        print(f"{lesson:<5}{peak:6} MB", flush=True)
        if lesson in BOUNDED and peak > BOUND:
            too_large.append(lesson)
    if too_large:
        print(f"Over {BOUND} MB:", *too_large)
    return int(bool(too_large))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
