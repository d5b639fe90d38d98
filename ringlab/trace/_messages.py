"""The messages of a trace: their totals, and each send paired with its receive."""

from collections import defaultdict, deque
from collections.abc import Callable, Sequence
from typing import NamedTuple

from .events import Event

Row = tuple[Event, Sequence[tuple[int, tuple[int, ...] | None]]]  # an event and its changes
Program = Sequence[Row]


class Totals(NamedTuple):
    """How much a trace holds. `nbytes` are those sent."""

    events: int
    sends: int
    nbytes: int


class Message(NamedTuple):
    """`sent` and `received` are places in the two ranks' programs. A failed run may lack either."""

    source: int
    target: int
    sent: int | None
    received: int | None


class MessageIndex(NamedTuple):
    """The number of messages, the rounds that have any, and a function that gives those of one round."""

    total: int
    rounds: Sequence[int]
    in_round: Callable[[int], list[Message]]


def index_messages(programs: Sequence[Program], chunk: int | None = None) -> MessageIndex:
    """Pair each receive with its send, for one chunk or for all. Messages between two ranks stay in order."""
    sends: dict[tuple[int, int, int | None, int], deque[int]] = defaultdict(deque)
    for rank, program in enumerate(programs):
        for place, (event, _) in enumerate(program):
            if event.kind == "send":
                sends[rank, event.peer, event.call, event.tag].append(place)
    messages = defaultdict(list)
    for rank, program in enumerate(programs):
        for place, (event, _) in enumerate(program):
            if event.kind == "recv":
                waiting = sends[event.peer, rank, event.call, event.tag]
                sent = waiting.popleft() if waiting else None
                if chunk is None or chunk in event.chunks:
                    messages[event.round].append(Message(event.peer, rank, sent, place))
    for (source, target, _, _), places in sends.items():
        for place in places:
            event, _ = programs[source][place]
            if chunk is None or chunk in event.chunks:
                messages[event.round].append(Message(source, target, place, None))
    return MessageIndex(sum(map(len, messages.values())), sorted(messages), messages.__getitem__)
