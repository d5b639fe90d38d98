"""The size of a model, from whatever the user has: a number, a name, a configuration or a PyTorch module."""

import os
import re
from collections.abc import Iterable, Mapping
from fractions import Fraction
from math import prod
from pathlib import Path
from typing import Any

import numpy as np

from ...utils import validate
from ...utils.stored_files import read_json
from ...verdicts import BadInput
from ..shapes import SHAPES
from .hf_config import ModelSize, from_config

MAX_PARAMS = 10**15
MIN_PARAMS_AS_TEXT = 1000  # "7" is a slip for "7B"
UNITS = {"": 1, "K": 10**3, "M": 10**6, "B": 10**9, "T": 10**12}
SIZE = re.compile(
    r"((?:\d{1,15}(?:\.\d{1,9})?|\.\d{1,9})(?:e\+?\d\d?)?) ?([KMBT]?|bn|million|billion|trillion)",
    re.IGNORECASE | re.ASCII,
)
WIDTH_PER_LAYER = 128  # as in Llama 2 7B (4096 / 32) and GPT-3 (12288 / 96)


def model_size(model: Any) -> ModelSize:
    """Interpret the `model` argument of `rl.plan`."""
    if isinstance(model, str) and model in SHAPES:
        sizes = [prod(shape) for _, shape in SHAPES[model]]
        attention = sum(shape[0] for name, shape in SHAPES[model] if name.endswith("attn.c_proj.weight"))
        return ModelSize(sum(sizes), sum(sizes), max(sizes), attention)
    if isinstance(model, (str, os.PathLike)):
        return _from_text(model)
    if isinstance(model, Mapping):
        is_state_dict = model and all(hasattr(value, "shape") for value in model.values())
        return _from_tensors(model.values()) if is_state_dict else from_config(model, "model")
    if not isinstance(model, type):
        if hasattr(model, "model_type") and hasattr(model, "to_dict"):
            return from_config(model.to_dict(), "model")
        if hasattr(model, "named_parameters"):
            return _from_parameters([tensor for _, tensor in model.named_parameters()])
    if isinstance(model, (float, np.floating)) and MIN_PARAMS_AS_TEXT <= model <= MAX_PARAMS:
        model = round(model)
    return _from_count(model)


def _from_text(model: str | os.PathLike[str]) -> ModelSize:
    if isinstance(model, str) and (
        found := SIZE.fullmatch(re.sub(r"[,_](?=\d{3}(?!\w*[KMBT]))", "", model[:99].strip()))
    ):
        params = int(Fraction(found[1]) * UNITS[found[2][:1].upper()])
        if MIN_PARAMS_AS_TEXT <= params <= MAX_PARAMS:
            return _from_count(params)
    if os.path.exists(model) or str(model).endswith(".json"):
        path = Path(model, "config.json") if os.path.isdir(model) else Path(model)
        return from_config(read_json(path, "model configuration"), path.name)
    raise BadInput(
        f"model={validate.shown(model)} is not a size, a file or a known model",
        f'write "7B", "350M" or 7e9, the path of a config.json, or one of {", ".join(SHAPES)}',
    )


def _from_parameters(tensors: list[Any]) -> ModelSize:
    size = _from_tensors(tensors)
    frozen = sum(prod(tensor.shape) for tensor in tensors if not tensor.requires_grad)
    if frozen >= size.params:  # as in a model that was loaded for inference
        return size._replace(notes=("all parameters are frozen, but they are counted as if trained",))
    note = f"{frozen:,} frozen parameters need no gradients or optimizer state"
    return size._replace(frozen=frozen, notes=(note,) * bool(frozen))


def _from_tensors(tensors: Iterable[Any]) -> ModelSize:
    """Tied weights appear twice in a state dict but share their storage."""
    try:
        sizes = {(one.data_ptr() if hasattr(one, "data_ptr") else 0) or id(one): prod(one.shape) for one in tensors}
    except (RuntimeError, ValueError):
        advice = 'if it has lazy layers, run one forward pass first; or give its size, such as "7B"'
        raise BadInput("the sizes of the model's tensors cannot be read", advice) from None
    size = _from_count(sum(sizes.values()))
    return size._replace(largest_layer=max(size.largest_layer, *sizes.values()))


def _from_count(count: object) -> ModelSize:
    """Assume a transformer of the usual proportions, with 12 * width^2 parameters in each layer."""
    params = validate.whole("model", count, 1, MAX_PARAMS, 'give the number of parameters, such as 7e9 or "7B"')
    layers = max(1, round((params / 12 / WIDTH_PER_LAYER**2) ** (1 / 3)))
    return ModelSize(params, params, params // layers, round((params * layers / 12) ** 0.5), estimated_shape=True)
