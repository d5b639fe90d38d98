"""Exact results as floats, so that pandas, Plotly, JSON, NumPy and format strings take them for numbers.

The formulas compute whole numbers in Fractions, and programs rely on those exact values. An `ExactFloat` is the nearest
float to compiled code, and the Fraction itself to Python's operators.
"""

import functools
from collections.abc import Callable
from fractions import Fraction
from numbers import Integral
from typing import Any, Self, TypeVar, cast

from ..wires.network import Network

Function = TypeVar("Function", bound=Callable[..., Any])

DELEGATED = (
    "add sub mul truediv floordiv mod divmod pow radd rsub rmul rtruediv rfloordiv rmod rdivmod rpow "
    "eq ne lt le gt ge hash bool int neg pos abs round floor ceil trunc str repr deepcopy"
)


@Fraction.register  # a Fraction on the left of an operator then computes exactly too
class ExactFloat(float):
    """A float that compares, hashes, prints and computes like the Fraction that it was made from."""

    __slots__ = ("_exact",)
    __array_priority__ = -1  # NumPy's scalars leave an operation to this class, and its arrays do not
    _exact: Fraction
    real = property(lambda self: self)

    def __new__(cls, value: Fraction | float) -> Self:
        self = super().__new__(cls, value)
        self._exact = Fraction(value)
        return self

    def __getattr__(self, name: str) -> object:
        return getattr(self._exact, name)

    def __reduce__(self) -> tuple[type[Self], tuple[Fraction]]:
        return type(self), (self._exact,)

    def __format__(self, spec: str) -> str:
        try:
            return format(self._exact, spec)
        except (TypeError, ValueError):  # Fractions lack some formats
            if self._exact.denominator == 1 and "." not in spec:
                return format(int(self), spec)
            return format(float(self), spec)

    def item(self) -> float:
        """The plain float. Plotly asks for it, which matters because orjson refuses subclasses of float."""
        return float(self)


def _delegate(name: str) -> Callable[..., object]:
    def method(self: ExactFloat, *others: object) -> object:
        operands = [int(one) if isinstance(one, Integral) else one for one in others]  # such as NumPy's
        return _as_floats(getattr(self._exact, name)(*operands))

    return method


for _name in ("as_integer_ratio", "conjugate", *(f"__{word}__" for word in DELEGATED.split())):
    setattr(ExactFloat, _name, _delegate(_name))


def _as_floats(result: object) -> object:
    """A result with an `ExactFloat` for each Fraction, also in the fields of a tuple."""
    if isinstance(result, tuple):
        return tuple.__new__(type(result), map(_as_floats, result))
    if type(result) is not Fraction:
        return result
    try:
        return ExactFloat(result)
    except OverflowError:
        return result


def _has_fraction(argument: object) -> bool:
    if isinstance(argument, Network):
        argument = argument.alpha, argument.beta, argument.gamma
    if isinstance(argument, (tuple, list)):
        return any(type(one) is Fraction for one in argument)
    return type(argument) is Fraction


def ordinary_numbers(formula: Function) -> Function:
    """Make a formula return floats that keep their exact values, unless its caller computes in Fractions."""

    @functools.wraps(formula)
    def called(*args: object, **options: object) -> object:
        result = formula(*args, **options)
        converted = _as_floats(result)
        if converted is not result and any(map(_has_fraction, (*args, *options.values()))):
            return result
        return converted

    return cast(Function, called)
