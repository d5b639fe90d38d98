"""Questions that are answered before the run.

`predict` asks, `reveal` answers. What is printed is the same for everybody, whoever guessed what, so a lesson
keeps its outputs; the guess is kept beside the learner's notebooks, and seen in HTML only.

This module knows no widgets. In Jupyter it asks `ringlab.views.widgets.guess` for the buttons; elsewhere the question
is one line of text, and the guess is made with `guess`.

One rule decides the score: the guess that stood when the answer was first shown counts, until `rl.reset`. Its state is
the question's `StoredGuess` in the ledger, which only `Prediction._keep` changes.
"""

import ast
from collections.abc import Iterable
from itertools import permutations

from ...runs.arguments import builtin_name
from ...utils import validate
from ...utils.entry_point import door
from ...utils.name_suggestions import EXAMPLES
from ...verdicts import BadInput
from ...views.widgets import stills
from ...views.widgets.frontend import Output, in_jupyter, library_call, show_html, takes_input, variable_of
from ..parsing.encoded_answers import decode
from ..records import ledger
from ..records.guess_values import how_far, number_in, one_line, orders, plain, same, several_choices
from ..records.question_ids import StoredGuess, question_id
from ..records.vote_codes import CODE, LETTERS, code_of
from .cell_order import question_above
from .claims import claims
from .progress import lessons

__all__ = ["Prediction", "claims", "guess", "predict"]

FIRST = "Make a guess above. If no answer appears here, run this cell again. To skip the question, run it twice."
LATE = " It is not scored, because the answer was shown before."

# A question that was answered stays answered when its cell runs again: (id, question and choices) -> Prediction.
# One whose answer was printed without a guess is here too. It is asked afresh, but no longer scored.
_answered: dict = {}
_asked: dict = {}  # id -> the Prediction that was last asked under it


@door
def predict(question, choices=None, *, number=None, order=None, id=None):
    """Ask for a prediction before an experiment. The guess can be changed until `reveal` shows the answer.

    Give exactly one of `choices`, `number` and `order`.

    Parameters
    ----------
    question
        The text of the question.
    choices
        At least two different values (numbers, text, booleans or tuples of these), shown as buttons.
    number
        Ask for a number in this unit, such as "rounds".
    order
        Ask for a ranking of these two to four things.
    id
        A stable name, such as "03-2", under which the guess is found again after the question is reworded.

    Examples
    --------
    >>> g = predict("How many bytes?", [192, 384, 768])
    How many bytes?  [192 | 384 | 768]
    >>> g.reveal(384)
    Answer: 384
    """
    if builtin_name(question) and not isinstance(choices, Iterable) and number is None and order is None:
        raise BadInput(f"{validate.shown(question)} is an algorithm, not a question with choices", EXAMPLES["predict"])
    kinds = {Prediction: choices, Number: number, Order: order}
    chosen = [kind for kind, what in kinds.items() if what is not None]
    if len(chosen) > 1:
        raise BadInput("a prediction has choices, a number or an order", "give one of them")
    kind = chosen[0] if chosen else Prediction
    asked = kind(question, kinds[kind])
    if id is not None:
        if not isinstance(id, str) or not id.strip():
            raise BadInput(f"id={id!r} is not a question id", 'use text such as "03-2"')
        asked.id = id
    for one in _answered.values():  # all must notice a reset before a question with the same words is stored
        one.recall()
    earlier = _answered.get((asked.id, repr(asked)), asked)
    if earlier.guessed is None:
        asked._last_stored = earlier._last_stored
    else:
        asked = earlier
    asked.recall()
    asked.show()
    _asked[asked.id] = asked
    return asked


def guess(question, value):
    """Answer a question of `predict` by typing, where its buttons do not appear.

    Parameters
    ----------
    question
        The id of the question, or its text if it has none. The question shows the line to type.
    value
        One of the choices, a number, or a list in the guessed order.

    Examples
    --------
    >>> asked = predict("How many rounds?", [3, 6, 12], id="rounds")
    How many rounds?  [3 | 6 | 12]
    >>> guess("rounds", 6)
    You said 6.
    """
    asked = _asked.get(question) if isinstance(question, str) else None
    if asked is None:
        raise BadInput(f"the question {validate.shown(question)} has not been asked", "run the cell that asks it first")
    asked.guess = value
    print(f"You said {asked.labels[asked.guessed]}.")
    if asked._note:  # it stands under the buttons, which this learner does not see
        print(asked._note)


def _is_literal(value):
    """Whether the repr of a value can be typed without importing anything."""
    try:
        ast.literal_eval(repr(value))
    except (SyntaxError, ValueError):
        return False
    return True


class Prediction:
    """A question, its choices, and the guess: None until one is made, and closed once the answer is out.

    `g.guess` is the chosen value. Where no buttons are shown, `g.guess = 384` makes the guess; after the answer a
    different one raises BadInput. `reveal(value)` prints the answer and closes the question.
    """

    def __init__(self, question, choices):
        self.question = one_line(question)
        self.id = question_id(self.question)
        self.choices = several_choices(choices)
        self.answer = None  # its text, once revealed
        self.right = None  # which choice that is
        self.guessed = None  # which choice was taken
        self._held = None  # (value, text, Output) of an answer that waits for a guess; no Output once it is skipped
        self._last_stored: StoredGuess | None = None  # as last seen in the ledger, or in its place if there is none
        self._widget = self._output = None
        self._note = ""

    def __repr__(self):
        return f"{self.question}  [{' | '.join(self.labels)}]"

    @property
    def labels(self):
        """The choices as they are shown, a tuple of texts."""
        return tuple(str(choice) for choice in self.choices)

    @property
    def code(self):
        """The guess as a code to read out, such as 03-2B: lesson 03, question 2, choice B; None before there is one."""
        return None if self.guessed is None else code_of(self.id, self.guessed, lessons(retired=True))

    def _poll_note(self):
        """The sentence that gives the guess as a code for a poll, or says that it is late. It reads no lesson."""
        if self.guessed is None:
            return ""
        if self._is_late():
            return LATE
        choice = f"={self.guess}" if isinstance(self, Number) else LETTERS[self.guessed : self.guessed + 1]
        return f" Code for a class poll: {self.id}{choice}" if CODE.fullmatch(self.id + choice) else ""

    @property
    def urged(self):
        """True while the answer waits for a guess."""
        return self._held is not None and self._held[2] is not None

    @property
    def guess(self):
        """The chosen value, or None."""
        return None if self.guessed is None else self.choices[self.guessed]

    @guess.setter
    def guess(self, value):
        index = self.index(value)
        if index is None and isinstance(value, str) and value in self.labels:
            index = self.labels.index(value)
        if index is None:
            raise BadInput(f"{plain(value)} is not one of the choices: {', '.join(self.labels)}")
        if not self.choose(index) and self.guessed != index:
            kept = "" if self.guessed is None else f"; it was {self.labels[self.guessed]}"
            raise BadInput(f"the answer is already shown, so this guess is too late{kept}")

    def choose(self, index):
        """Take the choice at `index` as the guess, unless the answer is out; True when it was taken."""
        self.recall()
        if self.answer is not None or index not in range(len(self.choices)):
            return False
        self.guessed = index
        if self._held is None:
            self._keep()
            return True
        value, text, place = self._held
        self._close(self.index(value), text)
        if place is not None:
            place.change(f"Answer: {text}", stills.answer(f"Answer: {text}") + self._verdict())
        return True

    def index(self, value):
        """Which choice equals `value` (numbers: to nine digits), or None."""
        value = plain(value)
        return next((i for i, choice in enumerate(self.choices) if same(choice, value)), None)

    def reveal(self, value=..., *, encoded=None):
        """Print the answer, the same line whatever was guessed; the buttons show whether the guess was right.

        value: what the run gave. A value that is none of the choices is printed, and said to be none of them. In
        Jupyter, a reader who has not guessed is asked to, once, and the question stays open until they do. The first
        answer stays: a cell that was changed and run again prints what came out this time, and the guess is judged by
        the first. A guess made after the answer was printed is not scored.

        encoded: stands for `value` in a learner's copy, so that the code does not give the answer away.
        """
        if (value is ...) == (encoded is None):
            raise BadInput("reveal takes one answer", "for example: reveal(14)")
        if encoded is not None:
            value = decode(encoded)
        if advice := self._meant_for_another(value):
            print(advice)
            return
        self.recall()
        text = self.in_words(value)
        if self._held is not None:  # run once more without a guess: what came out first is the answer
            first, told, _ = self._held
            self._held = first, told, None
            self._keep()
            print(f"Answer: {told}")
            if told != text:
                print(f"This time: {plain(value)}")
            return
        if self.answer not in (None, text):
            print(f"This time: {plain(value)}")
            return
        if self.answer is None and self.guessed is None and takes_input():
            self._held = value, text, Output(f"Answer: {text}", stills.answer(FIRST))
            self._refresh()
            return
        self._close(self.index(value), text)
        print(f"Answer: {text}", flush=True)
        if self.guessed is not None and in_jupyter():
            show_html(self._verdict())

    def _is_late(self) -> bool:
        """Whether the answer was printed before this guess: without any guess, or for another one that was scored."""
        stored = self._stored()
        if stored is None:
            return False
        if stored.right is None:
            return stored.late
        return bool(self._label_of(stored) != self.labels[self.guessed])

    def _meant_for_another(self, value):
        """What to say if this answer belongs to another question, else "".

        If a notebook keeps several questions in one variable, an answer cell gets the one that ran last.
        """
        if (name := variable_of(self)) is None:
            return ""
        other = question_above(name, self.question)
        if other is None and self.answer is None and not isinstance(self, Number) and self.index(value) is None:
            displaced = (one for one in _asked.values() if variable_of(one) is None and not isinstance(one, Number))
            other = next((one.question for one in displaced if one.index(value) is not None), None)
        if other in (None, self.question):
            return ""
        return (
            f'Nothing was marked: this is an answer to "{other}", but `{name}` now holds another question. '
            "Run the cells from that question down to this one again."
        )

    def _verdict(self):
        """The guess and whether it was right, as HTML to stand beside the answer."""
        said = f"You said {self.labels[self.guessed]}. {self._judged()}".strip() + self._poll_note()
        return stills.verdict(said, self.guessed == self.right)

    def _judged(self):
        """A sentence on the guess once the answer is out, or ""."""
        return "That is right." if self.guessed == self.right else ""

    def in_words(self, value):
        """An answer as it is printed."""
        right = self.index(value)
        return f"{plain(value)} (none of the choices)" if right is None else self.labels[right]

    def mark(self, figure, axis="x"):
        """The same `figure`, with a line where the learner's guess is on that axis; without a guess as it was.

        figure: one of ours for plotly, whose axis has the guess's unit. Its text stays as it is, so that a lesson saves
        the same for everybody.
        """
        if self.guess is None:
            return figure
        from ...views.figures.guessed import marked

        return marked(figure, self.guess, axis)

    def recall(self):
        """Start again from the ledger if something else has changed it: an earlier kernel, or `rl.reset` anywhere."""
        stored = self._stored()
        if stored == self._last_stored:
            return
        self._last_stored = stored
        self.guessed = self.right = self.answer = self._held = None
        if stored is not None and isinstance(said := self._label_of(stored), str):
            self._remembered(said)

    def _stored(self) -> StoredGuess | None:
        if ledger.file() is None:
            return self._last_stored
        for other in _answered.values():  # questions without an id share an entry if they have the same words
            is_namesake = other.id == self.id == self.question and repr(other) != repr(self)
            if is_namesake and other._last_stored and other._last_stored == ledger.read_guess(other.id):
                return self._last_stored
        return ledger.read_guess(self.id)

    def _label_of(self, stored: StoredGuess) -> object:
        return stored.label_among(self.labels)

    def _remembered(self, said):
        if said in self.labels:
            self.guessed = self.labels.index(said)

    def show(self):
        """Show the question: buttons in Jupyter, else its line of text."""
        if not in_jupyter():
            print(self)
            return
        if self._widget is None:
            try:
                self._widget = self._buttons()
            except ImportError:  # no anywidget: the guess can be typed
                pass
        self._note = self._note or ledger.notice()
        self._output = Output(repr(self), self.still(), self._widget, self._note)

    def _buttons(self):
        from ...views.widgets import guess

        return guess.Buttons(self)

    def still(self):
        """The question and the guess as HTML; the answer only for who guessed."""
        said = ""
        if self.guessed is not None:
            said = f"You said {self.labels[self.guessed]}."
            todo = "Run this cell (Shift+Enter) to change it." if self.answer is None else f"The answer: {self.answer}."
            said = stills.paragraphs(stills.escape(f"{said} {todo}{self._poll_note()}"))
        return stills.question(self.question, self.labels, self.guessed) + (said or self._how_to_type(self.choices[0]))

    def _how_to_type(self, example):
        value = repr(example) if _is_literal(example) else repr(self.labels[0])
        return stills.typed(library_call(f"guess({self.id!r}, {value})"))

    def _close(self, right, text):
        self.right, self.answer, self._held = right, text, None
        self._keep()

    def _keep(self):
        """Store a new guess, or that the answer was shown, and display it. A guess that was scored stays."""
        stored = self._stored()
        rescored = self.answer is not None and self.guessed is not None and not self._is_late()  # it may be corrected
        if stored is None or stored.right is None or rescored:
            said = None if self.guessed is None else self.labels[self.guessed]
            late = said is None or self._is_late()
            right = None if late or self.answer is None else self.guessed == self.right
            self._last_stored = StoredGuess(self.question, said, right, self.guessed, late)
            ledger.keep_guess(self.id, self._last_stored, takes_input())
        self._last_stored = self._stored()
        _answered[self.id, repr(self)] = self
        self._refresh()

    def _refresh(self):
        if self._widget is not None:
            self._widget.refresh()
        if self._output is not None:
            self._output.change(repr(self), self.still())


class Said(Prediction):
    """A question that is not answered by one button: a number is typed, or things are put in order."""

    unit = ""
    things: tuple = ()
    example: object = None  # how a guess may look
    how = ""  # to make one in the page

    def status(self):
        """What is to be said of the guess now."""
        if self.guess is None:
            return "Make a guess to see the answer." if self.urged else ""
        said = f"You said {self.labels[self.guessed]}."
        if self.answer is None:
            return f"{said} You can change your guess until you run the answer cell.{self._poll_note()}"
        return f"{said} The answer: {self.answer}. {self._judged()}".strip() + self._poll_note()

    def still(self):
        """The question as HTML, and what is to be said of the guess, or how to make one."""
        todo = self._how_to_type(self.example) if self.guess is None else ""
        asked = stills.paragraphs(f"<b>{stills.escape(self.question)}</b>", stills.escape(", ".join(self.things)))
        return asked + stills.paragraphs(stills.escape(self.status())) + todo

    def _buttons(self):
        from ...views.widgets import guess

        return guess.Typed(self)


class Number(Said):
    """A question whose answer is any number; a guess is right when it is at most a tenth off. `unit` may be empty."""

    example = 100

    def __init__(self, question, unit):
        super().__init__(question, [0, 1])
        self.unit = one_line(unit) if unit else ""
        self.choices = ()  # the guess, once there is one

    def __repr__(self):
        return f"{self.question}  [a number{f' of {self.unit}' if self.unit else ''}]"

    @property
    def guess(self):
        """The guessed number, or None."""
        return None if self.guessed is None else self.choices[0]

    @guess.setter
    def guess(self, value):
        found = number_in(value)
        if found is None:
            raise BadInput(f"{plain(value)} is not a number")
        self.recall()
        if self.answer is not None and found != self.guess:
            raise BadInput("the answer is already shown, so this guess is too late")
        self.choices = (found,)
        self.choose(0)

    @property
    def code(self):
        """The guess as a code to read out, such as 03-2=300; None before there is one."""
        return None if self.guess is None else code_of(self.id, self.guess, lessons(retired=True), typed=True)

    def index(self, value):
        """0 when the guess is near `value`, or None."""
        found = number_in(value)
        return 0 if self.guess is not None and found is not None and not how_far(self.guess, found) else None

    def in_words(self, value):
        """The answer, the same whatever was guessed."""
        return str(plain(value))

    def shown_guess(self):
        """The guess as it stands in the page."""
        return "" if self.guess is None else str(self.guess)

    def typed(self, text):
        """Take what was typed in the page, if it is a number and the answer is not out."""
        if self.answer is None and number_in(text) is not None:
            self.guess = text

    def _label_of(self, stored: StoredGuess) -> object:
        return stored.said  # its position is 0, whatever the number

    def _remembered(self, said):
        if number_in(said) is not None:
            self.choices, self.guessed = (number_in(said),), 0

    def _judged(self):
        found = number_in(self.answer)
        far = "" if found is None else how_far(self.guess, found)
        return f"Yours was {far}." if far else "Well guessed."


class Order(Said):
    """A question whose answer is an order of two to four things: its choices are all orders, as tuples."""

    how = "Press them one after the other."

    def __init__(self, question, things):
        found = several_choices(things)
        if len(found) > 4:
            raise BadInput(f"an order of {len(found)} things is more than one can guess", "ask for 2 to 4")
        super().__init__(question, permutations(found))  # as many as there are letters for codes
        self.things, self.example = tuple(map(str, found)), list(found)

    def __repr__(self):
        few = len(self.things) < 4
        return f"{self.question}  [{' | '.join(self.labels) if few else 'an order of ' + ', '.join(self.things)}]"

    @property
    def labels(self):
        """The orders as they are shown, a tuple of texts."""
        return orders(self.things)

    def shown_guess(self):
        """The numbers of the things in the guessed order, as `typed` takes them."""
        return "" if self.guess is None else " ".join(str(self.things.index(str(thing))) for thing in self.guess)

    def typed(self, text):
        """Take the numbers of the things in the order in which they were pressed."""
        pressed = [self.things[int(word)] for word in text.split() if word in ("0", "1", "2", "3")[: len(self.things)]]
        if ", ".join(pressed) in self.labels:
            self.choose(self.labels.index(", ".join(pressed)))

    def _judged(self):
        return "That is your order." if self.guessed == self.right else ""
