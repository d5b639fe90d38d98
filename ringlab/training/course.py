"""One training that goes on when ranks die, step by step, as the kernel leads it.

It hands out one step after the other. A step whose ring broke is done again by whoever is left, from the same weights
and with the same images, cut up anew.
"""

import time
from dataclasses import replace

import numpy as np

from ..faults.recovery.policy import POLICIES, Again, Elastic
from ..ranks.backend import backend_of
from ..runs.arguments import resolve
from ..runs.probe import probe_of
from ..runs.wraps import check_rounds, check_wraps
from ..utils import validate
from ..verdicts import BadInput
from . import members
from .config import configure
from .kept import At, Kept
from .loop import _bar
from .model import flatten


class Course:
    """One elastic training, step by step; a context manager.

    told(course) is called whenever there is news.  look: steps between two looks at the loss, which `curve` keeps.
    """

    def __init__(
        self,
        ranks=4,
        wire="pipe",
        epochs=20,
        seed=0,
        algorithm="ring",
        on_failure="reform",
        min_ranks=None,
        spares=None,
        grow=None,
        checkpoint=None,
        every=20,
        faults=None,
        told=None,
        look=0,
        **settings,
    ):
        config = self.recipe = configure(ranks, wire, epochs, seed, algorithm, **settings)
        for name in settings.keys() & {"shares", "join", "network"}:
            raise BadInput(f"{name}= does not go together with on_failure=", "leave out one of them")
        validate.choice("on_failure", on_failure, POLICIES)
        if not backend_of(wire).recoverable:
            raise BadInput(f"wire={validate.shown(wire)} cannot lose a rank", "on_failure= works with 'pipe' and 'shm'")
        self.every, self.faults = validate.whole("every", every), _orders(faults)
        if on_failure == "restart" and checkpoint is None:
            raise BadInput("on_failure='restart' begins from a checkpoint", "say where to save them: checkpoint=folder")
        self.kept = Kept(checkpoint, config)
        self.told, self.epochs = told or (lambda course: None), config.epochs
        flat = flatten(self.recipe.params)
        self.images = len(config.order(0))
        self.start = flat, np.zeros_like(flat), []
        self._first = At(0, 0, 0, np.zeros(self.images, np.int64))
        self.at, self._state, changes = self._last()
        self._since = self._saved = self.at.steps
        self._entered, self.begin = False, time.perf_counter()
        self.pace: list = []
        self.look, self.curve = look, []  # pairs (step, loss)
        self._behind = -1  # how many steps there were when the last rank was lost
        self.elastic = Elastic(ranks, on_failure, min_ranks, spares, grow, config.timeout, wire)
        self.elastic.at = f"step {self.at.steps}"
        if self.at.steps:
            self.elastic.note(": now ".join(["went on from a checkpoint", *filter(None, [", ".join(changes)])]))

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.elastic.team.close()

    def run(self):
        """Train to the end; the weights of every rank."""
        shown = self.at.epoch  # of an epoch that is done again the bar has heard
        with _bar(self.epochs, self.recipe.progress, shown) as bar:
            while True:
                weights = None
                if self.at.epoch < self.epochs:
                    self._try(self._next)
                else:
                    weights = self._try(lambda: self.elastic.call(members.weights_of, self.at.steps))
                if self.at.epoch > shown:
                    shown = self.at.epoch
                    bar(self.at.metrics.losses[-1], self.at.metrics.accuracies[-1])
                if weights is not None:  # else somebody died with them at the last moment
                    self._tell_faults_left()
                    return weights

    def _try(self, work):
        """What `work()` gives; None when a rank was lost: then the state is known where it was, or is an older one."""
        self.elastic.at = f"step {self.at.steps}"
        try:
            if not self._entered:
                self._enter()
            return work()
        except Again:
            self._entered = False
            self._look_back()
            self.told(self)
            return None

    def _next(self):
        """The next piece of work: a step, or the end of an epoch, and a checkpoint when it is time."""
        if self.at.position >= self.images:
            self._end_epoch()
        else:
            self._step()
        if self.look and self.at.steps % self.look == 0 and (not self.curve or self.curve[-1][0] != self.at.steps):
            self.curve.append((self.at.steps, self.elastic.call(members.measure, self.at.steps)[0][0]))
        over = self.at.epoch == self.epochs
        if self.kept.folder is not None and (over or self.at.steps - self._saved >= self.every):
            self._save()
        self.told(self)

    def _enter(self):
        """Have every member know the recipe and the weights."""
        places = self.elastic.team.members
        knowing = [rank for rank, place in enumerate(places) if place in self.elastic.knowing]
        newcomers = [rank for rank in range(len(places)) if rank not in knowing]
        state = None if knowing else self._state
        source = knowing[0] if knowing else 0
        self.elastic.call(members.enter, self.recipe, self.at.steps, state, source, newcomers)
        self.elastic.knowing.update(places)
        self._entered, self._state = True, None

    def _step(self):
        at, ranks, begin = self.at, self.elastic.team.size, time.perf_counter()
        job = at.steps, at.epoch, at.position, self.recipe.learning_rate(at.epoch)
        done = self.elastic.call(members.step, *job, *self._orders(at.steps, ranks))
        self.pace.append(time.perf_counter() - begin)
        taken, coding = zip(*done)
        counts, metrics = at.counts.copy(), at.metrics.add(sum(done.sent), done.seconds, coding[0])
        for mine in taken:
            np.add.at(counts, mine, 1)
        position = at.position + sum(len(mine) for mine in taken)
        schedule = (*at.schedule, (ranks, *job[1:]))
        self.at = replace(at, steps=at.steps + 1, position=position, counts=counts, schedule=schedule, metrics=metrics)
        self._resumed()

    def _orders(self, step, ranks):
        """(the faults of this step, the rounds of each rank's events); they strike once, not when it is done again."""
        faults = self.faults.pop(step, [])
        if not faults:
            return ()
        probe, due = probe_of(resolve(self.recipe.algorithm), ranks), []
        for fault in faults:
            try:
                check_rounds(check_wraps(fault, ranks), probe)
                due.append(fault)
            except BadInput as error:
                self.elastic.note(f"{error.lines[0]}: {error.lines[1]}")
        return due, probe and probe.starts

    def _tell_faults_left(self):
        """Note faults that were ordered for a step that never came."""
        first, last = self._since, self.at.steps - 1
        steps = f"the steps were {first} to {last}" if first <= last else "no step was left"
        for step in sorted(self.faults):
            self.elastic.note(f"what was ordered for step {step} never struck: {steps}")

    def _end_epoch(self):
        metrics = self.at.metrics.end_epoch(*self.elastic.call(members.measure, self.at.steps)[0])
        self.at = replace(self.at, epoch=self.at.epoch + 1, position=0, metrics=metrics)
        if self.at.epoch < self.epochs and self.elastic.join_newcomers():
            self._enter()  # now, because a checkpoint may follow before the next step

    def expected_steps(self):
        """How many steps there will be if nobody else dies."""
        each = self.recipe.batch * self.recipe.accumulate * max(1, self.elastic.team.size)
        this, later = -(-(self.images - self.at.position) // each), -(-self.images // each)
        return self.at.steps + max(0, this + (self.epochs - self.at.epoch - 1) * later)

    # ---- checkpoints ---------------------------------------------------------------------------------------------

    def _save(self):
        failed = self.elastic.call(members.save, self.at.steps, self.kept.folder, self.kept.about(self.at))[0]
        if failed:  # a full disk ends no training
            self.elastic.note(failed)
        self._saved = self.at.steps

    def _last(self):
        """(At, state, what is planned otherwise since) of the last checkpoint, or of the beginning."""
        return self.kept.find() or (self._first, self.start, [])

    # ---- after a failure -----------------------------------------------------------------------------------------

    def _look_back(self):
        """Where to go on from: here, as long as somebody knows the weights."""
        before = self.at.steps
        if not self.elastic.knowing.intersection(self.elastic.team.members):
            self.at, self._state, _ = self._last()
            self._saved = self.at.steps
            self.curve = [point for point in self.curve if point[0] <= self.at.steps]
            saved = f"come from the checkpoint of step {self.at.steps}"
            self.elastic.note(f"the weights {saved if self.at.steps else 'start anew: there is no checkpoint yet'}")
        repairs = self.elastic.repairs
        if repairs:
            repairs[-1] = repairs[-1]._replace(steps=before - self.at.steps + 1)
            self._behind = max(self._behind, before)

    def _resumed(self):
        """Note when the work is again where it was interrupted."""
        repairs = self.elastic.repairs
        for number in reversed(range(len(repairs))):
            if repairs[number].resumed is not None or self.at.steps <= self._behind:
                return
            repairs[number] = repairs[number]._replace(resumed=self.elastic.seconds)


def _orders(faults):
    """step -> list of faults, from what `train` was given."""
    if faults is None:
        return {}
    if not isinstance(faults, dict):
        raise BadInput(
            f"faults={validate.shown(faults)} is not a dict", "say at which step: {30: rl.faults.crash(2, 1)}"
        )
    found = {}
    for step, orders in faults.items():
        orders = [orders] if hasattr(orders, "wrap") else validate.several("faults", orders, "faults")
        if not all(callable(getattr(one, "wrap", None)) for one in orders):
            raise BadInput(f"faults has {validate.shown(orders)}", "use rl.faults, as in {30: rl.faults.crash(2, 1)}")
        found[validate.whole("a step of faults", step, 0)] = orders
    return found
