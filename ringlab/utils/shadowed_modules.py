"""Learners' files that are named like a module of Python's own, and so take its place: random.py, queue.py, json.py.

Whatever imports `random` then, numpy for one, gets the learner's file, and fails with an error that speaks of neither.
So this is the first that `import ringlab` does, and it needs nothing that a file could hide.
"""

import os
import sys

OTHERS = ("numpy", "ringlab", "cloudpickle", "multiprocess", "greenlet", "lazy_loader")
NEEDED = {  # by a run; a file with the name of any other module does no harm
    *("array", "ast", "atexit", "base64", "bdb", "binascii", "bisect", "bz2", "collections", "contextlib"),
    *("contextvars", "copy", "copyreg", "ctypes", "dataclasses", "datetime", "decimal", "dis", "enum", "fcntl"),
    *("fnmatch", "fractions", "functools", "hashlib", "heapq", "hmac", "html", "inspect", "json", "keyword"),
    *("linecache", "locale", "logging", "lzma", "math", "mmap", "multiprocessing", "numbers", "opcode", "operator"),
    *("pathlib", "pickle", "platform", "random", "re", "reprlib", "resource", "secrets", "select", "selectors"),
    *("shlex", "shutil", "signal", "socket", "string", "struct", "subprocess", "sysconfig", "tempfile", "textwrap"),
    *("threading", "token", "tokenize", "traceback", "types", "typing", "urllib", "uuid", "warnings", "weakref"),
    *("annotationlib", "codeop", "glob", "importlib", "ipaddress", "ntpath", "pkgutil", "posixpath", "zlib", *OTHERS),
}


class HiddenModule(ImportError):
    """A learner's file has the name of a module that the lab needs."""

    def _render_traceback_(self):
        return str(self).split("\n")


def refuse():
    """HiddenModule when nothing can work; on the command line its sentence, and the end."""
    said = "\n".join(sentence(needed=NEEDED))
    program = os.path.basename(sys.argv[0]) if sys.argv else ""
    if said and program.partition(".")[0] in ("-m", "ringlab"):
        raise SystemExit(said)
    if said:
        raise HiddenModule(said)


def hiding(folders=None):
    """The files that take the place of a library's modules, in the order in which Python meets them."""
    library, found = os.path.realpath(os.path.dirname(os.__file__)), {}
    for folder in sys.path if folders is None else folders:
        folder = os.path.realpath(folder or os.curdir)
        if folder == library or folder.endswith(".zip"):
            break  # what comes later in the path hides nothing
        try:
            names = sorted(os.listdir(folder))
        except OSError:
            continue
        for name in names:
            module, ending = os.path.splitext(name)
            if module in sys.builtin_module_names or ending != ".py":
                continue  # what is in Python itself is found first
            if module in sys.stdlib_module_names or module in OTHERS:
                found.setdefault(module, os.path.join(folder, name))
    return list(found.values())


def sentence(folders=None, needed=None):
    """(what is wrong, what to do) about the first such file, or the first with a `needed` name; () for none."""
    files = [file for file in hiding(folders) if needed is None or os.path.basename(file)[:-3] in needed]
    if not files:
        return ()
    name = os.path.basename(files[0])
    whose = "the library" if name[:-3] in OTHERS else "Python's own module"
    return f"your file {files[0]} hides {whose} {name[:-3]!r}", f"rename {name}, and restart the kernel"


refuse()
