"""The simulated runs from which the exam takes its answers.

Sizes are in MB and times in microseconds. One array element stands for 1 MB, and the clock counts exactly.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from fractions import Fraction
from typing import Any

import numpy as np

import ringlab as rl

BYTES_PER_ELEMENT = 8
Stage = Callable[[Any, np.ndarray], np.ndarray]  # a rank's communicator and data -> its new data


@dataclass(frozen=True)
class Counts:
    """What a run sent."""

    rounds: int
    message: int  # the largest
    sent: int  # by the busiest rank


def whole(number: Any) -> int:
    """Return a number as an int. A question whose answer has a fraction is a mistake, so it is never rounded."""
    nearest: int = round(number)
    if abs(number - nearest) > 1e-6:
        raise ValueError(f"{number} is not a whole number")
    return nearest


def network(latency: int, bandwidth: int | None, slow: tuple[int, int, int] | None = None) -> rl.Network:
    """Return links of `bandwidth` GB/s (None: unlimited). `slow` is one link's sender, latency and bandwidth."""

    def beta(rate: int | None) -> Fraction:
        return Fraction(1000, rate * BYTES_PER_ELEMENT) if rate else Fraction(0)

    links = {(slow[0], slow[0] + 1): (slow[1], beta(slow[2]))} if slow else {}
    return rl.Network(alpha=latency, beta=beta(bandwidth), links=links)


def grouped_network(ranks: int, members: int, latency: int, within: int, between: int) -> rl.Network:
    """Return links of `within` GB/s among every `members` consecutive ranks, and of `between` GB/s elsewhere."""
    pairs = [(a, b) for a in range(ranks) for b in range(ranks) if a != b and a // members == b // members]
    fast = dict.fromkeys(pairs, (latency, network(latency, within).beta))
    return rl.Network(alpha=latency, beta=network(latency, between).beta, links=fast)


def launch(stages: Sequence[Stage], ranks: int, size: int, links: rl.Network) -> Any:
    """Run the stages one after another. Rank r starts with (r + 1) * [0, 1, 2, ...]."""

    def program(comm: Any) -> np.ndarray:
        data: np.ndarray = (comm.rank + 1.0) * np.arange(size)
        for stage in stages:
            data = stage(comm, data)
        return data

    return rl.launch(program, ranks, "virtual", network=links, progress=False)


def time(stages: Sequence[Stage], ranks: int, size: int, links: rl.Network) -> int:
    return whole(launch(stages, ranks, size, links).seconds)


def count(stage: Stage, ranks: int, size: int) -> Counts:
    run = launch([stage], ranks, size, network(1, None))  # every message takes 1, so the clock counts rounds
    largest = max(event.nbytes for event in run.trace.events)
    return Counts(whole(run.seconds), largest // BYTES_PER_ELEMENT, max(run.sent) // BYTES_PER_ELEMENT)


def collective(algorithm: Callable[..., Any], peers: Callable[[int], range] | None = None) -> Stage:
    """Return a stage in which each rank runs an `f(chunks, rank, send, recv)` with its `peers`, by default everyone."""

    def stage(comm: Any, data: np.ndarray) -> np.ndarray:
        group = peers(comm.rank) if peers else range(comm.size)
        chunks = algorithm(
            np.split(data.copy(), len(group)),
            group.index(comm.rank),
            lambda message, dst: comm.send(message, group[dst]),
            lambda src: comm.recv(group[src]),
        )
        return np.concatenate(chunks)

    return stage


RING, STAR = collective(rl.ring_allreduce), collective(rl.star_allreduce)
PHASES = {"reduce-scatter": collective(rl.reduce_scatter), "all-gather": collective(rl.all_gather)}


def two_level(groups: int, members: int, inside: str, across: str) -> list[Stage]:
    """Return an all-reduce's stages: inside each group ("ring" or "chain"), across groups, and inside again."""

    def own_group(rank: int) -> range:
        return range(rank - rank % members, rank - rank % members + members)

    def chain_up(comm: Any, data: np.ndarray) -> np.ndarray:
        if comm.rank % members > 0:
            data = data + comm.recv(comm.rank - 1)
        if comm.rank % members < members - 1:
            comm.send(data, comm.rank + 1)
        return data

    def chain_down(comm: Any, data: np.ndarray) -> np.ndarray:
        if comm.rank % members < members - 1:
            data = comm.recv(comm.rank + 1)
        if comm.rank % members > 0:
            comm.send(data, comm.rank - 1)
        return data

    def middle(comm: Any, data: np.ndarray) -> np.ndarray:
        summed = collective(rl.ALGORITHMS[across], lambda rank: range(rank % members, groups * members, members))
        if inside == "chain":
            return summed(comm, data) if comm.rank % members == members - 1 else data
        chunks, owned = np.split(data, members), (comm.rank + 1) % members
        chunks[owned] = summed(comm, chunks[owned])
        return np.concatenate(chunks)

    if inside == "chain":
        return [chain_up, middle, chain_down]
    return [collective(rl.reduce_scatter, own_group), middle, collective(rl.all_gather, own_group)]


def trace_ring(inputs: Sequence[Sequence[int]], successor: Sequence[int], first: Sequence[int]) -> list[Any]:
    """Run a ring with any wiring. Entry [rank][round] is the index of the chunk sent, and the chunks afterwards."""

    def program(comm: Any) -> list[tuple[int, list[int]]]:
        chunks, sent, history = list(inputs[comm.rank]), first[comm.rank], []
        for k in range(2 * (comm.size - 1)):
            comm.send(np.array([sent, chunks[sent]]), successor[comm.rank])
            arrived, value = comm.recv(successor.index(comm.rank)).tolist()
            chunks[arrived] = chunks[arrived] + value if k < comm.size - 1 else value
            history.append((sent, chunks.copy()))
            sent = arrived
        return history

    return list(rl.launch(program, len(inputs), "virtual", progress=False).outputs)


def run_listing(lines: Sequence[str], ranks: int, chunk: int) -> tuple[list[int], list[int]]:
    """Run the printed function `ring` on powers of ten. Return one chunk's senders in order, and its final values."""
    names: dict[str, Any] = {"__name__": "__main__"}
    exec("\n".join(lines), names)
    run = rl.run(names["ring"], [np.full(ranks, 10.0**rank) for rank in range(ranks)], wire="virtual")
    sends = sorted((one.round, one.rank) for one in run.trace.events if one.kind == "send" and chunk in one.chunks)
    return [rank for _, rank in sends], [whole(output[chunk]) for output in run.outputs]
