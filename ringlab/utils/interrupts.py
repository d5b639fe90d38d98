"""Interrupts that wait for a moment.

A compiled module whose import was interrupted cannot be imported again in the same process: the notebook would have to
be restarted.
"""

import contextlib
import signal
import threading


@contextlib.contextmanager
def held_back():
    """Within this, no handler of a signal (Ctrl-C, an alarm) runs; what came is delivered at the end."""
    if threading.current_thread() is not threading.main_thread():  # handlers run in the main thread only
        yield
        return
    handlers = {number: signal.getsignal(number) for number in map(int, signal.valid_signals())}
    handlers = {number: handler for number, handler in handlers.items() if callable(handler)}
    came: list[int] = []
    try:
        for number in handlers:
            signal.signal(number, lambda number, _: came.append(number))
        yield
    finally:
        for number, handler in handlers.items():
            signal.signal(number, handler)
        for number in dict.fromkeys(came):
            signal.raise_signal(number)
