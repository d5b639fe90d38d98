"""Carry the result of a call, and its changes to the arguments, from a locked rank back to a teacher's test.

Both sides hold the same list of `reachable` objects: the judge has the originals, and the rank has copies. Only plain
data comes back, and it refers to these objects by index. So a test sees what it would see in a notebook: an array
that was sorted in place, the messages that its own `send` recorded, or a result that *is* one of the arguments.
"""

import collections
import contextlib
import decimal
import itertools
from collections.abc import Callable, Iterable, Iterator, KeysView, Sequence, ValuesView
from types import BuiltinMethodType, FunctionType, MethodType, ModuleType
from typing import Any

import numpy as np

from ...algorithms.chunks import Chunks
from ...wires import codec
from ..parsing.statements import code_objects

MAX_YIELDED = 100_000  # an iterator may never end
ATOMS = (type(None), bool, int, float, complex, str, bytes)
CONTAINERS = (list, tuple, set, frozenset, collections.deque)
SEQUENCES: dict[str, Callable[[list[Any]], Any]] = {kind.__name__: kind for kind in CONTAINERS} | {"iterator": iter}


class Unsupported(BaseException):
    """A value that cannot be carried back. Not an Exception, so that a test's own handlers let it through."""


def reachable(values: Iterable[object]) -> list[Any]:
    """Return the objects that a function could change or return, if it is called with `values`."""
    found: dict[int, Any] = {}
    pending = list(values)
    while pending:
        value = pending.pop()
        if not isinstance(value, (*ATOMS, np.generic, ModuleType)) and id(value) not in found:
            found[id(value)] = value
            pending += _parts(value)
    return list(found.values())


def _parts(value: Any) -> list[Any]:
    if isinstance(value, Chunks):
        return [value.buffer, *value[:]]
    if isinstance(value, CONTAINERS):
        return list(value)
    if isinstance(value, dict):
        return [*value, *value.values()]
    if isinstance(value, (MethodType, BuiltinMethodType)):  # as in f(sent.append)
        return [value.__self__, getattr(value, "__func__", None)]
    if isinstance(value, FunctionType) and value.__module__ == "__main__":
        names = {name for code in code_objects(value.__code__) for name in code.co_names}
        closure = []
        for cell in value.__closure__ or ():
            with contextlib.suppress(ValueError):  # not assigned yet
                closure.append(cell.cell_contents)
        return [*closure, *(value.__globals__.get(name) for name in sorted(names))]
    return list(vars(value).values()) if _is_masters_object(value) else []


def _is_masters_object(value: object) -> bool:
    return type(value).__module__ == "__main__" and hasattr(value, "__dict__")


def pack(result: object, shared: Sequence[Any]) -> list[Any]:
    """On the rank: return the result and the state of each shared object as plain data. Raises `Unsupported`."""
    index = {id(value): number for number, value in enumerate(shared)}

    def packed(value: Any) -> Any:
        if isinstance(value, np.generic) and not isinstance(value, (str, bytes)):
            return ["scalar", _plain(np.asarray(value))]
        if isinstance(value, ATOMS):
            return value
        if id(value) in index:
            return ["shared", index[id(value)]]
        if isinstance(value, dict):
            return ["dict", [[packed(key), packed(part)] for key, part in value.items()]]
        if isinstance(value, tuple) and hasattr(value, "_fields"):
            return ["namedtuple", [list(value._fields), list(map(packed, value))]]
        if isinstance(value, range):
            return ["range", [value.start, value.stop, value.step]]
        if isinstance(value, decimal.Decimal):
            return ["decimal", str(value)]
        if isinstance(value, Iterator):
            items = list(itertools.islice(value, MAX_YIELDED + 1))
            if len(items) > MAX_YIELDED:
                raise Unsupported(f"an iterator with more than {MAX_YIELDED:,} items")
            return ["iterator", list(map(packed, items))]
        if isinstance(value, (*CONTAINERS, KeysView, ValuesView)):
            kind = next((kind for kind in CONTAINERS if isinstance(value, kind)), list)
            return [kind.__name__, list(map(packed, value))]
        return ["plain", _plain(value)]

    def state(value: Any) -> Any:
        if isinstance(value, np.ndarray):
            return ["plain", _plain(value)] if not value.dtype.hasobject and not value.dtype.names else None
        if isinstance(value, np.random.Generator):
            return packed(value.bit_generator.state)
        if isinstance(value, (list, set, collections.deque)):
            return packed(list(value))
        if isinstance(value, dict):
            return packed(dict(value))
        return packed(dict(vars(value))) if _is_masters_object(value) else None

    try:
        return [packed(result), [state(value) for value in shared]]
    except RecursionError:
        raise Unsupported("a value that contains itself") from None


def _plain(value: object) -> object:
    try:
        codec.encode(value)
    except codec.NotPlain as error:
        raise Unsupported(error.what) from None
    return value


def unpack(data: Sequence[Any], shared: Sequence[Any]) -> Any:
    """In the judge: apply the changes that `pack` recorded to the original objects, and return the result."""

    def unpacked(value: Any) -> Any:
        match value:
            case ["scalar", np.ndarray() as array]:
                return array[()]
            case ["shared", int(number)]:
                return shared[number]
            case ["dict", pairs]:
                return {unpacked(key): unpacked(part) for key, part in pairs}
            case ["namedtuple", [fields, parts]]:
                make: Any = collections.namedtuple
                return make("result", fields, rename=True)(*map(unpacked, parts))
            case ["range", bounds]:
                return range(*bounds)
            case ["decimal", text]:
                return decimal.Decimal(text)
            case ["plain", plain]:
                return plain
            case [str(kind), parts]:
                return SEQUENCES[kind](list(map(unpacked, parts)))
        return value

    result, states = unpacked(data[0]), map(unpacked, data[1])
    # Compare before writing anything: an unchanged array must not undo the change to a view of it.
    changes = [
        (value, new)
        for value, new in zip(shared, states, strict=True)
        if new is not None and not (isinstance(value, np.ndarray) and value.tobytes() == new.tobytes())
    ]
    for value, new in changes:
        _restore(value, new)
    return result


def _restore(value: Any, state: Any) -> None:
    if isinstance(value, np.ndarray):
        value[...] = state.reshape(value.shape)
    elif isinstance(value, np.random.Generator):
        value.bit_generator.state = state
    elif isinstance(value, Chunks):
        value[:] = state
    elif isinstance(value, (list, collections.deque)):
        value.clear()
        value.extend(state)
    elif isinstance(value, (set, dict)):
        value.clear()
        value.update(state)
    elif _is_masters_object(value):
        _restore(vars(value), state)
