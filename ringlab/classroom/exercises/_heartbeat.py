"""Keep an answer that is called thousands of times from timing out, only because it prints in each call."""

import time

from ...wires.record import MOVED, own_block

LONGEST = 60.0  # seconds of CPU time; after that, the rank's time limit applies again


class Heartbeat:
    """On a rank: tells the supervisor that a call of the answer has returned, which counts as progress."""

    def __init__(self) -> None:
        self._end = time.process_time() + LONGEST
        self._next = 0.0

    def beat(self) -> None:
        """Record progress, at most ten times a second."""
        now = time.monotonic()
        if now < self._next:
            return
        self._next = now + 0.1
        block = own_block()
        if block is not None and time.process_time() < self._end:
            block.state[MOVED] += 1
