"""`plan(sizes, cap, first)`: the assignment of gradients to buckets, as in PyTorch's DDP.

sizes: bytes of each array in forward order. The answer is the list of the buckets' bytes in the order in which they are
sent. Judged against `ringlab.training.buckets.plan` on small lists, where every rule shows, and on real networks.
"""

import itertools
import math

from ...training.buckets import SHAPES
from ...training.buckets import plan as ours
from ...verdicts.units import MIB
from .arrays import listed
from .asking import Raised, ask
from .outcome import Outcome, judged, not_written
from .playing import takes

SMALL = [
    ([400, 80, 120, 4], 200, 100),
    ([10, 20, 30], 25, 25),
    ([5, 5, 5, 5, 5, 5], 10, 5),
    ([100], 1000, 10),
    ([8, 1000, 8], 16, 8),
]
NETWORKS = ("digits", "resnet18", "gpt2-small", "gpt2-medium")


def sizes_of(name):
    """Bytes of each array of a network, in forward order."""
    return [4 * math.prod(shape) for _, shape in SHAPES[name]]


def wanted(sizes, cap, first):
    """What `ringlab.training.buckets.plan` says, in bytes."""
    return [bucket.nbytes for bucket in ours(sizes, cap, first, itemsize=1)]


def fresh(rng):
    """Lists for who grades, by milestone; {} are the networks."""

    def lists(size):
        return [
            (rng.integers(1, 99, size).tolist(), int(rng.integers(60, 300)), int(rng.integers(1, 60))) for _ in range(6)
        ]

    return {"small lists": lists(5), "long lists": lists(200), "real networks": []}


@judged
def check(plan, questions=SMALL):
    """An Outcome: whether `plan(sizes, cap, first)` makes DDP's buckets. questions: other lists than SMALL."""
    refused = takes(plan, "sizes", "cap", "first")
    if refused is not None:
        return refused
    small_ones = questions
    questions = [*small_ones, *((sizes_of(name), 25 * MIB, MIB) for name in NETWORKS)]
    answers = ask(listed(plan), questions)
    if isinstance(answers, Outcome):
        return answers
    if answers[0] is None:
        return not_written("plan_buckets(sizes, cap, first) gives None", plan)
    for number, (question, said) in enumerate(zip(questions, answers)):
        small = number < len(small_ones)
        name = (
            f"plan_buckets({', '.join(map(str, question))})"
            if small
            else f"the plan of {NETWORKS[number - len(small_ones)]}"
        )
        if isinstance(said, Raised):
            return Outcome(False, f"not right yet: {name} raised {said.text}, at {said.where}")
        if said != wanted(*question):
            return Outcome(
                False, f"not right yet: {name} {_difference(said, wanted(*question))}{_hint(said, *question)}"
            )
    return Outcome(True, "passed: GPT-2 small has 13 buckets, and the last holds 168.3 MiB")


def _difference(said, right):
    if not isinstance(said, list):
        return f"gives {said}, but must return a list of sizes in bytes"
    if len(right) <= 8:
        return f"gives {said}, DDP makes {right}"
    if len(said) != len(right):
        return f"has {len(said)} buckets, DDP makes {len(right)}"
    place = _first_wrong(said, right)
    return f"has {said[place]} bytes in bucket {place}, DDP puts {right[place]} there"


def _first_wrong(said, right):
    return next(i for i, (a, b) in enumerate(itertools.zip_longest(said, right)) if a != b)


def _hint(said, sizes, cap, first):
    if not isinstance(said, list):
        return ""
    if any(isinstance(bucket, list) for bucket in said):
        return "\nReturn one number per bucket: the total bytes of its tensors."
    guesses = [
        (wanted(sizes[::-1], cap, first), "The backward pass computes the gradients of the last layer first."),
        (wanted(sizes, cap, cap), "The first bucket has a limit of its own."),
        (wanted(sizes, cap, first)[:-1], "The tensors left over at the end form a final bucket."),
        ([*wanted(sizes, cap, first), 0], "Do not add an empty bucket at the end."),
        (
            _never_over(sizes, cap, first),
            "The tensor that reaches the limit still goes into the bucket, which then closes.",
        ),
        (_past(sizes, cap, first), "A bucket also closes when it is exactly at its limit."),
        (_cut(sizes, cap), "DDP never splits a tensor between buckets."),
        (wanted(sizes, first, first), "The limit of the first bucket is for the first bucket only."),
    ]
    place = _first_wrong(said, wanted(sizes, cap, first))
    begins = (
        f"bucket {place}, counted from 0: it begins empty"
        if place
        else "the first bucket: it begins with the last tensor"
    )
    usual = f"Look at {begins}, and is closed as soon as it has reached its limit."
    return "\n" + next((words for guess, words in guesses if said == guess), usual)


def _never_over(sizes, cap, first):
    """Buckets that are closed before they would go over their limit."""
    buckets, held, limit = [], 0, first
    for size in reversed(sizes):
        if held and held + size > limit:
            buckets.append(held)
            held, limit = 0, cap
        held += size
    return [*buckets, held]


def _past(sizes, cap, first):
    """Buckets that are closed only when they are past their limit."""
    return wanted(sizes, cap + 1, first + 1)


def _cut(sizes, cap):
    whole, rest = divmod(sum(sizes), cap)
    return [cap] * whole + [rest] * bool(rest)
