"""`rl.gossip.run`: gossip round after round, on virtual ranks or real ones, with what every rank held after each."""

import time
from typing import NamedTuple

import numpy as np

from ... import algorithms
from ...algorithms.push_sum import push
from ...programs.launch import launch
from ...ranks.reduction import numbers
from ...runs._network_notes import warn_without_gamma
from ...runs.arguments import check_options
from ...runs.postconditions import judge_mean
from ...runs.simulate import play_ours
from ...utils import validate
from ...utils.entry_point import door
from ...utils.wording import plural
from ...verdicts import BadInput, Stall, WrongResult
from ...wires.network import of
from ...wires.virtual.failure import RankFailed
from . import plans
from .graphs import graph_of, ring, rounds_to
from .pairs import losing, running_sums

# how -> (the algorithm, who talks with whom)
WAYS = {
    "neighbours": (algorithms.neighbour_gossip, plans.of_neighbours),
    "pairs": (algorithms.pairwise_gossip, plans.of_pairs),
    "one_pair": (algorithms.pairwise_gossip, plans.of_meetings),
    "push_sum": (push, plans.of_calls),
    "one_peer": (push, plans.of_one_peer),
}


LEAST = np.finfo(float).tiny  # a weight below has lost digits, and soon it is 0: no estimate can be made with it
TURNS = 150_000  # of all ranks together, at most, when nobody says how many rounds: some seconds


class Job(NamedTuple):
    """What every rank knows."""

    how: str
    plan: list
    inputs: np.ndarray
    loss: float
    repair: bool
    weights: bool
    seed: int


class Gossip:
    """What gossip did. All that counts rounds begins with the state before the first one.

    values[k, r]: the numbers of rank r after k rounds.  weights[k, r]: its weight (1 where none is needed).
    apart[k]: how far ranks are from each other, off[k]: from the true mean, both as a share of the first distance
    (Euclidean, over all ranks).  nbytes[k]: bytes that the busiest rank has sent; seconds[k]: time of the slowest rank.
    calls[k]: (from, to, whether it came) for every message of round k.  verdict: None, or WrongResult unless all ranks
    are near the mean; words say it.
    """

    def __init__(self, graph, wire, job, told):
        self.how, self.graph, self.wire, self.ranks, self.rounds = job.how, graph, wire, graph.ranks, len(job.plan)
        self.values = np.stack([mine["values"] for mine in told], axis=1)
        self.weights = np.stack([mine["weights"] for mine in told], axis=1)
        self.nbytes = np.max([mine["nbytes"] for mine in told], axis=0).tolist()
        self.seconds = [max(times) for times in zip(*(mine["ends"] for mine in told))]
        self.calls = [[] for _ in job.plan]
        lost = {(k, src, dst) for dst, mine in enumerate(told) for k, src in mine["lost"].tolist()}
        for src, mine in enumerate(told):
            for k, dst in mine["sent"].tolist():
                self.calls[k].append((src, dst, (k, src, dst) not in lost))
        self.mean = job.inputs.mean(axis=0)
        first = np.linalg.norm(job.inputs - self.mean) or 1.0
        inside = self.values - self.values.mean(axis=1, keepdims=True)
        self.apart, self.off = (
            (np.linalg.norm(far.reshape(len(far), -1), axis=1) / first).tolist()
            for far in (inside, self.values - self.mean)
        )
        self.words, self.verdict = judge_mean(job.inputs, self.values[-1], kept=job.repair or not lost)
        empty = np.flatnonzero(self.weights[-1] < LEAST)
        if len(empty):
            self.words = f"{len(empty)} of {self.ranks} ranks have no weight left"
            why = f"rank {empty[0]} has no weight left: it gave half away again and again, and nothing came"
            advice = (
                "repair=True makes up for lost messages" if lost else "links on which more ranks call it would help"
            )
            self.verdict = WrongResult(why, advice, rank=int(empty[0]))

    @property
    def messages(self):
        """How many messages there were."""
        return sum(map(len, self.calls))

    def rounds_to(self, near=1e-3):
        """After how many rounds ranks were that near each other for the first time; None: not yet."""
        return next((k for k, far in enumerate(self.apart) if far <= near), None)

    def show(self):
        """A player: the graph, its ranks coloured by their value, round after round."""
        from ...views.player.agree import GraphPlayer

        return GraphPlayer(self)

    def curves(self, *others, by="rounds", names=None):
        """A figure: the distance to the mean of this run and of `others`, by "rounds", "bytes" or "seconds"."""
        from ...views.figures.agreeing import curves

        runs = (self, *others)
        if not all(isinstance(run, Gossip) for run in runs):
            raise BadInput("curves takes runs of gossip", "give what rl.gossip.run(...) returns")
        if names is not None and len(validate.several("names", names)) != len(runs):
            raise BadInput(f"{len(names)} names for {len(runs)} runs", "give one for each")
        return curves(runs, validate.choice("by", by, ("rounds", "bytes", "seconds")), names)

    def __repr__(self):
        wire = "" if self.wire == "virtual" else f" over {self.wire}"
        return (
            f"{self.how}, {self.graph.name}{wire}: {plural(self.rounds, 'round')}, {self.messages} messages, "
            f"up to {self.nbytes[-1]} bytes per rank, {self.words}"
        )


def wave(ranks):
    """Return one number per rank, 1 + cos(2 pi r / n): mean 1, high on one side of a ring and low on the other.

    This is the input on which a ring converges most slowly. A single rank gets the mean.
    """
    ranks = validate.whole("ranks", ranks, most=validate.MOST_RANKS)
    return 1 + np.cos(2 * np.pi * np.arange(ranks) / ranks) if ranks > 1 else np.ones(1)


@door
def run(
    how="neighbours",
    graph=None,
    rounds=None,
    inputs=None,
    *,
    wire="virtual",
    network=None,
    loss=0,
    repair=False,
    weights=True,
    awake=1,
    seed=0,
    timeout=60.0,
):
    """Average by gossip: each rank starts with its input and repeatedly averages with its neighbours.

    Parameters
    ----------
    how
        "neighbours" takes a weighted average with all neighbours. "pairs" averages in pairs, and "one_pair" in only one
        pair per round. "push_sum" sends half to one neighbour, one way. "one_peer" sends half to the rank at distance
        1, 2, 4, ..., whatever the graph.
    graph
        A graph from `rl.gossip`, a list of links, or a networkx graph. The default is a ring of 8.
    rounds
        By default, an estimate of what shrinks the distance to the mean a thousandfold, but at most 150,000 / ranks.
    inputs
        One array or number per rank. The default is `wave`.
    wire
        "virtual", for up to 1,024 ranks, or a transport between real processes.
    network
        As for `rl.run`.
    loss
        The fraction of messages that are lost.
    repair
        Send running sums, so that the next message makes up for a lost one. For "push_sum" and "one_peer".
    weights
        False omits the weights of push-sum, which biases the result.
    awake
        The fraction of ranks that take part in each round.
    seed
        The seed for all random choices.
    timeout
        As for `rl.launch`. On the virtual wire, only the resulting deadline for the whole call applies.

    Returns
    -------
    Gossip
        With `.values[k, r]`, rank r's values after k rounds. `.show()` animates it and `.curves()` plots convergence.
    """
    validate.choice("how", how, WAYS)
    limits = validate.Limits.of(check_options(wire, timeout))
    repair, weights = validate.truth("repair", repair), validate.truth("weights", weights)
    graph = ring(8) if graph is None else graph_of(graph)
    loss, awake = validate.number("loss", loss, most=1), validate.number("awake", awake, above=0, most=1)
    function, plan_of = WAYS[how]
    if repair and function is not push:
        raise BadInput(f"repair=True is for one-way messages, and how={how!r}", 'use "push_sum" or "one_peer"')
    rounds = _enough(how, graph) if rounds is None else validate.whole("rounds", rounds, 0)
    inputs = wave(graph.ranks) if inputs is None else inputs
    inputs = [numbers(x, "inputs", real=True).astype(float).reshape(-1) for x in validate.several("inputs", inputs)]
    if any(not x.size or not (np.abs(x) <= validate.LARGEST).all() for x in inputs):
        raise BadInput("inputs hold nothing, or no finite numbers", f"give numbers up to {validate.LARGEST:g}")
    if len(inputs) != graph.ranks or len({x.size for x in inputs}) > 1:
        sizes = sorted({x.size for x in inputs})
        raise BadInput(
            f"{len(inputs)} inputs of {' and '.join(map(str, sizes))} numbers for {graph.ranks} ranks",
            "give one for each rank of the graph, all of one size",
        )
    validate.room(24 * rounds * graph.ranks * (inputs[0].size + 8), f"{rounds} rounds of {graph.ranks} ranks")
    seed = validate.whole("seed", seed, 0)
    plan = plan_of(graph, rounds, awake, seed)
    job = Job(how, plan, np.array(inputs), loss, repair, weights, seed)
    if wire != "virtual":
        ranks = validate.ranks(graph.ranks)
        told = launch(_on_a_rank, ranks, wire, args=(job,), network=network, timeout=timeout, progress=False)
    else:
        warn_without_gamma(network)
        end = time.thread_time() + limits.whole
        try:
            told, _ = play_ours(graph.ranks, of(network), lambda virtual, rank: _virtually(virtual, rank, job, end))
        except RankFailed as failed:
            raise failed.__cause__ or failed from None
    return Gossip(graph, wire, job, told)


def _enough(how, graph):
    return min(_wanted(how, graph), TURNS // graph.ranks)


def _wanted(how, graph):
    if how == "one_peer":
        return (graph.ranks - 1).bit_length() * (1 if graph.ranks & (graph.ranks - 1) == 0 else 5)
    if how == "neighbours":
        return rounds_to(graph)
    lots = 3 * rounds_to(graph) + 30  # who draws lots needs more, and nobody knows how many
    return lots * max(1, graph.ranks // 2) if how == "one_pair" else lots


def _on_a_rank(comm, job):
    begin = time.perf_counter()
    return play(comm.rank, comm.send, comm.recv, lambda: time.perf_counter() - begin, job)


def _virtually(wire, rank, job, end):
    def clock():
        if time.thread_time() > end:
            raise Stall("gossip was still busy at its time limit", "use fewer rounds, or a longer timeout=")
        return wire.now[rank]

    return lambda send, recv: play(rank, send, recv, clock, job)


def play(rank, send, recv, clock, job):
    """What one rank held after each round, and whom it sent to: plain data. clock(): the time by now."""
    function, sent, lost, total = WAYS[job.how][0], [], [], 0
    heard = losing(recv, rank, job.loss, job.seed) if job.loss else recv

    def counted_send(parts, dst):
        nonlocal total
        send(parts, dst)
        sent.append((k, dst))
        total += sum(np.asarray(part).nbytes for part in parts)

    def noted_recv(src):
        parcel = heard(src)
        if parcel is None:
            lost.append((k, src))
        return parcel

    send_on, recv_on = running_sums(counted_send, noted_recv) if job.repair else (counted_send, noted_recv)
    parts = [job.inputs[rank].copy()] + [np.ones(1)] * (function is push and job.weights)
    values, weights, nbytes, ends = [parts[0].copy()], [1.0], [0], [0]
    for k in range(len(job.plan)):
        function(parts, rank, send_on, recv_on, job.plan[k : k + 1])
        weight = parts[1] if len(parts) > 1 else np.ones(1)
        values.append(parts[0] / weight if weight[0] >= LEAST else values[-1])
        weights.append(float(weight[0]))
        nbytes.append(total)
        ends.append(clock())
    return {
        "values": np.array(values),
        "weights": np.array(weights),
        "nbytes": nbytes,
        "ends": ends,
        "sent": np.array(sent, int).reshape(-1, 2),
        "lost": np.array(lost, int).reshape(-1, 2),
    }
