"""Importing this module gives a Linux Python the limits of macOS. `macos.py` has every process import it at start-up.

It simulates what ringlab could rely on by mistake. It says nothing about the macOS kernel, Accelerate or ARM.
"""

import errno
import os
import resource
import socket
import sys

ABSENT_FOLDERS = ("/proc/", "/sys/", "/dev/shm/")
ABSENT_FROM_OS = ("sched_getaffinity", "sched_setaffinity", "memfd_create", "O_TMPFILE", "posix_fallocate", "waitid")
ABSENT_FROM_OS += ("pidfd_open", "eventfd", "pipe2")
SOCKET_BUFFER = 8192


def package_of(frame):
    return str(frame.f_globals.get("__package__")).partition(".")[0]


class Platform(str):
    """Compares as "darwin" in ringlab and its tests. Other packages see "linux", or they would load macOS code."""

    def seen_by_caller(self):
        caller = sys._getframe(2)
        is_test = os.path.basename(caller.f_code.co_filename).startswith(("test_", "conftest"))
        return "darwin" if is_test or package_of(caller) == "ringlab" else "linux"

    def __eq__(self, other):
        return self.seen_by_caller() == other

    def __ne__(self, other):
        return self.seen_by_caller() != other

    def startswith(self, prefix):
        return self.seen_by_caller().startswith(prefix)

    __hash__ = str.__hash__


def refuse_absent(path):
    if isinstance(path, (str, os.PathLike)) and f"{path}/".startswith(ABSENT_FOLDERS):
        frame = sys._getframe()
        while frame:
            if package_of(frame) == "psutil":  # it gets the same facts from system calls on a Mac
                return
            frame = frame.f_back
        raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), str(path))


def audit(event, arguments):
    if event in ("open", "os.listdir", "os.scandir"):
        refuse_absent(arguments[0])
    elif event == "resource.setrlimit" and arguments[0] in (resource.RLIMIT_DATA, resource.RLIMIT_AS):
        raise ValueError("current limit exceeds maximum limit")


def with_absent_folders(function):
    def wrapper(path, **options):
        refuse_absent(path)
        return function(path, **options)

    for supported in (os.supports_fd, os.supports_dir_fd, os.supports_follow_symlinks):
        if function in supported:
            supported.add(wrapper)
    return wrapper


def small_socketpair(*arguments, socketpair=socket.socketpair, **options):
    pair = socketpair(*arguments, **options)
    for end in pair:
        end.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, SOCKET_BUFFER // 2)  # Linux doubles the value
    return pair


Platform.__name__ = "str"  # pytest-xdist sends sys.platform, and picks a serializer by the name of the type
sys.platform = Platform("linux")
sys.addaudithook(audit)
os.stat, os.statvfs = with_absent_folders(os.stat), with_absent_folders(os.statvfs)
socket.socketpair = small_socketpair
for name in ABSENT_FROM_OS:
    vars(os).pop(name, None)
os.process_cpu_count = os.cpu_count  # on Linux, it calls sched_getaffinity
