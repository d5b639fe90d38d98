"""The identity of each process of an elastic run, while ranks die and are renumbered."""

from collections.abc import Sequence
from dataclasses import asdict, dataclass


@dataclass
class Member:
    """A process: its rank now (its last one if it is dead), and its rank at the start (None if it joined later)."""

    process: int
    rank: int
    original: int | None
    alive: bool = True


class Roster:
    """All processes that have been in the ring. A dead one stays listed until a new process takes its slot."""

    def __init__(self, ranks: int) -> None:
        self.members = tuple(range(ranks))
        self._known = {rank: Member(rank, rank, rank) for rank in self.members}

    def update(self, members: Sequence[int]) -> None:
        """Record the current ring, given as its processes in rank order."""
        for rank, process in enumerate(members):
            original = self._known[process].original if process in self.members else None
            self._known[process] = Member(process, rank, original)
        for process in set(self.members) - set(members):
            self._known[process].alive = False
        self.members = tuple(members)

    def cards(self) -> list[dict[str, int | None]]:
        """Return every process as plain data for the panel, always in the same order."""
        return [asdict(member) for member in self._known.values()]
