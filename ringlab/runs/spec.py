"""What an executor is given, and what it returns."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from numpy.typing import NDArray

from ..ranks.reduction import Dtypes
from ..verdicts.given import Limits
from ..wires._value_log import Sampling, sampling
from ..wires.choice import Choice
from ..wires.network import Network
from ..wires.record import More


@dataclass(frozen=True)
class RunSpec:
    """The validated arguments of `rl.run`."""

    function: Callable[..., Any]
    inputs: list[NDArray[Any]]
    buffers: list[NDArray[Any]]  # the inputs, flat and in the dtype of the sum; executors do not change them
    dtypes: Dtypes
    wire: str
    limits: Limits
    op: str = "sum"
    wraps: Sequence[Any] = ()
    adopt: bool = True
    network: Network | None = None
    eager: int | None = None
    world: Any = None
    engines: Sequence[Any] = ()  # ipyparallel views, in rank order
    choice: Choice | None = None  # made by algorithm="auto"
    compressed: bool = False
    record: tuple[int, int, int] | None = None  # the arguments of `sampling`, if the ranks are to record their values
    sum_argument: str = "accumulate"  # or "dtype": what advice calls the format of the sums; "" if either would do
    default_inputs: bool = False

    @property
    def sampling(self) -> Sampling | None:
        """Which values are recorded."""
        return self.record and sampling(*self.record)

    @property
    def ranks(self) -> int:
        """The number of ranks."""
        return len(self.inputs)


@dataclass(frozen=True)
class Outcome:
    """What the ranks did, before it is checked."""

    returned: list[Any]  # per rank, a flat array
    programs: Sequence[Any]  # per rank, its events as (kind, peer, line, nbytes, start, end)
    seconds: float  # of the slowest rank
    more: Sequence[More] = ()  # per rank, totals of the events that did not fit its record
    logs: Sequence[Any] = ()  # per rank, the values that it recorded
