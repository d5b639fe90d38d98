"""The last test of homework whose results are right: does it wait for each request, and in time?

A message may fill its buffer at any moment between the receive's post and its wait. In these rehearsals it comes as
late as it can, and then as early as it can, which is on a rank that lags behind all others.
A receive from any source may get any sender's message first, so such code is also rehearsed in other orders.
"""

import functools
import warnings
from collections.abc import Callable
from typing import Any

import numpy as np

from ...interop.homework.adapter import Adapter
from ...interop.homework.mailbox import Array, Mailbox, Transfer
from ...interop.homework.rehearsal import Rehearsal, RehearsedRank
from ...interop.homework.watched import user_frames
from ...ranks.serialization.arrivals import load
from ...ranks.serialization.shipping import ship
from ...utils import validate
from ...verdicts import RankKilled, Stall
from ..feedback.rerun import capturing_prints, run_job
from . import numeric_runs
from .finding import Finding

Site = tuple[str, int, int]  # a file, a line and an instruction; a blocking call posts and waits at the same one
Fault = tuple[str, str, int | None, Site]  # a family, a text, the rank if it is known, and where the request was posted
RACE = "a receive's buffer is used before its wait, so the result is wrong if the message arrives {}"
ORDER = "it receives from any source, and is right only if the messages arrive in a particular order"
ALL_LAG = 4  # with more ranks than this, only the first and the last take a turn at lagging
MAX_LATE = 8  # ranks that each take a turn at arriving last at a receive from any source


def judge(function: Adapter, ranks: int, what: str, shift: int, op: str, timeout: float) -> Finding | None:
    """Return the finding with this number of ranks, if any."""
    length = ranks if function.scalar_chunks else ranks * ranks + (not function.divisible)
    inputs = np.random.default_rng(ranks).integers(1, 1000, (ranks, length)).astype(function.input_dtype)
    cases, shipped = [numeric_runs.Case(list(inputs))], bytes(ship(function))
    for case in numeric_runs.extreme_cases(cases, op) if op in numeric_runs.EXTREMES else cases:
        args = function, shipped, case.buffers, numeric_runs.reference(case, what, shift)[0], what == "reduce_scatter"
        try:
            with capturing_prints(), warnings.catch_warnings(action="ignore"):
                fault = run_job(_find_fault, args, ranks, validate.Limits.of(timeout))["value"]
        except (Stall, RankKilled):  # the time and the memory were enough for a single run
            return None
        if fault:
            family, text, rank, (file, line, _) = fault
            return Finding("WRONG_RESULT", family, text, rank, line=line, file=file, where="Follow this request.")
    return None


class _TimedRank(RehearsedRank):
    """Fills a receive's buffer in its wait, or as soon as it is matched if it was posted at an `early` site."""

    def __init__(
        self, early: set[Site], slow: int | None, pauses: bool, progress: Callable[[int], None], *rest: Any
    ) -> None:
        super().__init__(*rest)
        self._early, self.lags, self._progress = early, self.rank == slow, progress
        self._pauses = pauses  # after each post, so that the other ranks keep up
        self.wildcard: Site | None = None  # of its first receive from any source
        self.requests: dict[Transfer, Site] = {}  # those that have been neither waited for nor freed
        self.exposed: set[Site] = set()  # of the receives that were pending while the student's code ran

    def isend(self, value: Any, peer: int, tag: int, pickled: bool = False, context: int = 0) -> Transfer:
        return self._post(super().isend(value, peer, tag, pickled, context))

    def irecv(self, buffer: Array | None, peer: int | None, tag: int | None, context: int = 0) -> Transfer:
        if peer is None and self.wildcard is None:
            self.wildcard = _site()
        return self._post(super().irecv(buffer, peer, tag, context))

    def wait(self, transfer: Transfer) -> Any:
        value = super().wait(transfer)
        if transfer.buffer is not None and self.requests[transfer] != _site():
            self.exposed.add(self.requests[transfer])
        self.free(transfer)
        return value

    def free(self, transfer: Transfer) -> None:
        if self.requests.pop(transfer) not in self._early and transfer.number is not None:
            self._deliver(transfer)

    def _post(self, transfer: Transfer) -> Transfer:
        self._progress(self.rank)
        self.requests[transfer] = _site()
        if self._pauses:
            self._rehearsal.steps += 1
            self._rehearsal.scheduler.switch()
        self._until(lambda: True)
        return transfer

    def _deliver(self, receive: Transfer) -> None:
        if receive not in self.requests or self.requests[receive] in self._early:
            super()._deliver(receive)

    def _until(self, done: Callable[[], bool]) -> None:
        """A lagging rank also lets the others get as far as they can, and takes the messages that they send."""
        super()._until(done)
        before = None
        while self.lags and before != len(self._posted):
            before = len(self._posted)
            self._rehearsal.steps += 1
            self._rehearsal.scheduler.switch()
            self._match()
            self._rehearsal.steps += 1


def _find_fault(
    progress: Callable[[int], None],
    function: Adapter,
    shipped: bytes,
    inputs: list[Array],
    expected: Array,
    scattered: bool,
) -> Fault | None:
    """A wrong result counts only if the same schedule is right with the opposite timing."""
    copies: list[Adapter] = [function, *(load(shipped) for _ in inputs[1:])]  # each has its own globals

    def play(mailbox: Mailbox, data: Array) -> Array:
        return copies[mailbox.rank]._play(mailbox, data)

    def rehearse(early: set[Site], slow: int | None = None, pauses: bool = False, backwards: bool = False) -> list[Any]:
        make_rank = functools.partial(_TimedRank, early, slow, pauses, progress)
        return Rehearsal(play, [one.copy() for one in inputs], make_rank=make_rank, backwards=backwards).ranks

    def is_right(ranks: list[_TimedRank]) -> bool:
        if not all(rank.returned and rank.result.shape == expected.shape for rank in ranks):
            return False
        right = np.isclose([rank.result for rank in ranks], expected, rtol=1e-5)
        return bool(right.any(axis=0).all() if scattered else right.all())

    ranks = rehearse(set())
    for rank in ranks if all(rank.returned for rank in ranks) else ():
        for transfer, site in rank.requests.items():
            call = "send" if transfer.sending else "receive"
            return "never_waited", f"rank {rank.rank} never waits for a non-blocking {call}", rank.rank, site
    sites = {site for rank in ranks for site in (*rank.exposed, *rank.requests.values())}
    for pauses in (False, True) if sites and not is_right(ranks) else ():
        if is_right(rehearse(sites, pauses=pauses)) and not is_right(rehearse(set(), pauses=pauses)):
            needed = (one for one in sorted(sites) if not is_right(rehearse(sites - {one}, pauses=pauses)))
            return "pending_receive", RACE.format("late"), None, next(needed, min(sites))
    exposed = [rank.rank for rank in ranks if rank.exposed]
    for slow in exposed if len(exposed) <= ALL_LAG else (exposed[0], exposed[-1]):
        if not is_right(rehearse(sites, slow)) and is_right(rehearse(set(), slow)):
            site = next((one for one in sorted(sites) if not is_right(rehearse({one}, slow))), min(sites))
            return "pending_receive", RACE.format("early"), slow, site
    wildcard = next((rank.wildcard for rank in ranks if rank.wildcard), None)
    if wildcard and is_right(ranks):
        late = range(min(len(ranks), MAX_LATE))
        others = [functools.partial(rehearse, set(), slow) for slow in late]
        if not all(is_right(other()) for other in (functools.partial(rehearse, set(), backwards=True), *others)):
            return "arrival_order", ORDER, None, wildcard
    return None


def _site() -> Site:
    return next(((one.f_code.co_filename, one.f_lineno, one.f_lasti) for one in user_frames()), ("", 0, 0))
