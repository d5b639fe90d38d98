"""What a rank leaves in shared memory while it runs: its wait state, its events, its prints.

The kernel reads this while the ranks run (who waits for whom, whether anything moves) and after a rank died, so
that even a killed rank leaves its record. Each rank writes only its own block, nobody locks.
"""

import errno
import json
import struct
from typing import NamedTuple

import numpy as np

from ..trace.source import record_sites
from ..utils import source_locations
from ..utils.format_units import in_mib
from ..verdicts import NoResource
from .call_log import GAP, REGION
from .matching import NO_TAG
from .segment import Segment

MAX_EVENTS = 4096  # per rank and call; further events are counted, not kept
MAX_PRINT = 64 * 1024  # bytes of prints per rank; whoever prints makes room when they are full
MAX_REMARKS = 4 * 1024  # bytes of what a rank has to say about its numbers, per call
MAX_SITES = 16 * 1024  # bytes of the functions and files that its lines are in, per call; see `locations`
MAX_VALUES = 256 * 1024  # bytes of the values that it records in `rl.run`; see `_value_log`

# Phases. SENDING: until PEER begins to receive message NTH; LENDING: until it has read it; BLOCKED: the pipe is full.
IDLE, RUNNING, RECEIVING, SENDING, DONE, LENDING, BLOCKED = range(7)
SEND, RECV = range(2)  # kinds of events

EVENT = np.dtype(
    [
        ("kind", "i2"),
        ("peer", "i2"),
        ("line", "i8"),
        ("tag", "i8"),
        ("nbytes", "i8"),
        ("start", "i8"),
        ("end", "i8"),
    ]
)
EVENT_SIZE, PACK_EVENT = EVENT.itemsize, struct.Struct("<hhqqqqq").pack_into

# The words of a rank's state. PEER and NTH (from 1) say whom it waits for and for the how manieth message. EVENTS
# counts all, also what was not kept; MOVED grows with every step that is no event: no change of both means no progress.
# PRINTED is the bytes of prints. CURRENT is the rank that a virtual run is in, in the process that plays all ranks.
# CHECKS counts how often a blocked rank has looked and found its pipe still full. CALL is the number of the call that
# it has begun last. SENDS_MORE, SENT_MORE and RECEIVED_MORE count sends and bytes of the events that were not kept.
# LOGGED counts the entries of its call log, INSIDE is the tag of the collective it is in, or 0. REMARKED: bytes of
# its remarks. THREADED: whether another thread of a rank that waits may still send. BACKGROUND: whether its
# program is running beside an asynchronous collective. WANTED, HELD: as in `mismatches.Position`.
# SITES: bytes of its sites. VALUES: bytes of its value log.
PHASE, PEER, NTH, MOVED, LINE, EVENTS, PRINTED, CURRENT, CHECKS, CALL = range(10)
SENDS_MORE, SENT_MORE, RECEIVED_MORE, LOGGED, INSIDE, REMARKED, THREADED, BACKGROUND, WANTED, HELD = range(10, 20)
SITES, VALUES = 20, 21
WORDS = 22

# The call log (see `call_log`) keeps its first entries for the trace and its latest for diagnoses. Long texts are cut.
FIRST_CALLS, LATEST_CALLS = 1024, 32
MAX_REGIONS = FIRST_CALLS // 2  # so that regions leave room for collectives
DOINGS = FIRST_CALLS + LATEST_CALLS
LONGEST_ENTRY = 136  # bytes of text
DOING = struct.Struct(f"<qqq{LONGEST_ENTRY}s")
BALANCES = 16  # of sums of integers, see `wrapping`
_UNWINDING = "unwinding"  # category of the remark that describes an exception which is held up by unread loans


def block_size(ranks):
    """Bytes of one rank's block in a world of `ranks`."""
    texts = MAX_PRINT + MAX_REMARKS + MAX_SITES + MAX_VALUES
    return 8 * (WORDS + BALANCES + 2 * ranks) + DOINGS * DOING.size + MAX_EVENTS * EVENT.itemsize + texts


def log_offset(index):
    """Where entry number `index` lies in the call log."""
    return (index if index < FIRST_CALLS else FIRST_CALLS + index % LATEST_CALLS) * DOING.size


class More(NamedTuple):
    """What a rank did beyond the events that were kept: how many, the sends among them, bytes sent and received."""

    events: int = 0
    sends: int = 0
    sent: int = 0
    received: int = 0


class RankRecord(NamedTuple):
    """A copy of a rank's block, which the caller can take even if the rank was killed."""

    events: np.ndarray  # its sends and receives, in the dtype EVENT
    more: More
    value_log: bytes  # the numbers that it sent, received and held, in `rl.run`
    call_log: tuple[bytes, int]  # the collectives that it entered, in `rl.launch`
    last_line: int  # the source line of its last send or receive


_own = None  # the Block of this process, when it is a rank


def own_block():
    """The Block of the rank that this process is; None in the kernel."""
    return _own


class Block:
    """One rank's part of the record, as views of shared memory."""

    def __init__(self, buffer, rank, ranks):
        offset = rank * block_size(ranks)
        self.whole = memoryview(buffer)[offset : offset + block_size(ranks)]

        def words(count):
            nonlocal offset
            view = memoryview(buffer)[offset : offset + 8 * count].cast("q")
            offset += 8 * count
            return view

        self.state = words(WORDS)
        self.begun = words(ranks)  # sends begun, per destination
        self.taken = words(ranks)  # receives begun, per source
        self.balances = words(BALANCES)
        self.others: list[Block] = []  # the blocks of all ranks, in rank order
        self.count = self.logged = self._regions = 0

        def area(size):
            nonlocal offset
            offset += size
            return memoryview(buffer)[offset - size : offset]

        self.events = area(MAX_EVENTS * EVENT.itemsize)
        self._prints = area(MAX_PRINT)
        self.doings = area(DOINGS * DOING.size)
        self._remarks = area(MAX_REMARKS)
        self._sites = area(MAX_SITES)
        self._values = area(MAX_VALUES)

    def clear(self, call=0):
        """Ready for the call of this number, on the rank that this process is."""
        global _own
        _own = self
        record_sites(None)
        for word in range(SENDS_MORE, WORDS):
            self.state[word] = 0
        for i in range(BALANCES):
            self.balances[i] = 0
        for word, value in (
            (CALL, call),
            (PEER, -1),
            (NTH, 0),
            (LINE, 0),
            (EVENTS, 0),
            (PRINTED, 0),
            (CURRENT, -1),
            (HELD, NO_TAG),
        ):
            self.state[word] = value
        for peer in range(len(self.begun)):
            self.begun[peer] = self.taken[peer] = 0
        self.count = self.logged = self._regions = 0  # events, log entries and regions, as this process counts them
        self.state[MOVED] += 1
        self.state[PHASE] = RUNNING

    def add_event(self, kind, peer, line, nbytes, start, end, tag=0):
        """Keep one event (times in nanoseconds of the monotonic clock), if there is room; count it in any case."""
        count = self.count
        if count < MAX_EVENTS:
            PACK_EVENT(self.events, count * EVENT_SIZE, kind, peer, line, tag, nbytes, start, end)
        elif kind == SEND:
            self.state[SENDS_MORE] += 1
            self.state[SENT_MORE] += nbytes
        else:
            self.state[RECEIVED_MORE] += nbytes
        self.state[EVENTS] = self.count = count + 1

    def extend_event(self, count, end):
        """Move the end of the latest event to `end`, provided that there are still `count` events."""
        if count == self.count <= MAX_EVENTS:
            struct.pack_into("<q", self.events, count * EVENT_SIZE - 8, end)

    def add_values(self, entry):
        """Append bytes to the value log, whose writer keeps within MAX_VALUES."""
        used = self.state[VALUES]
        self._values[used : used + len(entry)] = entry
        self.state[VALUES] = used + len(entry)

    def copy_values(self):
        """A copy of the value log."""
        return bytes(self._values[: self.state[VALUES]])

    def add_print(self, text):
        """Keep printed bytes where there is room; whether there was."""
        used = self.state[PRINTED]
        end = used + len(text)
        if end > MAX_PRINT:
            return False
        self._prints[used:end] = text
        self.state[PRINTED] = end
        return True

    def replace_prints(self, text):
        """Keep these bytes instead of all that was printed."""
        self._prints[: len(text)] = text
        self.state[PRINTED] = len(text)

    def copy(self) -> RankRecord:
        """All that a trace is built from."""
        events, more = self.copy_events()
        return RankRecord(events, more, self.copy_values(), self.copy_log(), self.last_line())

    def copy_events(self):
        """A copy of the events so far, and the More that was not kept."""
        count = self.state[EVENTS]
        self._learn_sites()
        kept = min(count, MAX_EVENTS)
        more = More(count - kept, *(self.state[word] for word in (SENDS_MORE, SENT_MORE, RECEIVED_MORE)))
        return np.frombuffer(bytes(self.events[: kept * EVENT.itemsize]), EVENT), more

    def enter(self, tag, number, text, line=0):
        """This rank begins its `number`-th collective, with that tag; text: what it is, as bytes."""
        self.log((tag, number, line, text))
        self.state[INSIDE] = tag

    def log(self, entry):
        """Add an entry to the call log."""
        if entry[0] == REGION:
            self._regions += 1
            if self._regions > MAX_REGIONS or self.logged >= FIRST_CALLS:
                return
        DOING.pack_into(self.doings, log_offset(self.logged), *entry)
        self.state[LOGGED] = self.logged = self.logged + 1

    def doing(self, tag):
        """The log entry of the collective with that tag; None when it is not there."""
        return next((entry for entry in _latest_first(self.doings, self.state[LOGGED]) if entry[0] == tag), None)

    def copy_log(self):
        """A copy of the call log, for `log_entries`."""
        count = self.state[LOGGED]
        self._learn_sites()
        return bytes(self.doings[: count * DOING.size]), count

    def add_site(self, site):
        """Keep the function and file of the lines that follow, if there is room."""
        used = self.state[SITES]
        if (end := used + len(site) + 1) <= MAX_SITES:
            self._sites[used:end] = site + b"\0"
            self.state[SITES] = end

    def _learn_sites(self):
        for site in bytes(self._sites[: self.state[SITES]]).split(b"\0")[:-1]:
            source_locations.learn(site)

    def last_line(self):
        """The source line of the rank's latest call, or 0."""
        location = self.state[LINE]
        self._learn_sites()
        return source_locations.decode(location)

    def add_remark(self, category, text):
        """Keep a remark for the kernel, if it is new and there is room."""
        line = json.dumps([category, text]).encode() + b"\n"
        used = self.state[REMARKED]
        if used + len(line) <= MAX_REMARKS and line not in bytes(self._remarks[:used]):
            self._remarks[used : used + len(line)] = line
            self.state[REMARKED] = used + len(line)

    def copy_remarks(self):
        """The (category, text) pairs of the rank's remarks."""
        return [remark for remark in self._all_remarks() if remark[0] != _UNWINDING]

    def _all_remarks(self):
        return [tuple(json.loads(line)) for line in bytes(self._remarks[: self.state[REMARKED]]).splitlines()]

    def set_unwinding(self, report):
        """Note that the exception described by `report` waits to leave a `comm.lending` block; None: it has left."""
        if report is not None:
            self.add_remark(_UNWINDING, report)
            return
        others, self.state[REMARKED] = self.copy_remarks(), 0
        for remark in others:
            self.add_remark(*remark)

    def unwinding(self):
        """The report last given to `set_unwinding`."""
        return next((report for category, report in self._all_remarks() if category == _UNWINDING), None)

    def copy_prints(self):
        """What was printed, as bytes."""
        return bytes(self._prints[: self.state[PRINTED]])

    def release(self):
        """Let go of the memory."""
        areas = self.whole, self.events, self._prints, self.doings, self._remarks, self._sites, self._values
        for view in (self.state, self.begun, self.taken, self.balances, *areas):
            view.release()


def log_entries(copy):
    """The entries of `Block.copy_log`, oldest first."""
    return list(_latest_first(*copy))[::-1]


def _latest_first(data, count):
    index = count - 1
    while index >= 0:
        if FIRST_CALLS <= index < count - LATEST_CALLS:
            yield GAP, 0, 0, b""
            index = FIRST_CALLS - 1
        tag, first, second, text = DOING.unpack_from(data, log_offset(index))
        yield tag, first, second, text.rstrip(b"\0")
        index -= 1


class Record:
    """The blocks of all ranks, in one shared segment. The kernel makes it (`segment=None`), the ranks are given it."""

    def __init__(self, ranks, segment=None):
        self.segment = _create(ranks * block_size(ranks)) if segment is None else segment
        self.blocks = [Block(self.segment.buf, rank, ranks) for rank in range(ranks)]
        for block in self.blocks:
            block.others = self.blocks

    def close(self):
        """Let go of the memory."""
        for block in self.blocks:
            block.release()
        self.blocks = []
        self.segment.close()


def _create(size):
    segment = None
    try:
        segment = Segment(size, ordinary=True)
        segment.reserve(0, size)
        return segment
    except OSError as error:
        if segment is not None:
            segment.close()
        raise NoResource(
            f"{in_mib(size)} of shared memory are needed and not to be had ({error.strerror})",
            "raise `ulimit -f`" if error.errno == errno.EFBIG else "use fewer ranks, or free some of /dev/shm",
        ) from None
