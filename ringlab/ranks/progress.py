"""A bar for what takes longer than two seconds, and nothing for what does not.

Only on the main thread: in a notebook, what a thread shows would land under whatever cell ran last.
"""

import os
import threading
import time
from collections.abc import Iterator, Sequence
from typing import Any, TypeVar

T = TypeVar("T")

PATIENCE = 2.0  # seconds before a bar is shown
SLOW_START = 15.0  # seconds before a notice says what a start is waiting for
EVERY = 0.1  # seconds between two looks at it


class Progress:
    """A context: `reach(count)` says how far things are; the bar comes after two seconds and goes at the end.

    total: the count at the end, or None when it is not known.
    """

    _format: str | None = None

    def __init__(self, what, total=None, unit="messages"):
        self._what, self._total, self._unit = what, total, unit
        self._next = time.monotonic() + PATIENCE
        self._bar = self._output = None
        if threading.current_thread() is not threading.main_thread():
            self._next = float("inf")

    def __enter__(self):
        return self

    def __exit__(self, *_):
        if self._bar is not None:
            self._bar.close()
        if self._output is not None:  # a saved widget would reopen as "model not found"
            self._output.update({"text/plain": ""}, raw=True)

    def reach(self, count, note=""):
        """`count` of the total is done; a note stands beside it."""
        now = time.monotonic()
        if now < self._next or os.environ.get("RINGLAB_PROGRESS") == "off":  # where outputs are compared or saved
            return
        self._next = now + EVERY
        if self._bar is None:
            self._bar = self._open(count)
        self._bar.set_postfix_str(note, refresh=False)
        self._bar.update(count - self._bar.n)

    def _open(self, count: int) -> Any:
        from tqdm.auto import tqdm  # a widget in Jupyter, text in a terminal

        options = {"desc": self._what, "total": self._total, "initial": count, "unit": f" {self._unit}"}
        options["bar_format"] = self._format
        if not any(base.__module__ == "tqdm.notebook" for base in getattr(tqdm, "__mro__", ())):
            return tqdm(**options, leave=False, mininterval=EVERY)
        from IPython.display import display

        from ._notebook_bar import NotebookBar

        bar = NotebookBar(**options, leave=False, mininterval=EVERY)
        if not bar.disable:
            self._output = display(bar.widget, display_id=True)
        return bar


class _Waiting(Progress):
    """A notice of what a slow start is waiting for, with the seconds so far. Call `tick` while waiting."""

    _format = "{desc}: {n} s"

    def __init__(self, what: str) -> None:
        super().__init__(f"Waiting for {what}")
        self._begin = time.monotonic()
        self._next += SLOW_START - PATIENCE

    def tick(self) -> None:
        self.reach(int(time.monotonic() - self._begin))


def with_progress(items: Sequence[T], what: str, unit: str) -> Iterator[T]:
    """Yield the items, with a progress bar if they take long."""
    with Progress(what, len(items), unit) as progress:
        for done, item in enumerate(items):
            progress.reach(done)
            yield item
