"""Learner code that can only compute: no process is changed by running it, so ranks that did may serve again.

Most rings are of this kind: they index, add, send and receive. Such code is known by all that it can reach: names of a
short list, plain data, and functions that are harmless themselves. What is not on the list is taken for harmful, and
costs fresh ranks; nothing else depends on it.
"""

import builtins
import dis
import functools
import math
import sys
import time
import types
from fractions import Fraction

import numpy as np

from ... import algorithms
from ...trace import source
from ...wires.network import Network

BUILTINS = frozenset(
    "abs all any bin bool bytes callable chr complex dict divmod enumerate filter float format frozenset hash hex int "
    "isinstance iter len list map max min next ord pow print range repr reversed round set slice sorted str sum tuple "
    "zip Exception ValueError TypeError IndexError KeyError RuntimeError AssertionError NotImplementedError "
    "ZeroDivisionError".split()
)
ARITHMETIC = frozenset(
    "abs absolute add ceil comb cos divide exp expm1 factorial floor floor_divide fsum gcd hypot isfinite isinf isnan "
    "isqrt log log10 log1p log2 logical_and logical_not logical_or maximum minimum mod multiply negative power prod "
    "sign sin sqrt square subtract tan tanh e inf nan pi tau".split()
)
ARRAYS = frozenset(
    "all allclose any arange argmax argmin argsort array array_equal array_split asarray astype clip column_stack "
    "concatenate copy cumprod cumsum diff dot dtype empty empty_like expand_dims eye fill flatten flip full full_like "
    "hstack identity imag inner isclose item itemsize linspace matmul max mean min nan_to_num nbytes ndarray ndim "
    "newaxis ones ones_like outer ravel real repeat reshape roll round shape size split squeeze stack std sum T tile "
    "tolist transpose var vstack where zeros zeros_like bool_ float16 float32 float64 complex64 complex128 int8 int16 "
    "int32 int64 uint8 uint16 uint32 uint64".split()
)
PLAIN_DATA = frozenset(
    "append center clear count difference discard endswith extend get index insert intersection items join keys ljust "
    "lower pop remove replace reverse rjust setdefault sort startswith strip union update upper values zfill "
    "bit_length is_integer".split()
)
COMM = frozenset(
    "all_gather allreduce barrier buffer empty own rank recv reduce_scatter send sendrecv".split()  # and of `chunks`
)
CLOCKS = frozenset("monotonic perf_counter perf_counter_ns sleep time".split())
OURS = frozenset(algorithms.__all__) - {"ALGORITHMS"}
ATTRIBUTES = ARITHMETIC | ARRAYS | PLAIN_DATA | COMM | CLOCKS | OURS

FUNCTIONS = types.FunctionType, types.BuiltinFunctionType, type(np.concatenate)
PLAIN = (int, float, complex, bool, str, bytes, range, slice, type(None), type(...), Fraction)
MODULES = (np, math, time)
MOST = 10_000  # things to look at; beyond, fresh ranks are cheaper
READS = {"LOAD_ATTR", "LOAD_METHOD"}
REFUSED = {
    "LOAD_BUILD_CLASS",  # a class has hooks that run by themselves
    "MATCH_CLASS",  # reads attributes whose names are constants
    "PUSH_EXC_INFO",  # who catches exceptions may catch ours, and go on in the middle of a message
}


def is_harmless(thing):
    """Whether nothing that can be called or reached through `thing` leaves a trace in the process that runs it."""
    seen, left = {}, [thing]
    while left:
        thing = left.pop()
        if type(thing) in PLAIN or id(thing) in seen:
            continue
        seen[id(thing)] = thing  # held, or another may get its number
        inside = _inside(thing)
        if inside is None or len(inside) + len(left) + len(seen) > MOST:
            return False
        left += inside
    return True


def _inside(thing):
    """What can be reached through a harmless thing, to be looked at next; None when it is not harmless."""
    kind = type(thing)
    if kind in (list, tuple, set, frozenset):
        return list(thing)
    if kind is dict:
        return [*thing, *thing.values()]
    if kind is np.ndarray:
        return None if thing.dtype.hasobject else []
    if kind is functools.partial:
        return [thing.func, thing.args, thing.keywords]
    if kind is types.FunctionType and not source.is_builtin(thing):
        return [] if is_listed(thing) else _reached_by(thing)
    if issubclass(kind, (np.generic, np.dtype)):
        dtype = thing if isinstance(thing, np.dtype) else thing.dtype
        return [] if kind.__module__.startswith("numpy") and not dtype.hasobject else None
    if kind is Network:
        return [vars(thing)]
    return [] if kind is types.FunctionType or is_listed(thing) else None


def is_listed(thing):
    """Whether this is one of a few modules, or a function or type of theirs or of Python's that is on the list."""
    if type(thing) is types.ModuleType:
        return any(thing is one for one in (*MODULES, sys.modules.get("ringlab")))
    name = thing.__name__ if issubclass(type(thing), (type, np.ufunc, *FUNCTIONS)) else None
    if name in BUILTINS and vars(builtins).get(name) is thing:
        return True
    return name in ARITHMETIC | ARRAYS | CLOCKS and any(vars(module).get(name) is thing for module in MODULES)


def _reached_by(function):
    """What a function of the learner's uses; None when it does more than compute."""
    names, known = _names(function.__code__), function.__globals__
    if names is None or any(name not in known and name not in BUILTINS for name in names):
        return None
    try:
        variables = [cell.cell_contents for cell in function.__closure__ or ()]
    except ValueError:  # one has no value yet
        return None
    variables += [known[name] for name in names if name in known]
    return [*variables, function.__defaults__, function.__kwdefaults__, vars(function)]


@functools.lru_cache(1024)
def _names(code):
    """The variables of its module and of Python that code reads; None when it does anything that is not on the list."""
    names = set()
    for step in dis.get_instructions(code):
        if step.opname in REFUSED:
            return None
        if step.opname == "LOAD_GLOBAL":
            names.add(step.argval)
        elif step.opcode in dis.hasname and not (step.opname in READS and step.argval in ATTRIBUTES):
            return None
    for constant in code.co_consts:
        if isinstance(constant, types.CodeType):
            more = _names(constant)
            if more is None:
                return None
            names |= more
    return None if any(name.startswith("__") for name in names) else frozenset(names)
