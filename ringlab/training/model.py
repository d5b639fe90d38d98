"""A small multilayer perceptron in NumPy, with its forward and backward pass. It does no communication.

Parameters are a list of arrays, weights and biases in turn: [(64, 128), (128,), (128, 64), (64,), (64, 10), (10,)].
Between the layers negative values become 0. Without hidden layers this is softmax regression.
"""

from itertools import pairwise

import numpy as np

from ..algorithms.chunks import has_mask
from .handwritten import lcg

LAYERS = (64, 128, 64, 10)


def start(layers=LAYERS, seed=0):
    """Return initial float64 parameters: the weights and the bias of each layer in turn.

    Weights are drawn one by one, uniformly from +-sqrt(6 / inputs) (He et al., arXiv 1502.01852). Biases are 0.

    Parameters
    ----------
    layers
        The width of each layer, from the input to the output.
    seed
        The seed for the weights.
    """
    stream, params = lcg(seed), []
    for inputs, outputs in pairwise(layers):
        drawn = np.array([next(stream) for _ in range(inputs * outputs)], dtype=float)
        params += [((drawn / 2**31 - 1) * np.sqrt(6 / inputs)).reshape(inputs, outputs), np.zeros(outputs)]
    return params


def scores(params, images):
    """Return the scores (logits) of shape (n, 10) for `images` of shape (n, 64). A row's largest is the prediction."""
    return forward(len(params) // 2, pairs(params), images)[-1]


def gradients(params, images, labels):
    """Return the gradient of the mean cross-entropy loss, as one array per parameter.

    Parameters
    ----------
    params
        The weights and biases, as from `start`.
    images
        An array of shape (n, 64).
    labels
        The n correct digits.
    """
    layers, layer = len(params) // 2, pairs(params)
    found = []
    for _, weights, bias in backward(layers, layer, forward(layers, layer, images), labels):
        found = [weights, bias, *found]
    return found


def pairs(params):
    """Return a function that maps a layer's number to its (weights, bias)."""
    return lambda number: (params[2 * number], params[2 * number + 1])


def forward(layers, layer, images):
    """Return the input and the output of each of `layers` layers. `layer(number)` gives its (weights, bias)."""
    values = [images]
    for number in range(layers):
        if number:
            values[-1] = np.maximum(values[-1], 0)
        weights, bias = layer(number)
        values.append(values[-1] @ weights + bias)
    return values


def backward(layers, layer, values, labels):
    """Yield (layer number, weight gradient, bias gradient) from the last layer to the first.

    `values` is the result of `forward`. `layer(number)` is called once per layer, when that layer is reached.
    """
    slope = softmax(values[-1])
    slope[np.arange(len(labels)), labels] -= 1
    slope /= len(labels)
    for number in reversed(range(layers)):
        weights, _ = layer(number)
        yield number, values[number].T @ slope, slope.sum(axis=0)
        if number:
            slope = (slope @ weights.T) * (values[number] > 0)


def softmax(rows):
    """Convert each row of scores to probabilities. The largest score is subtracted first, to avoid overflow."""
    powers = np.exp(rows - rows.max(axis=1, keepdims=True))
    return powers / powers.sum(axis=1, keepdims=True)


def losses(rows, labels):
    """The cross-entropy loss of each row of scores: minus the logarithm of the probability of its label."""
    shifted = rows - rows.max(axis=1, keepdims=True)
    return np.log(np.exp(shifted).sum(axis=1)) - shifted[np.arange(len(labels)), labels]


def rows_of(scores, labels):
    """Return a model's `scores` as an array with one row per label and one column per class."""
    if has_mask(scores):
        raise ValueError("scores gave a masked array, whose mask would be lost: fill it first")
    rows = np.asarray(scores)
    if rows.ndim != 2 or len(rows) != len(labels):
        raise ValueError(f"scores gave an array of shape {rows.shape} for {len(labels)} images: give a row for each")
    if len(labels) and rows.shape[1] <= labels.max():
        raise ValueError(f"scores gave {rows.shape[1]} columns, and labels go up to {labels.max()}: one for each class")
    return rows


def flatten(arrays, like=None):
    """Concatenate arrays into one vector. With `like`, they must have its shapes, and None stands for zeros."""
    if like is not None:
        if len(arrays) != len(like):
            raise ValueError(f"{len(arrays)} gradients came for {len(like)} parameters: give one for each")
        if has_mask(arrays):
            raise ValueError("a gradient is a masked array, whose mask would be lost: fill it first")
        arrays = [np.zeros_like(p) if a is None else np.asarray(a) for a, p in zip(arrays, like)]
        for number, (array, param) in enumerate(zip(arrays, like)):
            if array.shape != param.shape:
                raise ValueError(f"gradient {number} has shape {array.shape}, its parameter {param.shape}")
    return np.concatenate([np.ravel(array) for array in arrays])


def unflatten(vector, like):
    """Undo `flatten`: return views of `vector` with the shapes of `like`."""
    ends = np.cumsum([array.size for array in like])
    return [vector[end - p.size : end].reshape(p.shape) for end, p in zip(ends.tolist(), like)]
