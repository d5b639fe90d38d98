"""`comm`: what a program started by `rl.launch` gets on each rank."""

import contextlib
import contextvars

import numpy as np

from ... import algorithms
from ...algorithms.chunks import Chunks, RowChunks, bounds, returned_buffer, viewed
from ...trace.source import calling_line
from ...verdicts import BadInput, WrongResult, given
from ...wires import Endpoint
from ...wires.choice import Choice
from ...wires.doings import Call
from ...wires.dtypes import dtype_of, is_short
from . import number_warnings, wrapping
from .collective import Plan
from .reduction import check_array, check_op, check_out, result_of
from .repeats import Repeat, Repeats

BARRIER = Call.of("barrier")


class Comm:
    """Rank `rank` of `size`: messages to any other rank, and collectives that all ranks call in the same order.

    `send(x, dst)` and `recv(src)` take plain data: None, numbers, text, bytes, arrays, and lists, tuples, dicts of
    these; `sendrecv(x, dst, src)` does both at once.  `empty(shape, dtype)` gives an array that the shared-memory
    wire can lend as it is.  `reduce_scatter(x)` and `all_gather(part)` are the halves of `allreduce(x)`: between them
    rank r holds part r + 1, and the last rank part 0, which is the order in which parts are put together.
    """

    def __init__(self, rank, size, endpoint: Endpoint):
        self.rank, self.size = rank, size
        self.send, self.recv = endpoint.send, endpoint.recv
        self._endpoint = endpoint
        self._calls = 0
        self._plans = {}
        self._wrapped = False  # whether something stands between this rank and its wire
        self._repeats = Repeats()
        self.choice: Choice | None = None  # what algorithm="auto" took last
        # What numpy found in the additions of this call: "overflow", "invalid value". It looks for them anyway, so
        # being told costs nothing per element.
        self._lost = lost = set()
        # numpy keeps this where no garbage collection looks: it must not lead back to the arrays that are kept here
        self._note = lambda kind, flag: lost.add(kind)
        self._told = contextvars.copy_context()
        self._told.run(np.seterrcall, self._note)
        self._told.run(np.seterr, over="call", invalid="call")
        self._silent = contextvars.copy_context()
        self._silent.run(np.seterr, all="ignore")

    def __repr__(self):
        return f"Comm(rank={self.rank}, size={self.size})"

    def wrap(self, wraps, starts=None):
        """Let faults to order and the like stand between this rank and its wire from now on.

        starts: the round of each of its events to come, where foretold; else rounds are counted by sends.
        """
        clock_of = getattr(self._endpoint, "clock", None)
        if clock_of is None:
            raise BadInput("a program of virtual ranks takes no faults", "use real ranks, or rl.run(..., wraps=[...])")
        self._wrapped = True
        self._repeats.forget()  # what is replayed would pass by the wraps
        for one in wraps:
            self.send, self.recv = one.wrap(self.rank, self.send, self.recv, clock_of(starts))

    def sendrecv(self, x, dst, src):
        """Send `x` to rank `dst` and return the next message from rank `src`; neither waits for the other."""
        return self._endpoint.sendrecv(x, dst, src)

    def empty(self, shape, dtype=float):
        """A new array, not initialised: on wire="shm" one that need not be copied before it is lent."""
        sizes = [shape] if given.as_whole(shape) is not None else given.several("shape", shape, "sizes", 0)
        shape, dtype = tuple(given.whole("shape", size, 0) for size in sizes), dtype_of(dtype)
        if dtype.hasobject:
            raise BadInput(f"dtype={dtype} cannot be sent", "use a number type, for example float64")
        return self._endpoint.empty(shape, dtype)

    @contextlib.contextmanager
    def lending(self, arrays, reads=False):
        """Within this, `send` may lend what it is given, where the wire can; in the end all loans were read.

        So nothing that is sent here may change before its receiver has read it, which is what the ring takes care of.
        arrays: what will mostly be sent.  reads: `recv` may give views, too, which are gone with the next message from
        the same rank.
        """
        endpoint = self._endpoint
        endpoint.line = calling_line()
        endpoint.lend(endpoint.can_lend, arrays, reads)
        try:
            yield
            endpoint.settle()
        finally:
            endpoint.lend(False)
            endpoint.line = 0

    def allreduce(self, x, op="sum", algorithm="ring", out=None, name=""):
        """The sum (mean, max, min) of all ranks' `x`: a new array of the same shape and dtype.

        out: the array that gets the result instead and is returned; `x` itself will do, unless its mean needs another
        dtype: that of integers is float64.  name: what is reduced, in words; ranks that reduce things of different
        names at the same time are found, even when shapes are equal.  algorithm: a name from `rl.ALGORITHMS` or any
        function `f(chunks, rank, send, recv)`; "auto" takes what should be quickest for the size, and `comm.choice`
        says what it took last, and why; on another wire it may take another, whose sums are rounded differently. Every
        message carries the call's number, operation, shape, dtype and algorithm, so a rank that calls something else is
        found before its data are added (MISMATCH). Sums that overflow or wrap around are told by a warning in the
        kernel.
        """
        key = (op, algorithm, x.shape, x.dtype) if type(x) is np.ndarray else None
        try:
            again = self._repeats.get(key)
        except TypeError:  # it cannot be a key; whether it is wrong is found below
            key = again = None
        if again is not None and x is out and again.as_given and x.flags.carray:  # there is nothing to prepare
            self._calls += 1  # also when it breaks off: then the next one must not take what is left over
            call = again.call.named(name) if name else again.call
            if self._told.run(again.play, x.ravel(), call, self._calls, calling_line() or again.line):
                self.choice = again.choice or self.choice
                if self._lost:
                    self._tell_lost(again.plan)
                return self._silent.run(np.divide, x, self.size, x) if op == "mean" else out
            self._calls -= 1
        plan, buffer, in_out = self._prepare(x, op, algorithm, out)
        self.choice = plan.choice or self.choice
        formed = self._reduce(plan, buffer, name, key)
        if in_out and formed is buffer:
            if op == "mean":
                self._silent.run(np.divide, buffer, self.size, buffer)
            return out
        result = self._result(formed, np.shape(x), plan, op)
        if out is None:
            return result
        np.copyto(out, result)
        return out

    def _prepare(self, x, op, algorithm, out):
        """(plan, flat array with the numbers of `x`, whether it is the memory of `out` itself) for an all-reduce."""
        array = x if type(x) is np.ndarray else check_array(x, self.rank)
        if op.__class__ is not str:
            check_op(op)
        # the plan holds the function, so that no other one can get its id while this key is there
        key = (array.shape, array.dtype, op, algorithm if isinstance(algorithm, str) else id(algorithm))
        plan = self._plans.get(key)
        if plan is None:
            if len(self._plans) > 100:
                self._plans.clear()
            plan = self._plans[key] = Plan.of(self.size, self._endpoint, check_array(x, self.rank), op, algorithm)
        if out is not None:
            check_out(out, array.shape, plan.final, self.rank)
        in_out = out is not None and out.dtype == plan.dtype and out.flags.c_contiguous
        buffer = out.view(np.ndarray).reshape(-1) if in_out else np.empty(array.size, plan.dtype)
        if out is not array or not in_out:
            np.copyto(buffer.reshape(array.shape), array, casting="unsafe")
        return plan, buffer, in_out

    def _reduce(self, plan, buffer, name, key=None):
        """The flat result of a collective on a flat `buffer`, as it was formed. key: by which it may come again."""
        balance = wrapping.weigh(buffer) if plan.wraps else 0
        call = plan.call.named(name) if name else plan.call
        number = self._calls = self._calls + 1
        if plan.segment:
            for start in range(0, len(buffer), plan.segment):
                part = buffer[start : start + plan.segment]
                if not self._replayed((plan.op, part.shape, part.dtype), plan, part, call, number):
                    self._run(plan, part, call, number)
        elif not self._replayed(key, plan, buffer, call, number):
            buffer = self._run(plan, buffer, call, number)
        if plan.wraps:
            buffer = buffer.astype(plan.dtype, copy=False)  # a learner's may be of wider integers
            mine = (self.rank + 1) % self.size  # the share of the result that this rank looks at
            first = bounds(len(buffer), self.size)[mine]
            balance -= wrapping.weigh(Chunks(buffer, self.size)[mine], first)
            number_warnings.tell_balance(plan.dtype, plan.ours, self._calls, balance)
        if self._lost:
            self._tell_lost(plan)
        return buffer

    def _replayed(self, key, plan, buffer, call, number):
        """Do what was prepared for all-reduces of that key; whether that could be. The first one is only noted."""
        if key is None or not plan.repeats or self._wrapped:
            return False
        again = self._repeats.get(key)
        if again is None:
            self._repeats.add(key, Repeat(plan), buffer.nbytes)
            return False
        again.prepare(self._endpoint, buffer)
        return self._told.run(again.play, buffer, call, number, calling_line() or again.line)

    def _run(self, plan, buffer, call, number):
        """Let the algorithm itself work on a flat `buffer`; its flat result."""
        endpoint, adder, recv = self._endpoint, plan.adder, self.recv
        kind = RowChunks if plan.reads and endpoint.can_lend and not self._wrapped else Chunks
        chunks = kind(buffer if adder is np.ndarray else buffer.view(adder), self.size)
        endpoint.enter(number, call)
        if plan.ours:
            endpoint.line = calling_line() or plan.function.__code__.co_firstlineno  # the latter in programs of ours
        endpoint.lend(plan.lends, chunks, plan.reads)
        try:
            if adder is not np.ndarray:
                returned = plan.function(chunks, self.rank, self.send, lambda src: viewed(recv(src), adder))
            elif plan.ours:  # the same as below, prepared: it saves a microsecond
                returned = self._told.run(plan.function, chunks, self.rank, self.send, recv)
            else:
                with np.errstate(over="call", invalid="call", call=self._note):
                    returned = plan.function(chunks, self.rank, self.send, recv)
            endpoint.settle()
        finally:
            if plan.reads:
                endpoint.lend(True)  # so that the wire lets go of the caller's array
            endpoint.leave()
        return buffer if returned is chunks else self._returned(returned, chunks)

    def _returned(self, returned, chunks):
        """The flat array of what a learner's algorithm returned; WrongResult when it is no result."""
        buffer = returned_buffer(returned, chunks)
        if isinstance(buffer, dict):
            what = f"{buffer['returned']}, not its chunks"
        elif buffer.size != chunks.buffer.size:
            what = f"{buffer.size} elements of {chunks.buffer.size}"
        elif buffer.dtype.kind not in "iu" and chunks.buffer.dtype.kind in "iu":
            what = f"{buffer.dtype} for {chunks.buffer.dtype}, which would be cut off"
        else:
            return buffer
        raise WrongResult(f"the algorithm of rank {self.rank} returned {what}", "end it with `return chunks`")

    def _tell_lost(self, plan):
        """Tell of what numpy found; an overflow is an error where the program wants it to be one."""
        lost = set(self._lost)
        self._lost.clear()
        if "overflow" in lost and np.geterr()["over"] == "raise":
            raise FloatingPointError("overflow encountered in the sum")
        number_warnings.tell_lost(lost, plan.dtype, plan.ours)

    def own(self, array):
        """The part of the vector `array` that is this rank's after `reduce_scatter` (number rank + 1): a view.

        An array of more dimensions counts as the vector of its elements, when they lie in order.
        """
        if np.ndim(array) == 0:
            raise BadInput("own() gives a part of a vector, and a single number has no parts", "give a vector")
        array = np.asarray(array)
        if array.ndim != 1:
            if not array.flags.c_contiguous:
                raise BadInput(
                    "own() gives a part of a vector", "give a vector, or an array whose elements lie in order"
                )
            array = array.reshape(-1)
        return Chunks(array, self.size)[(self.rank + 1) % self.size]

    def reduce_scatter(self, x, name=""):
        """This rank's part of the sum of all ranks' vectors `x`, in length `own(x)`: the first half of a ring.

        The additions are those of `allreduce(x)` by the ring, in the same order.
        """
        array = check_array(x, self.rank)
        plan = Plan.of(self.size, self._endpoint, array, "sum", algorithms.reduce_scatter, "reduce_scatter")
        buffer = np.array(array.reshape(-1), dtype=plan.dtype, copy=True)
        return self._result(self.own(self._reduce(plan, buffer, name)), None, plan, "sum")

    def all_gather(self, part, name=""):
        """The vector whose parts the ranks bring, in the order of `own`, and not in that of the ranks.

        It is the other half of a ring, and `reduce_scatter` leaves rank r with part r + 1: so rank P - 1 brings the
        first part, rank 0 the second, and so on. On 3 ranks `comm.all_gather(comm.rank)` is [2, 0, 1]; np.roll(it, -1)
        is in the order of the ranks, when each brings one number. Parts may differ in length.
        """
        part = check_array(part, self.rank).reshape(-1)
        parts = [part] * self.size
        self._enter(Call.of(f"all_gather of {part.dtype}"), name)
        self._endpoint.lend(False)  # what comes is kept until the end: within `lending`, too, it must not be views
        try:
            algorithms.all_gather(parts, self.rank, self.send, self.recv)
        finally:
            self._endpoint.leave()
        return np.concatenate(parts)

    def barrier(self):
        """Return when every rank has come here: ceil(log2 P) rounds of empty messages."""
        self._enter(BARRIER)
        distance = 1
        try:
            while distance < self.size:
                self.sendrecv(np.empty(0), (self.rank + distance) % self.size, (self.rank - distance) % self.size)
                distance *= 2
        finally:
            self._endpoint.leave()

    def _result(self, buffer, shape, plan, op):
        """A result in `shape` (None: as it is) and in the caller's dtype, which may be too narrow for it."""
        result = result_of(buffer.view(np.ndarray), buffer.shape if shape is None else shape, plan.final, op, self.size)
        if is_short(plan.final):
            number_warnings.tell_unfit(result, buffer)
        return result

    def _enter(self, call, name=""):
        self._calls += 1
        self._endpoint.enter(self._calls, call.named(name) if name else call)
