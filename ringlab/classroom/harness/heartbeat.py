"""Keep an answer that is called thousands of times from timing out, only because it prints in each call."""

import builtins
import contextlib
import itertools
import sys
from collections.abc import Iterator
from typing import Any

import numpy as np

from ...wires.record import MOVED, own_block

MOST_PRINTS = 150


def heartbeat() -> None:
    """On a rank: count a call of the answer as progress. The limit for the whole run still applies."""
    block = own_block()
    if block is not None:
        block.state[MOVED] += 1


@contextlib.contextmanager
def first_prints_only() -> Iterator[None]:
    """On a rank: skip all but the first prints. Formatting an array takes longer than most answers do."""
    real_print, calls = builtins.print, itertools.count()
    brief: dict[str, Any] = {"threshold": 0, "edgeitems": 1, "formatter": {"all": str}}  # for arrays in f-strings
    if "override_repr" in np.get_printoptions():  # since NumPy 2.1
        brief["override_repr"] = lambda array: "array(...)"

    def limited_print(*values: object, file: Any = None, **options: Any) -> None:
        if file not in (None, sys.stdout, sys.stderr) or (call := next(calls)) < MOST_PRINTS:
            real_print(*values, file=file, **options)
        elif call == MOST_PRINTS:
            real_print("... the check calls your code many more times, and skips those prints")
            np.set_printoptions(**brief)

    vars(builtins)["print"] = limited_print
    try:
        with np.printoptions():  # restores them
            yield
    finally:
        vars(builtins)["print"] = real_print
