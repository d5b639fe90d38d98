"""Small JSON files that may be damaged, foreign, or on a network drive: read as a dict, written whole or not at all.

Who changes what is in one does it with `change_json`, so that nothing in it is lost.
"""

import contextlib
import itertools
import json
import sys
import time
from pathlib import Path

from ..verdicts import BadInput
from . import stored_files
from .atomic_write import atomic_write
from .stored_files import decode as decoded

if sys.platform == "win32":
    import msvcrt
else:
    import fcntl

VERSION = 1  # of the progress, claims, copies and class files
WHAT = "course record"
MAX_BYTES = 4 * stored_files.MIB
TRIES = 4
PAUSE = 0.05  # seconds before a file that cannot be had now is tried again; doubled each time
PATIENCE = 10.0  # seconds that one waits for another process to be done, which takes milliseconds on most drives
LOCK = ".ringlab-lock.tmp"  # one per folder. It is never deleted: who still had the old one would not see the new one

_told: set = set()  # files of which it was said that they cannot be read


def _object(text):
    """The object in a JSON text, as a dict; None when it is something else."""
    try:
        found = stored_files.parse_json(text, "")
    except BadInput:
        return None
    return found if isinstance(found, dict) else None


def parsed(text):
    """The object in a JSON text, as a dict; {} when it is something else."""
    return _object(text) or {}


def read_json(path):
    """The object in a JSON file, as a dict, for who only looks; {} when there is none, or it cannot be read."""
    try:
        return parsed(_text(path))
    except (OSError, BadInput) as error:
        _say_once(path, error)
        return {}


def _text(path):
    """What a file says, "" when there is none. OSError when it cannot be read; BadInput when too large or too new."""
    try:
        content = _patiently(lambda: stored_files.read_bytes(path, WHAT, max_bytes=MAX_BYTES))
    except (FileNotFoundError, NotADirectoryError):
        return ""
    try:
        text = decoded(content, path)
    except BadInput:
        return "\N{REPLACEMENT CHARACTER}"  # damaged, like any other text that is not JSON
    stored_files.check_version(_object(text), path, WHAT, VERSION)
    return text


def _patiently(act):
    """What act() gives. It is tried again: a file may be in use, on Windows, and a network drive gone for a moment."""
    for number in range(TRIES - 1):
        try:
            return act()
        except (FileNotFoundError, NotADirectoryError):
            raise
        except OSError:
            time.sleep(PAUSE * 2**number)
    return act()


def change_json(path, change):
    """Put change(the dict in a JSON file) there instead; gives whether that stands there now. Other processes wait.

    change: a function that leaves its argument as it is. A file that cannot be read stays, and that is said once; a
    damaged one is kept under another name.
    """
    path = Path(path)
    try:
        with alone(path.parent):
            text = _text(path)
            found = _object(text)
            changed = change(found or {})
            if changed == (found or {}):
                return True
            if found is None and text.strip():
                _set_aside(path)
            return write_json(path, changed)
    except (OSError, BadInput) as error:
        _say_once(path, error)
        return False


def _say_once(path, error):
    """That a file which is there cannot be used, or who sees nothing of it would think that all is lost."""
    if isinstance(error, BadInput):
        note_once(path, f"{'; '.join(error.lines)}. Nothing new is saved in it.")
        return
    note_once(
        path,
        f"{path} cannot be used now ({error.strerror or error}). What is in it stays, and nothing new is saved. "
        "Close other programs and notebooks that use it, then run this cell again.",
    )


def note_once(path, text):
    """Print a note about a file, unless there has been one."""
    if str(path) not in _told:
        _told.add(str(path))
        _note(text)


def _set_aside(path):
    """Keep a damaged file under a name that is free."""
    names = (path.with_name(f"{path.stem}-damaged-{number}{path.suffix}") for number in itertools.count(1))
    kept = next(name for name in names if not name.exists())
    _patiently(lambda: path.rename(kept))
    _note(f"{path} was damaged, so a new one begins. The old one is kept as {kept.name}.")


def _note(text):
    print(f"Note: {text}", file=sys.stderr)


@contextlib.contextmanager
def alone(folder):
    """For who reads a file in `folder`, changes what was in it and writes it back: others wait until this is done.

    Nobody waits where nothing can be locked: in a protected folder, say. TimeoutError when another one does not end.
    """
    with contextlib.ExitStack() as held:
        try:
            file = held.enter_context(Path(folder, LOCK).open("ab"))
        except OSError:
            pass
        else:
            until = time.monotonic() + PATIENCE
            while not _locked(file):
                if time.monotonic() > until:
                    raise TimeoutError("another notebook does not let go of it")
                time.sleep(0.005)
            held.callback(_unlock, file)
        yield


def _locked(file):
    """Lock an open file; False while another one has it. True where there are no locks: some network drives."""
    try:  # the system's own locks end with their process, however it ends, and hold between machines
        if sys.platform == "win32":
            msvcrt.locking(file.fileno(), msvcrt.LK_NBLCK, 1)
        else:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except (BlockingIOError, PermissionError):
        return False
    except OSError:
        pass
    return True


def _unlock(file):
    with contextlib.suppress(OSError):  # to close it is not enough: a process that was forked meanwhile has it, too
        if sys.platform == "win32":
            msvcrt.locking(file.fileno(), msvcrt.LK_UNLCK, 1)
        else:
            fcntl.flock(file, fcntl.LOCK_UN)


def write_json(path, value, mode=None):
    """Put the dict `value` into a file, with the format's version; False when that cannot be, or the file is newer."""
    try:
        stored_files.refuse_newer(path, WHAT, VERSION, max_bytes=MAX_BYTES)
    except BadInput as error:
        _say_once(path, error)
        return False
    return write_whole(path, json.dumps({"version": VERSION, **value}, indent=1, ensure_ascii=False) + "\n", mode=mode)


def write_whole(path, text, mode=None):
    """Put `text` into a file, whole or not at all; False when that cannot be. mode: its rights, such as 0o644."""
    try:
        atomic_write(path, text, mode=mode)
    except (OSError, ValueError):
        return False
    return True
