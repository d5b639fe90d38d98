"""An answer that was correct in a release stays correct, so an exercise cannot change its meaning unnoticed."""

import tomllib
from pathlib import Path

import pytest

from ringlab.classroom.grading import editions

ANSWERS = tomllib.loads(Path(__file__).with_name("answers.toml").read_text(encoding="utf-8"))
IMPORTS = "import itertools, math, threading\nimport ml_dtypes, numpy as np, ringlab as rl\n"


def test_every_released_exercise_has_a_frozen_answer():
    frozen = {(name, release) for name, entries in ANSWERS.items() for one in entries for release in one["releases"]}
    assert frozen == {(one.name, lesson.release) for lesson in editions.released() for one in lesson.exercises}


@pytest.mark.slow
@pytest.mark.parametrize("exercise", ANSWERS)
def test_a_released_answer_still_passes(exercise):
    for entry in ANSWERS[exercise]:
        exec(IMPORTS + entry["answer"] + entry["check"], {"__name__": "__main__"})
