"""For `rl.compare_routes`: the same training by several routes, with the same counters, on the same network."""

import functools
import math
from typing import NamedTuple

import numpy as np

from ...runs.simulate import play_ours
from ...utils import validate
from ...utils.entry_point import door
from ...utils.format_units import in_bytes, in_unit
from ...utils.wording import plural
from ...wires.network import need
from ...wires.record import SEND
from ...wires.virtual.rounds import rounds_of
from .. import model as model_of
from ..gossip import plans
from ..gossip.graphs import ring
from ..handwritten import digits, split
from ..model import unflatten
from .learning import Job, learn
from .shares import shares_of

LAYERS = (64, 32, 10)
LOOKS = 10  # points of a curve
MAX_STEPS = 10**6
ROUTES = {  # name -> what it is, in a few words
    "star": "all-reduce through one root",
    "ring": "reduce-scatter and all-gather",
    "two_way_ring": "two rings at once",
    "doubling": "recursive doubling",
    "hierarchical": "rings within sites and between them",
    "gossip": "average with both neighbours",
    "push_sum": "push-sum: send half to a random neighbour",
    "one_peer": "gossip on the one-peer exponential graph",
    "federated": "FedAvg: local steps, then averaging on a server",
}


class Row(NamedTuple):
    """One route. rounds: of messages, all in all.  port: bytes through the busiest port, one way.  across: bytes
    between sites.  points: (gradient steps, bytes through the busiest port, seconds, loss) at each look."""

    route: str
    rounds: int
    messages: int
    port: int
    across: int
    seconds: float
    loss: float
    points: tuple


class Routes:
    """Rows of the same training by several routes; as text a table, `figure()` their loss by time, bytes or steps."""

    def __init__(self, rows, network, ranks, steps, data):
        self.rows, self.network, self.ranks, self.steps, self.data = rows, network, ranks, steps, data

    def row(self, route):
        """The Row of a route."""
        names = [row.route for row in self.rows]
        return self.rows[names.index(validate.choice("route", route, names))]

    def __repr__(self):
        head = f"{self.ranks} ranks, {plural(self.steps, 'gradient step')} each, images {self.data}"
        table = [("", "rounds", "messages", "between sites", "time", "loss")]
        for row in self.rows:
            cells = (f"{row.rounds:,}", f"{row.messages:,}", in_bytes(row.across))
            table.append((row.route, *cells, in_unit(row.seconds, digits=3), f"{row.loss:.2f}"))
        widths = [max(map(len, column)) for column in zip(*table)]
        lines = ["  ".join([one[0].ljust(widths[0]), *map(str.rjust, one[1:], widths[1:])]) for one in table]
        return "\n".join([head, *(lines if self.rows else [])])

    def figure(self, by="seconds"):
        """The Figure of the losses, by "seconds", "bytes" or "steps"."""
        from ...views.figures.routes import curves

        return curves(self, validate.choice("by", by, ("steps", "bytes", "seconds")))


@door
def routes(
    algorithms=ROUTES, ranks=8, steps=64, network="10 GbE", *, data="shuffled", amounts=None, local=8, sites=None
):
    """Simulate training on the digits with the same gradient steps but different averaging. Returns `Routes`.

    The loss is measured on all training images. It is the mean over the workers' own models, or for "federated" that of
    the server's model.

    Parameters
    ----------
    algorithms
        Any of "star", "ring", "two_way_ring", "doubling", "hierarchical", "gossip", "push_sum", "one_peer" and
        "federated". By default, all.
    ranks, steps
        The number of workers, and the gradient steps of each (at most a million).
    network
        A `Network` or its name. The default has 10 Gbit/s.
    data
        "shuffled", or "by class" to give each worker only a few digits.
    amounts
        One weight per worker, for unequal numbers of images.
    local
        For "federated", the local steps between averages.
    sites
        The number of sites. By default 4, where that divides the workers.
    """
    names = [algorithms] if isinstance(algorithms, str) else algorithms
    steps = validate.whole("steps", steps, most=MAX_STEPS)
    network, sites = need(network), sites or math.gcd(4, ranks)
    (_, labels), _ = split(*digits())
    shares = shares_of(data, labels, ranks, amounts, 0)
    rows = []
    for name in names:
        federated = name == "federated"
        rounds = -(-steps // local) if federated else steps
        plan = [list(range(1, sites))] * rounds if federated else _plan(name, ranks, rounds)
        every = max(1, rounds // LOOKS)
        job = Job(name, steps, local if federated else 1, plan, shares, LAYERS, ranks // sites, every)
        rows.append(_row(job, ranks, network))
    return Routes(rows, network, ranks, steps, data)


def _plan(name, ranks, rounds):
    """Who talks with whom, for gossip."""
    make = {"gossip": plans.of_neighbours, "push_sum": plans.of_calls, "one_peer": plans.of_one_peer}.get(name)
    return make and make(ring(ranks), rounds, seed=0)


def _row(job, ranks, network):
    told, virtual = play_ours(ranks, network, lambda virtual, rank: _virtually(virtual, rank, job))
    events = virtual.events
    sends = [(rank, event[1], event[3]) for rank, mine in enumerate(events) for event in mine if event[0] == SEND]
    _, rounds = rounds_of(*([[event[i] for event in mine] for mine in events] for i in range(2)))
    models = told[:1] if job.route == "federated" else told
    losses = np.mean([[loss_of(look.tobytes(), job.layers) for look in mine["looks"]] for mine in models], axis=0)
    looks = [min(i * job.every * job.local, job.steps) for i in range(len(losses))]
    ports = np.max([mine["nbytes"] for mine in told], axis=0).tolist()
    ends = [max(times) for times in zip(*(mine["ends"] for mine in told))]
    across = sum(nbytes for src, dst, nbytes in sends if src // job.group != dst // job.group)
    points = tuple(zip(looks, ports, ends, losses.tolist()))
    return Row(job.route, rounds, len(sends), ports[-1], across, ends[-1], float(losses[-1]), points)


def _virtually(wire, rank, job):
    def play(send, recv):
        return learn(rank, send, recv, lambda seconds: wire.spend(rank, seconds), lambda: wire.now[rank], job)

    return play


@functools.lru_cache(4096)
def loss_of(weights, layers):
    """Mean loss over the images trained on, of weights as bytes: replicas that are equal are measured once."""
    (images, labels), _ = split(*digits())
    params = unflatten(np.frombuffer(weights), model_of.start(layers))
    return float(model_of.losses(model_of.scores(params, images), labels).mean())
