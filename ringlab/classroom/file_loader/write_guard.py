"""Keep a student's file from changing anything on disk while it is loaded, as by ``open("results.csv", "w")``.

This protects students from their own programs. It is no sandbox: it sees only what Python's audit events show.
"""

import atexit
import functools
import os
import sys
from collections.abc import Callable
from types import FrameType
from typing import Any

from ...interop.homework.unsupported import LOADING, SideEffect, stop

STUDENTS = "__ringlab_student__"  # marks the globals of the student's own modules
WRITING = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC
CHANGES = frozenset(
    "open os.chflags os.chmod os.chown os.link os.mkdir os.remove os.removexattr os.rename os.rmdir os.setxattr "
    "os.symlink os.truncate os.utime shutil.copyfile sqlite3.connect _winapi.CopyFile2".split()
)
PROGRAMS = frozenset("os.exec os.posix_spawn os.spawn os.startfile os.system subprocess.Popen".split())
# A library fills its caches while it is imported, and a temporary file replaces nothing.
EXEMPT_CALLERS = ("importlib._bootstrap", "_frozen_importlib", "tempfile")


@functools.cache
def install() -> None:
    """From now on, the first write ends a top-level statement. Code that runs at any other time is not affected."""
    sys.addaudithook(_audit)
    vars(atexit)["register"] = functools.partial(_register, atexit.register)


def _register(
    register: Callable[..., object], function: Callable[..., object], /, *args: Any, **options: Any
) -> object:
    """Drop an exit handler of the student's, which would save the results of a run that did not take place."""
    if LOADING.get() is not None and STUDENTS in sys._getframe(1).f_globals:
        return function
    return register(function, *args, **options)


def _audit(event: str, args: tuple[Any, ...]) -> None:
    if event in CHANGES and LOADING.get() is not None:
        if _changes_a_file(event, args) and _is_students_call():
            stop(f"changes {os.path.basename(os.fsdecode(args[0]))}", SideEffect)
    elif event in PROGRAMS and LOADING.get() is not None and _is_students_call():
        stop("starts another program", SideEffect)


def _changes_a_file(event: str, args: tuple[Any, ...]) -> bool:
    if isinstance(args[0], int):  # a descriptor, which is open already
        return False
    path = os.fsdecode(args[0])
    scratch = os.environ.get("NUMBA_CACHE_DIR")
    if path in (os.devnull, "/dev/stdout", "/dev/stderr", ":memory:") or (scratch and path.startswith(scratch)):
        return False
    if event == "open":
        return bool(args[2] & WRITING)
    if event == "os.mkdir":
        return not os.path.exists(path)
    return True


def _is_students_call() -> bool:
    frame: FrameType | None = sys._getframe()
    while frame is not None and STUDENTS not in frame.f_globals:
        if str(frame.f_globals.get("__name__")).startswith(EXEMPT_CALLERS):
            return False
        frame = frame.f_back
    return True
