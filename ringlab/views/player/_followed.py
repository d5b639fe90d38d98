"""What the picture says about the numbers of the chunk that it follows. types.d.ts describes it as `Followed`."""

from collections import defaultdict

import numpy as np

from ...trace._notation import LISTED, Notation
from ...trace._numbers import Array, Numbers
from ...trace._rounding import Loss, compare
from ...trace.trace import Trace
from ._mean import complete_on, division

LONGEST_MESSAGE = 16  # letters; a longer one shows only its first element
LONGEST_OPERANDS = 14

Note = tuple[str, str]  # a heading, and the line below it


class Followed:
    """Collects one chunk's messages and roundings."""

    def __init__(self, numbers: Numbers, chunk: int, notation: Notation) -> None:
        self.notation = notation
        self.numbers, self.chunk, self.size = numbers, chunk, numbers.sizes[chunk]
        self.carried: dict[str, str] = {}
        self._sums: dict[int, list[Note]] = defaultdict(list)
        self._casts: dict[int, list[Note]] = defaultdict(list)
        self._running: dict[int, list[Note]] = defaultdict(list)
        self._overflows: dict[int, list[Note]] = defaultdict(list)
        self._lost: set[int] = set()  # the elements of the notes

    def add_message(self, rank: int, place: int, values: Array) -> None:
        """Record what a rank received at this place in its program."""
        if not len(values):
            return
        text = ", ".join(map(self.notation.text, values[: LONGEST_MESSAGE // 2]))
        if len(values) < self.size or len(text) > LONGEST_MESSAGE:
            text = self.notation.text(values[0])
            if self.size <= LISTED:  # the cards may show further elements
                text += ", …"
        self.carried[f"{rank} {place}"] = text

    def add_running_sum(self, round: int, rank: int, values: Array) -> None:
        """Record the result of an addition, for a picture that has no other place for it."""
        where = f"on rank {rank}"
        if self.size > 1:
            where = f"{self._element(0)}, {where}"
        self._running[round].append((f"running sum: {self.notation.text(values[0])}", where))

    def add_sum(self, round: int, rank: int, loss: Loss) -> None:
        """Record an addition that was not exact."""
        notes = self._overflows if loss.overflowed else self._sums
        notes[round].append(self._note(loss, f"on rank {rank}"))

    def add_cast(self, round: int, sender: int, loss: Loss) -> None:
        """Record a message that arrived with other values than its sender had."""
        notes = self._overflows if loss.overflowed else self._casts
        notes[round].append(self._note(loss, f"in rank {sender}'s message"))

    def notes(self) -> dict[str, Note]:
        """Return at most one note for each round: an overflow, an inexact addition, a cast or the running sum."""
        notes = {}
        for round, ((heading, detail), *others) in (self._running | self._casts | self._sums | self._overflows).items():
            if others:
                detail += f" (1 of {1 + len(others)} in this round)"
            notes[str(round)] = heading, detail
        return notes

    def result(self, trace: Trace) -> tuple[Note, str] | None:
        """Return a note and a sentence on the chunk's first inexact output, or else on its first output."""
        op = trace._assessment.goal(trace.op)
        ranks = complete_on(trace, self.chunk) or range(trace.ranks)
        serious = set(self._lost)
        if trace._wrong:
            ranks = [rank for rank in range(trace.ranks) if rank not in ranks] or ranks
        elif trace._assessment.error:
            serious.add(0)
        searched = self.size if trace._wrong or trace._assessment.overflowed else 1
        inputs = [recorded.input[self.chunk] for recorded in self.numbers.ranks]
        outputs = [recorded.output[self.chunk] for recorded in self.numbers.ranks]
        found = compare(self.notation, inputs, {rank: outputs[rank] for rank in ranks}, op, serious, searched)
        if found is None:
            return None
        where = ""
        if self.size > 1:
            where += f" in {self._element(found.element)}"
        if not all(np.array_equal(outputs[0], other, equal_nan=True) for other in outputs):
            where += f" on rank {found.rank}"
        heading, detail = f"result: {found.stored}", f"the {op} of {trace.ranks} inputs{where}"
        sentence = f"The result{where} is {found.stored}."
        if found.difference:
            detail = f"exact {op}: {found.exact}{where}"
            sentence = f"The result{where} is {found.stored}, {found.difference} the exact {op}."
        if trace.op == "mean":
            divided = division(trace, self.chunk, found.element, found.rank)
            if found.exact != found.stored or not divided.equation:
                return (divided.equation or heading, detail), f"{divided.sentence} {sentence}"
            return (divided.equation, f"the mean{where}"), divided.sentence
        return (heading, detail), sentence

    def _note(self, loss: Loss, where: str) -> Note:
        self._lost.add(loss.element)
        detail = f"{loss.fate} {where}"
        if self.size > 1:
            detail = f"{self._element(loss.element)}, {detail}"
        elif loss.sign == "=" and 0 < len(loss.operands) <= LONGEST_OPERANDS:
            detail = f"{loss.operands}, {detail}"
        return f"{loss.exact} → {loss.stored}", detail

    def _element(self, index: int) -> str:
        return f"element {self.numbers.edges[self.chunk] + index}"
