"""Calls from a thread that the homework has started. The stand-ins cannot make them, so the function is not checked.

The error stays in that thread, and the ranks would seem to deadlock. It is therefore raised in the function too.
"""

import contextlib
import threading
from collections.abc import Iterator

from .unsupported import UnsupportedCall

REFUSAL = "communication from another thread is not supported"
GRACE = 0.1  # seconds in which a new thread can make its call, before a rank waits for a message


class _Rank:
    """One call of the homework."""

    def __init__(self) -> None:
        self.thread = threading.get_ident()
        self.known = set(threading.enumerate())
        self.refused = threading.Event()

    def check(self) -> None:
        started = set(threading.enumerate()) - self.known
        self.known |= started
        if self.refused.wait(GRACE if started else 0):
            raise UnsupportedCall(REFUSAL)


_running: list[_Rank] = []  # simulated ranks share a process, and a thread does not say whose it is


def refuse_others() -> None:
    """Raise if homework is running on another thread than this one."""
    others = [rank for rank in _running.copy() if rank.thread != threading.get_ident()]
    for rank in others:
        rank.refused.set()
    if others:
        raise UnsupportedCall(REFUSAL)


def before_waiting() -> None:
    """Raise if another thread has been refused, since its message would never come."""
    if _running:
        _running[-1].check()


@contextlib.contextmanager
def watched() -> Iterator[None]:
    """Run one rank's call. If another thread is refused meanwhile, that replaces its result or its error."""
    rank = _Rank()
    _running.append(rank)
    try:
        yield
    except Exception:
        rank.check()
        raise
    finally:
        _running.remove(rank)
    if rank.refused.is_set():
        raise UnsupportedCall(REFUSAL)
