"""Would a sequence of calls deadlock if no send completed before its receive was posted?

Gloo always works this way, and MPI does for large messages.
"""

from collections.abc import Sequence
from typing import Any, Literal, NamedTuple

from .mailbox import Transfer


class Call(NamedTuple):
    """One step of a rank, and the student's line that made it."""

    kind: Literal["post", "wait", "barrier"]
    transfer: Transfer | None
    line: int


def find_deadlock(programs: Sequence[Sequence[Call]]) -> dict[str, Any] | None:
    """Replay the calls of all ranks. If they get stuck, return the `ended` field of a provenance that says where."""
    position, barriers = [0] * len(programs), [0] * len(programs)
    posted: set[tuple[object, ...]] = set()

    def proceeds(rank: int, call: Call) -> bool:
        if (transfer := call.transfer) is None:
            posted.add((rank, barriers[rank]))
            complete = all((other, barriers[rank]) in posted for other in range(len(programs)))
            barriers[rank] += complete
            return complete
        posted.add((rank, transfer.sending, transfer.peer, transfer.number))
        return call.kind == "post" or (transfer.peer, not transfer.sending, rank, transfer.number) in posted

    before = None
    while before != (now := (sum(position), len(posted))):
        before = now
        for rank, program in enumerate(programs):
            while position[rank] < len(program) and proceeds(rank, program[position[rank]]):
                position[rank] += 1
    stuck = {rank: program[position[rank]] for rank, program in enumerate(programs) if position[rank] < len(program)}
    for rank, call in stuck.items():
        if call.transfer and call.transfer.sending:
            peer = call.transfer.peer
            text = f"rank {rank} waits in its send to rank {peer}, which {_state(stuck.get(peer))}"
            return blocked("blocking_send", f"deadlock unless sends are buffered: {text}", rank, call.line)
    for rank, call in stuck.items():
        if call.kind == "barrier":
            peer = next(other for other in range(len(programs)) if (other, barriers[rank]) not in posted)
            text = f"deadlock: rank {rank} waits in a barrier for rank {peer}, which {_state(stuck.get(peer))}"
            return blocked("barrier", text, rank, call.line)
    return None


def blocked(family: str, text: str, rank: int, line: int) -> dict[str, Any]:
    """Describe a deadlock for the checker."""
    return {"kind": "blocked", "family": family, "text": text, "rank": rank, "line": line}


def _state(call: Call | None) -> str:
    if call is None:
        return "has returned"
    if call.transfer is None:
        return "waits in a barrier"
    return f"waits to {'send to' if call.transfer.sending else 'receive from'} rank {call.transfer.peer}"
