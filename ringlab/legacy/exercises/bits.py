"""`order(chunk, p)`: the order in which a ring of p ranks sums a chunk, as a list of ranks.

Judged against traces of the ring for P = 2 to 8. The first two may be swapped: a + b is b + a, to the last bit.
"""

import functools

from ...classroom.exercises._feedback import point_to
from ...classroom.exercises.arrays import listed
from ...classroom.exercises.asking import Raised, ask
from ...classroom.exercises.outcome import Outcome, judged, not_written, wrong
from ...numerics.orders import swapped
from ...runs.run import run

RANKS = range(2, 9)
FIRST = (2, 4)  # the lesson's own case is asked first


@functools.cache
def traced(p):
    """The orders of all chunks of a ring of p ranks, from its trace."""
    trace = run("ring", ranks=p, wire="virtual").trace
    return tuple(trace.order(chunk) for chunk in range(p))


def fresh(rng):
    """Questions that can flag a graded answer, by milestone."""
    large = int(rng.integers(9, 16))
    known = {"a ring of 4": [4], "small rings": range(2, 9), f"a ring of {large}": [large]}
    return {name: [(chunk, p) for p in rings for chunk in range(p)] for name, rings in known.items()}


MILESTONES = {
    name: [(chunk, p) for p in rings for chunk in range(p)]
    for name, rings in {"a ring of 4": [4], "smaller rings": [2, 3], "larger rings": RANKS[3:]}.items()
}


@judged
def check(order, questions=None):
    """An Outcome: whether `order(chunk, p)` is what the traces say.

    `questions` replaces the default test cases with pairs of (chunk, p).
    """
    every = [(chunk, p) for p in RANKS for chunk in range(p)]
    asked = questions or [FIRST, *(question for question in every if question != FIRST)]
    answers = ask(listed(order), asked)
    if isinstance(answers, Outcome):
        return answers
    if answers[0] is None or answers[0] == []:
        return not_written(f"order{asked[0]} gives {answers[0]}", order if answers[0] is None else None)
    for index, (question, said) in enumerate(zip(asked, answers)):
        point_to(case=index)
        chunk, p = question
        if isinstance(said, Raised):
            return said.outcome(f"order{question}")
        if not isinstance(said, list) or sorted(map(repr, said)) != sorted(map(repr, range(p))):
            return wrong(f"order{question} says {said}; each of the {p} ranks must appear once")
        if swapped(_as_added(said)) != swapped(traced(p)[chunk]):
            said_as = f"order{question} says {said}, the trace says {traced(p)[chunk]}"
            return wrong("\n".join([said_as, *_hint(chunk, p, said)]))
    return Outcome(True, f"passed: the traces agree for every chunk, P = {RANKS[0]} to {RANKS[-1]}")


def _as_added(ranks):
    """The order that adds these ranks one after the other."""
    first, *rest = ranks
    for rank in rest:
        first = (first, rank)
    return first


def _hint(chunk, p, said):
    cyclic = [(chunk + k) % p for k in range(p)]
    hints = [
        (list(range(p)), "That is how a star adds: every chunk in the same order."),
        (cyclic[::-1], "That is against the direction in which the chunk travels."),
        ([(chunk + 1 + k) % p for k in range(p)], "That begins one rank late. Which rank sends this chunk in round 0?"),
        (
            [(chunk - 1 + k) % p for k in range(p)],
            "That begins one rank early. Which rank sends this chunk in round 0?",
        ),
        ([(chunk - k) % p for k in range(p)], "The chunk starts there, but it travels to the next higher rank."),
    ]
    return [words for guess, words in hints if guess == said][:1]
