"""What every public function does: it says which argument was meant, and that memory has run out."""

import functools
import inspect
from collections.abc import Callable, Sequence
from typing import TypeVar

from ..verdicts import BadInput, NoResource
from .name_suggestions import EXAMPLES, PARTIAL, keyword_advice

Function = TypeVar("Function", bound=Callable)


def unknown_argument(function: str, name: str, names: Sequence[str]) -> BadInput:
    """The error for a keyword that `function` lacks. It lists `names`, after ours for a typo or a foreign name."""
    advice = f"its arguments are {', '.join(names)}"
    meant = [known for known in names if _one_typo_apart(name.lower(), known)]
    if instead := keyword_advice(name, names):
        advice = f"{instead}\n{advice}"
    elif meant:
        advice = f"do you mean {meant[0]}=?\n{advice}"
    elif "algorithm" in names and "wraps" in names:  # it calls the algorithm with four arguments only
        advice = f"{PARTIAL}\n{advice}"
    return BadInput(f"{function} has no argument {name!r}", advice, *_examples(function))


def _examples(function: str) -> list[str]:
    return [EXAMPLES[function]] if function in EXAMPLES else []


def _one_typo_apart(typed: str, known: str) -> bool:
    """Whether at most one letter is missing, added, wrong, or swapped with the next."""
    if max(len(typed), len(known)) < 4:  # p is no misspelling of op
        return typed == known
    while typed and typed[:1] == known[:1]:
        typed, known = typed[1:], known[1:]
    swapped = typed[1::-1] + typed[2:]
    return known in (typed[1:], swapped) or known[1:] in (typed, typed[1:])


def door(function: Function) -> Function:
    """`function`, with BadInput for a call that does not fit its signature, and NoResource for a MemoryError here."""
    parameters = inspect.signature(function).parameters.values()
    names = [one.name for one in parameters if one.kind is not one.VAR_KEYWORD and one.name != "self"]
    takes_any = any(one.kind is one.VAR_KEYWORD for one in parameters)
    title = function.__qualname__.removesuffix(".__init__").rpartition(".")[2]

    @functools.wraps(function)
    def called(*args, **options):
        for name in options:
            if not takes_any and name not in names:
                raise unknown_argument(title, name, names)
        try:
            return function(*args, **options)
        except TypeError as error:
            if error.__traceback__ and error.__traceback__.tb_next:  # raised inside the function, not by the call
                raise
            for name in options:  # `**options` took what was meant for a required argument
                if name not in names and keyword_advice(name, names):
                    raise unknown_argument(title, name, names) from None
            raise BadInput(str(error), f"its arguments are {', '.join(names)}", *_examples(title)) from None
        except MemoryError as error:
            ways = "use smaller arrays, or let go of some: del x"
            raise NoResource(f"this process has no memory left ({str(error) or 'MemoryError'})", ways) from None

    return called  # type: ignore[return-value]
