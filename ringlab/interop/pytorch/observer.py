"""What the trace records about a PyTorch program besides its messages: phases and bucket numbers."""

import functools
from types import FrameType
from typing import Any

import torch
import torch.distributed as dist
from torch.nn.modules.module import register_module_forward_hook, register_module_forward_pre_hook
from torch.optim.optimizer import register_optimizer_step_post_hook, register_optimizer_step_pre_hook

from ...wires import Endpoint
from ...wires.call_log import REGION
from ...wires.doings import Label
from . import private


class Observer:
    """Writes to the call log of one rank. Its hooks are never removed, because the rank ends with the launch."""

    def __init__(self, endpoint: Endpoint) -> None:
        self._endpoint = endpoint
        self._open: tuple[object, bytes, int] | None = None  # owner, name and start of the outermost region
        self._buckets: int | None = None  # how many this backward pass has issued, if passes are watched

    def record_regions(self) -> None:
        """Record every outermost forward pass, backward pass and optimizer step from now on."""
        register_module_forward_pre_hook(self._before_forward)
        register_module_forward_hook(lambda module, *_: self._end(module), always_call=True)
        register_optimizer_step_pre_hook(lambda optimizer, *_: self._begin(optimizer, b"optimizer"))
        register_optimizer_step_post_hook(lambda optimizer, *_: self._end(optimizer))
        backward = torch.autograd.backward

        @functools.wraps(backward)
        def timed_backward(tensors: Any, *args: Any, **options: Any) -> Any:
            token, hook = object(), None
            if self._open is None or self._open[1] != b"backward":  # checkpointing nests backward passes
                self._buckets = 0
            self._begin(token, b"backward")
            root = tensors[0] if isinstance(tensors, (list, tuple)) and tensors else tensors
            if node := getattr(root, "grad_fn", None):  # end with the last gradient, not with DDP's wait after it
                hook = node.register_prehook(lambda _: private.after_backward(lambda: self._end(token)))
            try:
                return backward(tensors, *args, **options)
            finally:
                self._end(token)
                if hook is not None:
                    hook.remove()

        torch.autograd.backward = timed_backward

    def label(self, frame: FrameType, tensors: list[Any]) -> str:
        """Return "bucket N" if DDP or one of its communication hooks called the all-reduce running in `frame`."""
        caller = frame.f_back
        if private.is_autograd_engine(caller):
            if tensors[0].dtype == torch.int32:
                return Label("used parameters")
            if self._buckets is None:
                return Label("bucket")
            self._buckets += 1
            return Label(f"bucket {self._buckets - 1}")
        while caller is not None:
            if "bucket" in caller.f_code.co_varnames:  # DDP requires this name for a hook's parameter
                bucket = caller.f_locals.get("bucket")
                if isinstance(bucket, dist.GradBucket):
                    return Label(f"bucket {bucket.index()}")
            caller = caller.f_back
        return ""

    def _before_forward(self, module: Any, _: object) -> None:
        # Loss functions and transforms are modules too, but they have no parameters.
        if not torch.compiler.is_compiling() and self._open is None and next(module.parameters(), None) is not None:
            self._begin(module, b"forward")

    def _begin(self, owner: object, name: bytes) -> None:
        if not torch.compiler.is_compiling() and self._open is None:
            self._open = owner, name, self._endpoint.now()

    def _end(self, owner: object) -> None:
        if not torch.compiler.is_compiling() and self._open is not None and self._open[0] is owner:
            (_, name, start), self._open = self._open, None
            self._endpoint.log((REGION, start, self._endpoint.now(), name))
