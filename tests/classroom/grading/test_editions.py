"""Copies from earlier releases are told from today's lessons."""

import pytest
from bank.handed_in import lessons

from ringlab.classroom.grading import editions
from ringlab.classroom.lessons import shipped
from ringlab.classroom.parsing.submission import Cell, Notebook


def test_the_record_of_the_shipped_lessons_is_current():
    """Otherwise a lesson counts as a teacher's own, and older copies of it are held to today's exercises."""
    advice = "run python -m ringlab.classroom.lessons.shipped, unless you are adapting the course for your class"
    assert shipped.recorded() == shipped.present(), advice


@pytest.mark.parametrize(
    ("cells", "same"),
    [
        ([Cell("# why\nfor k in range( 2 ):  # twice\n\n  x = f'{k:>{2}}'\n  y = 0"), Cell("# a note"), Cell()], True),
        ([Cell('for k in range(2):\n    x = f"{k:>{2}}"\n    y = 0', tags=("question",))], True),
        ([Cell('for k in range(2):\n    x = f"{k:>{2}}"\n    y = 0', tags=("optional",))], False),
        ([Cell('for k in range(2):\n    x = f"{k:>{2}}"\ny = 0')], False),
        ([Cell('for k in range(2):\n    x = f"{k:>{2}}"\n    y = False')], False),
        ([Cell('for k in range(2):\n    x = f"{k:>{2}}"\n    y = 0'), Cell("def broken(")], False),
    ],
)
def test_only_code_and_grading_tags_make_a_lesson_a_teachers_own(cells, same):
    original = Notebook((Cell('for k in range(2):\n    x = f"{k:>{2}}"\n    y = 0'),))
    assert (shipped.digest(Notebook(tuple(cells))) == shipped.digest(original)) is same


def test_an_old_copy_is_not_held_to_exercises_that_were_added_later():
    """A copy that fits both editions equally counts as today's, so some statement of the old one must have changed."""
    today = {lesson.name: lesson for lesson in lessons()}
    mistaken = [
        (old.release, old.name)
        for old in editions.released()
        if old.name in today
        and {one.name for one in today[old.name].exercises} - {one.name for one in old.exercises}
        and old.fingerprints <= today[old.name].fingerprints
    ]
    assert mistaken == []
