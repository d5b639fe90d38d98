"""What a learner's code does with marks: every step, until its end or as far as it came.

This runs in a rank process, for all ranks of the run at once, on the virtual wire. Like `probe.run_probe` it gives
every chunk a mark that says whose it is; unlike it, code that raises, blocks or returns early leaves its steps too.
"""

import inspect
import sys

import numpy as np
from greenlet import GreenletExit

from ..algorithms.chunks import Chunks
from ..ranks.worker.failures import describe_exception, describe_exit
from ..ranks.worker.handlers import load, noting, silence
from ..ranks.worker.pristine import guarded
from ..trace.source import calling_line, is_algorithm
from ..verdicts import Deadlock
from ..wires.network import ROUNDS
from ..wires.record import EVENTS, LINE, MOVED
from ..wires.virtual.failure import RankFailed
from ..wires.virtual.wire import VirtualWire
from .probe import Watcher, contents

FIELDS = {"kinds": 0, "peers": 1, "nbytes": 3}  # of an event on the virtual wire
WATCHED = 16  # up to so many ranks the memory of what was sent is watched; above, that would take too long
MOST_LOANS = 128  # per rank, of memory that is watched at the same time


def most_events(ranks):
    """How many calls of send and recv a rank may make before it is said to be endless: a star chunk by chunk is not."""
    return 1000 + 4 * ranks * ranks


class Endless(Exception):
    """A rank makes more calls of send and recv than any all-reduce needs."""


def observe(function, ranks, note=None, on_switch=None):
    """Plain data about `function` on marks with `ranks` ranks, whatever it does short of hanging.

    Per rank and event, in program order: `kinds`, `peers`, `lines`, `nbytes`, `messages` (contents of each array),
    `lent` (numbers of the chunks whose memory was handed to send), `rewritten` (after which event of the same rank that
    memory was first seen changed, or None); `changes` as in `probe.run_probe`. Per rank:
    `returned` (in words), `final` (contents of what it returned), `weights` (own coefficients of each chunk, which
    `final` may have scaled), `pending` ((peer, line) of the receive in which it was left, or None). `finished`: ranks
    that returned. `ended`: None, or what stopped the run. `borrowed`: names of our own algorithms that made the calls
    for it. note(round, line) is called at every event, with the line of the rank's event before it, or 0.
    """
    wire = VirtualWire(ranks, ROUNDS, on_switch=on_switch, plain=True)

    def tell(rank):
        if note:
            lines = observed[rank].lines
            note(int(wire.now[rank]), lines[-1] if lines else 0)

    borrowed: set[str] = set()
    observed = [_Observed(rank, ranks, tell, _line_in(function, borrowed)) for rank in range(ranks)]
    finished, errors = [], []

    def program(mine):
        def play(send, recv):
            try:
                returned = function(mine.chunks, mine.rank, *mine.watched(send, recv))
            except (GreenletExit, Endless):
                raise
            except BaseException as error:  # let the others go on, so that the earliest error can be told
                errors.append((wire.now[mine.rank], mine.rank, error))
                return None
            finished.append(mine.rank)
            return returned

        return play

    returned, ended = _run(wire, [program(mine) for mine in observed])
    if errors:
        _, rank, first = min(errors, key=lambda found: found[:2])
        ended = {"kind": "exit" if isinstance(first, SystemExit) else "exception", "rank": rank, **_told(first)}
    for mine in observed:
        mine.look(everywhere=True)
        tell(mine.rank)  # with many ranks even this takes a while
    return {
        "ranks": ranks,
        **_events(wire, observed),
        **_results(returned, observed),
        "pending": [mine.pending for mine in observed],
        "finished": finished,
        "ended": ended,
        "borrowed": sorted(borrowed),
    }


def _run(wire, programs):
    """(what each rank returned, None or what stopped the run)."""
    try:
        return wire.run(programs), None
    except RankFailed as error:
        ended = {"kind": "endless", "rank": error.rank, **_told(error.__cause__)}
    except Deadlock as error:
        ended = {"kind": "deadlock", "cycle": [tuple(pair) for pair in error.cycle]}
    return [None] * len(programs), ended


def _events(wire, observed):
    """What the ranks did, per rank and event."""
    recorded = [len(mine.messages) for mine in observed]  # an event may lack what its call did not finish
    events = [mine[:count] for mine, count in zip(wire.events, recorded, strict=True)]
    fields = {name: [[event[i] for event in mine] for mine in events] for name, i in FIELDS.items()}
    return {
        **fields,
        "lines": [mine.lines for mine in observed],
        "messages": [mine.messages for mine in observed],
        "changes": [mine.changes for mine in observed],
        "lent": [mine.lent for mine in observed],
        "rewritten": [mine.loans.rewritten for mine in observed],
    }


def _results(returned, observed):
    """What the ranks returned: in words, as contents, and as weights."""
    ranks = len(observed)
    parts = [_parts(value, mine) for value, mine in zip(returned, observed, strict=True)]
    words = [_in_words(value, mine) for value, mine in zip(returned, observed, strict=True)]
    for value in returned:
        if inspect.iscoroutine(value):
            value.close()  # or Python warns that nobody awaited it
    return {
        "returned": words,
        "final": [part and [contents(x, ranks) for x in part] for part in parts],
        "weights": [part and [_weights(x, chunk, ranks) for chunk, x in enumerate(part)] for part in parts],
    }


class _Observed(Watcher):
    """A rank whose calls are noted, with the memory that it hands over. tell(rank) is called at each of them.

    lines: per event the line of the learner's code, as line_now() tells it.  lent: per event the numbers of the chunks
    whose memory it handed to send.  pending: (peer, line) of the receive that it is in, or None.
    """

    def __init__(self, rank, ranks, tell, line_now):
        super().__init__(rank, ranks)
        self._tell, self._line_now = tell, line_now
        self.lines, self.lent, self.loans, self.pending = [], [], _Loans(ranks <= WATCHED), None

    def look(self, everywhere=False):
        """Note what changed since the last look: chunks, and memory that was lent."""
        super().look(everywhere)
        self.loans.look(self.changes[-1])

    def watched(self, send, recv):
        """The pair, and every call of it noted."""

        def watched_send(x, dst):
            self._begin()
            slots, line = _slots_of(x, self.chunks.buffer, self.ranks), self._line_now()
            send(x, dst)
            self._end(line, x, x, slots)

        def watched_recv(src):
            self._begin()
            line = self._line_now()
            self.pending = (src, line)
            x = recv(src)
            self.pending = None
            self._tell(self.rank)
            self._end(line, x, (), [])
            return x

        return watched_send, watched_recv

    def _begin(self):
        self.look()
        if len(self.messages) >= most_events(self.ranks):
            raise Endless
        self._tell(self.rank)

    def _end(self, line, message, loan, slots):
        self.lines.append(line)
        self.lent.append(slots)
        self.loans.add(loan, slots)
        self.note(message)


def play_observed(call, block):
    """For `handlers.alone`: what a learner's code did on marks, however far it came."""
    function = guarded(load(call["function"]))

    def note(round, line):
        block.state[EVENTS], block.state[LINE] = round, line  # all that is recorded, to place a death or a stall
        block.state[MOVED] += 1

    def play():
        with silence(block):
            return observe(function, call["ranks"], note=note, on_switch=noting(block))

    return play


def _line_in(function, borrowed):
    """A function that tells at which line of its own file `function` is, also while a helper elsewhere acts for it.

    When that helper is one of our algorithms, its name comes into the set `borrowed`.
    """
    plain = inspect.unwrap(function)
    file = getattr(plain, "path", None) or getattr(getattr(plain, "__code__", None), "co_filename", None)

    def line():
        frame, ours = sys._getframe(2), set()
        while frame is not None:
            if frame.f_code.co_filename == file:
                borrowed.update(ours)
                return frame.f_lineno
            if is_algorithm(frame.f_code.co_filename):
                ours = {frame.f_code.co_name}  # the outermost is the one that was called
            frame = frame.f_back
        borrowed.update(ours)
        return calling_line()

    return line


class _Loans:
    """What one rank has sent, as the memory that it handed to send and a copy of what that held."""

    def __init__(self, watch):
        self._watch, self._open = watch, []  # open: (event, whether it is memory of the chunks, arrays, copies)
        self.rewritten = []  # per event: after which event its memory was first seen changed, or None

    def add(self, message, slots):
        """Note the next event: a message that shares memory with the chunks `slots`; () for a receive."""
        parts = message if isinstance(message, (list, tuple)) else [message]
        parts = [part for part in parts if isinstance(part, np.ndarray)] if self._watch else []
        if parts and len(self._open) < MOST_LOANS:
            self._open.append((len(self.rewritten), bool(slots), parts, [part.copy() for part in parts]))
        self.rewritten.append(None)

    def look(self, changes):
        """Note which of the memory sent so far has changed. changes: of the chunks, since the last look."""
        same = []
        for loan in self._open:
            index, of_chunks, parts, copies = loan
            if (of_chunks and not changes) or all(
                np.array_equal(part, copy) for part, copy in zip(parts, copies, strict=True)
            ):
                same.append(loan)
            else:
                self.rewritten[index] = len(self.rewritten) - 1
        self._open = same


def _told(error):
    """An exception as plain data."""
    told = describe_exception(error)
    kept = {key: told[key] for key in ("type", "text", "traceback")}
    return {**kept, "code": describe_exit(error)["code"] if isinstance(error, SystemExit) else 1}


def _slots_of(x, buffer, ranks):
    """The numbers of the chunks whose memory a message shares."""
    slots, size = set(), ranks * ranks * buffer.itemsize
    begin = buffer.__array_interface__["data"][0]
    for part in x if isinstance(x, (list, tuple)) else [x]:
        if isinstance(part, np.ndarray) and part.size and np.may_share_memory(part, buffer):
            low, high = np.lib.array_utils.byte_bounds(part)
            slots.update(range((low - begin) // size, -((begin - high) // size)))
    return sorted(slots)


def _parts(value, watcher):
    """What a rank returned, as one flat array per chunk; None when it is nothing of the kind."""
    ranks, chunks = watcher.ranks, watcher.chunks
    if isinstance(value, Chunks):
        value = [value[i] for i in range(len(value))]
    if isinstance(value, np.ndarray) and value.size == chunks.buffer.size:
        value = list(value.reshape(ranks, -1))
    if not isinstance(value, (list, tuple)) or len(value) != ranks:
        return None
    try:
        parts = [np.asarray(part, float).ravel() for part in value]
    except (TypeError, ValueError):
        return None
    return parts if all(part.size == ranks * ranks for part in parts) else None


def _in_words(value, watcher):
    """ "chunks" for what was handed in, else what it is."""
    if value is watcher.chunks:
        return "chunks"
    if value is None:
        return "None"
    name = type(value).__name__
    if isinstance(value, (list, tuple)) and len(value) != watcher.ranks:
        return f"a {name} of {len(value)}"
    return "an array" if isinstance(value, np.ndarray) else f"a {name}"


def _weights(vector, chunk, ranks):
    """How often each rank's gradient is in this chunk: one number per rank, fractions for a mean."""
    own = vector.reshape(ranks, ranks)[chunk]
    return [int(x) if float(x).is_integer() else float(x) for x in own]
