"""What a worker can tell the caller while a user's code runs: where that code is, and that a thread of it has ended."""

import contextlib
import errno
import os
import socket
import sys
import threading
import traceback
from collections.abc import Callable
from types import FrameType
from typing import NoReturn

from ...trace import source
from .. import remarks
from ..channel import send_message
from ..protocol import Stack
from . import LINES_CLOSED, traces_left

LONGEST = 200  # characters in the report of a crashed thread


def watch_caller(life: socket.socket) -> None:
    """In a thread: answer each byte on `life` with the main thread's stack, and exit when the caller is gone."""
    main_thread = threading.main_thread().ident
    threading.Thread(target=_watch, args=(life, main_thread), daemon=True, name="ringlab watch").start()


def _watch(life: socket.socket, thread: int) -> NoReturn:
    while True:
        try:
            life.setblocking(True)
            asked = life.recv(1)
        except OSError as error:
            asked = b""
            if error.errno == errno.EBADF:
                os._exit(LINES_CLOSED)
        if not asked:
            os._exit(1)
        with contextlib.suppress(OSError):
            send_message(life, _users_lines(_stack(sys._current_frames().get(thread)))[-8:])


def _stack(frame: FrameType | None) -> Stack:
    """A thread's stack, without the code that Python generates for named tuples.

    This reads no source file, because that would release the GIL, and a busy rank is slow to give it back.
    """
    frames = [(one.f_code, line or 0) for one, line in traceback.walk_stack(frame)] if frame else []
    return [[code.co_filename, line, code.co_name] for code, line in frames[::-1] if code.co_varnames[:1] != ("_cls",)]


def _users_lines(stack: Stack) -> Stack:
    """Drop ringlab's own frames, and any library frames below the user's innermost line. [] if there is none."""
    lines = [[file, line, function] for file, line, function in stack if not file.startswith(source.PACKAGE)]
    own = [i for i, (file, *_) in enumerate(lines) if not file.startswith((*traces_left.LIBRARIES, "<frozen "))]
    own = [i for i in own if (lines[i][0], lines[i][2]) != ("<string>", "<module>")]  # the rank's start-up script
    return lines[: own[-1] + 1] if own else []


def report_thread(
    ended: threading.ExceptHookArgs, shown: Callable[[threading.ExceptHookArgs], object] = threading.excepthook
) -> None:
    """The `threading.excepthook` of a worker: Python's own report, and a remark for the caller."""
    shown(ended)
    if ended.exc_type is not SystemExit:
        what = " ".join(f"{ended.exc_type.__name__}: {ended.exc_value}".split())
        remarks.tell(f"a thread has ended: {what}"[:LONGEST], remarks.ThreadEnded)
