"""`door(p, k)`: the traffic in plus out of a server's network interface, in buffers, if k of p ranks are servers.

Judged against the counters of real code: the parameter server is run for up to 9 ranks, with shards of equal
size, and what rank 0 sent and received is what the formula must say. One server is the star.
"""

import functools
import inspect
import math
from fractions import Fraction

import numpy as np

from ...algorithms import parameter_server_allreduce
from ...runs.run import run
from ...trace.source import signature_of
from ..harness.case_checks import _example_of, _is_close, check_cases, is_vector, returned, returned_but
from ..harness.case_lists import split
from ..harness.failure import Diagnosis
from ..harness.outcome import judged

FIRST = (8, 2)  # the lesson's own case, and one that tells most wrong answers apart
RANKS = range(1, 10)
_SUCCESS = f"matches the byte counts for P = {RANKS[0]} to {RANKS[-1]}"


def usual():
    """The lesson's (p, k), all others in which k divides p, and a few in which it does not."""
    every = [(p, k) for p in (*RANKS[1:], RANKS[0]) for k in range(1, p + 1) if p % k == 0]
    return [FIRST, *(question for question in every if question != FIRST), (3, 2), (7, 5), (8, 3)]


@functools.cache
def counted(p, k):
    """(buffers in, buffers out) of server 0, as a run counts them."""

    def served(chunks, rank, send, recv):
        shards = np.split(np.concatenate(chunks), k)  # equal even if k does not divide p
        shards += [np.empty(0)] * (p - k)
        summed = parameter_server_allreduce(shards, rank, send, recv, servers=k)
        return np.split(np.concatenate(summed), p)

    buffers = [np.ones(p * k)] * p
    shared = run(served, buffers, wire="virtual")
    return Fraction(shared.received[0], 8 * p * k), Fraction(shared.sent[0], 8 * p * k)


def fresh(rng):
    """Questions that can flag a graded answer, by milestone."""
    shares = [(p, k) for p in range(2, 17) for k in range(2, p + 1) if p % k == 0]
    chosen = rng.choice(len(shares), 8, replace=False)
    stars = [(int(p), 1) for p in rng.choice(range(2, 17), 4, replace=False)]
    return {"one server": stars, "many servers": [*(shares[i] for i in chosen), (1, 1)]}


MILESTONES = split(usual(), "one server", lambda p, k: k == 1 < p, "many servers")


@judged
def check(door, questions=None):
    """An Outcome: whether `door(p, k)` is what the server's counters say, for P = 1 to 9.

    `questions` replaces the default test cases with pairs of (p, k).
    """
    if _takes_nbytes(door):
        return _check_star_bytes(door)
    asked = questions or usual()
    return check_cases(
        f"door{asked[0]}",
        door,
        asked,
        _diagnose,
        f"{_SUCCESS}, one server or many",
        example=_example_of("door(p, k)", lambda p, k: sum(counted(p, k))),
        mistakes=_mistakes,
        same=_near,
        fix="A shard is S/k. A server exchanges its shard with every other rank. As a worker, it also exchanges one "
        "with every other server.",
    )


def _takes_nbytes(function):
    """Whether this is `star_bytes(p, nbytes)`, which the earliest copies of lesson 02 ask for."""
    return inspect.isfunction(function) and list(signature_of(function).parameters)[1:] == ["nbytes"]


def _check_star_bytes(star_bytes):
    def expected(p, nbytes):
        return sum(counted(p, 1)) * nbytes

    def diagnose(said, *case):
        return said != expected(*case) and f"{returned(said)}, but the root sends and receives {expected(*case)} bytes"

    asked = [(p, nbytes) for p in RANKS for nbytes in (64, 8000)]
    example = _example_of("star_bytes(p, nbytes)", expected)
    return check_cases(f"star_bytes{asked[0]}", star_bytes, asked, diagnose, _SUCCESS, example=example)


def _near(said, value):
    """Whether an answer is this value, also where it was rounded to two places."""
    return _is_close(said, value, atol=0.0051)


def _diagnose(said, p, k):
    into, out = map(float, counted(p, k))
    if not is_vector([said], 1):
        return returned_but(said, "it should return a multiple of S")
    counts = f"{into:.4g} S in and {out:.4g} S out, {into + out:.4g} S in all"
    if _near(said, into + out):
        return None
    return Diagnosis(f"says {said:.4g} S, but a run counts {counts}")


def _mistakes(p, k):
    if p == 1:
        return {}
    total = 2 * (p + k - 2) / k
    return {
        "That equals the traffic rounded down. It need not be an integer.": math.floor(total),
        "That equals the traffic in one direction.": total / 2,
        "That equals its traffic as a server. It is a worker, too, with the other servers.": 2 * (p - 1) / k,
        "That equals the traffic of the star, where one server has the whole buffer.": 2 * (p - 1),
        "That equals a shard to and from all p ranks. A server sends nothing to itself, and is a worker, too.": (
            2 * p / k
        ),
        "That is two shards too many. A rank sends nothing to itself, as a server or as a worker.": total + 2 / k,
        "That equals its traffic with the ranks that are not servers. Servers are workers, too.": 2 * (p - k) / k,
    }
