"""What every other rank sees of a fault, and when: one real all-reduce for each fault, its times from the ranks."""

import contextlib
import io
import time
from typing import Any, NamedTuple

import numpy as np

from ..algorithms import ALGORITHMS
from ..programs.launch import launch
from ..programs.team import Team
from ..runs.arguments import algorithm_name
from ..runs.probe import probe_of
from ..runs.wraps import check_rounds, check_wraps
from ..verdicts import BadInput, RinglabError, given
from ..verdicts.units import time_text
from ..verdicts.wording import listed


class Sight(NamedTuple):
    """One fault. fault: to order.  verdict: its name, or None when the call ended well.

    seconds: rank -> from the strike until that rank knew that something was wrong, or until it was done all the same.
    """

    fault: Any
    verdict: str | None
    seconds: dict

    @property
    def says(self):
        """What became of it, the same in every run."""
        others = listed(self.seconds)
        if self.verdict is None:
            return f"{self.fault.name}: nobody is told, and ranks {others} are late, all of them"
        how = "at the time limit" if self.verdict == "STALL" else "at once"
        return f"{self.fault.name}: {self.verdict}, and ranks {others} hear of it {how}"


class Witness:
    """What the others saw of several faults. sights: a Sight each."""

    def __init__(self, sights):
        self.sights = sights

    def __repr__(self):
        return "\n".join(sight.says for sight in self.sights)

    @property
    def at_once(self):
        """The names of the faults that the others heard of at once."""
        return [sight.fault.name for sight in self.sights if sight.verdict not in (None, "STALL")]

    def table(self):
        """Per fault and rank the time from the strike."""
        return "\n".join(
            f"{sight.fault.name:<10}"
            + "  ".join(f"rank {rank}: {time_text(seconds):>7}" for rank, seconds in sight.seconds.items())
            for sight in self.sights
        )

    def figure(self):
        """All of them on one axis of time."""
        from .figures.noticed import of_sights

        return of_sights([(sight.fault.name, sight.seconds) for sight in self.sights], f"{self!r}\n{self.table()}")


def witness(*faults, ranks=4, algorithm="ring", timeout=1.0):
    """Inject each of `faults` into its own all-reduce on real processes, and return the outcomes as a `Witness`.

    The faults come from `rl.faults`. `timeout` is the number of seconds after which a silent rank counts as failed.
    """
    ranks, timeout = given.ranks(ranks), given.timeout(timeout)
    algorithm = algorithm_name(algorithm)
    probe = probe_of(ALGORITHMS[algorithm], ranks)
    for fault in given.several("faults", faults, "faults"):
        if not hasattr(fault, "telling"):
            raise BadInput(f"{given.shown(fault)} strikes nobody here", "use rl.faults, as in rl.faults.crash(2, 1)")
    check_rounds(check_wraps(faults, ranks), probe)
    with Team(ranks, spares=min(len(faults), given.MAX_RANKS - ranks), limit=5.0) as team:
        return Witness([_seen(team, fault, algorithm, probe.starts, timeout) for fault in faults])


def _seen(team, fault, algorithm, starts, timeout):
    printed, verdict = io.StringIO(), None
    try:
        with contextlib.redirect_stdout(printed):
            job = fault.telling(), algorithm, starts
            knew = list(launch(_struck, world=team, args=job, timeout=timeout, progress=False))
    except RinglabError as error:
        now, verdict, members = time.perf_counter_ns(), error.verdict, team.members
        lost = team.repair(error.rank if verdict == "STALL" else None)
        knew = [team.heard.get(place) or now for place in members]  # who was not waiting heard it from the kernel
        spares = list(team.spares)
        team.form([spares.pop(0) if place in lost and spares else place for place in members])
    struck = [int(line.split()[-1]) for line in printed.getvalue().splitlines() if " struck " in line]
    others = [rank for rank in range(len(knew)) if rank != fault.rank]
    return Sight(fault, verdict, {rank: max(0, knew[rank] - struck[0]) / 1e9 for rank in others})


def _struck(comm, fault, algorithm, starts):
    """An all-reduce under a fault; when this rank was done, in nanoseconds."""
    comm.wrap([fault], starts[comm.rank])
    comm.allreduce(np.full(8, 10.0**comm.rank), algorithm=algorithm)
    return time.perf_counter_ns()
