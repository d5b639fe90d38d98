"""The recorded numbers of a trace as the texts that the player shows. types.d.ts describes them as `Numbers`."""

import functools
import math
from collections import defaultdict
from collections.abc import Iterator
from typing import Any

import numpy as np

from ...algorithms.chunks import REDUCE
from ...trace._notation import LISTED, Notation, sign
from ...trace._numbers import UNKNOWN, Array, Numbers, Step, same_bits
from ...trace._rounding import Loss, inexact_casts, inexact_sums
from ._followed import Followed

FEW = 8  # ranks whose buffers are drawn in full: each has a colour
NARRATED = 16  # ranks up to which captions have numbers
LONGEST = 44  # letters of the arithmetic in a caption
MASKED = "The trace cannot see all of this code's sums, so it leaves those out. rl.check can still test the code."
UNTRACED = "The trace shows this code's values, but cannot tell whose inputs they contain. rl.check can test it."


def encode_numbers(trace: Any) -> dict[str, Any]:
    """Return the fields that the recorded numbers add to an encoded run, or replace in it."""
    if trace._recorded is None or trace.ranks > NARRATED or not trace.provenance:
        return {}
    numbers: Numbers = trace._recorded.numbers
    if len(numbers.ranks) < trace.ranks or not numbers.edges[-1] or _has_complex(numbers):
        return {"values": None}
    with np.errstate(all="ignore"):
        return _Encoder(trace, numbers).fields()


def _has_complex(numbers: Numbers) -> bool:
    arrays = []
    for rank in numbers.ranks:
        arrays += [*rank.input, *rank.start, *rank.output]
        for step in rank.steps:
            arrays += [*step.parts.values(), *step.changes.values()]
    return any(array.dtype.kind == "c" for array in arrays)


@functools.lru_cache(1024)
def _decimal_sum(terms: tuple[int, ...]) -> int:
    return int(sum(10**term for term in terms))


class _Encoder:
    def __init__(self, trace: Any, numbers: Numbers) -> None:
        self.trace, self.numbers, self.sizes = trace, numbers, numbers.sizes
        self.adds = trace.op not in ("max", "min")
        self.landings: dict[str, list[str]] = {}
        self.roundings: list[tuple[int, int, int, str, bool]] = []
        self.notation = Notation.of(numbers)
        self.followed = [Followed(numbers, chunk, self.notation) for chunk in range(len(self.sizes))]
        self._sent: dict[tuple[int, int], list[tuple[Step, list[Array]]]] = defaultdict(list)

    def fields(self) -> dict[str, Any]:
        ranks = range(self.trace.ranks)
        texts: dict[str, Any] = {"start": self._start(), "end": self._end()}
        values = None
        if self.adds and all(map(self._is_decimal, ranks)):
            values = [10**rank for rank in ranks]
        else:
            self._describe_messages()
            texts |= {"landings": self.landings, "roundings": self.roundings, "end": texts["end"] or self._scaling()}
            if self.roundings or not all(map(self._starts_decimal, ranks)):
                texts["followed"] = self._followed()
            if self.trace.ranks <= FEW:
                texts["cells"] = [cell for rank in ranks for cell in self._cells(rank)]
        fields: dict[str, Any] = {"values": values}
        if texts := {name: text for name, text in texts.items() if text}:
            fields["numbers"] = texts
        if any(listed == "?" for cell in texts.get("cells", ()) for _, listed, *_ in cell):
            fields["masked"] = MASKED
        elif "cells" in texts and self.trace._has_unknown:
            fields["masked"] = UNTRACED
        return fields

    def _followed(self) -> list[dict[str, Any]]:
        found = self.trace._assessment
        scaling, warning = self._scaling(), found.note(self.trace.op)
        encoded = []
        for chunk, followed in enumerate(self.followed):
            notes, end = followed.notes(), ""
            if not found.copies and (result := followed.result(self.trace)):
                notes["done"], sentence = result
                cast = self._end(chunk) if self.trace.op != "mean" else ""  # a division shows its own rounding
                end = " ".join(filter(None, [cast or scaling, sentence, warning]))
            encoded.append({"carried": followed.carried, "notes": notes, "end": end})
        return encoded

    def _steps(self, rank: int) -> Iterator[tuple[Any, dict[int, Any], Step, list[Array]]]:
        """Yield each event of a rank, its changes of terms, its numbers, and the chunks before it."""
        held = self.numbers.ranks[rank].start
        for (event, changes), step in zip(self.trace.by_rank(rank), self.numbers.ranks[rank].steps):
            yield event, dict(changes), step, held
            if step.changes:
                held = [step.changes.get(chunk, values) for chunk, values in enumerate(held)]

    def _starts_decimal(self, rank: int) -> bool:
        return set(np.concatenate(self.numbers.ranks[rank].start).tolist()) == {10**rank}

    def _is_decimal(self, rank: int) -> bool:
        """Whether each recorded number of a rank is the sum of 10^r over its terms, so that its digits can be drawn."""
        if not self._starts_decimal(rank):
            return False
        held = [(rank,)] * len(self.sizes)
        for event, changes, step, before in self._steps(rank):
            for chunk, terms in changes.items():
                held[chunk] = terms
            for chunk in {*changes, *step.changes}:
                if held[chunk] is None or not self.sizes[chunk]:  # no digits are drawn
                    continue
                if set(step.changes.get(chunk, before[chunk]).tolist()) != {_decimal_sum(held[chunk])}:
                    return False
            for chunk, terms in zip(event.chunks, event.terms) if event.kind == "send" else ():
                if not set(step.parts.get(chunk, UNKNOWN).tolist()) <= {_decimal_sum(terms)}:
                    return False
        return True

    def _cells(self, rank: int) -> list[list[list[Any]]]:
        """For each chunk, a list of [rounds done, its elements, its first element, the same shortened]."""
        states = [{0: values} for values in self.numbers.ranks[rank].start]
        done = 0
        for event, _, step, _ in self._steps(rank):
            done = max(done, event.round + 1)
            for chunk, values in step.changes.items():
                states[chunk][done] = values
        return [
            [[done, self._listed(values, chunk), *self._first(values, chunk)] for done, values in history.items()]
            for chunk, history in enumerate(states)
        ]

    def _listed(self, values: Array, chunk: int) -> str:
        texts = list(map(self.notation.text, values[:LISTED]))
        if len(texts) < self.sizes[chunk]:
            texts.append("…" if texts else "?")
        return ", ".join(texts)

    def _first(self, values: Array, chunk: int) -> tuple[str, str]:
        if not len(values):
            return self._listed(values, chunk), self._listed(values, chunk)
        text = self.notation.text(values[0])
        fits = len(text) <= 8 and abs(float(values[0])) < 1e6
        if fits and self.notation.typed_digits(values[0]):  # 1.0001 must not read as 1
            return text, text
        short = Notation(in_full=False).text(values[0], digits=3)
        return text, min(text, short, key=len)

    def _describe_messages(self) -> None:
        for rank in range(self.trace.ranks):
            for event, _, step, before in self._steps(rank):
                if event.kind == "send":
                    self._sent[rank, event.peer].append((step, before))
        for rank in range(self.trace.ranks):
            self._describe_receives(rank)

    def _describe_receives(self, rank: int) -> None:
        landed = 0
        for place, (event, changes, step, before) in enumerate(self._steps(rank)):
            if event.kind == "send":
                continue
            landed = max(landed, event.round)
            queue = self._sent[event.peer, rank]
            sent = queue.pop(0) if queue else None
            for chunk, terms in zip(event.chunks, event.terms):
                old, came = before[chunk], step.parts.get(chunk, UNKNOWN)
                now, copied = step.changes.get(chunk, old), changes.get(chunk) == terms
                self.followed[chunk].add_message(rank, place, came)
                lost, overflowed = [], False
                if sent and (loss := next(self._casts(chunk, came, *sent), None)):
                    self.followed[chunk].add_cast(landed, event.peer, loss)
                    lost.append(self._loss(f"In rank {event.peer}'s message", chunk, loss))
                    overflowed = loss.overflowed
                arithmetic = ""
                if chunk in changes:
                    arithmetic = self._arithmetic(chunk, old, came, now, copied, alone=len(changes) == 1)
                added = self.adds and chunk in changes and not copied
                if added and arithmetic and self.trace.ranks > FEW:
                    self.followed[chunk].add_running_sum(landed, rank, now)
                if added and (loss := next(inexact_sums(self.notation, old, came, now), None)):
                    if loss.element == 0 or self.sizes[chunk] <= LISTED or loss.fate != "rounded":  # show this one
                        self.followed[chunk].add_sum(landed, rank, loss)
                        loss = loss._replace(exact=f"{loss.operands} {loss.sign} {loss.exact}, which")
                        arithmetic = ""
                    lost.append(self._loss(f"On rank {rank}", chunk, loss))
                    overflowed |= loss.overflowed
                if lost:
                    self.roundings.append((landed, rank, chunk, " ".join(lost), overflowed))
                listed = self._listed(came, chunk) if self.trace.ranks <= FEW else ""
                self.landings[f"{rank} {place} {chunk}"] = [listed, arithmetic]

    def _arithmetic(self, chunk: int, old: Array, came: Array, now: Array, copied: bool, alone: bool) -> str:
        """Such as "[1, 2] + [10, 20] = [11, 22]", if that is what the rank did. `alone`: no other chunk changed."""
        if not 0 < len(old) == len(came) == len(now):
            return ""
        operands = old.astype(now.dtype), came.astype(now.dtype)
        expected = operands[1] if copied else REDUCE.get(self.trace.op, np.add)(*operands)
        if not np.array_equal(expected, now, equal_nan=True):
            return ""
        if self.adds and not copied:
            first = self.notation.addition(old[0], came[0], now[0])
        else:
            first = self._equation([self.notation.text(values[0]) for values in (old, came, now)], copied)
        if alone and self.sizes[chunk] == 1:
            return first
        if alone and self.sizes[chunk] <= LISTED:
            whole = self._equation([f"[{self._listed(values, chunk)}]" for values in (old, came, now)], copied)
            if 0 < len(whole) <= LONGEST:
                return whole
        return first and f"{first} (element {self.numbers.edges[chunk]})"

    def _equation(self, texts: list[str], copied: bool) -> str:
        old, came, now = texts
        if copied:
            return f"{came} replaces {old}" if came != old else ""
        if not self.adds:
            return f"{self.trace.op}({old}, {came}) {sign([old, came], now, self.trace.op)} {now}"
        if now in (old, came):  # too few digits are shown to see the change
            return ""
        return f"{old} + {came} {sign([old, came], now)} {now}"

    def _casts(self, chunk: int, came: Array, sent: Step, held: list[Array]) -> Iterator[Loss]:
        offered = sent.parts.get(chunk, UNKNOWN)
        casts = [(held[chunk], offered)]  # by the algorithm itself
        for dtype in dict.fromkeys(sample.head.dtype for sample in sent.data):
            if dtype != offered.dtype and dtype.kind != "c" and (dtype.kind in "iu") == (offered.dtype.kind in "iu"):
                on_wire = came.astype(dtype)
                if np.array_equal(on_wire.astype(came.dtype), came, equal_nan=True):
                    casts.append((offered, on_wire))
        for cast in casts:
            yield from inexact_casts(self.notation, *cast)
        for index, (a, b) in enumerate(() if same_bits(offered, came) else zip(offered, came)):
            if math.isclose(a, b, rel_tol=1e-6):  # such as a cast to float32
                continue
            before, after = self.notation.text(a), self.notation.text(b)
            if before != after:
                yield Loss(index, before, after, "changed", f"arrives as {after}")  # by a compressor, say

    def _loss(self, where: str, chunk: int, loss: Loss) -> str:
        return f"{where}, element {self.numbers.edges[chunk] + loss.element}: {loss.exact} {loss.words}."

    def _worst_cast(self, name: str, casts: list[tuple[int, int, Array, Array]], divisor: int = 1) -> str:
        """Describe the first overflow in (rank, chunk, before, after), or else the first rounding."""
        first = ""
        for rank, chunk, before, after in casts:
            if first and np.isfinite(after).all():
                continue
            if loss := next(inexact_casts(self.notation, before, after, divisor), None):
                sentence = self._loss(f"In rank {rank}'s {name}", chunk, loss)
                if loss.overflowed:
                    return sentence
                first = first or sentence
        return first

    def _start(self) -> str:
        casts = []
        for rank, recorded in enumerate(self.numbers.ranks):
            for chunk, cast in enumerate(zip(recorded.input, recorded.start)):
                casts.append((rank, chunk, *cast))
        return self._worst_cast("input", casts)

    def _end(self, only: int | None = None) -> str:
        for rank in range(self.trace.ranks):
            if any(self.trace._discarded(event) for event, _ in self.trace.by_rank(rank)[-1:]):
                return f"Rank {rank} does not return the sums that it had."
        name, divisor = ("mean", self.trace.ranks) if self.trace.op == "mean" else ("output", 1)
        casts = []
        for rank, recorded in enumerate(self.numbers.ranks):
            held = self.numbers.held(rank, self.trace.by_rank(rank), self.trace.rounds)
            for chunk, cast in enumerate(zip(held, recorded.output)):
                if only in (None, chunk):
                    casts.append((rank, chunk, *cast))
        return self._worst_cast(name, casts, divisor)

    def _scaling(self) -> str:
        for rank in range(self.trace.ranks):
            for event, changes, step, before in list(self._steps(rank))[-1:]:
                others = step.changes.keys() - {*changes, *event.chunks}
                for chunk in others:
                    old, now = before[chunk], step.changes[chunk]
                    if len(old) == len(now) and old.dtype == now.dtype:
                        return "The code changed the values after its last message."
        return ""
