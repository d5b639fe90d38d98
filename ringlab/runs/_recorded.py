"""From the value logs of the ranks to the `Numbers` of a trace. Values are only selected here, never computed."""

import functools
import itertools
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

import numpy as np

from ..algorithms.chunks import bounds
from ..trace._numbers import UNKNOWN, Array, Numbers, RankNumbers, Sample, Step, same_bits
from ..trace.provenance import Provenance
from ..wires._value_log import BUFFER, KEPT, RECEIVED, SENT, WIRE_IN, WIRE_OUT, Entries, Sampling, read
from ..wires.record import SEND
from ._holdings import Holdings, Sighting, own_terms
from .spec import RunSpec


@dataclass(frozen=True)
class Logs:
    """The logs of the recorded ranks, and the sampled elements of each one's arrays before and after the run."""

    logs: Sequence[Any]  # bytes, or a function that returns their entries
    plan: Sampling
    size: int
    tapped: bool  # whether a cast or a wrap stood between the algorithm and the wire
    inputs: list[Array]
    buffers: list[Array]
    returned: list[Array]
    outputs: list[Array]

    @classmethod
    def of(
        cls, spec: RunSpec, logs: Sequence[Any], returned: Sequence[Array] = (), outputs: Sequence[Array] = ()
    ) -> "Logs | None":
        """Keep what the trace will need, without holding on to large arrays."""
        plan, size = spec.sampling, spec.buffers[0].size
        if plan is None or not logs:
            return None

        def sampled(arrays: Sequence[Array]) -> list[Array]:
            found = [UNKNOWN] * plan.ranks
            for rank, array in enumerate(arrays[: plan.ranks]):
                if array.size == size and array.dtype.kind in "iufcV":
                    found[rank] = array.flat[plan.positions]
                    if not array.dtype.isnative:
                        found[rank] = found[rank].astype(array.dtype.newbyteorder("="))
            return found

        arrays = map(sampled, (spec.inputs, spec.buffers, returned, outputs))
        return cls(logs[: plan.ranks], plan, size, bool(spec.wraps or spec.dtypes.cast), *arrays)


class Recorded:
    """Decodes the logs on first use. `probe` is None unless it knows the chunks of every message."""

    def __init__(self, logs: Logs, probe: Provenance | None, programs: Sequence[Any], nchunks: int) -> None:
        self.logs, self.probe, self.sampled = logs, probe, not logs.plan.whole
        self.edges = bounds(logs.size, len(programs), nchunks // len(programs))
        self.programs = [programs[rank] for rank in range(logs.plan.ranks)]

    @functools.cached_property
    def numbers(self) -> Numbers:
        entries = [log() if callable(log) else read(bytes(log)) for log in self.logs.logs]
        ranks = [_Rank(self, rank, entries) for rank in range(len(entries))]
        split = _Split(self.edges, self.logs.plan)
        if self.probe is not None and not all(rank.fits(split) for rank in ranks):
            split = self._other_split(ranks)
        return Numbers(split.edges, [rank.numbers(split) for rank in ranks], self.sampled)

    def _other_split(self, ranks: list["_Rank"]) -> "_Split":
        """For code that pads or cuts the buffer itself: the split under which ranks first send their own inputs."""
        size, count = self.logs.size, len(self.edges) - 1
        longest = -(-size // count)
        padded = [min(size, chunk * longest) for chunk in range(count + 1)]
        lengths = dict(pair for rank in ranks for pair in rank.lengths())
        as_sent = [0, *itertools.accumulate(lengths.get(chunk, 0) for chunk in range(count))]
        for edges in (as_sent, self.edges, padded):
            split = _Split(edges, self.logs.plan, padded=True)
            if edges[-1] == size and (self.logs.plan.whole or edges == self.edges):
                matches = [match for rank in ranks for match in rank.sends_its_input(split)]
                if matches and all(matches):
                    return split
        return _Split(self.edges, self.logs.plan, in_messages=False)


class _Split:
    """Cuts buffers and messages into chunks. `padded`: a message may be longer than its chunk."""

    def __init__(self, edges: list[int], plan: Sampling, padded: bool = False, in_messages: bool = True) -> None:
        self.edges, self._padded, self._in_messages = edges, padded, in_messages
        cuts = np.searchsorted(plan.positions, edges).tolist()
        self.slices = list(itertools.starmap(slice, itertools.pairwise(cuts)))

    def buffer(self, sampled: Array) -> list[Array]:
        return [sampled[where] for where in self.slices]

    def message(self, samples: list[Sample], layout: list[Any]) -> dict[int, Array] | None:
        """Return the chunks in a message, or None if its arrays do not have their sizes."""
        parts = {}
        for (head, size), (held, before, after) in zip(samples, layout):
            at = before
            for chunk, _ in held:
                length = self.edges[chunk + 1] - self.edges[chunk]
                parts[chunk] = head[at : at + length]
                at += length
            spare = size - at - after
            if held and spare and not (self._padded and spare > 0 and len(held) == 1):
                return None
        return parts if self._in_messages else None


class _Rank:
    """Reads the log of one rank."""

    def __init__(self, run: Recorded, rank: int, entries: list[Entries]) -> None:
        self._logs, self._probe, self._rank, self._entries = run.logs, run.probe, rank, entries
        self._events = len(run.programs[rank])
        calls = [event[:2] for event in run.programs[rank]]
        if run.probe is not None:  # a rank that died in a send has logged that message
            calls = list(zip(run.probe.kinds[rank], run.probe.peers[rank]))
        counts: Counter[tuple[int, int]] = Counter()
        self._calls: list[tuple[bool, int, int]] = []
        for kind, peer in calls:
            self._calls.append((kind == SEND, peer, counts[kind, peer]))
            counts[kind, peer] += 1

    def fits(self, split: _Split) -> bool:
        return all(split.message(self._message(place), self._layout(place)) is not None for place in self._sends())

    def lengths(self) -> Iterator[tuple[int, int]]:
        """Yield (chunk, elements) for each array that was sent with one chunk in it."""
        for place in self._sends():
            for sample, (held, before, after) in zip(self._message(place), self._layout(place)):
                if len(held) == 1:
                    yield held[0][0], max(0, sample.size - before - after)

    def sends_its_input(self, split: _Split) -> Iterator[bool]:
        """For each sent chunk that should hold only this rank's input, yield whether it does."""
        start = split.buffer(self._logs.buffers[self._rank])
        for place in self._sends():
            parts = self._parts(place, split)
            for held, _, _ in self._layout(place):
                for chunk, terms in held:
                    if tuple(terms) == (self._rank,):
                        yield np.array_equal(parts.get(chunk, UNKNOWN), start[chunk], equal_nan=True)

    def numbers(self, split: _Split) -> RankNumbers:
        logs, rank = self._logs, self._rank
        start = split.buffer(logs.buffers[rank])
        held, steps = list(start), []
        updates = self._watched(split) if self._probe is None else self._followed(self._probe, split)
        for place, update in enumerate(updates):
            if place + 1 == self._events and logs.returned[rank].size:
                update = dict(enumerate(split.buffer(logs.returned[rank])))
            changes = {}
            for chunk, values in update.items():
                if (values.size or held[chunk].size) and not same_bits(values, held[chunk]):
                    changes[chunk] = held[chunk] = values
            steps.append(Step(self._on_wire(place), self._parts(place, split), changes))
        return RankNumbers(split.buffer(logs.inputs[rank]), start, split.buffer(logs.outputs[rank]), steps)

    def _watched(self, split: _Split) -> Iterator[dict[int, Array]]:
        """Yield the chunks after each event. Without a dry run, they are known only if the code works in place."""
        returned, last = self._logs.returned[self._rank], self._snapshot(self._events - 1)
        elsewhere = returned.size and last.size and not same_bits(returned, last)
        previous = None
        for place in range(self._events):
            snapshot = UNKNOWN if elsewhere else self._snapshot(place)
            yield {} if snapshot is previous else dict(enumerate(split.buffer(snapshot)))
            previous = snapshot

    def _followed(self, probe: Provenance, split: _Split) -> Iterator[dict[int, Array]]:
        """Yield the chunks after each event, read from the buffer if that has their terms and else where they show."""
        holdings = Holdings(probe, self._rank)
        terms: list[Any] = [(self._rank,)] * probe.chunks
        stored = list(terms)
        for chunk, contents in probe.changes[self._rank][0]:
            stored[chunk] = own_terms(contents, chunk)
        for place in range(self._events):
            update = {}
            for chunk, contents in probe.changes[self._rank][place + 1]:
                stored[chunk] = own_terms(contents, chunk)
            if self._calls[place][0]:
                kept = split.message(self._entry(KEPT, place), self._layout(place)) or {}
                chunks, sent = holdings.messages[place]
                update = {c: kept[c] for c, whose in zip(chunks, sent or ()) if c in kept and whose == terms[c]}
                if not holdings.in_place:  # a cast may have rounded the working copy, but not the buffer
                    for chunk in update:
                        stored[chunk] = "stale"
            for chunk in holdings.unseen.get(place, ()):
                terms[chunk], update[chunk] = None, UNKNOWN
            for chunk, seen in holdings.changes[place].items():
                terms[chunk], update[chunk] = seen.terms, self._sighted(chunk, place, seen, holdings, split)
            snapshot = self._snapshot(place)
            for chunk, where in enumerate(split.slices):
                if stored[chunk] == terms[chunk]:
                    update[chunk] = snapshot[where]
            yield update

    def _sighted(self, chunk: int, place: int, seen: Sighting, holdings: Holdings, split: _Split) -> Array:
        """The values of a chunk that changes at `place`."""
        if seen.where == "sent":
            return self._parts(seen.place, split).get(chunk, UNKNOWN)
        chunks, came = holdings.messages[place]
        if (chunk, seen.terms) in zip(chunks, came or ()):  # a copy, which may be scaled before it shows again
            return self._parts(place, split).get(chunk, UNKNOWN)
        if seen.where == "buffer":
            return self._snapshot(seen.place)[split.slices[chunk]]
        return self._logs.returned[self._rank][split.slices[chunk]]

    def _sends(self) -> list[int]:
        return [place for place in range(self._events) if self._calls[place][0]]

    def _layout(self, place: int) -> list[Any]:
        if self._probe is None:
            return []
        return [(held or (), before, after) for held, before, after in self._probe.layout(self._rank, place)]

    def _entry(self, kind: int, place: int) -> list[Sample]:
        _, peer, number = self._calls[place]
        return self._entries[self._rank].get((kind, peer, number), [])

    def _snapshot(self, place: int) -> Array:
        found = self._entries[self._rank].get((BUFFER, 0, place + 1))
        return found[0].head if found else UNKNOWN

    def _message(self, place: int) -> list[Sample]:
        sends, peer, number = self._calls[place]
        if sends:
            return self._entry(SENT, place)
        if self._entries[self._rank].get((RECEIVED, peer, number)) == [] and peer < len(self._entries):
            return self._entries[peer].get((SENT, self._rank, number), [])  # it was streamed in
        return self._entry(RECEIVED, place)

    def _on_wire(self, place: int) -> list[Sample]:
        if not self._logs.tapped:
            return self._message(place)
        return self._entry(WIRE_OUT if self._calls[place][0] else WIRE_IN, place)

    def _parts(self, place: int, split: _Split) -> dict[int, Array]:
        return split.message(self._message(place), self._layout(place)) or {}
