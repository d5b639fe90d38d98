"""Watch the pipes and threads of an answer. The answer calls into this file, so the grader allows it."""

import contextlib
import functools
import threading
from collections.abc import Callable, Iterator, Sequence
from typing import Any

import numpy as np

from ..feedback import recorder
from ..feedback.rerun import rank_of_thread

# The threads of a rank that has ended may send for so many pauses. Unlike a deadline, a count stretches under load.
PAUSES, PAUSE = 40, 0.015


def noting(receive: Callable[..., Any], inputs: Sequence[Any], sender: int, owners: list[int | None]) -> Any:
    """Wrap a pipe's receive method. For each message, `owners` gets the rank whose input it is, or None."""

    def noted(*args: Any) -> Any:
        event = recorder.note("recv", number=len(owners), peer=sender) if recorder.Recorder.active else {}
        message = receive(*args)
        raw = message.tobytes() if isinstance(message, np.ndarray) else message
        whose = (rank for rank, x in enumerate(inputs) if isinstance(raw, bytes) and raw == x.tobytes())
        owners.append(next(whose, None))
        event["value"] = None
        return message

    return noted


@contextlib.contextmanager
def inheriting_ranks() -> Iterator[None]:
    """Give every new thread the rank of the thread that starts it."""
    start = threading.Thread.start

    def _start(thread: threading.Thread) -> None:
        if (rank := rank_of_thread.get(threading.current_thread())) is not None:
            rank_of_thread[thread] = rank
            thread.run = functools.partial(_until_closed, thread.run)  # type: ignore[method-assign]
        start(thread)

    threading.Thread.start = _start  # type: ignore[method-assign, assignment]
    try:
        yield
    finally:
        rank_of_thread.clear()
        threading.Thread.start = start  # type: ignore[method-assign]


def _until_closed(run: Callable[[], None]) -> None:
    """A closed pipe only means that a rank has ended. A thread may find that out after the whole run is over."""
    with contextlib.suppress(OSError, EOFError):
        run()


def await_senders(rank: int, receiver_ended: threading.Event) -> None:
    """Wait for a rank's other threads while their receiver still runs. One that serves a queue may never end."""
    me = threading.current_thread()
    for _ in range(PAUSES):
        busy = any(one is not me and rank_of_thread.get(one) == rank for one in threading.enumerate())
        if not busy or receiver_ended.wait(PAUSE):
            return
