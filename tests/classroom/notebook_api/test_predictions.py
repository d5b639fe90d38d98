"""Predictions and claims: the same text for everybody, the guess open until the answer, both kept where they can be."""

import json
import os
import random
import subprocess
import sys
from dataclasses import dataclass
from fractions import Fraction

import nbclient
import nbformat
import numpy as np
import pytest

from ringlab.classroom.notebook_api import claims as survey
from ringlab.classroom.notebook_api import predictions, progress
from ringlab.classroom.notebook_api.claims import CLAIMS, claims
from ringlab.classroom.notebook_api.join_class import join_class
from ringlab.classroom.notebook_api.predictions import predict
from ringlab.classroom.records import ledger
from ringlab.classroom.records.guess_values import how_far, number_in
from ringlab.classroom.records.shared_votes import settled
from ringlab.utils.json_files import LOCK
from ringlab.verdicts import BadInput
from ringlab.views.figures.figures import Figure, layout
from ringlab.views.widgets.frontend import WIDGET_MIME

QUESTION = "Cut in four and sent round the ring: how many bytes?"
CHOICES = [192, 384, 768, 1536]


@pytest.fixture(autouse=True)
def no_earlier_guesses():
    predictions._answered.clear()


# -- what is printed ---------------------------------------------------------------------------------------


def test_a_question_is_one_line_of_text(capsys):
    g = predict(QUESTION, CHOICES)
    line = "Cut in four and sent round the ring: how many bytes?  [192 | 384 | 768 | 1536]"
    assert capsys.readouterr().out == line + "\n"
    assert repr(g) == line


def test_line_breaks_in_a_question_do_not_break_the_line():
    g = predict("Which rank holds\n    the complete c2?", [0, 1])
    assert repr(g) == "Which rank holds the complete c2?  [0 | 1]"


@pytest.mark.parametrize("guess", [None, 192, 384])
def test_the_answer_is_printed_the_same_whatever_was_guessed(guess, capsys):
    g = predict(QUESTION, CHOICES)
    if guess is not None:
        g.guess = guess
    capsys.readouterr()
    g.reveal(384)
    assert capsys.readouterr().out == "Answer: 384\n"
    assert g.guess == guess


@pytest.mark.parametrize(
    ("value", "printed"),
    [
        (np.int64(384), "384"),
        (np.float32(384), "384"),
        (np.array(384), "384"),
        (Fraction(384), "384"),
        (384 + 1e-8, "384"),
        (np.int64(500), "500 (none of the choices)"),
        (np.float64(0.5), "0.5 (none of the choices)"),
        ("384", "384 (none of the choices)"),
        (None, "None (none of the choices)"),
        ([np.int64(1), np.float32(0.5)], "[1, 0.5] (none of the choices)"),
        (np.array([1, 2]), "[1, 2] (none of the choices)"),
    ],
)
def test_numpy_values_are_printed_as_plain_numbers(value, printed, capsys):
    predict(QUESTION, CHOICES).reveal(value)
    assert capsys.readouterr().out.split("\n")[1] == f"Answer: {printed}"


def test_numpy_choices_are_shown_as_plain_numbers():
    g = predict("Which?", np.array([0.5, 1.5]))
    assert repr(g) == "Which?  [0.5 | 1.5]"
    g = predict("Which row?", [np.array([1, 0, 0]), (np.int64(0), np.int64(1))])
    assert repr(g) == "Which row?  [[1, 0, 0] | (0, 1)]"
    g.guess = (1, 0, 0)
    assert g.guess == [1, 0, 0]


def test_a_truth_value_is_not_a_number():
    g = predict("Does it hang?", [True, False])
    with pytest.raises(BadInput, match="not one of the choices"):
        g.guess = 1
    g.guess = np.True_
    assert g.guess is True


# -- the guess ---------------------------------------------------------------------------------------------


def test_a_guess_may_be_changed_until_the_answer():
    g = predict(QUESTION, CHOICES)
    assert g.guess is None
    g.guess = 768
    g.guess = 192
    assert g.choose(0) is True
    assert g.guess == 192
    g.reveal(384)
    g.guess = 192  # running the cell again is no second guess
    with pytest.raises(BadInput, match="the answer is already shown, so this guess is too late; it was 192"):
        g.guess = 384
    assert g.choose(1) is False
    assert g.guess == 192


def test_no_guess_after_the_answer():
    g = predict(QUESTION, CHOICES)
    g.reveal(384)
    with pytest.raises(BadInput, match=r"the answer is already shown, so this guess is too late$"):
        g.guess = 384
    assert g.guess is None


def test_a_cell_that_was_changed_and_run_again_does_not_judge_the_guess_anew(capsys):
    g = predict(QUESTION, CHOICES)
    g.guess = 384
    g.reveal(384)
    g.reveal(np.int64(768))
    g.reveal(500)
    g.reveal(384)
    assert capsys.readouterr().out.split("\n")[1:-1] == [
        "Answer: 384",
        "This time: 768",
        "This time: 500",
        "Answer: 384",
    ]
    assert (g.guess, g.answer, g.right) == (384, "384", 1)


def test_asking_the_same_question_again_keeps_the_guess():
    predict(QUESTION, CHOICES).guess = 768
    assert predict(QUESTION, CHOICES).guess == 768
    assert predict(QUESTION, CHOICES[:3]).guess is None
    assert predict("Another question?", CHOICES).guess is None


def test_a_question_that_nobody_answered_can_be_asked_anew():
    predict(QUESTION, CHOICES).reveal(384)
    g = predict(QUESTION, CHOICES)
    g.guess = 384
    assert g.guess == 384


def test_a_guess_outside_the_choices_is_refused_and_nothing_is_chosen():
    g = predict(QUESTION, CHOICES)
    with pytest.raises(BadInput, match="500 is not one of the choices: 192, 384, 768, 1536"):
        g.guess = 500
    assert g.choose(4) is False
    assert g.choose(-1) is False
    assert g.guess is None


@pytest.mark.parametrize("choices", [[], [1], (), "abc", {1, 2}, {1: 2, 3: 4}, None, 4])
def test_choices_that_are_no_list_of_two_are_refused(choices):
    with pytest.raises(BadInput, match="choices"):
        predict("Which?", choices)


@pytest.mark.parametrize("choices", [[1, 1], [1, 2, 1.0], ["a", "b", "a"], [1, "1"], [[1], (1,)], [0.3, 0.1 + 0.2]])
def test_equal_choices_are_refused(choices):
    with pytest.raises(BadInput, match="two choices are the same"):
        predict("Which?", choices)


@pytest.mark.parametrize("question", ["", "  \n", None, 4])
def test_an_empty_question_is_refused(question):
    with pytest.raises(BadInput, match="a question is a text"):
        predict(question, [1, 2])


def test_generators_and_ranges_are_lists_too():
    assert predict("Rank?", range(3)).choices == (0, 1, 2)
    assert predict("Rank squared?", (r * r for r in range(3))).choices == (0, 1, 4)


def test_asking_imports_neither_ipython_nor_widgets():
    code = (
        "import sys; from ringlab.classroom.notebook_api.predictions import predict\n"
        "from ringlab.classroom.notebook_api.claims import claims\n"
        "g = predict('Which?', [1, 2]); g.reveal(2); print(claims('before'))\n"
        "print(sorted(m for m in ('IPython', 'anywidget', 'ipywidgets', 'traitlets') if m in sys.modules))"
    )
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)
    assert done.stdout.endswith("[]\n")


# -- the buttons -------------------------------------------------------------------------------------------


def front_end_sends(widget, **message):
    widget._handle_custom_msg(message, [])


def test_the_front_end_sends_a_number_and_learns_the_outcome():
    from ringlab.views.widgets.guess import Buttons

    g = predict(QUESTION, CHOICES)
    g._widget = buttons = Buttons(g)
    assert (buttons.guess, buttons.right, buttons.answer) == (-1, -1, "")
    front_end_sends(buttons, choice=2)
    assert g.guess == 768
    front_end_sends(buttons, choice=0)
    g.guess = 1536
    front_end_sends(buttons, choice=0)  # the same button again, after another guess
    assert (g.guess, buttons.guess) == (192, 0)
    g.reveal(384)
    front_end_sends(buttons, choice=1)  # a front end that has not heard yet
    assert (buttons.guess, buttons.right, buttons.answer) == (0, 1, "384")


@pytest.mark.parametrize("index", [-1, 4, 99])
def test_the_front_end_cannot_choose_what_is_not_there(index):
    from ringlab.views.widgets.guess import Buttons

    g = predict(QUESTION, CHOICES)
    front_end_sends(Buttons(g), choice=index)
    assert g.guess is None


class Place:
    """An Output without a notebook: what it shows."""

    def __init__(self, text, html, widget=None, note=""):
        self.note = note
        self.change(text, html)

    def change(self, text, html):
        self.text, self.html = text, html


@pytest.fixture
def in_a_notebook(monkeypatch, tmp_path):
    """Predictions as in a kernel that started in tmp_path."""
    monkeypatch.setattr(predictions, "in_jupyter", lambda: True)
    monkeypatch.setattr(predictions, "Output", Place)
    monkeypatch.setattr(predictions, "show_html", lambda html: None)
    monkeypatch.setattr(ledger, "in_jupyter", lambda: True)
    monkeypatch.setattr(ledger, "_folder", [tmp_path])


def with_a_reader(monkeypatch):
    monkeypatch.setattr(predictions, "takes_input", lambda: True)


@pytest.mark.usefixtures("in_a_notebook")
@pytest.mark.parametrize("then", ["click", "ask again", "guess, and restart"])
def test_a_guess_after_the_printed_answer_counts_as_made_but_is_neither_scored_nor_a_vote(then, monkeypatch, tmp_path):
    with_a_reader(monkeypatch)
    (shared := tmp_path / "class").mkdir()
    join_class(shared)
    g = predict(QUESTION, CHOICES)
    g.reveal(384)
    g.reveal(384)
    if then == "guess, and restart":
        g.guess = 384
        predictions._answered.clear()
    if then != "click":
        g = predict(QUESTION, CHOICES)
    g.guess = 384
    g.reveal(384)
    (entry,) = ledger.read(ledger.file())["predictions"].values()
    assert (entry["said"], entry["right"]) == ("384", None)
    assert "not scored" in g._verdict()
    assert settled(30)
    assert [json.loads(seat.read_bytes())["predictions"] for seat in shared.glob("seat-*")] == [{}]


@pytest.mark.usefixtures("in_a_notebook")
def test_a_scored_guess_cannot_be_improved_in_a_new_kernel():
    for guess in (192, 384):
        predictions._answered.clear()
        g = predict(QUESTION, CHOICES)
        g.guess = guess
        g.reveal(384)
        assert ledger.read(ledger.file())["predictions"] == {QUESTION: {"said": "192", "right": False}}
        assert ("not scored" in g._verdict()) == (guess == 384)


@dataclass
class Model:
    """The rule for one question: the guess that stood when the answer was first shown counts, until a reset."""

    guess: str | None = None  # the one that progress reports
    shown: bool = False
    scored: bool = False
    seen: bool = False  # shown to a reader, and not only in a headless run

    def take(self, guess):
        if not self.scored:
            self.guess = guess

    def restart(self):
        if self.guess is None and not self.seen:
            self.shown = False

    def show_answer(self, seen=True):
        self.seen |= seen
        if not self.shown:
            self.shown, self.scored = True, self.guess is not None


KINDS = {  # the arguments of predict, and guesses by their labels, the right one first
    "choices": ({"choices": [14, 7, 8]}, {"14": 14, "7": 7, "8": 8}),
    "number": ({"number": "rounds"}, {"14": 14, "0": 0, "2.5": 2.5}),
    "order": ({"order": ["a", "b", "c"]}, {"b, a, c": ["b", "a", "c"], "a, b, c": ["a", "b", "c"]}),
}
ACTIONS = {
    "guess": ["guess"],
    "ask again": ["ask"],
    "reveal": ["reveal"],
    "skip": ["reveal", "reveal"],
    "Run All": ["ask", "reveal"],
    "headless": ["headless"],
    "restart": ["restart", "ask"],
    "reset": ["reset"],
}


@pytest.mark.usefixtures("in_a_notebook")
@pytest.mark.parametrize("id", ["22-1", None])
@pytest.mark.parametrize("kind", KINDS)
def test_the_guess_that_stood_when_the_answer_was_first_shown_is_scored(kind, id, monkeypatch, tmp_path, capsys):
    monkeypatch.setattr(predictions.Prediction, "_buttons", lambda self: None)
    monkeypatch.setattr(predictions.Said, "_buttons", lambda self: None)
    arguments, guesses = KINDS[kind]
    answer, rng = next(iter(guesses)), random.Random(f"{kind} {id}")
    lesson = progress.Asked("22_own", "", (QUESTION,), (), ids=(id or QUESTION,))
    model, history, outcomes = Model(), [], set()
    for action in ["restart", *rng.choices(list(ACTIONS), weights=[4, 1, 2, 1, 2, 1, 2, 2], k=600)]:
        for step in ACTIONS[action]:
            history.append(step)
            monkeypatch.setattr(predictions, "takes_input", lambda step=step: step != "headless")
            if step == "restart":
                predictions._answered.clear()
                ledger._unseen.clear()
                model.restart()
            elif step == "ask":
                g = predict(QUESTION, id=id, **arguments)
            elif step == "reset":
                ledger.forget(tmp_path, predictions=lesson.keys)
                model = Model()
            elif step == "guess":
                label, waiting = rng.choice(list(guesses)), g._held[2] if g.urged else None
                try:
                    g.guess = guesses[label]
                except BadInput:
                    assert model.shown, history[-20:]
                    continue
                model.take(label)
                if waiting and "Answer:" in waiting.html:
                    model.show_answer()
                is_late = model.shown and not (model.scored and model.guess == label)
                assert (predictions.LATE in g.still()) == is_late, history[-20:]
                assert ("22-1" in g.still()) == (id is not None and not is_late), history[-20:]
            else:
                g.reveal(guesses[answer])
                if "Answer:" in capsys.readouterr().out:
                    model.show_answer(seen=step == "reveal")
            right = model.guess == answer if model.scored else None
            (entry,) = progress.Progress([lesson], ledger.read(ledger.file())).entries()
            assert entry[3:] == (model.guess, right), history[-20:]
            outcomes.add((model.shown, model.guess is not None, right))
    assert len(outcomes) == 6  # untouched, open, skipped, late, right and wrong


NAMESAKES = {
    "choices": [({"choices": ["ring", "tree"]}, "ring"), ({"choices": ["pipe", "shm"]}, "shm")],
    "shared choices": [({"choices": ["ring", "tree"]}, "ring"), ({"choices": ["tree", "ring", "star"]}, "tree")],
    "numbers": [({"number": "rounds"}, 14), ({"number": "bytes"}, 384)],
    "ids": [({"choices": [1, 2], "id": "22-1"}, 1), ({"choices": [1, 2], "id": "22-2"}, 2)],
    "kinds": [({"order": ["a", "b"]}, ("b", "a")), ({"number": ""}, 3)],
}


@pytest.mark.usefixtures("in_a_notebook")
@pytest.mark.parametrize("pair", NAMESAKES)
@pytest.mark.parametrize("turns", ["aabb", "abab", "abba", "baab"])
def test_questions_with_the_same_words_keep_their_own_guesses(pair, turns):
    questions = dict(zip("ab", NAMESAKES[pair], strict=True))
    for _ in range(2):  # the second time, after the progress file was deleted
        asked = {name: predict("Which is faster?", **options) for name, (options, _) in questions.items()}
        for turn, name in enumerate(turns):
            if name in turns[:turn]:
                asked[name].reveal(questions[name][1])
            else:
                assert (asked[name].guess, asked[name].answer) == (None, None)
                asked[name].guess = questions[name][1]
        for name, (options, value) in questions.items():
            again = predict("Which is faster?", **options)
            assert (again.guess, again.guessed) == (value, asked[name].right)
            assert predictions.LATE not in again.still()
        ledger.file().unlink()


@pytest.mark.usefixtures("in_a_notebook")
@pytest.mark.parametrize("pair", NAMESAKES)
def test_a_reset_reaches_a_question_whose_namesake_is_answered_first(pair):
    for _ in range(2):  # the second time, after the progress file was deleted
        for options, value in NAMESAKES[pair]:
            asked = predict("Which is faster?", **options)
            assert (asked.guess, asked.answer) == (None, None)
            asked.guess = value
            asked.reveal(value)
        ledger.file().unlink()


@pytest.mark.usefixtures("in_a_notebook")
def test_a_corrected_answer_rescores_the_same_guess():
    g = predict(QUESTION, CHOICES)
    g.guess = 384
    g.reveal(192)
    assert ledger.read_guess(QUESTION).right is False
    predictions._answered.clear()  # a restart
    predict(QUESTION, CHOICES).reveal(384)
    assert (ledger.read_guess(QUESTION).said, ledger.read_guess(QUESTION).right) == ("384", True)


@pytest.mark.usefixtures("in_a_notebook")
@pytest.mark.parametrize("has_ledger", [True, False])
def test_an_answer_that_a_headless_run_printed_counts_as_shown(has_ledger, monkeypatch, tmp_path):
    monkeypatch.setattr(ledger, "in_jupyter", lambda: has_ledger)
    predict(QUESTION, CHOICES).reveal(384)
    assert not (tmp_path / ledger.FILE).exists()  # nbval must not use up a learner's questions
    g = predict(QUESTION, CHOICES)
    g.guess = 384
    g.reveal(384)
    assert predictions.LATE in g._verdict()


@pytest.mark.usefixtures("in_a_notebook")
@pytest.mark.parametrize(("kind", "code"), [("choices", "22-1A"), ("number", "22-1=14"), ("order", "22-1C")])
def test_a_guess_after_run_all_gets_its_poll_code(kind, code, monkeypatch):
    with_a_reader(monkeypatch)
    arguments, guesses = KINDS[kind]
    answer = next(iter(guesses.values()))
    g = predict(QUESTION, id="22-1", **arguments)
    g.reveal(answer)
    waiting = g._held[2]
    g.guess = answer
    assert code in waiting.html
    assert code in g._output.html


@pytest.mark.slow
@pytest.mark.parametrize("allow_stdin", [True, False])
def test_only_the_request_decides_whether_an_answer_waits(allow_stdin, tmp_path, monkeypatch):
    if not allow_stdin:
        monkeypatch.setenv("JPY_SESSION_NAME", "other.ipynb")  # inherited by a headless run that a cell starts
    cell = nbformat.v4.new_code_cell("import ringlab as rl\nrl.predict('How many?', [3, 6]).reveal(6)")
    client = nbclient.NotebookClient(nbformat.v4.new_notebook(cells=[cell]), timeout=120)
    if allow_stdin:
        client.on_notebook_start = lambda notebook: setattr(client.kc, "allow_stdin", True)
    last = client.execute(cwd=str(tmp_path)).cells[0].outputs[-1]
    assert ("Answer: 6" in (last.get("text") or last.data["text/html"])) is not allow_stdin


@pytest.mark.usefixtures("in_a_notebook")
def test_who_has_not_guessed_is_asked_once_and_the_click_brings_the_answer(capsys, monkeypatch):
    g = predict(QUESTION, CHOICES)
    with_a_reader(monkeypatch)
    g.reveal(384)
    waiting = g._held[2]
    assert "Make a guess above" in waiting.html and "384" not in waiting.html
    assert (g.answer, g._widget.urged) == (None, True)
    front_end_sends(g._widget, choice=0)
    assert waiting.text == "Answer: 384"
    assert (g._widget.guess, g._widget.right, g._widget.answer, g._widget.urged) == (0, 1, "384", False)
    assert capsys.readouterr().out == ""


@pytest.mark.usefixtures("in_a_notebook")
def test_who_is_asked_and_runs_on_gets_the_answer(capsys, monkeypatch):
    g = predict(QUESTION, CHOICES)
    with_a_reader(monkeypatch)
    g.reveal(384)
    g.reveal(384)
    assert capsys.readouterr().out == "Answer: 384\n"
    assert (g.guess, g._widget.urged) == (None, False)
    front_end_sends(g._widget, choice=0)  # progress still asks for it
    assert (g.answer, g.guess, g._widget.right) == ("384", 192, 1)


@pytest.mark.usefixtures("in_a_notebook")
def test_who_runs_on_with_something_changed_gets_the_first_answer_too(capsys, monkeypatch):
    g = predict(QUESTION, CHOICES)
    with_a_reader(monkeypatch)
    said = []
    for value in (384, 768, 384):
        g.reveal(value)
        said.append(capsys.readouterr().out)
    assert said == ["", "Answer: 384\nThis time: 768\n", "Answer: 384\n"]
    front_end_sends(g._widget, choice=0)
    assert (g.answer, g._widget.answer, g._widget.urged) == ("384", "384", False)


@pytest.mark.usefixtures("in_a_notebook")
def test_a_lesson_that_runs_as_a_whole_is_never_held_up(capsys):
    predict(QUESTION, CHOICES).reveal(384)
    assert capsys.readouterr().out == "Answer: 384\n"


@pytest.mark.usefixtures("in_a_notebook")
def test_what_is_saved_shows_the_question_and_the_guess_and_no_answer_without_one():
    g = predict(QUESTION, CHOICES)
    assert "<b>Cut in four and sent round the ring: how many bytes?</b>" in g._output.html
    assert "192 &nbsp;|&nbsp; 384" in g._output.html
    g.reveal(384)
    assert "●" not in g._output.html and "nswer: 384" not in g._output.html
    g = predict("1 < 2?", ["<yes>", "no"])
    g.guess = "<yes>"
    assert "<b>● &lt;yes&gt;</b>" in g._output.html
    assert "You said &lt;yes&gt;. Run this cell (Shift+Enter) to change it." in g._output.html
    g.reveal("no")
    assert "You said &lt;yes&gt;. The answer: no." in g._output.html
    assert "<yes>" not in g._output.html


@pytest.mark.usefixtures("in_a_notebook")
def test_a_guess_is_there_again_after_the_kernel_is_gone(tmp_path):
    predict(QUESTION, CHOICES).guess = 768
    predictions._answered.clear()  # as in a new kernel
    g = predict(QUESTION, CHOICES)
    assert (g.guess, g.answer) == (768, None)
    g.guess = 384
    g.reveal(384)
    assert json.loads((tmp_path / ledger.FILE).read_text()) == {
        "version": 1,
        "predictions": {QUESTION: {"said": "384", "right": True}},
        "exercises": {},
    }


def test_the_plain_form_of_a_widget_has_no_address():
    from ringlab.views.widgets.guess import Buttons, Questions

    assert repr(Buttons(predict("Which?", [1, 2]))) == "Buttons('Which?')"
    assert "0x" not in repr(Questions(claims("before"), ["one"], ["yes", "no"]))


def test_a_typed_guess_goes_to_the_question_with_that_id(capsys):
    first, second = predict("First?", [1, 2], id="99-1"), predict("Second?", [Fraction(1, 2), 2])
    predictions.guess("99-1", 2)
    predictions.guess("Second?", "1/2")
    assert (first.guess, second.guess) == (2, Fraction(1, 2))
    assert capsys.readouterr().out.endswith("You said 2.\nYou said 1/2.\n")
    with pytest.raises(BadInput, match="'99-2' has not been asked"):
        predictions.guess("99-2", 2)


@pytest.mark.usefixtures("in_a_notebook")
@pytest.mark.parametrize(("guess", "beside"), [(None, None), (384, "✓"), (768, "✗")])
def test_the_guess_stands_beside_the_answer_but_not_in_its_text(guess, beside, monkeypatch, capsys):
    shown = []
    monkeypatch.setattr(predictions, "show_html", shown.append)
    g = predict(QUESTION, CHOICES)
    if guess:
        g.guess = guess
    g.reveal(384)
    assert capsys.readouterr().out == "Answer: 384\n"
    assert [f"{beside}</b> You said {guess}." in html for html in shown] == [True] * bool(guess)


@pytest.mark.usefixtures("in_a_notebook")
@pytest.mark.parametrize(
    ("folder", "warned"),
    [
        ("clone/notebooks", True),
        ("clone/my-lessons", False),
        ("clone/course", False),
        ("course/notebooks", False),  # a teacher's own repository
        ("notebooks", False),  # beside a clone that is called ringlab
    ],
)
def test_the_masters_of_another_clone_get_the_same_warning(folder, warned, tmp_path, monkeypatch):
    for clone in ("clone", "ringlab"):
        (tmp_path / clone / "ringlab").mkdir(parents=True)
        (tmp_path / clone / "ringlab" / "__init__.py").touch()
    (tmp_path / folder).mkdir(parents=True)
    monkeypatch.setattr(ledger, "_noticed", [])
    monkeypatch.setattr(ledger, "_folder", [tmp_path / folder])
    assert predict("First?", [1, 2])._output.note == ledger.NOT_KEPT * warned
    assert ledger.keep("exercises", "star", True) is not warned


@pytest.mark.usefixtures("in_a_notebook")
@pytest.mark.parametrize("in_masters", [True, False])
def test_the_first_question_among_the_masters_says_that_nothing_is_kept(in_masters, monkeypatch, capsys):
    monkeypatch.setattr(ledger, "_noticed", [])
    if in_masters:
        monkeypatch.setattr(ledger, "_folder", [ledger.ROOT / "notebooks"])
    first, second = predict("First?", [1, 2]), predict("Second?", [1, 2])
    assert (first._output.note, second._output.note) == (ledger.NOT_KEPT * in_masters, "")
    assert "not kept" not in first._output.html + first._output.text
    predictions.guess("First?", 1)
    predictions.guess("Second?", 1)
    assert capsys.readouterr().out.count("ringlab new-copy") == in_masters


# -- the five claims ---------------------------------------------------------------------------------------


@pytest.fixture
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    return tmp_path


def test_five_claims_one_true_two_false_two_depend():
    assert sorted(claim.verdict for claim in CLAIMS) == ["depends", "depends", "depends", "false", "true"]
    assert len({claim.key for claim in CLAIMS}) == 5


def test_the_survey_does_not_tell_its_answers(folder):
    text = repr(claims("before"))
    title, *lines = text.split("\n")
    assert title == "Before the course: true, false, or depends? This is not graded."
    assert lines == [f"{number}. {claim.text}" for number, claim in enumerate(CLAIMS, 1)]
    assert not any(claim.why in text for claim in CLAIMS)


def test_answers_are_kept_and_compared(folder):
    before = claims("before")
    before.answer(1, "true")
    before.answer(2, True)
    before.answer(2, "Depends")  # answers may change
    claims("after").answer(1, False)
    assert claims("before").answers == {"traffic": "true", "blocking": "depends"}
    assert claims("after").answers == {"traffic": "false"}
    compared = claims("compare")
    assert [row[1:4] for row in compared.rows[:3]] == [
        ("true", "false", "depends"),
        ("depends", "-", "depends"),
        ("-", "-", "true"),
    ]
    assert compared.table().split("\n")[1] == "traffic     true      false     depends (lesson 04)"
    assert "<td>true</td><td>false</td>" in compared._repr_html_()


def test_the_plain_form_is_the_same_whatever_was_answered(folder):
    texts = {when: repr(claims(when)) for when in ("before", "after", "compare")}
    for number in range(1, 6):
        claims("before").answer(number, "false")
        claims("after").answer(number, "depends")
    assert {when: repr(claims(when)) for when in texts} == texts


@pytest.mark.parametrize(
    "content",
    ["", "{", "[]", "null", '{"before": 3}', '{"before": {"traffic": "maybe", "x": "true"}}', "\x00\xff"],
)
def test_a_damaged_file_counts_as_unanswered_and_is_mended(folder, content):
    (folder / survey.FILE).write_text(content, encoding="latin-1")
    asked = claims("before")
    assert asked.answers == {}
    asked.answer(5, "depends")
    assert json.loads((folder / survey.FILE).read_text())["before"] == {"feedback": "depends"}


def test_a_folder_that_cannot_be_written_to_is_no_error(folder, monkeypatch):
    # root may write anywhere, so the refusal comes from the call itself
    def refuse(*args, **kwargs):
        raise PermissionError(13, "Permission denied")

    monkeypatch.setattr("ringlab.utils.json_files.atomic_write", refuse)
    asked = claims("before")
    asked.answer(1, "false")
    assert asked.answers == {"traffic": "false"}
    assert asked.note == "Not saved: this folder cannot be written to."
    assert [path.name for path in folder.iterdir()] == [LOCK]
    monkeypatch.undo()
    monkeypatch.chdir(folder)
    asked.answer(2, "true")  # it can be written to again
    assert claims("before").answers == {"traffic": "false", "blocking": "true"}


@pytest.mark.skipif(os.name != "posix", reason="elsewhere the current folder cannot be removed")
def test_a_folder_that_is_gone_is_no_error(tmp_path, monkeypatch):
    gone = tmp_path / "gone"
    gone.mkdir()
    monkeypatch.chdir(gone)
    gone.rmdir()
    asked = claims("after")
    asked.answer(3, "true")
    assert asked.given(3) == "true"
    assert claims("after").given(3) is None


def test_no_draft_stays_behind(folder):
    claims("before").answer(1, "false")
    assert sorted(path.name for path in folder.iterdir()) == [survey.FILE, LOCK]


def test_the_comparison_has_a_column_for_earlier_answers_only_if_some_were_saved(folder):
    assert "hidden>before" in claims("compare")._repr_html_()
    claims("before").answer(1, "true")
    assert "hidden>" not in claims("compare")._repr_html_()


def test_two_surveys_that_are_open_at_once_keep_each_other_s_answers(folder):
    first, second = claims("before"), claims("before")
    first.answer(1, "true")
    first.answer(2, "true")
    second.answer(3, "false")
    second.answer(1, "depends")
    first.answer(4, "false")  # what was changed elsewhere stays changed
    assert claims("before").answers == {
        "traffic": "depends",
        "blocking": "true",
        "bits": "false",
        "sharding": "false",
    }


@pytest.mark.parametrize("number", [0, 6, -1, True, "1", 1.5, None])
def test_claims_have_numbers_1_to_5(folder, number):
    with pytest.raises(BadInput, match="numbers 1 to 5"):
        claims("before").answer(number, "true")


def test_an_answer_is_one_of_three(folder):
    with pytest.raises(BadInput, match="one of true, false, depends"):
        claims("before").answer(1, "maybe")


def test_the_front_end_answers_claims(folder):
    from ringlab.views.widgets.guess import Questions

    asked = claims("before")
    asked._widget = questions = Questions(asked, [claim.text for claim in CLAIMS], survey.ANSWERS)
    for question, choice in {0: 1, 3: 2, 4: 7}.items():
        front_end_sends(questions, question=question, choice=choice)
    assert asked.answers == {"traffic": "false", "sharding": "depends"}
    assert questions.picked == [1, -1, -1, 2, -1]
    assert questions.note == "Saved."
    assert Questions(claims("before"), questions.texts, survey.ANSWERS).picked == [1, -1, -1, 2, -1]


# -- in a notebook -----------------------------------------------------------------------------------------

LESSON = [
    (
        "from ringlab.classroom.notebook_api.predictions import predict\n"
        "from ringlab.classroom.notebook_api.claims import claims"
    ),
    "g = predict('How many bytes?', [192, 384, 768])",
    "import numpy as np\ng.reveal(np.int64(384))",
    "g",
    "claims('before')",
    "claims('compare')",
]


def notebook(path, sources):
    book = nbformat.v4.new_notebook(cells=[nbformat.v4.new_code_cell(source) for source in sources])
    nbformat.write(book, path)
    return path


def executed(path):
    from nbclient import NotebookClient

    book = nbformat.read(path, as_version=4)
    where = {"metadata": {"path": path.parent}}
    NotebookClient(book, timeout=60, kernel_name="python3", resources=where).execute()
    nbformat.write(book, path)
    return book


@pytest.mark.slow
def test_saved_outputs_are_the_same_in_every_run_and_for_everybody(tmp_path):
    book = executed(notebook(tmp_path / "lesson.ipynb", LESSON))
    outputs = [cell.outputs for cell in book.cells]
    assert outputs[1][0].data["text/plain"] == "How many bytes?  [192 | 384 | 768]"
    assert "<b>How many bytes?</b>" in outputs[1][0].data["text/html"]
    assert "text/plain" not in outputs[1][1].data and WIDGET_MIME in outputs[1][1].data
    assert outputs[2][0].text == "Answer: 384\n"
    assert len(outputs[2]) == 1
    for output in (o for cell in outputs for o in cell):
        assert "0x" not in json.dumps(output)

    # with our settings nbval compares all of it, and nobody guesses there
    strict = [sys.executable, "-m", "pytest", "-p", "no:cacheprovider", "--nbval", "--nbval-current-env"]
    strict += ["-p", "ringlab.classroom.lab.outputs"]
    subprocess.run([*strict, "-c", os.devnull, str(tmp_path / "lesson.ipynb")], check=True, cwd=tmp_path)

    # a learner who guessed and answered saves the same outputs
    guessed = [*LESSON]
    guessed[2] = "g.guess = 192\n" + guessed[2]
    guessed[4] = "for i in range(5):\n    claims('before').answer(i + 1, 'true')\n" + guessed[4]
    mine = executed(notebook(tmp_path / "mine.ipynb", guessed))
    assert "You said 192." in mine.cells[2].outputs.pop().data["text/html"]  # beside the answer, and in HTML only
    for cell, other in zip(book.cells, mine.cells):
        for output, own in zip(cell.outputs, other.outputs, strict=True):
            assert output.get("text") == own.get("text")
            plain = [o.get("data", {}).get("text/plain") for o in (output, own)]
            assert plain[0] == plain[1]


# -- numbers and orders --------------------------------------------------------------------------------------


def test_a_number_is_guessed_freely_and_the_answer_is_printed_the_same(capsys):
    for guess in (None, 2, "2,100", 2149):
        predictions._answered.clear()
        g = predict("How many do 64 ranks take?", number="rounds")
        if guess is not None:
            g.guess = guess
        g.reveal(np.int64(2149))
        assert capsys.readouterr().out == "How many do 64 ranks take?  [a number of rounds]\nAnswer: 2149\n"
        assert (g.guessed == g.right) == (guess in (None, "2,100", 2149))  # a tenth off is near enough


def test_a_number_that_is_far_off_is_told_without_an_exponent():
    g = predict("How many, then?", number="")
    g.guess = 10
    g.reveal(4000)
    assert g.status().endswith("Yours was 400 times too low.")


def test_a_number_says_how_far_it_was_off():
    g = predict("How many?", number="")
    g.guess = 300
    assert g.status() == "You said 300. You can change your guess until you run the answer cell."
    g.reveal(2149)
    assert g.status() == "You said 300. The answer: 2149. Yours was 7.2 times too low."
    assert how_far(1, 2149) == "2,149 times too low"
    with pytest.raises(BadInput, match="is too late"):
        g.guess = 2149
    assert g.guess == 300
    with pytest.raises(BadInput, match="many is not a number"):
        predict("How much?", number="").guess = "many"


@pytest.mark.parametrize(
    ("typed", "number"),
    [("2,149", 2149), ("1 000", 1000), ("0,5", 0.5), ("1e3", 1000), ("-3", -3), ("1,234,567.5", 1234567.5),
     ("", None), ("nan", None), ("inf", None), ("2 and 3", None), ("9" * 500, None), (True, None), ([1], None)],
)  # fmt: skip
def test_numbers_are_read_as_people_write_them(typed, number):
    assert number_in(typed) == number


def test_an_order_is_one_answer(capsys):
    g = predict("The quickest first:", order=["ring", "star", "tree"])
    g.guess = ["star", "ring", "tree"]
    g.reveal(("tree", "ring", "star"))
    assert capsys.readouterr().out.split("\n")[:2] == [
        (
            "The quickest first:  [ring, star, tree | ring, tree, star | star, ring, tree | star, tree, ring | "
            "tree, ring, star | tree, star, ring]"
        ),
        "Answer: tree, ring, star",
    ]
    assert repr(predict("Who?", order=range(4))) == "Who?  [an order of 0, 1, 2, 3]"
    assert (g.guess, g.right == g.guessed) == (("star", "ring", "tree"), False)


@pytest.mark.parametrize(
    ("asked", "said"),
    [
        ({"choices": [1, 2], "number": "x"}, "give one of them"),
        ({"order": ["a"]}, "at least 2"),
        ({"order": list("abcde")}, "ask for 2 to 4"),
        ({"order": "ab"}, "choices are a list"),
        ({"number": 3}, "a question is a text"),
    ],
)
def test_a_question_of_no_kind_is_refused(asked, said):
    with pytest.raises(BadInput, match=said):
        predict("Which?", **asked)


@pytest.mark.usefixtures("in_a_notebook")
def test_what_is_typed_in_the_page_is_a_guess_and_is_there_again(monkeypatch):
    g = predict("How many?", number="rounds")
    assert "rl.guess('How many?', 100)" in g._output.html
    with_a_reader(monkeypatch)
    g.reveal(2149)
    assert g._widget.status == "Make a guess to see the answer."
    front_end_sends(g._widget, text="lots")
    assert g.guess is None
    front_end_sends(g._widget, text="300")
    assert (g._widget.guess, g._widget.closed) == ("300", True)
    assert "Yours was 7.2 times too low." in g._output.html
    predictions._answered.clear()
    assert predict("How many?", number="rounds").guess == 300


@pytest.mark.usefixtures("in_a_notebook")
@pytest.mark.parametrize("typed", ["2 0 1", "0 0 1", "2 0", "2 0 9", "x"])
def test_what_is_pressed_in_the_page_is_an_order(typed):
    g = predict("Which first?", order=["ring", 2, "tree"])
    front_end_sends(g._widget, text=typed)
    assert g.guess == (("tree", "ring", 2) if typed == "2 0 1" else None)
    assert g._widget.guess == ("2 0 1" if g.guess else "")


@pytest.mark.usefixtures("in_a_notebook")
def test_who_ran_past_an_order_reads_its_answer_beside_the_question_and_the_saved_page_does_not_tell_it():
    g = predict("Which first?", order=["ring", "tree"])
    assert g._widget.status == "Press them one after the other."
    g.reveal(["tree", "ring"])
    assert g._widget.status == "No guess this time. The answer: tree, ring."
    assert "answer:" not in g._output.html


def test_a_guess_is_drawn_into_a_figure_and_its_text_stays(capsys):
    figure = Figure("text", [], layout("t", {"type": "log"}, {}, shapes=[{"type": "rect"}]))
    g = predict("How many?", number="")
    assert g.mark(figure) is figure
    g.guess = 1000
    again = g.mark(figure)
    assert (repr(again), len(figure.layout["shapes"])) == ("text", 1)
    line, label = again.layout["shapes"][1], again.layout["annotations"][0]
    assert (line["x0"], line["x1"], line["xref"], line["yref"]) == (1000, 1000, "x", "paper")
    assert (label["x"], label["text"]) == (3, "your guess")  # of a logarithmic axis
    assert g.mark(figure, "y").layout["shapes"][1]["y0"] == 1000
    g.guess = 0
    assert g.mark(figure) is figure
