"""Count a program's bytes as if it sent float64, so that working in float32 buys it no extra messages."""

import functools
from collections.abc import Callable
from typing import Any

import numpy as np
from numpy.typing import ArrayLike

from ...programs.communicator.comm import Comm
from ...programs.launch import launch
from ...verdicts import RinglabError
from ..feedback.rerun import capturing_prints
from .tolerance import FLOAT64_TOLERANCE, is_close

TIMEOUT = 10.0  # seconds


def float64_traffic(
    sent: int, results: object, expected: ArrayLike, program: Callable[..., Any], ranks: int, *args: object
) -> tuple[int, str]:
    """Return the bytes to hold against a budget for float64, and a remark on a new line if they are not `sent`.

    `program(comm, *args)` has sent `sent` bytes. It is run again only if its correct `results` show rounding.
    """
    if is_close(results, expected, FLOAT64_TOLERANCE):
        return sent, ""
    try:
        with capturing_prints():
            run = launch(_widened, ranks, "virtual", (program, *args), timeout=TIMEOUT, progress=False)
    except RinglabError:  # it relies on getting float32 back
        return sent, ""
    if sum(run.sent) <= sent:
        return sent, ""
    return sum(run.sent), "\nNumbers that are sent in float32 are counted as float64."


class _WideningComm:
    """A communicator that converts the float32 in its arguments to float64."""

    def __init__(self, comm: Comm) -> None:
        self._comm = comm

    def __getattr__(self, name: str) -> object:
        attribute = getattr(self._comm, name)
        return functools.partial(_call_widened, attribute) if callable(attribute) else attribute


def _call_widened(method: Callable[..., object], *args: object, **options: object) -> object:
    options.pop("wire_dtype", None)
    return method(*map(_widen, args), **{name: _widen(value) for name, value in options.items()})


def _widen(value: object) -> object:
    if isinstance(value, (np.ndarray, np.generic)) and value.dtype == np.float32:
        return value.astype(np.float64)
    if isinstance(value, dict):
        return {key: _widen(item) for key, item in value.items()}
    if isinstance(value, list):
        return [_widen(item) for item in value]
    if isinstance(value, tuple):
        return tuple(map(_widen, value))
    return value


def _widened(comm: Comm, program: Callable[..., Any], *args: object) -> None:
    program(_WideningComm(comm), *args)
