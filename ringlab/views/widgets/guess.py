"""The buttons of `rl.predict` and the questions of `rl.claims`, as widgets.

Imported only when one is shown (anywidget takes a third of a second). The widgets hold texts and numbers, no
learner's values; `classroom` decides what they mean. A `frontend.Output` displays them.
"""

import traitlets

from ..built import _colours, script
from .widget import Widget, text_of


class Buttons(Widget):
    """One question, one button per choice. The front end sets `clicked`; the rest is set here."""

    _esm = script("guess")
    _css = _colours("widget") + text_of("guess.css")
    question = traitlets.Unicode().tag(sync=True)
    labels = traitlets.List(traitlets.Unicode()).tag(sync=True)
    clicked = traitlets.Int(-1).tag(sync=True)  # which button, by the front end
    guess = traitlets.Int(-1).tag(sync=True)  # which choice is the guess
    right = traitlets.Int(-1).tag(sync=True)  # which choice is the answer
    answer = traitlets.Unicode("").tag(sync=True)  # its text, empty until revealed
    urged = traitlets.Bool(False).tag(sync=True)  # whether the answer waits for a guess
    poll = traitlets.Unicode("").tag(sync=True)  # the sentence with the code of the guess

    def __init__(self, prediction):
        super().__init__(question=prediction.question, labels=list(prediction.labels))
        self._prediction = prediction
        self.refresh()
        self.observe(self._take, "clicked")

    def __repr__(self):
        return f"Buttons({self.question!r})"

    def _take(self, change):
        if change["new"] >= 0:
            self._prediction.choose(change["new"])
            self.clicked = -1  # so that the same button counts again after another guess

    def refresh(self):
        """Take over what the prediction knows."""
        asked = self._prediction
        with self.hold_sync():
            self.guess, self.right = (-1 if i is None else i for i in (asked.guessed, asked.right))
            self.answer, self.urged = asked.answer or "", asked.urged
            self.poll = asked._poll_note()


class Typed(Widget):
    """One question whose answer is a number, or an order of `things`. The front end sets `typed`, we the rest."""

    _esm = script("saying")
    _css = _colours("widget") + text_of("guess.css")
    question = traitlets.Unicode().tag(sync=True)
    unit = traitlets.Unicode().tag(sync=True)
    things = traitlets.List(traitlets.Unicode()).tag(sync=True)  # none: a number is asked for
    typed = traitlets.Unicode("").tag(sync=True)  # by the front end
    guess = traitlets.Unicode("").tag(sync=True)  # the number, or the numbers of the things in their order
    status = traitlets.Unicode("").tag(sync=True)
    closed = traitlets.Bool(False).tag(sync=True)  # the answer is out

    def __init__(self, prediction):
        super().__init__(question=prediction.question, unit=prediction.unit, things=list(prediction.things))
        self._prediction = prediction
        self.refresh()
        self.observe(lambda change: self._take(change["new"]), "typed")

    def __repr__(self):
        return f"Typed({self.question!r})"

    def _take(self, text):
        if text:
            self._prediction.typed(text)
            self.typed = ""  # so that the same counts again

    def refresh(self):
        """Take over what the prediction knows."""
        asked = self._prediction
        unguessed = asked.how if asked.answer is None else f"No guess this time. The answer: {asked.answer}."
        with self.hold_sync():
            self.guess = asked.shown_guess()
            self.status, self.closed = asked.status() or unguessed, asked.answer is not None


class Questions(Widget):
    """Several questions with the same answers, each a group of radio buttons. The front end sets `picked`."""

    _esm = script("questions")
    _css = _colours("widget") + text_of("guess.css")
    title = traitlets.Unicode().tag(sync=True)
    texts = traitlets.List(traitlets.Unicode()).tag(sync=True)
    choices = traitlets.List(traitlets.Unicode()).tag(sync=True)
    picked = traitlets.List(traitlets.Int()).tag(sync=True)  # per question, which choice; -1: none yet
    note = traitlets.Unicode("").tag(sync=True)

    def __init__(self, survey, texts, choices):
        self._survey = survey
        super().__init__(title=repr(survey).split("\n")[0], texts=list(texts), choices=list(choices))
        self.refresh()
        self.observe(self._take, "picked")

    def __repr__(self):
        return f"Questions({self.title!r})"

    def _take(self, change):
        for number, index in enumerate(change["new"], 1):
            if 0 <= index < len(self.choices) and self._survey.given(number) != self.choices[index]:
                self._survey.answer(number, self.choices[index])

    def refresh(self):
        """Take over what the survey knows."""
        given = [self._survey.given(number) for number in range(1, len(self.texts) + 1)]
        with self.hold_sync():
            self.picked = [self.choices.index(answer) if answer else -1 for answer in given]
            self.note = self._survey.note
