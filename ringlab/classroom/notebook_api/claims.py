"""Five sentences, asked before the course and again after it: true, false, or does it depend?

A lesson settles each by a run. The answers are kept in one small JSON file in the current folder, so that
`claims("compare")` can show what changed. What is printed is the same for everybody, whatever was answered.
"""

import html
from pathlib import Path
from typing import NamedTuple

from ...utils import validate
from ...utils.json_files import change_json, read_json
from ...verdicts import BadInput
from ...views.widgets import stills
from ...views.widgets.frontend import Output, in_jupyter, library_call

FILE = ".ringlab-claims.json"
ANSWERS = ("true", "false", "depends")
WHEN = ("before", "after")

_shown: dict = {}  # (when, path) -> the Survey that was displayed last


class Claim(NamedTuple):
    """A statement, what the course finds, why, and the lesson that shows it."""

    key: str
    text: str
    verdict: str
    why: str
    lesson: str


CLAIMS = (
    Claim(
        "traffic",
        "In a ring, the bytes that each rank sends do not depend on the number of ranks.",
        "depends",
        "Each rank sends 2(P-1)/P buffers. That is nearly constant for large P, but rises by 75% from 2 to 8 ranks.",
        "04",
    ),
    Claim(
        "blocking",
        "If every rank in a ring sends before it receives, they all wait for each other forever.",
        "depends",
        "This deadlock needs sends that block and a message too large to buffer. Small messages hide the bug.",
        "05",
    ),
    Claim(
        "bits",
        "With the same data and random seed, a different number of ranks can train a very slightly different model.",
        "true",
        "The order of the additions changes, and floating-point addition is not associative.",
        "08",
    ),
    Claim(
        "sharding",
        "If each rank updates only its own part of the model, the ranks exchange fewer bytes.",
        "false",
        "This sharding saves memory. A reduce-scatter and an all-gather move as many bytes as the all-reduce.",
        "11b",
    ),
    Claim(
        "feedback",
        "If each rank sends only the few largest numbers in its gradient and discards the rest, training fails.",
        "depends",
        "Without error feedback it can diverge when the ranks' gradients disagree, but often it is only slower.",
        "12",
    ),
)


def claims(when):
    """Ask whether five statements are true, before and after the course, or compare the two sets of answers.

    Make it the last line of a cell. Jupyter then shows buttons, and each answer is saved at once in
    `.ringlab-claims.json` in the current folder. If that folder is not writable, the answers last as long as the
    kernel. To answer without buttons, call `rl.claims("before").answer(1, "false")`.

    Parameters
    ----------
    when
        "before" or "after" to answer, or "compare" for a table of both.
    """
    if isinstance(when, str) and when == "compare":
        return Comparison(_file())
    if isinstance(when, str) and when in WHEN:
        return Survey(when, _file())
    raise BadInput(f'claims are asked "before" or "after", or shown by "compare", not {validate.shown(when)}')


class Survey:
    """One round of the five questions. `answers` maps a claim's key to "true", "false" or "depends"."""

    def __init__(self, when, path):
        self.when, self.path = when, path
        self.answers = load(path)[when]
        self._unsaved = {}  # those given here that are in no file yet
        self.note = ""
        self._widget = self._output = None

    def __repr__(self):
        asked = f"{self.when.capitalize()} the course: {', '.join(ANSWERS[:-1])}, or {ANSWERS[-1]}?"
        return "\n".join([f"{asked} This is not graded.", *_numbered(c.text for c in CLAIMS)])

    def given(self, number):
        """The answer to claim `number` (1 to 5), or None."""
        return self.answers.get(CLAIMS[_number(number) - 1].key)

    def answer(self, number, value):
        """Answer claim `number` (1 to 5) with "true", "false" or "depends", and save; it may be changed."""
        number, value = _number(number), " ".join(str(value).lower().split())  # so that True and False will do
        if value not in ANSWERS:
            raise BadInput(f"an answer is one of {', '.join(ANSWERS)}, not {value}")
        self._unsaved[CLAIMS[number - 1].key] = value
        self.answers |= self._unsaved
        if save(self.path, self.when, self._unsaved):
            self.note, self._unsaved = "Saved.", {}
        else:
            self.note = "Not saved: this folder cannot be written to."
        self._refresh()
        shown = _shown.get((self.when, self.path), self)
        if shown is not self:  # a typed answer comes through a Survey of its own
            shown.answers |= self.answers
            shown.note = self.note
            shown._refresh()

    def _refresh(self):
        if self._widget is not None:
            self._widget.refresh()
        if self._output is not None:
            self._output.change(repr(self), self.still())

    def _ipython_display_(self):
        if not in_jupyter():
            print(self)
            return
        if self._widget is None:
            try:
                from ...views.widgets import guess

                self._widget = guess.Questions(self, [claim.text for claim in CLAIMS], ANSWERS)
            except ImportError:  # no anywidget: answers can be typed
                pass
        self._output = Output(repr(self), self.still(), self._widget)
        _shown[self.when, self.path] = self

    def still(self):
        """The questions and what was answered, as HTML."""
        asked = (stills.question(f"{n}. {c.text}", ANSWERS, self._chosen(c)) for n, c in enumerate(CLAIMS, 1))
        return "".join(asked) + stills.typed(library_call(f'claims("{self.when}").answer(1, "depends")'))

    def _chosen(self, claim):
        answer = self.answers.get(claim.key)
        return None if answer is None else ANSWERS.index(answer)


class Comparison:
    """What was answered before and after, beside what the course found.

    The plain form leaves the answers out, so it is the same for everybody; `table()` and the HTML have them.
    """

    def __init__(self, path):
        answers = load(path)
        self.before, self.after = (answers[when] for when in WHEN)

    def __repr__(self):
        found = (f"{c.text}\n   {c.verdict} (lesson {c.lesson}): {c.why}" for c in CLAIMS)
        return "\n".join(_numbered(found))

    @property
    def rows(self):
        """Per claim: (text, before, after, verdict, why, lesson); an answer not given is a dash."""
        return [
            (c.text, self.before.get(c.key, "-"), self.after.get(c.key, "-"), c.verdict, c.why, c.lesson)
            for c in CLAIMS
        ]

    def table(self):
        """Text: one line per claim with both answers and the verdict."""
        lines = [f"{'':12}{'before':10}{'after':10}the course found"]
        for claim, (_, before, after, verdict, _, lesson) in zip(CLAIMS, self.rows):
            lines.append(f"{claim.key:12}{before:10}{after:10}{verdict} (lesson {lesson})")
        return "\n".join(lines)

    def _repr_html_(self):
        left = 'style="text-align:left;font-weight:normal"'
        hidden = "" if self.before else " hidden"  # only earlier editions of lesson 00 ask beforehand
        head = f'<th scope="col"></th><th scope="col"{hidden}>before</th><th scope="col">your answer</th>'
        head += f'<th scope="col" {left}><b>the course found</b></th>'
        body = "".join(
            f'<tr><th scope="row" {left}>{html.escape(text)}</th><td{hidden}>{before}</td><td>{after}</td>'
            f"<td {left}><b>{verdict}</b> (lesson {lesson}): {html.escape(why)}</td></tr>"
            for text, before, after, verdict, why, lesson in self.rows
        )
        return f"<table><thead><tr>{head}</tr></thead><tbody>{body}</tbody></table>"


def _number(number):
    found = validate.as_count(number)
    if found is None or not 1 <= found <= len(CLAIMS):
        raise BadInput(f"claims have numbers 1 to {len(CLAIMS)}, not {validate.shown(number)}")
    return found


def _file():
    try:
        return Path(FILE).absolute()  # answers stay where the notebook started, even after a chdir
    except OSError:  # the folder is gone; then nothing is loaded or saved
        return Path(FILE)


def load(path):
    """{"before": {key: answer}, "after": {...}} from `path`; what cannot be read counts as unanswered."""
    return _answers(read_json(path))


def _answers(kept):
    keys, answers = {claim.key for claim in CLAIMS}, {}
    for when in WHEN:
        given = kept[when].items() if isinstance(kept.get(when), dict) else ()
        answers[when] = {key: value for key, value in given if key in keys and value in ANSWERS}
    return answers


def save(path, when, answers):
    """Put `answers` into the file, keeping all others; False when the folder cannot be written to."""

    def enter(kept):
        return kept | {when: _answers(kept)[when] | answers}

    return change_json(path, enter)


def _numbered(texts):
    return (f"{number}. {text}" for number, text in enumerate(texts, 1))
