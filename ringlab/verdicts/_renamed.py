"""Keywords of earlier releases, for arguments that have since got the name that the other calls use."""

import functools
import inspect
from collections.abc import Callable
from typing import Any, TypeVar, cast

from . import BadInput

Function = TypeVar("Function", bound=Callable[..., Any])

FORMER_NAMES = {"ranks": "p", "algorithms": "names"}


def renamed(*names: str) -> Callable[[Function], Function]:
    """Let a function also take these arguments under their `FORMER_NAMES`, without a warning."""

    def decorate(function: Function) -> Function:
        parameters = list(inspect.signature(function).parameters)

        @functools.wraps(function)
        def called(*args: object, **options: object) -> object:
            for name in names:
                former = FORMER_NAMES[name]
                if former not in options:
                    continue
                if name in options or name in parameters[: len(args)]:
                    raise BadInput(f"{name} is given twice: {former}= is its former name", f"leave out {former}=")
                options[name] = options.pop(former)
            return function(*args, **options)

        return cast(Function, called)

    return decorate
