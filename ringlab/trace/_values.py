"""Snapshots of a learner's variables: small, plain data that can leave a rank.

None, truth values and ordinary numbers stand for themselves. Anything else becomes a dict with its "kind" and "text",
and where they apply its "len", its first "items" and its "attrs". No method of a learner's class is ever called.
"""

import functools
import itertools
import types
import zlib
from collections import Counter, OrderedDict, defaultdict, deque
from typing import Any

import numpy as np

from ..algorithms.chunks import Chunks
from ..utils.best_effort import log_error
from ..utils.wording import harmless, plural, with_article

MAX_ITEMS = 16  # kept of a list, so that an index into it can be evaluated later
MAX_SHOWN = 8  # items kept of a range
MAX_LISTED = 30  # characters for the first items of an array or a list that exceeds MAX_TEXT
MAX_TEXT = 70
MAX_COMPARED = 2**17  # elements up to which an array is read whole
MAX_REMEMBERED = 64  # elements of an array whose snapshot is reused, since most lines change nothing
FUNCTION = {"kind": "function", "text": "a function"}
FUNCTIONS = (types.FunctionType, types.BuiltinFunctionType, types.MethodType, type)


def snapshot(value: Any, depth: int = 2) -> Any:
    """Return a snapshot of `value`, following containers and attributes for `depth` levels. It must not be changed."""
    kind = type(value)
    if value is None or kind is float or (kind is int and -(2**62) < value < 2**62):
        return value
    if kind is types.FunctionType:
        return FUNCTION
    try:
        if kind is np.ndarray and value.size <= MAX_REMEMBERED and value.dtype.kind in "biuf":
            return _small_array(value.tobytes(), value.dtype, value.shape)
        return _snapshot(value, depth)
    except (RecursionError, MemoryError, OverflowError):  # too deep or too large
        return _other(value)
    except Exception as error:
        log_error(error)
        return _other(value)


def shown(value: Any) -> str:
    """Return the text of a snapshot."""
    if isinstance(value, dict):
        return str(value["text"])
    if isinstance(value, float) and abs(value) < 1e10:  # a number with a fraction must not look whole
        texts = (f"{value:.{digits}g}" for digits in range(5, 18))
        return f"{value:.0f}" if value.is_integer() else next(text for text in texts if not float(text).is_integer())
    if isinstance(value, float):
        return f"{value:.5g}"
    return str(value)


def kind_of(value: Any) -> str:
    """Return what a snapshot is of: "number", "None", "array", "list", "function" and so on."""
    return str(value["kind"]) if isinstance(value, dict) else "None" if value is None else "number"


def _snapshot(value: Any, depth: int) -> Any:
    kind = type(value)
    if issubclass(kind, np.generic) and value.dtype.kind in "biuf":
        value = float(value) if value.dtype.kind == "f" else value.item()
        kind = type(value)
    elif issubclass(kind, np.generic) and kind.__module__ == "ml_dtypes":
        return float(value)
    if kind in (bool, float) or (kind is int and value.bit_length() < 63):
        return value
    if kind.__module__ == "torch" and kind.__name__ == "Tensor":
        try:
            array = value.detach().numpy()
        except (TypeError, RuntimeError):  # NumPy lacks its dtype, layout or device
            return _other(value)
        return _array(array)
    if issubclass(kind, np.ndarray):
        return _array(np.ndarray.view(value, np.ndarray))
    if kind in (list, tuple, set, frozenset, deque) or issubclass(kind, Chunks):
        return _sequence(value, depth)
    if kind is str:
        return {"kind": "text", "text": harmless(repr(value[:MAX_TEXT]), MAX_TEXT), "len": len(value)}
    if kind in (bytes, bytearray):
        return {"kind": "bytes", "text": plural(len(value), "byte"), "len": len(value)}
    if kind is range:
        items = [snapshot(one) for one in value[:MAX_SHOWN]]
        return {"kind": "range", "text": harmless(repr(value), MAX_TEXT), "len": len(value), "items": items}
    if kind is slice:
        ends = (value.start, value.stop, value.step)[: 2 + (value.step is not None)]
        return {"kind": "slice", "text": f"slice({', '.join(shown(snapshot(one, 0)) for one in ends)})"}
    if kind in (dict, defaultdict, OrderedDict, Counter):
        return _mapping(value, depth)
    if issubclass(kind, FUNCTIONS):
        return FUNCTION
    if issubclass(kind, types.ModuleType):
        return {"kind": "module", "text": "a module", "is_numpy": value is np}
    try:
        fields = object.__getattribute__(value, "__dict__")
    except AttributeError:
        return _other(value)
    if kind.__name__ in ("Connection", "PipeConnection") and fields.get("_readable") != fields.get("_writable"):
        return {"kind": "pipe", "text": f"the {'receiving' if fields['_readable'] else 'sending'} end of a pipe"}
    public = ((name, one) for name, one in fields.items() if type(name) is str and not name.startswith("_"))
    attrs = {name: snapshot(one, depth - 1) for name, one in itertools.islice(public, MAX_ITEMS if depth > 1 else 0)}
    return _other(value) | {"attrs": attrs}


def _other(value: Any) -> dict[str, Any]:
    name = harmless(type.__dict__["__name__"].__get__(type(value)), 40)
    return {"kind": "object", "text": "..." if value is ... else with_article(name)}


@functools.lru_cache(1024)
def _small_array(data: bytes, dtype: Any, shape: tuple[int, ...]) -> Any:
    return _array(np.frombuffer(data, dtype).reshape(shape))


def _array(array: Any) -> Any:
    if array.ndim == 0 and array.dtype.kind in "biuf":
        return snapshot(array.item())
    found: dict[str, Any] = {"kind": "array", "text": f"an array of shape {array.shape}", "shape": str(array.shape)}
    found["dtype"] = f"{array.dtype.kind}{array.itemsize}"
    found |= {"attrs": {"size": array.size, "ndim": array.ndim}} | ({"len": len(array)} if array.ndim else {})
    if array.dtype.kind in "OSUMm" or array.dtype.names:
        return found
    head = [snapshot(x) for x in array.flat[:MAX_ITEMS].tolist()]
    if array.size <= MAX_COMPARED:
        found["digest"] = zlib.crc32(array.tobytes())
        found["fractions"] = any(type(x) is float and x % 1 > 0 for x in head)
        if array.size and array.ndim == 1 and (array == array[0]).all():
            found["fill"] = head[0]
    if array.ndim == 0:
        found["text"] = shown(head[0])
    elif array.ndim == 1:
        found |= {"text": _listed(list(map(shown, head)), array.size, "[]"), "items": head}
    elif 0 < array.size <= MAX_ITEMS:
        rows = [_array(row) for row in array]
        found |= {"text": f"[{', '.join(map(shown, rows))}]", "items": rows}
    elif array.size:
        row = _leading(list(map(shown, head[: array.shape[-1]])), array.shape[-1], MAX_LISTED)
        text = f"[{row}]"
        for length in reversed(array.shape[:-1]):
            text = f"[{_leading([text], length, MAX_TEXT)}]"
        found["text"] = f"{text} (shape {array.shape})"
    return found


def _sequence(values: Any, depth: int) -> dict[str, Any]:
    kind = "list" if issubclass(type(values), (list, deque, Chunks)) else type(values).__name__
    parts = list.copy(values) if issubclass(type(values), Chunks) else values
    items = [
        snapshot(one, depth - 1)
        for one in itertools.islice(parts, MAX_ITEMS if depth > -1 and (depth or len(parts) <= 4) else 0)
    ]
    texts = [_start_of(one) for one in items]
    text = _listed(texts, len(parts), {"list": "[]", "tuple": "()"}.get(kind, "{}"))
    if parts is not values:  # `chunks`, whose items are shown one by one where a line uses them
        text = f"a {kind} of {plural(len(parts), 'array' if {*map(kind_of, items)} == {'array'} else 'item')}"
    return {"kind": kind, "text": "set()" if text == "{}" else text, "len": len(parts), "items": items}


def _mapping(values: dict[Any, Any], depth: int) -> dict[str, Any]:
    entries, texts = {}, []
    for key, one in itertools.islice(values.items(), MAX_ITEMS if depth > 0 else 0):
        name, held = shown(snapshot(key)), snapshot(one, depth - 1)
        texts.append(f"{name}: {_start_of(held)}")
        if type(key) in (int, str, tuple):
            entries[name] = held
    text = _listed(texts, len(values), "{}", MAX_TEXT)
    return {"kind": "dict", "text": text, "len": len(values), "entries": entries}


def _start_of(item: Any) -> str:
    """The text of an item inside a container, where a long array leaves room for its neighbours."""
    if kind_of(item) == "array" and "items" in item:
        return f"[{_leading(list(map(_start_of, item['items'])), item['len'], MAX_TEXT // 2)}]"
    return shown(item)


def _listed(texts: list[str], length: int, brackets: str, room: int = MAX_LISTED) -> str:
    """A container with all its items if they fit, and otherwise with its first ones and its length."""
    opening, closing = brackets[0], brackets[1]
    if brackets == "()" and length == 1:
        closing = ",)"
    whole = ", ".join(texts)
    if len(texts) == length and (len(whole) <= MAX_TEXT or length == 1):
        return f"{opening}{whole}{closing}"
    text = f"{opening}{_leading(texts, length, room)}{closing}"
    if length > 1:
        text += f" ({length:,} elements)"
    return text


def _leading(texts: list[str], length: int, room: int) -> str:
    """The first of `length` items that fit into `room` characters. There is always at least one, if any is known."""
    kept = texts[:1]
    for text in texts[1:]:
        if len(", ".join([*kept, text])) > room:
            break
        kept.append(text)
    if len(kept) < length:
        kept.append("...")
    return ", ".join(kept)
