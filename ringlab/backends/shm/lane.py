"""What lies between two ranks in shared memory: the last messages from one to the other, in a few slots.

A slot has a descriptor, which tells what the message is and where, and room for a small one. The sender counts the
messages that it has posted, the receiver those that it has read. Each writes only its own count, so nobody locks.
"""

import os
import struct
import threading
from collections import deque

from ...verdicts import NoResource

SLOTS = 8  # of one direction
LARGEST = 2**15  # bytes of a slot's room; what is larger is lent sooner than copied
STREAMED = 2**21  # bytes of private memory up to which whole copies are quicker than pieces
ALL_LANES = 2**24  # bytes of all slots of all ranks, at most

# A descriptor: the message's number, the tag of its collective, and what it is about: a place, a kind, and a header.
DESCRIPTOR = struct.Struct("=QQ48s")
ABOUT = struct.Struct("<QB39s")
LONGEST = 39  # bytes of a header in a descriptor
# Kinds: an array, copied or lent; the same for a Row; an array in pieces; a list that is lent; anything else.
COPIED, LENT, ROW, LENT_ROW, STREAM, LISTED, OTHER = range(7)
AS_ROW, ROWS = ROW - COPIED, (ROW, LENT_ROW)
STAYS, KIND = 8, 8  # added to a kind: others may be told of its place, too, see `letters`; where the kind stands
REPLY_HERE = 16  # added to a kind: the receiver may overwrite the message with its reply, see `letters`
FLAGS = STAYS | REPLY_HERE
SIZES = struct.Struct("<QI")  # in place of the header of an array: bytes of a payload, and of the header behind it
KNOWN = 1000  # headers that are remembered

# Processors of the x86 family show the writes of one core to the others in their order; elsewhere that takes a fence.
UNORDERED = not (hasattr(os, "uname") and os.uname().machine in ("x86_64", "amd64", "i686"))

_lock = threading.Lock()


def fence(take=_lock.acquire, let_go=_lock.release):
    """Return when others can see all that this process has written, before it reads or writes anything more.

    A lock, whoever uses it, has that effect: on x86 when it is taken, elsewhere when it is let go and taken again.
    """
    take()
    let_go()
    if UNORDERED:
        take()
        let_go()


def room(ranks):
    """Bytes that a message in its slot may have, with so many ranks."""
    return min(LARGEST, (ALL_LANES // SLOTS // ranks**2 - DESCRIPTOR.size) // 64 * 64)


def lane_size(ranks):
    """Bytes of the slots from one rank to another."""
    return SLOTS * (DESCRIPTOR.size + room(ranks))


class Lane:
    """What `rank` has between itself and `peer`, in both directions.

    sent, got: numbers of the last messages to and from the peer; they run on from call to call.  first: that of the
    last message of earlier calls.  told: the last one that the peer knows to be read.  borrowed: the last one for
    which it may wait to be told.  viewer: the thread that may still look at one of them, or 0.  lent: the last one that
    was lent to it, or 0.  room_to: the last one that has a slot for sure.
    copies: a Copy of each message that was too large for a slot, and may not be read yet.
    outlet, inlet: the ends of what goes and comes in pieces, see `streams`.  coming: what came last in that way.
    """

    __slots__ = (
        "_arena",
        "_open",
        "_room",
        "borrowed",
        "closed",
        "coming",
        "copies",
        "first",
        "got",
        "heard",
        "inlet",
        "inward",
        "lent",
        "outlet",
        "outward",
        "peer",
        "posted",
        "read",
        "room_to",
        "rooms",
        "sent",
        "sleeps",
        "tells",
        "told",
        "viewer",
    )

    def __init__(self, arena, rank, peer):
        self._arena, self.peer = arena, peer
        self.posted, self.read = arena.counts(rank, peer)  # places of our count, and of the peer's
        self.heard, self.tells = arena.counts(peer, rank)  # the same for what comes from there
        self.sleeps = arena.sleeps(peer)
        self.outward, self.inward = arena.lane(rank, peer), arena.lane(peer, rank)  # where the slots begin
        self._open, self._room = False, room(arena.ranks)
        self.rooms = [{} for _ in range(SLOTS)]  # per slot: header -> (about, array in the slot's room)

    def begin(self):
        """A new call: all that was sent before has been read, or never will be."""
        words = self._arena.words
        self.sent = self.first = self.room_to = words[self.posted]
        self.got = self.told = words[self.tells] = words[self.heard]
        self.lent = self.borrowed = self.viewer = 0
        self.closed, self.copies = False, deque()
        self.outlet = self.inlet = self.coming = None

    def has_slot(self, number):
        """Whether message `number` to the peer has a slot; when it has not, it goes through the pipe."""
        if self.closed:
            return False
        if not self._open:
            try:
                self._arena.open_lane(self.outward, self.posted + 1)
            except NoResource:
                self.closed = True
                return False
            self._open = True
        self.room_to = self._arena.words[self.read] + SLOTS
        return number <= self.room_to

    def place(self, number, header, value, kind=COPIED):
        """(about, array in the slot's room) for message `number`, whose numbers are an array like `value`."""
        slot = number % SLOTS
        if len(self.rooms[slot]) > KNOWN:
            self.rooms[slot].clear()
        offset = self.outward + SLOTS * DESCRIPTOR.size + slot * self._room
        found = (
            ABOUT.pack(offset, kind, header),
            self._arena.array(offset, value.shape, value.dtype),
        )
        self.rooms[slot][header] = found
        return found
