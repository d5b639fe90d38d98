"""What is known about the result of a run, as data.

`runs._assess` decides it once. The summary, the verdict, the exit code, the table's notes and the player only word it.
"""

import math
from dataclasses import dataclass, field
from enum import Enum
from typing import Any

import numpy as np

from ..verdicts import BadInput

USE_CHECK = "cannot tell rounding from a mistake, so use rl.check"
OVERFLOWED = "the outputs overflowed"


class Code(Enum):
    """What is known about the algorithm, whatever its inputs."""

    CORRECT = "correct"  # it is built in, or the dry run confirms it
    WRONG = "wrong"  # the dry run shows a mistake
    UNKNOWN = "unknown"


class Outputs(Enum):
    """How the outputs compare with the exact result."""

    RIGHT = "right"  # apart from the `Loss`
    UNDECIDED = "undecided"  # their error may come from the format or from the code
    MEAN = "mean"  # where the sum was asked for
    WRONG = "wrong"


class Loss(Enum):
    """What the number formats, or an inexact method, did to the values."""

    NONE = "none"
    ROUNDING = "rounding"
    OVERFLOW = "overflow"
    OVERFLOW_BY_ORDER = "overflow by order"  # the exact sum fits, but a partial sum did not
    CUT = "cut"  # a partial sum of integers did not fit the messages
    WRAPPED = "wrapped"  # the sum of integers did not fit their dtype
    APPROXIMATION = "approximation"  # by compression, by gossip, or in a copy


# ringlab 0.9 refuses a `loss` that it does not know, so these are saved as `cause`, beside the nearest that it knows.
SAVED_AS = {Loss.WRAPPED: Loss.CUT, Loss.APPROXIMATION: Loss.ROUNDING}
SPOILED = {
    Loss.OVERFLOW: OVERFLOWED,
    Loss.OVERFLOW_BY_ORDER: OVERFLOWED,
    Loss.CUT: "a partial sum did not fit the messages",
    Loss.WRAPPED: "the sum wrapped around",
}


@dataclass(frozen=True)
class Assessment:
    """The result of one run. `error` is its typical error if views state it: in 16 bits or fewer, or if inexact."""

    code: Code = Code.UNKNOWN
    outputs: Outputs = Outputs.RIGHT
    loss: Loss = Loss.NONE
    error: float | None = None
    ranks_agree: bool = True
    measured: float = field(default=math.nan, compare=False)  # `Run.error`, which is not saved
    promise: str = "allreduce"  # or "mean" for gossip, or the name of another collective, such as "broadcast"

    @property
    def copies(self) -> bool:
        """Whether the collective only moves chunks, so that there is no sum to compare them with."""
        return self.promise in ("broadcast", "all_gather", "gather", "scatter")

    @property
    def overflowed(self) -> bool:
        return self.loss in (Loss.OVERFLOW, Loss.OVERFLOW_BY_ORDER)

    @property
    def wrong_result(self) -> bool:
        return self.outputs in (Outputs.MEAN, Outputs.WRONG)

    @property
    def hidden_mistake(self) -> bool:
        """Whether the code is wrong although its outputs look right."""
        return self.code is Code.WRONG and not self.wrong_result

    @property
    def failed(self) -> bool:
        """Whether the run shows that the algorithm is wrong."""
        return self.wrong_result or self.hidden_mistake

    def held(self, op: str) -> str:
        """Name what the ranks hold, as in "a rounded sum", unless the run `failed` or its loss is among `SPOILED`."""
        if self.outputs is Outputs.UNDECIDED:
            return "an unconfirmed result"
        if self.loss is Loss.APPROXIMATION:
            return f"an approximate {self.goal(op)}"
        if self.loss is Loss.ROUNDING:
            return f"a rounded {self.goal(op)}"
        return f"the {self.goal(op)}"

    def goal(self, op: str) -> str:
        """Name what the collective computes when it is run with `op`."""
        if self.copies:
            return "copy"
        if self.promise == "mean":
            return "mean"
        return op

    def note(self, op: str) -> str:
        """Return a closing sentence for a table or a caption, or "" if the ranks hold the result, perhaps rounded."""
        if self.overflowed:
            return f"{OVERFLOWED.capitalize()}."
        if self.hidden_mistake:
            return "The numbers look right only because these inputs hide a mistake. Use rl.check to find it."
        if self.outputs is Outputs.MEAN:
            return "The ranks return the mean, not the sum."
        if self.outputs is Outputs.WRONG and self.copies:
            return "The ranks hold different chunks."
        if self.outputs is Outputs.WRONG:
            return f"The result is not the {self.goal(op)}."
        if self.loss in SPOILED:
            return f"{SPOILED[self.loss].capitalize()}."
        if self.loss is Loss.APPROXIMATION:
            if self.outputs is Outputs.UNDECIDED:
                return "This run cannot tell compression from a mistake, so use rl.check."
            return "The result is approximate."
        if self.outputs is Outputs.UNDECIDED:
            return f"This run {USE_CHECK}."
        return ""

    def error_text(self, op: str) -> str:
        """Describe the measured error, as in "typical error 0.038%". Return "" if there is none."""
        if not self.error:
            return ""
        if math.isinf(self.error):
            return f"but the exact {self.goal(op)} is 0"
        text = f"typical error {percent(self.error)}"
        if not self.ranks_agree:
            text += " on the worst rank"
        return text

    def to_data(self) -> dict[str, Any]:
        """Return its fields in a saved trace."""
        if self == Assessment():
            return {}
        kinds = {"code": self.code.value, "outputs": self.outputs.value, "loss": self.loss.value}
        data: dict[str, Any] = {"assessment": kinds | {"error": self.error, "ranks_agree": self.ranks_agree}}
        if self.loss in SAVED_AS:
            data["assessment"] |= {"loss": SAVED_AS[self.loss].value, "cause": self.loss.value}
        if self.promise != "allreduce":  # ringlab 0.10 reads only `averages`
            data["assessment"] |= {"promise": self.promise, "averages": self.promise == "mean"}
        if self.hidden_mistake:
            data["hidden_mistake"] = True
        return data

    @classmethod
    def from_data(cls, data: dict[str, Any]) -> "Assessment":
        """Read it from a saved trace. Files from ringlab 0.8 or earlier say only whether the run was wrong."""
        saved = data.get("assessment")
        if saved is None:
            if data.get("hidden_mistake"):
                return cls(Code.WRONG)
            if data.get("wrong"):
                return cls(outputs=Outputs.WRONG)
            return cls()
        try:
            error = saved["error"]
            if error is not None:
                error = float(error)
            loss, promise = Loss(saved["loss"]), "allreduce"
            if saved.get("cause") in [known.value for known in SAVED_AS]:  # a later release may add causes
                loss = Loss(saved["cause"])
            if saved.get("averages"):
                promise = "mean"
            kinds = Code(saved["code"]), Outputs(saved["outputs"]), loss
            return cls(*kinds, error, bool(saved["ranks_agree"]), promise=str(saved.get("promise", promise)))
        except (KeyError, TypeError, ValueError, OverflowError):
            raise BadInput("this is not a valid trace: its assessment is damaged") from None


def percent(share: float) -> str:
    """Two significant digits, as in "0.038%"."""
    return np.format_float_positional(100 * share, precision=2, fractional=False, trim="-") + "%"
