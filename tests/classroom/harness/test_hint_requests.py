"""Hints, one at a time: what is new each time, and never the same one again for the same fault."""

from typing import ClassVar

import pytest
from bank import right, wrong

import ringlab as rl
from ringlab.classroom.harness import hint_requests


class Place:
    """An Output without a notebook: what it shows."""

    seen: ClassVar[list] = []

    def __init__(self, text, html, widget=None):
        self.widget = widget
        self.change(text, html)
        self.seen.append(self)

    def change(self, text, html):
        self.text, self.html = text, html


@pytest.fixture(autouse=True)
def nothing_was_checked():
    hint_requests._last.clear()
    hint_requests._faults.clear()
    Place.seen.clear()


@pytest.fixture
def in_a_notebook(monkeypatch):
    monkeypatch.setattr(hint_requests, "in_jupyter", lambda: True)
    monkeypatch.setattr(hint_requests, "Output", Place)


def test_each_hint_is_new():
    assert repr(rl.hint()) == "Nothing has been checked yet: rl.check(my_ring)"
    verdict = rl.check(wrong.adds_in_copying, ranks=4)
    assert verdict.lines[-1] == "call rl.hint() for a hint, and again for the next"
    where, what, how = asked = [rl.hint() for _ in range(3)]
    assert repr(where).startswith("Look at round 3")
    assert "already complete" in what
    assert "instead of +=" in how
    assert rl.hint() == "That was the last hint."
    assert verdict.hint == "\n".join(asked)
    rl.check(right.one_loop, ranks=4)
    assert rl.hint() == "It passed: nothing to fix."


@pytest.mark.usefixtures("in_a_notebook")
def test_the_same_fault_again_tells_more_by_itself_but_never_how_to_mend_it():
    told = [len(rl.check(wrong.adds_in_copying, ranks=4).told) for _ in range(4)]
    assert told == [0, 1, 2, 2]
    assert len(rl.check(wrong.one_copy_too_few, ranks=4).told) == 0  # another function
    assert "instead of +=" in hint_requests._faults["adds_in_copying"][1].hint
    assert len(rl.check(wrong.adds_in_copying, ranks=4).told) == 3  # what was asked for stays


def test_elsewhere_each_check_begins_anew():
    assert [len(rl.check(wrong.adds_in_copying, ranks=4).told) for _ in range(2)] == [0, 0]


@pytest.mark.usefixtures("in_a_notebook")
def test_in_a_notebook_the_button_tells_them_and_what_was_told_is_saved():
    verdict = rl.check(wrong.adds_in_copying, ranks=4)
    verdict._ipython_display_()
    (place,) = Place.seen
    assert place.text == repr(verdict)
    assert "rl.hint()" in place.html and "<ol>" not in place.html
    assert "rl.hint()" not in place.widget.verdict
    place.widget.asked = 1
    assert place.widget.told == [verdict.told[0]]
    assert f"<ol><li>{verdict.told[0]}</li></ol>" in place.html
    rl.hint()  # typed: the next press shows that one too
    place.widget.asked = 2
    assert len(place.widget.told) == 2
    place.widget.asked = 9
    assert len(place.widget.told) == 3
    assert place.text == repr(verdict)


def test_outside_a_notebook_a_verdict_prints_itself(capsys):
    rl.check(right.one_loop, ranks=4)._ipython_display_()
    assert capsys.readouterr().out.startswith("passed with 4 ranks")
