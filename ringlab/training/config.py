"""The settings of a training run, validated in the notebook so that a mistake never reaches a rank."""

import functools
from dataclasses import dataclass, fields, replace
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ..compression.plan import as_plan
from ..ranks.reduction import numbers
from ..runs.arguments import check_options, resolve
from ..trace.source import name_of
from ..utils import validate
from ..utils.entry_point import unknown_argument
from ..verdicts import BadInput
from . import model as mlp
from .handwritten import digits, permutation, share_out, split

AVERAGES = ("images", "ranks", "none")
Array = NDArray[Any]


@dataclass(frozen=True)
class TrainConfig:
    """The settings and their defaults, which `rl.training.train` documents. Make one with `configure`."""

    ranks: int = 4
    wire: str = "pipe"
    epochs: int = 20
    seed: int = 0
    algorithm: Any = "ring"
    batch: int = 32
    accumulate: int = 1
    rate: float = 0.1
    momentum: float = 0.9
    shares: tuple[float, ...] | None = None
    average: str = "images"
    join: bool = True
    model: Any = None  # (scores, gradients)
    params: Any = None
    data: tuple[Array, Array] | None = None
    progress: bool = True
    timeout: float = 60.0
    compress: Any = None
    network: Any = None

    @property
    def algorithm_name(self) -> str:
        return self.algorithm if isinstance(self.algorithm, str) else str(name_of(self.algorithm))

    def splits(self) -> Any:
        """(images, labels) for training, and the same for the held-out fifth."""
        return split(*(self.data or digits()))

    def order(self, epoch: int) -> Array:
        """The order in which this epoch visits the training images."""
        return np.asarray(_permutation(len(self.splits()[0][1]), 1000 * self.seed + epoch + 1))

    def learning_rate(self, epoch: int) -> float:
        return self.rate * (1 - epoch / self.epochs)


_permutation = functools.lru_cache(4)(permutation)


def configure(*first: Any, **settings: Any) -> TrainConfig:
    """Validate the arguments of a `TrainConfig`, and fill in the default model."""
    names = [field.name for field in fields(TrainConfig)]
    for name in settings:
        if name not in names:
            raise unknown_argument("train", name, names)
    raw = TrainConfig(*first, **settings)
    if isinstance(raw.accumulate, str):
        raise BadInput(
            f"accumulate={validate.shown(raw.accumulate)} is not an integer: "
            "here it counts the gradients per all-reduce",
            'to add in another format, use algorithm=rl.numerics.in_precision("fp16")',
        )
    model, params, seed = raw.model, raw.params, validate.whole("seed", raw.seed, 0)
    if (model is None) != (params is None):
        raise BadInput("a model of your own needs both", "model=(scores, gradients) and params=[arrays to start from]")
    if model is None:
        model, params = (mlp.scores, mlp.gradients), mlp.start(seed=seed)
    if not isinstance(model, (tuple, list)) or len(model) != 2 or not all(callable(part) for part in model):
        raise BadInput("model is a pair of functions: (scores, gradients)")
    params = [_finite(p, "params") for p in validate.several("params", params, "arrays")]
    params = [np.array(p, dtype=p.dtype if p.dtype == np.float32 else float) for p in params]
    validate.choice("average", raw.average, AVERAGES)
    resolve(algorithm := "ring" if raw.algorithm is None else raw.algorithm)
    data = None if raw.data is None else _images_and_labels(raw.data)
    if data and model[0] is mlp.scores:
        _check_fit(*data, params)
    checked = {name: validate.whole(name, getattr(raw, name)) for name in ("epochs", "batch", "accumulate")}
    checked |= {name: validate.number(name, getattr(raw, name)) for name in ("rate", "momentum")}
    checked |= {name: validate.truth(name, getattr(raw, name)) for name in ("join", "progress")}
    checked |= {"ranks": validate.ranks(raw.ranks), "timeout": check_options(raw.wire, raw.timeout)}
    if raw.shares is not None:
        checked["shares"] = tuple(validate.several("shares", raw.shares, "weights"))
        share_out(np.arange(0), checked["ranks"], checked["shares"])  # raises if they do not fit the ranks
    if raw.compress is not None:
        checked["compress"] = as_plan(raw.compress).check([p.size for p in params])
    return replace(raw, model=model, params=params, seed=seed, algorithm=algorithm, data=data, **checked)


def _finite(x: Any, name: str) -> Array:
    """`x` as an array of finite real numbers, or BadInput that calls it `name`."""
    array: Array = numbers(x, name, real=True)
    bad = array[~np.isfinite(array)]
    if bad.size:
        raise BadInput(f"{name} hold {bad[0]}", "training needs finite numbers: leave such images out, or fill them")
    return array


def _images_and_labels(data: Any) -> tuple[Array, Array]:
    """`data` as two arrays that belong together: numbers, and one class from 0 up for each image."""
    data = validate.several("data", data, "arrays", 2)
    if len(data) != 2:
        raise BadInput(f"data has {len(data)} parts", "give a pair: (images, labels)")
    images, labels = _finite(data[0], "images"), _finite(data[1], "labels")
    counts = [len(part) if part.ndim else 0 for part in (images, labels)]
    if counts[0] != counts[1] or counts[1] < 5:
        raise BadInput(f"{counts[0]} images and {counts[1]} labels", "give at least 5, one label per image")
    if labels.ndim != 1 or labels.dtype.kind not in "iu":
        raise BadInput(
            f"labels are {labels.dtype} of shape {labels.shape}", "give one whole number per image, the class it is in"
        )
    if labels.min() < 0:
        raise BadInput(f"labels hold {labels.min()}", "classes are counted from 0")
    return images, labels


def _check_fit(images: Array, labels: Array, params: list[Array]) -> None:
    """BadInput when the images or labels do not fit the layers of our own model."""
    width, classes = params[0].shape[0], params[-1].shape[-1]
    if images.shape[1:] != (width,):
        raise BadInput(f"images have shape {images.shape}, the model takes {width} numbers each", "flatten them first")
    if labels.max() >= classes:
        raise BadInput(
            f"labels go up to {labels.max()}, the model's last class is {classes - 1}",
            "classes are counted from 0",
        )
