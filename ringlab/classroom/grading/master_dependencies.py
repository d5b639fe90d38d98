"""The files that a master's own code reads, such as its data and the modules beside it."""

import contextlib
import functools
import os
import sys
import threading
from collections.abc import Iterator
from typing import Any

SYSTEM = ("/proc/", "/sys/", "/dev/", sys.prefix, sys.base_prefix)
_opened: set[str] = set()
_recording: set[int] = set()  # threads


@contextlib.contextmanager
def recorded() -> Iterator[None]:
    """Note the files that this thread opens for reading."""
    _install()
    _recording.add(threading.get_ident())
    try:
        yield
    finally:
        _recording.discard(threading.get_ident())


def read_so_far() -> list[str]:
    """Return the noted files, except those of the system and of Python."""
    return sorted(path for path in _opened if not path.startswith(SYSTEM) and os.path.isfile(path))


@functools.cache
def _install() -> None:
    sys.addaudithook(_note)


def _note(event: str, args: tuple[Any, ...]) -> None:
    if event == "open" and threading.get_ident() in _recording:
        path, _, flags = args
        if isinstance(path, (str, os.PathLike)) and not flags & (os.O_WRONLY | os.O_RDWR):
            _opened.add(os.path.abspath(path))
