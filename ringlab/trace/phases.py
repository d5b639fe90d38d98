"""Standard names for the phases of a collective, worked out from its trace."""

from typing import Any


def phase_names(trace: Any) -> dict[str, str]:
    """Map the values of `Trace.phase` to the names that MPI and NCCL use.

    A ring is a reduce-scatter and an all-gather; a star or a tree is a reduce and a broadcast.
    """
    if _scatters(trace):
        return {"adding": "reduce-scatter", "copying": "all-gather"}
    return {"adding": "reduce", "copying": "broadcast"}


def _scatters(trace: Any) -> bool:
    """Whether the sums are completed on most of the ranks rather than on a few roots."""
    owners: dict[int, int] = {}
    for event, changes in zip(trace.events, trace._effects, strict=True):
        for chunk, terms in changes:
            if len(set(terms)) == trace.ranks:
                owners.setdefault(chunk, event.rank)
    if len(owners) == trace.nchunks:
        return bool(2 * len(set(owners.values())) > trace.ranks)
    # The run stopped early or is only one phase, so go by the size of its messages.
    return all(len(event.chunks or ()) < trace.nchunks for event in trace.events)
