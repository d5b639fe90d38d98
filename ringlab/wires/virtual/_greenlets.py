"""Greenlets in which NumPy and PyTorch are safe to use."""

import functools
import operator
from collections.abc import Callable

from greenlet import greenlet

# Before NumPy reuses a temporary array of 256 KiB or more, it inspects ten native frames with backtrace(). PyTorch
# inspects 64 for each of its errors. A new greenlet has fewer, and beyond them lies overwritten memory, where the
# unwinder can crash. Each nested operator.call adds a native frame, but nothing to Python's tracebacks.
PADDING: list[Callable[..., object]] = [operator.call] * 64


def padded_greenlet(run: Callable[[], object]) -> greenlet:
    """Return a greenlet that calls `run` when it is first switched to."""
    return greenlet(functools.partial(PADDING[0], *PADDING[1:], run))
