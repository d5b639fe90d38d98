"""What the picture says about the numbers of the chunk that it follows. types.d.ts describes it as `Followed`."""

from collections import defaultdict
from collections.abc import Sequence

import numpy as np

from ...trace._numbers import Array, Numbers
from ._rounding import Loss, compare, number_text

LONGEST_MESSAGE = 16  # letters; a longer one shows only its first element
LONGEST_OPERANDS = 14

Note = tuple[str, str]  # a heading, and the line below it


class Followed:
    """Collects one chunk's messages and roundings."""

    def __init__(self, numbers: Numbers, chunk: int) -> None:
        self.numbers, self.chunk, self.size = numbers, chunk, numbers.sizes[chunk]
        self.carried: dict[str, str] = {}
        self._sums: dict[int, list[Note]] = defaultdict(list)
        self._casts: dict[int, list[Note]] = defaultdict(list)

    def add_message(self, rank: int, place: int, values: Array) -> None:
        """Record what a rank received at this place in its program."""
        if not len(values):
            return
        text = ", ".join(map(number_text, values[: LONGEST_MESSAGE // 2]))
        if len(values) < self.size or len(text) > LONGEST_MESSAGE:
            text = f"{number_text(values[0])}, …"
        self.carried[f"{rank} {place}"] = text

    def add_sum(self, round: int, rank: int, loss: Loss) -> None:
        """Record an addition that was not exact."""
        self._sums[round].append(self._note(loss, f"on rank {rank}"))

    def add_cast(self, round: int, sender: int, loss: Loss) -> None:
        """Record a message that arrived with other values than its sender had."""
        self._casts[round].append(self._note(loss, f"in rank {sender}'s message"))

    def notes(self) -> dict[str, Note]:
        """Return one note for each round that lost something. An addition takes precedence over a cast."""
        notes = {}
        for round, ((heading, detail), *others) in (self._casts | self._sums).items():
            if others:
                detail += f" (1 of {1 + len(others)} in this round)"
            notes[str(round)] = heading, detail
        return notes

    def result(self, op: str, ranks: Sequence[int]) -> tuple[Note, str] | None:
        """Return a note and a sentence on the first inexact output of these ranks, or else on their first output."""
        inputs = [recorded.input[self.chunk] for recorded in self.numbers.ranks]
        outputs = [recorded.output[self.chunk] for recorded in self.numbers.ranks]
        found = compare(inputs, {rank: outputs[rank] for rank in ranks}, op)
        if found is None:
            return None
        where = ""
        if self.size > 1:
            where += f" in {self._element(found.element)}"
        if not all(np.array_equal(outputs[0], other, equal_nan=True) for other in outputs):
            where += f" on rank {found.rank}"
        note = f"result: {found.stored}", f"exact {op}: {found.exact}{where}"
        return note, f"The result{where} is {found.stored}, {found.difference} the exact {op}."

    def _note(self, loss: Loss, where: str) -> Note:
        detail = f"{loss.fate} {where}"
        if self.size > 1:
            detail = f"{self._element(loss.element)}, {detail}"
        elif 0 < len(loss.operands) <= LONGEST_OPERANDS:
            detail = f"{loss.operands}, {detail}"
        return f"{loss.exact} → {loss.stored}", detail

    def _element(self, index: int) -> str:
        return f"element {self.numbers.edges[self.chunk] + index}"
