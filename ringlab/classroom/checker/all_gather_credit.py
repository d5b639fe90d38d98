"""Partial credit for a correct all-gather that follows a wrong reduce-scatter."""

from .observed_steps import Seen


def copies_of_incomplete_sums(seen: Seen) -> int:
    """Return how many copies an all-gather made of chunks whose sums were never complete.

    A chunk counts if one rank's value of it has reached all others. A broadcast of one rank's input does not count.
    """
    if None in seen.weights or len(_sources(seen)) < 2:
        return 0
    everybody = tuple(range(seen.ranks))
    completed = {slot for step in seen.steps for slot, _, after in step.changes if after == ((slot, everybody),)}
    gathered = [slot for slot in everybody if slot not in completed and _is_gathered(seen, slot)]
    return len(gathered) * (len(everybody) - 1)


def _sources(seen: Seen) -> set[int]:
    """The ranks whose inputs are in rank 0's result."""
    weighted = {rank for weights in seen.weights[0] for rank, weight in enumerate(weights) if weight}
    misplaced = {rank for held in seen.held[0] for _, ranks in held or () for rank in ranks}
    return weighted | misplaced


def _is_gathered(seen: Seen, slot: int) -> bool:
    """Whether all ranks end with the same value in this chunk, and all but one have received it as it is."""
    held, weights = seen.held[0][slot], seen.weights[0][slot]
    if not held and not any(weights):
        return False
    for rank in range(seen.ranks):
        if seen.held[rank][slot] != held or seen.weights[rank][slot] != weights:
            return False
    receivers = {step.rank for step in seen.steps if step.kind == "recv" and held in step.parts}
    return len(receivers) >= len(seen.held) - 1
