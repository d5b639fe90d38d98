"""Framed plain data over a socket: the kernel's line to each rank.

The kernel's end never blocks: `queue` takes a message, `pump` moves what can be moved, `receive` gives complete
messages. A rank's end blocks, because between calls a rank has nothing else to do.
"""

import contextlib
import errno
import socket
import struct
import sys
import time
from collections import deque

import numpy as np

from ..wires import codec
from ..wires.pipe import ready
from ..wires.socket_errors import SocketErrors
from ._deadline import Deadline

HAND_OVER_SECONDS = 60
FRAME = struct.Struct("<IQ")  # length of the header, length of the payload


def frame(value):
    """A message as a list of buffers."""
    header, buffers = codec.encode(value)
    return [FRAME.pack(len(header), codec.payload_size(buffers)) + header, *buffers]


class Channel:
    """The kernel's end of a rank's line. `moved` counts bytes, so that progress can be seen."""

    def __init__(self, sock):
        self.sock = sock
        self.moved = 0
        self.open = True
        self._out = deque()
        self._sending, self._receiving = SocketErrors(), SocketErrors()
        self._messages = deque()
        self._parser = self._parse()
        self._want = next(self._parser)  # the view that the next bytes go into
        sock.setblocking(False)

    def queue(self, value):
        """Send a message as far as it goes now; the rest goes with `pump`."""
        self._out.extend(memoryview(part) for part in frame(value) if len(part))
        self.write()

    def hand_over(self, order, ends, pid):
        """Send an order with open sockets and files, for `take_over` in process `pid`. A dead rank is no error."""
        if sys.platform == "win32":
            with contextlib.suppress(OSError):
                self.queue({**order, "ends": [end.share(pid) for end in ends]})
            return
        self.queue({**order, "ends": len(ends)})
        if not ends:
            return
        deadline = Deadline(HAND_OVER_SECONDS, lambda: [pid])
        while self.open and (self.writing or not ready((), [self.sock], 0)):
            if deadline.expired():
                raise OSError(errno.ETIMEDOUT, f"process {pid} did not take its links within {HAND_OVER_SECONDS} s")
            pump([self], 0.02)
        for attempts_left in reversed(range(500)):
            try:
                with contextlib.suppress(ConnectionError):
                    socket.send_fds(self.sock, [b"L"], [end.fileno() for end in ends])
                return
            except OSError as error:  # Linux limits a user's descriptors in transit: let other ranks take theirs
                if error.errno != errno.ETOOMANYREFS or not attempts_left:
                    raise
                time.sleep(0.02)

    @property
    def writing(self):
        """Whether something is still to be written."""
        return bool(self._out)

    def write(self):
        """Write what the socket takes."""
        while self._out:
            part = self._out[0]
            try:
                count = self.sock.send(part)
            except OSError as error:
                if self._sending.is_closed(error):
                    self.open = False
                    self._out.clear()
                return
            self.moved += count
            self._sending.short_since = 0
            if count == len(part):
                self._out.popleft()
            else:
                self._out[0] = part[count:]

    def read(self):
        """Read what is there; `receive` then has the complete messages."""
        while self.open:
            try:
                count = self.sock.recv_into(self._want)
                self._receiving.short_since = 0
            except OSError as error:
                if not self._receiving.is_closed(error):
                    return
                count = 0
            if count == 0:
                self.open = False
                return
            self.moved += count
            self._want = self._want[count:] if count < len(self._want) else next(self._parser)

    def receive(self):
        """The next complete message, or None."""
        return self._messages.popleft() if self._messages else None

    def put_back(self, message):
        """Let `receive` give this message next."""
        self._messages.appendleft(message)

    def _parse(self):
        while True:
            head = bytearray(FRAME.size)
            yield memoryview(head)
            header_size, size = FRAME.unpack(head)
            header = bytearray(header_size)
            yield memoryview(header)
            payload = np.empty(size, np.uint8)
            if size:
                yield payload.data
            self._messages.append(codec.decode(bytes(header), payload.data if size else b""))


def pump(channels, seconds):
    """Move bytes on these channels, waiting at most `seconds` until one of them is ready."""
    channels = [one for one in channels if one.open]
    found = ready([one.sock for one in channels], [one.sock for one in channels if one.writing], seconds)
    for one in channels:
        if one.sock.fileno() in found:
            one.read()
            one.write()


def take_over(sock, order):
    """On a rank: the descriptors that `Channel.hand_over` has sent with `order`."""
    if sys.platform == "win32":
        return [socket.fromshare(end).detach() for end in order["ends"]]
    descriptors = socket.recv_fds(sock, 1, order["ends"])[1] if order["ends"] else []
    if len(descriptors) < order["ends"]:
        raise OSError("too many open files")
    return descriptors


def send_message(sock, value):
    """Write a message on a blocking socket."""
    for part in frame(value):
        view = memoryview(part)
        while len(view):
            view = view[_retrying(sock.send, view) :]


def _retrying(move, view):
    """The bytes that a blocking `send` or `recv_into` has moved, after any temporary errors."""
    errors = SocketErrors()
    while True:
        try:
            return move(view)
        except OSError as error:
            if errors.is_closed(error) or isinstance(error, BlockingIOError):
                raise


def receive_message(sock):
    """Wait for a message on a blocking socket; EOFError when the other end is gone."""
    header_size, size = FRAME.unpack(_exactly(sock, FRAME.size))
    header = bytes(_exactly(sock, header_size))
    return codec.decode(header, _exactly(sock, size) if size else b"")


def _exactly(sock, size):
    data = np.empty(size, np.uint8)
    view = data.data
    while len(view):
        count = _retrying(sock.recv_into, view)
        if count == 0:
            raise EOFError
        view = view[count:]
    return data.data
