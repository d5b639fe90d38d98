"""The values of sums that a rank keeps outside its buffer, where the recording confirms them.

The dry run says which messages a rank adds and which it copies. This module repeats those steps on the recorded
messages, and compares the outcome with everything that the rank sends, stores and returns. Suppose that a rank holds
1.0 in float32 and receives 2048.0:

    it next sends 2049.0    the sum is confirmed
    it never shows the sum  the sum is masked
    it next sends 2048.0    the code does something else, such as a cast, so nothing in this run is confirmed
"""

import warnings
from collections.abc import Sequence
from typing import NamedTuple

import numpy as np

from ..algorithms.chunks import REDUCE
from ..trace._numbers import UNKNOWN, Array
from ._holdings import Holdings, Terms, is_sum, own_terms
from ._rank_log import Parts

REORDERED = 0.01  # of the largest element: how far another order of additions may move a sum

History = list[Parts]  # per event, the chunks that have new values after it


class Evidence(NamedTuple):
    """What was recorded of one rank. `parts`, `kept` and `stored` have an item for each event of the dry run."""

    holdings: Holdings
    start: list[Array]
    parts: list[Parts]  # the message
    kept: list[Parts]  # a sent message after `send` has returned, if a cast or a wrap may have changed it
    stored: list[Parts]  # the chunks that the code wrote into the buffer
    returned: list[Array]


class _Reading(NamedTuple):
    """One answer to the two questions that a single message leaves open."""

    sends_own_memory: bool  # so that a cast which rounds the message in place also rounds the sum
    widens: bool  # whether a message of a wider dtype widens the sum


class _Contradiction(Exception):
    """A rank shows other values than it would hold if it only added and copied."""


def confirmed(ranks: Sequence[Evidence], op: str) -> list[History] | None:
    """Return each rank's history, or None. If several readings fit the recording, a value must be the same in all."""
    rounded = any(any(rank.kept) for rank in ranks)
    dtypes = {part.dtype for rank in ranks for parts in rank.parts for part in parts.values()}
    recast = bool(dtypes - {ranks[0].start[0].dtype})
    found = []
    for sends_own_memory in {False, rounded}:
        for widens in sorted({False, recast}):
            reading = _Reading(sends_own_memory, widens)
            replays = [_Replay(evidence, rank, len(ranks), op, reading) for rank, evidence in enumerate(ranks)]
            try:
                with np.errstate(all="ignore"), warnings.catch_warnings(action="ignore"):
                    histories = [replay.history() for replay in replays]
            except (_Contradiction, TypeError):  # NumPy cannot add every pair of dtypes
                continue
            divided = {one for replay in replays for one in replay.divided}  # a final division affects every chunk
            if any(replay.comparisons for replay in replays) and len(divided) < 2:
                found.append(histories)
    if not found:
        return None
    return [_agreed(evidence.start, histories) for evidence, *histories in zip(ranks, *found)]


def is_result(result: Array, sums: Array, ranks: int) -> bool:
    """Whether `result` is `sums` or their mean, in its own dtype."""
    with np.errstate(all="ignore"), warnings.catch_warnings(action="ignore"):
        for values in (sums, sums.astype(result.dtype)):
            for candidate in (values, values / ranks, values * (1 / ranks)):
                if _equal(candidate.astype(result.dtype), result):
                    return True
    return False


def is_mean(result: Array, sums: Array, ranks: int) -> bool:
    """Whether `result` is the mean rather than `sums`, as far as both were recorded."""
    result, sums = result[: len(sums)], sums[: len(result)]
    return not is_result(result, sums, 1) and is_result(result, sums, ranks)


def _equal(one: Array, other: Array) -> bool:
    return one.shape == other.shape and bool(((one == other) | ((one != one) & (other != other))).all())


def _close(one: Array, other: Array) -> bool:
    """Whether the order of the additions can explain the difference."""
    one, other = one.astype(complex), other.astype(complex)
    return bool(np.allclose(one, other, rtol=0, atol=REORDERED * np.abs(other).max(), equal_nan=True))


def _agreed(start: list[Array], histories: Sequence[History]) -> History:
    if len(histories) == 1:
        return histories[0]
    held = [dict(enumerate(start)) for _ in histories]
    agreed = []
    for updates in zip(*histories):
        for mine, update in zip(held, updates):
            mine.update(update)
        changes = {}
        for chunk in {chunk for update in updates for chunk in update}:
            values = held[0][chunk]
            changes[chunk] = values if all(_equal(values, other[chunk]) for other in held) else UNKNOWN
        agreed.append(changes)
    return agreed


class _Chunk:
    def __init__(self, terms: Terms, values: Array) -> None:
        self.terms, self.values = terms, values
        self.hidden = False
        self.divided = False  # whether the rank has turned this sum into the mean
        self.ordered = True  # False for a sum of several messages, which the code may have added in another order
        self.arrived: list[tuple[Terms, Array]] = []
        self.unconfirmed: list[int] = []  # the events whose values nothing has confirmed yet


class _Replay:
    """Repeats the additions and copies of one rank."""

    def __init__(self, evidence: Evidence, rank: int, ranks: int, op: str, reading: _Reading) -> None:
        self._evidence, self._ranks, self._reduce, self._reading = evidence, ranks, REDUCE[op], reading
        self._chunks = [_Chunk((rank,), values) for values in evidence.start]
        self._history: History = [{} for _ in evidence.parts]
        self.comparisons = 0
        self.divided: set[bool] = set()  # of the returned chunks

    def history(self) -> History:
        evidence, holdings = self._evidence, self._evidence.holdings
        for place, message in enumerate(holdings.messages):
            for chunk, terms in message.carried():
                part = evidence.parts[place].get(chunk, UNKNOWN)
                if not message.sent:
                    self._chunks[chunk].arrived.append((terms, part))
                elif terms == self._chunks[chunk].terms:
                    self._sends(chunk, part, place)
            for chunk, changed in holdings.changes[place].items():
                self._changes(chunk, changed, place)
            for chunk in () if message.sent else message.chunks:
                self._may_be_replaced(chunk, place)
            for chunk, values in evidence.stored[place].items():
                if own_terms(holdings.writes[place][chunk], chunk) == self._chunks[chunk].terms:
                    self._compare(chunk, values, is_kept=True)
                    self._holds(chunk, values, place)
        for chunk, values in enumerate(evidence.returned):
            self._compare(chunk, values, is_kept=True)
            self._mask_unconfirmed(chunk)
            state = self._chunks[chunk]
            if values.size and not _equal(state.values, state.values / self._ranks):
                self.divided.add(state.divided)
        return self._history

    def _sends(self, chunk: int, part: Array, place: int) -> None:
        self._compare(chunk, part, is_kept=False)
        state, kept = self._chunks[chunk], self._evidence.kept[place].get(chunk)
        if self._reading.sends_own_memory and kept is not None and state.values.size:
            self._holds(chunk, self._like(kept, state.values)[: len(state.values)], place)
            if state.unconfirmed:
                state.unconfirmed.append(place)

    def _changes(self, chunk: int, terms: Terms | None, place: int) -> None:
        state = self._chunks[chunk]
        state.hidden = terms is None
        if terms is None:
            self._history[place][chunk] = UNKNOWN
            return
        arrived = [came for came, _ in state.arrived]
        parts = [self._like(part, self._evidence.start[chunk]) for _, part in state.arrived]
        values = UNKNOWN
        if is_sum(terms, state.terms, arrived):  # confirming a sum also confirms the sums that it was made from
            values = state.values
            for part in parts:
                length = min(len(values), len(part))
                values = self._reduce(values[:length], part[:length])
            state.ordered &= len(parts) == 1
        elif arrived[-1:] == [terms]:
            self._mask_unconfirmed(chunk)
            values, state.ordered = parts[-1], True
        elif place + 1 < len(self._history):  # after its last event, a rank may return anything
            raise _Contradiction
        if not values.size:
            self._mask_unconfirmed(chunk)
        state.terms, state.arrived, state.divided = terms, [], False
        self._holds(chunk, values, place)
        state.unconfirmed.append(place)

    def _may_be_replaced(self, chunk: int, place: int) -> None:
        """A message with the terms that the rank already has changes none of them, but may have other values."""
        state = self._chunks[chunk]
        if not state.hidden and [terms for terms, _ in state.arrived] == [state.terms]:
            if not _equal(state.arrived[0][1], state.values):
                self._changes(chunk, state.terms, place)

    def _compare(self, chunk: int, shown: Array, is_kept: bool) -> None:
        """Compare with what the rank sends or keeps. What it keeps may already be converted to the result."""
        state = self._chunks[chunk]
        length = min(len(shown), len(state.values))
        if not length:
            return
        shown, values = shown[:length], state.values[:length]
        if _equal(shown, values) or (is_kept and is_result(shown, values, self._ranks)):
            self.comparisons += 1
            state.divided |= not _equal(shown, values.astype(shown.dtype))
            if length == len(state.values):
                state.unconfirmed = []
        elif state.ordered or not _close(shown, values):
            raise _Contradiction
        else:
            self._mask_unconfirmed(chunk)
            state.values = UNKNOWN

    def _holds(self, chunk: int, values: Array, place: int) -> None:
        self._chunks[chunk].values = values
        if not self._chunks[chunk].hidden:
            self._history[place][chunk] = values

    def _mask_unconfirmed(self, chunk: int) -> None:
        for place in self._chunks[chunk].unconfirmed:
            self._history[place][chunk] = UNKNOWN
        self._chunks[chunk].unconfirmed = []

    def _like(self, part: Array, held: Array) -> Array:
        """A message in the dtype of `held`, if that loses nothing."""
        if self._reading.widens or part.dtype == held.dtype:
            return part
        converted = part.astype(held.dtype)
        return converted if _equal(converted, part) else part
