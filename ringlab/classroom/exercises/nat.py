"""`links(ranks, nat)`: usable links that connect all ranks, when those in `nat` accept no incoming connections.

Judged by runs on the virtual wire of such a network.
"""

from ...training.gossip import run
from ...verdicts import Deadlock
from ...wires.network import Network
from .._feedback.example import Words
from .arrays import listed
from .asking import ask
from .mixing import _point_to_links, graph_from
from .outcome import Outcome, judged

CASES = ((4, [3]), (4, [1, 2, 3]), (6, [0, 2, 4]), (8, [0, 1, 2, 3, 4, 6, 7]))


def fresh(rng):
    """CASES for who grades, by milestone."""

    def behind(ranks, count):
        return ranks, sorted(rng.permutation(ranks)[:count].tolist())

    return {"one behind a NAT": [behind(6, 1), behind(9, 1)], "most behind one": [behind(7, 5), behind(10, 9)]}


@judged
def check(links, questions=CASES):
    """An Outcome: whether gossip runs on these links, whoever is behind a NAT. questions: other CASES."""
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
            text = f"not right yet: links({ranks}, {nat}): both ends of a link are behind NAT"
            return Outcome(False, f"{text}\nOf the two ranks in {shut}, neither can accept a connection.")
    return Outcome(
        True, f"passed: gossip ran on all {len(questions)} networks, with no incoming connection through NAT"
    )
