"""Short codes that can be read out: 03-2B is lesson 03, its second question, choice B; 06-2=300 is a number."""

import re
from typing import NamedTuple

from ...utils.wording import listed
from ...verdicts import BadInput
from ..lessons.tour import TOUR
from .guess_values import number_in

LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWX"  # 24: the orders of four things
DASH = "[-\u2010-\u2015\u2212]"  # many programs make a longer one of it
CODE = re.compile(
    rf"(\d\d?[a-z]?|{TOUR})\s*{DASH}\s*(\d\d?)(?:[\s:(]*([A-X])|\s*=\s*(\S{{1,20}}))",
    re.IGNORECASE | re.ASCII,
)
LIKE_ONE = re.compile(
    rf"""(?<![\w-])(?:
        (?:\d+[a-z]?|{TOUR}){DASH}\d+(?:[a-z]+(?![\w-])|=\S+)  # 03-1B, and 03-1BB, of which is said that it is wrong
        | (?<!\d[:./])  # in "10:05 - 7B: 03-1A" a time and a name come first
          (?:\d\d?[a-z]?|{TOUR})[ \t]*{DASH}[ \t]*\d\d?  # 03 - 1 B, 03-1: b
          (?:[ \t]*=[ \t]*\S+ | [ \t:(]*(?!(?-i:a)[ \t]+[a-z])[a-x](?![\w-]))  # not the a of "see 03-1 a bit later"
    )""",
    re.IGNORECASE | re.ASCII | re.VERBOSE,
)


class Guess(NamedTuple):
    """A question, and the label of the choice that was taken."""

    question: str
    said: str


def code_of(question, guess, lessons, typed=False):
    """The code of a guess at a question that one of `lessons` (a list of Asked) asks, or None.

    question: its id.  guess: which choice it is, or the number itself where one was typed.
    """
    for asked in lessons:
        if question in asked.keys:
            end = f"={guess}" if typed else LETTERS[guess] if guess < len(LETTERS) else None
            return end and asked.codes[asked.keys.index(question)] + end
    return None


def number_of(lesson):
    """A lesson's number as it is written in its name: 3 is 03, 11B is 11b."""
    return lesson.lower().zfill(3 if lesson[-1:].isalpha() else 2)


def question_called(lesson, number, lessons):
    """(text, labels of the choices) of the question with a code such as 03-2; None when there is none."""
    code = f"{number_of(lesson)}-{int(number)}"
    for asked in lessons:
        if code in asked.codes:
            place = asked.codes.index(code)
            return asked.questions[place], asked.choices[place]
    return None


def read_code(code, lessons):
    """The Guess that a code stands for; BadInput when it stands for none."""
    found = CODE.fullmatch(code.strip())
    if found is None:
        raise BadInput(f"{code!r} is not a prediction code", "such as 03-2B: lesson 03, question 2, choice B")
    number = number_of(found[1])
    asked = next((asked for asked in lessons if asked.number == number), None)
    called = question_called(number, found[2], lessons)  # a renamed lesson keeps its questions' codes
    if called is None and asked is None:
        raise BadInput(f"{code}: there is no lesson {number}")
    if called is None:
        raise BadInput(f"{code}: lesson {number} asks {listed(asked.codes) if asked.codes else 'nothing'}")
    question, labels = called
    if found[4]:
        if labels or number_in(found[4]) is None:
            raise BadInput(f"{code}: that question has letters" if labels else f"{code}: {found[4]} is not a number")
        return Guess(question, str(number_in(found[4])))
    if not labels and any(f"{number}-{int(found[2])}" in one.computed for one in lessons):
        return Guess(question, found[3].upper())
    letter = LETTERS.index(found[3].upper())
    if letter >= len(labels):
        raise BadInput(f"{code}: that question has no choice {LETTERS[letter]}")
    return Guess(question, labels[letter])
