"""The exceptions that ringlab raises. They carry their facts as attributes and share one message layout.

Every call of the lab ends in a result or in exactly one of these. The first line says who and where, at most
four lines are shown in a notebook, and `err.full()` has the rest. The text holds no times and no call numbers,
because lessons commit it and nbval compares it: those are fields (`err.seconds`) or lines of `full()`.

When several things went wrong at once, the first in PRECEDENCE is reported.

Who finds out what went wrong is in `ranks` and `runs`.
"""

import functools
import html
from collections.abc import Callable

from ._reasons import reason_of

__all__ = ["BadCheckpoint", "BadFrame", "BadInput", "Closed", "Deadlock", "Interrupted", "Mismatch", "NoResource"]
__all__ += ["RankException", "RankExited", "RankKilled", "RinglabError", "Stall", "StartupFailed", "WrongResult"]

PRECEDENCE = ("KILLED", "EXITED", "EXCEPTION", "MISMATCH", "DEADLOCK", "STALL")

SHOWN_LINES = 4


class RinglabError(Exception):
    """The base class of ringlab's errors. Read its attributes rather than its message, whose wording may change.

    Attributes
    ----------
    rank, peer, round
        The rank that failed, the other rank involved, and the round. Each is None if it does not apply.
    seconds
        How long the call had run, or None.
    waiting
        (rank, peer, chunk) for each rank that was blocked.
    frames
        (file, line, function) for the calls in which a rank raised or stalled, outermost first.
    """

    verdict = "ERROR"
    left: tuple | None = None  # (probe, events per rank) of the run that it ended, if they were recorded
    recorded: Callable | None = None  # builds `trace`
    frames: tuple = ()
    _line: int = 0  # the source line at which a rank raised or stalled
    _exception: tuple[str, str] = ("", "")  # the type and text of what a rank raised

    def __init__(self, *lines, details=(), rank=None, peer=None, round=None, seconds=None, waiting=()):
        super().__init__(*lines)
        self.lines = tuple(lines)
        self.details = tuple(details)
        self.rank, self.peer, self.round, self.seconds = rank, peer, round, seconds
        self.waiting = tuple(waiting)

    def __str__(self):
        return "\n".join(self.lines[:SHOWN_LINES])

    @property
    def reason(self):
        """An identifier of the cause, such as "nested_ranks", or None."""
        return reason_of(self)

    def full(self):
        """Return the whole message as text, with details such as a rank's traceback."""
        took = [f"after {self.seconds:.3f} s"] if self.seconds is not None else []
        return "\n".join([f"{self.verdict}: {self.lines[0]}", *self.lines[1:], *took, *self.details])

    @functools.cached_property
    def trace(self):
        """The `Trace` of the run up to the failure, for `rl.show`, or None if there is none."""
        return self.recorded() if self.recorded else None

    def _render_traceback_(self):
        first, *rest = str(self).split("\n")
        return [f"{self.verdict}: {first}", *(f"  {line}" for line in rest)]

    def _repr_html_(self):
        return f"<pre>{html.escape(self.full())}</pre>"


class BadInput(RinglabError, ValueError):
    """An argument that cannot be used; nothing has started."""

    verdict = "BAD_INPUT"


class Mismatch(RinglabError):
    """Two ranks came with different shapes, dtypes, operations or call orders."""

    verdict = "MISMATCH"


class WrongResult(RinglabError):
    """Raised if an algorithm returns no usable buffer. `run.verdict` is one too, if the sum is wrong."""

    verdict = "WRONG_RESULT"


class RankException(RinglabError):
    """Code on a rank raised."""

    verdict = "EXCEPTION"


class RankExited(RinglabError):
    """A rank left with sys.exit, os._exit or the like."""

    verdict = "EXITED"


class RankKilled(RinglabError):
    """A rank was ended by a signal."""

    verdict = "KILLED"


class Deadlock(RinglabError):
    """Ranks wait for each other in a cycle, or for a rank that has finished. `rl.wait_graph` draws the waits.

    Attributes
    ----------
    cycle
        (rank, peer) pairs, in which each rank waits for the next.
    waits
        What each blocked rank waits for, whether it is in the cycle or behind it.
    done
        The ranks that had finished.
    shut
        (rank, reason) if the network does not deliver that rank's message. Otherwise None.
    programs
        The events of each rank, if the deadlock was found on the virtual wire.
    """

    verdict = "DEADLOCK"

    def __init__(self, *lines, cycle=(), waits=(), done=(), shut=None, programs=(), **fields):
        super().__init__(*lines, **fields)
        self.cycle, self.programs = tuple(cycle), programs
        self.waits, self.done, self.shut = tuple(waits), tuple(sorted(done)), shut


class Stall(RinglabError):
    """A rank made no progress for `timeout` seconds, or the run passed its `deadline`."""

    verdict = "STALL"


class BadFrame(RinglabError):
    """A message was dropped, duplicated or cut short on its way."""

    verdict = "BAD_FRAME"


class NoResource(RinglabError):
    """Not enough shared memory, descriptors, processes or memory; checked before anything starts."""

    verdict = "NO_RESOURCE"


class StartupFailed(RinglabError):
    """A worker process died or made no progress while it was starting."""

    verdict = "STARTUP_FAILED"


class Closed(RinglabError):
    """A call on a world that was closed."""

    verdict = "CLOSED"


class BadCheckpoint(RinglabError):
    """A saved state that is missing, cut short, or of another size or version."""

    verdict = "BAD_CHECKPOINT"


class Interrupted(KeyboardInterrupt):
    """You interrupted the call. This is a `KeyboardInterrupt`, and not a `RinglabError`."""

    verdict = "INTERRUPTED"

    def __init__(self, *lines):
        super().__init__(*lines)
        self.lines = tuple(lines)

    def __str__(self):
        return "\n".join(self.lines[:SHOWN_LINES])

    def full(self):
        """All lines, as text."""
        return "\n".join([f"{self.verdict}: {self.lines[0]}", *self.lines[1:]])

    def _render_traceback_(self):
        return [f"{self.verdict}: {self.lines[0]}", *(f"  {line}" for line in self.lines[1:SHOWN_LINES])]
