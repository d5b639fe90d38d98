"""Data-parallel training on real handwritten digits: every rank its own process, its own images, its own gradient.

A step: each rank adds up the gradients of its next images, one all-reduce adds the ranks' sums and their numbers of
images, and every rank divides the one by the other and moves its weights. `epoch` is that program. `train` launches
it once per epoch and hands each rank back what it ended with, so replicas that drift apart stay apart. Rank 0 measures
its weights before it returns: a learner's `scores` runs where it can be stopped.
"""

import contextlib
import time
from dataclasses import dataclass

import numpy as np

from ..runs.arguments import check_options
from ..runs.launch import launch
from ..runs.recording import counted
from ..trace.source import name_of
from ..verdicts import BadInput, given
from ..verdicts.compat import accepts_old_call, training_arguments
from ..verdicts.wording import plural
from ..wires.network import ROUNDS, of
from . import model as network
from .averaging import digit_gradients, digits_figure, seesaw_figure
from .compressed import Exchange, check_replicas
from .descent import descend, three_slopes, valley
from .handwritten import digits, permutation, share_out, split
from .model import flatten, unflatten
from .recipe import recipe_of

__all__ = ["Training", "digit_gradients", "digits_figure", "epoch", "seesaw_figure", "train"]
__all__ += ["descend", "three_slopes", "valley"]


@accepts_old_call(training_arguments)
@dataclass(frozen=True, eq=False)
class Training:
    """A finished training. `losses` and `accuracies` have one number per epoch, taken at its end.

    loss: mean over the images trained on.  accuracy: share of the held-out fifth that is recognised, 0 to 1.
    params: rank 0's arrays.  replicas: how many different sets of weights the ranks ended with (1 is right).
    by_rank: (losses, accuracies) of every rank's own weights where a learner's all-reduce left them different, or ().
    images: how many images each rank trained on.  steps: all-reduces of a gradient.  seconds: on the clock.
    sent: bytes that all ranks together have sent, by epoch.  times: seconds of the slowest rank until then; on the
    virtual wire those of its messages alone.  coding: seconds, on rank 0's clock, that went into compressing.
    """

    ranks: int
    wire: str
    algorithm: str
    losses: tuple
    accuracies: tuple
    params: list
    replicas: int
    by_rank: tuple
    images: tuple
    steps: int
    seconds: float
    sent: tuple = ()
    times: tuple = ()
    coding: tuple = ()

    @property
    def loss(self):
        """The loss after the last epoch."""
        return self.losses[-1]

    @property
    def accuracy(self):
        """The held-out accuracy after the last epoch."""
        return self.accuracies[-1]

    @property
    def weights(self):
        """All parameters as one vector."""
        return flatten(self.params)

    def curves(self, *others, names=None):
        """A figure: loss and held-out accuracy by epoch, of this training and of `others`. names: one for each."""
        from ..views.figures.compressing import _names
        from ..views.figures.learning import curves

        every = (self, *others)
        names = _names(names, every, lambda one: f"{one.algorithm}, {plural(one.ranks, 'rank')}", ("losses", "train"))
        return curves(every, names)

    def replica_curves(self, beside):
        """A figure: the loss of every rank's own weights, by epoch, and the training `beside` as a broad line.

        Raises BadInput when the ranks of this training ended with equal weights.
        """
        from ..views.figures.replicas import replica_curves

        if not self.by_rank:
            raise BadInput("the ranks of this training have one curve: their weights are equal", "draw it by curves()")
        return replica_curves([losses for losses, _ in self.by_rank], beside.losses)

    @property
    def diverged(self):
        """Whether the weights or the loss are no numbers any more."""
        return not (np.isfinite(self.loss) and np.isfinite(self.weights).all())

    def __repr__(self):
        # steps of 5 %: the last digits depend on the machine's exp and matmul, and lessons compare this line
        right = int(self.accuracy * 20 + 1e-9) * 5
        same = "equal replicas" if self.replicas == 1 else f"{self.replicas} different replicas"
        end = f"at least {right} % of the held-out digits right"
        if self.diverged:
            end = "it diverged: the weights are no numbers any more, take a smaller rate"
        return (
            f"{plural(len(self.losses), 'epoch')} on {plural(self.ranks, 'rank')} over {self.wire} by {self.algorithm}"
            f": {plural(self.steps, 'step')}, {same}, {end}"
        )


def train(
    ranks=4,
    wire="pipe",
    epochs=20,
    seed=0,
    algorithm="ring",
    *,
    batch=32,
    accumulate=1,
    rate=0.1,
    momentum=0.9,
    shares=None,
    average="images",
    join=True,
    model=None,
    params=None,
    data=None,
    progress=True,
    timeout=60.0,
    compress=None,
    network=None,
):
    """A `Training`: a classifier trained data-parallel by real ranks, each on its own images.

    wire: as for `launch`, or "virtual": one process plays all ranks in turn, with the same additions in the same
    order, so it ends with the same bits.  algorithm: a name of `rl.ALGORITHMS` or a function; None is the ring.
    batch: images of one rank in one gradient.  accumulate: how many such gradients a rank adds up before an
    all-reduce.  rate: of learning, falling in equal steps towards 0 from epoch to epoch.
    shares: one weight per rank for uneven shares of the images; without it ranks take turns.
    average: "images" weights each rank by its number of images (right for any shares); "ranks" takes the mean of the
    ranks' means (wrong for uneven shares); "none" forgets to divide, so that the rate counts `ranks` times.
    join: a rank whose images are used up adds zeros until all are done. Without it it leaves, and the rest hang.
    model: (scores, gradients), your two functions of (params, images) and (params, images, labels); `scores` gives a
    row per image, `gradients` of the mean loss one array per parameter, or None where this batch gives none.
    params: the arrays to start from, needed with `model`.  data: (images, labels); a fifth of them is held out.
    progress: show a bar.  timeout: as for `launch`, per epoch.
    compress: a way to send less, as `rl.compression.top_k(0.01)`, or a `rl.compression.plan` of them, which says what
    becomes of the rest.  network: a Network, simulated on the virtual wire, and whose delays are emulated on real ones.
    Raises BadInput for settings that cannot be; else what `launch` raises.
    """
    recipe = recipe_of(
        model, params, data, shares, batch, accumulate, average, join, momentum, algorithm, seed, compress
    )
    ranks, epochs = given.ranks(ranks), given.whole("epochs", epochs)
    rate, timeout = given.number("rate", rate), check_options(wire, timeout)
    share_out(np.arange(0), ranks, recipe.shares)  # says what is wrong with them before a rank does
    measured = []  # per epoch, what each rank found
    flat = flatten(recipe.params)
    states = [(flat, np.zeros_like(flat), None)] * ranks
    images = len(split(*(recipe.data or digits()))[0][1])
    losses, accuracies, steps, begin = [], [], 0, time.perf_counter()
    sent, times, coding = [0], [0.0], [0.0]
    with _bar(epochs, progress) as bar:
        for number in range(epochs):
            alike = recipe.compress is None and _different(states) == 1
            job = (recipe, number, rate * (1 - number / epochs), states[:1] if alike else states)
            returned, nbytes, seconds = _launch_epoch(ranks, wire, job, timeout, network)
            states = [(weights, velocity, left) for (weights, velocity, left, *_), _ in returned]
            (*_, spent, count), (loss, accuracy) = returned[0]
            if recipe.compress:
                check_replicas([unflatten(weights, recipe.params) for weights, *_ in states], recipe.algorithm)
            steps += count
            coding.append(coding[-1] + spent)
            sent.append(sent[-1] + nbytes)
            times.append(times[-1] + seconds)
            losses.append(loss)
            accuracies.append(accuracy)
            bar(losses[-1], accuracies[-1])
            measured.append([found for _, found in returned])
    return Training(
        ranks,
        wire,
        recipe.algorithm if isinstance(recipe.algorithm, str) else name_of(recipe.algorithm),
        tuple(losses),
        tuple(accuracies),
        unflatten(states[0][0], recipe.params),
        _different(states),
        _by_rank(measured) if _different(states) > 1 else (),
        tuple(len(part) for part in share_out(np.arange(images), ranks, recipe.shares)),
        steps,
        time.perf_counter() - begin,
        tuple(sent[1:]),
        tuple(times[1:]),
        tuple(coding[1:]),
    )


def epoch(comm, recipe, number, rate, states):
    """One epoch on this rank: (weights, velocity, what compression left, seconds it took, how many steps).

    states: (weights, velocity, what compression left) of each rank, or those of one for all while they are equal.
    """
    (images, labels), _ = split(*(recipe.data or digits()))
    order = permutation(len(images), seed=1000 * recipe.seed + number + 1)
    mine = share_out(order, comm.size, recipe.shares)[comm.rank]
    weights, velocity, left = states[comm.rank % len(states)]
    weights, velocity, exchange = weights.copy(), velocity.copy(), None
    pieces = _pieces(_pieces(mine, recipe.batch), recipe.accumulate)
    steps = len(pieces)
    if recipe.join:
        steps = int(comm.allreduce(np.array([steps]), op="max")[0])
    if recipe.compress:
        exchange = Exchange(comm, recipe.compress, recipe.momentum, recipe.algorithm, left)
        images_of = comm.allreduce(np.array([sum(map(len, piece)) for piece in pieces] + [0] * (steps - len(pieces))))
    for step in range(steps):
        batches = [(images[i], labels[i]) for i in (pieces[step] if step < len(pieces) else [])]
        if exchange:
            velocity = compressed_way(comm, recipe, exchange, weights, velocity, batches, images_of[step])
        else:
            velocity = recipe.momentum * velocity + mean_gradient(comm, recipe, weights, batches)
        weights -= rate * velocity
    return weights, velocity, exchange and exchange.state, exchange.coding if exchange else 0.0, steps


def mean_gradient(comm, recipe, weights, batches):
    """The ranks' gradients averaged; `batches` are this rank's (images, labels), none when its images are used up.

    One number more than the gradient travels: how many images it stands for. A rank without images sends zeros and
    0, and so does a parameter that got no gradient, which is what it contributes to the sum.
    """
    total, count = gradient_sum(recipe, weights, batches)
    summed = comm.allreduce(np.append(total, weights.dtype.type(count)), algorithm=recipe.algorithm)
    return summed[:-1] / {"images": summed[-1], "ranks": comm.size, "none": 1}[recipe.average]


def compressed_way(comm, recipe, exchange, weights, velocity, batches, images):
    """The next velocity when gradients travel through an `Exchange`; `images` have all ranks in this step."""
    part = own_part(comm, recipe, weights, batches, images)
    return flatten(exchange.direction(unflatten(velocity, recipe.params), unflatten(part, recipe.params)))


def own_part(comm, recipe, weights, batches, images):
    """What this rank adds to the average, of which the parts are the sum; `images` have all ranks in this step."""
    total, _ = gradient_sum(recipe, weights, batches)
    return total / {"images": images, "ranks": comm.size, "none": 1}[recipe.average]


def gradient_sum(recipe, weights, batches):
    """(the gradient added up over this rank's images, how many they are); their mean when ranks count alike."""
    params, total, count = unflatten(weights, recipe.params), np.zeros_like(weights), 0
    for images, labels in batches:
        total += len(labels) * flatten(recipe.gradients(params, images, labels), like=params)
        count += len(labels)
    if recipe.average != "images" and count:
        total /= count
    return total, count


def measured_epoch(comm, recipe, *job):
    """(what `epoch` gives, loss on the images trained on and accuracy on the others).

    Only rank 0 measures, unless a learner's all-reduce may have left each rank with weights of its own: then all do.
    """
    done = epoch(comm, recipe, *job)
    if comm.rank and not callable(recipe.algorithm):
        return done, None
    shown, held_out = split(*(recipe.data or digits()))
    return done, (_measure(recipe, done[0], *shown)[0], _measure(recipe, done[0], *held_out)[1])


def _measure(recipe, weights, images, labels):
    """(mean loss, share of right answers); a row with NaN or infinity in it is no answer.

    `scores` gets copies and may work in place, as `gradients` may on its batches: the training goes on with the same.
    """
    with np.errstate(all="ignore"):  # a training that diverges is told when it is over
        rows = network.rows_of(recipe.scores(unflatten(weights.copy(), recipe.params), images.copy()), labels)
        right = (rows.argmax(axis=1) == labels) & np.isfinite(rows).all(axis=1)
        return float(network.losses(rows, labels).mean()), float(right.mean())


def _by_rank(measured):
    """(losses, accuracies) of each rank; () when rank 0 alone has measured."""
    return () if None in measured[0] else tuple(tuple(zip(*rank)) for rank in zip(*measured))


def _pieces(things, size):
    return [things[i : i + size] for i in range(0, len(things), size)]


def _launch_epoch(ranks, wire, job, timeout, network):
    """(what each rank returned, bytes sent by all, seconds of the slowest)."""
    if wire == "virtual":
        network = ROUNDS if network is None else of(network).check(ranks)
        return launch(_all_in_one, 1, "pipe", args=(ranks, network, *job), timeout=timeout, progress=False)[0]
    returned = launch(measured_epoch, ranks, wire, args=job, timeout=timeout, progress=False, network=network)
    return returned, sum(returned.sent), returned.seconds


def _all_in_one(comm, ranks, network, *job):
    """The same of all ranks in this one process, over the virtual wire."""
    from ..runs.simulate import simulate_program

    returned, played = simulate_program(measured_epoch, job, ranks, network, lines=False)
    return returned, sum(counted(played.events)[0]), float(max(played.now))


def _different(states):
    """How many different weights the ranks have, bit for bit."""
    return len({weights.tobytes() for weights, *_ in states})


@contextlib.contextmanager
def _bar(epochs, progress, done=0):
    """A function (loss, accuracy) that moves a progress bar by one epoch, or does nothing; `done` were before."""
    try:
        from tqdm.auto import tqdm
    except ImportError:
        progress = False
    if not given.truth("progress", progress):
        yield lambda loss, accuracy: None
        return
    with tqdm(total=epochs, initial=done, unit="epoch") as bar:

        def move(loss, accuracy):
            bar.set_postfix_str(f"loss {loss:.3f}, {100 * accuracy:.1f} % right", refresh=False)
            bar.update()

        yield move
