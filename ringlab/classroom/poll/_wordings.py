"""Give each question id one wording in a poll, and report the ids that have several."""

from collections import defaultdict
from collections.abc import Mapping, Sequence

from ...utils.wording import listed
from ..notebook_api.progress import Asked
from ..records.question_ids import Question, StoredGuess, released

Votes = Mapping[str, Sequence[StoredGuess]]  # by question id


def unify(lessons: Sequence[Asked], votes: Votes) -> tuple[list[Asked], dict[str, str]]:
    """Return the lessons with the wording that most voters saw, and warnings by the text of their question."""
    chosen: dict[str, Question] = {}
    warnings: dict[str, str] = {}
    for key, wordings in _wordings(lessons).items():
        shown = _most_seen(list(wordings), votes.get(key, ()))
        if shown.text in warnings:  # another id has this text, by which the poll tells questions apart
            shown = Question(key, f"{shown.text} ({key})", shown.choices)
        chosen[key] = shown
        computed = any(key in asked.computed for asked in lessons)  # what students saw then differs from the source
        warnings[shown.text] = _warning(shown, wordings, () if computed else votes.get(key, ()))
    unified = []
    for asked in lessons:
        texts = tuple(chosen[key].text for key in asked.keys)
        choices = tuple(chosen[key].choices for key in asked.keys)
        unified.append(asked._replace(questions=texts, choices=choices, ids=asked.keys))
    return unified, warnings


def _wordings(lessons: Sequence[Asked]) -> dict[str, dict[Question, str]]:
    """For each id, its wordings and their lessons. The lesson that the id is named after comes first."""
    found: dict[str, dict[Question, str]] = defaultdict(dict)
    for at_home in (True, False):
        for asked in lessons:
            for key, text, choices in zip(asked.keys, asked.questions, asked.choices):
                if key.startswith(f"{asked.number}-") == at_home:
                    found[key].setdefault(Question(key, text, choices), asked.lesson)
    return found


def _saw(vote: StoredGuess, wording: Question) -> bool:
    return vote.text == wording.text and (not wording.choices or vote.said in wording.choices)


def _most_seen(wordings: Sequence[Question], votes: Sequence[StoredGuess]) -> Question:
    """Return the wording with most votes, and append the further choices of longer ones."""
    best = max(wordings, key=lambda wording: sum(_saw(vote, wording) for vote in votes))
    choices = best.choices
    if choices:
        for other in wordings:
            choices += other.choices[len(choices) :]
    return Question(best.id, best.text, choices)


def _warning(shown: Question, wordings: Mapping[Question, str], votes: Sequence[StoredGuess]) -> str:
    places = list(wordings.values())
    known = [*wordings, *released().values()]
    if unknown := sum(not any(_saw(vote, wording) for wording in known) for vote in votes):
        places.append(f"{unknown} of the students' copies")
    if len(places) == 1:
        return ""
    warning = f"The id {shown.id} has different wordings in {listed(places)}. Their votes are counted together"
    if shown.choices and (others := sum(vote.label_among(shown.choices) not in shown.choices for vote in votes)):
        warning += f", except for {others} with another choice"
    return f"{warning}. Give a changed question a new id."
