"""Tell a part of mpi4py that the stand-in lacks from a typing mistake, without mpi4py.

`mpi_names.json` has the public names of its modules and classes. A class is listed without those of its base.
"""

import functools
import json
from pathlib import Path
from typing import Any, NoReturn

from .unsupported import refuse

ADVICE = "use Send, Recv, Isend, Irecv, Sendrecv, Wait and Waitall"
SHOWN_AS = {"Intracomm": "Comm", "Cartcomm": "Comm"}


@functools.cache
def real_names(owner: str) -> frozenset[str]:
    """Return the names of one of mpi4py's modules or classes."""
    table = json.loads(Path(__file__).with_suffix(".json").read_text(encoding="utf-8"))
    return frozenset(table.get(owner, ()))


def missing(owners: list[str], name: str) -> NoReturn:
    """Raise the error for a name that the stand-in for a module, or for a class and its bases, does not have."""
    shown = SHOWN_AS.get(owners[0], owners[0])
    if name.startswith("__") and name != "__version__":  # Python's own protocols ask for many of these
        raise AttributeError(name)
    if not any(name in real_names(owner) for owner in owners):
        raise AttributeError(f"{shown} has no attribute {name!r}")
    refuse(shown, name, ADVICE)


class _PartialClass(type):
    """A class that names what it lacks, as in ``MPI.Request.Waitany``."""

    def __getattr__(cls, name: str) -> Any:
        missing([base.__name__ for base in cls.__mro__], name)


class PartialObject(metaclass=_PartialClass):
    """The base of each stand-in, which has the name of mpi4py's class."""

    __slots__ = ()

    def __getattr__(self, name: str) -> Any:
        missing([base.__name__ for base in type(self).__mro__], name)
