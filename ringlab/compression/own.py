"""A way of compressing that a learner writes: two functions, and a look at what comes back."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

import numpy as np

from ..utils import validate
from ..verdicts import BadInput, WrongResult
from ..wires.codec import copied, numbers_in
from .compressor import Compressor


@dataclass(frozen=True)
class Own(Compressor):
    """Compresses by `squeeze(x)`, which gives plain data, and `expand(message)`, which makes a vector of it."""

    squeeze: Callable[[Any], Any] = lambda x: x
    expand: Callable[[Any], Any] = lambda message: message
    _is_builtin = False

    def parts(self, x, where):
        """What `squeeze` gives, whatever it is, and a byte for each that it would say without any."""
        message = copied(self.squeeze(x.copy()))
        hidden = _hidden(message)
        return [message, np.zeros(hidden, np.uint8)] if hidden else [message]

    def vector(self, parts, size, dtype):
        """What `expand` makes of a copy; WrongResult when that is no vector of `size` numbers.

        The sender expands its message too, before it travels: what works in place must not change it.
        """
        made = self.expand(copied(parts[0]))
        found = np.asarray(made)
        if found.dtype.kind not in "iufb" or found.shape != (size,):
            kind = f"shape {found.shape}" if found.dtype.kind in "iufb" else validate.shown(made)
            raise WrongResult(
                f"an array of shape {(size,)} came back from decompress as {kind}",
                "decompress(compress(x)) must be as long as x: does the message tell how long that is?",
            )
        return found.astype(dtype)


def own(compress, decompress, adopt=True):
    """Make a compressor from two functions of your own.

    `compress(x)` turns a vector of floats into plain data, and `decompress(message)` returns a vector of the same
    length.
    """
    for name, function in (("compress", compress), ("decompress", decompress)):
        if not callable(function):
            raise BadInput(
                f"{name}={validate.shown(function)} is not a function", "give compress(x) and decompress(message)"
            )
    return Own(squeeze=compress, expand=decompress, adopt=adopt)


def _hidden(message):
    """How many bytes it would take to say what a message tells by empty parts, which count nothing themselves.

    8 for each length in the shape of an empty array, 1 for any other: that it is there tells something, too.
    """
    if isinstance(message, np.ndarray):
        return 0 if message.size else max(1, 8 * np.count_nonzero(message.shape))
    if isinstance(message, dict):
        return _hidden([*message, *message.values()])
    if isinstance(message, (list, tuple)) and message:
        return sum(_hidden(part) for part in message)
    return int(not numbers_in(message))
