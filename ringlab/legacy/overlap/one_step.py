"""One step's backward on real ranks, while a communication thread reduces full buckets; and what nothing hides.

    plan = rl.buckets.plan([65536] * 8, cap=2**18, first=2**18)
    step = rl.overlap.step(plan)         # four processes with two threads each, an emulated device
    print(step.table())                  # when each bucket was ready, when its all-reduce began and ended

The device is `devices.Waits` (emulated, and labelled so) or `devices.Computes` (a numpy backward); `reducers` says who
calls the all-reduces. What is shown is what the threads noted, on the clock that all processes of a machine share.
"""

from dataclasses import dataclass
from typing import NamedTuple

from ...programs.launch import launch
from ...trace.source import name_of
from ...training import buckets as model
from ...verdicts import BadInput, given, machine
from ...verdicts.units import MIB
from ...verdicts.wording import plural
from ...wires.network import Network, need
from .devices import Computes, Waits
from .on_a_rank import play
from .reducers import REDUCERS

__all__ = ["Computes", "Step", "Waits", "compare", "step"]

SLOWED, TRIES = 1.25, 3  # so many times what it needs, and a step was held up; it is taken as often as this


class Span(NamedTuple):
    """What one thread of a rank did: seconds since the ranks began together.

    kind: "backward" or "all-reduce".  bucket: its number in the plan.  thread: 0 is the one that computes.
    """

    rank: int
    kind: str
    bucket: int
    thread: int
    start: float
    end: float


@dataclass(frozen=True)
class Step:
    """The record of one training step, from `rl.overlap.step`.

    Attributes
    ----------
    plan, by
        The buckets, and the reducer that all-reduced them.
    right
        Whether every sum is correct.
    spans
        All `Span`s, by rank.
    sums
        The first element of each bucket on rank 0 afterwards.
    cpu
        The CPU time of all ranks together, in seconds.
    network
        The emulated network, or None.
    shrink
        The number of elements that each sent element stands for.
    """

    plan: list
    ranks: int
    by: str
    device: Waits | Computes
    wire: str
    network: Network | None
    shrink: int
    spans: tuple
    sums: tuple
    right: bool
    cpu: float

    def of(self, rank, kind):
        """Return the spans of one kind on one rank, in order."""
        rank = given.whole("rank", rank, 0, self.ranks - 1)
        return [span for span in self.spans if span.rank == rank and span.kind == kind]

    def backward(self, rank):
        """The seconds for which a rank's device was computing."""
        return sum(span.end - span.start for span in self.of(rank, "backward"))

    def exposed(self, rank=None):
        """The exposed communication: the seconds until a rank has all sums, minus those its device computed."""
        if rank is None:
            rank = self.slowest
        worked = self.backward(rank)
        return self._end(rank) - worked

    @property
    def seconds(self):
        """The time until the last rank has its last sum."""
        return self._end(self.slowest)

    @property
    def slowest(self):
        """The rank that finishes last."""
        return max(range(self.ranks), key=self._end)

    def _end(self, rank):
        return max(span.end for span in self.spans if span.rank == rank)

    @property
    def least(self):
        """A lower bound on the time of any schedule on this machine: the CPU time divided by the cores."""
        return self.cpu / machine.cpus()

    @property
    def verdict(self):
        """None if the sums are correct and some rank's device computed while an all-reduce was running.

        Otherwise "WRONG_RESULT", "NO_OVERLAP" (all communication came after the backward pass) or "FAKE_OVERLAP" (it
        came in between, while the backward pass was paused).
        """
        if not self.right:
            return "WRONG_RESULT"
        sent = [span for span in self.spans if span.kind == "all-reduce"]
        for span in sent:
            if any(span.start < made.end and made.start < span.end for made in self.of(span.rank, "backward")):
                return None
        return "FAKE_OVERLAP" if any(span.start < self._over(span.rank) for span in sent) else "NO_OVERLAP"

    def _over(self, rank):
        """When the rank's backward is over."""
        return self.of(rank, "backward")[-1].end

    def _sent(self, rank):
        """Per bucket when the first of its all-reduces began on the rank, and when the last one ended."""
        found: dict = {}
        for span in self.of(rank, "all-reduce"):
            start, end = found.get(span.bucket, (span.start, span.end))
            found[span.bucket] = min(start, span.start), max(end, span.end)
        return found

    def __repr__(self):
        late = self.late()
        told = {
            None: "they travel while backward works, all but the last" + (f" {late}" if late > 1 else ""),
            "FAKE_OVERLAP": "fake overlap, backward stands still while they travel" + self._on_the_same_thread(),
            "NO_OVERLAP": "no overlap, they leave when backward is over",
            "WRONG_RESULT": "the sums are WRONG",
        }[self.verdict]
        links = "emulated links" if self.network is not None else self.wire
        count = plural(len(self.plan), "bucket")
        return f"{count}, {plural(self.ranks, 'rank')}, {links}, {self.device.label}: {told}"

    def _on_the_same_thread(self):
        same = all(span.thread == 0 for span in self.spans)
        return " (on one thread)" if same else ""

    def model(self):
        """Return the `buckets.timeline` of the same plan, if the step can be predicted.

        That requires a `Waits` device, an emulated network, and buckets that become ready in the order of the plan.
        """
        if self.network is None or not self.network.plain or not isinstance(self.device, Waits):
            return None
        made = [span.bucket for span in self.spans if span.kind == "backward"]
        if made != list(range(len(self.plan))) * self.ranks:
            return None
        sizes = [bucket.nbytes for bucket in self.plan]  # the device works at a constant rate, whatever the model
        return model.timeline(sizes, self.device.seconds, self.ranks, self.network.alpha, self.network.beta)

    @property
    def slowed(self):
        """Whether other programs delayed the step: it took far longer than its emulated links and device need."""
        foretold = self.model()
        if foretold is None or self.by not in REDUCERS:
            return False
        one_by_one = foretold.backward + sum(sent.end - sent.start for sent in foretold.buckets)
        return self.seconds > SLOWED * (one_by_one if self.by in ("same thread", "afterwards") else foretold.seconds)

    def table(self, rank=None):
        """Return a text table of each bucket's MiB and its ready, start and end times in ms, beside the model's.

        A bucket without an all-reduce of its own has no start or end.
        """
        rank = self.slowest if rank is None else rank
        foretold = self.model() if self.by == "thread" else None
        head = f"{'bucket':>6} {'MiB':>8} {'ready':>8} {'start':>8} {'end':>8}"
        lines = [f"rank {rank}, times in ms", head + ("   model: start, end" if foretold else "")]
        full, sent = {span.bucket: span.end for span in self.of(rank, "backward")}, self._sent(rank)
        for bucket, one in enumerate(self.plan):
            times = [f"{1e3 * t:>8.1f}" for t in (full[bucket], *sent.get(bucket, ()))]
            line = f"{bucket:>6} {one.nbytes / MIB:>8.1f} " + " ".join([*times, f"{'-':>8}", f"{'-':>8}"][:3])
            if foretold:
                line += "   " + " ".join(f"{1e3 * t:>8.1f}" for t in foretold.buckets[bucket][2:])
            lines.append(line + "   <- full only when backward is over" * (full[bucket] == self._over(rank)))
        end = f"backward worked {1e3 * self.backward(rank):.1f} ms, exposed {1e3 * self.exposed(rank):.1f} ms"
        return "\n".join([*lines, end + (f" (model {1e3 * foretold.exposed:.1f})" if foretold else "")])

    def gantt(self, *others):
        """Draw a Gantt chart of each rank's computation and communication, with the exposed part marked.

        With `others`, which are steps of the same plan, draw one rank of each on a common time axis.
        """
        from ...views.figures.gantt import beside, of_step

        return beside(self, *others) if others else of_step(self)

    def late(self):
        """The number of buckets that waited until the backward pass ended, on the rank with the fewest."""
        return min(
            sum(start >= self._over(rank) for start, _ in self._sent(rank).values()) for rank in range(self.ranks)
        )


def step(
    plan,
    ranks=4,
    by="thread",
    device=None,
    *,
    wire="pipe",
    network=None,
    shrink=1,
    order=None,
    names=True,
    timeout=60.0,
):
    """Run one training step in which every rank produces its gradients bucket by bucket. Returns a `Step`.

    A step that was `slowed` by other programs is repeated, and the fastest is returned.

    Parameters
    ----------
    plan
        The result of `rl.buckets.plan`. Gradients are sent as float32.
    ranks, wire, timeout
        As for `rl.launch`.
    by
        The reducer: "thread" (in the order of the plan), "as ready", "same thread", "afterwards", or your own class
        like those in `reducers`.
    device
        `Waits(seconds)`, the default, or a `Computes(layers)` from whose `shapes` the plan was made.
    network
        A `Network` to emulate.
    shrink
        Send one element for this many, over links that are slower per byte by the same factor. This fits large plans in
        little memory.
    order
        `{rank: buckets}`: the order in which the buckets become ready on that rank.
    names
        False omits the labels that detect mixed-up all-reduces.

    Raises
    ------
    BadInput
        If an argument is invalid.
    Mismatch
        If the ranks call their all-reduces in different orders. Other errors are those of `rl.launch`.
    """
    ranks, device = given.ranks(ranks), Waits() if device is None else device
    if not hasattr(device, "prepare"):
        raise BadInput(
            f"device={given.shown(device)} is not a device", "use rl.overlap.Waits(seconds) or Computes(layers)"
        )
    if isinstance(device, Waits):
        given.number("seconds", device.seconds, "seconds", most=given.LONGEST)
    shrink = given.whole("shrink", shrink)
    sizes = _sizes(plan, shrink)
    orders = _orders(order, ranks, len(sizes))
    if isinstance(device, Computes) and (shrink != 1 or order or sum(sizes) != model.plan(device.shapes).nbytes // 4):
        raise BadInput("a numpy backward needs the plan of its own shapes", "plan(device.shapes), no shrink, no order")
    if not callable(by):
        given.choice("by", by, REDUCERS, f"use one of {', '.join(REDUCERS)}, or a class")
    network = None if network is None else need(network)
    slower = None if network is None else _slower(network, shrink)
    job = (sizes, orders, device, by, given.truth("names", names))
    return _quietest(lambda: _taken(plan, ranks, job, wire, network, slower, shrink, timeout))


def _quietest(take):
    """The quickest of the steps that `take` gives, up to the first that nothing held up. A wrong one is kept."""
    best = take()
    for _ in range(TRIES - 1):
        if not best.slowed or not best.right:
            break
        best = min(best, take(), key=lambda one: one.seconds)
    return best


def _taken(plan, ranks, job, wire, network, slower, shrink, timeout):
    """One `Step`, as it ran. slower: the network with its price for numbers of which each stands for `shrink`."""
    _, _, device, by, _ = job
    returned = launch(play, ranks, wire, args=job, timeout=timeout, network=slower, progress=False)
    begin = min(one["begin"] for one in returned)
    spans = [
        Span(rank, kind, bucket, thread, (start - begin) / 1e9, (end - begin) / 1e9)
        for rank, one in enumerate(returned)
        for kind, bucket, thread, start, end in one["spans"]
    ]
    right = all(one["right"] for one in returned)
    cpu = sum(one["cpu"] for one in returned)
    name = by if isinstance(by, str) else name_of(by)
    sums = tuple(returned[0]["sums"])
    return Step(plan, ranks, name, device, wire, network, shrink, tuple(spans), sums, right, cpu)


def _slower(network, shrink):
    """The network when each number stands for `shrink`: all its links take that many times as long per byte."""
    links = {edge: (alpha, beta * shrink) for edge, (alpha, beta) in network.links.items()}
    groups = network.groups and (*network.groups[:2], network.groups[2] * shrink)
    return network.but(beta=network.beta * shrink, links=links, groups=groups)


def _sizes(plan, shrink):
    """How many numbers each bucket has on the wire."""
    if not isinstance(plan, (list, tuple)) or not plan or not all(isinstance(bucket, model.Bucket) for bucket in plan):
        raise BadInput("a step needs a bucket plan", "make one with rl.buckets.plan(shapes)")
    return [max(1, bucket.nbytes // 4 // shrink) for bucket in plan]


def _orders(order, ranks, count):
    """Per rank the order in which its buckets become ready."""
    orders = [list(range(count))] * ranks
    if order is not None and not isinstance(order, dict):
        raise BadInput(f"order={given.shown(order)} is not a dict", "give {rank: [its buckets in their order]}")
    for rank, mine in (order or {}).items():
        if (
            rank not in range(ranks)
            or not isinstance(mine, (list, tuple))
            or set(mine) != set(range(count))
            or len(mine) != count
        ):
            raise BadInput(f"order of rank {rank} is {mine!r}", f"name ranks below {ranks}, and every bucket once")
        orders[rank] = list(mine)
    return orders


class Comparison(list):
    """Steps of the same plan, one for each way of calling the all-reduces; `table()` shows them."""

    def table(self):
        """Text: what backward took, what was exposed, and both, of the slowest rank; what the cores need at least."""
        lines = [f"{'ms, reduced by':<14} {'backward':>9} {'exposed':>9} {'together':>9} {'at least':>9}"]
        for one in self:
            times = (one.backward(one.slowest), one.exposed(), one.seconds, one.least)
            lines.append(f"{one.by:<14} " + " ".join(f"{1e3 * t:>9.1f}" for t in times))
        both = {"afterwards", "thread"} <= {one.by for one in self}
        return "\n".join([*lines, *([self.gain_in_words()] if both else [])])

    @property
    def gain(self):
        """The share of the time exposed afterwards that the thread saved, 0 nothing, 1 all."""
        ways = {one.by: one for one in self}
        if not {"afterwards", "thread"} <= ways.keys():
            here = ", ".join(ways)
            raise BadInput(f"a gain is that of 'thread' over 'afterwards', and here are {here}", "compare both ways")
        return (ways["afterwards"].seconds - ways["thread"].seconds) / ways["afterwards"].exposed()

    def gain_in_words(self):
        """The share that the thread saved, and what `at least` is."""
        shorter = "no shorter"
        if self.gain >= 0.05:
            shorter = f"shorter by {100 * min(self.gain, 1):.0f} % of what was exposed afterwards"
        least = f"at least: the ranks' processor time on {machine.cpus():g} cores, in whatever order"
        return f"the thread made the step {shorter}\n{least}"


def compare(plan, ranks=4, device=None, ways=("afterwards", "same thread", "thread"), repeats=3, **options):
    """Time each of `ways` in turn, and return a `Comparison` of the fastest of `repeats` steps. See `step`."""
    repeats, ways = given.whole("repeats", repeats), given.several("ways", ways, "ways")
    found = {}
    for _ in range(repeats):
        for way in ways:
            one = step(plan, ranks, way, device, **options)
            found[way] = min(found.get(way, one), one, key=lambda each: each.seconds)
    return Comparison(found.values())
