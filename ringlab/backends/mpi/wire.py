"""The MPI wire: the frames of the pipe wire, carried by MPI's point-to-point messages, on one machine or on many.

A send never waits: MPI gets a copy, in parts that no count of 32 bits is too small for, and a small thread helps it on
its way while this rank computes. MPI itself is loaded by the job that makes the wire, never by the kernel.
"""

import threading
import time
from collections import Counter, deque

import numpy as np

from ...utils import source_locations
from ...wires import codec
from ...wires.exchange import BUFFERED
from ...wires.matching import COLLECTIVE
from ...wires.pipe import MARK, PREFIX, PipeWire, wait_for_the_kernel
from ...wires.record import Record

TAG, CLOCK_TAG = 7, 8  # of all our messages; for each pair of ranks MPI keeps those of one tag in order
TOGETHER = 2**16  # bytes up to which a frame is one message
PART = 2**24  # bytes of a part of a large one: MPI counts up to 2**31, and progress shows between parts
ASIDE = 2**32 - 1  # a call that never comes: such frames say in which collective the following ones are
SHORTEST_NAP, LONGEST_NAP = 10e-6, 1e-3
PINGS, FEW_PINGS = 30, 5  # of each rank, to find out by how much its clock differs: at the start, and later


class Patience:
    """Naps that grow. MPI wakes nobody up, and who asks it without a pause keeps the core from the one it waits for."""

    def __init__(self):
        self._nap = SHORTEST_NAP

    def pause(self):
        """Wait for a moment."""
        time.sleep(self._nap)
        self._nap = min(self._nap * 1.2, LONGEST_NAP)


class Post:
    """MPI's messages of this rank: one thread at a time talks to MPI, which then needs no locks of its own.

    comm: a communicator of mpi4py.  byte: its type for bytes.
    """

    def __init__(self, comm, byte):
        self.comm, self._byte = comm, byte
        self.lock = threading.Lock()
        self._leaving = deque()  # (request, its bytes)
        self._mover = None

    def send(self, data, dst):
        """Hand over bytes that nobody will change any more."""
        with self.lock:
            request = self.comm.Isend([data, self._byte], dst, TAG)
            if request.Test():
                return
            self._leaving.append((request, data))
            if self._mover is None:
                self._mover = threading.Thread(target=self._move, daemon=True, name="ringlab mover")
                self._mover.start()

    def _move(self):
        """Let MPI go on with what is leaving: it moves nothing by itself."""
        patience = Patience()
        while True:
            with self.lock:
                for _ in range(len(self._leaving)):
                    request, data = self._leaving.popleft()
                    if not request.Test():
                        self._leaving.append((request, data))
                if not self._leaving:
                    self._mover = None
                    return
            patience.pause()

    def flush(self, seconds=None):
        """Return when MPI has taken all, or after so long."""
        mover = self._mover
        if mover is not None:
            mover.join(seconds)

    def next_from(self, src):
        """(message, its bytes) of the next one from `src`, which `take` must fetch."""
        patience = Patience()
        status = self._status()
        while True:
            with self.lock:
                message = self.comm.Improbe(src, TAG, status)
                if message is not None:
                    return message, status.Get_count(self._byte)
            patience.pause()

    def take(self, message, buffer):
        """Fetch a message into a buffer of its size."""
        with self.lock:
            request = message.Irecv([buffer, self._byte])
            done = request.Test()
        patience = Patience()
        while not done:
            patience.pause()
            with self.lock:
                done = request.Test()

    def _status(self):
        from mpi4py import MPI

        return MPI.Status()


class _Outbox:
    """What goes to one peer."""

    def __init__(self, post, peer):
        self._post, self._peer = post, peer

    def write(self, buffers):
        """Take all buffers of a frame, and copy them: the caller may change its array."""
        if codec.payload_size(buffers) <= TOGETHER:
            if data := b"".join(buffers):
                self._post.send(data, self._peer)
            return
        for buffer in buffers:
            view = memoryview(buffer)
            for start in range(0, len(view), PART):
                self._post.send(bytes(view[start : start + PART]), self._peer)

    def flush(self, seconds=None):
        """Return when MPI has all, at most after `seconds`."""
        self._post.flush(seconds)


class MpiWire(PipeWire):
    """One rank's part of an MPI job. record: of this process, where the others' collectives are noted."""

    def __init__(self, post: Post, record: Record, clocks=None):
        self._clocks = clocks
        super().__init__(post.comm.rank, {})
        self._post, self._record = post, record
        peers = [peer for peer in range(post.comm.size) if peer != self.rank]
        self._outboxes = {peer: _Outbox(post, peer) for peer in peers}  # type: ignore[misc]
        self._rest = {peer: memoryview(b"") for peer in peers}  # of the last message from there

    def begin(self, call, ranks=1):
        """Start call number `call`, on `ranks` ranks."""
        super().begin(call, ranks)
        if call and self._clocks is not None:
            self._clocks.look(ranks)
        self._told = Counter()  # peer -> tag of the collective that it knows us to be in

    def send(self, value, dst, tag=0):
        """Send plain data to rank `dst`; returns at once, with a copy taken."""
        if tag & COLLECTIVE and tag != self._told[dst] and dst != self.rank:
            self._tell(dst, tag & ~BUFFERED)
        super().send(value, dst, tag)

    def _tell(self, dst, tag):
        """Say which collective the tag stands for: no rank can look into another's record here."""
        self._told[dst] = tag
        left = self._record.blocks[self.rank].doing(tag)
        if left is not None:
            _, number, line, text = left
            text = line.to_bytes(8, "little") + source_locations.site_in(line) + b"\0" + text
            self._outboxes[dst].write([PREFIX.pack(MARK, ASIDE, number, tag, len(text), 0) + text])

    def _drop(self, src, call, number, tag, header):
        """Note what another rank says of its collective."""
        if call == ASIDE:
            site, _, text = header[8:].partition(b"\0")
            source_locations.learn(site)
            self._record.blocks[src].enter(tag, number, text, int.from_bytes(header[:8], "little"))

    def _read(self, src, size):
        """The next bytes from `src`, whatever messages they come in."""
        buffer = np.empty(size, np.uint8)
        view = buffer.data if size else memoryview(b"")
        while len(view):
            rest = self._rest[src]
            if not len(rest):
                message, count = self._post.next_from(src)
                if TOGETHER < count <= len(view):  # it goes where it belongs
                    self._post.take(message, view[:count])
                    view = view[count:]
                else:
                    data = bytearray(count)
                    self._post.take(message, data)
                    self._rest[src] = memoryview(data)
            else:
                part = rest[: len(view)]
                view[: len(part)] = part
                view, self._rest[src] = view[len(part) :], rest[len(part) :]
            self.on_progress()
        return buffer.data if size else b""

    def wait(self, sock):
        """Nothing can come any more."""
        wait_for_the_kernel()


class Clocks:
    """By how much this rank's clock differs from rank 0's: looked at when a job starts, and if so before each call.

    Ping-pong: rank 0's clock is read in the middle of a round trip, so half the shortest one bounds the error
    (Cristian, Probabilistic clock synchronization, 1989).  note(offset, error): told of each look, in nanoseconds;
    `offset` is what must be added here.
    """

    def __init__(self, post: Post, note):
        self._post, self._note, self._differ = post, note, True
        offset, error = self.look(post.comm.size, PINGS)
        differs = np.zeros(post.comm.size, np.uint8)
        post.comm.Allgather(np.array([abs(offset) > error], np.uint8), differs)
        self._differ = bool(differs.any())

    def look(self, ranks, pings=FEW_PINGS):
        """(offset, error), found together with the other ranks below `ranks`; at once where all have one clock."""
        if not self._differ:
            return 0, 0
        rank, offset, error = self._post.comm.rank, 0, 0
        with self._post.lock:
            for peer in range(1, ranks):
                if rank == 0:
                    self._answer(peer, pings)
                elif rank == peer:
                    offset, error = self._ask(pings)
        self._note(offset, error)
        return offset, error

    def _answer(self, peer, pings):
        """On rank 0: say what time it is here, as often as `peer` asks."""
        now = np.zeros(1, np.int64)
        for _ in range(pings):
            self._post.comm.Recv(now, peer, CLOCK_TAG)
            now[0] = time.perf_counter_ns()
            self._post.comm.Send(now, peer, CLOCK_TAG)

    def _ask(self, pings):
        best, there = None, np.zeros(1, np.int64)
        for _ in range(pings):
            before = time.perf_counter_ns()
            self._post.comm.Send(there, 0, CLOCK_TAG)
            self._post.comm.Recv(there, 0, CLOCK_TAG)
            after = time.perf_counter_ns()
            if best is None or after - before < best[1]:
                best = int(there[0]) - (before + after) // 2, after - before
        return best[0], best[1] // 2 + 1
