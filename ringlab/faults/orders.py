"""Faults to order: given to `rl.run` as `wraps=[...]`, placed by rank and round.

Each strikes once, as the rank is about to act in that round (or in the first later one in which it acts). What it
sent before is on its way by then, so that a run with a fault repeats.
"""

import copy
import os
import time

from ..ranks.launching.portable import send_signal
from ..utils import validate

__all__ = [
    "Fault",
    "crash",
    "delay",
    "drop",
    "duplicate",
    "exhaust",
    "fail",
    "grip",
    "hang",
    "leave",
    "segfault",
    "slow",
    "stop",
    "truncate",
]
IMPLIED_BY_NAME = ("number", "how")  # arguments of `strike` that the functions below do not take
PLACES = ("any", "send", "sent", "recv")


class Fault:
    """A fault that is injected when a rank enters a round. Pass it to `rl.run` in `wraps`.

    Parameters
    ----------
    name
        The name shown in its repr.
    rank, round
        Where and when it occurs.
    strike
        The function `strike(clock, **arguments)` that is then called on that rank.
    """

    place = "any"
    lasts = False  # whether it strikes each time from then on

    def __init__(self, name, rank, round, strike, **arguments):
        self.name, self.rank, self.round = name, validate.whole("rank", rank, 0), validate.whole("round", round, 0)
        self.strike, self._arguments = strike, arguments

    def __repr__(self):
        chosen = {key: value for key, value in self._arguments.items() if key not in IMPLIED_BY_NAME}
        shown = {"rank": self.rank, "round": self.round, **chosen}
        return f"{self.name}({', '.join(f'{key}={value!r}' for key, value in shown.items())})"

    def at(self, place):
        """Return a copy that occurs at one point of the round.

        Parameters
        ----------
        place
            "send" (before the rank sends), "sent" (as soon as `send` returns, while a large message is still in
            flight), "recv" (before it receives) or "any".
        """
        narrowed = copy.copy(self)
        narrowed.place = validate.choice("place", place, PLACES)
        return narrowed

    def telling(self):
        """Return a copy whose rank prints "struck" and the time in nanoseconds when the fault occurs."""
        told, strike = copy.copy(self), self.strike

        def tell_and_strike(clock, **arguments):
            print("struck", time.perf_counter_ns())
            strike(clock, **arguments)

        told.strike = tell_and_strike
        return told

    def strikes(self, events):
        """Whether the fault would occur on a rank with these events, given as (is a send, round) pairs."""
        sends = {"any": (True, False), "recv": (False,)}.get(self.place, (True,))
        return any(sent in sends and round >= self.round for sent, round in events)

    def wrap(self, rank, send, recv, clock):
        """Return one rank's wrapped `(send, recv)`. `clock` gives its round and flushes its pending sends."""
        if rank != self.rank:
            return send, recv
        struck = False

        def strike_if_due(place):
            nonlocal struck
            if (not struck or self.lasts) and clock.round() >= self.round and self.place in ("any", place):
                struck = True
                if place != "sent":
                    clock.flush()
                self.strike(clock, **self._arguments)

        def send_or_strike(x, dst):
            strike_if_due("send")
            send(x, dst)
            strike_if_due("sent")

        def recv_or_strike(src):
            strike_if_due("recv")
            return recv(src)

        return send_or_strike, recv_or_strike


class _Lasting(Fault):
    """A fault that strikes again each time."""

    lasts = True


def crash(rank, round):
    """Return a fault that kills a rank with SIGKILL, or terminates it on Windows.

    Parameters
    ----------
    rank
        The rank to kill.
    round
        The round, counted from 0. The rank dies just before its first send or receive in that round or a later one.

    Examples
    --------
    Like every fault, it goes in `wraps=`:

        rl.run("ring", wraps=[rl.faults.crash(rank=2, round=1)])  # raises RankKilled
    """
    return Fault("crash", rank, round, _kill, number=9)


def stop(rank, round):
    """Return a fault that freezes `rank` in `round` with SIGSTOP, or suspends it on Windows.

    The process stays alive but silent, and only SIGKILL ends it.
    """
    return Fault("stop", rank, round, _kill, number=19)


def leave(rank, round, code=1):
    """Return a fault that makes `rank` exit in `round` with exit code `code`."""
    return Fault("leave", rank, round, _leave, code=code)


def fail(rank, round, text="injected fault"):
    """Return a fault that raises `RuntimeError(text)` on `rank` in `round`."""
    return Fault("fail", rank, round, _raise, text=text)


def hang(rank, round):
    """Return a fault that sends `rank` into an infinite Python loop in `round`."""
    return Fault("hang", rank, round, _loop)


def delay(rank, round, seconds):
    """Return a fault that pauses a rank once, making it a straggler.

    Parameters
    ----------
    rank
        The rank to pause.
    round
        The round, counted from 0. The rank pauses just before its first send or receive in that round or a later one.
    seconds
        The length of the pause.
    """
    seconds = validate.number("seconds", seconds, "seconds", most=validate.LONGEST)
    return Fault("delay", rank, round, _pause, seconds=seconds)


def slow(rank, round, seconds):
    """Return a fault that models a slow link: from `round` on, every send of `rank` takes `seconds` longer."""
    seconds = validate.number("seconds", seconds, "seconds", most=validate.LONGEST)
    return _Lasting("slow", rank, round, _pause, seconds=seconds).at("send")


def grip(rank, round):
    """Return a fault that keeps `rank` busy from `round` on in C code that holds the GIL, blocking all its threads."""
    return Fault("grip", rank, round, _grip)


def segfault(rank, round):
    """Return a fault that ends `rank` in `round` with a segmentation fault (SIGSEGV)."""
    return Fault("segfault", rank, round, _kill, number=11)


def exhaust(rank, round):
    """Return a fault that raises MemoryError on `rank` in `round`, by an impossible allocation that uses no memory."""
    return Fault("exhaust", rank, round, _exhaust)


def drop(rank, round):
    """Return a fault that drops the first message that `rank` sends from `round` on."""
    return Fault("drop", rank, round, _tamper, how="drop").at("send")


def duplicate(rank, round):
    """Return a fault that duplicates the first message that `rank` sends from `round` on."""
    return Fault("duplicate", rank, round, _tamper, how="duplicate").at("send")


def truncate(rank, round):
    """Return a fault that cuts the last byte off the first message that `rank` sends from `round` on."""
    return Fault("truncate", rank, round, _tamper, how="truncate").at("send")


def _tamper(clock, how):
    clock.tamper(TAMPERED[how])


def _cut(frame):
    data = b"".join(bytes(part) for part in frame)
    return [data[:-1]]


TAMPERED = {"drop": lambda frame: [], "duplicate": lambda frame: frame + frame, "truncate": _cut}


def _kill(clock, number):
    send_signal(os.getpid(), {9: "SIGKILL", 11: "SIGSEGV", 19: "SIGSTOP"}[number])  # Linux's numbers on every system


def _pause(clock, seconds):
    clock.pause(seconds)


def _raise(clock, text):
    raise RuntimeError(text)


def _leave(clock, code):
    os._exit(code)


def _loop(clock):
    while True:
        pass


def _grip(clock):
    sum(range(10**13))  # a day in one loop of C


def _exhaust(clock):
    bytearray(1 << 60)  # beyond any address space: macOS would grant less, and then swap
