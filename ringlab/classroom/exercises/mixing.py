"""`links(ranks)`: the edges of a graph on which gossip converges fast, with at most four neighbours per rank.

Judged by a run: rounds until a thousandth of the first distance is left, from the start that takes longest.
"""

import numpy as np

from ...training.gossip import graph_of, run
from ...training.gossip.graphs import mixing, rounds_to
from ...utils import validate
from ...verdicts import BadInput
from ..feedback.example import NO_RESULT, Example, Words, call_of, literal
from ..harness.attempt_reports import point_to
from ..harness.call_function import Raised, ask
from ..harness.failure import Diagnosis
from ..harness.list_answers import listed
from ..harness.outcome import Outcome, judged, not_written, wrong
from ..harness.rank_problems import is_stub

RANKS, NEIGHBOURS, MOST = 16, 4, 20


def fresh(_):
    """For who grades. There is one question only; its answer is tried out, so a right one cannot be a guess."""
    return {"16 ranks": RANKS}


@judged
def check(links, questions=RANKS):
    """An Outcome: whether 16 ranks agree within 20 rounds on these links. questions: another number of ranks.

    More ranks are allowed the rounds of a ring with chords of length sqrt(ranks), if those are more.
    """
    ranks = validate.whole("questions", questions, 3, 256, "it is the number of ranks, from 3 to 256")
    ring = [(rank, (rank + 1) % ranks) for rank in range(ranks)]
    chords = [(rank, (rank + round(ranks**0.5)) % ranks) for rank in range(ranks)] * (ranks > RANKS)
    most = max(MOST, rounds_to(graph_of(ring + chords))) if chords else MOST
    answers = ask(listed(links), [(ranks,)])
    wanted = Words(f"links with at most {NEIGHBOURS} neighbours per rank, on which gossip takes at most {most} rounds")
    _point_to_links(0, answers, wanted, ranks=ranks)
    if isinstance(answers, Outcome):
        return answers
    graph = graph_from(answers[0], links, ranks)
    if isinstance(graph, Outcome):
        return graph
    crowded = max(range(ranks), key=lambda rank: len(graph.neighbours[rank]))
    if len(graph.neighbours[crowded]) > NEIGHBOURS:
        text = f"rank {crowded} has {len(graph.neighbours[crowded])} neighbours"
        neighbours = literal(sorted(graph.neighbours[crowded]))
        return wrong(f"{text}: {neighbours}\nFour are allowed, and a link counts for both of its ranks.")
    if rounds_to(graph) > most:
        text = f"it takes {rounds_to(graph)} rounds, and {most} are allowed"
        gap = 1 - np.sort(abs(np.linalg.eigvalsh(mixing(graph))))[-2]
        return wrong(f"{text}\nThe spectral gap is {gap:.3g}, and must exceed {1 - 1e-3 ** (1 / most):.3g}.")
    _, vectors = np.linalg.eigh(mixing(graph))  # the slowest start is one of its columns
    rounds = max(run("neighbours", graph, most, vectors[:, i]).rounds_to() or 0 for i in (0, -2))
    torus = " and a torus of 4 x 4 takes 14" * (ranks == RANKS)
    return Outcome(True, f"passed: {rounds} rounds, where a ring takes {rounds_to(graph_of(ring))}{torus}")


def _point_to_links(case, answers, wanted, **arguments):
    failed = isinstance(answers, Outcome) or isinstance(answers[case], Raised)
    point_to(case=case, example=Example(call_of("links", **arguments), wanted, NO_RESULT if failed else answers[case]))


def graph_from(said, links, ranks, *more):
    """The Graph of a learner's links, or the Outcome that says why they make none."""
    called = f"links({', '.join(map(str, (ranks, *more)))})"

    def refused(problem):
        return wrong(Diagnosis(f"{called} {problem}", f"it {problem}"))

    if isinstance(said, Raised):
        return said.outcome(called)
    if said is None or (said == [] and is_stub(links)):
        return not_written(f"{called} gives {said}", links)
    form = f"must return a list of pairs of ranks 0 to {ranks - 1}"
    if not isinstance(said, list):
        return refused(form)
    for pair in said:
        if not isinstance(pair, list) or [type(rank) is int and 0 <= rank < ranks for rank in pair] != [True, True]:
            return refused(f"{form}\nIt contains {literal(pair)}.")
    missing = sorted(set(range(ranks)) - {rank for pair in said for rank in pair})
    if missing:
        return refused(f"leaves rank {missing[0]} without a link\nThe graph must be connected.")
    try:
        return graph_of(said)
    except BadInput as error:
        return wrong(Diagnosis(f"{called}: {error.lines[0]}", error.lines[0]))
