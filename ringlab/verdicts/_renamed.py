"""Keywords of earlier releases, for arguments that have since got the name that the other calls use."""

import functools
import inspect
from collections.abc import Callable
from typing import ParamSpec, TypeVar

from . import BadInput

Parameters = ParamSpec("Parameters")
Result = TypeVar("Result")

FORMER_NAMES = {"ranks": "p", "algorithms": "names"}


def renamed(*names: str) -> Callable[[Callable[Parameters, Result]], Callable[Parameters, Result]]:
    """Let a function also take these arguments under their `FORMER_NAMES`, without a warning."""

    def decorate(function: Callable[Parameters, Result]) -> Callable[Parameters, Result]:
        parameters = list(inspect.signature(function).parameters)

        @functools.wraps(function)
        def called(*args: Parameters.args, **options: Parameters.kwargs) -> Result:
            for name in names:
                former = FORMER_NAMES[name]
                if former not in options:
                    continue
                if name in options or name in parameters[: len(args)]:
                    raise BadInput(f"{name} is given twice: {former}= is its former name", f"leave out {former}=")
                options[name] = options.pop(former)
            return function(*args, **options)

        return called

    return decorate
