"""Training that goes on when ranks die: `rl.training.train(on_failure=...)`.

The mean of a step is over the images that were there, and every image counts once in every epoch, whoever dies when.
Without a fault the bits are those of a plain training.
"""

from dataclasses import dataclass, field

from ..faults.recovery.policy import POLICIES, Log
from ..programs.launch import launch
from ..utils.wording import plural
from ..verdicts import BadInput, Interrupted
from . import loop, members
from .course import Course

__all__ = ["Survived", "train"]


@dataclass(frozen=True, eq=False)
class Survived(loop.Training):
    """The result of a fault-tolerant training run: a `Training` that may have lost ranks.

    Attributes
    ----------
    log
        What happened, and when.
    repairs
        How long each recovery took.
    schedule
        The successive phases of the run, as (ranks, steps).
    counted
        The smallest and largest number of times that any image contributed.
    images
        The number of images that each rank processed over all epochs.
    pace
        The duration in seconds of each step that contributed.
    """

    log: Log = field(default_factory=Log)
    repairs: tuple = ()
    schedule: tuple = ()
    counted: tuple = ()
    pace: tuple = ()
    _replayed: tuple = field(default=(), repr=False)

    def __repr__(self):
        least, most = self.counted
        once = f"every image counted {plural(least, 'time')}"
        if least != most:
            once = f"images counted {least} to {most} times"
        return f"{super().__repr__()}; {plural(len(self.repairs), 'repair')}, {once}"

    def replay(self):
        """Repeat the same `schedule` in one process without faults, and return the final weights as a vector.

        Raises `BadInput` if a run with compression continued without a rank, because that rank's residual was lost.
        """
        if not self._replayed:
            raise BadInput(
                "what the lost ranks had still to send is gone with them", 'on_failure="restart" keeps it: replay that'
            )
        (weights,) = launch(_replay, 1, args=self._replayed, progress=False, timeout=600)
        return weights


def train(
    ranks=4,
    wire="pipe",
    epochs=20,
    seed=0,
    algorithm="ring",
    *,
    on_failure=None,
    min_ranks=None,
    spares=None,
    grow=None,
    checkpoint=None,
    every=20,
    faults=None,
    **settings,
):
    """Train a classifier with data-parallel SGD, optionally recovering from failed ranks.

    Returns a `Training`, or with `on_failure` its subclass `Survived`. Their `images` count each rank's images in one
    epoch and over all epochs, respectively.

    Parameters
    ----------
    ranks, wire, algorithm
        As for `rl.run`. Every wire gives the same weights, bit for bit.
    epochs, seed
        The number of passes over the data, and the seed of the initial weights and of the shuffling.
    on_failure
        None raises the error. "reform" continues with the survivors, "spare" replaces the rank with a standby, and
        "restart" restarts all ranks from the last checkpoint.
    min_ranks, spares, grow
        The fewest ranks to continue with (1), the number of standbys (1 for "spare"), and whether to start a new rank
        for each lost one. It joins at the next epoch, or as soon as there are too few.
    checkpoint, every
        A folder in which the state is saved every so many steps. A run that finds its checkpoint there resumes.
    faults
        Faults to inject, by step: `{30: rl.faults.crash(rank=2, round=1)}`.

    Other Parameters
    ----------------
    batch, accumulate
        Images per rank in one gradient (32), and gradients accumulated before each all-reduce (1).
    rate, momentum
        The initial learning rate (0.1), which decays linearly over the epochs, and the momentum (0.9).
    average
        "images" weights each rank by its images. "ranks" averages the ranks' means, and "none" sums them.
    shares, join
        One weight per rank for uneven shards, and whether a rank that has run out of images contributes zeros (True).
    model, params
        Your functions `scores(params, images)` and `gradients(params, images, labels)`, and the initial arrays.
        `gradients` returns the gradient of the mean loss, as one array or None per parameter.
    data
        (images, labels), of which a fifth is held out. By default, the handwritten digits.
    compress
        A compressor such as `rl.compression.top_k(0.01)`, or a `rl.compression.plan`.
    network, timeout, progress
        As for `rl.launch`. `network`, `shares` and `join` cannot be combined with `on_failure`.
    """
    if on_failure is None:
        asked = {"min_ranks": min_ranks, "spares": spares, "grow": grow, "checkpoint": checkpoint, "faults": faults}
        for name, value in asked.items():
            if value is not None:
                raise BadInput(f"{name}= applies only to training that recovers from failures", _ways())
        return loop.train(ranks, wire, epochs, seed, algorithm, **settings)
    with Course(
        ranks, wire, epochs, seed, algorithm, on_failure, min_ranks, spares, grow, checkpoint, every, faults, **settings
    ) as course:
        try:
            return survived(course, course.run())
        except KeyboardInterrupt:
            where = f"the training was given up in step {course.at.steps}"
            later = "with checkpoint=folder it could go on later"
            if checkpoint is not None:
                later = f"no checkpoint was saved yet: one comes every {plural(course.every, 'step')}"
            if course.kept.there:
                later = "the same call goes on from its checkpoint"
            raise Interrupted(where, later) from None


def _ways():
    return f"give on_failure= as well: {', '.join(map(repr, POLICIES))}"


def survived(course, weights):
    """The Survived of a Course that has come to its end with these weights, one vector for each rank."""
    at, recipe, elastic = course.at, course.recipe, course.elastic
    runs: list = []
    lossy = elastic.repairs and elastic.on_failure != "restart"
    for ranks, *_ in at.schedule:
        runs[-1:] = [(ranks, runs[-1][1] + 1)] if runs and runs[-1][0] == ranks else [*runs[-1:], (ranks, 1)]
    return Survived(
        **loop.result_fields(recipe, weights, at.metrics, at.steps, course.begin),
        by_rank=(),
        images=_taken(course),
        log=Log(elastic.log),
        repairs=tuple(elastic.repairs),
        schedule=tuple(runs),
        counted=(int(at.counts.min()), int(at.counts.max())),
        pace=tuple(course.pace),
        _replayed=() if recipe.compress and lossy else (recipe, course.start, at.schedule),
    )


def _taken(course):
    """Per rank the images that it took, by the number that it had in each step."""
    most = max([course.elastic.wanted, *(ranks for ranks, *_ in course.at.schedule)])  # there may have been more once
    size, images = course.recipe.batch * course.recipe.accumulate, [0] * most
    for ranks, _, position, _ in course.at.schedule:
        here = min(size * ranks, course.images - position)
        for rank in range(ranks):
            images[rank] += len(range(rank, here, ranks))
    return tuple(images)


def _replay(comm, recipe, state, steps):
    """All steps in this one process, each by its number of ranks over the virtual wire."""
    from ..programs.simulation import simulate_program
    from ..wires.network import ROUNDS

    rest = list(steps)
    while rest:
        ranks = rest[0][0]
        same = next((i for i, one in enumerate(rest) if one[0] != ranks), len(rest))
        now, rest = [one[1:] for one in rest[:same]], rest[same:]
        found = simulate_program(members.replay, (recipe, state, now), ranks, ROUNDS, lines=False)[0]
        state = *found[0][:2], [left for *_, left in found if left]
    return state[0]
