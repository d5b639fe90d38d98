"""`links(ranks, nat)`: usable links that connect all ranks, when those in `nat` accept no incoming connections.

Judged by runs on the virtual wire of such a network.
"""

from ...training.gossip import run
from ...verdicts import Deadlock
from ...wires.network import Network
from ..feedback.example import Words
from ..harness.call_function import ask
from ..harness.case_lists import seeded, split
from ..harness.failure import Diagnosis
from ..harness.list_answers import listed
from ..harness.outcome import Outcome, judged, wrong
from .mixing import _point_to_links, graph_from


def fresh(rng):
    """CASES that can flag a graded answer, by milestone."""

    def behind(ranks, count):
        return ranks, sorted(rng.permutation(ranks)[:count].tolist())

    return {"one behind a NAT": [behind(6, 1), behind(9, 1)], "most behind one": [behind(7, 5), behind(10, 9)]}


CASES = [(4, [3]), (4, [1, 2, 3]), (2, [0]), (3, []), (6, [0, 2, 4]), (5, [3, 0, 2, 1]), (8, [0, 1, 2, 3, 4, 6, 7])]
CASES += seeded(fresh)
MILESTONES = split(CASES, "one behind a NAT", lambda ranks, nat: len(nat) == 1, "any number behind one")


@judged
def check(links, questions=CASES):
    """An Outcome: whether gossip runs on these links, whoever is behind a NAT.

    `questions` replaces the default test cases with pairs of (number of ranks, list of those behind a NAT).
    """
    answers = ask(listed(links), [(ranks, list(nat)) for ranks, nat in questions])
    if isinstance(answers, Outcome):
        return answers
    wanted = Words("links that connect all ranks, each with at least one end outside `nat`")
    for case, (said, (ranks, nat)) in enumerate(zip(answers, questions)):
        _point_to_links(case, answers, wanted, ranks=ranks, nat=nat)
        graph = graph_from(said, links, ranks, nat)
        if isinstance(graph, Outcome):
            return graph
        shut = next((pair for pair in graph.edges if set(pair) <= set(nat)), None)
        try:
            run("neighbours", graph, 3, network=Network(1, 0, nat=tuple(nat)))
        except Deadlock:
            text = f"both ends of a link are behind NAT\nOf the two ranks in {shut}, neither can accept a connection."
            return wrong(Diagnosis(f"links({ranks}, {nat}): {text}", text))
    return Outcome(
        True, f"passed: gossip ran on all {len(questions)} networks, with no incoming connection through NAT"
    )
