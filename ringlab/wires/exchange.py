"""What one call adds to a real wire: the delays of an emulated network, and sends that wait for their receiver.

Both work on top of any wire. A delayed message carries when it started and how long it takes; its receiver hands it
over no earlier than that. A send that waits ends when a receipt comes back: an empty message with a tag of its own.
What arrives before the receipt on the same link is kept for later.
"""

import contextlib
import threading
import time
from collections import Counter, defaultdict, deque

import numpy as np

from . import codec
from .matching import TURN
from .network import must_wait
from .pipe import wait_for_the_kernel

RECEIPT = 2  # its tag: no other message has it, see `matching`
BUFFERED = 1 << 62  # in the tag of a message whose sender wants no receipt
LONGEST_SLEEP = 0.25  # seconds; progress is noted this often in a long delay
ONE, SEVERAL = range(2)  # what follows a stamp: an array, or a list of arrays
NOTHING = np.empty(0, np.uint8)


class Exchange:
    """Messages of one rank over `wire`, delayed as on `network`, and acknowledged when their sends wait by `eager`.

    None: neither.  on_progress is called now and then in a long delay.
    """

    def __init__(self, wire, network=None, eager=None, on_progress=lambda: None):
        self._wire, self._network, self._eager = wire, network, eager
        self._on_progress = on_progress
        self._free_out, self._free_in = Counter(), Counter()  # port -> nanoseconds of the clock that all ranks share
        self._sent = Counter()
        self._sending = threading.Lock()  # a thread that receives sends receipts
        self._kept = defaultdict(deque)  # sender -> messages that came before a receipt
        self._receipts = defaultdict(deque)  # sender -> receipts that came before they were waited for
        self._reading = defaultdict(threading.RLock)  # per sender

    def send(self, value, dst, tag=0):
        """Send without waiting for the receiver."""
        with self._sending:
            self._wire.send(self._stamped(value, dst), dst, tag)

    def waits(self, nbytes):
        """Whether a send of that many bytes waits for its receiver."""
        return must_wait(nbytes, self._eager)

    def await_receipt(self, dst):
        """Return when `dst` has received the last message sent to it."""
        if dst == self._wire.rank:
            wait_for_the_kernel()  # nobody can receive it while this rank waits
        self._take(self._receipts[dst], dst)

    def _take(self, queue, src):
        """The first entry of one of the two queues of `src`. Whichever thread reads from there fills both."""
        reading = self._reading[src]
        while True:
            with contextlib.suppress(IndexError):
                return queue.popleft()
            if reading.acquire(timeout=TURN):
                try:
                    if not queue:
                        message = self._wire.recv(src)
                        (self._receipts if message[1] == RECEIPT else self._kept)[src].append(message)
                finally:
                    reading.release()

    def recv(self, src):
        """(value, tag) of the next message from rank `src`."""
        value, tag = self._take(self._kept[src], src)
        if self._network is not None:
            value = self._delayed(value, src)
        if src != self._wire.rank and not tag & BUFFERED and self.waits(codec.numbers_in(value)):
            with self._sending:
                self._wire.send(NOTHING, src, RECEIPT)
        return value, tag & ~BUFFERED

    def _stamped(self, value, dst):
        """The message with its start and its duration in nanoseconds."""
        if self._network is None:
            return value
        rank, nbytes = self._wire.rank, codec.numbers_in(value)
        duration = round(self._network.seconds(rank, dst, nbytes, self._sent[dst]) * 10**9)
        self._sent[dst] += 1
        port = self._network.port(rank, dst)
        start = max(time.perf_counter_ns(), self._free_out[port])
        self._free_out[port] = start + duration
        if isinstance(value, np.ndarray):
            return [np.array([start, duration, ONE]), value]
        if isinstance(value, list) and value and all(isinstance(part, np.ndarray) for part in value):
            return [np.array([start, duration, SEVERAL]), *value]
        return (start, duration, value)

    def _delayed(self, message, src):
        """The message without its stamp, at the time when it would have arrived."""
        if type(message) is tuple:
            start, duration, value = message
        else:
            (start, duration, kind), parts = message[0].tolist(), message[1:]
            value = parts[0] if kind == ONE else parts
        port = self._network.port(self._wire.rank, src)
        arrival = self._free_in[port] = max(start, self._free_in[port]) + duration
        while (left := arrival - time.perf_counter_ns()) > 0:
            time.sleep(min(left / 1e9, LONGEST_SLEEP))
            self._on_progress()
        return value
