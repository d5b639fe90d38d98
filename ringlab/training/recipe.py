"""What a training is made of, checked in the notebook: what can be known to be wrong never reaches a rank."""

from typing import NamedTuple

import numpy as np

from ..ranks.communicator.reduction import numbers
from ..runs.arguments import resolve
from ..verdicts import BadInput, given
from ..wires.compression.plan import Plan, as_plan
from . import model as network

AVERAGES = ("images", "ranks", "none")


class Recipe(NamedTuple):
    """What every rank knows of a training; `loop.train` says what each field means."""

    scores: object
    gradients: object
    params: list
    data: tuple | None
    shares: tuple | None
    batch: int
    accumulate: int
    average: str
    join: bool
    momentum: float
    algorithm: object
    seed: int
    compress: Plan | None = None


def recipe_of(model, params, data, shares, batch, accumulate, average, join, momentum, algorithm, seed, compress=None):
    """The Recipe of the settings of `loop.train`, or BadInput."""
    if (model is None) != (params is None):
        raise BadInput("a model of your own needs both", "model=(scores, gradients) and params=[arrays to start from]")
    if model is None:
        model, params = (network.scores, network.gradients), network.start(seed=given.whole("seed", seed, 0))
    if not isinstance(model, (tuple, list)) or len(model) != 2 or not all(callable(part) for part in model):
        raise BadInput("model is a pair of functions: (scores, gradients)")
    params = [_finite(p, "params") for p in given.several("params", params, "arrays")]
    params = [np.array(p, dtype=p.dtype if p.dtype == np.float32 else float) for p in params]
    given.choice("average", average, AVERAGES)
    algorithm = "ring" if algorithm is None else algorithm
    resolve(algorithm)
    scores, gradients = model
    if data is not None:
        data = _images_and_labels(data)
        if scores is network.scores:
            images, labels = data
            _check_fit(images, labels, params)
    return Recipe(
        scores,
        gradients,
        params,
        data,
        None if shares is None else tuple(given.several("shares", shares, "weights")),
        given.whole("batch", batch),
        given.whole("accumulate", accumulate),
        average,
        given.truth("join", join),
        given.number("momentum", momentum),
        algorithm,
        given.whole("seed", seed, 0),
        None if compress is None else as_plan(compress).check([p.size for p in params]),
    )


def _finite(x, name):
    """`x` as an array of finite real numbers, or BadInput that calls it `name`."""
    array = numbers(x, name, real=True)
    bad = array[~np.isfinite(array)]
    if bad.size:
        raise BadInput(f"{name} hold {bad[0]}", "training needs finite numbers: leave such images out, or fill them")
    return array


def _images_and_labels(data):
    """`data` as two arrays that belong together: numbers, and one class from 0 up for each image."""
    data = given.several("data", data, "arrays", 2)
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


def _check_fit(images, labels, params):
    """BadInput when the images or labels do not fit the layers of our own model."""
    width, classes = params[0].shape[0], params[-1].shape[-1]
    if images.shape[1:] != (width,):
        raise BadInput(f"images have shape {images.shape}, the model takes {width} numbers each", "flatten them first")
    if labels.max() >= classes:
        raise BadInput(
            f"labels go up to {labels.max()}, the model's last class is {classes - 1}",
            "classes are counted from 0",
        )
