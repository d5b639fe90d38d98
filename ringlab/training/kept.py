"""Where a training is, and its checkpoints: whose they are, and whether one can go on from them."""

import os
from dataclasses import dataclass, field

import numpy as np

from ..faults.recovery import checkpoints
from ..utils import validate
from ..utils.wording import plural
from ..verdicts import BadCheckpoint, BadInput
from .fingerprint import fingerprint
from .loop import Metrics


@dataclass(frozen=True, eq=False)
class At:
    """Where a training is: what a checkpoint holds beside the weights.

    steps: that count.  epoch, position: the next image of the order.  counts: per image how often it counted.
    schedule: (ranks, epoch, position, rate of learning) of each step.
    """

    steps: int
    epoch: int
    position: int
    counts: np.ndarray
    metrics: Metrics = field(default_factory=Metrics)
    schedule: tuple = ()


NAMES = ("steps", "epoch", "position", "counts")  # what is saved of it as it is


class Kept:
    """The checkpoints of one training in `folder`, which is made and tried at once; none without a folder.

    Ranks work in a folder of their own, so the path is made absolute here.
    """

    def __init__(self, folder, recipe):
        self.folder = None
        if folder is not None:
            self.folder = os.path.abspath(os.path.expanduser(validate.place(folder, "checkpoint")))
            checkpoints.check_folder(self.folder)
            self._training = _marks(recipe)
        self._plan = {"epochs": recipe.epochs, "rate": recipe.rate}

    @property
    def there(self):
        """Whether there is a checkpoint to go on from."""
        return self.folder is not None and checkpoints.exists(self.folder)

    def about(self, at):
        """What is saved of `at`, and of the training itself."""
        about = {name: getattr(at, name) for name in NAMES} | vars(at.metrics)
        schedule = np.array(at.schedule, float).reshape(-1, 4)
        return {**about, "schedule": schedule, "training": self._training, "plan": self._plan}

    def find(self):
        """(At, state, what is planned otherwise now), or None when nothing was saved yet.

        state: (weights, velocity, what compression has left on each rank).  BadCheckpoint when it is another
        training's, BadInput when it has gone further than this one shall.
        """
        if not self.there:
            return None
        like = dict.fromkeys((*NAMES, "schedule", "training", "plan", "weights", "velocity", "left"))
        found = checkpoints.load(self.folder, like | {"losses": None, "accuracies": None})
        self._check_training(found["training"])
        rows = [(*map(int, row[:3]), row[3]) for row in found["schedule"].tolist()]
        zero = Metrics().spent  # version 0.1 saved no costs, so they count from here
        costs = found.get("costs", (zero,) * found["epoch"])
        metrics = Metrics(found["losses"], found["accuracies"], costs, found.get("spent", zero))
        at = At(**{name: found[name] for name in NAMES}, metrics=metrics, schedule=tuple(rows))
        if (at.epoch, at.position) > (self._plan["epochs"], 0):
            more = " and a part of the next" if at.position else ""
            raise BadInput(
                f"epochs={self._plan['epochs']}, and the checkpoint in {self.folder} has "
                f"{plural(at.epoch, 'epoch')}{more} behind it",
                "ask for more epochs, or give another folder",
            )
        before = found["plan"]
        changes = [f"{name}={now}, not {before[name]}" for name, now in self._plan.items() if now != before[name]]
        return at, (found["weights"], found["velocity"], found["left"]), changes

    def _check_training(self, found):
        mine = self._training
        others = [name for name in mine if found.get(name) != mine[name]]
        if others:
            told = found["settings"] if "settings" in others else f"it has {' and '.join(f'other {n}' for n in others)}"
            ours = f"this one has {mine['settings']}: " if "settings" in others else ""
            raise BadCheckpoint(
                f"the checkpoint in {self.folder} is of another training: {told}", f"{ours}give each its own folder"
            )


def _marks(recipe):
    """What tells this training from others; how long it is and at what rate may change on the way."""
    return {
        "settings": f"seed {recipe.seed}, {recipe.batch} x {recipe.accumulate} images, momentum {recipe.momentum}, "
        f"by {recipe.algorithm_name}, average={recipe.average!r}",
        "data": fingerprint(recipe.data),
        "parameters to start from": fingerprint(recipe.params),
        "compression": fingerprint(recipe.compress),
        "code": fingerprint(*recipe.model, recipe.algorithm),
    }
