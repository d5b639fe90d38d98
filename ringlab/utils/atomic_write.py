"""Write a file completely or not at all. Every file that ringlab saves goes through here.

The data goes to a temporary file in the same folder, is flushed to disk, and only then takes the target's name. A
full disk, an interrupt or a killed process therefore leaves the previous file intact.
"""

import contextlib
import errno
import os
import stat
import sys
import time
from collections.abc import Callable

from ..verdicts import BadInput
from . import validate

StrPath = str | os.PathLike[str]

# On Windows a virus scanner, a sync client or a reader can hold the target open for a moment.
RETRY_DELAYS = (0.05, 0.1, 0.2, 0.4) if sys.platform == "win32" else ()
STREAMS = ("/dev/stdout", "/dev/stderr", "/dev/fd/")
TEMPORARY_NAME = r"\.ringlab-(\d+)-[0-9a-f]{8}\.tmp"  # what a killed process leaves behind; the group is its id


def atomic_write(
    path: StrPath, data: str | bytes, *, mode: int | None = None, before_replace: Callable[[], None] | None = None
) -> None:
    """Replace the contents of a file, or leave it untouched on failure.

    Parameters
    ----------
    path
        The file. A symbolic link is followed. A pipe or device, such as ``/dev/stdout``, is written directly.
    data
        Bytes, or text to encode as UTF-8. Line endings are not translated.
    mode
        Permission bits. By default an existing file keeps its own, and a new file follows the umask.
    before_replace
        Called once the new data is safely on disk and the old file still has its name, to keep a backup.

    Raises
    ------
    OSError
        If the file cannot be written, or is read-only.
    """
    content = data.encode("utf-8", "backslashreplace") if isinstance(data, str) else data
    try:
        existing = os.stat(path).st_mode
    except FileNotFoundError:
        pass
    else:
        if not stat.S_ISREG(existing) or os.fspath(path).startswith(STREAMS):
            with open(path, "ab") as stream:
                stream.write(content)
            return
        if not os.access(path, os.W_OK):  # a rename would ignore the file's own permissions
            raise PermissionError(errno.EACCES, os.strerror(errno.EACCES), os.fspath(path))
        mode = stat.S_IMODE(existing) if mode is None else mode
    try:
        _write_and_rename(os.path.realpath(path), content, mode, before_replace)
    except OSError as error:  # name the user's file, not the temporary one
        raise type(error)(error.errno, error.strerror or str(error), os.fspath(path)) from None


def save_file(path: StrPath, data: str | bytes, *, mode: int | None = None) -> None:
    """Call `atomic_write` on a path that the user gave, and report any failure as `BadInput`."""
    try:
        atomic_write(validate.place(path), data, mode=mode)
    except OSError as error:
        raise BadInput(f"{path} cannot be written: {error.strerror}") from None


def _write_and_rename(target: str, content: bytes, mode: int | None, before_replace: Callable[[], None] | None) -> None:
    folder = os.path.dirname(target)
    temporary = os.path.join(folder, f".ringlab-{os.getpid()}-{os.urandom(4).hex()}.tmp")
    initial_mode = 0o666 if mode is None else 0o600
    try:
        with open(temporary, "xb", opener=lambda name, flags: os.open(name, flags, initial_mode)) as file:
            file.write(content)
            file.flush()
            _sync(file.fileno())
        # Windows has no permission bits. Its chmod would also store the "hidden" attribute that Samba and Wine
        # report for the temporary name, and JupyterLab does not open hidden files.
        if mode is not None and sys.platform != "win32":
            with contextlib.suppress(OSError):  # FAT and some network drives have no permissions
                os.chmod(temporary, mode)
        if before_replace:
            before_replace()
        _replace(temporary, target)
    except BaseException:
        with contextlib.suppress(OSError):
            os.unlink(temporary)
        raise
    with contextlib.suppress(OSError):  # make the rename durable; Windows cannot open a folder
        descriptor = os.open(folder, os.O_RDONLY)
        try:
            os.fsync(descriptor)
        finally:
            os.close(descriptor)


def _sync(descriptor: int) -> None:
    try:
        os.fsync(descriptor)
    except OSError as error:
        if error.errno not in (errno.EINVAL, errno.ENOSYS, errno.ENOTSUP):  # some FUSE drives do not support it
            raise


def _replace(source: str, target: str) -> None:
    for delay in RETRY_DELAYS:
        try:
            return os.replace(source, target)
        except PermissionError:
            time.sleep(delay)
    os.replace(source, target)
