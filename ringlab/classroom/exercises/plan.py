"""`plan(sizes, cap, first)`: the assignment of gradients to buckets, as in PyTorch's DDP.

sizes: bytes of each array in forward order. The answer is the list of the buckets' bytes in the order in which they are
sent. Judged on small lists, where every rule shows, and on real networks.
"""

import math

from ...training.buckets import SHAPES
from ...utils.format_units import MIB
from ..harness.case_checks import _call_of, check_cases, is_vector, returned, returned_but
from ..harness.case_lists import seeded, split
from ..harness.failure import Diagnosis
from ..harness.list_answers import listed
from ..harness.outcome import judged
from ..harness.run_program import require_signature

NETWORKS = ("digits", "resnet18", "gpt2-small", "gpt2-medium")


def sizes_of(name):
    """Bytes of each array of a network, in forward order."""
    return [4 * math.prod(shape) for _, shape in SHAPES[name]]


def wanted(sizes, cap, first):
    """The bytes in each bucket. Unlike in `ringlab.training.buckets.plan`, `first` may exceed `cap`."""
    buckets, held = [], 0
    for size in reversed(sizes):
        held += size
        if held >= (cap if buckets else first):
            buckets.append(held)
            held = 0
    return [*buckets, held] if held else buckets


def fresh(rng):
    """Lists that can flag a graded answer, by milestone; {} are the networks."""

    def lists(size):
        return [
            (rng.integers(1, 99, size).tolist(), int(rng.integers(60, 300)), int(rng.integers(1, 60))) for _ in range(6)
        ]

    return {"small lists": lists(5), "long lists": lists(200), "real networks": []}


SMALL = [
    *(([5, 40, 30, 20, 10], 60, 25), ([400, 80, 120, 4], 200, 100), ([10, 20, 30], 25, 25), ([100], 1000, 10)),
    *(([3, 4], 20, 10), ([10, 10, 10], 10, 20), ([8, 1000, 8], 16, 8), ([1, 9], 4, 8), ([5, 5, 5, 5, 5, 5], 10, 5)),
    ([5, 50, 20, 15, 25, 40, 30, 10], 60, 10),
    *seeded(fresh),
]
MILESTONES = split(SMALL, "small lists", lambda sizes, *_: len(sizes) < 10, "long lists") | {"real networks": []}


@judged
def check(plan, questions=SMALL):
    """An Outcome: whether `plan(sizes, cap, first)` makes DDP's buckets.

    `questions` replaces the default test cases with tuples of (sizes, cap, first). The real models are always checked
    too.
    """
    require_signature(plan, "sizes", "cap", "first")
    signature = "plan_buckets(sizes, cap, first)"
    return check_cases(
        signature,
        plan,
        [*questions, *((sizes_of(name), 25 * MIB, MIB) for name in NETWORKS)],
        _diagnose,
        "GPT-2 small has 13 buckets, and the last holds 168.3 MiB",
        listed(plan),
        expected=wanted,
        mistakes=_mistakes,
        labels=[*(_call_of(signature, case) for case in questions), *(f"the plan of {name}" for name in NETWORKS)],
        fix="Buckets fill from the last tensor to the first. Each begins empty, and closes once it has reached its "
        "limit or no tensor is left.",
    )


def _diagnose(said, *case):
    if said == (right := wanted(*case)):
        return None
    if not isinstance(said, list) or not is_vector(said, len(said)):
        return returned_but(said, "it must return a list of sizes in bytes, one number per bucket")
    if len(right) <= 8:
        return Diagnosis(f"{returned(said)}, DDP makes {right}", "the buckets are not DDP's")
    if len(said) != len(right):
        return f"has {len(said)} buckets, DDP makes {len(right)}"
    place = next(i for i in range(len(right)) if said[i] != right[i])
    return f"has {said[place]} bytes in bucket {place}, DDP puts {right[place]} there"


def _mistakes(sizes, cap, first):
    full = wanted([1, *sizes], cap, first)[:-1]  # the buckets that reach their limit
    plans = {
        "in forward order. The backward pass finishes the last layer first": wanted(sizes[::-1], cap, first),
        "with `cap` as every limit. The first bucket has a limit of its own": wanted(sizes, cap, cap),
        "with `first` as every limit. It is for the first bucket only": wanted(sizes, first, first),
        "without the tensors left over at the end, which form a final bucket": full,
        "with an empty bucket at the end": [*full, sum(sizes) - sum(full)],
        "if no bucket may pass its limit. The tensor that does so still goes into the bucket": (
            _never_over(sizes, cap, first)
        ),
        "if a bucket stays open when it is exactly at its limit": wanted(sizes, cap + 1, first + 1),
        "if tensors are cut at `cap`. DDP never splits a tensor between buckets": _cut(sizes, cap),
    }
    return {f"Your result equals the plan {words}.": buckets for words, buckets in plans.items()}


def _never_over(sizes, cap, first):
    """Buckets that are closed before they would go over their limit."""
    buckets, held, limit = [], 0, first
    for size in reversed(sizes):
        if held and held + size > limit:
            buckets.append(held)
            held, limit = 0, cap
        held += size
    return [*buckets, held]


def _cut(sizes, cap):
    whole, rest = divmod(sum(sizes), cap)
    return [cap] * whole + [rest] * bool(rest)
