"""Stable ids for prediction questions, so that rewording a lesson loses nobody's guess.

A lesson passes the id to `rl.predict`, and it is stored with the guess. Lessons of version 0.1 have no ids:
`released_questions.json` maps their wording to one. Questions that share an id have equivalent choices in the same
order. A question with no id at all is identified by its text.
"""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any


@dataclass(frozen=True)
class Question:
    """One wording of a question. `choices` is empty if the answer is a typed number."""

    id: str
    text: str
    choices: tuple[str, ...]


@dataclass(frozen=True)
class StoredGuess:
    """A guess, with the question and the choice worded as the learner saw them."""

    text: str
    said: Any
    right: Any
    position: int | None
    late: bool = False  # made after the answer was printed, and so never scored

    def label_among(self, labels: Sequence[str]) -> Any:
        """The label of the same choice in another wording of the question."""
        if self.said not in labels and self.position is not None and 0 <= self.position < len(labels):
            return labels[self.position]
        return self.said


@cache
def released() -> dict[str, Question]:
    """The questions of version 0.1, and later ones that were retired, by their text.

    For each id the newest wording comes first.
    """
    rows = json.loads(Path(__file__).with_name("released_questions.json").read_text(encoding="utf-8"))
    return {row["text"]: Question(row["id"], row["text"], tuple(row["choices"])) for row in rows}


def question_id(text: str, entry: object = None) -> str:
    """The id of a question, given its text and, if there is one, its entry in a progress file."""
    if isinstance(entry, dict) and isinstance(stored := entry.get("id"), str):
        return stored
    return released()[text].id if text in released() else text


def guesses_by_id(predictions: Mapping[str, object]) -> dict[str, StoredGuess]:
    """Index the "predictions" of a progress or class file by question id, skipping malformed entries."""
    guesses = {}
    for text, entry in predictions.items():
        if not isinstance(entry, dict):
            continue
        said, position = entry.get("said"), entry.get("choice")
        if not isinstance(position, int):
            choices = released()[text].choices if text in released() else ()
            position = choices.index(said) if said in choices else None
        late = entry.get("late") is True
        wording = entry["text"] if isinstance(entry.get("text"), str) else text
        guesses[question_id(text, entry)] = StoredGuess(wording, said, entry.get("right"), position, late)
    return guesses
