"""What learner code may change in a rank that is to serve again; which learner modules such a rank has loaded.

Only where ranks cannot be forked from a clean process, so that a fresh one costs a fresh Python. What `pristine` puts
back is not looked at here.
"""

import functools
import os
import signal
import sys
import sysconfig
import threading
import types

from ...trace.source import PACKAGE

OURS = "ringlab"  # names of our own threads begin so
INSTALLED = {"site-packages", "dist-packages"}  # folders of other Pythons whose libraries this one may use too
LIBRARIES = tuple(  # as they are called, and where they really are
    os.path.normcase(os.path.join(where(folder), ""))
    for where in (os.path.abspath, os.path.realpath)
    for folder in (
        *map(sysconfig.get_path, ("stdlib", "platstdlib", "purelib", "platlib")),
        *(one for one in sys.path if isinstance(one, str) and os.path.basename(one) in INSTALLED),  # as with --user
    )
)


@functools.lru_cache(4096)
def is_learners(file):
    """Whether a module's file is the learner's own: neither Python's, nor installed, nor ours."""
    if file.startswith(PACKAGE) or os.path.normcase(file).startswith(LIBRARIES):  # most: this costs no look at the disk
        return False
    real = os.path.normcase(os.path.realpath(file))
    return not real.startswith(LIBRARIES) and not INSTALLED.intersection(real.split(os.sep))


def file_of(module):
    """The file of an entry of `sys.modules`, or "". The module is not asked: a lazy one would load, or raise."""
    is_module = issubclass(type(module), types.ModuleType)
    file = vars(types.ModuleType)["__dict__"].__get__(module).get("__file__") if is_module else None
    return file if type(file) is str else ""


def state():
    """Name -> value of all that a call must leave as it was."""
    return {
        "working directory": _folder(),
        "environment": hash(frozenset(os.environ.items())),
        "signal handlers": tuple(_handler(number) for number in sorted(signal.valid_signals())),
        "threads": sum(not thread.name.startswith(OURS) for thread in threading.enumerate()),
        "module search path": tuple(sys.path),
    }


def changed(before, after):
    """The names of what differs, sorted."""
    return sorted(name for name in before if before[name] != after[name])


def _folder():
    try:
        return os.getcwd()
    except OSError:  # it has been deleted
        return None


def _handler(number):
    try:
        return signal.getsignal(number)
    except ValueError:
        return None


class Modules:
    """The learner's modules that this process has loaded: neither Python's own, nor installed, nor ours."""

    def __init__(self):
        self._seen = set()
        self.files = {}  # file -> time of its last change, in nanoseconds, when it was noticed

    def look(self):
        """The files that were loaded since the last look, with their times."""
        new = set(sys.modules) - self._seen
        self._seen |= new
        found = {}
        for name in new:
            file = file_of(sys.modules.get(name))
            if not file or not is_learners(file):
                continue
            try:
                found[file] = os.stat(file).st_mtime_ns
            except OSError:
                continue
        self.files.update(found)
        return found


class Traces:
    """What learner code leaves in a process that is to serve again: as far as it can be seen."""

    def __init__(self):
        self._clean, self._modules = state(), Modules()
        self._modules.look()

    def begin(self):
        """What is changed now is no trace."""
        self._clean = state()

    def found(self):
        """dirty: names of what has changed.  modules: the learner's files that were loaded since, with their times."""
        return {"dirty": changed(self._clean, state()), "modules": self._modules.look()}


def edited(files):
    """Those of `files` (file -> time) that have changed or gone since."""
    found = []
    for file, time in files.items():
        try:
            if os.stat(file).st_mtime_ns != time:
                found.append(file)
        except OSError:
            found.append(file)
    return found
