"""Files through which the kernel and the ranks of an MPI job speak, wherever those ranks are.

A slate is a small file that one process writes over and over, and others read; a letter is a file that is written once,
and announced on a slate. All of it is plain data (`wires/codec.py`). Slates exist before the job starts, and are opened
anew for each look: so a network file system shows what is new in them.
"""

import contextlib
import os
import struct
import zlib

from ...ranks.channel import FRAME, frame
from ...wires import codec
from ...wires.record import (
    BALANCES,
    CALL,
    DOING,
    DOINGS,
    EVENT,
    EVENTS,
    FIRST_CALLS,
    LOGGED,
    MAX_EVENTS,
    MAX_PRINT,
    MAX_REMARKS,
    MAX_SITES,
    MOVED,
    PRINTED,
    REMARKED,
    SITES,
    VALUES,
    WORDS,
)

HEAD = struct.Struct("<IQ")  # checksum, size


class Slate:
    """Plain data in a file. `write` replaces it; `read` gives None while there is none, or half of it."""

    def __init__(self, path):
        self.path = path
        self._last = b""

    def write(self, value):
        """Replace what is there."""
        data = b"".join(frame(value))
        self._last = data
        write_at(self.path, 0, [HEAD.pack(zlib.crc32(data), len(data)) + data])

    def read(self):
        """What is there."""
        with open(self.path, "rb", buffering=0) as file:
            data = file.read(1 << 20)
        if len(data) < HEAD.size:
            return None
        checksum, size = HEAD.unpack_from(data)
        data = data[HEAD.size : HEAD.size + size]
        if len(data) < size or zlib.crc32(data) != checksum:
            return None
        return value_of(data)


def write_at(path, offset, parts):
    """Write parts one after the other into a file that may be there already."""
    fd = os.open(path, os.O_WRONLY | os.O_CREAT, 0o600)
    try:
        for part in parts:
            view = memoryview(part)
            while len(view):
                count = os.pwrite(fd, view, offset)
                view, offset = view[count:], offset + count
    finally:
        os.close(fd)


def post(path, value):
    """Write a letter."""
    write_at(path, 0, frame(value))


def fetch(path):
    """(the value of a letter, its bytes); the file is gone then."""
    with open(path, "rb", buffering=0) as file:
        data = bytearray(os.fstat(file.fileno()).st_size)
        view = memoryview(data)
        while len(view):
            count = file.readinto(view)
            if not count:
                raise OSError(f"{path} was cut short")
            view = view[count:]
    os.unlink(path)
    return value_of(data), len(data)


def value_of(data):
    """The value whose `channel.frame` these bytes are."""
    header_size, _ = FRAME.unpack_from(data)
    begin = FRAME.size + header_size
    return codec.decode(bytes(data[FRAME.size : begin]), memoryview(data)[begin:])


def forget(paths):
    """Remove files, when they are still there."""
    for path in paths:
        with contextlib.suppress(OSError):
            os.unlink(path)


def words_size(ranks):
    """Bytes at the beginning of a rank's block in the record: its state and its counters."""
    return 8 * (WORDS + BALANCES + 2 * ranks)


def events_at(ranks):
    """The range of a block that holds its events."""
    return range(words_size(ranks), words_size(ranks) + MAX_EVENTS * EVENT.itemsize)


def log_at(ranks):
    """The range of a block that holds its call log."""
    first = events_at(ranks).stop + MAX_PRINT
    return range(first, first + DOINGS * DOING.size)


def news(before, now, ranks):
    """[(begin, end)] of the parts of a block that may differ, from its first bytes at two times; before: or None."""
    old = memoryview(before).cast("q") if before else [0] * WORDS
    new = memoryview(now).cast("q")
    if old[CALL] != new[CALL]:
        old = [0] * WORDS
    events, prints = events_at(ranks).start, events_at(ranks).stop
    doings, remarks = log_at(ranks).start, log_at(ranks).stop
    parts = []
    first, last = (min(words[EVENTS], MAX_EVENTS) for words in (old, new))
    if last > first:
        parts.append((events + first * EVENT.itemsize, events + last * EVENT.itemsize))
    if new[PRINTED] and (new[PRINTED] != old[PRINTED] or new[MOVED] != old[MOVED]):  # old ones may make room for new
        parts.append((prints, prints + new[PRINTED]))
    if new[LOGGED] > old[LOGGED]:
        first, last = min(old[LOGGED], FIRST_CALLS), min(new[LOGGED], DOINGS)
        parts.append((doings + first * DOING.size, doings + last * DOING.size))
    if new[REMARKED] != old[REMARKED]:
        parts.append((remarks, remarks + MAX_REMARKS))
    if new[SITES] > old[SITES]:
        parts.append((remarks + MAX_REMARKS + old[SITES], remarks + MAX_REMARKS + new[SITES]))
    if new[VALUES] > old[VALUES]:
        values = remarks + MAX_REMARKS + MAX_SITES
        parts.append((values + old[VALUES], values + new[VALUES]))
    return parts
