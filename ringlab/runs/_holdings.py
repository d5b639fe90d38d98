"""Whose gradients a rank holds after each of its events, wherever its code keeps them.

The dry run sees the buffer `chunks`, the messages and the returned value. A sum that is kept in a copy or a variable
shows only when the rank sends, stores or returns it, and is then dated back to the receive that produced it.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator
from typing import NamedTuple

from ..trace.provenance import Contents, Provenance
from ..wires.record import SEND

Terms = tuple[int, ...]


class Sighting(NamedTuple):
    """A chunk's terms, as seen in or just after the event at `place` in a rank's program."""

    place: int
    where: str  # "received", "sent", "buffer" or "returned"
    terms: Terms
    mixed: bool = False  # whether the chunk also holds something else


class Holdings:
    """The history of one rank.

    messages: per event its (chunks, terms), where terms is None if they are not known.
    changes: per event, the chunks whose terms change, each with the sighting that shows it.
    unseen: per event, the chunks that it delivers and whose fate no sighting shows.
    in_place: whether every change shows first in the buffer.
    """

    def __init__(self, probe: Provenance, rank: int) -> None:
        self._everybody = tuple(range(probe.ranks))
        self.messages = [_flat(probe.layout(rank, place)) for place in range(len(probe.kinds[rank]))]
        self.changes: list[dict[int, Sighting]] = [{} for _ in self.messages]
        self.unseen: dict[int, list[int]] = defaultdict(list)
        self.in_place = True
        self._final = [own_terms(held, chunk) for chunk, held in enumerate(probe.final[rank] or ())]
        by_chunk = defaultdict(list)
        sightings = list(self._sightings(probe, rank))
        mixes = any(seen.mixed for _, seen in sightings)  # then a sent chunk may come from the place of another
        for chunk, seen in sightings:
            if not (mixes and seen.where == "sent"):
                by_chunk[chunk].append(seen)
        for chunk in sorted(by_chunk):
            self._follow(chunk, by_chunk[chunk], (rank,))

    def _sightings(self, probe: Provenance, rank: int) -> Iterator[tuple[int, Sighting]]:
        right = set(self._final) == {self._everybody}
        for place, (chunks, terms) in enumerate(self.messages):
            where = "sent" if probe.kinds[rank][place] == SEND else "received"
            for chunk, carried in zip(chunks, terms or ()):
                yield chunk, Sighting(place, where, carried)
            for chunk, held in probe.changes[rank][place + 1]:
                stored = own_terms(held, chunk)
                if stored or not right:  # correct code may use a chunk as scratch space
                    yield chunk, Sighting(place, "buffer", stored, mixed=not stored or len(held or ()) > 1)
        if self.messages:
            for chunk, returned in enumerate(self._final):
                yield chunk, Sighting(len(self.messages) - 1, "returned", returned)

    def _follow(self, chunk: int, sightings: list[Sighting], held: Terms) -> None:
        result = self._final[chunk] if self._final else self._everybody
        arrived: list[Sighting] = []  # the receives that nothing has accounted for yet
        for seen in sightings:
            if seen.where == "received":
                arrived.append(seen)
                continue
            if seen.mixed:
                self.changes[seen.place][chunk] = seen
                held, arrived = seen.terms, []
                continue
            if seen.terms == held:
                arrived = [one for one in arrived if one.terms != held]
                continue
            cause = next((one for one in reversed(arrived) if _contains(seen.terms, one.terms)), None)
            if seen.where == "sent" and (cause is None or cause.terms == seen.terms != result):
                continue  # passing a message on does not show that the rank kept it
            self.changes[(cause or seen).place][chunk] = seen
            self.in_place &= seen.where == "buffer"
            if cause is not None and cause.terms != seen.terms:
                for earlier in arrived[: arrived.index(cause)]:
                    self.unseen[earlier.place].append(chunk)
            held, arrived = seen.terms, []


def own_terms(held: Contents, chunk: int) -> Terms:
    """The terms of `chunk` in `held`, or () if it holds something else."""
    return tuple(dict(held or ()).get(chunk, ()))


def _contains(whole: Terms, part: Terms) -> bool:
    ranks = set(part)
    if len(ranks) == len(part):
        return ranks.issubset(whole)
    return Counter(part) <= Counter(whole)


def _flat(layout: list[tuple[Contents, int, int]]) -> tuple[tuple[int, ...], tuple[Terms, ...] | None]:
    chunks, terms = [], []
    for held, _, _ in layout:
        if held is None:
            return (), None
        for chunk, whose in held:
            chunks.append(chunk)
            terms.append(tuple(whose))
    return tuple(chunks), tuple(terms)
