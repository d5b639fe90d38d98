"""Plain data as bytes, without pickle: what crosses from a rank to its peers and to the kernel.

None, bool, int, float, Fraction, complex, str, bytes, numpy's numbers and dates, arrays of these, and lists, tuples
and dicts of all this. Learners' objects never travel this way, so nothing that a rank sends can run code where
it arrives. What would lose something on the way (a mask, a unit, the fields of an array) is refused.

What arrives is the same on every wire: numbers that Python has itself (numpy's float64, int64, bool and complex128)
are Python's, all others keep their dtype; what is made of a list, a dict or a number comes as that. A named tuple
keeps its name and its fields, but not its class.

A PyTorch tensor travels as its values and arrives as a tensor without gradient history.

`encode` gives a short header and the raw buffers behind it; `decode` makes arrays that share the payload's memory.
"""

import functools
import json
import operator
from collections.abc import Coroutine, Iterator
from fractions import Fraction

import numpy as np

from ..algorithms._messages import DEEPEST, field_names, named_tuple
from ..algorithms.chunks import Row, has_mask
from ..utils.wording import with_article
from ..verdicts import _reasons
from .dtypes import dtype_of, name_of
from .tensors import is_tensor, to_numpy, to_tensor

WHAT_IS = "None, numbers, text, bytes, arrays, and lists, tuples, dicts of these"
ARRAYS = {np.ndarray}
JSON_INTS = 2**63  # from here on hexadecimal: Python refuses to read thousands of decimal digits
JSONS_OWN = frozenset((bool, float, type(None)))
USUAL = frozenset(map(np.dtype, "?" + np.typecodes["AllInteger"] + np.typecodes["AllFloat"]))  # quickly seen
PYTHONS_OWN = frozenset(map(np.dtype, (bool, np.int64, float, complex)))  # numbers that are the same as Python's


class NotPlain(TypeError):
    """Something that cannot travel. what: the thing in words, "a Comm".  way: what to do."""

    def __init__(self, what, way=f"use {WHAT_IS}"):
        super().__init__(f"{what} cannot be sent between processes: {way}")
        self.what, self.way = what, way
        _reasons.with_reason(self, _reasons.NOT_PLAIN)


def encode(value):
    """Return a plain value as (header bytes, list of buffers). Anything else raises NotPlain, a TypeError.

    >>> header, buffers = encode(np.arange(3.0))
    >>> header, [len(b) for b in buffers]
    (b'a<f8:3', [24])
    """
    if isinstance(value, np.ndarray):
        array = _sendable(value)
        return _describe(b"a", array), [_bytes(array)]
    if _is_arrays(value):
        arrays = [_sendable(part) for part in value]
        return describe(arrays), [_bytes(part) for part in arrays if part.nbytes]
    buffers = []
    return b"j" + json.dumps(_to_json(value, buffers, 0), separators=(",", ":")).encode(), buffers


def describe(value):
    """The header that `encode` gives an array, or a list of arrays."""
    if isinstance(value, np.ndarray):
        return _describe(b"a", value)
    return b"l" + b";".join([_describe(b"", part) for part in value])


def shapes(header):
    """(dtype, shape) of each array that a header of `describe` tells of.

    >>> shapes(describe([np.zeros(3), np.zeros((2, 0))]))
    [(dtype('float64'), (3,)), (dtype('float64'), (2, 0))]
    """
    return [_parse(part)[:2] for part in header[1:].split(b";")]


def decode(header, payload):
    """Undo `encode`, given its header and its buffers joined into one, which may be read-only."""
    kind, text = header[:1], header[1:]
    if kind == b"a":
        return _array(payload, 0, *_parse(text))
    if kind == b"l":
        arrays, offset = [], 0
        for part in text.split(b";"):
            dtype, shape, nbytes = _parse(part)
            arrays.append(_array(payload, offset, dtype, shape, nbytes))
            offset += nbytes
        return arrays
    return json.loads(text, object_hook=functools.partial(_from_json, _Reader(payload)))


def payload_size(buffers):
    """Bytes in `encode`'s buffers."""
    return sum(len(part) for part in buffers)


def numbers_in(value, depth=0):
    """Bytes of data in a message, the same before and after its journey: what it counts as, whatever its frame takes.

    >>> numbers_in(np.zeros(3)), numbers_in([1, 2.5, "abc", None])
    (24, 19)
    """
    if value.__class__ is list and set(map(type, value)) == ARRAYS:  # mostly it is one of these
        return sum([part.nbytes for part in value])
    if value.__class__ is Row:
        return value.whole.nbytes
    if isinstance(value, (list, tuple, dict)):
        _check_depth(value, depth)
        parts = [*value, *value.values()] if isinstance(value, dict) else value
        return sum([numbers_in(part, depth + 1) for part in parts])
    if isinstance(value, (np.ndarray, memoryview)) or hasattr(value, "copy_to"):  # the latter is still on its way
        return value.nbytes
    if isinstance(value, str):
        return len(value) if value.isascii() else len(value.encode("utf-8", "surrogatepass"))
    if isinstance(value, (bytes, bytearray)):
        return len(value)
    if isinstance(value, np.generic):
        return value.dtype.itemsize
    if value is None or isinstance(value, bool):
        return int(value is not None)
    if isinstance(value, int):
        return max(8, (value.bit_length() + 7) // 8)
    if is_tensor(value):
        return value.numel() * value.element_size()
    return 16 if isinstance(value, (complex, Fraction)) else 8


def copied(value):
    """A message as it arrives on any wire, in memory of its own."""
    if isinstance(value, np.ndarray):
        return _copy(value)
    if _is_arrays(value):
        return [part.copy() if type(part) is np.ndarray and part.dtype in USUAL else _copy(part) for part in value]
    header, buffers = encode(value)
    return decode(header, bytearray().join(buffers))


def base(array):
    """The numbers of an array of any class, in the same memory; NotPlain when it is more than its numbers."""
    if type(array) is np.ndarray:
        return array
    if has_mask(array):
        raise NotPlain("a masked array", "its mask would be lost; use x.filled(0), or x.data and x.mask")
    if getattr(array, "__dict__", None) and not isinstance(array, (np.memmap, np.matrix)):
        name = type(array).__name__
        raise NotPlain(
            with_article(name), f"only its numbers would arrive, without its {next(iter(vars(array)))}; use np.array(x)"
        )
    return array.view(np.ndarray)


def _is_arrays(value):
    if value.__class__ is list and set(map(type, value)) == ARRAYS:  # much faster for a list of many chunks
        return True
    return isinstance(value, list) and bool(value) and all(isinstance(part, np.ndarray) for part in value)


def _copy(array):
    _name(array.dtype)
    return base(array).copy()


def _sendable(array):
    if type(array) is not np.ndarray:
        array = base(array)
    return array if array.flags.c_contiguous else array.copy()


def _bytes(array):
    return array.reshape(-1).view(np.uint8).data if array.nbytes else b""  # a view: bfloat16 has no buffer format


@functools.lru_cache(1024)
def _name(dtype):
    """The dtype's name in headers; NotPlain for what is no number, no date and no text of a fixed length."""
    if dtype.names:
        raise NotPlain(f"an array of dtype {dtype}", "use its fields one by one")
    if dtype.hasobject:
        way = "use a number type" if dtype.kind == "O" else "use x.astype('U'), text of a fixed length"
        raise NotPlain(f"an array of dtype {dtype}", way)
    if dtype.type is np.void:
        raise NotPlain(f"an array of dtype {dtype}", "use a number type, or bytes")
    return name_of(dtype)


def _describe(kind, array):
    return kind + f"{_name(array.dtype)}:{','.join(map(str, array.shape))}".encode()


@functools.lru_cache(1024)
def _parse(text):
    name, _, shape = text.decode().partition(":")
    return _layout(name, tuple(int(n) for n in shape.split(",") if n))


@functools.lru_cache(1024)
def _layout(name, shape):
    dtype = dtype_of(name)
    return dtype, shape, dtype.itemsize * int(np.prod(shape, dtype=np.int64))


def _array(payload, offset, dtype, shape, nbytes):
    if nbytes == 0:
        return np.empty(shape, dtype)
    array = np.frombuffer(payload, np.uint8, nbytes, offset).view(dtype).reshape(shape)
    return array.copy() if offset % dtype.alignment else array


def _to_json(value, buffers, depth):
    """The value as a tree that JSON has; what JSON has not is a dict of one letter, see `_from_json`."""
    kind = type(value)
    if kind in JSONS_OWN or (kind is int and -JSON_INTS < value < JSON_INTS) or (kind is str and value.isascii()):
        return value
    if isinstance(value, (list, tuple, dict)):
        return _parts_to_json(value, buffers, depth)
    if isinstance(value, np.ndarray):
        array = _sendable(value)
        name = _name(array.dtype)
        buffers.append(_bytes(array))
        return {"a": [name, list(array.shape)]}
    if isinstance(value, np.generic):
        if value.dtype not in PYTHONS_OWN and not isinstance(value, (str, bytes)):
            name = _name(value.dtype)
            buffers.append(_bytes(np.asarray(value)))
            return {"n": name}
        return _to_json(value.item(), buffers, depth)
    if isinstance(value, (bytes, bytearray, memoryview)):
        buffers.append(bytes(value))
        return {"b": len(buffers[-1])}
    if isinstance(value, str):
        return _text_to_json(value, buffers)
    if isinstance(value, int):
        return int(value) if -JSON_INTS < value < JSON_INTS else {"i": hex(value)}
    if isinstance(value, Fraction):  # before float, since an exact result of `rl.cost` is both
        return {"f": [_to_json(part, buffers, depth) for part in (value.numerator, value.denominator)]}
    if isinstance(value, float):
        return float(value)
    if isinstance(value, complex):
        return {"c": [value.real, value.imag]}
    if is_tensor(value):
        return {"T": _to_json(to_numpy(value), buffers, depth)}
    if hasattr(kind, "state_dict"):
        raise NotPlain(with_article(kind.__name__), "use its state_dict()")
    if hasattr(kind, "to_numpy"):
        raise NotPlain(with_article(kind.__name__), "use its to_numpy() or to_dict()")
    if isinstance(value, Coroutine):
        value.close()  # or Python warns that nobody awaited it
        raise NotPlain("a coroutine", "write `def`, not `async def`")
    if isinstance(value, Iterator):
        raise NotPlain(with_article(kind.__name__), "make a list of it; a function with `yield` gives a generator")
    if isinstance(value, (set, frozenset)):
        raise NotPlain(with_article(kind.__name__), "make a list of it, sorted if its order matters")
    raise NotPlain(with_article(kind.__name__))


def _parts_to_json(value, buffers, depth):
    _check_depth(value, depth)
    depth += 1
    if isinstance(value, dict):
        return {"d": [[_to_json(k, buffers, depth), _to_json(v, buffers, depth)] for k, v in value.items()]}
    parts = []
    for x in value:  # integers and nested sequences are the bulk of a trace
        kind = type(x)
        if kind is tuple or kind is list:
            x = _parts_to_json(x, buffers, depth)
        elif kind is not int or not -JSON_INTS < x < JSON_INTS:
            x = _to_json(x, buffers, depth)
        parts.append(x)
    if isinstance(value, list):
        return parts
    if type(value) is not tuple and (fields := field_names(value)):
        return {"N": [type(value).__name__, fields, parts]}
    return {"t": parts}


def _text_to_json(text, buffers):
    try:
        text.encode()
        return text
    except UnicodeEncodeError:  # halves of characters: JSON would join two of them
        buffers.append(text.encode("utf-8", "surrogatepass"))
        return {"u": len(buffers[-1])}


class _Reader:
    """Takes a payload apart, from its beginning on."""

    def __init__(self, payload):
        self._view, self._offset = memoryview(payload), 0

    def take(self, size):
        """The next `size` bytes."""
        self._offset += size
        return self._view[self._offset - size : self._offset]

    def array(self, name, shape):
        """The next array."""
        dtype, shape, nbytes = _layout(name, tuple(map(operator.index, shape)))  # 2.0 would be cached as 2
        self.take(nbytes)
        return _array(self._view, self._offset - nbytes, dtype, shape, nbytes)


def _from_json(reader, node):
    """The value of a dict of one letter. The parser calls this on the innermost first, in the order of the payload."""
    ((kind, body),) = node.items()
    if kind == "t":
        return tuple(body)
    if kind == "d":
        return dict(body)
    if kind == "a":
        return reader.array(body[0], tuple(body[1]))
    if kind == "N":
        return named_tuple(*body)
    if kind == "T":
        return to_tensor(body)
    if kind == "n":
        return reader.array(body, ())[()]
    if kind == "b":
        return bytes(reader.take(body))
    if kind == "u":
        return str(reader.take(body), "utf-8", "surrogatepass")
    if kind == "i":
        return int(body, 16)
    if kind == "c":
        return complex(*body)
    return Fraction(*body)


def _check_depth(value, depth):
    if depth == DEEPEST:
        raise NotPlain(with_article(type(value).__name__), f"it is {DEEPEST} levels deep in others, or contains itself")
