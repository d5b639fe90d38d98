"""What a message did to its receiver. A sum or a copy is reported only if every recorded element bears it out."""

import functools
from collections.abc import Mapping, Sequence
from typing import Literal, NamedTuple

import numpy as np

from ..algorithms.chunks import REDUCE
from ._messages import Program
from ._numbers import UNKNOWN, Array, Numbers, RankNumbers, Sample, Step
from .events import Event

Action = Literal["reduce", "copy", "other"]
TermChanges = Mapping[int, tuple[int, ...] | None]
REORDERED = 0.01  # the largest share of sum|x| that is put down to another order of adding


class Arrival(NamedTuple):
    """The receiver's `chunks` before and after a message."""

    chunks: Sequence[int]
    before: Sample
    message: Sample
    after: Sample
    action: Action
    loss: str  # how a sum differs from the exact one, if it does


def arrival_of(numbers: Numbers, program: Program, place: int, op: str) -> Arrival | None:
    """Describe the receive at `place` in a rank's program. Return None if it cannot be matched with any chunks."""
    event, changed_terms = program[place]
    changes = dict(changed_terms)
    record, sizes = numbers.ranks[event.rank], numbers.sizes
    step = record.steps[place]
    message = carried(numbers, event, step)
    if len(message) != 1:
        return None
    chunks = _destination(event, step, changes, message[0].size, sizes)
    if not chunks:
        return None
    lengths = [sizes[chunk] for chunk in chunks]
    before = _joined([_held(record, chunk, place) for chunk in chunks], lengths)
    after = _joined([_held(record, chunk, place + 1) for chunk in chunks], lengths)
    samples = before, message[0], after
    unexplained = Arrival(chunks, *samples, "other", "")
    known = min(len(sample.head) for sample in samples)
    if before.size and not known:
        if _returns_after(record, place) and not _equal(after.head, message[0].head):
            sums = [_final_sum(record, program, chunk, op) for chunk in chunks]
            return unexplained._replace(after=_joined(sums, lengths))
        return unexplained

    old, came, new = (sample.head[:known] for sample in samples)
    with np.errstate(all="ignore"):
        actions = _fitting_values(old, came, new, op)
        if chunks == event.chunks and None not in changes.values():
            actions &= _fitting_terms(event, changes)
        if len(actions) != 1:
            changed_more = bool(step.changes.keys() - set(chunks))  # as a final division does
            if _returns_after(record, place) and changed_more and not _equal(new, came):
                return unexplained._replace(after=Sample(UNKNOWN, after.size))
            return unexplained
        action, loss = actions.pop(), ""
        if action == "reduce" and op in ("sum", "mean"):
            loss = _loss(old, came, new)
    size = before.size
    return Arrival(chunks, Sample(old, size), Sample(came, size), Sample(new, size), action, loss)


def carried(numbers: Numbers, event: Event, step: Step) -> list[Sample]:
    """The chunks in a message, joined into one array. Failing that, the arrays that crossed the wire."""
    if not event.chunks or list(step.parts) != list(event.chunks):
        return step.data
    sizes = numbers.sizes
    return [_joined(list(step.parts.values()), [sizes[chunk] for chunk in event.chunks])]


def change_in_transit(sent: Step, received: Step) -> str:
    """Say so if a cast, a compressor or a fault changed the values between `send` and `recv`."""
    for chunk, offered in sent.parts.items():
        came = received.parts.get(chunk, UNKNOWN)
        if len(came) != len(offered) or _equal(offered, came):
            continue
        for head, _ in sent.data[:1]:
            if head.dtype.kind not in "iu" and _equal(_cast(offered, head), came):
                return f"message rounded to {head.dtype.name}"
        return "message changed in transit"
    return ""


def _destination(event: Event, step: Step, changes: TermChanges, size: int, sizes: list[int]) -> tuple[int, ...]:
    """The chunks that the receive changed, or else the message's own, provided that they have its size."""
    changed = {chunk for chunk, terms in changes.items() if terms is not None}
    changed |= {chunk for chunk, values in step.changes.items() if values.size}
    candidates = [tuple(event.chunks), tuple(sorted(changed))]
    if changed.isdisjoint(event.chunks):
        candidates.reverse()
    for chunks in candidates:
        if chunks and sum(sizes[chunk] for chunk in chunks) == size:
            return chunks
    return ()


def _returns_after(record: RankNumbers, place: int) -> bool:
    """Whether this is a rank's last event. The values after it include all that the code does before it returns."""
    return place + 1 == len(record.steps) and any(chunk.size for chunk in record.output)


def _final_sum(record: RankNumbers, program: Program, chunk: int, op: str) -> Array:
    """A rank's last value of a chunk, if that is its previous known value plus every message since. Else UNKNOWN."""
    terms = [record.start[chunk]]
    for place, ((event, _), step) in enumerate(zip(program, record.steps)):
        if event.kind == "recv" and chunk in event.chunks:
            terms.append(step.parts.get(chunk, UNKNOWN))
        if place + 1 < len(record.steps) and step.changes.get(chunk, UNKNOWN).size:
            terms = [step.changes[chunk]]
    final = _held(record, chunk, len(record.steps))
    known = min(map(len, [final, *terms]))
    if not known or len(terms) == 1 or op not in REDUCE:
        return UNKNOWN
    final, terms = final[:known], [_cast(term[:known], final) for term in terms]
    with np.errstate(all="ignore"):
        total = functools.reduce(REDUCE[op], terms)
        if _equal(total, final):
            return final
        if final.dtype.kind in "iu":
            return UNKNOWN
        share = min(len(terms) * float(np.spacing(np.ones(1, final.real.dtype))[0]), REORDERED)
        weight = sum(np.abs(_wide(term)) for term in terms)
        if (np.abs(_wide(total) - _wide(final)) <= share * weight).all():
            return final
    return UNKNOWN


def _held(record: RankNumbers, chunk: int, events: int) -> Array:
    for step in reversed(record.steps[:events]):
        if chunk in step.changes:
            return step.changes[chunk]
    return record.start[chunk]


def _joined(heads: Sequence[Array], sizes: Sequence[int]) -> Sample:
    """Concatenate chunks up to the first element that was not recorded, or that has another dtype."""
    known: list[Array] = []
    for head, size in zip(heads, sizes):
        if not size:
            continue
        if known and head.dtype != known[0].dtype:
            break
        known.append(head)
        if len(head) < size:
            break
    return Sample(np.concatenate(known or [UNKNOWN]), sum(sizes))


def _fitting_values(old: Array, came: Array, new: Array, op: str) -> set[Action]:
    actions: set[Action] = set()
    if _equal(came, new):
        actions.add("copy")
    if op not in REDUCE:
        return actions
    if old.dtype != came.dtype:
        old, came = _wide(old), _wide(came)
    reduced = REDUCE[op](old, came)
    if op in ("sum", "mean"):
        reduced = _cast(reduced, new)
    if _equal(reduced, new):
        actions.add("reduce")
    return actions


def _fitting_terms(event: Event, changes: TermChanges) -> set[Action]:
    """Values alone cannot tell a copy from a sum with zero, or a sum that rounds back from an ignored message."""
    if not changes.keys() >= set(event.chunks):
        return set()
    if tuple(changes[chunk] for chunk in event.chunks) == event.terms:
        return {"copy"}
    return {"reduce"}


def _loss(old: Array, came: Array, new: Array) -> str:
    if all(array.dtype.kind in "iu" for array in (old, came, new)):
        if (old.astype(object) + came.astype(object) != new.astype(object)).any():
            return "wrapped around"
        return ""
    old, came, new = _wide(old), _wide(came), _wide(new)
    finite = np.isfinite(old) & np.isfinite(came)
    if (finite & ~np.isfinite(new)).any():
        return "overflowed"
    # Subtracting the larger term from a rounded sum is exact, so one of the two differences reveals any rounding.
    if (finite & ((new - old != came) | (new - came != old))).any():
        return "rounded"
    return ""


def _wide(values: Array) -> Array:
    return values.astype(np.promote_types(values.dtype, np.float64))


def _cast(values: Array, like: Array) -> Array:
    if values.dtype == like.dtype:
        return values
    if like.dtype.kind != "c":
        values = values.real
    with np.errstate(all="ignore"):
        return _wide(values).astype(like.dtype)


def _equal(one: Array, other: Array) -> bool:
    if one.dtype != other.dtype:
        one, other = _wide(one), _wide(other)
    return np.array_equal(one, other, equal_nan=True)
