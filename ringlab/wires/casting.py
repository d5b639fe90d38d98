"""Messages in a narrower dtype than the sum: cast on the way out, widened on the way in, on any wire."""

from collections.abc import Callable
from typing import Any

import numpy as np

from ..algorithms.chunks import Chunks
from .codec import base
from .dtypes import dtype_of


class Casting:
    """Arrays of `dtype` travel in `wire_dtype`; whatever else is in a message is left as it is.

    adopt: the sender keeps what its receivers will see. Otherwise the owner of a complete chunk stays with its exact
    copy while all the others hold the rounded one, and replicas differ.
    """

    def __init__(self, dtype, wire_dtype, adopt=True):
        self.dtype, self.wire_dtype, self.adopt = dtype, dtype_of(wire_dtype, "wire_dtype"), adopt

    @classmethod
    def between(cls, dtype, wire_dtype, adopt=True):
        """The Casting, or None where nothing is to be cast."""
        if wire_dtype is None or dtype_of(wire_dtype, "wire_dtype") == dtype:
            return None
        return cls(dtype, wire_dtype, adopt)

    def out(self, x):
        """A message (an array, or a list of arrays) as it travels; with `adopt` the arrays themselves change."""
        if not isinstance(x, np.ndarray):
            return _map_parts(self.out, list(x) if isinstance(x, Chunks) else x)
        if x.dtype != self.dtype:
            return x
        with np.errstate(all="ignore"):  # an overflow is found in the result, and told there
            narrow = base(x).astype(self.wire_dtype)
        if self.adopt and x.flags.writeable:
            x[...] = narrow
        return narrow

    def back(self, x):
        """What came, in the dtype of the sum."""
        if not isinstance(x, np.ndarray):
            return _map_parts(self.back, x)
        if x.dtype != self.wire_dtype:
            return x
        with np.errstate(all="ignore"):
            return x.astype(self.dtype)


def _map_parts(cast: Callable[[Any], Any], message: Any) -> Any:
    if type(message) is dict:
        return {key: cast(part) for key, part in message.items()}
    return type(message)(map(cast, message)) if type(message) in (list, tuple) else message
