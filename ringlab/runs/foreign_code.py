"""Recognize an all-reduce that was written for torch.distributed or mpi4py, in order to name the adapter for it."""

import inspect
import re
from collections.abc import Callable
from typing import Any

from ..ranks.serialization.namespaces import named
from ..trace.source import name_of, signature_of

MPI_NAMES = frozenset({"Get_rank", "Get_size", "COMM_WORLD", "Isend", "Sendrecv"})
TORCH_NAMES = frozenset({"get_rank", "get_world_size", "isend", "irecv", "batch_isend_irecv", "dist", "distributed"})


def adapter_advice(function: Callable[..., Any]) -> str:
    """Return a sentence that names the adapter for `function`, or "" if it does not seem to need one."""
    try:
        signature = signature_of(function)
    except (TypeError, ValueError):
        return ""
    parameters = list(signature.parameters)
    if parameters[2:4] == ["send", "recv"] or parameters[:1] == ["chunks"]:
        return ""
    code = getattr(inspect.unwrap(function), "__code__", None)
    text = getattr(function, "text", None)  # of a file given to `ringlab check`
    in_file = code is None and isinstance(text, str)
    names = named(code)[0] if code else set(re.findall(r"\w+", str(text)))
    required = sum(one.default is one.empty for one in signature.parameters.values())
    variadic = any(one.kind is one.VAR_POSITIONAL for one in signature.parameters.values())
    # A native algorithm may name its four parameters as it likes, so what it calls is not evidence enough.
    other_form = (required != 4 and not variadic) or parameters[0].startswith("send")
    if "comm" in parameters[1:] or (other_form and names & MPI_NAMES):
        library, title = "mpi4py", "mpi4py"
    elif other_form and names & TORCH_NAMES:
        library, title = "torch", "torch.distributed"
    else:
        return ""
    remedy = f"add --adapter {library}" if in_file else f"use rl.interop.from_{library}({name_of(function)})"
    return f"{name_of(function)} is written for {title}: {remedy}"
