"""Refuses work on every event of a trace before it begins, if it would not fit in memory."""

from ..utils import machine, validate
from ..verdicts import NoResource

# Peak bytes per event, as measured on 64-bit CPython and rounded down, so that nothing is refused which would fit.
EVENT_BYTES = 360  # to build a trace
RING_EVENT_BYTES = 180  # to list the events of a ring
TABLE_BYTES = 40  # for the text of all rounds, or to pair the sends with the receives
DICT_BYTES = 340
SAVED_BYTES = 460
PERFETTO_BYTES = 1900


def need_memory(events: int, bytes_per_event: int, task: str) -> None:
    """Raise `NoResource`, naming the tighter limit, unless `task` fits in the memory that is left."""
    needed = events * bytes_per_event
    if needed <= validate.SMALL:
        return
    limits = {"this machine has {} free": machine.free_memory()}
    limits |= {f"`ulimit {flag}` leaves {{}}": left for flag, left in machine.memory_under_ulimit().items()}
    left, limit = min(((left, text) for text, left in limits.items() if left is not None), default=(needed, ""))
    if needed > left:
        raise NoResource(
            f"{task} needs about {_gigabytes(needed)} of memory for {events:,} events, "
            f"but {limit.format(_gigabytes(left))}",
            "use fewer ranks; the totals are in print(run), run.sent and run.seconds",
        )


def _gigabytes(nbytes: int) -> str:
    return f"{nbytes / 1e9:,.2f} GB"
