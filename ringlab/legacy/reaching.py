"""Who can talk with whom, and which algorithms can run at all on such a network. A run tells, not a table."""

import functools
import warnings
from typing import NamedTuple

from .. import algorithms
from ..algorithms import sites_allreduce
from ..runs.run import run
from ..trace.source import name_of
from ..training.scaling import alike
from ..verdicts import BadInput, Deadlock, given
from ..verdicts._renamed import renamed
from ..verdicts.door import door
from ..wires.network import Network, need

CALLS, ANSWERS, NEVER, SELF = "calls", "answers", "-", ""
TRIED = (
    algorithms.star_allreduce,
    algorithms.ring_allreduce,
    algorithms.tree_allreduce,
    algorithms.doubling_allreduce,
    algorithms.direct_allreduce,
    algorithms.hierarchical_allreduce,
    algorithms.neighbour_gossip,
    algorithms.exponential_gossip,
    algorithms.sites_allreduce,
)


class Sites(Network):
    """A Network that has as many ranks as its sites, and no others."""

    def check(self, ranks):
        """The network itself; BadInput as for each Network, and when there are more ranks than places for them."""
        places = 1 + max(self.nat, default=self.groups[0] - 1)
        if given.whole("ranks", ranks) > places:
            raise BadInput(f"ranks={ranks}, and the sites have {places} in all", "make more sites, or larger ones")
        return super().check(ranks)


def sites(count=4, ranks=2, inside="10 GbE", across="hospital site"):
    """Return a `Network` of `count` sites with `ranks` ranks each. Only site 0 accepts incoming connections.

    `inside` and `across` are the links within and between sites, each a `Network` or the name of a preset.
    """
    count, ranks = given.whole("count", count, 1, 64), given.whole("ranks", ranks, 1, 64)
    near, far = need(inside), need(across)
    near, far = alike("inside", near), alike("across", far)
    return Sites(near.alpha, near.beta, groups=(ranks, far.alpha, far.beta), nat=tuple(range(ranks, count * ranks)))


class Reach:
    """`rows[src][dst]`: "calls" when src can begin to talk with dst, "answers" when dst must have called first."""

    def __init__(self, rows):
        self.rows = rows

    def __repr__(self):
        width = max(len(cell) for row in self.rows for cell in [*row, "to 10"])
        lines = ["        " + " ".join(f"to {dst}".rjust(width) for dst in range(len(self.rows)))]
        lines += [f"from {src:<3}" + " ".join(cell.rjust(width) for cell in row) for src, row in enumerate(self.rows)]
        return "\n".join(line.rstrip() for line in lines)

    def figure(self):
        """The same as a Figure."""
        from .figures.reach import reach_map

        return reach_map(self)


def reach(network, ranks):
    """Return a `Reach`: which ranks can contact which, given the network's `blocked`, `nat` and initial outages."""
    network, ranks = need(network), given.whole("ranks", ranks, 1, 64)
    if isinstance(network, Sites):
        network.check(ranks)

    def way(src, dst):
        if src == dst:
            return SELF
        if network.opens(src, dst, 0) is None:
            return NEVER
        if not network.shelters(dst, src):
            return CALLS
        back = network.opens(dst, src, 0) is not None and not network.shelters(src, dst)
        return ANSWERS if back else NEVER

    return Reach([[way(src, dst) for dst in range(ranks)] for src in range(ranks)])


class Trial(NamedTuple):
    """Whether an algorithm came to its end. seconds: of the virtual run, None without one; why: what stopped it."""

    algorithm: str
    seconds: float | None
    why: str


class Trials(list):
    """A list of Trial; as text a table."""

    def __repr__(self):
        width = max(len(trial.algorithm) for trial in self)
        return "\n".join(
            f"{trial.algorithm.ljust(width)}  {'runs' if trial.seconds is not None else 'cannot: ' + trial.why}"
            for trial in self
        )


@renamed("algorithms")
@door
def who_can_run(network, ranks, algorithms=None, size=None):
    """Simulate each of `algorithms` (names or functions) on a network. Returns `Trials`: which ones finish."""
    names = TRIED if algorithms is None else given.several("algorithms", algorithms, "algorithms")
    network, trials = need(network).check(ranks), Trials()
    for name in names:
        text = name if isinstance(name, str) else name_of(name).removesuffix("_allreduce")
        if name is sites_allreduce and network.groups:  # its sites are those of the network
            name = functools.partial(name, group=min(ranks, network.groups[0]))
        try:
            with warnings.catch_warnings():
                warnings.filterwarnings("ignore", ".* ignores your network's hosts")  # no time is shown
                seconds = run(
                    name, ranks=ranks, size=ranks if size is None else size, wire="virtual", network=network
                ).seconds
            trials.append(Trial(text, seconds, ""))
        except Deadlock as error:
            why = error.shut[1] if error.shut else error.lines[0]  # the way that is shut, not who waits in the end
            trials.append(Trial(text, None, why.partition(" (network")[0]))
    return trials
