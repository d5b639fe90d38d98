"""The record of a dry run on symbolic data: whose gradients each message and each chunk holds."""

from dataclasses import dataclass, field
from typing import Any

# ((chunk, ranks whose gradients it sums), ...), with a rank repeated if counted twice. None if it is no such sum.
Contents = tuple[tuple[int, tuple[int, ...]], ...] | None


@dataclass(frozen=True)
class Provenance:
    """What `runs.tracer` saw. Lists are indexed by rank, then by event in program order or by chunk."""

    ranks: int
    chunks: int
    rounds: int
    kinds: list[list[int]]  # SEND or RECV
    peers: list[list[int]]
    nbytes: list[list[int]]
    starts: list[list[int]]  # the round of each event
    messages: list[list[list[Contents]]]  # per array in the message
    changes: list[list[list[tuple[int, Contents]]]]  # (chunk, new contents): before the first event, then after each
    final: list[list[Contents] | None]  # of the returned chunks
    finished: list[int]  # the ranks that returned
    ended: dict[str, Any] | None  # what stopped the run early
    # The rest is filled in only for diagnosis.
    lines: list[list[int]]
    lent: list[list[list[int]]]  # the chunks whose memory was passed to send
    rewritten: list[list[int | None]]  # the event after which that memory first changed
    pending: list[tuple[int, int] | None]  # (peer, line) of a receive that never finished
    returned: list[str]  # a description of the return value
    weights: list[list[list[float]] | None]  # each rank's coefficient in each returned chunk
    borrowed: list[str]  # built-in algorithms that communicated on the function's behalf
    # By event, the `layout` of those messages that are more than plain chunks.
    packed: list[dict[int, list[tuple[Contents, int, int]]]] = field(default_factory=list)
    delegated: list[list[int]] = field(default_factory=list)  # the events that a `borrowed` algorithm made
    # The sum of the coefficients in each returned chunk, such as P in a sum and 1 in a mean. Always filled in.
    totals: list[list[float]] = field(default_factory=list)
    # The distinct largest coefficients of the arrays that were sent: only 1 unless the code scales or repeats inputs.
    factors: list[float] = field(default_factory=list)

    def layout(self, rank: int, place: int) -> list[tuple[Contents, int, int]]:
        """For each array in a message: its contents, and the numbers of other elements before and after them."""
        if self.packed and place in self.packed[rank]:
            return self.packed[rank][place]
        return [(held, 0, 0) for held in self.messages[rank][place]]

    @property
    def followed(self) -> bool:
        """Whether the contents of every message are known."""
        return all(None not in message for messages in self.messages for message in messages)
