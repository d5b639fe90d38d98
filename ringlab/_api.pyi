# The types of the main calls and their results, for editors and the reference. stubtest compares them with the code.

from collections.abc import Callable, Iterable, Mapping, Sequence
from fractions import Fraction
from os import PathLike
from typing import Any, Literal, SupportsIndex, TypeAlias, overload

from numpy.typing import ArrayLike, DTypeLike, NDArray

from .classroom.checker.verdict import Verdict
from .classroom.notebook_api.predictions import Prediction
from .programs.launch import Returned
from .programs.team import Team
from .programs.world import World
from .runs import result
from .timing.comparison import Comparison
from .timing.measured import Measured
from .trace import trace as traces
from .trace.events import Event
from .verdicts import RinglabError, WrongResult
from .views.figures.figures import Figure
from .views.player.live import LivePlayer
from .views.player.player import Player
from .views.widgets.plotly_box import PlotlyBox
from .wires.network import Network

_Algorithm: TypeAlias = str | Callable[..., Any]
_Hosts: TypeAlias = str | PathLike[str] | Sequence[str]
_Link: TypeAlias = Network | str
_Traced: TypeAlias = result.Run | traces.Trace | Verdict | Returned | RinglabError

class Trace(traces.Trace):
    events: tuple[Event, ...]
    ranks: int
    rounds: int
    nchunks: int
    def buffers(self, round: int) -> list[NDArray[Any]]: ...

class Run(result.Run):
    outputs: list[NDArray[Any]]
    seconds: float
    sent: tuple[int, ...]
    received: tuple[int, ...]
    messages: tuple[int, ...]
    verdict: WrongResult | None
    @property
    def rounds(self) -> int: ...
    @property
    def trace(self) -> Trace: ...

def run(
    algorithm: _Algorithm,
    inputs: Iterable[ArrayLike] | None = None,
    ranks: SupportsIndex | None = None,
    size: SupportsIndex | None = None,
    wire: str | None = None,
    op: str = "sum",
    network: Network | str | None = None,
    eager: int | None = None,
    timeout: float = 10.0,
    wraps: Sequence[Any] = (),
    wire_dtype: DTypeLike | None = None,
    accumulate: DTypeLike | None = None,
    adopt: bool = True,
    world: World | None = None,
    deadline: float | None = None,
    hosts: _Hosts | None = None,
    engines: Any = None,
    *,
    dtype: DTypeLike | None = None,
) -> Run: ...
def load(path: str | PathLike[str]) -> Trace: ...
def show(
    run_or_trace: _Traced | None,
    ask: int | None = None,
    times: bool = False,
    beside: _Traced | None = None,
    source: bool | None = None,
    *,
    round: int | None = None,
    follow: int | None = None,
    title: str | None = None,
) -> Player: ...
def live(
    run_or_trace: _Traced | None,
    ask: int | None = None,
    times: bool = False,
    beside: _Traced | None = None,
    source: bool | None = None,
    *,
    round: int | None = None,
    follow: int | None = None,
    title: str | None = None,
) -> LivePlayer: ...
def check(
    f: _Algorithm | tuple[Any, Any],
    ranks: int | Iterable[int] = (1, 2, 3, 4, 5, 8),
    what: str = "allreduce",
    at_most: str | Mapping[str, Any] | None = None,
    wire: str = "pipe",
    shift: int = 0,
    timeout: float = 5.0,
    same_bits: bool = False,
    seed: int | None = None,
    confirm: bool | None = None,
    op: str = "sum",
) -> Verdict: ...
def launch(
    program: Callable[..., Any],
    ranks: SupportsIndex | None = None,
    wire: str | None = None,
    args: Sequence[Any] = (),
    timeout: float = 60.0,
    world: World | Team | None = None,
    network: Network | str | None = None,
    eager: int | None = None,
    progress: bool = True,
    deadline: float | None = None,
    hosts: _Hosts | None = None,
) -> Returned: ...
@overload
def curves(
    network: _Link | Sequence[_Link] | Mapping[Any, _Link] | None = None,
    against: str = "ranks",
    ranks: ArrayLike | None = None,
    nbytes: ArrayLike | None = None,
    points: Any = None,
    algorithm: _Algorithm = "ring",
    live: Literal[False] = False,
    *,
    view: str | None = None,
    algorithms: _Algorithm | Iterable[_Algorithm] | None = None,
    title: str | None = None,
) -> Figure: ...
@overload
def curves(
    network: _Link | Sequence[_Link] | Mapping[Any, _Link] | None = None,
    against: str = "ranks",
    ranks: ArrayLike | None = None,
    nbytes: ArrayLike | None = None,
    points: Any = None,
    algorithm: _Algorithm = "ring",
    live: bool = False,
    *,
    view: str | None = None,
    algorithms: None = None,
    title: str | None = None,
) -> PlotlyBox: ...
def compare(
    algorithms: _Algorithm | Iterable[_Algorithm] | None = None,
    nbytes: float | Fraction | str = 1000000,
    network: Network | str | None = None,
    ranks: SupportsIndex = 8,
    wire: str | None = None,
) -> Comparison: ...
def measure(
    wire: str = "pipe",
    ranks: int = 2,
    seconds: float = 1.0,
    largest: int = 16000000,
    progress: bool = True,
    world: World | None = None,
    hosts: _Hosts | None = None,
) -> Measured: ...
def predict(
    question: str,
    choices: Iterable[Any] | None = None,
    *,
    number: str | None = None,
    order: Iterable[Any] | None = None,
    id: str | None = None,
) -> Prediction: ...
