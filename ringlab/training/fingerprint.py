"""A short text for data and code: whether a training is still the same, asked by another process on another day."""

import dis
import hashlib
import sys
from functools import partial
from types import BuiltinMethodType, CellType, CodeType, FunctionType, MethodType, ModuleType, SimpleNamespace

import numpy as np

from ..ranks.worker.traces_left import is_learners

PLAIN = (int, float, complex, str, bytes, type(None), type(...))
# kind -> the attributes in which it keeps what makes it this one
HOLDS: dict = {
    MethodType: ("__func__", "__self__"),
    BuiltinMethodType: ("__self__",),
    partial: ("func", "args", "keywords"),
    staticmethod: ("__func__",),
    classmethod: ("__func__",),
    property: ("fget",),
    SimpleNamespace: ("__dict__",),
}


def fingerprint(*things):
    """Equal for equal arrays and plain values, and for functions that compute the same from the same.

    A function is its code, not its text: comments may change. With it come the values it uses, and the functions that
    it calls, as far as they are the learner's; with a method or an object that can be called, what the object holds.
    Another release of Python may give another one.
    """
    found = hashlib.sha256()
    for part in _parts(things, {}):
        found.update(len(part).to_bytes(8, "little") + part)
    return found.hexdigest()[:16]


def _parts(thing, seen):
    """What makes up `thing`, as bytes. seen: id -> what was met so far, since things may hold each other."""
    if isinstance(thing, (np.ndarray, np.generic)) and not thing.dtype.hasobject:
        yield f"{thing.dtype} {thing.shape}".encode()
        yield thing.tobytes()
    elif isinstance(thing, PLAIN):
        yield repr(thing).encode()
    elif isinstance(thing, (tuple, frozenset)):
        yield f"{len(thing)} parts".encode()
        for part in thing if isinstance(thing, tuple) else _in_order(thing, seen):
            yield from _parts(part, seen)
    elif id(thing) not in seen:
        seen[id(thing)] = thing
        yield f"{type(thing).__name__} {getattr(thing, '__name__', '')}".encode()
        yield from _parts(_inside(thing, seen), seen)
        if isinstance(thing, FunctionType) and is_learners(thing.__code__.co_filename):
            yield from _parts((thing.__defaults__, thing.__kwdefaults__), seen)
            yield from _code(thing.__code__, thing.__globals__, seen)


def _inside(thing, seen):
    """A tuple of what `thing` holds; empty for what its name says, and for kinds whose inside we do not know."""
    if isinstance(thing, (list, set)):
        return tuple(thing) if isinstance(thing, list) else (frozenset(thing),)
    if isinstance(thing, dict):
        return tuple((key, thing[key]) for key in _in_order(thing, seen))
    if isinstance(thing, FunctionType):
        return tuple(cell.cell_contents for cell in thing.__closure__ or () if cell != CellType())
    if type(thing) in HOLDS:
        return tuple(getattr(thing, name) for name in HOLDS[type(thing)])
    if isinstance(thing, type):
        return (*thing.__bases__, _own(vars(thing))) if _is_learners_class(thing) else ()
    return (type(thing), *_state(thing)) if _is_told_by_state(thing) else ()


def _is_told_by_state(thing):
    """Whether an object's attributes say what it computes. Those of others may be another day's: clocks, caches."""
    kind = type(thing)
    is_value = getattr(kind, "__dataclass_params__", None) is not None and kind.__dataclass_params__.eq
    return not isinstance(thing, ModuleType) and (callable(thing) or is_value or _is_learners_class(kind))


def _state(thing):
    """The attributes of an object, by name: a dict, and another one when it has slots."""
    state = object.__getstate__(thing)
    return [_own(names or {}) for names in (state if isinstance(state, tuple) else (state,))]


def _in_order(things, seen):
    """The members of a set, or the keys of a dict, in an order that is the same in every process."""
    return sorted(things, key=lambda one: b"".join(_parts(one, dict(seen))))


def _own(names):
    """Without what Python notes of every class and function, such as its text; but with special methods."""
    return {
        name: value
        for name, value in names.items()
        if not name.startswith("__") or name == "__wrapped__" or isinstance(value, FunctionType)
    }


def _is_learners_class(kind):
    file = getattr(sys.modules.get(kind.__module__), "__file__", None)
    return is_learners(file) if file else kind.__module__ == "__main__"  # a notebook has no file


def _code(code, names, seen):
    """The instructions, their constants, and what they find under global names."""
    yield code.co_code
    yield repr((code.co_names, code.co_varnames)).encode()
    for constant in code.co_consts:
        yield from _code(constant, names, seen) if isinstance(constant, CodeType) else _parts(constant, seen)
    used = {one.argval for one in dis.get_instructions(code) if one.opname == "LOAD_GLOBAL"}
    for name in sorted(used & names.keys()):
        yield from _parts(names[name], seen)
