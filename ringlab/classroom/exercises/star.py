"""`door(p, k)`: the traffic in plus out of a server's network interface, in buffers, if k of p ranks are servers.

Judged against the counters of real code: the parameter server is run for up to 9 ranks and every k that gives all
servers equal shares, and what rank 0 sent and received is what the formula must say. One server is the star.
"""

import functools
import inspect
import math
from fractions import Fraction

import numpy as np

from ...algorithms import parameter_server_allreduce
from ...runs.run import run
from .asking import Raised, ask
from .case_checks import results_of
from .outcome import Outcome, judged, not_written

FIRST = (8, 2)  # the lesson's own case, and one that tells most wrong answers apart
RANKS = range(1, 10)


def usual():
    """All (p, k) in which k servers share p chunks evenly, the lesson's first, a single rank last."""
    every = [(p, k) for p in (*RANKS[1:], RANKS[0]) for k in range(1, p + 1) if p % k == 0]
    return [FIRST, *(question for question in every if question != FIRST)]


@functools.cache
def counted(p, k):
    """(buffers in, buffers out) of server 0, as a run counts them."""

    def served(chunks, rank, send, recv):
        return parameter_server_allreduce(chunks, rank, send, recv, servers=k)

    buffers = [np.ones(p)] * p
    shared = run(served, buffers, wire="virtual")
    return Fraction(shared.received[0], 8 * p), Fraction(shared.sent[0], 8 * p)


def fresh(rng):
    """Questions for who grades, by milestone."""
    shares = [(p, k) for p in range(2, 17) for k in range(2, p + 1) if p % k == 0]
    chosen = rng.choice(len(shares), 8, replace=False)
    stars = [(int(p), 1) for p in rng.choice(range(2, 17), 4, replace=False)]
    return {"one server": stars, "many servers": [*(shares[i] for i in chosen), (1, 1)]}


@judged
def check(door, questions=None):
    """An Outcome: whether `door(p, k)` is what the server's counters say, for P = 1 to 9. questions: other (p, k)."""
    if _takes_nbytes(door):
        return _check_star_bytes(door)
    asked = questions or usual()
    answers = ask(door, asked)
    if isinstance(answers, Outcome):
        return answers
    if answers[0] is None:
        return not_written(f"door{asked[0]} gives None", door)
    for question, said in zip(asked, answers):
        if isinstance(said, Raised):
            return Outcome(False, f"not right yet: door{question} raised {said.text}, at {said.where}")
        if isinstance(said, bool) or not isinstance(said, (int, float)):
            return Outcome(False, f"not right yet: door{question} gives {said}, but should return a multiple of S")
        if not _right(said, *question):
            return Outcome(False, _wrong(dict(zip(asked, answers)), *question))
    return Outcome(True, f"passed: matches the byte counts for P = {RANKS[0]} to {RANKS[-1]}, one server or many")


def _takes_nbytes(function):
    """Whether this is `star_bytes(p, nbytes)`, which the earliest copies of lesson 02 ask for."""
    return inspect.isfunction(function) and list(inspect.signature(function).parameters)[1:] == ["nbytes"]


def _check_star_bytes(star_bytes):
    asked = [(p, nbytes) for p in RANKS for nbytes in (64, 8000)]
    answers = results_of(f"star_bytes{asked[0]}", star_bytes, asked)
    for (p, nbytes), said in zip(asked, answers):
        call, expected = f"not right yet: star_bytes({p}, {nbytes})", sum(counted(p, 1)) * nbytes
        if said != expected:
            return Outcome(False, f"{call} gives {said}, but the root sends and receives {expected} bytes")
    return Outcome(True, f"passed: matches the byte counts for P = {RANKS[0]} to {RANKS[-1]}")


def _right(said, p, k):
    return isinstance(said, (int, float)) and _near(said, sum(counted(p, k)))


def _near(said, value):
    """Whether an answer is this value, also where it was rounded to two places."""
    return abs(said - value) < 0.0051


def _wrong(answers, p, k):
    said, (into, out) = answers[p, k], counted(p, k)
    text = (
        f"not right yet: door({p}, {k}) says {said:.4g} S, but a run counts {_short(into)} S in and {_short(out)} S out"
    )
    if p == 1:
        return f"{text}\nA single rank sends nothing."
    if all(_right(answers.get(question), *question) for question in usual() if question[0] == FIRST[0]):
        return f"{text}\nIt is right for {FIRST[0]} ranks. How does it depend on p?"
    hints = [
        (math.floor(into + out), "`//` rounds down, and the answer need not be an integer."),
        (into, "That is one direction. Count both the bytes received and the bytes sent."),
        (
            Fraction(2 * (p - 1), k),
            "That is its traffic as a server. It is a worker, too, and exchanges shards with the other servers.",
        ),
        (2 * (p - 1), "That is the star, where one server has the whole buffer."),
        (Fraction(2 * p, k), "A server sends nothing to itself. And it is a worker, too, with the other servers."),
        (
            Fraction(2 * (p - 1), k) + 2,
            "Nearly: as a worker it keeps its own shard, and exchanges those of the other servers.",
        ),
        (2 * (p - k), "Servers are workers, too: they send each other their shards."),
        (Fraction(2 * (p - k), k), "Servers are workers, too: they send each other their shards."),
        (Fraction(2 * (p - 1), p), "That is one direction of the ring. Here only k ranks serve."),
    ]
    hint = next((words for value, words in hints if _near(said, value)), None)
    return f"{text}\n{hint}" if hint else text


def _short(value):
    return f"{float(value):.4g}"
