"""Errors in ringlab's own code that a user is spared, but that a test must see.

If the environment variable RINGLAB_ERROR_LOG names a file, their tracebacks are appended to it. Workers, kernels and
the grader inherit the variable, so one file covers them all. The program behaves the same with and without it.
"""

import contextlib
import functools
import os
import traceback
from collections.abc import Callable, Iterator
from typing import ParamSpec, TypeVar

ERROR_LOG = "RINGLAB_ERROR_LOG"
Arguments = ParamSpec("Arguments")
Result = TypeVar("Result")


@contextlib.contextmanager
def log_and_continue() -> Iterator[None]:
    """Log an exception in the block, and continue after it."""
    try:
        yield
    except Exception as error:
        log_error(error)


def logs_errors(function: Callable[Arguments, Result]) -> Callable[Arguments, Result]:
    """Log and re-raise the exceptions of a callback, which would otherwise pass for those of the user's code."""

    @functools.wraps(function)
    def logged(*args: Arguments.args, **options: Arguments.kwargs) -> Result:
        try:
            return function(*args, **options)
        except (RecursionError, MemoryError):  # the user's code has used up the stack or the memory
            raise
        except Exception as error:
            log_error(error)
            raise

    return logged


def log_error(error: Exception) -> None:
    """Append a traceback to the error log, if there is one."""
    if (log := open_error_log()) is not None:
        text = "".join(traceback.format_exception(error))
        with contextlib.suppress(OSError):
            os.write(log, text.encode(errors="backslashreplace"))


def open_error_log() -> int | None:
    """Return the log's descriptor, or None. It stays open, for a process that later loses the right to open files."""
    if path := os.environ.get(ERROR_LOG):
        with contextlib.suppress(OSError):
            return _descriptor(path, os.getpid())
    return None


@functools.cache
def _descriptor(path: str, pid: int) -> int:
    """Open the file once per process, since a forked child may close what it has inherited."""
    return os.open(path, os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o600)
