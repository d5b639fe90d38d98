"""Conversion between CPU tensors and NumPy arrays that share their memory. Importing this does not load PyTorch."""

import sys
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ..verdicts import BadInput
from .dtypes import dtype_of

# NumPy lacks these dtypes, so they are viewed as integers of the same width and then as their ml_dtypes twins.
_ML_DTYPES = ("bfloat", "float8")


def is_tensor(value: object) -> bool:
    """Return whether `value` is a `torch.Tensor`."""
    return isinstance(value, getattr(sys.modules.get("torch"), "Tensor", ()))


def to_numpy(value: Any) -> Any:
    """Return a tensor's values as an array in the same memory, and any other value unchanged.

    Raises
    ------
    BadInput
        If the tensor is sparse, quantized, sharded or not on the CPU.
    """
    if not is_tensor(value):
        return value
    torch = sys.modules["torch"]
    if hasattr(value, "full_tensor"):
        raise BadInput("a DTensor is sharded across ranks", "use x.full_tensor() or x.to_local()")
    if not value.is_cpu:
        raise BadInput(f"the tensor is on device {value.device}, and ringlab runs on the CPU", "use x.cpu()")
    if value.layout != torch.strided:
        raise BadInput(f"tensors with layout {value.layout} are not supported", "use x.to_dense()")
    tensor, name = value.detach().resolve_conj().resolve_neg(), str(value.dtype).removeprefix("torch.")
    foreign = name.startswith(_ML_DTYPES)
    try:
        if foreign:
            tensor = tensor.view(getattr(torch, f"int{8 * tensor.element_size()}"))
        # Through an alias, because numpy() forbids resizing a tensor's storage for good, which FSDP relies on.
        array = torch.from_dlpack(torch.to_dlpack(tensor)).numpy()
        return array.view(dtype_of(name)) if foreign else array
    except (TypeError, RuntimeError, BufferError) as error:
        raise BadInput(f"a tensor of {value.dtype} cannot be read: {error}", "use a plain float tensor") from None


def to_tensor(array: NDArray[Any]) -> Any:
    """Return an array as a tensor, in the same memory unless the array is read-only."""
    import torch

    array = np.asarray(array) if array.flags.writeable else np.array(array)
    if array.dtype.name.startswith(_ML_DTYPES):
        return torch.from_numpy(array.view(f"i{array.itemsize}")).view(getattr(torch, array.dtype.name))
    return torch.from_numpy(array)


def like(array: NDArray[Any], original: object) -> Any:
    """Return `array` as a tensor if `original` is one, and otherwise unchanged."""
    return to_tensor(array) if is_tensor(original) else array
