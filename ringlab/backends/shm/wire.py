"""The shared-memory wire: real processes that lend each other their arrays instead of copying them.

A message is a descriptor in a slot that its receiver looks at, see `lane`; no system call is needed. A small array is
copied into the slot. Of a large one, where the algorithm declares that it `lends`, the descriptor says where the
sender's array lies, and `recv` gives a read-only view of it. An array that lies elsewhere, in private memory, is copied
to a place that all can see first, its twin, or comes in pieces when it is large, see `streams`. For all who do not
lend, `send` copies and `recv` copies once more.

Who reads at once what it gets says so, and is given views: with the next message that it takes from there, or at the
end of the collective, the last one counts as read. All others get copies. A lender's call does not end before its loans
were read: only then may its arrays change. Both hold for one thread: the others copy, and acknowledge nothing while
that one still has a view.

A rank that waits looks for a moment, and then sleeps in a read of its one inbound pipe, where whoever has something
for it rings. Messages that find no free slot come through that pipe as well: a descriptor, in a doorbell.
"""

import contextlib
import os
import struct
import threading
import weakref
from collections import deque
from threading import get_ident

import numpy as np

from ...algorithms.chunks import Row, RowChunks
from ...utils import machine
from ...wires import Wire, codec
from ...wires.transfer import BORROW, COPY, LEND
from . import rows
from .arena import Heap
from .copies import Copies
from .doorbell import Doorbells
from .ear import Ear
from .finding import Finder
from .lane import (
    ABOUT,
    AS_ROW,
    COPIED,
    DESCRIPTOR,
    KNOWN,
    LENT,
    LENT_ROW,
    LISTED,
    LONGEST,
    OTHER,
    ROWS,
    SLOTS,
    STREAM,
    STREAMED,
    UNORDERED,
    Lane,
    fence,
    room,
)
from .looking import Looking
from .replay import player
from .schedule import steps_of
from .streams import SIZE, Outlet, Streams

LOANS = LENT, LENT_ROW, STREAM, LISTED
POST, TAKE, DESCRIPTOR_SIZE = DESCRIPTOR.pack_into, DESCRIPTOR.unpack_from, DESCRIPTOR.size


class ShmWire(Wire):
    """One rank's ends: `inbox` is the descriptor of its inbound pipe, `bells` maps each peer to one of the peer's.

    `tamper`, when set, is applied once, to the next message, which then goes through the pipe: a fault.  listen: as of
    `Ear`.
    """

    can_lend = True

    def __init__(self, rank, inbox, bells, arena, listen=None):
        self.rank, self.arena = rank, arena
        self.on_progress, self.on_wait = lambda: None, lambda src: None
        self._bells = Doorbells(rank, bells)
        self._words, self._buffer = arena.words, arena.buffer
        self.me, self._cpus = rank + 1, machine.cpus()
        self.lanes = {peer: Lane(arena, rank, peer) for peer in sorted(bells)}
        self.small = room(arena.ranks)
        self._headers = {}  # (dtype, shape) -> header of such an array
        self._telling = threading.Lock()
        self.looking, self._ear = Looking(), Ear(rank, inbox, self._words, arena.sleeps(rank), listen)
        self.begin(0)

    def begin(self, call, ranks=1):
        """Start call number `call`, on `ranks` ranks."""
        self.call, self._ranks, self.tamper = call, ranks, None
        self._lent = []  # arrays whose place must not be taken before they were read
        self.exposed = False  # whether a peer was told to read the program's own memory since the last `settle`
        self._streams = Streams(weakref.proxy(self))  # which would else keep this in memory
        self._finder = Finder(self.arena, self._streams)
        self._views, self.arrays, self.array_of = self._finder.known, self._finder.arrays, self._finder.array_of
        self.arena.divide(ranks)
        self._take_from(Heap(self.arena, self.rank))
        self.alone = ranks <= self._cpus  # every rank has a core of its own
        self.looking.begin(self.alone)
        self._own = deque()  # (header, payload, tag) of messages to this rank itself
        self._ear.begin(call, self.lanes)
        self._bells.begin(call)
        for lane in self.lanes.values():
            lane.begin()
        self.use(COPY)

    # ---- memory --------------------------------------------------------------------------------------------

    def buffer(self, slot, ranks):
        """The rank's buffer of this call, which the kernel has laid out at the beginning of its region."""
        ((dtype, shape),) = codec.shapes(slot)
        array = self.arena.array(self.arena.start(self.rank), shape, dtype)
        self._take_from(Heap(self.arena, self.rank, array.nbytes))
        for rank in range(ranks):
            self.arena.touch(self.arena.start(rank), array.nbytes, write=rank == self.rank)
        return array

    def _take_from(self, heap):
        self.heap, self._copies = heap, Copies(self.arena, heap)

    def empty(self, shape, dtype):
        """A new array in the rank's region."""
        return self.heap.empty(shape, dtype)

    # ---- sending -------------------------------------------------------------------------------------------

    def use(self, transfer, arrays=()):
        """Let this thread's next messages move as `transfer` allows; `arrays` are those that it will mostly send."""
        self._transfer, self._thread = transfer, get_ident()
        self._of, self._arrays = arrays, {id(array): array for array in arrays} if transfer else {}
        # found out with the first message: id of an array or Row -> (header, kind, about, twin, whether small)
        self._known = {}
        # a collective within `Comm.lending` comes here before the loans around it were read
        if self._copies.twins and all(self._words[lane.read] >= lane.lent for lane in self.lanes.values()):
            self._copies.give_back()

    def send(self, value, dst, tag=0):
        """Send plain data to rank `dst`; never waits for it."""
        transfer = self._transfer and self._thread == get_ident() and self._transfer
        known = self._known.get(id(value)) if transfer else None
        if known is None or dst == self.rank:
            self._send(value, dst, tag, transfer)
            return
        header, kind, about, twin, small = known
        if kind in ROWS:
            value = value.whole
        lane = self.lanes[dst]
        number = lane.sent + 1
        if about is not None:
            lane.lent = number
            if twin is not None:
                twin.renew(value, sum(lane.got for lane in self.lanes.values()))
        elif kind == STREAM:
            self._stream(value, header, lane, tag)
            return
        elif small and (number <= lane.room_to or lane.has_slot(number)):
            about, place = lane.rooms[number % SLOTS].get(header) or lane.place(number, header, value, kind)
            place[...] = value
        else:
            about = self._copies.array(value, header, lane, kind)
        self.post(lane, tag, about)

    def _send(self, value, dst, tag, transfer):
        """Send what is not known yet."""
        if dst == self.rank:
            header, buffers = codec.encode(value)
            self._own.append((header, b"".join(buffers), tag))
            return
        lane = self.lanes[dst]
        if isinstance(value, np.ndarray):
            array = codec.base(value)
            header = self._header(array)
            if len(header) <= LONGEST:
                self._send_array(value, array, header, 0, lane, tag, transfer)
                return
        elif value.__class__ is Row and transfer:
            whole = codec.base(value.whole)
            header = rows.header_of(value)
            if len(header) <= LONGEST:
                self._send_array(value, whole, header, AS_ROW, lane, tag, transfer)
                return
        elif isinstance(value, list) and transfer & LEND and (about := self._listed(value, lane)):
            lane.lent = lane.sent + 1
            self.post(lane, tag, about)
            return
        header, buffers = codec.encode(value)
        self.post(lane, tag, self._copies.parcel(header, buffers, lane))

    def _send_array(self, value, array, header, row, lane, tag, transfer):
        """Send an array, which is the numbers of `value`. row: AS_ROW for those of a Row, else 0."""
        mine = transfer and (_is_of(value, self._of) if row else id(value) in self._arrays)
        kind, about, twin = COPIED + row, None, None
        if array.nbytes > self.small and transfer & LEND:
            offset = self.arena.place(array, self.rank)
            if offset is not None:
                kind, self.exposed = LENT + row, True
                about = ABOUT.pack(offset, kind, header)
            elif mine and not row and array.ndim == 1 and array.nbytes > STREAMED:
                kind = STREAM
            elif mine:
                kind = LENT + row
                about, twin = self._copies.twin(array, header, kind)
        if mine:
            self._known[id(value)] = header, kind, about, twin, array.nbytes <= self.small
            self.send(value, lane.peer, tag)
            return
        number = lane.sent + 1
        if about is not None:
            lane.lent = number
            self._lent.append(value)
        elif array.nbytes <= self.small and (number <= lane.room_to or lane.has_slot(number)):
            about, place = lane.rooms[number % SLOTS].get(header) or lane.place(number, header, array, kind)
            place[...] = array
        else:
            about = self._copies.array(array, header, lane, kind)
        self.post(lane, tag, about)

    def _stream(self, array, header, lane, tag):
        """Let an array go in pieces."""
        if lane.outlet is None:
            lane.outlet = Outlet(self.arena, self.heap.take(SIZE)[0])
        lane.lent = lane.sent + 1
        self.post(lane, tag, ABOUT.pack(lane.outlet.place, STREAM, header))
        self._streams.add(lane.outlet, array)
        self._streams.pump()

    def settle(self, waiting):
        """Return when all that was lent has been read; `waiting(dst, number)` is called before each wait.

        Whether there was a wait.
        """
        lanes, words, waited, me = self.lanes.values(), self._words, False, get_ident()
        for lane in lanes:
            if lane.viewer == me:
                self._release(lane)
        for lane in lanes:
            if words[lane.read] < lane.lent:
                waiting(lane.peer, lane.lent - lane.first)
                self.wait(lane.read, lane.lent, lane.peer)
                waited = True
        self._streams.pump()  # all has gone, and with that it lets go of the arrays
        self._lent.clear()
        self.exposed = False
        return waited

    def recall(self):
        """Copy what was lent from private memory; the peers that have yet to read arrays in shared memory."""
        self._streams.detach()
        return [peer for peer, lane in self.lanes.items() if self.exposed and self._words[lane.read] < lane.lent]

    def stand_by(self, src):
        """Send more pieces, and release this thread's last view from `src`, while another thread reads from it."""
        if src != self.rank and self.lanes[src].viewer == get_ident():
            self._release(self.lanes[src])
        self._streams.pump()

    def flush(self, seconds=None):
        """Wait until the operating system has all doorbells, at most for `seconds` per peer."""
        self._bells.flush(seconds)

    def replay(self, endpoint, block, function, ranks, like, add, lends):
        """As of `replay.player`, for the steps of `function` on flat arrays `like` this one."""
        steps = steps_of(function, ranks, self.rank)
        return steps and player(endpoint, self, block, steps, RowChunks(like, ranks), add, lends)

    def close(self):
        """Close the doorbells and unmap the arena, whose memory goes with its last user."""
        os.close(self._ear.inbox)  # now nobody waits for room in it
        self.flush(1.0)
        self._bells.close()
        self.lanes, self._known = {}, {}  # they hold arrays there, as these do
        self._views.clear()
        self.arrays.clear()
        with contextlib.suppress(BufferError):
            self.arena.close()

    def _header(self, array):
        """As of codec.describe; looked up for an array whose like was sent before."""
        key = (array.dtype, array.shape)
        header = self._headers.get(key)
        if header is None:
            header = codec.describe(array)
            if len(self._headers) < KNOWN:
                self._headers[key] = header
        return header

    def _listed(self, arrays, lane):
        """What tells where a list of arrays lies; None when they are small, or not in our own region."""
        if not all(isinstance(part, np.ndarray) for part in arrays) or sum(a.nbytes for a in arrays) <= self.small:
            return None
        places = [self.arena.place(part, self.rank) if part.nbytes else 0 for part in arrays]
        if None in places:
            return None
        self._lent += arrays
        self.exposed = True
        return self._copies.parcel(codec.describe(arrays), [struct.pack(f"<{len(places)}Q", *places)], lane, LISTED)

    def post(self, lane, tag, about):
        """Let the peer see its next message, and wake it when it sleeps until then."""
        number, words = lane.sent + 1, self._words
        if self.tamper is None and (number <= lane.room_to or lane.has_slot(number)):
            POST(self._buffer, lane.outward + number % SLOTS * DESCRIPTOR_SIZE, number, tag, about)
            if UNORDERED:
                fence()
            lane.sent = words[lane.posted] = number
            fence()
            if words[lane.sleeps] == self.me:
                self.wake(lane)
            return
        lane.sent = words[lane.posted] = number
        self._bells.tell(lane.peer, number, tag, about, self.tamper)
        if self.tamper is not None:
            self.tamper = None
            lane.closed, lane.room_to = True, 0  # what follows takes the same way, and finds out what became of this

    def wake(self, lane):
        """Ring at a peer that sleeps until it hears of this rank."""
        self._words[lane.sleeps] = 0
        self._bells.wake(lane.peer)

    # ---- receiving -----------------------------------------------------------------------------------------

    def recv(self, src):
        """(value, tag) of the next message from rank `src`; waits for ever, the kernel ends what cannot come."""
        if src == self.rank:
            return self._from_itself()
        lane, words, me = self.lanes[src], self._words, get_ident()
        if lane.viewer == me:
            self._release(lane)
        elif (coming := lane.coming) is not None:  # another thread's, whose pieces come before any others
            coming.finish()
        number = lane.got + 1
        if words[lane.heard] < number:
            self.on_wait(src)
            self.wait(lane.heard, number, src)
        elif UNORDERED:
            fence()  # what its sender wrote before the count is read after it
        stored = 0
        if words[lane.heard + 1]:  # there are slots
            stored, tag, about = TAKE(self._buffer, lane.inward + number % SLOTS * DESCRIPTOR_SIZE)
        if stored != number:
            tag, about = self._ear.message(src, number, self.on_wait)
        viewing = self._transfer & BORROW and self._thread == me
        value, kind = self._views.get(about) or self._finder.find(about, lane, viewing)
        if kind in LOANS:
            lane.borrowed = number
        if viewing:
            lane.viewer = me
        elif kind in (COPIED, LENT):  # it may be kept, and written to
            value = value.copy()
        elif kind == STREAM:
            value, lane.coming = value.whole(), None
        elif kind != OTHER:
            value = [part.copy() for part in value]
        lane.got = number  # only now, since another thread may tell the peer of it at once
        if not lane.viewer:
            self._tell(lane)
        return value, tag

    def _from_itself(self):
        while not self._own:
            self.on_wait(self.rank)
            self._ear.hear_nothing()
        header, payload, tag = self._own.popleft()
        return codec.decode(header, bytearray(payload)), tag

    def _release(self, lane):
        """This thread is done with its view of the last message that it took from `lane`."""
        if (coming := lane.coming) is not None:
            coming.finish()
            lane.coming = None
        lane.viewer = 0
        self._tell(lane)

    def _tell(self, lane):
        """Let the peer know that all its messages so far have been read."""
        if UNORDERED:
            fence()
        with self._telling:
            before = lane.told
            self._words[lane.tells] = lane.told = lane.got
        if lane.borrowed > before:
            fence()
            if self._words[lane.sleeps] == self.me:
                self.wake(lane)

    def wait(self, at, least, peer):
        """Return when `words[at]`, a count of `peer`, is `least` or more."""
        if not self._streams.until(self._words, at, least) and not self.looking.until(self._words, at, least):
            self._ear.sleep(at, least, peer)
        if UNORDERED:
            fence()


def _is_of(row, chunks):
    """Whether a Row belongs to `chunks`, and so lives as long as they do."""
    return isinstance(chunks, RowChunks) and chunks.holds(row)
