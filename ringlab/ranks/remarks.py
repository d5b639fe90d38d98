"""What ranks have to say to who called, beside their results: sentences, each of a category, that become warnings."""

import numpy as np

from ..wires.record import own_block
from . import wrapping
from .call_sites import warn


class NumberWarning(RuntimeWarning):
    """Numbers were lost, or are about to be."""


class NotFinite(NumberWarning):
    """An input or a result contains NaN or infinity."""


class Overflow(NumberWarning):
    """A sum is too large for its floating-point format."""


class WrappedAround(NumberWarning):
    """An integer sum is too large for its dtype, and wrapped around."""


class LowPrecision(NumberWarning):
    """Partial sums are rounded to a low-precision format, in the accumulator or on the wire."""


class ThreadEnded(RuntimeWarning):
    """A thread on a rank ended with an uncaught exception."""


CATEGORIES = {
    kind.__name__: kind
    for kind in (NumberWarning, NotFinite, Overflow, WrappedAround, LowPrecision, ThreadEnded, UserWarning)
}


def tell(text, category):
    """Give a warning to who called: on a rank it is left in the record, and the kernel warns when the call is over."""
    block = own_block()
    if block is None:
        warn(text, category, "rl.launch")
    else:
        block.add_remark(category.__name__, text)


class Heard:
    """What the ranks of one program had to say: `collect` is for `supervise`."""

    def __init__(self):
        self._remarks, self._balances = [], []

    def collect(self, world, replies):
        """Take the ranks' remarks out of their record, while it stands."""
        blocks = world.blocks[: len(replies)]
        self._remarks = [remark for block in blocks for remark in block.copy_remarks()]
        self._balances = [list(block.balances) for block in blocks]

    def warn(self):
        """Give each of them as a warning."""
        for category, text in self._remarks:
            warn(text, CATEGORIES[category], "rl.launch")
        for dtype, ours in wrapping.unbalanced(self._balances):
            text = f"a sum in {dtype.name} (up to {np.iinfo(dtype).max}) wrapped around"
            text += "" if ours else ", or its algorithm does not add up what all ranks gave"
            warn(
                f"{text}: give comm.allreduce arrays of {'int64' if dtype.itemsize < 8 else 'float64'}",
                WrappedAround,
                "rl.launch",
            )
