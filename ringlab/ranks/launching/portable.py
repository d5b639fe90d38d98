"""Killing, freezing and owning processes in the same way on POSIX and on Windows, which has no signals."""

import os
import signal
import sys

# The exit codes that stand for signals on Windows, where os.kill(pid, n) ends a process with code n.
WINDOWS_CODES = {"SIGKILL": 9, "SIGSEGV": 0xC0000005}  # the second is STATUS_ACCESS_VIOLATION
WINDOWS_SIGNALS = {9: -9, 15: -15, 0xC0000005: -11, -15: -9}  # `multiprocess` reports its own kill() as -15
EXTENDED_LIMIT_INFORMATION, KILL_ON_JOB_CLOSE = 9, 0x2000


def send_signal(pid: int, name: str) -> None:
    """Send "SIGKILL", "SIGSEGV" or "SIGSTOP" to a process, or do the equivalent. Raises OSError if it is gone."""
    if sys.platform != "win32":
        os.kill(pid, getattr(signal, name))
    elif name == "SIGSTOP":
        import psutil

        try:
            psutil.Process(pid).suspend()
        except psutil.Error as error:
            raise ProcessLookupError(str(error)) from None
    else:
        os.kill(pid, WINDOWS_CODES[name])


def exit_status(code: int | None) -> int | None:
    """An exit code as POSIX reports it: minus the signal number if the process was killed."""
    return WINDOWS_SIGNALS.get(code, code) if code and os.name == "nt" else code


if sys.platform == "win32":
    import ctypes
    from ctypes.wintypes import HANDLE

    _kernel32 = ctypes.WinDLL("kernel32")
    _kernel32.CreateJobObjectW.restype = HANDLE

    class Job:
        """A job object: Windows kills the process and its children when we close the job or die.

        This reaches a rank that is suspended or busy in C code. If Windows refuses the job, the rank still exits when
        it finds its control socket closed.
        """

        def __init__(self, process_handle: int) -> None:
            self._handle = HANDLE(_kernel32.CreateJobObjectW(None, None))
            limits = (ctypes.c_uint32 * (36 if sys.maxsize > 2**32 else 28))()  # JOBOBJECT_EXTENDED_LIMIT_INFORMATION
            limits[4] = KILL_ON_JOB_CLOSE  # LimitFlags, after two 64-bit times
            _kernel32.SetInformationJobObject(self._handle, EXTENDED_LIMIT_INFORMATION, limits, ctypes.sizeof(limits))
            _kernel32.AssignProcessToJobObject(self._handle, HANDLE(process_handle))

        def close(self) -> None:
            """Kill whatever is left in the job."""
            handle, self._handle = self._handle, HANDLE()
            if handle:
                _kernel32.CloseHandle(handle)
