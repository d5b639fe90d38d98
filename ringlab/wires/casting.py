"""Messages in a narrower dtype than the sum: cast on the way out, widened on the way in, on any wire."""

import numpy as np

from ..algorithms._messages import map_leaves
from .codec import base
from .dtypes import dtype_of
from .tensors import like, to_numpy


class Casting:
    """Arrays and tensors of `dtype` travel in `wire_dtype`; whatever else is in a message is left as it is.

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
        """A message as it travels; with `adopt` its arrays themselves change."""
        return map_leaves(self._narrow, x)

    def back(self, x):
        """What came, in the dtype of the sum."""
        return map_leaves(self._widen, x)

    def _narrow(self, leaf):
        x = to_numpy(leaf)
        if not isinstance(x, np.ndarray) or x.dtype != self.dtype:
            return leaf
        with np.errstate(all="ignore"):  # an overflow is found in the result, and told there
            narrow = base(x).astype(self.wire_dtype)
        if self.adopt and x.flags.writeable:
            x[...] = narrow
        return like(narrow, leaf)

    def _widen(self, leaf):
        x = to_numpy(leaf)
        if not isinstance(x, np.ndarray) or x.dtype != self.wire_dtype:
            return leaf
        with np.errstate(all="ignore"):
            return like(x.astype(self.dtype), leaf)
