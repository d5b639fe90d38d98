"""An encoded run, unpacked for drawing in Python: what is held and what is under way at one moment, as in run.js."""

import math
import re
from collections import Counter
from typing import Any, NamedTuple

from ...trace.events import chunk_name

Data = dict[str, Any]


class Terms(NamedTuple):
    """How often each rank's input is in a chunk."""

    counts: Counter[int]
    most: int
    complete: bool
    unknown: bool = False


class Move(NamedTuple):
    """A message, as `encode` writes it."""

    src: int
    dst: int
    round: int
    chunks: list[int]
    terms: list[int]
    nbytes: int
    line: int
    landing: list[Any] | None
    times: list[Any] = []  # noqa: RUF012  (a tuple's default, never changed)


class Stop(NamedTuple):
    """Where the player can stand: "start", "round", "turn", "done" or "failed", and the last round that is shown."""

    kind: str
    round: int


class Scene(NamedTuple):
    """One moment. Each message of `moves` has a share of its way behind it in `flights`, which is empty at rest."""

    stop: Stop
    done: int  # rounds whose messages have arrived
    held: list[Terms]  # by rank, then chunk
    moves: list[Move]
    flights: list[float]
    now: float | None = None  # microseconds, on the recorded clock


class Replay:
    """The scenes of one run."""

    def __init__(self, data: Data) -> None:
        self.data, self.ranks, self.chunks, self.rounds = data, data["P"], data["C"], data["R"]
        self.failure, self.empty = data["failure"] or {}, data.get("empty", [])
        self.numbers = data.get("numbers", {})
        self.terms = [_read_terms(text, self.ranks) for text in data["terms"]]
        self.moves = [Move(*move) for move in data["moves"]]
        self.span = max((time or 0 for move in self.moves for time in move.times), default=0)
        landed = [
            (*move.landing[:2], move.dst, *change) for move in self.moves if move.landing for change in move.landing[3]
        ]
        changes = sorted(landed + [(round, math.inf, *rest) for round, *rest in data["edits"]], key=lambda c: c[:2])
        self.holds = [[self.terms[number] for number in data["init"] or ()]]  # after 0, 1, 2, ... rounds
        for round, _, rank, chunk, number in changes:
            self._hold_until(round + 1)
            self.holds[-1][rank * self.chunks + chunk] = self.terms[number]
        self._hold_until(self.rounds)
        flawed = data["init"] is None or self.failure or data.get("wrong") or data.get("missing")
        self.succeeded = not flawed and all(terms.complete for terms in self.holds[-1])
        self.stops = [Stop("start", -1), *(Stop("round", t) for t in range(self.rounds))]
        if turn := re.fullmatch("(a+)c+v*", data["phases"]):
            self.stops.insert(len(turn[1]) + 1, Stop("turn", len(turn[1]) - 1))
        self.stops.append(Stop("failed" if self.failure else "done", self.rounds - 1))

    def _hold_until(self, rounds: int) -> None:
        while len(self.holds) <= rounds:
            self.holds.append(self.holds[-1].copy())

    def at_stop(self, stop: Stop, u: float | None = None) -> Scene:
        """A stop at rest, or with its messages at `u` of their way. A run that lacks this stop waits at its end."""
        if stop not in self.stops:
            stop, u = self.stops[-1], None
        moves = [move for move in self.moves if move.round == stop.round and stop.kind in ("round", "failed")]
        done = stop.round + (u is None)
        return Scene(stop, done, self.holds[done], moves, [] if u is None else [u] * len(moves))

    def phase(self, round: int) -> str:
        return str(self.data["phaseNames"].get(self.data["phases"][round], ""))

    def name(self, chunk: int) -> str:
        return str(chunk_name(chunk, self.chunks // self.ranks))

    def names(self, chunks: list[int]) -> str:
        """What a message carries, in a few letters."""
        if len(chunks) == self.chunks > 1:
            return "all"
        if chunks and chunks[-1] - chunks[0] == len(chunks) - 1:
            return "–".join(map(self.name, sorted({chunks[0], chunks[-1]})))
        return f"{len(chunks)} chunks"

    def recorded(self, rank: int, chunk: int, done: int, rows: Data) -> str:
        """The recorded numbers in a row of a card after `done` rounds."""
        chunks = [chunk] if rows["labels"] or rows["first"] else range(self.chunks)
        cells = [self.numbers["cells"][rank * self.chunks + one] for one in chunks]
        states = [max(state for state in cell if state[0] <= done) for cell in cells]
        return ", ".join(filter(None, (state[1 + rows["first"]] for state in states)))

    def landed(self, move: Move, chunk: int) -> list[str]:
        """The recorded numbers of a chunk in a message, and the receiver's arithmetic."""
        key = move.landing and f"{move.dst} {move.landing[1]} {chunk}"
        return list(self.numbers.get("landings", {}).get(key, ["", ""]))

    def followed(self, chunk: int | None) -> Data:
        """The texts for following a chunk, which are empty unless the run has numbers of its own."""
        every = self.numbers.get("followed", ())
        if chunk is None or chunk >= len(every):
            return {"carried": {}, "notes": {}, "end": ""}
        return dict(every[chunk])

    def carried(self, move: Move, chunk: int | None) -> str:
        """The value of the followed chunk in a message."""
        key = move.landing and f"{move.dst} {move.landing[1]}"
        return str(self.followed(chunk)["carried"].get(key, ""))

    def note(self, stop: Stop, chunk: int | None) -> tuple[str, str] | None:
        """What the followed chunk loses in a round or, at the end, its result beside the exact one."""
        notes: dict[str, tuple[str, str]] = self.followed(chunk)["notes"]
        return notes.get(str(stop.round) if stop.kind == "round" else stop.kind)

    def value(self, terms: Terms, chunk: int) -> str:
        """The number in a chunk with these terms, for digits and for traces without recorded numbers."""
        inputs = [self.data["values"][rank] for rank in terms.counts.elements()]
        inputs = [x[chunk] if isinstance(x, list) else x for x in inputs]
        combine = {"max": max, "min": min}.get(self.data["op"], sum)
        return str(combine(inputs)) if inputs else "?"


def _read_terms(text: str, ranks: int) -> Terms:
    """The terms written as "0-2,5x2"."""
    counts: Counter[int] = Counter()
    if text == "?":
        return Terms(counts, 0, False, unknown=True)
    for part in filter(None, text.split(",")):
        span, _, times = part.partition("x")
        first, _, last = span.partition("-")
        counts.update(dict.fromkeys(range(int(first), int(last or first) + 1), int(times or 1)))
    most = max(counts.values(), default=0)
    return Terms(counts, most, len(counts) == ranks and most == 1)
