"""One rank of an MPI job as the kernel sees it, by its files: for whoever expects a `process.Worker`."""

import contextlib
import os
import time
from collections import deque
from pathlib import Path
from typing import Any

import numpy as np

from ...ranks._deadline import Deadline
from ...verdicts import NoResource
from ...wires.call_log import REGION
from ...wires.record import DOING, EVENT
from .slates import Slate, events_at, fetch, log_at, news, post

PAUSE = 0.001  # seconds between two looks at files
# What a slate tells: the latest look that it answers, how many letters there are and how many answers to "where are
# you?", how the process ended, which it is and where, by how many nanoseconds its clock differs and how sure that is.
NOTHING = {"look": 0, "letters": 0, "answers": 0, "ended": None, "pid": 0, "host": "", "clock": [0, 0], "left": []}


def in_our_time(events, offset):
    """Recorded events, with the times of a clock that is `offset` nanoseconds behind."""
    events = events.copy()
    events["start"] += offset
    events["end"] += offset
    return events


class FarRank:
    """One rank of the job, as its files in `folder` show it.

    order(): writes the kernel's slate.  kill(number): has a rank killed.
    """

    intact = True

    def __init__(self, number, ranks, folder, order, kill):
        self.number, self._ranks, self._folder, self._order, self._kill = number, ranks, folder, order, kill
        self.channel = Letters(number, folder, order)
        self.asked = 0
        self.about: dict[str, Any] = dict(NOTHING)
        self.process = self  # for those who ask it how it ended
        self._words, self._lost = None, False
        self._slate = Slate(os.path.join(folder, f"rank-{number}"))
        Path(self._slate.path).touch()  # a network file system remembers for long that there was no such file

    @property
    def alive(self):
        """Whether it runs, as far as we have heard."""
        return self.about["ended"] is None and not self._lost

    @property
    def exitcode(self):
        """Its exit code, or minus the signal that ended it; None while it runs, and when nobody knows."""
        return self.about["ended"]

    @property
    def pid(self):
        """Its process, when it is on this machine; 0 else."""
        return self.about["pid"] if self._is_here else 0

    @property
    def left(self):
        """Files that MPI has made in this machine's shared memory for it."""
        return self.about["left"] if self._is_here else []

    @property
    def _is_here(self):
        return self.about["host"] == os.uname().nodename

    def look(self, number=0):
        """Read its slate; whether that is as young as look `number`, or will never be."""
        if not self.alive:
            return True
        with contextlib.suppress(OSError):
            self.about = self._slate.read() or self.about
        return self.about["look"] >= number or not self.alive

    def lost(self):
        """Nobody answers for it any more."""
        self._lost, self.channel.open = True, False

    def copy(self, block):
        """Bring its part of the kernel's record up to date."""
        words = self.about.get("words")
        if words is None or words == self._words:
            return
        whole = block.whole
        path = os.path.join(self._folder, f"record-{self.number}")
        before = None if self.about["letters"] > self.channel.got else self._words
        parts = news(before, words, self._ranks)
        if parts:
            with contextlib.suppress(OSError), open(path, "rb", buffering=0) as file:
                for first, last in parts:
                    data = os.pread(file.fileno(), last - first, first)
                    if self.offset and first in events_at(self._ranks):
                        data = in_our_time(np.frombuffer(data, EVENT), self.offset).tobytes()
                    elif self.offset and first in log_at(self._ranks):
                        entries = np.frombuffer(data, np.int64).reshape(-1, DOING.size // 8).copy()
                        entries[entries[:, 0] == REGION, 1:3] += self.offset
                        data = entries.tobytes()
                    whole[first:last] = data
        whole[: len(words)] = words
        self._words = words

    @property
    def offset(self):
        """Nanoseconds that its clock is behind rank 0's; 0 when the two may be one."""
        offset, error = self.about["clock"]
        return offset if abs(offset) > error else 0

    def fetch(self):
        """Take the letters that it has announced; whether there were any."""
        found = self.channel.fetch(self.about["letters"], self.offset)
        if not self.alive:
            self.channel.open = False
        return found

    def ask(self):
        """Ask the rank where it is; `where` has the answer."""
        self.asked += 1
        self._order()

    def where(self, seconds=0.3):
        """Stack of the rank as a list of [file, line, function], or None when it does not say."""
        if self.about["answers"] >= self.asked:
            self.ask()
        deadline = Deadline(seconds, lambda: [self.pid])
        while self.about["answers"] < self.asked and not deadline.expired() and self.alive:
            time.sleep(PAUSE)
            self.look()
        return self.about["where"] if self.about["answers"] >= self.asked else None

    def kill(self, seconds=0):
        """Kill the process, wherever it is, and wait at most so long until it is gone."""
        self._kill(self.number)
        self.join(seconds)

    def join(self, seconds):
        """Wait at most so long for its end."""
        end = time.monotonic() + seconds
        while self.alive and time.monotonic() < end:
            self.look()
            time.sleep(PAUSE)


class Letters:
    """What goes to a rank and comes from it, for whoever expects a `channel.Channel`."""

    writing = False

    def __init__(self, number, folder, order):
        self._number, self._folder, self._order = number, folder, order
        self.sent = self.got = self.moved = 0
        self.open, self._waiting = True, deque()

    def queue(self, value):
        """Send a message."""
        try:
            post(os.path.join(self._folder, f"to-{self._number}-{self.sent + 1}"), value)
        except FileNotFoundError:  # the job is over, as the next look will show
            return
        except OSError as error:
            head = f"the ranks' inputs cannot be written: {error.strerror}"
            raise NoResource(head, "name a folder with more room: RINGLAB_MPI_FOLDER") from None
        self.sent += 1
        self._order()

    def fetch(self, announced, offset):
        """Read the letters up to number `announced`; their times become those of rank 0's clock."""
        found = self.got < announced
        while self.got < announced:
            self.got += 1
            value, size = fetch(os.path.join(self._folder, f"from-{self._number}-{self.got}"))
            for time_of in ("start", "end"):
                if time_of in value:
                    value[time_of] += offset
            self.moved += size
            self._waiting.append(value)
        return found

    def receive(self):
        """The next message, or None."""
        return self._waiting.popleft() if self._waiting else None

    def put_back(self, message):
        """Let `receive` give this message next."""
        self._waiting.appendleft(message)
