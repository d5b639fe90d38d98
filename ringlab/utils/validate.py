"""What callers give, checked in one place: whole numbers, numbers, times, names from a list, lists.

Every public door asks here, so that any kind of number is a number everywhere (numpy's, Fractions), and nothing else
is one (truth values, text, NaN). Each check gives the value, or BadInput with the argument's name and what to give.
"""

import math
import operator
import os
from fractions import Fraction
from numbers import Rational, Real
from typing import Any, NamedTuple

import numpy as np

from ..verdicts import BadInput, NoResource
from . import machine

MAX_RANKS = 64  # processes
VIRTUAL_RANKS = 4096
MOST_RANKS = 2**20  # of closed forms, which add up level by level
LARGEST = 1e30  # of any unit: beyond it a slip, and sums that overflow
LONGEST = 10**6  # seconds of a timeout: who waits for ever is told nothing
SMALL = 2**26  # bytes for which nobody needs to ask the system
MOST_ITEMS = {"inputs": VIRTUAL_RANKS, "ranks": MOST_RANKS}  # longer lists are refused before they are read


def whole(name, value, least=1, most=None, advice=None):
    """`value` as an int from `least` to `most`, both None where there is no limit. 25e6 is a whole number."""
    number = as_count(value)
    low, high = -LARGEST if least is None else least, LARGEST if most is None else most
    if number is None or not low <= number <= high:
        wrong = "is not an integer" if number is None else "is out of range"
        reach = "" if least is None else f" from {least} up" if most is None else f" from {least} to {most}"
        raise BadInput(f"{name}={shown(value)} {wrong}", advice or f"use a whole number{reach}")
    return number


def ranks(value, name="ranks"):
    """A number of real processes, as an int."""
    return whole(name, value, 1, MAX_RANKS, f"real processes: 1 to {MAX_RANKS}; wire='virtual' takes more")


def number(name, value, unit="", above=None, least=0, most=LARGEST, advice=None):
    """`value` as a Python number: finite, from `least` or above `above`, to `most`; Fractions and ints stay exact."""
    found = as_number(value)
    low = least if above is None else above
    if found is None or found < low or found > most or (above is not None and found == above):
        reach = f"{low} or more" if above is None else f"above {low}"
        wrong = (
            f"is not a valid number of {unit}"
            if unit
            else "is not a valid number"
            if found is None
            else "is out of range"
        )
        raise BadInput(
            f"{name}={shown(value)} {wrong}",
            advice or f"use a finite number, {reach}" + (f", up to {most:g}" if most != LARGEST else ""),
        )
    return found


def timeout(value, name="timeout"):
    """Seconds of patience, as a float: more than 0, and never endless, or a call that hangs would say nothing."""
    found = as_number(value)
    if found is None or not 0 < found <= LONGEST:
        raise BadInput(f"{name}={shown(value)} is not a valid time", f"use seconds, a positive number up to {LONGEST}")
    return float(found)


class Limits(NamedTuple):
    """How long ranks may take, in seconds: without an event, except while they wait, and for the whole call.

    What goes round for ever shows events for ever; only a limit for the whole call ends it. strict: it was asked for,
    and holds as well for a run that makes no more messages than were foretold, which must come to its end.
    """

    silence: float
    whole: float
    strict: bool = False

    @classmethod
    def of(cls, timeout, deadline=None):
        """The limits of a call; without a `deadline` 3 times the timeout, and an hour from a timeout of 60 s on."""
        if deadline is not None:
            return cls(timeout, deadline, strict=True)
        return cls(timeout, 3 * timeout if timeout < 60 else 3600.0)


def limits(patience, deadline):
    """The Limits of a call, from the two arguments `timeout` and `deadline` (None: what follows from the other)."""
    return Limits.of(timeout(patience), None if deadline is None else timeout(deadline, "deadline"))


def truth(name, value):
    """`value` as a bool, when it is one, Python's or numpy's: "no" would count as true."""
    if not isinstance(value, (bool, np.bool_)):
        raise BadInput(f"{name}={shown(value)} is neither True nor False", "use True or False")
    return bool(value)


def choice(name, value, options, advice=None):
    """`value`, which must be one of `options`."""
    if as_count(value) is not None:
        value = as_count(value)
    if not isinstance(value, (str, int)) or value not in options:
        listed = ", ".join(map(str, options))
        raise BadInput(f"{name}={shown(value)} is not known", advice or f"use one of {listed}")
    return value


def by_values(value: object) -> Any:
    """A table as the array of its rows, since iterating over a DataFrame gives its column labels. Others unchanged."""
    is_table = hasattr(value, "columns") and not isinstance(value, type)
    return value.__array__() if is_table and hasattr(value, "__array__") else value


def several(name, values, what="values", least=1):
    """The parts of a list, tuple, array or range as a list, at least so many."""
    if isinstance(values, (str, bytes, dict)) or not hasattr(values, "__iter__"):
        raise BadInput(f"{name}={shown(values)} is not a list", f"give a list of {what}")
    try:
        if operator.length_hint(values) > MOST_ITEMS.get(name, math.inf):
            raise BadInput(f"{name} has {operator.length_hint(values):,} {what}", f"give at most {MOST_ITEMS[name]:,}")
        found = list(by_values(values))
    except TypeError:  # an array without dimensions, a class
        raise BadInput(f"{name}={shown(values)} is not a list", f"give a list of {what}") from None
    if not found and least:
        raise BadInput(f"{name} is empty", f"give a list of {what}")
    if len(found) < least:
        raise BadInput(f"{name} has {len(found)} {what}", f"give at least {least}")
    return found


def one_or_more(name: str, values: Any) -> list[Any]:
    """Like `several`, but a name or another single value counts as a list of one."""
    is_single = isinstance(values, (str, type)) or not hasattr(values, "__iter__")
    return [values] if is_single else several(name, values)


def room(nbytes, what, advice="use smaller ones"):
    """NoResource when this machine has no memory for so many bytes, before anybody asks the system for them."""
    free = machine.free_memory() if nbytes > SMALL else None
    if free is not None and nbytes > free:
        raise NoResource(
            f"{what} need {nbytes / 1e9:,.1f} GB of memory, {free / 1e9:,.1f} GB are free",
            f"{advice}; nothing was started",
        )


def as_whole(value):
    """An int, when it is one of any kind but a truth value; else None."""
    if isinstance(value, bool):
        return None
    try:
        return operator.index(value)
    except TypeError:
        return None


def as_count(value):
    """Like `as_whole`, but also for a float or Fraction without a fractional part, such as 25e6."""
    index = as_whole(value)
    if index is not None:
        return index
    number = as_number(value)
    if number is None or number % 1:
        return None
    return int(number)


def as_number(value):
    """A finite real number as Python has it, else None."""
    if isinstance(value, bool) or not isinstance(value, Real):
        return None
    if isinstance(value, Rational):  # always finite; `isfinite` would make a float of it, which may be too small
        if isinstance(value, float):  # an exact result of `rl.cost`
            return Fraction(value)
        return value.item() if hasattr(value, "item") else value
    return float(value) if math.isfinite(value) else None


def shown(value):
    """A value in a message: one short line, whatever it is."""
    try:
        text = " ".join(repr(value).split())
    except Exception:
        text = f"<{type(value).__name__}>"
    return text if len(text) <= 80 else f"{text[:77]}..."


def places_to_write(**paths):
    """BadInput when one of these files cannot be written, or two are the same; None stands for no file."""
    names: dict[str, str] = {}
    for name, path in paths.items():
        if path is None:
            continue
        file = os.path.realpath(place(path, name))
        if file in names:
            raise BadInput(f"{names[file]} and {name} are the same file, {path}", "give each its own")
        names[file] = name
        new = not os.path.exists(file)
        if os.path.isdir(file):  # Windows would say "Permission denied"
            raise BadInput(f"{path} cannot be written: Is a directory")
        if new or os.path.isfile(file):  # and no pipe, whose reader would see an end
            try:
                open(file, "xb" if new else "ab").close()
            except FileExistsError:  # somebody else has just made it
                continue
            except OSError as error:
                raise BadInput(f"{path} cannot be written: {error.strerror or type(error).__name__}") from None
            if new:
                os.unlink(file)


def place(path, name="path"):
    """A path as text; a number is none, although `open` would take it for a file that is open."""
    if not isinstance(path, (str, os.PathLike)) or "\0" in os.fspath(path):
        raise BadInput(f"{name}={shown(path)} is not a file path", "give it as text, or as a Path")
    return os.fspath(path)
