"""The structure of a message: lists, tuples and dicts, nested in any way, with arrays and other values as leaves."""

import collections
import functools
import keyword
from collections.abc import Callable, Iterable
from typing import Any

DEEPEST = 100  # levels of nesting that a message may have


def map_leaves(
    function: Callable[[Any], Any],
    message: Any,
    is_leaf: Callable[[Any], bool] | None = None,
    _ancestors: tuple[int, ...] = (),
) -> Any:
    """Return `message` with `function` applied to each leaf, in the containers in which it would arrive.

    Keys are not leaves. A container for which `is_leaf` is true goes to `function` whole.

    >>> map_leaves(abs, {"header": (-1, 2), "data": [-3.0]})
    {'header': (1, 2), 'data': [3.0]}
    """
    if not isinstance(message, (list, tuple, dict)) or (is_leaf and is_leaf(message)):
        return function(message)
    if id(message) in _ancestors or len(_ancestors) == DEEPEST:
        return message  # the codec refuses it, and says why
    ancestors = (*_ancestors, id(message))
    if isinstance(message, dict):
        return {key: map_leaves(function, part, is_leaf, ancestors) for key, part in message.items()}
    parts = [map_leaves(function, part, is_leaf, ancestors) for part in message]
    if isinstance(message, list):
        return parts
    if fields := field_names(message):
        return named_tuple(type(message).__name__, fields, parts)
    return tuple(parts)


def leaves(message: Any) -> list[Any]:
    """Return the leaves of a message, in order."""
    found: list[Any] = []
    map_leaves(found.append, message)
    return found


def field_names(value: tuple[Any, ...]) -> tuple[str, ...]:
    """Return the fields of a named tuple or of a result such as `torch.topk`'s, and () for any other tuple."""
    fields = getattr(value, "__match_args__", ())
    return fields if len(fields) == len(value) else ()


def named_tuple(name: str, fields: Iterable[str], values: Iterable[Any]) -> Any:
    """Build a named tuple from plain data. The sender's own class is code, and code does not travel in messages."""
    return _tuple_class(name, tuple(fields))._make(values)


@functools.lru_cache(256)
def _tuple_class(name: str, fields: tuple[str, ...]) -> Any:
    if not name.isidentifier() or keyword.iskeyword(name):
        name = "Message"
    make: Any = collections.namedtuple
    cls = make(name, fields, rename=True)
    cls.__reduce__ = lambda self: (named_tuple, (name, fields, tuple(self)))  # pickle cannot import this class
    return cls
