"""Who can talk with whom, and how fast such a graph mixes: its spectral gap."""

import math
from typing import NamedTuple

import numpy as np

from ...utils import validate
from ...utils.wording import plural
from ...verdicts import BadInput
from ..handwritten import permutation

MOST = 1024  # ranks: of a graph, and of a mixing matrix


class Graph(NamedTuple):
    """`neighbours[rank]` are the ranks that a rank talks with; if one does, so does the other.

    They stand in the order in which they are sent to: first the next rank, so that in a ring no two want one port.
    """

    name: str
    neighbours: tuple
    shape: tuple | None = None  # (rows, columns) of a torus

    @property
    def ranks(self):
        """How many ranks there are."""
        return len(self.neighbours)

    @property
    def edges(self):
        """(rank, neighbour) pairs, the smaller rank first."""
        return [(rank, peer) for rank, peers in enumerate(self.neighbours) for peer in peers if rank < peer]

    def __repr__(self):
        ranks, links = plural(self.ranks, "rank"), plural(len(self.edges), "link")
        return f"{self.name}: {ranks}, {links}, spectral gap {spectral_gap(self):.4f}"


def ring(ranks):
    """The ring graph: each rank's neighbours are the previous and the next rank."""
    ranks = _size(ranks)
    return _graph(f"ring of {ranks}", ranks, [(rank, (rank + 1) % ranks) for rank in range(ranks)])


def torus(rows, columns=None):
    """The 2D torus: rows and columns are rings, so each rank has four neighbours. It is square by default."""
    rows = validate.whole("rows", rows)
    columns = rows if columns is None else validate.whole("columns", columns)
    ranks = _size(rows * columns)
    edges = [(r * columns + c, r * columns + (c + 1) % columns) for r in range(rows) for c in range(columns)]
    edges += [(r * columns + c, (r + 1) % rows * columns + c) for r in range(rows) for c in range(columns)]
    return _graph(f"torus of {rows} x {columns}", ranks, edges)._replace(shape=(rows, columns))


def complete(ranks):
    """The complete graph: every rank is a neighbour of every other."""
    ranks = _size(ranks)
    return _graph(f"all {ranks} linked", ranks, [(a, b) for a in range(ranks) for b in range(a)])


def exponential(ranks):
    """The exponential graph: each rank's neighbours are at distances 1, 2, 4, 8, ..."""
    ranks = _size(ranks)
    distances = [2**k for k in range((ranks - 1).bit_length())]
    return _graph(f"exponential of {ranks}", ranks, [(r, (r + d) % ranks) for r in range(ranks) for d in distances])


def random(ranks, rings=2, seed=0):
    """The union of `rings` rings, each through all ranks in a random order. It is connected and mixes fast."""
    ranks, rings = _size(ranks), validate.whole("rings", rings, 1, MOST)
    seed = validate.whole("seed", seed, 0)
    orders = [permutation(ranks, seed=1000 * seed + number).tolist() for number in range(rings)]
    edges = [(order[i - 1], order[i]) for order in orders for i in range(ranks)]
    return _graph(f"{rings} random rings through {ranks}", ranks, edges)


def graph_of(links, name="your graph"):
    """Return the `Graph` of a list of (rank, rank) pairs, or of a networkx graph.

    Integer nodes become ranks in ascending order, so 0 to n - 1 keep their numbers. Other nodes follow the graph's
    order. Raises `BadInput` if the graph is directed, or is disconnected, since its ranks could then never agree.
    """
    if isinstance(links, Graph):
        return links
    if hasattr(links, "nodes") and hasattr(links, "edges"):
        if getattr(links, "is_directed", bool)():
            raise BadInput("this graph is directed, and gossip needs links both ways", "give graph.to_undirected()")
        nodes = list(links.nodes)  # in the order in which somebody named them first, which says nothing
        if all(validate.as_whole(node) is not None for node in nodes):
            nodes.sort()
        numbers = {node: number for number, node in enumerate(nodes)}
        ends = [(numbers[link[0]], numbers[link[1]]) for link in links.edges()]
        return _graph(name, _size(len(numbers)), ends)
    pairs = [validate.several("links", link, "ranks", 2) for link in validate.several("links", links, "pairs of ranks")]
    if any(len(pair) != 2 for pair in pairs):
        raise BadInput("a link joins two ranks", "give pairs: [(0, 1), (1, 2), (2, 0)]")
    pairs = [[validate.whole("rank", rank, 0, MOST - 1) for rank in pair] for pair in pairs]
    return _graph(name, 1 + max(max(pair) for pair in pairs), pairs)


def mixing(graph):
    """The matrix of one round of `neighbour_gossip`: its row r says what rank r makes its new numbers of.

    Metropolis weights: 1 / (1 + the larger number of neighbours) for each neighbour, the rest for oneself. Rows and
    columns add up to 1, so the mean stays.
    """
    graph = graph_of(graph)
    weights = np.zeros((graph.ranks, graph.ranks))
    for rank, peers in enumerate(graph.neighbours):
        for peer in peers:
            weights[rank, peer] = 1 / (1 + max(len(peers), len(graph.neighbours[peer])))
    return weights + np.diag(1 - weights.sum(axis=1))


def spectral_gap(graph):
    """One minus the worst-case factor by which a round of gossip shrinks the distance to the mean.

    That factor is the second largest eigenvalue, in magnitude, of the mixing matrix. For a ring of n >= 4 ranks it is
    1/3 + 2/3 cos(2 pi / n), so the gap approaches 4/3 pi^2 / n^2 = 13.16 / n^2.
    """
    sizes = np.sort(np.abs(np.linalg.eigvalsh(mixing(graph))))
    return float(1 - sizes[-2]) if len(sizes) > 1 else 1.0


def rounds_to(graph, near=1e-3):
    """The worst-case rounds to shrink the distance to the mean by the factor `near`: ceil(log(near) / log(1 - gap)).

    >>> [rounds_to(ring(n)) for n in (4, 8, 16, 32, 64)]
    [7, 32, 133, 536, 2149]
    """
    near = validate.number("near", near, "the distance at the start", above=0, most=1)
    left = 1 - spectral_gap(graph_of(graph))
    return math.ceil(math.log(near) / math.log(left) - 1e-9) if left > 1e-12 else int(near < 1)


def _size(ranks):
    return validate.whole("ranks", ranks, 1, MOST, f"a graph takes 1 to {MOST}")


def _graph(name, ranks, edges):
    peers = [set() for _ in range(ranks)]
    for a, b in edges:
        if a != b:
            peers[a].add(b)
            peers[b].add(a)
    seen, todo = {0}, [0]
    while todo:
        new = peers[todo.pop()] - seen
        seen |= new
        todo += new
    if len(seen) < ranks:
        alone = min(set(range(ranks)) - seen)
        raise BadInput(f"no way leads from rank 0 to rank {alone}", "add a link: what one has must reach everybody")
    return Graph(name, tuple(tuple(sorted(mine, key=lambda peer: (peer - r) % ranks)) for r, mine in enumerate(peers)))
