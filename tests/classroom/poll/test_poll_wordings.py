"""A guess shows its code, and a poll counts every vote when questions were adapted."""

import itertools
import json
from argparse import Namespace

import pytest

import ringlab as rl
from ringlab.classroom.notebook_api import predictions, progress
from ringlab.classroom.records import vote_codes
from ringlab.commands import class_poll

ORIGINAL = progress.Asked("03_ring", "", ("With 4 ranks?",), (), (("3", "6"),), ("03-1",))
ADAPTED = progress.Asked("homework", "", ("With 5 ranks?",), (), (("4", "8", "10"),), ("03-1",))


def poll(folder, lessons, voters, question=None):
    """Each voter takes the last choice of the question in the given lesson."""
    for seat, asked in enumerate(voters):
        (text,), (choices,) = asked.questions, asked.choices
        entry = {"said": choices[-1], "id": asked.ids[0], "choice": len(choices) - 1}
        stored = {"seat": str(seat), "last": ["predictions", text], "predictions": {text: entry}}
        (folder / f"seat-{seat}.json").write_text(json.dumps(stored), encoding="utf-8")
    return class_poll.look(Namespace(folder=folder, codes=[], question=question), lessons)


@pytest.mark.parametrize("adapted", [ADAPTED, ADAPTED._replace(questions=ORIGINAL.questions)])
@pytest.mark.parametrize(("old", "new"), [(1, 0), (0, 1), (2, 1), (1, 2)])
def test_one_id_with_two_wordings_is_reported_and_keeps_all_votes(tmp_path, adapted, old, new):
    most = ORIGINAL if old > new else adapted
    for lessons, question in itertools.product(itertools.permutations([ORIGINAL, adapted]), (None, "03-1")):
        shown = poll(tmp_path, lessons, [ORIGINAL] * old + [adapted] * new, question)
        assert (shown.question, shown.bars[0].label) == (most.questions[0], most.choices[0][0])
        assert [bar.votes for bar in shown.bars] == [0, old, new]
        assert all(word in shown.summary for word in ("03-1", "03_ring", "homework"))


def test_a_wording_that_only_students_have_is_reported(tmp_path):
    assert "03-1" not in poll(tmp_path, [ORIGINAL], [ORIGINAL]).summary
    assert "except for 2" in poll(tmp_path, [ORIGINAL], [ORIGINAL, ADAPTED, ADAPTED]).summary


def test_a_new_id_separates_the_votes_even_if_only_the_choices_changed(tmp_path):
    renamed = ADAPTED._replace(questions=ORIGINAL.questions, ids=("22-1",))
    for question, votes in (("03-1", [0, 1]), ("22-1", [0, 0, 2])):
        shown = poll(tmp_path, [ORIGINAL, renamed], [ORIGINAL, renamed, renamed], question)
        assert [bar.votes for bar in shown.bars] == votes


def test_every_question_of_the_course_shows_a_code_that_the_poll_reads(monkeypatch):
    monkeypatch.setattr(predictions, "_answered", {})
    monkeypatch.setattr(predictions, "_asked", {})
    lessons = progress.lessons(retired=True)
    for asked in lessons:
        for key, text, choices in zip(asked.keys, asked.questions, asked.choices, strict=True):
            question = rl.predict(text, choices, id=key) if choices else rl.predict(text, number="", id=key)
            question.guess = said = choices[-1] if choices else "2.5"
            (code,) = vote_codes.LIKE_ONE.findall(question.still().replace("<", " <"))
            assert vote_codes.read_code(code, lessons) == (text, said)


TEXTS = {'f"Rounds on {P} ranks?"': "Rounds on {P} ranks?", "TEXT": "Rounds?", "TEXT + str(P)": "TEXT + str(P)"}
CHOICES = ["[7, 14]", "PAIR", "[P - 1, 2 * (P - 1)]", "list(range(7, 15, 7))"]
CALLS = [
    'rl.predict({}, {}, id="22-1")',
    'rl.predict({}, choices={}, id="22-1")',
    "ringlab.predict(id=ID, question={}, choices={})",
    'predict({}, {}, id="22-1")',
]


@pytest.mark.parametrize(("text", "choices", "call"), list(itertools.product(TEXTS, CHOICES, CALLS)))
def test_votes_count_however_a_teachers_question_is_written(tmp_path, monkeypatch, text, choices, call):
    monkeypatch.setenv("RINGLAB_LESSONS", str(tmp_path))
    setup = 'P = 8\nTEXT = "Rounds?"\nPAIR = (7, 14)\nID = "22-1"'
    cells = [{"cell_type": "code", "source": source} for source in (setup, call.format(text, choices))]
    (tmp_path / "homework.ipynb").write_text(json.dumps({"cells": cells}), encoding="utf-8")
    lessons = class_poll._with_own_questions([ORIGINAL])
    shown = class_poll.look(Namespace(folder=None, codes=["22-1B", "22-1b", "22-1A"], question=None), lessons)
    assert [(bar.letter or bar.label, bar.votes) for bar in shown.bars] == [("A", 1), ("B", 2)]
    assert (shown.question, shown.left_out) == (TEXTS[text], [])
    seen = progress.Asked("homework", "", (eval(text, {"P": 8, "TEXT": "Rounds?"}),), (), (("7", "14"),), ("22-1",))
    shown = poll(tmp_path, lessons, [seen] * 3)
    assert (shown.bars[-1].label, shown.bars[-1].votes, shown.summary) == ("14", 3, "3 guesses, 3 in the class")
