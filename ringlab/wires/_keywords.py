"""The names that the lessons give to the arguments of `send` and `recv`: `send(data, to)` and `recv(source)`.

A function that accepts them gives its own arguments the default `REQUIRED`, collects other keywords, and calls `bind`
only if there are some or its last argument is missing. A positional call thus needs no wrapper.
"""

from collections.abc import Callable
from typing import Any

from ..utils.name_suggestions import keyword_advice

SYNONYMS = {"data": "x", "message": "x", "to": "dst", "source": "src"}


class _Required:
    def __repr__(self) -> str:
        return "..."


REQUIRED: Any = _Required()


def bind(function: str, keywords: dict[str, Any], **arguments: Any) -> tuple[Any, ...]:
    """Return the values of `arguments`, filled in from their synonyms in `keywords`, or raise Python's TypeError."""
    for keyword, value in keywords.items():
        name = SYNONYMS.get(keyword)
        if name not in arguments:
            problem = f"{function}() got an unexpected keyword argument {keyword!r}"
            if advice := keyword_advice(keyword, arguments):
                problem += f"; {advice}"
            raise TypeError(problem)
        if arguments[name] is not REQUIRED:
            raise TypeError(f"{function}() got multiple values for argument {keyword!r}")
        arguments[name] = value
    if missing := [repr(name) for name, value in arguments.items() if value is REQUIRED]:
        count = f"{len(missing)} required positional argument{'s' * (len(missing) > 1)}"
        raise TypeError(f"{function}() missing {count}: {' and '.join(missing)}")
    return tuple(arguments.values())


def with_keywords(
    inner_send: Callable[[Any, int], Any], inner_recv: Callable[[int], Any]
) -> tuple[Callable[..., Any], Callable[..., Any]]:
    """Return a `send` and a `recv` that accept every keyword, from two that take positional arguments."""

    def send(x: Any = REQUIRED, dst: int = REQUIRED, **keywords: Any) -> Any:
        if keywords or dst is REQUIRED or x is REQUIRED:
            x, dst = bind("send", keywords, x=x, dst=dst)
        return inner_send(x, dst)

    def recv(src: int = REQUIRED, **keywords: Any) -> Any:
        if keywords or src is REQUIRED:
            (src,) = bind("recv", keywords, src=src)
        return inner_recv(src)

    return send, recv
