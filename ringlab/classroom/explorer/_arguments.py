"""The arguments of `rl.explore`: their checks, and advice for those that belong to another function."""

from __future__ import annotations

import functools
import inspect
from collections.abc import Callable
from typing import Any, ParamSpec, TypeVar

import numpy as np

from ...runs._network_notes import warn_of_bandwidth
from ...runs.run import run
from ...utils import validate
from ...utils.parse_units import read_size
from ...verdicts import BadInput
from ...wires.dtypes import dtype_of, short_name
from ...wires.network import of
from ._controls import FORMATS
from ._setting import GPT2, MAX_RANKS, RING, TREE, Algorithm, Fault, Setting

Parameters = ParamSpec("Parameters")
Result = TypeVar("Result")

MAX_SIZE = 10**14
LABELS = {"format": "dtype", "parameters": "size", "vs": "beside"}  # controls that are not named as their arguments
OWN_DATA = "the explorer sums GPT-2's gradients; for your own, use rl.show_drift(data)"


def with_advice(function: Callable[Parameters, Result]) -> Callable[Parameters, Result]:
    """`function`, which says where a keyword belongs if it is a control's label or another function's argument."""
    own = inspect.signature(function).parameters

    @functools.wraps(function)
    def called(*args: Parameters.args, **options: Parameters.kwargs) -> Result:
        for name in options:
            if name not in own and (advice := _advice(name)):
                raise BadInput(f"explore has no argument {name!r}", f"{advice}\nits arguments are {', '.join(own)}")
        return function(*args, **options)

    return called


def _advice(name: str) -> str:
    if name in LABELS:
        return f"do you mean {LABELS[name]}=?"
    if name == "data":
        return f"data= belongs to rl.show_drift: {OWN_DATA}"
    if name == "view":
        return "view= belongs to rl.show_drift and rl.curves"
    if name in inspect.signature(run).parameters:
        return f'{name}= belongs to rl.run; "Python code" in the explorer gives a call that you can add it to'
    return ""


def setting_of(
    ranks: Any,
    nbytes: Any,
    algorithm: Any,
    network: Any,
    dtype: Any,
    slow: Any,
    fault: Any,
    size: Any = None,
    beside: Any = None,
) -> Setting:
    """Check and convert the arguments of `explore`."""
    if isinstance(ranks, (list, tuple, dict)) or np.ndim(ranks):
        raise BadInput("ranks= takes a number, not data", OWN_DATA)
    if callable(ranks) or isinstance(ranks, str):
        raise BadInput(
            f"ranks={validate.shown(ranks)} is not a number", "for an algorithm, write rl.explore(algorithm=...)"
        )
    ranks = validate.whole("ranks", ranks, 1, MAX_RANKS)
    dtype = validate.choice("dtype", short_name(dtype), (*FORMATS, "e5m2", "fp64", "int32"))
    if nbytes is not None:
        if size is not None:
            raise BadInput("size= and nbytes= both give the size of the buffer", "use only one of them")
        size = validate.whole("nbytes", read_size(nbytes), 0, MAX_SIZE) // dtype_of(dtype).itemsize
    size = validate.whole("size", GPT2 if size is None else size, 0, MAX_SIZE)
    if slow is not None and network is None:
        raise BadInput("a slow link needs a network", "choose one, for example network='400G'")
    first = Algorithm.of(algorithm, "algorithm")
    second = TREE if first == RING else RING
    if beside is not None:
        second = Algorithm.of(beside, "beside")
    warn_of_bandwidth(of(network))
    return Setting(first, second, ranks, size, dtype, of(network).check(ranks), Fault.of(slow, fault, ranks))
