"""Annotations on their way to the ranks. Python evaluates some late, and pickles others by a name that ranks lack."""

import functools
import sys
import types
import typing
from collections.abc import Callable
from typing import Any

ALIAS = getattr(typing, "TypeAliasType", None)  # what the `type` statement makes
BY_NAME = (ALIAS, typing.NewType, typing.ParamSpec, typing.TypeVarTuple)


def reduced(thing: Any, found: Callable[[object], bool]) -> tuple[Any, ...] | None:
    """Reduce a part of an annotation, or return None if cloudpickle can. `found` says whether ranks import a thing."""
    kind = type(thing)
    if kind in BY_NAME and not found(thing):
        if kind is ALIAS:  # it is immutable, so one that contains itself can only be rebuilt with its value as text
            value = repr(thing.__value__) if _is_recursive(thing) else _evaluated(lambda: thing.__value__, Any)
            return functools.partial(kind, type_params=thing.__type_params__), (thing.__name__, value)
        return kind, (thing.__name__, thing.__supertype__) if kind is typing.NewType else (thing.__name__,)
    if kind is typing.TypeVar and not _evaluated(lambda: (thing.__bound__, thing.__constraints__), None):
        return kind, (thing.__name__,)
    if kind in (typing.ParamSpecArgs, typing.ParamSpecKwargs):
        return kind, (thing.__origin__,)
    if sys.version_info >= (3, 14):  # these two hold a whole namespace, of which only the annotations are needed
        if kind is typing.ForwardRef and thing.__globals__ is not None:
            return _constant, (_evaluated(thing.evaluate, thing.__forward_arg__),)
        if kind is types.FunctionType and thing.__code__.co_name == "__annotate__":
            return functools.partial, (_constant, _evaluated(lambda: thing(1), {}))
    return None


def evaluable(function: types.FunctionType) -> types.FunctionType:
    """Return the function, or a copy without annotations if one fails, as when only a type checker imports it."""
    if _evaluated(lambda: function.__annotations__, None) is not None:
        return function
    copy = types.FunctionType(function.__code__, function.__globals__, closure=function.__closure__)
    for name in ("__module__", "__name__", "__qualname__", "__doc__", "__defaults__", "__kwdefaults__", "__dict__"):
        setattr(copy, name, getattr(function, name))
    return copy


def _evaluated(evaluate: Callable[[], object], otherwise: object) -> object:
    try:
        return evaluate()
    except Exception:
        return otherwise


def _constant(value: object, *ignored: object) -> object:
    return value


def _is_recursive(hint: Any, above: tuple[object, ...] = ()) -> bool:
    origin = typing.get_origin(hint) or hint
    if type(origin) is ALIAS:
        if origin in above or _is_recursive(_evaluated(lambda: origin.__value__, Any), (*above, origin)):
            return True
    parts = hint if isinstance(hint, (list, tuple)) else typing.get_args(hint)
    return any(_is_recursive(part, above) for part in parts)
