"""The receiver's side of a descriptor: the value that it tells of, in the memory where its sender has left it."""

import struct

from ...wires import codec
from ...wires.incoming import Incoming
from . import rows
from .lane import ABOUT, FLAGS, KNOWN, LENT, LENT_ROW, LISTED, OTHER, ROWS, SIZES, STREAM
from .streams import Inlet


class Finder:
    """Finds what others have sent in one call. What tells of an array is the same bytes each time, so it is kept."""

    def __init__(self, arena, streams):
        self._arena, self._streams = arena, streams
        self.known = {}  # about -> (the array or Row that it tells of, its kind)
        self.arrays = {}  # the same for a replay: -> (the array, whether it is lent)

    def array_of(self, about):
        """What `arrays` has of a message that came for the first time; None when it is no array in one place."""
        if ABOUT.unpack(about)[1] & ~FLAGS < STREAM:
            self.find(about, None, True)
        return self.arrays.get(about)

    def find(self, about, lane, viewing):
        """(value, kind) of a message that came by `lane`. viewing: whether all may be views, which are read-only."""
        place, kind, what = ABOUT.unpack(about)
        kind &= ~FLAGS
        if kind < LISTED:
            what = what.rstrip(b"\0")
            if kind == STREAM:
                return self._coming(place, what, lane), kind
            found = (self._row if kind in ROWS else self._array)(place, what), kind
            if len(self.known) > KNOWN:
                self.known.clear()
                self.arrays.clear()
            self.known[about] = found
            self.arrays[about] = (found[0].whole, kind == LENT_ROW) if kind in ROWS else (found[0], kind == LENT)
            return found
        size, behind = SIZES.unpack_from(what)
        header, payload = bytes(self._arena.view(place + size, behind)), self._arena.view(place, size)
        if kind == OTHER:
            return codec.decode(header, payload if viewing else bytearray(payload)), kind
        lying = zip(struct.unpack(f"<{size // 8}Q", payload), codec.shapes(header), strict=True)
        return [self._arena.array(at, shape, dtype, writable=False) for at, (dtype, shape) in lying], kind

    def _array(self, place, header):
        """The array at a place, read-only."""
        ((dtype, shape),) = codec.shapes(header)
        return self._arena.array(place, shape, dtype, writable=False)

    def _row(self, place, header):
        """The Row at a place, read-only."""
        dtype, lengths = rows.read(header)
        return rows.cut(self._arena.array(place, (sum(lengths),), dtype, writable=False), lengths)

    def _coming(self, place, header, lane):
        """What a lane brings in pieces."""
        if lane.inlet is None:
            lane.inlet = Inlet(self._arena, place, lane.peer, self._streams)
        ((dtype, (length,)),) = codec.shapes(header)
        lane.coming = Incoming(lane.inlet.pieces(dtype, length), length, dtype)
        return lane.coming
