"""Stand-ins for mpi4py's datatypes and operations, and its rules for the buffer of an uppercase call."""

import operator
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

import numpy as np

from ...wires.tensors import to_numpy
from .mailbox import Array, current
from .mpi_names import PartialObject
from .unsupported import UnsupportedCall

# Of several names for one dtype, mpi4py chooses the first.
TYPE_CODES = {"DOUBLE": "d", "FLOAT": "f", "INT": "i", "LONG": "l", "LONG_LONG": "q", "SHORT": "h", "SIGNED_CHAR": "b"}
TYPE_CODES |= {"UNSIGNED": "I", "UNSIGNED_LONG": "L", "UNSIGNED_CHAR": "B", "BYTE": "B", "C_BOOL": "?"}
TYPE_CODES |= {"INT32_T": "i4", "INT64_T": "i8", "DOUBLE_PRECISION": "d", "REAL8": "d", "REAL4": "f"}


@dataclass(frozen=True)
class Datatype(PartialObject):
    """A predefined datatype, or a duplicate of one, which has no name and is equal only to itself."""

    _name: str
    _dtype: np.dtype[Any]
    _identity: object = None

    def Dup(self) -> "Datatype":
        return Datatype("", self._dtype, object())

    def Commit(self) -> "Datatype":
        return self

    def free(self) -> None:
        pass

    def Free(self) -> None:
        if self._name:
            raise RuntimeError(f"{self._name} is predefined, and cannot be freed")

    def Get_size(self) -> int:
        return self._dtype.itemsize

    def Get_extent(self) -> tuple[int, int]:
        return 0, self._dtype.itemsize

    def Get_name(self) -> str:
        return self._name

    size, extent, name = property(Get_size), property(Get_size), property(Get_name)


DATATYPES = {name: Datatype(f"MPI_{name}", np.dtype(code)) for name, code in TYPE_CODES.items()}
TYPEDICT = {key: one for one in reversed(DATATYPES.values()) for key in (one._dtype.char, one._dtype.str[1:])}


def from_numpy_dtype(dtype: Any) -> Datatype:
    """As in `mpi4py.util.dtlib`, which returns a duplicate."""
    if np.dtype(dtype).char not in TYPEDICT:
        raise UnsupportedCall(f"an MPI datatype for {np.dtype(dtype)} is not supported")
    return TYPEDICT[np.dtype(dtype).char].Dup()


def to_numpy_dtype(datatype: Datatype) -> np.dtype[Any]:
    """As in `mpi4py.util.dtlib`."""
    if not isinstance(datatype, Datatype):
        raise TypeError(f"expected an MPI datatype such as MPI.DOUBLE, not {datatype!r}")
    return datatype._dtype


@dataclass(frozen=True)
class Op(PartialObject):
    """A reduction operator. Calling it applies Python's own operation, so `MAX` refuses arrays, as in mpi4py."""

    _on_objects: Callable[[Any, Any], Any]
    _on_arrays: Callable[[Any, Any], Any]

    def __call__(self, x: Any, y: Any) -> Any:
        return self._on_objects(x, y)

    def Reduce_local(self, inbuf: Any, inoutbuf: Any) -> None:
        source, target = as_array(inbuf), as_array(inoutbuf, writable=True)
        if source.size != target.size:
            raise ValueError(f"mismatch in send count {source.size} and receive count {target.size}")
        if source.dtype != target.dtype:
            raise ValueError("mismatch in send and receive MPI datatypes")
        if np.shares_memory(source, target):
            raise ValueError("the two buffers of Reduce_local must not overlap")
        target[...] = self._on_arrays(source, target)


OPS = {"SUM": Op(operator.add, np.add), "PROD": Op(operator.mul, np.multiply)}
OPS |= {"MAX": Op(max, np.maximum), "MIN": Op(min, np.minimum)}


def as_array(spec: Any, writable: bool = False) -> Array:
    """Return the memory of ``array``, ``[array, datatype]`` or ``[array, count, datatype]`` as a flat view."""
    if spec is None:
        raise TypeError("message: expecting buffer or list/tuple, not None")
    if not isinstance(spec, (list, tuple)):
        return _memory(spec, writable)
    if not 2 <= len(spec) <= 4:
        raise ValueError("message: expecting 2 to 4 items, as in [array, MPI.DOUBLE]")
    data, *rest = spec
    array = _memory(data, writable)
    if isinstance(rest[-1], str):
        array = _as_datatype(array, TYPEDICT[rest.pop()])
    elif isinstance(rest[-1], Datatype):
        array = _as_datatype(array, rest.pop())
    elif rest[-1] is None:
        rest.pop()
    elif len(rest) > 1 or isinstance(rest[-1], (np.dtype, type)):
        raise TypeError(f"expected an MPI datatype such as MPI.DOUBLE, not {rest[-1]!r}")
    if rest and isinstance(rest[0], (list, tuple)):
        rest = list(rest[0])
    count, start = [*rest, None, None][:2]
    array = array[start:]
    if count is not None and not 0 <= operator.index(count) <= array.size:
        raise ValueError(f"the count is {count}, but the buffer holds {array.size} elements")
    return array[:count]


def _memory(data: Any, writable: bool) -> Array:
    data = np.empty(0) if data is None else to_numpy(data)
    array = np.asarray(data if isinstance(data, (np.ndarray, np.generic)) else memoryview(data))
    if not array.flags.forc:
        raise ValueError("ndarray is not contiguous")
    if array.dtype.hasobject:
        raise KeyError("cannot map 'O' to MPI datatype")
    if writable and (isinstance(data, np.generic) or not array.flags.writeable):
        raise BufferError(f"a receive buffer must be writable, and this {type(data).__name__} is not")
    return array.ravel("K")


def _as_datatype(array: Array, datatype: Datatype) -> Array:
    """Raw bytes may be read as anything, and anything as bytes. Otherwise MPI would silently misread the numbers."""
    dtype = datatype._dtype
    if dtype != array.dtype and np.uint8 not in (dtype, array.dtype):
        may_help = dtype.kind == "f" and array.dtype == current().arrays[0].dtype
        advice = f": to test with {dtype}, give the adapter that dtype (--dtype)" * may_help
        raise TypeError(f"the MPI datatype is {dtype}, but the array is {array.dtype}{advice}")
    return array.view(dtype)
