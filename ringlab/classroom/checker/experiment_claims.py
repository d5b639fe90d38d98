"""A hand of eight claims for lesson 16: what is printed, and what comes out when it is tried.

What a learner's experiment gives is compared with both (`rl.check(experiment, what="root")`). What comes out is
measured each time, never written down.
"""

from typing import Any, NamedTuple

import numpy as np

from ...compression import saving
from ...numerics import count_replicas, normals, saved_drift
from ...runs.run import run
from ...training import buckets


class Card(NamedTuple):
    """name: of the card.  says: the claim.  printed: its value.  measure: a function that gives the right one.

    hints: what to look at in the lesson's experiment, and what to change there.  instead: an algorithm of which it is
    not so, where there is one: with that an experiment must give something else.
    """

    name: str
    says: str
    printed: Any
    measure: Any
    hints: tuple
    instead: str | None = None

    @property
    def found(self):
        """What comes out."""
        return self.measure()


def _root():
    star = run("star", ranks=8, wire="virtual")
    return (star.sent[0] + star.received[0]) / 64


def _opening():
    trace = run("ring", wire="virtual").trace
    sends = [event for event in trace.events if event.kind == "send" and event.round == 3]
    return sum(trace.owner(event.chunks[0]) == event.rank for event in sends)


def _messages():
    return run("ring", ranks=16, size=16, wire="virtual").messages[0]


def _bounded():
    few, many = (row.rms for row in saved_drift().curve("ring", "fp32") if row.p in (64, 1024))
    return round(many / few)


def _hidden():
    step = buckets.timeline([25e6] * 40, backward=0.1, ranks=8, alpha=1e-6, beta=1 / 50e9)
    return sum(bucket.end > step.backward for bucket in step.buckets)


def _touched():
    held = run("hierarchical", ranks=8, wire="virtual").trace.holds(7)
    return sum(any(5 in terms for terms in chunks) for chunks in held) - 1


def _sparse():
    return round(saving(0.001, 64))


def _repeat():
    x = [row.astype(np.float32) for row in normals(0, (4, 16))]
    return count_replicas([run("ring", x, wire="virtual").outputs[0] for _ in range(10)])


CARDS = {
    card.name: card
    for card in (
        Card(
            "root",
            "Collecting the gradients at one of 8 ranks, and sending the sum back, puts 2 buffers through its NIC.",
            2,
            _root,
            ("With how many ranks is the claim true?", "Take as many ranks as the claim speaks of: 8."),
            instead="ring",
        ),
        Card(
            "opening",
            "None of 4 ranks opens the all-gather phase with the chunk that it has just completed.",
            0,
            _opening,
            ("Rounds count from 0. Which is the first of the all-gather phase?", "Look at round 3."),
            instead="star",
        ),
        Card(
            "messages",
            "In a ring of 16, each device sends 30 messages.",
            30,
            _messages,
            ("Whose messages does the claim speak of?", "Take those of one rank: run.messages[0]."),
            instead="pass_around",
        ),
        Card(
            "bounded",
            "A ring that adds in float32 keeps its error: with 1,024 ranks it is 1 times that of 64.",
            1,
            _bounded,
            ("Which algorithm was measured, and in which format?", "The claim is about the ring, in float32."),
            instead="tree",
        ),
        Card(
            "hidden",
            "Of 40 buckets that leave early enough, 0 are still on their way when backward ends.",
            0,
            _hidden,
            ("A bucket that has started has not arrived.", "Ask when it ends, not when it starts."),
        ),
        Card(
            "touched",
            "In a hierarchy of two rings of 4 a failure stays in its ring: only 3 others need what rank 5 has.",
            3,
            _touched,
            ("Up to round 2, no data has left its group. What happens later?", "Look at the last round, 7."),
            instead="star",
        ),
        Card(
            "sparse",
            "Sending one number in a thousand makes 64 ranks send 500 times fewer bytes.",
            500,
            _sparse,
            ("How many ranks send here?", "Take as many ranks as the claim speaks of: 64."),
        ),
        Card(
            "repeat",
            "The same ranks with the same numbers give 1 result, however often the ring runs.",
            1,
            _repeat,
            ("How often does it run, and what changes each time?", "Let it be the ring each time, ten times."),
            instead="doubling",
        ),
    )
}
