"""Watch what arrives on a pipe. A student's answer calls into this file, so the grader allows it."""

from collections.abc import Callable, Sequence
from typing import Any

import numpy as np

from .._feedback import recorder


def noting(receive: Callable[..., Any], inputs: Sequence[Any], sender: int, owners: list[int | None]) -> Any:
    """Wrap a pipe's receive method. For each message, `owners` gets the rank whose input it is, or None."""

    def noted(*args: Any) -> Any:
        event = recorder.note("recv", number=len(owners), peer=sender) if recorder.Recorder.active else {}
        message = receive(*args)
        raw = message.tobytes() if isinstance(message, np.ndarray) else message
        whose = (rank for rank, x in enumerate(inputs) if isinstance(raw, bytes) and raw == x.tobytes())
        owners.append(next(whose, None))
        event["value"] = None
        return message

    return noted
