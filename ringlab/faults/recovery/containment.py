"""A hierarchical all-reduce on real processes that repairs only the group in which a rank died.

Each group and the ring of group leaders is a process group with its own links, supervised on its own. Partial sums
stay in the ranks' memory: the caller only decides who runs which phase.
"""

import copy
import os
import time
from collections.abc import Sequence
from concurrent.futures import Executor, ThreadPoolExecutor
from dataclasses import dataclass
from typing import Any

import numpy as np

from ...programs.launch import launch
from ...programs.team import Team
from ...ranks.reduction import check_array, promoted
from ...runs.wraps import check_wraps
from ...utils import validate
from ...utils.entry_point import door
from ...verdicts import BadInput, NoResource, RankExited, RankKilled, Stall
from ..orders import Fault

GROUP, LEADERS, BROADCAST = "group sum", "leaders' sum", "broadcast"
_sums: dict[str, Any] = {}  # on a rank: its latest result of each phase


@dataclass(frozen=True)
class Stage:
    """One phase, run by one or more rings at the same time.

    Attributes
    ----------
    phase
        "group sum", "leaders' sum" or "broadcast".
    rings
        The ranks of each ring that took part.
    waiting
        The living ranks that had nothing to do.
    lost
        The ranks found dead in this stage.
    repeated
        Whether this phase had been attempted before.
    messages, seconds
        Messages sent by the rings that finished, and the measured duration including any repair.
    """

    phase: str
    rings: tuple[tuple[int, ...], ...]
    waiting: tuple[int, ...]
    lost: tuple[int, ...]
    repeated: bool
    messages: int
    seconds: float


@dataclass(frozen=True, repr=False, eq=False)
class ContainmentResult:
    """The result of `resilient_allreduce`; it prints as a table of stages. Ranks keep their original numbers.

    Attributes
    ----------
    outputs
        For each surviving rank, the sum of the survivors' inputs.
    stages
        What ran, in order.
    reformed
        The ranks of each ring that needed new links.
    pids
        For each rank, the ids of the processes that answered for it.
    """

    outputs: dict[int, Any]
    stages: tuple[Stage, ...]
    reformed: tuple[tuple[int, ...], ...]
    pids: dict[int, set[int]]

    @property
    def lost(self) -> tuple[int, ...]:
        """The ranks that died."""
        return tuple(sorted(rank for stage in self.stages for rank in stage.lost))

    @property
    def repeated_messages(self) -> int:
        """Messages sent in stages that had to be repeated."""
        return sum(stage.messages for stage in self.stages if stage.repeated)

    def __repr__(self) -> str:
        rows = [("phase", "working", "waiting", "lost")]
        for one in self.stages:
            rows.append((one.phase + " again" * one.repeated, _rings(one.rings), _list(one.waiting), _list(one.lost)))
        widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
        table = ["   ".join(map(str.ljust, row, widths)).rstrip() for row in rows]
        summary = f"re-formed: {_rings(self.reformed) or 'nothing'}; messages repeated: {self.repeated_messages}"
        return "\n".join([*table, summary])


def _list(ranks: Sequence[int]) -> str:
    return " ".join(map(str, ranks)) or "-"


def _rings(rings: Sequence[Sequence[int]]) -> str:
    return " ".join(f"[{_list(ring)}]" for ring in rings)


@door
def resilient_allreduce(
    inputs: Sequence[Any],
    group_size: int | None = None,
    faults: Sequence[Fault] = (),
    wire: str = "pipe",
    timeout: float = 10.0,
) -> ContainmentResult:
    """Sum arrays on real processes, repairing only the rings that lose a rank.

    With m groups of g ranks, each group runs a ring all-reduce (2(g-1) rounds), the lowest ranks of the groups run
    another (2(m-1) rounds), and these leaders send the total to their groups (1 round). When a rank dies, its group
    re-forms and sums again while the other groups keep their partial sums. The later phases then run, or run again.

    Parameters
    ----------
    inputs
        One array per rank, all of the same shape and dtype.
    group_size
        Consecutive ranks per group. By default all ranks form one flat ring.
    faults
        For example ``[rl.faults.crash(rank=4, round=1)]``. Rounds count from 0 through all three phases. A fault in a
        round in which its rank is idle takes effect when that rank next communicates.
    wire
        "pipe" or "shm".
    timeout
        Seconds after which a silent rank counts as dead.

    Raises
    ------
    BadInput
        If `group_size` does not divide the number of ranks, or a fault could never take effect.
    NoResource
        If no rank survives.
    """
    inputs = validate.several("inputs", inputs, "arrays")
    arrays = promoted(inputs, [check_array(x, rank) for rank, x in enumerate(inputs)])
    ranks, timeout = validate.ranks(len(arrays)), validate.timeout(timeout)
    if len({(x.shape, x.dtype) for x in arrays}) > 1:
        raise BadInput("the inputs differ in shape or dtype", "give every rank an array of the same shape and dtype")
    size = ranks if group_size is None else validate.whole("group_size", group_size, 1, ranks)
    if ranks % size:
        divisors = ", ".join(str(n) for n in range(1, ranks + 1) if ranks % n == 0)
        raise BadInput(f"group_size={size} does not divide {ranks} ranks", f"use one of {divisors}")
    first_round = {GROUP: 0, LEADERS: 2 * (size - 1), BROADCAST: 2 * (size - 1) + 2 * (ranks // size - 1)}
    rounds, faults = first_round[BROADCAST] + (1 < size < ranks), check_wraps(faults, ranks)
    for fault in faults:
        if not isinstance(fault, Fault) or fault.round >= rounds:
            raise BadInput(f"{fault} would never take effect", f"this all-reduce has {rounds} rounds, counted from 0")
    # The team closes first, which ends the calls that the threads are waiting in.
    with ThreadPoolExecutor(ranks // size) as threads, Team(ranks, wire=wire, limit=max(timeout, 5.0)) as team:
        groups = [team.subgroup(range(first, first + size)) for first in range(0, ranks, size)]
        leaders = team.subgroup(range(0, ranks, size)) if len(groups) > 1 else None
        return _Coordinator(groups, leaders, threads, arrays, faults, first_round, timeout).run()


@dataclass
class _Coordinator:
    groups: list[Team]
    leaders: Team | None
    threads: Executor
    inputs: list[Any]
    faults: Sequence[Fault]
    first_round: dict[str, int]
    timeout: float

    def __post_init__(self) -> None:
        self.stages: list[Stage] = []
        self.reformed: list[tuple[int, ...]] = []
        self.outputs: dict[int, Any] = {}
        self.pids: dict[int, set[int]] = {}
        self.stale = self.groups  # the groups that hold no valid partial sum

    def run(self) -> ContainmentResult:
        done = False
        while not done:
            done = not self.stale or self._stage(GROUP, self.stale)
            if done and self.leaders:
                done = self._stage(LEADERS, [self.leaders]) and self._stage(BROADCAST, self.groups)
        outputs = {rank: self.outputs[rank] for group in self.groups for rank in group.members}
        return ContainmentResult(outputs, tuple(self.stages), tuple(self.reformed), self.pids)

    def _stage(self, phase: str, teams: list[Team]) -> bool:
        """Run a phase in these rings at the same time, and repair those that fail. Return whether none did."""
        begin, rings = time.perf_counter(), tuple(team.members for team in teams)
        working = {rank for ring in rings for rank in ring}
        waiting = tuple(rank for group in self.groups for rank in group.members if rank not in working)
        outcomes = list(self.threads.map(lambda team: self._attempt(phase, team), teams))
        lost, messages = tuple(rank for _, dead in outcomes for rank in dead), sum(sent for sent, _ in outcomes)
        self._reform(lost)
        repeated = any(stage.phase == phase for stage in self.stages)
        self.stages.append(Stage(phase, rings, waiting, lost, repeated, messages, time.perf_counter() - begin))
        return not lost

    def _attempt(self, phase: str, team: Team) -> tuple[int, list[int]]:
        """Run a phase in one ring. Return the messages sent and the ranks lost."""
        inputs = [self.inputs[rank] for rank in team.members] if phase == GROUP else []
        faults = [copy.copy(fault) for fault in self.faults if fault.rank in team.members]
        for fault in faults:
            fault.rank = team.members.index(fault.rank)
        args = phase, inputs, faults, self.first_round[phase], phase == BROADCAST or not self.leaders
        try:
            returned = launch(_run_phase, world=team, args=args, timeout=self.timeout, progress=False)
        except (RankKilled, RankExited, Stall) as error:
            return 0, team.repair(error.rank)
        for rank, (pid, output) in zip(team.members, returned, strict=True):
            self.outputs[rank] = output
            self.pids.setdefault(rank, set()).add(pid)
        return sum(returned.messages), []

    def _reform(self, lost: tuple[int, ...]) -> None:
        """Give new links to the rings whose members have changed."""
        members = {group: tuple(rank for rank in group.members if rank not in lost) for group in self.groups}
        self.groups = [group for group in self.groups if members[group]]
        if not self.groups:
            raise NoResource("no rank survived the all-reduce", "inject fewer faults than there are ranks")
        self.stale = [group for group in self.groups if members[group] != group.members]
        if self.leaders:
            members[self.leaders] = tuple(members[group][0] for group in self.groups)
        for team, ranks in members.items():
            if ranks and ranks != team.members:
                team.form(ranks)
                self.reformed.append(ranks)


def _run_phase(comm: Any, phase: str, inputs: list[Any], faults: list[Fault], first_round: int, last: bool) -> Any:
    """On a rank: run one phase. Return the process id and, after the last phase, the result."""
    events = 1 if phase == BROADCAST else 4 * (comm.size - 1)  # a ring sends and receives once per round
    comm.wrap(faults, [first_round + event // 2 for event in range(events)])
    if phase != BROADCAST:
        _sums[phase] = comm.allreduce(inputs[comm.rank] if phase == GROUP else _sums[GROUP], algorithm="ring")
    elif comm.rank == 0:
        _sums[phase] = _sums[LEADERS]
        for member in range(1, comm.size):
            comm.send(_sums[phase], member)
    else:
        _sums[phase] = comm.recv(0)
    return os.getpid(), np.asarray(_sums[phase]) if last else None
