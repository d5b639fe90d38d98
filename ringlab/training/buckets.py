"""Gradient bucketing, and how much communication it overlaps with the backward pass.

Backward makes gradients from the last layer to the first. A bucket is sent when all its gradients are there, so
everything but the last bucket can travel while backward still works. The last one never can: it is full only when
backward is over, which is when the optimiser would begin.
"""

import math
from typing import NamedTuple

from ..runs._network_notes import warn_of_rate
from ..utils import validate
from ..utils.format_units import MIB, in_mib, in_unit
from ..utils.parse_units import read_size
from ..utils.short_repr import abbreviated
from ..utils.wording import plural
from ..verdicts import BadInput
from ..wires import rounds
from ._ready_times import ready_fractions
from .parameters import trainable_parameters
from .shapes import SHAPES

__all__ = ["SHAPES", "Bucket", "Plan", "Timeline", "best_count", "drag", "exposed", "plan", "ring_seconds", "timeline"]

LIMIT = "give a number of bytes above 0, math.inf for no limit"
CAP = 25 * MIB  # PyTorch's limit where nobody gives one


class Bucket(NamedTuple):
    """Gradients that are all-reduced together: their names in the order they become ready, elements and bytes."""

    names: tuple
    elements: int
    nbytes: int

    def __repr__(self):
        names = abbreviated(repr(self.names), "see .names")
        return f"Bucket(names={names}, elements={self.elements!r}, nbytes={self.nbytes!r})"


class Plan(list):
    """A list of buckets in the order in which they are sent. `table()` shows them."""

    _ready: dict | None = None  # see `ready_fractions`

    def __repr__(self):
        first, last = (in_mib(self[i].nbytes) for i in (0, -1))
        return f"{plural(len(self), 'bucket')}, {in_mib(self.nbytes)}: the first {first}, the last {last}"

    @property
    def nbytes(self):
        """The total size of the buckets, in bytes."""
        return sum(bucket.nbytes for bucket in self)

    def table(self):
        """Return a text table of each bucket's number of arrays, its MiB, and its first and last array to be ready."""
        lines = [f"{'bucket':>6} {'arrays':>7} {'MiB':>8}   from .. to"]
        for number, bucket in enumerate(self):
            ends = " .. ".join(dict.fromkeys((bucket.names[0], bucket.names[-1])))
            lines.append(f"{number:>6} {len(bucket.names):>7} {bucket.nbytes / MIB:>8.1f}   {ends}")
        lines[-1] += "   <- full only when backward is over"
        return "\n".join(lines)


def plan(shapes, cap=None, first=None, itemsize=None, small="first"):
    """Assign gradients to buckets as PyTorch's DistributedDataParallel does from its second step on.

    Parameters are taken in reverse order, and each dtype has its own buckets. The parameter that reaches a bucket's
    limit closes it, so a bucket can be far larger than its limit. (In the first step DDP does not yet know the order of
    the gradients, and by default sends them together.)

    Parameters
    ----------
    shapes
        A module, a state dict, a name from `SHAPES`, or a list or dict of arrays, shapes or sizes in forward order.
        Frozen parameters are skipped and tied ones count once. A state dict does not say what is frozen, and only its
        integer and batch-norm buffers are recognized: pass the module, or `state_dict(keep_vars=True)`, to be exact.
    cap
        The limit in bytes, 25 MiB by default. 1 gives a bucket per parameter, and `math.inf` a single bucket.
    first
        The limit of the first bucket. By default 1 MiB, so that sending starts early, or `cap` if that is given.
    itemsize
        Bytes per element. By default that of each array's dtype, or 4 for a bare shape.
    small
        "last" sends the small bucket last, as DDP does with `DDP_SET_LAST_BUCKET_CAP=1`.

    Notes
    -----
    (Reducer, `compute_bucket_assignment_by_size`, and the bucket limits in `torch/nn/parallel/distributed.py`, 2.13.)

    Examples
    --------
    >>> plan("gpt2-small")
    13 buckets, 474.7 MiB: the first 9.0 MiB, the last 168.3 MiB
    >>> [bucket.nbytes for bucket in plan([100, 20, 30, 1], cap=200, first=100)]
    [124, 480]
    """
    cap, usual = (CAP, MIB) if cap is None else [_limit("cap", cap)] * 2
    first = usual if first is None else _limit("first", first)
    if itemsize is not None:
        itemsize = validate.whole("itemsize", itemsize, advice="give the bytes of one number, 4 for float32")
    last = validate.choice("small", small, ("first", "last")) == "last"
    buckets, limits = Plan(), {}
    filling: dict = {}  # by dtype, as are the limits
    parameters = trainable_parameters(shapes)
    for parameter in parameters[:: 1 if last else -1]:
        dtype = None if itemsize else parameter.dtype
        names, elements = filling.pop(dtype, ([], 0))[:2]
        names.append(parameter.name)
        elements += parameter.elements
        nbytes = elements * (itemsize or getattr(dtype, "itemsize", 4))
        if nbytes >= limits.get(dtype, min(first, cap)):
            buckets.append(Bucket(tuple(names), elements, nbytes))
            limits[dtype] = cap
        else:
            filling[dtype] = names, elements, nbytes
    buckets += [Bucket(tuple(names), elements, nbytes) for names, elements, nbytes in filling.values()]
    if last:
        buckets = Plan(bucket._replace(names=bucket.names[::-1]) for bucket in reversed(buckets))
    buckets._ready = ready_fractions(shapes, parameters)
    return buckets


def ring_seconds(nbytes, ranks, alpha, beta):
    """The time of a ring all-reduce: 2(P-1) messages of nbytes/P, at `alpha` seconds each and `beta` per byte."""
    ranks, nbytes = validate.whole("ranks", ranks), validate.number("nbytes", read_size(nbytes), "bytes")
    alpha, beta = validate.number("alpha", alpha, "seconds"), validate.number("beta", beta, "seconds")
    warn_of_rate("beta", beta)
    return rounds.ring_seconds(ranks, nbytes, alpha, beta)


class Sent(NamedTuple):
    """One bucket's times in seconds after backward began."""

    nbytes: int
    ready: float
    start: float
    end: float


class Timeline(NamedTuple):
    """When each bucket was ready, started and finished, in seconds since the backward pass began."""

    buckets: tuple
    backward: float

    def __repr__(self):
        return f"{plural(len(self.buckets), 'bucket')}: {in_unit(self.seconds)}, {in_unit(self.exposed)} exposed"

    @property
    def seconds(self):
        """The time from the start of the backward pass until the last gradient is reduced."""
        return max(self.backward, self.buckets[-1].end)

    @property
    def exposed(self):
        """The exposed communication: the seconds that the optimizer waits after the backward pass."""
        return self.seconds - self.backward

    def table(self):
        """Return a text table of the buckets' times in milliseconds."""
        lines = [f"{'bucket':>6} {'MiB':>8} {'ready':>9} {'start':>9} {'end':>9}   ms"]
        for number, sent in enumerate(self.buckets):
            times = " ".join(f"{1e3 * float(t):>9.3f}" for t in (sent.ready, sent.start, sent.end))
            lines.append(f"{number:>6} {sent.nbytes / MIB:>8.1f} {times}")
        return "\n".join([*lines, f"exposed {1e3 * float(self.exposed):.3f} ms after backward's {self._backward}"])

    @property
    def _backward(self):
        return f"{1e3 * float(self.backward):.3f} ms"


def timeline(buckets, backward, ranks, alpha, beta):
    """Return the `Timeline` of buckets that are each sent once they are ready and the previous one has finished.

    The times are exact if the arguments are Fractions.

    Parameters
    ----------
    buckets
        A `Plan`, or the buckets' sizes in bytes.
    backward
        The duration of the backward pass, in seconds. It produces the bytes of the gradients at a constant rate,
        with two exceptions for a `Plan`. If the model's first parameter is tied, it is taken to be an embedding that is
        also the output layer: its work comes first, although its gradient is ready last. "gpt2-small" follows the
        times that were measured on a CPU (`rl.numerics.gpt2_record`), scaled to this duration.
    ranks, alpha, beta
        As for `ring_seconds`.
    """
    fractions = getattr(buckets, "_ready", None)
    buckets = validate.several("buckets", buckets, "sizes", 0)
    sizes = [bucket.nbytes if isinstance(bucket, Bucket) else bucket for bucket in buckets]
    sizes = [validate.number(f"buckets[{i}]", size, "bytes") for i, size in enumerate(sizes)]
    if not sum(sizes):
        raise BadInput("a timeline needs buckets with bytes in them")
    backward = validate.number("backward", backward, "seconds")
    free, made, sent = 0, 0, []
    for bucket, nbytes in zip(buckets, sizes):
        made += nbytes
        if fractions and isinstance(bucket, Bucket):
            ready = backward * max(fractions.get(name, 1) for name in bucket.names)
        else:
            ready = backward * made / sum(sizes)
        start = max(ready, free)
        free = start + ring_seconds(nbytes, ranks, alpha, beta)
        sent.append(Sent(nbytes, ready, start, free))
    return Timeline(tuple(sent), backward)


def exposed(count, nbytes, backward, ranks, alpha, beta):
    """The exposed communication, in seconds, of `count` equal buckets that hold `nbytes` in total.

    With T = `backward`, and c = 2(P-1) alpha + 2(P-1)/P nbytes/count beta for one bucket, this is max(T + c, T/count +
    count c) - T. In the first case the backward pass is the bottleneck, and only the last bucket is exposed. In the
    second the link is, and every bucket waits for the previous one. The result is at least c, so it is never 0 with two
    or more ranks.

    >>> round(1e3 * exposed(10, 1e9, 0.1, 8, 1e-6, 1 / 50e9), 3)     # milliseconds
    3.514
    """
    count, nbytes = validate.whole("count", count), validate.number("nbytes", read_size(nbytes), "bytes")
    backward = validate.number("backward", backward, "seconds")
    return sticks_out(count, ring_seconds(nbytes / count, ranks, alpha, beta), backward)


def sticks_out(count, one, backward):
    """`exposed` for any all-reduce that takes `one` seconds for each of `count` equal buckets."""
    return max(backward + one, backward / count + count * one) - backward


def best_count(nbytes, backward, ranks, alpha, beta):
    """Return the number of equal buckets that minimizes the exposed communication.

    Let T = `backward`, A = 2(P-1) alpha and B = 2(P-1)/P nbytes beta. If the link is the bottleneck, the optimum is
    sqrt(T/A), and T plus the exposed time is B + 2 sqrt(T A). If the backward pass is the bottleneck, more buckets help
    until the link becomes one, at (T - B)/A. With one rank or zero latency there is no optimum, which raises
    `BadInput`.

    >>> best_count(1e9, 0.1, 8, 50e-6, 1 / 12.5e9)
    12
    """
    start, backward = ring_seconds(0, ranks, alpha, beta), validate.number("backward", backward, "seconds")
    if start <= 0:
        raise BadInput("when a message costs nothing, more buckets are always better", "give alpha > 0 and 2 ranks")
    most = max(math.sqrt(backward / start), (backward - ring_seconds(nbytes, ranks, 0, beta)) / start, 1)
    around = (math.floor(most), math.floor(most) + 1)
    return min(around, key=lambda count: exposed(count, nbytes, backward, ranks, alpha, beta))


LIMITS = (
    ("per tensor", 1),
    *((f"{number} MiB", number * MIB) for number in (1, 5, 25, 100)),
    ("unlimited", math.inf),
)


def drag(shapes, backward, ranks, alpha, beta, limits=LIMITS, first=None, *, title=None):
    """Draw overlapped and exposed communication during the backward pass, with a slider for the bucket size.

    Parameters
    ----------
    shapes
        The model, in any form that `plan` accepts, such as "gpt2-small".
    backward
        The duration of the backward pass, in seconds. `timeline` says when each gradient is ready.
    ranks
        The number of ranks in the ring.
    alpha
        The latency, in seconds per message.
    beta
        Seconds per byte: the inverse of the bandwidth.
    limits
        The slider's bucket sizes, as (name, bytes) pairs. 25 MiB uses the default limits of `plan`.
    first
        The limit of the first bucket, as for `plan`.
    title
        What to see at every position of the slider. The bucket count and exposed time then go in the subtitle.
    """
    from ..views.figures.gantt import of_timelines

    limits = [_named_limit(limit) for limit in validate.several("limits", limits, "(name, bytes) pairs")]
    plans = [plan(shapes, None if cap == CAP else cap, first) for _, cap in limits]
    lines = [timeline(each, backward, ranks, alpha, beta) for each in plans]
    head = shapes if isinstance(shapes, str) else "the model"
    usual = next((i for i, (_, cap) in enumerate(limits) if cap == CAP), 0)
    return of_timelines(lines, "bucket size", [name for name, _ in limits], usual, head, title)


def _named_limit(pair):
    if not isinstance(pair, (tuple, list)) or len(pair) != 2:
        raise BadInput(f"limits has {validate.shown(pair)}", "give (name, bytes) pairs")
    return str(pair[0]), _limit("limits", pair[1])


def _limit(name, value):
    return (
        value if isinstance(value, float) and value == math.inf else validate.number(name, value, above=0, advice=LIMIT)
    )
