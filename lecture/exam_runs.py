"""The simulated runs from which the exam takes its answers.

Sizes are in MB and times in microseconds. One array element stands for 1 MB, and the clock counts exactly.
"""

import itertools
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
    """Return an all-reduce's stages: inside each group, across groups, and inside again.

    One level is a "ring", and the other a "chain" or a "star".
    """

    def own_group(rank: int) -> range:
        return range(rank - rank % members, rank - rank % members + members)

    def team(rank: int) -> range:
        return range(rank % members, groups * members, members)

    def ring_of_last_members(comm: Any, data: np.ndarray) -> np.ndarray:
        if comm.rank % members < members - 1:
            return data
        return collective(rl.ring_allreduce, team)(comm, data)

    def sum_owned_chunk(comm: Any, data: np.ndarray) -> np.ndarray:
        chunks, owned = np.split(data, members), (comm.rank + 1) % members
        for stage in reduce_and_broadcast(across, team):
            chunks[owned] = stage(comm, chunks[owned])
        return np.concatenate(chunks)

    if inside == "ring":
        return [collective(rl.reduce_scatter, own_group), sum_owned_chunk, collective(rl.all_gather, own_group)]
    reduce, broadcast = reduce_and_broadcast(inside, own_group)
    return [reduce, ring_of_last_members, broadcast]


def reduce_and_broadcast(shape: str, peers: Callable[[int], range]) -> tuple[Stage, Stage]:
    """Return a stage that sums whole arrays on the last of the `peers`, and one that sends the sum back."""

    def hops(rank: int) -> list[tuple[int, int]]:
        group = peers(rank)
        if shape == "chain":
            return list(itertools.pairwise(group))
        return [(member, group[-1]) for member in group[:-1]]

    def reduce(comm: Any, data: np.ndarray) -> np.ndarray:
        for src, dst in hops(comm.rank):
            if comm.rank == src:
                comm.send(data, dst)
            elif comm.rank == dst:
                data = data + comm.recv(src)
        return data

    def broadcast(comm: Any, data: np.ndarray) -> np.ndarray:
        for dst, src in reversed(hops(comm.rank)):
            if comm.rank == src:
                comm.send(data, dst)
            elif comm.rank == dst:
                data = comm.recv(src)
        return data

    return reduce, broadcast


def ring_sums(
    inputs: Sequence[int],
    adds: str = "float64",
    sends: str = "float64",
    gathers: str = "float64",
    scale: int = 1,
    offset: int = 0,
) -> list[float]:
    """Return the complete chunks of a ring in which rank r starts with `inputs[r]` in every chunk.

    The reduce-scatter `adds` and `sends` in these formats, and the all-gather uses `gathers`. The largest input is
    reduced by `offset` and all are divided by `scale`; both are undone in the result.
    """

    def program(comm: Any) -> list[float]:
        data = np.full(comm.size, inputs[comm.rank], adds)
        if inputs[comm.rank] == max(inputs):
            data -= offset
        chunks = np.split(data / scale, comm.size)
        chunks = rl.reduce_scatter(chunks, comm.rank, lambda chunk, dst: comm.send(chunk.astype(sends), dst), comm.recv)
        data = PHASES["all-gather"](comm, np.concatenate(chunks).astype(gathers))
        return [float(value) for value in data * scale + offset]

    return list(rl.launch(program, len(inputs), "virtual", progress=False).outputs[0])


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
