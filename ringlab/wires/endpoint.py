"""One rank's `send` and `recv` on a real wire: counted, recorded, and cast to the wire's dtype."""

import functools
import threading
import time
from _thread import _count as thread_count  # threading.active_count takes longer than a small message
from threading import get_ident
from time import perf_counter_ns
from typing import Any

import numpy as np

from ..algorithms.chunks import viewed
from ..trace.source import calling_line
from . import Wire, codec
from ._keywords import REQUIRED, bind
from .call_log import CallLog
from .exchange import BUFFERED, Exchange
from .incoming import Incoming
from .matching import NO_TAG, TURN, Mailbox, is_notice
from .mismatches import TagMismatch, explain_message
from .record import (
    BACKGROUND,
    BLOCKED,
    CHECKS,
    DONE,
    EVENTS,
    HELD,
    INSIDE,
    LENDING,
    LINE,
    MOVED,
    NTH,
    PEER,
    PHASE,
    RECEIVING,
    RECV,
    RUNNING,
    SEND,
    SENDING,
    THREADED,
    WANTED,
    Block,
    log_entries,
)
from .transfer import BORROW, COPY, LEND, REPLAY, Transfer
from .virtual.ports import rank_in

TEMPORARY_THREADS = "ringlab writer", "ringlab mover"  # they may be left over from the previous call


class RealEndpoint:
    """The pair over `wire` for one call; every use leaves an event in `block`.

    casting: a Casting, when arrays travel in another dtype.  adder: array class of what `recv` gives, so that `+`
    means the call's operation.  blocking: whether sends wait while the pipe is full.
    network: a Network whose delays are emulated.  eager: sends above this many bytes wait for their receiver.
    costs: those of the wire, by which "auto" chooses when there is no network.  integers: as for `viewed`.

    Any thread may send and receive at any time. `lock` guards sending, the mailbox and the record, and is never held
    during a wait. Receives from one rank take turns, and whoever has the turn puts other threads' messages into the
    mailbox. `decide` says whether a call may do without copies.
    """

    virtual = False

    def __init__(
        self,
        wire: Wire,
        block: Block,
        ranks,
        casting=None,
        adder=np.ndarray,
        blocking=False,
        network=None,
        eager=None,
        costs=None,
        integers=True,
    ):
        self._wire, self._block = wire, block
        self._exchange = None
        self.costs = network or costs
        if network is not None or eager is not None:
            self._exchange = Exchange(wire, network, eager, self._progress)
        self._messages: Any = self._exchange or wire
        if blocking:
            wire.may_grow = False  # type: ignore[attr-defined]
        self._casting, self._adder, self._blocking = casting, adder, blocking
        self._ranks, self._integers = ranks, integers
        self._line = 0
        self._thread = 0  # the one in the collective
        self._threads = thread_count() - sum(one.name in TEMPORARY_THREADS for one in threading.enumerate())
        self.lock, self._turns = threading.Lock(), [threading.RLock() for _ in range(ranks)]
        self._receivers: set[int] = set()  # the threads that are in a receive
        self._owner = 0  # the thread whose loans or views are not settled yet
        self._unsafe = ""  # why a peer may have read an array after the program got it back
        self.side_collectives = False  # whether a thread other than the main one has called `iallreduce`
        self._sends_wait = blocking or self._exchange is not None
        # What these messages can do at best. Delays, casts and blocking sends all keep a message, or keep the rank
        # from writing what it has lent.
        plain = casting is None and not self._sends_wait
        self._possible = LEND | BORROW | REPLAY * hasattr(wire, "replay") if plain else COPY
        self.tag = 0  # fingerprint of the collective that is running, carried by each of its messages
        self.held = Mailbox()  # (message, tag of the collective during which it came)
        self.can_lend = wire.can_lend and self._exchange is None  # an exchange keeps messages, and loans do not keep
        wire.on_progress, wire.on_wait = self._progress, self._awaits

    @property
    def line(self):
        """The source line to be noted, when it is the same for a while; else 0."""
        return self._line

    @line.setter
    def line(self, line):
        self._line = self._block.state[LINE] = line

    def _line_now(self):
        line = self._block.state[LINE] = calling_line()
        return line

    def send(self, x=REQUIRED, dst=REQUIRED, tag=None, buffered=False, wait=True, **keywords):
        """Send an array, or a list of arrays as one message, to rank `dst`, and return its bytes.

        buffered: the receiver need not acknowledge it.  wait: False if the caller will wait for that itself.
        """
        if keywords or dst is REQUIRED or x is REQUIRED:
            x, dst = bind("send", keywords, x=x, dst=dst)
        if dst.__class__ is not int or not 0 <= dst < self._ranks:
            dst = rank_in(self._ranks, dst, self._wire.rank, "sends to")
        block = self._block
        if self._casting is not None:
            x = self._casting.out(x)
        if tag is None:
            tag, line, traced = self.tag, self._line or self._line_now(), True
        else:  # another thread may be in a collective, at a line of its own
            line, traced = calling_line() if self.tag else self._line or self._line_now(), not is_notice(tag)
        start, nbytes = perf_counter_ns(), x.nbytes if x.__class__ is np.ndarray else codec.numbers_in(x)
        with self.lock:
            if self._receivers and self._owner == get_ident() and not self.decide(LEND | BORROW):
                self._wire.use(COPY)  # a thread that already sleeps in a receive would not keep a loan moving
            block.begun[dst] += 1
            try:
                self._messages.send(x, dst, tag | BUFFERED if buffered and self._exchange else tag)
            except Exception:
                block.begun[dst] -= 1  # or its receiver would wait for it
                raise
            if traced and not self._sends_wait:
                block.add_event(SEND, dst, line, nbytes, start, perf_counter_ns(), tag)
                return nbytes
        if wait and not buffered:
            if self._blocking:
                self._wire.block(dst, lambda still: self._blocked(still, dst))
                block.state[PHASE] = RUNNING
            self._await_receiver(dst, nbytes)
        with self.lock:
            if traced:
                block.add_event(SEND, dst, line, nbytes, start, perf_counter_ns(), tag)
            else:
                self._progress()
        return nbytes

    def sendrecv(self, x, dst, src, tag=None):
        """Send to `dst` and receive from `src` at the same time: neither waits for the other."""
        nbytes = self.send(x, dst, tag, wait=False)
        got = self.recv(src, tag)
        if dst != self._wire.rank:
            self._await_receiver(dst, nbytes)
        return got

    def _await_receiver(self, dst, nbytes):
        if self._exchange is not None and self._exchange.waits(nbytes):
            nth = self._block.begun[dst]
            self._wait(SENDING, dst, nth)
            if dst != self._wire.rank or not self._await_sibling(self._block.taken, nth):
                self._exchange.await_receipt(dst)
            self._block.state[PHASE] = RUNNING

    def recv(self, src=REQUIRED, tag=None, **keywords):
        """The next matching message from rank `src`."""
        if keywords or src is REQUIRED:
            (src,) = bind("recv", keywords, src=src)
        if src.__class__ is not int or not 0 <= src < self._ranks:
            src = rank_in(self._ranks, src, self._wire.rank, "receives from")
        wanted, me = self.tag if tag is None else tag, get_ident()
        state, turn = self._block.state, self._turns[src]
        self._receivers.add(me)
        try:
            while True:
                mine = turn.acquire(False) or self._await_turn(src)
                try:
                    # A replay that has not seen this thread holds the lock, so that must be waited for.
                    if (self.held or self.lock.locked()) and (found := self._take_held(src, wanted, mine)):
                        x = found[0]
                        break
                    if mine:
                        state[WANTED] = wanted
                        x, came = self._next(src)
                        state[WANTED], state[HELD] = 0, NO_TAG
                        if came == wanted:
                            break
                        self._hold(src, came, x)
                finally:
                    if mine:
                        turn.release()
        finally:
            self._receivers.discard(me)
        if self._casting is not None:
            x = self._casting.back(x)
        return x if self._adder is np.ndarray else viewed(x, self._adder, self._integers)

    def _take_held(self, src, wanted, mine):
        """The mailbox's oldest entry with that wire tag, or None. mine: whether this thread has the turn."""
        with self.lock:
            if self.held.has(src, wanted):
                return self.held.take(src, wanted)
            if (other := self.held.conflict(src, wanted)) is not None:
                raise self._mismatch(wanted, src, other)
            if mine:
                self._block.state[HELD] = self.held.oldest(src)
        return None

    def _await_turn(self, src):
        """Wait a moment for the thread that receives from `src`; whether the turn has come."""
        self._wire.stand_by(src)
        return self._turns[src].acquire(timeout=TURN)

    def _hold(self, src, tag, x):
        if x.__class__ is Incoming:
            x = x.whole()
        elif self.can_lend and self._owner == get_ident():  # it may be a view of the sender's memory
            x = codec.copied(x)
        with self.lock:
            self.held.hold(src, tag, (x, self.tag))

    def _next(self, src):
        """(message, wire tag) of the next one from there, as it came. The caller has the turn."""
        block = self._block
        block.taken[src] += 1
        line, start = self._line or self._line_now(), perf_counter_ns()
        if self._exchange is not None:  # it may keep what has come
            self._awaits(src)
        if src == self._wire.rank:
            self._awaits(src)
            self._await_sibling(block.begun, block.taken[src])
        x, tag = message = self._messages.recv(src)
        block.state[PHASE] = RUNNING
        nbytes = x.nbytes if x.__class__ is np.ndarray else codec.numbers_in(x)
        with self.lock:
            if tag != self.tag and is_notice(tag):
                self._progress()
            else:
                block.add_event(RECV, src, line, nbytes, start, perf_counter_ns(), tag)
            if x.__class__ is Incoming:
                x.on_complete = functools.partial(_end_event, block, block.count)
        return message

    def _await_sibling(self, counts, least):
        """For a message of this rank to itself: whether its entry in `counts` reaches `least` while threads remain."""
        me = self._wire.rank
        while True:
            threaded = self._is_threaded()
            with self.lock:  # a send that has begun holds it
                if counts[me] >= least or not threaded:
                    return counts[me] >= least
            self._wire.stand_by(me)
            time.sleep(TURN)

    def probe(self, src, tag):
        """Whether a matching message was sent; None if `src` finished without one. Needs a shared record."""
        theirs, me = self._block.others[src], get_ident()
        finished = theirs.state[PHASE] == DONE
        if not self._turns[src].acquire(timeout=TURN):  # the thread that has it fills the mailbox
            return self.held.has(src, tag)
        try:
            with self.lock:
                self._receivers.add(me)
            while not self.held.has(src, tag) and theirs.begun[self._wire.rank] > self._block.taken[src]:
                x, came = self._next(src)
                self._hold(src, came, x)
        finally:
            self._receivers.discard(me)
            self._turns[src].release()
        return self.held.has(src, tag) or (None if finished else False)

    def _mismatch(self, inside, src, tag):
        mine, theirs = (CallLog(log_entries(block.copy_log())) for block in (self._block, self._block.others[src]))
        return TagMismatch(src, explain_message(self._wire.rank, mine, inside, src, theirs, tag))

    def check_received(self):
        """Raise TagMismatch if a held message was never received, and RuntimeError if a loan may have changed."""
        if self._unsafe:
            raise RuntimeError(self._unsafe)
        for src in self.held:
            if (tag := self.held.oldest(src)) != NO_TAG:
                raise self._mismatch(self.held.take(src, tag)[1], src, tag)

    def log(self, entry):
        """Add an entry to the rank's call log."""
        with self.lock:
            self._block.log(entry)

    def now(self):
        """The rank's time in nanoseconds."""
        return perf_counter_ns()

    def sleep(self, seconds):
        """Let this much time pass on the rank."""
        time.sleep(seconds)

    def background(self, running):
        """Record whether the program runs beside an asynchronous collective, and so may still send."""
        self._block.state[THREADED] = self._is_threaded()  # one may have just started
        self._block.state[BACKGROUND] = running

    def _is_threaded(self):
        """Whether one thread's wait says nothing about the rank, because another may still send."""
        return self.side_collectives or (thread_count() > self._threads and _has_threads())

    def inside(self):
        """Whether the calling thread is in a collective."""
        return bool(self.tag) and self._thread == get_ident()

    def enter(self, number, call, line=0):
        """The messages from here on are of this rank's `number`-th collective; call: a `doings.Call`."""
        with self.lock:
            if self.tag and self._thread != get_ident():  # one inside another is what `doings` tell of
                raise RuntimeError(
                    f"two collectives at once on rank {self._wire.rank}: call them from one thread, one after the other"
                )
            self._thread = get_ident()
            tag = self.tag = call.tag(number)
            self._block.enter(tag, number, call.text, line)

    def leave(self):
        """The collective is over, and nothing is lent any more."""
        if self._owner:
            self.use(COPY)
        self.tag = self._line = self._block.state[INSIDE] = 0

    def decide(self, allowed: Transfer) -> Transfer:
        """The part of `allowed` that is safe for a call that this thread starts now. The caller holds the lock.

        A thread that appears later cannot make the answer unsafe. The wires give it copies, `send` asks again, and a
        replay holds the lock, asking again whenever it had to release it.
        """
        if self._receivers or (self._owner and self._owner != get_ident()):
            return COPY
        if self._owner or self.held or thread_count() > self._threads:
            if self._block.state[INSIDE] and not self.inside():  # it may be a replay, which has no `_owner`
                return COPY
            allowed &= ~REPLAY
        return allowed & self._possible

    def use(self, allowed: Transfer, arrays=()):
        """Let this thread's next messages move as `allowed`, as far as that is safe; `arrays` are as for a Wire."""
        me = get_ident()
        if allowed or self._owner == me:
            with self.lock:
                transfer = allowed and self.decide(allowed & ~REPLAY)
                if transfer or self._owner == me:
                    self._owner = me
                    self._wire.use(transfer, arrays if transfer else ())

    def replay(self, function, like, add, allowed: Transfer):
        """What repeats `function` on flat arrays `like` this one, if the wire can prepare that; else None."""
        if not allowed & self._possible & REPLAY:
            return None
        wire: Any = self._wire
        return wire.replay(self, self._block, function, self._ranks, like, add, bool(allowed & LEND))

    def resume(self, tag, line):
        """A replay goes on here, with something out of the ordinary, in the collective `tag` at that source line."""
        self.tag, self.line, self._thread = tag, line, get_ident()

    def settle(self):
        """Return when all that was lent has been read, so that it may change again. From then on, copy."""
        if self._owner == get_ident():
            self.await_readers()
            with self.lock:
                self._wire.use(COPY)
                self._owner = 0

    def recall(self, error):
        """`error` skips `settle`: protect what was lent from later changes, or else make `check_received` fail."""
        if self._owner in (0, get_ident()) and (readers := self._wire.recall()):
            self._unsafe = (
                f"{type(error).__name__} interrupted a call while rank {readers[0]} had yet to read an array from "
                "comm.empty, and was caught, so that rank may have read later values"
            )

    def await_readers(self):
        """Return when the peers have read all that this rank has lent them."""
        if self._wire.settle(self._lending):
            self._block.state[PHASE] = RUNNING

    def _lending(self, peer, number):
        self._wait(LENDING, peer, number)

    def empty(self, shape, dtype):
        """A new array, not initialised, which the wire can lend when it can lend at all."""
        return self._wire.empty(shape, dtype)

    def clock(self, starts):
        """The `Clock` of this rank: `starts[i]` is the round of its event i, or None when nobody foretold them."""
        self._possible = COPY  # a wrap may keep a message, or pause the rank while it has lent one
        return RealClock(self._block, self._wire, starts)

    def _awaits(self, src):
        """The wire has nothing from `src` yet; None: what was missing is there."""
        if src is None:
            self._block.state[PHASE] = RUNNING
        elif self._block.state[PHASE] == RUNNING:  # else it waits for something else, of which this is a part
            self._wait(RECEIVING, src, self._block.taken[src])

    def _wait(self, phase, peer, nth):
        state = self._block.state
        state[PEER], state[NTH], state[THREADED] = peer, nth, self._is_threaded()
        state[MOVED] += 1
        state[PHASE] = phase

    def _blocked(self, still, dst):
        if still:
            self._block.state[CHECKS] += 1
        else:
            self._wait(BLOCKED, dst, self._block.begun[dst])

    def _progress(self):
        self._block.state[MOVED] += 1


def _has_threads():
    """Whether the program has threads of its own: those of ours leave it to one of them to send and to receive."""
    others = (thread for thread in threading.enumerate() if thread is not threading.main_thread())
    return any(not thread.name.startswith("ringlab") for thread in others)


def _end_event(block, count):
    block.extend_event(count, perf_counter_ns())


class RealClock:
    """For faults: in which round a rank is, and whether what it sent is on its way."""

    def __init__(self, block: Block, wire: Wire, starts):
        self._block, self._starts, self._wire = block, starts, wire

    def flush(self):
        """Wait until what was sent is on its way; not for ever, since who should read it may be struck as well."""
        self._wire.flush(seconds=1.0)

    def pause(self, seconds):
        """Let this much time pass on the rank."""
        time.sleep(seconds)

    def tamper(self, change):
        """Let `change(list of buffers)` have its way with the next frame that this rank sends."""
        self._wire.tamper = change

    def round(self):
        """The round of the rank's next event; counted per send when nobody foretold the run."""
        if self._starts:
            return self._starts[min(self._block.state[EVENTS], len(self._starts) - 1)]
        return sum(self._block.begun)
