"""The recorded numbers in a trace file. An array is saved as "dtype:base64" of its bytes, which keeps every bit."""

import base64
import functools
import re
from collections.abc import Sequence
from typing import Any

import numpy as np

from ..utils import validate
from ._numbers import Array, Numbers, RankNumbers, Sample, Step
from .saved import _below, _is_list, _list, _need, _refuse

DTYPE = re.compile(r"(u?int|b?float|complex)[0-9]+(_\w+)?")


def to_data(numbers: Numbers) -> dict[str, Any]:
    """Return the numbers as plain data."""
    ranks = []
    for rank in numbers.ranks:
        fields: dict[str, Any] = {name: list(map(_text, getattr(rank, name))) for name in ("input", "start", "output")}
        fields["steps"] = [_step_data(step) for step in rank.steps]
        ranks.append(fields)
    return {"edges": list(numbers.edges), "sampled": numbers.sampled, "ranks": ranks}


def from_data(data: Any, programs: Sequence[Sequence[Any]], nchunks: int) -> Numbers:
    """Read the result of `to_data`. Raises `BadInput` unless it fits the events in `programs`."""
    _need(isinstance(data, dict), "its numbers are not an object")
    edges = [_below(edge, None, "offset") for edge in _list(data.get("edges"))]
    _need(len(edges) == nchunks + 1 and edges[0] == 0 and edges == sorted(edges), "its numbers do not fit its chunks")
    _need(0 < len(_list(data.get("ranks"))) <= len(programs), "its numbers do not fit its ranks")
    numbers = Numbers(edges, [], bool(data.get("sampled")))
    sizes = numbers.sizes
    for fields, program in zip(data["ranks"], programs):
        fits = isinstance(fields, dict) and _is_list(fields.get("steps"), len(program))
        _need(fits, "its numbers do not fit its events")
        buffers = {}
        for name in ("input", "start", "output"):
            _need(_is_list(fields.get(name), nchunks), "its numbers do not fit its chunks")
            buffers[name] = list(map(_array, fields[name], sizes))
        numbers.ranks.append(RankNumbers(**buffers, steps=[_step(step, sizes) for step in fields["steps"]]))
    return numbers


def _step_data(step: Step) -> list[Any]:
    data = [(size, head) for head, size in step.data]
    fields = data, step.parts.items(), step.changes.items()
    return [[[number, _text(array)] for number, array in pairs] for pairs in fields]


def _step(fields: Any, sizes: list[int]) -> Step:
    _need(_is_list(fields, 3), "the numbers of an event are damaged")
    data = [Sample(_array(text, size), size) for size, text in _pairs(fields[0], None)]
    parts, changes = (
        {chunk: _array(text, sizes[chunk]) for chunk, text in _pairs(field, len(sizes))} for field in fields[1:]
    )
    return Step(data, parts, changes)


def _pairs(pairs: Any, end: int | None) -> list[tuple[int, Any]]:
    _need(all(_is_list(pair, 2) for pair in _list(pairs)), "the numbers of an event are damaged")
    return [(_below(number, end, "number"), text) for number, text in pairs]


def _text(array: Array) -> str:
    return f"{array.dtype.name}:{base64.b64encode(array.tobytes()).decode()}"


def _array(text: Any, size: int) -> Array:
    try:
        name, encoded = text.split(":")
        array = np.frombuffer(base64.b64decode(encoded, validate=True), _dtype(name))
    except (AttributeError, TypeError, ValueError):
        _refuse(f"{validate.shown(text)} is not an array that this machine can read")
    _need(len(array) <= size, "an array is longer than its stated size")
    return array


@functools.cache
def _dtype(name: str) -> Any:
    if not DTYPE.fullmatch(name):
        raise ValueError(name)
    if name in np.sctypeDict:
        return np.dtype(name)
    import ml_dtypes

    return np.dtype(getattr(ml_dtypes, name))
