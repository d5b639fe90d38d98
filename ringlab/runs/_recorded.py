"""From the value logs of the ranks to the `Numbers` of a trace.

A value is shown if it was read from where the code keeps it, or if the recording confirms it:

1. If the code works in its buffer, the values are the recorded samples of the buffer.
2. Otherwise they are those that `_confirmed` can confirm, which needs a dry run.
3. Everything else is masked. The inputs, the messages and what a rank returns are always known.
"""

import functools
import itertools
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

import numpy as np

from ..algorithms.chunks import bounds
from ..trace._numbers import UNKNOWN, Array, Numbers, RankNumbers, Sample, Step, same_bits
from ..trace.provenance import Provenance
from ..trace.source import is_builtin
from ..wires._value_log import MANY, Sampling, read
from ._confirmed import Evidence, History, confirmed, is_mean, is_result
from ._holdings import Holdings, Terms
from ._rank_log import Parts, RankLog, Split
from .outcome import Programs, RawEvent, ValueLog
from .spec import RunSpec


@dataclass(frozen=True)
class Logs:
    """The logs of the recorded ranks, and the elements at `positions` of each one's arrays before and after the run."""

    logs: Sequence[ValueLog]
    plan: Sampling
    size: int
    op: str
    builtin: bool
    tapped: bool  # whether a cast or a wrap stood between the algorithm and the wire
    compressed: bool  # whether the dry run used the algorithm's uncompressed stand-in
    positions: Array
    inputs: list[Array]
    buffers: list[Array]
    returned: list[Array]
    outputs: list[Array]

    @classmethod
    def of(
        cls, spec: RunSpec, logs: Sequence[ValueLog], returned: Sequence[Array] = (), outputs: Sequence[Array] = ()
    ) -> "Logs | None":
        """Keep what the trace will need, without holding on to large arrays."""
        plan, size, builtin = spec.sampling, spec.buffers[0].size, is_builtin(spec.function)
        if plan is None or not logs:
            return None
        positions = plan.positions
        if not (plan.whole or builtin) and size % spec.ranks and spec.ranks <= MANY:
            # Code that cuts the buffer itself moves the edge of a chunk by fewer elements than there are ranks.
            nearby = np.add.outer(positions, np.arange(-spec.ranks, spec.ranks))
            positions = np.unique(nearby.clip(0, size - 1))

        def sampled(arrays: Sequence[Array]) -> list[Array]:
            found = [UNKNOWN] * plan.ranks
            for rank, array in enumerate(arrays[: plan.ranks]):
                if array.size == size and array.dtype.kind in "iufcV":
                    found[rank] = array.flat[positions]
                    if not array.dtype.isnative:
                        found[rank] = found[rank].astype(array.dtype.newbyteorder("="))
            return found

        tapped = bool(spec.wraps or spec.dtypes.cast)
        compressed = hasattr(spec.function, "marked")
        arrays = map(sampled, (spec.inputs, spec.buffers, returned, outputs))
        return cls(logs[: plan.ranks], plan, size, spec.op, builtin, tapped, compressed, positions, *arrays)


class Recorded:
    """Decodes the logs on first use. `probe` is None unless it knows the chunks of every message."""

    def __init__(
        self,
        logs: Logs,
        probe: Provenance | None,
        holdings: list[Holdings],
        programs: Programs,
        nchunks: int,
    ) -> None:
        self.logs, self.probe, self.holdings, self.sampled = logs, probe, holdings, not logs.plan.whole
        self.ranks, self.nchunks = len(programs), nchunks
        self.programs = [programs[rank] for rank in range(logs.plan.ranks)]

    @functools.cached_property
    def numbers(self) -> Numbers:
        return self._decoder.numbers()

    def returned(self, rank: int) -> list[Array]:
        """The recorded elements of each chunk that a rank returned."""
        return self._decoder.chunks(self.logs.returned[rank])

    @functools.cached_property
    def _decoder(self) -> "_Decoder":
        return _Decoder(self)

    @functools.cached_property
    def rank_logs(self) -> list[RankLog]:
        entries = [log() if callable(log) else read(bytes(log)) for log in self.logs.logs]
        return [RankLog(rank, entries, self.programs[rank], self.probe) for rank in range(len(entries))]

    def omits_elements(self) -> bool:
        """Whether the chunks as sent are too short for the buffer, as when code drops the remainder of a division.

        The dry run has a size of its own, so it then describes a different run.
        """
        if self.probe is None or self.logs.builtin or self.logs.compressed:
            return False
        nbytes = {
            message.chunks[0]: event.nbytes
            for holdings, program in zip(self.holdings, self.programs)
            for message, event in zip(holdings.messages, map(RawEvent._make, program))
            if len(message.chunks) == 1
        }
        if sum(nbytes.values()) == self.logs.size * self.logs.buffers[0].itemsize:  # no need to decode the logs
            return False
        longest = dict(sorted(pair for log in self.rank_logs for pair in log.lengths()))
        return len(longest) == self.nchunks and sum(longest.values()) < self.logs.size


class _Decoder:
    def __init__(self, run: Recorded) -> None:
        self.run, self.logs, self.ranks = run, run.logs, run.rank_logs
        self.split, self.parts = self._split()
        self.in_snapshot = self.split.slices(self.logs.plan.positions)
        self.in_sample = self.split.slices(self.logs.positions)

    def numbers(self) -> Numbers:
        unwritten = self._unwritten()
        in_place = self._in_place(unwritten)
        stores_late = any(any(holdings.late()) for holdings in self.run.holdings)
        has_bytes = any(array.from_bytes for log in self.ranks for p in range(log.events) for array in log.message(p))
        histories = None
        if self.run.probe is not None and (has_bytes or stores_late or not in_place):
            histories = confirmed([self._evidence(log, unwritten) for log in self.ranks], self.logs.op)
        reads_bytes = histories is not None  # they are numbers in the buffer's dtype if the sums add up that way
        if in_place and not (stores_late and histories):
            histories = [self._read_from_buffer(log) for log in self.ranks]
        if histories is None:
            masked = dict.fromkeys(range(self.run.nchunks), UNKNOWN)
            histories = [[masked] + [{}] * log.events for log in self.ranks]
        self._fill_in_results(histories)
        ranks = [self._rank_numbers(log, history, reads_bytes) for log, history in zip(self.ranks, histories)]
        return Numbers(self.split.edges, ranks, self.run.sampled)

    def _split(self) -> tuple[Split, list[list[Parts]]]:
        """Return the split that fits the most messages, and the chunks in each rank's messages."""
        size, count = self.logs.size, self.run.nchunks
        edges = bounds(size, self.run.ranks, count // self.run.ranks)
        usual = [end - begin for begin, end in itertools.pairwise(edges)]
        if self.logs.compressed and any(len(log.message(0)) > 1 for log in self.ranks if log.events):
            # Indices and values may happen to be as long as chunks.
            return Split(usual, size, self.logs.plan.head), [[{} for _ in log.calls] for log in self.ranks]
        tried: list[tuple[int, int, Split, list[list[Parts | None]]]] = []
        for lengths in self._candidates(usual):
            split = Split(lengths, size, self.logs.plan.head)
            parts = [log.parts(split) for log in self.ranks]
            misfits = sum(one is None for mine in parts for one in mine)
            tried.append((misfits, len(tried), split, parts))
            if not misfits:
                break
        _, _, split, parts = min(tried)
        return split, [[one or {} for one in mine] for mine in parts]

    def _candidates(self, usual: list[int]) -> Iterator[list[int]]:
        """Yield the lengths that the chunks may have: those of `chunks`, or those of code that pads or cuts anew."""
        yield usual
        sent = dict(pair for log in self.ranks for pair in log.lengths())
        for lengths in ([sent.get(chunk, 0) for chunk in range(len(usual))], [usual[0]] * len(usual)):
            if 0 <= sum(lengths) - self.logs.size < len(usual):
                yield lengths

    def chunks(self, sample: Array) -> list[Array]:
        return [sample[where] for where in self.in_sample]

    def _unwritten(self) -> set[int]:
        """The chunks whose sums the dry run found in the buffer, but which no real rank keeps there.

        That is so under a homework adapter, and for code that copies its buffer only to pad or convert it.
        """
        if self.logs.builtin or self.run.probe is None:
            return set()
        start = [self.chunks(buffer) for buffer in self.logs.buffers]
        if [where.stop - where.start for where in self.in_snapshot] != list(map(len, start[0])):
            return set(range(self.run.nchunks))  # the samples of the buffer miss the edges of these chunks
        expected: set[int] = set()
        found: set[int] = set()
        for log, holdings in zip(self.ranks, self.run.holdings):
            last = len(log.calls) - (log.rank in self.run.probe.finished)  # any code may store its result at the end
            for place in range(min(last, log.events)):
                before, after = log.snapshot(place - 1), log.snapshot(place)
                for chunk in holdings.writes[place].keys() - found:
                    expected.add(chunk)
                    where = self.in_snapshot[chunk]
                    if after.size and not same_bits(before[where], after[where]):
                        found.add(chunk)
        if not expected:  # nothing shows that the code uses the buffer for more than its result
            return set(range(self.run.nchunks))
        return {chunk for chunk in expected - found if any(mine[chunk].any() for mine in start)}  # zeros never change

    def _in_place(self, unwritten: set[int]) -> bool:
        if self.run.probe is not None:
            if unwritten or not all(holdings.in_place for holdings in self.run.holdings):
                return False
            return self.logs.builtin or not any(map(self._may_copy_elsewhere, self.ranks))
        return all(map(self._returns_buffer, self.ranks)) and (self.logs.builtin or self._buffers_follow_receives())

    def _may_copy_elsewhere(self, log: RankLog) -> bool:
        """Whether a message with a chunk's own terms, but other values, leaves the buffer alone and yet may be kept.

        The dry run cannot see where such a message goes, because a copy of it changes no terms.
        """
        holdings, returned = self.run.holdings[log.rank], self.chunks(self.logs.returned[log.rank])
        held: dict[int, Terms | None] = dict.fromkeys(range(self.run.nchunks), (log.rank,))
        for place, message in enumerate(holdings.messages[: log.events]):
            for chunk, terms in message.carried():
                if message.sent or terms != held[chunk] or chunk in holdings.changes[place]:
                    continue
                before, after = (log.snapshot(at)[self.in_snapshot[chunk]] for at in (place - 1, place))
                came = self.parts[log.rank][place].get(chunk, UNKNOWN)
                if same_bits(before, after) and not (same_bits(after, came) or same_bits(after, returned[chunk])):
                    return True
            held |= holdings.changes[place]
        return False

    def _returns_buffer(self, log: RankLog) -> bool:
        last, returned = log.snapshot(log.events - 1), self.logs.returned[log.rank]
        if not (last.size and returned.size):
            return True
        same_elements = np.searchsorted(self.logs.positions, self.logs.plan.positions)
        return is_result(returned[same_elements], last, self.run.ranks)

    def _buffers_follow_receives(self) -> bool:
        """Without a dry run: whether after each receive a rank changes its buffer, or next sends from it."""
        receives = changes = 0
        for log in self.ranks:
            finished = bool(self.logs.returned[log.rank].size)
            for place in range(log.events - finished):
                if log.is_send(place) or {array.size for array in log.message(place)} == {0}:
                    continue
                receives += 1
                after = log.snapshot(place)
                if not same_bits(log.snapshot(place - 1), after):
                    changes += 1
                elif after.size and not self._sends_from_buffer(log, place + 1):
                    return False
        return bool(changes or not receives)

    def _sends_from_buffer(self, log: RankLog, place: int) -> bool:
        if place == log.events or not log.is_send(place):
            return False
        return any(array.in_buffer or not array.size for array in log.message(place))

    def _read_from_buffer(self, log: RankLog) -> History:
        history: History = []
        previous = None
        sampled = [chunk for chunk, at in enumerate(self.in_sample) if at.stop > at.start]  # few, with many ranks
        for place in range(log.events):
            snapshot = log.snapshot(place)
            history.append(
                {} if snapshot is previous else {chunk: snapshot[self.in_snapshot[chunk]] for chunk in sampled}
            )
            previous = snapshot
        if self.run.probe is not None:
            for update, late in zip(history, self.run.holdings[log.rank].late()):
                update |= dict.fromkeys(late, UNKNOWN)
        return history

    def _evidence(self, log: RankLog, unwritten: set[int]) -> Evidence:
        holdings = self.run.holdings[log.rank]
        kept: list[Parts] = []
        stored: list[Parts] = []
        for place, written in enumerate(holdings.writes):
            kept.append(log.kept(place, self.split) if log.is_send(place) else {})
            snapshot = log.snapshot(place)
            readable = written.keys() - unwritten if snapshot.size else ()
            stored.append({chunk: snapshot[self.in_snapshot[chunk]] for chunk in readable})
        start, returned = (self.chunks(arrays[log.rank]) for arrays in (self.logs.buffers, self.logs.returned))
        return Evidence(holdings, start, self.parts[log.rank], kept, stored, returned)

    def _rank_numbers(self, log: RankLog, history: History, reads_bytes: bool) -> RankNumbers:
        logs, rank = self.logs, log.rank
        start = self.chunks(logs.buffers[rank])
        held, steps = list(start), []
        for place, update in enumerate(history[: log.events]):
            changes = {}
            for chunk, values in update.items():
                if (values.size or held[chunk].size) and not same_bits(values, held[chunk]):
                    changes[chunk] = held[chunk] = values
            steps.append(Step(*self._message(log, place, reads_bytes), changes))
        return RankNumbers(self.chunks(logs.inputs[rank]), start, self.chunks(logs.outputs[rank]), steps)

    def _fill_in_results(self, histories: list[History]) -> None:
        """Let what the ranks return stand in for their last values where those are masked.

        It may be computed from the chunks. If the known chunks show a final division, the others stay masked.
        """
        masked: list[tuple[History, int, Parts]] = []
        for log, history in zip(self.ranks, histories):
            if not (log.events and self.logs.returned[log.rank].size):
                continue
            last = dict(enumerate(self.chunks(self.logs.buffers[log.rank])))
            for update in history[: log.events]:
                last |= update
            results = {}
            for chunk, returned in enumerate(self.run.returned(log.rank)):
                if not last[chunk].size:
                    results[chunk] = returned
                elif is_mean(returned, last[chunk], self.run.ranks):
                    return
            masked.append((history, log.events - 1, results))
        for history, place, results in masked:
            history[place] = dict(sorted((history[place] | results).items()))

    def _message(self, log: RankLog, place: int, reads_bytes: bool) -> tuple[list[Sample], Parts]:
        """Return the `data` and the `parts` of an event, without bytes whose dtype is not confirmed."""
        arrays, parts = log.message(place), self.parts[log.rank][place]
        if any(array.from_bytes for array in arrays):
            reads_bytes &= bool(parts) and all(chunks for chunks, _, _ in log.layout(place))
            if all(array.from_bytes for array in arrays) and not reads_bytes:
                parts = {}
        if self.logs.tapped:
            arrays = log.on_wire(place)
        return [Sample(array.head, array.size) for array in arrays if reads_bytes or not array.from_bytes], parts
