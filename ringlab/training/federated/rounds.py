"""Federated rounds between real processes: each site is a ring of its own, and this process is the hub.

The hub hands out its weights, every site learns on its own images and adds up in its ring, and the hub averages what
comes back, weighted by images. A site is its own `World`: when one of its ranks is killed in the middle of a round,
that site's call ends with a verdict and the others do not notice.
"""

import contextlib
import os

import numpy as np

from ...programs.world import World
from ...utils import validate
from ...utils.entry_point import door
from ...utils.wording import plural
from ...verdicts import RankExited, RankKilled, Stall
from .. import model as network
from ..handwritten import digits, split
from ..model import flatten
from ..routes.comparing import LAYERS, loss_of
from ..routes.shares import shares_of
from ..step import local_step

RATE, BATCH = 0.3, 16


class Federated:
    """losses: of the hub's weights after each round, over all images trained on; the first is before any.

    answered: per round the sites whose sum came.  verdicts: (round, site, what happened to it).  across: bytes between
    the sites and the hub; flat: what they would be if every rank talked with the hub itself.
    """

    def __init__(self, sites, ranks, losses, answered, verdicts, across, flat):
        self.sites, self.ranks, self.losses = sites, ranks, tuple(losses)
        self.answered, self.verdicts, self.across, self.flat = tuple(answered), tuple(verdicts), across, flat

    def __repr__(self):
        lines = [f"{plural(self.sites, 'site')} of {plural(self.ranks, 'rank')}, {plural(len(self.answered), 'round')}"]
        for number, who in enumerate(self.answered):
            missing = [f"site {site} {verdict}" for at, site, verdict in self.verdicts if at == number]
            text = f"round {number}: {len(who)} of {self.sites} answered, loss {self.losses[number + 1]:.2f}"
            lines.append(", ".join([text, *missing]))
        return "\n".join(
            [*lines, f"{self.across:,} bytes to and from the server ({self.flat:,} without the local rings)"]
        )


@door
def train(sites=3, ranks=2, rounds=4, local=8, *, data="by class", amounts=None, killed=None, seed=0, timeout=30.0):
    """Train on the digits by federated averaging, with each site a ring of real processes around one server.

    Parameters
    ----------
    sites
        The number of sites.
    ranks
        The number of ranks in each site.
    rounds
        The number of times that the server averages the models.
    local
        The gradient steps of each rank in a round.
    data
        "by class" gives each rank only a few digits (non-IID), and "shuffled" gives it a random sample.
    amounts
        One weight per rank, for unequal numbers of images.
    killed
        `(round, site)`: kill a rank of that site after its local steps. The round continues without the site, which
        returns in the next one.
    seed
        The seed for distributing the images.
    timeout
        Seconds for which a rank may neither send nor receive.

    Returns
    -------
    Federated
        With `.losses`, before training and after each round, and `.answered`, the sites that took part in each.
    """
    sites, ranks = validate.whole("sites", sites, 1, 16), validate.whole("ranks", ranks, 1, 16)
    rounds, local = validate.whole("rounds", rounds), validate.whole("local", local)
    if killed is not None:
        at, which = validate.several("killed", killed, "numbers", 2)[:2]
        killed = validate.whole("round", at, 0, rounds - 1), validate.whole("site", which, 0, sites - 1)
    (_, labels), _ = split(*digits())
    shares = shares_of(data, labels, sites * ranks, amounts, validate.whole("seed", seed, 0))
    weights = flatten(network.start(LAYERS))
    losses, answered, verdicts, across, flat = [loss_of(weights.tobytes(), LAYERS)], [], [], 0, 0
    with contextlib.ExitStack() as stack:
        worlds = [stack.enter_context(World(ranks)) for _ in range(sites)]
        for number in range(rounds):
            total, who = np.zeros(len(weights) + 1), []
            for site, world in enumerate(worlds):
                mine = shares[site * ranks : (site + 1) * ranks]
                job = weights, mine, local, number, killed == (number, site)
                across, flat = across + weights.nbytes, flat + ranks * weights.nbytes
                try:
                    found = world.launch(one_round, args=job, timeout=timeout, progress=False)[0]
                except (RankKilled, RankExited, Stall) as error:  # the site's machines, and not our code
                    verdicts.append((number, site, error.verdict))
                    continue
                across, flat = across + found.nbytes, flat + ranks * found.nbytes
                total += found
                who.append(site)
            if total[-1]:
                weights = total[:-1] / total[-1]
            losses.append(loss_of(weights.tobytes(), LAYERS))
            answered.append(tuple(who))
    return Federated(sites, ranks, losses, answered, verdicts, across, flat)


def one_round(comm, weights, shares, local, number, killed):
    """On a rank of a site: local steps, then the ring. Rank 0 returns the site's sum: weights * images, and images."""
    start, mine = network.start(LAYERS), shares[comm.rank]
    for step in range(local if len(mine) else 0):
        weights = local_step(weights, start, mine, (number * local + step) * BATCH, BATCH, RATE)
    if killed and comm.rank == comm.size - 1:
        os.kill(os.getpid(), 9)  # SIGKILL, for which Windows has no name
    total = comm.allreduce(np.append(weights * len(mine), len(mine)))
    return None if comm.rank else total
