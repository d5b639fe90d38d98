"""The one numbering of rounds that a failed check uses in its text, hints, table and replay."""

from collections import Counter
from dataclasses import replace

from . import ring_mistakes
from .observed_steps import Seen, Step


def with_report_rounds(seen: Seen) -> Seen:
    """Return the run with the rounds that its author would count.

    In a ring whose ranks take turns, round n is each rank's nth send and nth receive, where the trace would give every
    turn a round of its own. Any other run keeps the trace's rounds.
    """
    if ring_mistakes.direction(seen) is None or not _takes_turns(seen):
        return seen
    starts = [_numbers_by_kind(kinds) for kinds in seen.data.kinds]
    if starts == seen.starts:
        return seen
    rounds = 1 + max(start for mine in starts for start in mine)
    return Seen(replace(seen.data, starts=starts, rounds=rounds))


def _takes_turns(seen: Seen) -> bool:
    """Whether the ranks work side by side in some order of calls, rather than pass one message down a chain."""
    if sum(map(_sends_its_own_input_first, seen.programs)) < 2:
        return False
    if any(mine and mine[0].kind == "recv" for mine in seen.programs):
        return True
    counts = Counter((step.rank, step.kind) for step in seen.steps)
    return len(set(counts.values())) == 1


def _sends_its_own_input_first(program: list[Step]) -> bool:
    for step in program:
        if step.kind == "send":
            return all(set(whose) == {step.rank} for _, whose in step.parts[0] or ())
    return False


def _numbers_by_kind(kinds: list[int]) -> list[int]:
    """Number a rank's sends from 0, and likewise its receives."""
    earlier: Counter[int] = Counter()
    numbers = []
    for kind in kinds:
        numbers.append(earlier[kind])
        earlier[kind] += 1
    return numbers
