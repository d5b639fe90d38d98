"""One step of data-parallel SGD on a rank. Plain and fault-tolerant training both call it."""

from typing import Any

import numpy as np

from . import model
from .compressed import Exchange
from .config import Array, TrainConfig
from .handwritten import digits, split
from .model import flatten, unflatten

State = tuple[Array, Array, Any]  # weights, velocity, and the residuals of compression


def train_step(
    comm: Any, config: TrainConfig, state: State, mine: Array, images_in_step: int, learning_rate: float
) -> tuple[State, float]:
    """Return the next state and the seconds spent compressing. `state` is left intact, so the step can be retried.

    `mine` indexes this rank's images, and may be empty. `images_in_step` counts those of all ranks. Only compression
    needs it, because otherwise the count is all-reduced as one more element of the gradient.
    """
    weights, velocity, residual = state
    weights, coding = weights.copy(), 0.0
    images, labels = config.splits()[0]
    params, total = unflatten(weights, config.params), np.zeros_like(weights)
    for start in range(0, len(mine), config.batch):
        batch = mine[start : start + config.batch]
        total += len(batch) * flatten(config.model[1](params, images[batch], labels[batch]), like=params)
    if config.average != "images" and len(mine):
        total /= len(mine)
    divisors = {"ranks": comm.size, "none": 1}
    if config.compress:
        exchange = Exchange(comm, config.compress, config.momentum, config.algorithm, residual)
        share = total / divisors.get(config.average, images_in_step)
        velocity = flatten(exchange.direction(unflatten(velocity, config.params), unflatten(share, config.params)))
        residual, coding = exchange.state, exchange.coding
    else:
        summed = comm.allreduce(np.append(total, weights.dtype.type(len(mine))), algorithm=config.algorithm)
        velocity = config.momentum * velocity + summed[:-1] / divisors.get(config.average, summed[-1])
    weights -= learning_rate * velocity
    return (weights, velocity, residual), coding


def evaluate(config: TrainConfig, weights: Array) -> tuple[float, float]:
    """The mean training loss and the held-out accuracy. Scores that are not finite count as wrong."""

    def scores(images: Array, labels: Array) -> Any:  # on copies, because the user's function may work in place
        return model.rows_of(config.model[0](unflatten(weights.copy(), config.params), images.copy()), labels)

    training, held_out = config.splits()
    with np.errstate(all="ignore"):  # divergence is reported at the end
        loss, rows = model.losses(scores(*training), training[1]).mean(), scores(*held_out)
        return float(loss), float(((rows.argmax(axis=1) == held_out[1]) & np.isfinite(rows).all(axis=1)).mean())


def local_step(weights: Array, like: list[Array], mine: Array, seen: int, batch: int, learning_rate: float) -> Array:
    """One step of SGD without communication, on the next `batch` digits of this rank's share."""
    (images, labels), _ = split(*digits())
    chosen = np.take(mine, np.arange(seen, seen + batch), mode="wrap")
    gradient: Array = flatten(model.gradients(unflatten(weights, like), images[chosen], labels[chosen]))
    updated: Array = weights - learning_rate * gradient
    return updated
