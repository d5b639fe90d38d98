"""`rl.in_a_circle`: what becomes of an all-reduce when there is one cable from each rank to the next, and no other."""

from collections import Counter

from ..trace.trace import run_of
from ..utils.entry_point import door


@door
def in_a_circle(run):
    """Return the bandwidth term of a run, in units of S * beta, if its ranks were physically connected in a ring.

    A message takes the shorter way round and occupies every link on it; between opposite ranks, half goes each way.
    Links are full duplex, and a round lasts as long as its busiest link needs.

    Parameters
    ----------
    run
        The result of `rl.run`.
    """
    trace = run_of(run, "a circle").trace
    trace.need_whole()
    rounds: dict = {}
    for event in trace.events:
        if event.kind == "send":
            cables = rounds.setdefault(event.round, Counter())
            for cable, share in _way(event.rank, event.peer, run.ranks):
                cables[cable] += event.nbytes * share
    return sum(max(cables.values(), default=0) for cables in rounds.values()) / (run.outputs[0].nbytes or 1)


def _way(src, dst, ranks):
    """((cable, direction), share of the message) of every cable from `src` to `dst`; cable c begins at rank c."""
    there = (dst - src) % ranks
    back = ranks - there
    if there <= back:
        share = 0.5 if there == back else 1
        yield from ((((src + hop) % ranks, 1), share) for hop in range(there))
    if back <= there:
        share = 0.5 if there == back else 1
        yield from ((((dst + hop) % ranks, -1), share) for hop in range(back))
