"""Who is at it and who waits, in words: for the bar of a call that takes long, and for one that was given up."""

from ...verdicts.wording import ranks_of
from ...wires.record import CURRENT
from .reports import frame_in_words


def awaited(pending, stuck):
    """'waiting for rank 2', where others wait for a few that do not; else ''."""
    busy = sorted(set(pending) - set(stuck))
    return f"waiting for {ranks_of(busy)}" if stuck and 0 < len(busy) <= 2 else ""


def were_doing(ranks, blocks, pending, stuck):
    """What ranks did that had not finished: 'rank 2 was at line 4 in ring, ranks 0 and 1 waited'; '' when none tells.

    ranks: `Worker`s, asked where they are.  blocks: their parts of the record, which know who is played where one
    process plays all ranks.
    """
    for rank in sorted(set(pending) - set(stuck)):
        where = ranks[rank].where()
        if where:
            current = blocks[rank].state[CURRENT]
            who = f"rank {current if current >= 0 else rank} was at {frame_in_words(where[-1])}"
            return f"{who}, {ranks_of(sorted(stuck))} waited" if stuck else who
    return f"{ranks_of(sorted(stuck))} waited" if stuck else ""
