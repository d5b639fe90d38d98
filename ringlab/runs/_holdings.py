"""Whose gradients a rank holds after each of its events, as far as the dry run shows it.

The dry run sees the buffer `chunks`, the messages and the returned value. If the code works in the buffer, its terms
are read from there. Otherwise a receive counts only if the rank later sends, stores or returns its outcome. Here is
chunk 2 on rank 0 of a ring that works on a copy:

    receives (2, 3)         holds (0, 2, 3), as the send shows
    sends (0, 2, 3)         which is its own (0,) plus the message
    receives (0, 1, 2, 3)   holds (0, 1, 2, 3), as the return shows
    returns (0, 1, 2, 3)    which is a copy of the message

A message whose outcome never shows may have gone into any chunk. From then on the terms of all chunks are None, until
the rank returns.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ..trace.provenance import Contents, Provenance
from ..wires.record import SEND

Terms = tuple[int, ...]
Changes = list[dict[int, Terms | None]]  # per event, the chunks whose terms change
Writes = list[dict[int, Contents]]  # per event, what the code then puts into the buffer


class Message(NamedTuple):
    """The chunks in a message, and the terms of each. `terms` is None if the dry run could not read it."""

    sent: bool
    chunks: tuple[int, ...]
    terms: tuple[Terms, ...] | None

    def carried(self) -> list[tuple[int, Terms]]:
        return list(zip(self.chunks, self.terms or ()))


class Holdings(NamedTuple):
    """The history of one rank. Its lists have an item for each event of the dry run."""

    messages: list[Message]
    changes: Changes
    writes: Writes
    in_place: bool  # whether the buffer is where it keeps its sums

    def late(self) -> Iterator[set[int]]:
        """Yield, for each event, the chunks whose new terms have not reached the buffer yet."""
        return _late(self.changes, self.writes)


class _Unexplained(Exception):
    """The rank shows terms that are neither a copy nor a sum of what it had."""


def holdings_of(probe: Provenance) -> list[Holdings]:
    """Return the history of each rank."""
    messages = [_messages(probe, rank) for rank in range(probe.ranks)]
    if any(_misread(mine, rank) for rank, mine in enumerate(messages)):
        messages = [[Message(one.sent, (), None) for one in mine] for mine in messages]
    ranks = [_Rank(probe, rank, mine) for rank, mine in enumerate(messages)]
    try:
        return [rank.in_buffer() or rank.elsewhere() for rank in ranks]
    except _Unexplained:  # all ranks run the same code
        return [rank.in_buffer() or rank.unknown() for rank in ranks]


def own_terms(held: Contents, chunk: int) -> Terms:
    """The terms of `chunk` in `held`, or () if it holds something else."""
    return tuple(dict(held or ()).get(chunk, ()))


def is_sum(terms: Terms, held: Terms, arrived: Sequence[Terms]) -> bool:
    """Whether `terms` are those of `held` plus all of one or more messages."""
    return bool(arrived) and terms == tuple(sorted(sum(arrived, held)))


def _messages(probe: Provenance, rank: int) -> list[Message]:
    messages = []
    for place, kind in enumerate(probe.kinds[rank]):
        arrays = [held for held, _, _ in probe.layout(rank, place)]
        if None in arrays:
            messages.append(Message(kind == SEND, (), None))
            continue
        pairs = [pair for held in arrays for pair in held or ()]
        chunks = tuple([chunk for chunk, _ in pairs])
        messages.append(Message(kind == SEND, chunks, tuple([tuple(terms) for _, terms in pairs])))
    return messages


def _misread(messages: list[Message], rank: int) -> bool:
    """Whether a rank seems to send terms that never reached it, as when its slices cut across the chunks."""
    reached: dict[int, set[int]] = defaultdict(lambda: {rank})
    for message in messages:
        if message.terms is None and not message.sent:
            return False
        for chunk, terms in message.carried():
            if not message.sent:
                reached[chunk].update(terms)
            elif not reached[chunk].issuperset(terms):
                return True
    return False


def _late(changes: Changes, writes: Writes) -> Iterator[set[int]]:
    waiting: set[int] = set()
    for changed, written in zip(changes, writes):
        waiting = (waiting | changed.keys()) - written.keys()
        yield waiting


def _is_pure(held: Contents, chunk: int) -> bool:
    return held is not None and len(held) == 1 and held[0][0] == chunk


class _Rank:
    """What the dry run saw of one rank."""

    def __init__(self, probe: Provenance, rank: int, messages: list[Message]) -> None:
        self.rank, self.chunks, self.messages = rank, range(probe.chunks), messages
        self.final = probe.final[rank]
        self.writes = [dict(written) for written in probe.changes[rank][1:]]
        if self.writes:
            self.writes[0] = dict(probe.changes[rank][0]) | self.writes[0]

    def in_buffer(self) -> Holdings | None:
        """The history of a rank that works in its buffer."""
        if self.messages and not self._works_in_buffer():
            return None
        return Holdings(self.messages, self._read_from_buffer(), self.writes, in_place=True)

    def elsewhere(self) -> Holdings:
        """The history of any other rank. Raises `_Unexplained`."""
        writes = self.writes
        try:
            changes, hidden_from = self._dated_back(writes)
        except _Unexplained:  # the buffer may be mere scratch space
            writes = [{} for _ in writes]
            changes, hidden_from = self._dated_back(writes)
        self._hide(changes, hidden_from)
        return Holdings(self.messages, changes, writes, self._stores_before_sending(changes, writes))

    def unknown(self) -> Holdings:
        """The history of a rank of which only the result is known."""
        changes: Changes = [{} for _ in self.messages]
        self._hide(changes, 0)
        return Holdings(self.messages, changes, [{} for _ in changes], in_place=False)

    def _works_in_buffer(self) -> bool:
        """Whether each receive changes the buffer, and no other sum shows.

        A rank may also ignore messages, if it uses its buffer on the way, sends and returns only that, and stores
        nothing late.
        """
        buffer: list[Contents] = [((chunk, (self.rank,)),) for chunk in self.chunks]
        seen: list[list[Terms]] = [[(self.rank,)] for _ in self.chunks]  # in the buffer or in a received message
        ignores = False
        may_ignore = self.final is not None and any(self.writes[:-1])
        for message, written in zip(self.messages, self.writes):
            carried = message.carried()
            present = all(own_terms(buffer[chunk], chunk) == terms for chunk, terms in carried)
            if message.sent:
                may_ignore &= present and not written
                if not present and any(set(terms) not in map(set, seen[chunk]) for chunk, terms in carried):
                    return False  # compared as sets, since a message may be scaled
            else:
                may_ignore &= written.keys() <= set(message.chunks)
                ignores |= not written and (message.terms is None or not present)
                for chunk, terms in carried:
                    seen[chunk].append(terms)
            for chunk, held in written.items():
                buffer[chunk] = held
                for one, terms in held or ():
                    seen[one].append(terms)
        if self.final is not None and list(self.final) != buffer:
            return False
        return any(self.writes) and (may_ignore or not ignores)

    def _read_from_buffer(self) -> Changes:
        held: dict[int, Terms] = dict.fromkeys(self.chunks, (self.rank,))
        changes: Changes = [{} for _ in self.messages]
        for changed, written in zip(changes, self.writes):
            for chunk in sorted(written):
                terms = own_terms(written[chunk], chunk)
                if terms != held[chunk] or not _is_pure(written[chunk], chunk):
                    changed[chunk] = held[chunk] = terms
        return changes

    def _dated_back(self, writes: Writes) -> tuple[Changes, int]:
        """Return the changes that later events show, and the first receive whose outcome none of them shows."""
        changes: Changes = [{} for _ in self.messages]
        chunks = [_Chunk(chunk, self.rank, changes) for chunk in self.chunks]
        lost = [len(self.messages)]
        for place, message in enumerate(self.messages):
            if message.terms is None and not message.sent:
                lost.append(place)
            for chunk, terms in message.carried():
                if message.sent:
                    chunks[chunk].sends(terms)
                else:
                    chunks[chunk].receives(terms, place)
            for chunk, held in writes[place].items():
                chunks[chunk].keeps(held, returned=False)
        for one, held in zip(chunks, self.final or ()):
            one.keeps(held, returned=True)
        lost += [place for one in chunks for place in (*one.lost, *one.arrived)]
        return changes, min(lost)

    def _hide(self, changes: Changes, begin: int) -> None:
        """Make all terms unknown from the event `begin` on, and end with what the rank returns."""
        if begin < len(changes):
            changes[begin:] = [{} for _ in changes[begin:]]
            changes[begin] = dict.fromkeys(self.chunks)
        held: dict[int, Terms | None] = dict.fromkeys(self.chunks, (self.rank,))
        for changed in changes:
            held |= changed
        for chunk, returned in enumerate(self.final or ()):
            if own_terms(returned, chunk) != held[chunk]:
                changes[-1][chunk] = own_terms(returned, chunk)
        changes[:] = [dict(sorted(changed.items())) for changed in changes]

    def _stores_before_sending(self, changes: Changes, writes: Writes) -> bool:
        """Whether every change reaches the buffer before the next send, as when two receives precede their sums."""
        if any(None in changed.values() for changed in changes):
            return False
        if not any(writes):
            return all(message.sent for message in self.messages)
        receives_next = [not message.sent for message in self.messages[1:]] + [False]
        return all(receives or not late for receives, late in zip(receives_next, _late(changes, writes)))


class _Chunk:
    """Follows one chunk outside the buffer, and writes what becomes of it into `changes`."""

    def __init__(self, chunk: int, rank: int, changes: Changes) -> None:
        self._chunk, self._changes = chunk, changes
        self._held: Terms = (rank,)
        self._had: set[Terms] = {self._held}
        self.arrived: dict[int, Terms] = {}  # by event, the messages whose outcome has not shown yet
        self.lost: list[int] = []  # those that a later copy replaced before it did

    def receives(self, terms: Terms, place: int) -> None:
        if place in self.arrived:  # twice in one message
            self.lost.append(place)
        self.arrived[place] = terms
        self._had.add(terms)

    def sends(self, terms: Terms) -> None:
        """A sum shows when it is sent. Passing a message on does not show that the rank kept it."""
        if not self._adds_up_to(terms) and terms not in self._had:
            raise _Unexplained

    def keeps(self, contents: Contents, returned: bool) -> None:
        if not _is_pure(contents, self._chunk):
            raise _Unexplained
        terms = own_terms(contents, self._chunk)
        if terms == self._held:
            self.arrived = {place: came for place, came in self.arrived.items() if came != terms}
        elif self.arrived and terms == self.arrived[max(self.arrived)]:
            self.lost += list(self.arrived)[:-1]
            self._becomes(terms)
        elif not self._adds_up_to(terms) and not (returned and terms in self._had):
            raise _Unexplained

    def _adds_up_to(self, terms: Terms) -> bool:
        if not is_sum(terms, self._held, list(self.arrived.values())):
            return False
        if len(self.arrived) > 1:  # the sums on the way do not show
            self._changes[min(self.arrived)][self._chunk] = None
        self._becomes(terms)
        return True

    def _becomes(self, terms: Terms) -> None:
        self._changes[max(self.arrived)][self._chunk] = self._held = terms
        self._had.add(terms)
        self.arrived = {}
