"""A supervised call: its configuration, its result, and the state that supervisor, watchdog and diagnosis share."""

import time
from collections.abc import Sequence
from dataclasses import dataclass

from ...utils.validate import Limits
from ...verdicts import RinglabError
from ...wires.record import EVENTS, MOVED, RankRecord
from ..interfaces import FailurePolicy, Group
from ..launching.process import Worker
from ..output import show_prints
from ..protocol import Done, Failure
from .monitor import Sight
from .reports import Story

TICK = 0.02  # seconds between two checks of the ranks' blocks


@dataclass(frozen=True, kw_only=True)
class CallConfig:
    """Where a call runs, and how it is supervised."""

    world: FailurePolicy  # owns the processes; usually a `Pool`
    ranks: int  # how many of its workers take part
    limits: Limits
    story: Story  # what the dry run predicts, so that errors can name rounds and chunks
    simulated_ranks: int = 0  # how many ranks the one worker simulates, if it does
    free_steps: int = 0  # steps that a simulation may take before the default deadline applies
    quiet: bool = False  # show neither the ranks' output nor a progress bar
    bar: bool = True  # show a progress bar if the call takes long


@dataclass(frozen=True, kw_only=True)
class CallResult:
    """Either each rank's reply, or the error that ended the call."""

    replies: Sequence[Done] = ()
    error: RinglabError | None = None
    records: Sequence[RankRecord] = ()  # copies of the blocks; empty if the call failed before GO
    unread: Sequence[tuple[int, int, int]] = ()  # (sender, receiver, count) of messages that nobody received
    seconds: float  # as the caller saw it, including loading

    def check(self) -> Sequence[Done]:
        """Return the replies, or raise the error."""
        if self.error is not None:
            raise self.error
        return self.replies


class Attempt:
    """One try at a call. If `may_repeat`, another follows when a worker turns out to have died beforehand."""

    def __init__(self, config: CallConfig, group: Group, may_repeat: bool) -> None:
        self.config = config
        self.group = group
        self.may_repeat = may_repeat
        self.ranks = range(config.ranks)
        self.workers: list[Worker] = group.ranks[: config.ranks]
        self.blocks = group.blocks[: config.ranks]  # each rank's part of the record, in shared memory
        self.sight = Sight(self.blocks)  # reads from the blocks who waits for whom
        self.done: dict[int, Done] = {}  # the replies so far, by rank
        self.failures: dict[int, Failure] = {}
        self.running = False  # whether GO has been sent
        self._begin = time.monotonic()
        self._steps_at_go = 0

    @property
    def seconds(self) -> float:
        """The time since this attempt began."""
        return time.monotonic() - self._begin

    def note_go(self) -> None:
        """From now on the blocks belong to this call, and their steps count."""
        self.running = True
        self._steps_at_go = self._all_steps()

    def steps(self) -> int:
        """The events since GO; or in a simulation, the simulator's steps."""
        return self._all_steps() - self._steps_at_go

    def _all_steps(self) -> int:
        counter = MOVED if self.config.simulated_ranks else EVENTS
        return sum(block.state[counter] for block in self.blocks)

    def events_of(self, rank: int) -> int:
        """How many sends and receives a rank has completed."""
        return int(self.blocks[rank].state[EVENTS])

    def finished(self) -> set[int]:
        """The ranks whose function has returned. Their replies may still be on the way."""
        return set(self.sight.done()) - self.failures.keys()

    def any_dead(self) -> bool:
        """Whether the operating system reports that a worker has ended."""
        return any(not worker.alive for worker in self.workers)

    def show_prints(self) -> None:
        """Show what the ranks have printed."""
        if not self.config.quiet:
            show_prints(self.blocks, self.config.simulated_ranks)
