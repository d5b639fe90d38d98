"""Let a cost formula take arrays. It is called once for each element, so every element equals the scalar result."""

import functools
import inspect
import math
from collections.abc import Callable, Mapping
from typing import Any, ParamSpec

import numpy as np
from numpy.typing import NDArray

from ..ranks.progress import Progress
from ..utils import validate
from ..verdicts import BadInput
from ..wires.network import need
from ._exact_float import ordinary_numbers

Parameters = ParamSpec("Parameters")
Arrays = Mapping[str, NDArray[np.object_]]

NUMERIC = ("ranks", "nbytes", "alpha", "beta", "gamma", "seconds")
MAX_ELEMENTS = 1_000_000


def is_array(value: object) -> bool:
    """Whether this is a list, a tuple, a range, or an array of any library."""
    return isinstance(value, (list, tuple, range)) or getattr(value, "ndim", 0) != 0


def elementwise(dtype: type = float) -> Callable[[Callable[Parameters, object]], Callable[Parameters, Any]]:
    """Broadcast a formula's `NUMERIC` arguments if any is an array, and return an array of `dtype`."""

    def decorate(formula: Callable[Parameters, object]) -> Callable[Parameters, Any]:
        signature = inspect.signature(formula)

        @functools.wraps(formula)
        def called(*args: Parameters.args, **options: Parameters.kwargs) -> object:
            if not any(map(is_array, (*args, *options.values()))):
                return formula(*args, **options)
            try:
                signature.bind(*args, **options)
            except TypeError:
                return formula(*args, **options)  # it explains what is wrong with the call
            arguments = dict(zip(signature.parameters, args)) | options
            arrays = {name: _as_array(name, arguments[name]) for name in NUMERIC if is_array(arguments.get(name))}
            if not arrays:
                return formula(*args, **options)
            return _evaluate(formula, arguments, arrays).astype(dtype)

        return ordinary_numbers(called)

    return decorate


def _as_array(name: str, values: Any) -> NDArray[np.object_]:
    """The values as Python objects, so that integers stay exact and the formula checks each one as it was given."""
    if isinstance(values, range):
        values = values[: MAX_ELEMENTS + 1]
    _check_size(getattr(values, "shape", None) or (len(values),))
    try:
        return np.asarray(values, dtype=object)
    except (TypeError, ValueError):
        raise BadInput(f"{name}={validate.shown(values)} is not an array of numbers") from None


def _check_size(shape: tuple[int, ...]) -> None:
    if math.prod(shape) > MAX_ELEMENTS:
        raise BadInput(f"a cost formula takes at most {MAX_ELEMENTS:,} values at once", "use a coarser grid")


def _common_shape(arrays: Arrays) -> tuple[int, ...]:
    try:
        shape = np.broadcast_shapes(*(array.shape for array in arrays.values()))
    except ValueError:
        shapes = " and ".join(f"{name} of shape {array.shape}" for name, array in arrays.items())
        advice = "for a grid, make one of them a column, as in np.array(ranks)[:, None]"
        raise BadInput(f"{shapes} cannot be broadcast together", advice) from None
    _check_size(shape)
    return shape


def _evaluate(formula: Callable[..., object], arguments: dict[str, object], arrays: Arrays) -> NDArray[np.object_]:
    results = np.empty(_common_shape(arrays), object)
    if arguments.get("network") is not None:  # a name is looked up only once
        arguments["network"] = need(arguments["network"])
    with Progress(f"rl.cost.{formula.__name__}", results.size, "values") as progress:
        for position, values in enumerate(np.broadcast(*arrays.values())):
            arguments.update(zip(arrays, values))
            try:
                if any(map(is_array, values)):
                    raise BadInput("the rows of an array must be equally long")
                results.flat[position] = formula(**arguments)
            except BadInput as error:
                elements = [_element(name, array, results.shape, position) for name, array in arrays.items()]
                raise BadInput(*error.lines, f"the calculation stopped at {', '.join(elements)}") from None
            progress.reach(position)
    return results


def _element(name: str, array: NDArray[np.object_], shape: tuple[int, ...], position: int) -> str:
    """The element that broadcasting to `shape` puts at a flat position, such as "ranks[2]=0"."""
    places = np.unravel_index(position, shape)[-array.ndim :]
    index = [int(place) % length for place, length in zip(places, array.shape)]
    return f"{name}{index}={validate.shown(array[tuple(index)])}"
