"""`sent(n, p, rank)`: how many elements a rank of a ring sends, for any buffer and any number of ranks.

Judged against counters: the ring itself is played with a send that only counts, for every n to 50 and P up to 9.
"""

import functools

import numpy as np

from ...algorithms import ring_allreduce
from ...algorithms.chunks import Chunks, bounds
from .asking import Raised, ask
from .outcome import Outcome, judged, not_written

RANKS, ELEMENTS = range(1, 10), range(51)
FIRST = (10, 4, 0)  # the lesson's own case is asked first
MODULO = "Chunk indices wrap around: take them modulo p."


@functools.cache
def counted(n, p, rank):
    """Elements that `rank` sends when the ring of p ranks runs on n elements: its program, with a send that counts."""
    chunks, lengths = Chunks(np.zeros(n), p), []
    ring_allreduce(chunks, rank, lambda part, dst: lengths.append(len(part)), lambda src: 0.0)
    return sum(lengths)


def usual():
    """All (n, p, rank), the lesson's first, a single rank last."""
    every = [(n, p, rank) for p in (*RANKS[1:], RANKS[0]) for n in ELEMENTS for rank in range(p)]
    first = [(FIRST[0], FIRST[1], rank) for rank in range(FIRST[1])]
    return [*first, *(question for question in every if question not in first)]


def fresh(rng):
    """Questions for who grades, by milestone: every rank of each ring."""

    def rings(lengths):
        return [(int(n), p, rank) for p in range(2, 13) for n in lengths(p) for rank in range(p)]

    return {
        "equal chunks": rings(lambda p: p * rng.integers(1, 90, 3)),
        "chunks of any length": [*rings(lambda p: rng.integers(0, 900, 5)), (int(rng.integers(1, 900)), 1, 0)],
    }


@judged
def check(sent, questions=None):
    """An Outcome: whether `sent(n, p, rank)` is what the ring's counters say. questions: other (n, p, rank)."""
    asked = questions or usual()
    answers = ask(sent, asked)
    if isinstance(answers, Outcome):
        return answers
    if answers[0] is None:
        return not_written(f"sent{asked[0]} gives None", sent)
    for question, said in zip(asked, answers):
        if isinstance(said, Raised):
            text = f"not right yet: sent{question} raised {said.text}, at {said.where}"
            return Outcome(False, f"{text}\n{MODULO}" if said.text.startswith("IndexError") else text)
        if said is True or said != counted(*question):
            return Outcome(False, _wrong(sent, question, said, answers, asked))
    return Outcome(True, f"passed: matches the ring for every n up to {ELEMENTS[-1]} and P up to {RANKS[-1]}")


def _wrong(sent, question, said, answers, asked):
    n, p, rank = question
    text = f"not right yet: sent({n}, {p}, {rank}) says {said}, but the ring sends {counted(*question)}"
    hint = _hint(dict(zip(asked, answers)), question)
    return f"{text}\n{hint}" if hint else text


def _hint(said, question):
    n, p = question[:2]
    if p == 1:
        return "A single rank sends nothing."
    sizes = [high - low for low, high in zip(bounds(n, p), bounds(n, p)[1:])]
    answer = said[question]
    if not isinstance(answer, (int, float)):
        return "The answer is a number of elements."
    theirs = [said.get((n, p, other)) for other in range(p)]  # none where an earlier rank raised

    def without(r, *missing):
        return 2 * n - sum(sizes[(r + place) % p] for place in missing)

    for beyond in (n // p, 0):  # what chunks p and p + 1 are without a modulo: as short as the last, or none
        on = [*sizes, beyond, beyond]
        if theirs == [2 * n - on[r + 1] - on[r + 2] for r in range(p)]:
            return MODULO
    guesses = [
        (lambda r: 2 * (p - 1) * n / p, "That is the average over all ranks. Chunks are of unequal length."),
        (lambda r: 2 * (p - 1) * n // p, "That is the average, rounded. Chunks are of unequal length."),
        (lambda r: 2 * (p - 1) * -(-n // p), "Not every chunk is as long as the longest."),
        (lambda r: 2 * (p - 1) * (n // p), "Not every chunk is as short as the shortest."),
        (lambda r: without(r, 0, 1), "That is what it receives, not what it sends. Which chunk does rank r own?"),
        (lambda r: 2 * without(r, 1, 2), "Each message is sent once."),
        (lambda r: 8 * without(r, 1, 2), "Count elements, not bytes."),
        (lambda r: without(r, 1, 1), "The all-gather skips a different chunk from the reduce-scatter."),
        (lambda r: n - sizes[(r + 1) % p], "That is the reduce-scatter only. Add the all-gather."),
        (lambda r: 2 * (p - 1) * sizes[r], "It sends its own chunk once, and then what it has just received."),
        (lambda r: 2 * n - sizes[(r + 1) % p], "That skips only one chunk. The all-gather skips one as well."),
        (lambda r: 2 * n, "A rank skips one chunk in each phase."),
        (lambda r: 2 * (p - 1), "Count elements, not messages."),
    ]
    return next((words for guess, words in guesses if [guess(r) for r in range(p)] == theirs), None)
