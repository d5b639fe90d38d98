"""What a replay sends: small messages in the room of a slot, for all others a letter that tells where they lie.

`letter.about(lane, came, part, base)` is what a slot is to tell of the chunks `part`. came: what told of the last
message that this rank has received.  base: where the whole array lies, when that is in shared memory.
"""

from typing import Any

import numpy as np

from ...algorithms.chunks import Row, bounds
from ...utils import machine
from ...wires import codec
from . import rows
from .arena import Arena
from .lane import ABOUT, COPIED, KIND, LENT, LONGEST, REPLY_HERE, ROW, SLOTS, STAYS, STREAMED, Lane
from .schedule import ADD, COPY, SEND, is_exchange, is_needed, sent_before

SHARE = 0.25  # of the free shared memory, at most, for the copies that all ranks keep for one all-reduce


class Unfit(Exception):
    """These steps are better not replayed."""


class Room:
    """Chunks that have room in a slot. of: per slot (what tells of them, their array)."""

    __slots__ = "_header", "_kind", "of"

    def __init__(self, kind, header):
        self._kind, self._header, self.of = kind, header, [None] * SLOTS

    def find(self, lane, number, part):
        """What `of` has of the slot for message `number`, when it is used for the first time."""
        found = self.of[number % SLOTS] = lane.place(number, self._header, part, self._kind)
        return found

    def message(self, part):
        """The chunks as the algorithm sends them, for when no slot is free."""
        return rows.cut(part, rows.read(self._header)[1]) if self._kind == ROW else part


class Lent:
    """Chunks that lie in shared memory anyway, `offset` bytes into their array."""

    def __init__(self, offset, kind, header):
        self._offset, self._kind, self._header = offset, kind + LENT, header

    def about(self, lane, came, part, base):
        """As above."""
        lane.lent = lane.sent + 1
        return ABOUT.pack(base + self._offset, self._kind, self._header)


class _Place:
    """Shared memory for an array. readers: (lane, number of the message) of those that were told of what is there."""

    __slots__ = "about", "array", "readers"

    def __init__(self, about, array):
        self.about, self.array, self.readers = about, array, []


class Places:
    """Places for chunks like the array `like`, which are used again as soon as they were read.

    The last one that was read comes first: it still lies in a processor's cache.
    """

    def __init__(self, like, kind, header, wire):
        self._like, self._kind, self._header, self._wire = (like.shape, like.dtype), kind, header, wire
        self._all = []

    def free(self):
        """One that nobody reads any more."""
        words, places = self._wire.arena.words, self._all
        for at, place in enumerate(places):
            for lane, number in place.readers:
                if words[lane.read] < number:
                    break
            else:
                place.readers.clear()
                if at:
                    places.insert(0, places.pop(at))
                return place
        places.insert(0, self._new())
        return places[0]

    def _new(self):
        array = self._wire.empty(*self._like)
        place = self._wire.arena.place(array, self._wire.rank)
        return _Place(ABOUT.pack(place, self._kind, self._header), array)


class Copied:
    """Chunks of private memory, which are copied to one of the `places`, where all can see them."""

    def __init__(self, places):
        self._places = places
        self._place, self._filled = None, False

    @property
    def array(self):
        """Where the numbers lie that were sent last."""
        return self._place.array

    def fill(self):
        """The array to write what is sent next to."""
        self._place, self._filled = self._places.free(), True
        return self._place.array

    def about(self, lane, came, part, base):
        """As above."""
        if not self._filled:
            self.fill()[...] = part
        self._filled = False
        return self.again(lane)

    def again(self, lane):
        """The same for one more rank, when the numbers have not changed."""
        self._place.readers.append((lane, lane.sent + 1))
        return self._place.about


class Passed(Copied):
    """Chunks that have just come from another rank: where they still lie there, that will do."""

    def __init__(self, places):
        super().__init__(places)
        self._came = None

    def about(self, lane, came, part, base):
        """As above."""
        self._came = came if came[KIND] & STAYS else None
        return self._came or super().about(lane, came, part, base)

    def again(self, lane):
        """As of Copied."""
        return self._came or super().again(lane)


class _Reply(Copied):
    """The sum of two ranks, written over the chunk that the peer has just sent, if the peer allows it.

    That memory is in this core's cache, whereas this rank's own places were last read by the peer. On cores that share
    no cache, writing to those takes three times as long. The peer reads the reply before it uses its place again.
    """

    def __init__(self, places: Places, arena: Arena) -> None:
        super().__init__(places)
        self._arena = arena
        self._offered = b""
        self._target = np.empty(0)

    def about(self, lane: Lane, came: bytes, part: np.ndarray, base: int | None) -> bytes:
        """Write the sum `part`, and return its descriptor."""
        if not came[KIND] & REPLY_HERE:
            return super().about(lane, came, part, base)
        if came != self._offered:
            self._offered = came
            self._target = self._arena.array(ABOUT.unpack(came)[0], part.shape, part.dtype)
        self._target[...] = part
        return came


class Again:
    """What another letter has sent already."""

    def __init__(self, letter):
        self._letter = letter

    def about(self, lane, came, part, base):
        """As above."""
        return self._letter.again(lane)

    def again(self, lane):
        """As of Copied."""
        return self._letter.again(lane)


class Preparation:
    """Makes of each step of a rank: its kind, cut, bytes, peer and lane; its Room in the slots; else its letter.

    The cut is its slice of the array; None for that of the step before, which at first is the whole.
    An ADD has the letter that the next step sends, when the sum is needed nowhere else; instead of a Room it has the
    letter in which the sum so far is, when it is nowhere else. lends: whether chunks may be lent.  resident: whether
    they are, for arrays that lie in shared memory.
    """

    def __init__(self, wire, chunks, lends, resident):
        self._wire, self._chunks, self._lends, self._resident = wire, chunks, lends, resident
        self._bounds = bounds(len(chunks.buffer), len(chunks))
        self._places = {}  # header of chunks that change once they were sent -> Places

    def of(self, steps):
        """All steps; Unfit when some cannot be prepared, or are better not."""
        found: list[list[Any]] = []
        copied, before = 0, (0, len(self._chunks))
        for at, (kind, first, last, peer, listed) in enumerate(steps):
            part = self._chunks[first:last] if listed or last - first > 1 else self._chunks[first]
            if peer == self._wire.rank or part.__class__ is list:
                raise Unfit
            array = part.whole if part.__class__ is Row else part
            cut = None if (first, last) == before else slice(self._bounds[first], self._bounds[last])
            before = first, last
            room = letter = None
            if kind == SEND:
                like = self._like(part, array)
                if array.nbytes <= self._wire.small:
                    room = Room(*like[1:])
                else:
                    letter = self._letter(steps, at, found, like)
                    copied += 0 if self._resident else array.nbytes
            elif at > 1 and self._goes_on(steps, at - 1) and found[-1][-1] is found[-2][-1]:
                room = found[-1][-1]
            found.append([kind, cut, array.nbytes, peer, self._wire.lanes[peer], room, letter])
        free = machine.free_shm()
        if copied and free is not None and copied * self._wire.arena.ranks > free * SHARE:
            raise Unfit
        return tuple(map(tuple, found))

    @staticmethod
    def _like(part, array):
        """(array, kind, header) of what is sent."""
        header, kind = (rows.header_of(part), ROW) if part.__class__ is Row else (codec.describe(array), COPIED)
        if len(header) > LONGEST:
            raise Unfit
        return array, kind, header

    def _letter(self, steps, at, found, like):
        """The letter of step `at`."""
        array, kind, header = like
        if self._resident:
            return Lent(self._bounds[steps[at].first] * array.itemsize, kind, header)
        if len(self._chunks) == 2 and is_exchange(steps):
            if at == 0:
                return Copied(Places(array, kind + REPLY_HERE, header, self._wire))
            return _Reply(Places(array, kind, header, self._wire), self._wire.arena)
        if array.nbytes > STREAMED:
            raise Unfit
        same = sent_before(steps, at)
        if same is not None:
            return Again(found[same][-1])
        before, needed = steps[at - 1] if at else None, is_needed(steps, at)
        made_of = before.kind if before is not None and before[1:3] == steps[at][1:3] else None
        passes = made_of == COPY and self._lends and before.listed == steps[at].listed
        goes_on = self._goes_on(steps, at)
        if needed and not goes_on:  # they may be sent again, and where chunks lend others may be told of their place
            places = Places(array, kind + STAYS * self._lends, header, self._wire)
        else:
            places = self._places.setdefault(header, Places(array, kind, header, self._wire))
        letter = (Passed if passes else Copied)(places)
        if made_of == ADD and (goes_on or not needed):
            found[-1][-1] = letter
        return letter

    @staticmethod
    def _goes_on(steps, at):
        """Whether the next step adds to the very chunks that step `at` sends: until then they need no array."""
        return at + 1 < len(steps) and steps[at + 1][:3] == (ADD, *steps[at][1:3])
