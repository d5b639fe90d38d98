"""What `supervise` needs: a group of ranks, and a policy that says what becomes of them after a failure."""

from abc import ABC, abstractmethod
from contextlib import AbstractContextManager
from typing import Any, Protocol

from ..verdicts import RinglabError
from ..wires.record import Block


class Group(ABC):
    """`size` connected ranks: a `ProcessGroup` on this machine, or the group of a backend's own launcher."""

    id = 0  # tells a worker which of its groups a call is for
    disposable = False  # fresh ranks are cheap enough to replace these after any call that could have changed them
    clock_error = 0.0  # seconds by which the clocks of the ranks may disagree
    pending = ""  # while `start` waits in a scheduler's queue: what the scheduler says
    cancelled = False  # nobody waits for `start` any more, so it may give up

    def __init__(self, size: int) -> None:
        self.size = size
        self.ranks: list[Any] = []  # a `Worker` or `FarRank` for each rank
        self.blocks: list[Block] = []  # each rank's wait state, events and output
        self.modules: dict[str, int] = {}  # the user's files that the ranks have loaded, with modification times
        self.wires_used: set[str] = set()  # the backends that calls have asked for
        self.busy = False  # a call is running, or was abandoned and may still be
        self.used = self.retired = False  # used: the ranks have run code that could have changed them

    @abstractmethod
    def start(self) -> None:
        """Start and connect the ranks. The caller must `end` the group even if this raises."""

    @abstractmethod
    def poll(self, seconds: float) -> None:
        """Exchange pending control messages with the ranks, waiting at most `seconds` for one."""

    @abstractmethod
    def kill(self) -> None:
        """Kill all ranks. Safe from any thread."""

    @abstractmethod
    def end(self) -> None:
        """Kill all ranks and release what they shared. No call may be running."""

    @abstractmethod
    def forget(self) -> None:
        """In a forked child: close the inherited descriptors and leave the ranks to the parent."""

    def connect(self, wire: str) -> Any:
        """Make sure that the ranks have this backend's links; return `Links.shared`."""
        return None

    def fate(self) -> RinglabError | None:
        """The error to report if something other than a rank has ended the group."""
        return None

    @property
    def intact(self) -> bool:
        """Whether our descriptors are still ours: user code may have closed all files and opened others."""
        return all(rank.intact for rank in self.ranks)

    @property
    def usable(self) -> bool:
        """Whether all ranks are alive and idle."""
        idle = len(self.ranks) == self.size and self.intact and not self.busy and not self.retired
        return idle and all(rank.alive and rank.channel.open for rank in self.ranks)


class FailurePolicy(Protocol):
    """The owner of a group: a `Pool` replaces all ranks after a failure, a `Team` keeps the survivors."""

    calls: int
    closed: bool

    def turn(self) -> AbstractContextManager[object]:
        """Exclusive use of the ranks for one call."""

    def ready(self, ranks: int = 1) -> Group:
        """A usable group for a call on `ranks` ranks."""

    def invalidate(self) -> None:
        """The call failed or left messages behind, so its links must not be used again."""

    def retire_used(self) -> None:
        """The call ran code that could have changed the ranks."""
