"""Which of a model's arrays have gradients to all-reduce, counted as DistributedDataParallel counts them."""

import math
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from numbers import Integral
from typing import Any

from ..compression.shapes import named_shapes
from ..utils import validate
from ..verdicts import BadInput
from ..wires.tensors import is_tensor
from .shapes import _TIED, SHAPES

NORMALIZATION_BUFFERS = ("running_mean", "running_var", "num_batches_tracked")


@dataclass(frozen=True)
class Parameter:
    """A trainable array. `dtype` is NumPy's or PyTorch's, or None if only the shape was given."""

    name: str
    elements: int
    dtype: Any
    tied: bool = False  # a later layer uses it too


def trainable_parameters(model: Any) -> list[Parameter]:
    """List the parameters in forward order, without frozen ones and with tied ones once. See `buckets.plan`."""
    if isinstance(model, str):
        if model not in SHAPES:
            raise BadInput(f"no shapes for {validate.shown(model)}", f"there are {', '.join(SHAPES)}")
        first, *others = trainable_parameters(SHAPES[model])
        return [replace(first, tied=model in _TIED), *others]
    if hasattr(model, "named_parameters") and not isinstance(model, type):
        try:
            model = model.named_parameters(remove_duplicate=False)
        except TypeError:  # not PyTorch's own method
            model = model.named_parameters()
    entries = list(model.items()) if isinstance(model, Mapping) else validate.several("shapes", model, "arrays", 0)
    _require_initialized(entry[-1] if isinstance(entry, (tuple, list)) and entry else entry for entry in entries)
    shapes = named_shapes(entries)
    values = [entry[1] if isinstance(entry, (tuple, list)) and entry and entry[0] is name else entry
              for entry, (name, _) in zip(entries, shapes)]  # fmt: skip
    # A state dict holds detached tensors, so their requires_grad says nothing.
    detached = not any(getattr(x, "requires_grad", False) or type(x).__name__ == "Parameter" for x in values)
    found: dict[object, Parameter] = {}
    for position, (entry, value, (name, shape)) in enumerate(zip(entries, values, shapes)):
        if _is_buffer(name, value) if detached else not getattr(value, "requires_grad", True):
            continue
        is_array = hasattr(value, "shape") and not isinstance(value, Integral)
        can_be_tied = is_array and (value is not entry or not detached)  # [array] * 5 means five arrays
        dtype = getattr(value, "dtype", None) if is_array else None
        key = _identity(value, detached) if can_be_tied else position
        if key in found:
            found[key] = replace(found[key], tied=True)
        else:
            found[key] = Parameter(name, math.prod(shape), dtype)
    if not found:
        raise BadInput("the model has no trainable parameters", "unfreeze at least one: p.requires_grad_(True)")
    return list(found.values())


def _require_initialized(values: Iterable[Any]) -> None:
    """Refuse the tensors of a lazy PyTorch module that has not run yet: reading their shape raises."""
    if any(type(value).__name__ in ("UninitializedParameter", "UninitializedBuffer") for value in values):
        raise BadInput(
            "the model has uninitialized lazy parameters, whose shapes are not known yet",
            "run one forward pass first: model(example_batch)",
        )


def _is_buffer(name: str, value: Any) -> bool:
    if not is_tensor(value):
        return False
    return name.rpartition(".")[2] in NORMALIZATION_BUFFERS or not (value.is_floating_point() or value.is_complex())


def _identity(value: Any, detached: bool) -> tuple[object, ...]:
    if detached and is_tensor(value) and not value.is_sparse:
        return value.untyped_storage(), value.storage_offset(), value.shape  # meta tensors have no address
    return (id(value),)
