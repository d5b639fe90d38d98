"""`blame(waiting)`: the rank that causes a stall, given which rank waits for which.

waiting: pairs (rank, whom it waits for) of all ranks that can still say so. The answer is the rank that others wait for
and that is not in the list itself: it says nothing.
"""

from ..feedback.example import literal
from ..harness.attempt_reports import point_to
from ..harness.case_checks import _example_of, results_of
from ..harness.case_lists import seeded, split
from ..harness.failure import Diagnosis
from ..harness.list_answers import listed
from ..harness.outcome import Outcome, judged, wrong


def _ring(ranks, dead):
    """Who waits for whom when one of a ring is gone: each for the rank before it."""
    return [(rank, (rank - 1) % ranks) for rank in range(ranks) if rank != dead]


CASES = [  # (waiting, to blame, what it is a case of, what to look at)
    (_ring(4, 2), 2, "a ring of 4", "Rank 3 waits for a rank that has not reported. Which one?"),
    (_ring(8, 0)[4:] + _ring(8, 0)[:4], 0, "a ring of 8", "Follow the chain from any rank to its end."),
    (
        [(0, 3), (1, 0), (2, 0), (4, 0)],
        3,
        "a star whose root waits for one of its leaves",
        "Three wait for the root, but the root waits as well: the rank with the most waiters need not be the cause.",
    ),
    ([(1, 0), (2, 0), (3, 2), (5, 4), (4, 0), (6, 4), (7, 6)], 0, "a tree", "All chains end in the same rank."),
    ([(0, 1)], 1, "one rank that waits", "The first rank of the pair is waiting for the second."),
    (_ring(3, 2), 2, "a ring of 3", "Any rank can fail, including the last."),
]


def fresh(rng):
    """Cases that can flag a graded answer, by milestone: rings, and trees whose ranks have any numbers."""
    rings = [(_ring(ranks, dead), dead) for ranks in (5, 9) for dead in [int(rng.integers(ranks))]]
    trees = []
    for ranks in (6, 10, 15):
        numbers = rng.permutation(ranks).tolist()
        waiting = [(numbers[i], numbers[int(rng.integers(i))]) for i in rng.permutation(range(1, ranks))]
        trees.append((waiting, numbers[0]))
    hint = "Follow the chain from any rank to its end."
    known = {"rings": (rings, "a ring"), "trees": (trees, "a tree")}
    return {part: [(*case, name, hint) for case in cases] for part, (cases, name) in known.items()}


CASES += seeded(fresh)
MILESTONES = split(CASES, "rings", lambda waiting, dead, *_: sorted(waiting) == _ring(len(waiting) + 1, dead), "trees")


@judged
def check(blame, questions=CASES):
    """An Outcome: whether the silent rank is found in a ring, a star and a tree.

    `questions` replaces the default test cases with tuples of (waiting, the silent rank, a label, a hint).
    """
    labels = [f"{name}: it" for _, _, name, _ in questions]
    cases = [(waiting,) for waiting, *_ in questions]
    example = _example_of("blame(waiting)", lambda waiting: questions[cases.index((waiting,))][1])
    answers = results_of("blame(waiting)", blame, cases, listed(blame), labels, example)
    for said, (waiting, right, name, hint) in zip(answers, questions):
        if isinstance(said, bool) or said != right:
            point_to(example=example(said, waiting), fix=hint)
            text = f"{name}, {waiting}: you say {literal(said)}, it is rank {right}"
            return wrong(Diagnosis(f"{text}\n{_by(said, waiting)}", _by(said, waiting)))
    return Outcome(True, f"passed: found in {len(questions)} of {len(questions)} stalls, in rings and trees")


def _by(said, waiting):
    """Why that answer cannot be the cause."""
    if type(said) is not int:
        return "The result must be the number of one rank."
    if said in dict(waiting):
        return f"Rank {said} is itself waiting for rank {dict(waiting)[said]}."
    return "No rank is waiting for that one, so it cannot be the cause."
