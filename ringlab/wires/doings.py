"""The fingerprint by which ranks know that they are in the same collective.

What must agree is the operation, dtype, shape, algorithm and name, and the how manieth collective it is. Each message
carries a fingerprint of that; each rank leaves the words of it in the record, where others read them when something
does not fit.
"""

import functools
import types
import zlib
from typing import NamedTuple

from ..trace import source

FINGERPRINT = 0x3FFFFFFE  # 30 bits, which Python handles fastest; the lowest is always set
LONGEST_NAME = 40  # characters of an algorithm's name in the call log
EMPTY_CELL = types.CellType()  # equal to the cell of any variable that is not yet assigned


class Label(str):
    """A name for the trace only: unlike other names, it need not be the same on all ranks."""


class Call(NamedTuple):
    """What all calls of one kind have in common. text: their words.  key: a number that other kinds do not have."""

    text: bytes
    key: int

    @classmethod
    def of(cls, kind, what, algorithm="", context=0):
        """The Call of a collective in the group `context`. algorithm: a function, or the name of a fixed one."""
        name, code = (source.name_of(algorithm), identity(algorithm)) if callable(algorithm) else (algorithm, "")
        text = f"{kind}\n{name[:LONGEST_NAME]}\n{what}\n".encode(errors="replace")
        return cls(text, context | zlib.crc32(code.encode(), zlib.crc32(text)) & FINGERPRINT | 1)

    def named(self, name):
        """The same for what is called `name`."""
        text = f"{name}".encode(errors="replace")
        return Call(self.text + text, self.key if type(name) is Label else self.key ^ zlib.crc32(text) & FINGERPRINT)

    def tag(self, number):
        """The wire tag of the `number`-th collective, when it is this one: see `matching`."""
        return self.key ^ number << 1


def identity(function):
    """Text that is the same for a function on every rank, and another for another function: its name and its code.

    What functions hold besides may differ from rank to rank, say the rank itself. Functions among that count, and so do
    the settings that one of our own algorithms was given.
    """
    return _identity(function, set())


def _identity(function, seen):
    if id(function) in seen:  # it calls itself; `seen` is gone before the function is
        return ""
    seen.add(id(function))
    if isinstance(function, functools.partial):
        given = [*function.args, *function.keywords.items()]
        settings = repr(given) if source.is_builtin(function.func) else ""
        return f"{_identity(function.func, seen)}({settings}{_held(given, seen)})"
    plain = function if hasattr(function, "__code__") else type(function).__call__
    code = getattr(plain, "__code__", None)
    text = f"{getattr(function, '__module__', '')}.{source.name_of(function)}"
    if code is None or source.is_builtin(function):
        return text
    cells = [cell.cell_contents for cell in getattr(plain, "__closure__", None) or () if cell != EMPTY_CELL]
    return f"{text}:{_code(code)}{_held(cells, seen)}"


def _held(things, seen):
    """The identities of the functions among `things`."""
    functions = (types.FunctionType, functools.partial)
    return "".join(_identity(thing, seen) for thing in things if isinstance(thing, functions))


def _code(code):
    """The instructions and constants of a code object; sets in an order that does not depend on the process."""
    constants = [
        _code(one) if isinstance(one, types.CodeType) else sorted(map(repr, one)) if isinstance(one, frozenset) else one
        for one in code.co_consts
    ]
    return f"{code.co_code.hex()}{code.co_names}{constants}"
