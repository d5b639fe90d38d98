"""Run a job on simulated ranks in one worker, with or without recording, and collect what it prints."""

import contextlib
import io
import json
import sys
import threading
import warnings
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from ...ranks.output import WHO, WHO_END, Printer
from ...ranks.serialization.arrivals import load
from ...ranks.serialization.shipping import ship
from ...ranks.supervision.call import CallConfig
from ...ranks.supervision.reports import Story
from ...ranks.supervision.supervisor import supervise
from ...ranks.worker.alone import alone, noting
from ...runs.warm import single_world
from ...utils import validate
from ...utils.best_effort import log_and_continue, log_error
from ...verdicts import Deadlock, RankException, RinglabError
from ...wires.record import CURRENT, Block
from ...wires.virtual.failure import RankFailed
from .execution import Execution
from .recorder import Recorder

Job = Callable[..., Any]  # job(watch, *args) runs all ranks, and calls watch(rank) whenever another one continues
MAX_RANKS = 8  # with more, only those that the feedback is about are recorded
PATIENCE = 1.5  # seconds for the repeat of a run that has timed out before
this_thread = threading.local()  # a job whose ranks are threads sets `rank` here instead of calling `watch`
rank_of_thread: dict[threading.Thread, int] = {}  # also has the threads that such a rank starts, which are not recorded


@dataclass(frozen=True)
class Repeat:
    """The outcome of a recorded run. `execution` is None if the worker died or timed out."""

    execution: Execution | None
    printed: str
    value: Any = None  # what the job returned


@contextlib.contextmanager
def capturing_prints() -> Iterator[io.StringIO]:
    """Collect what ranks print, instead of showing it."""
    with contextlib.redirect_stdout(io.StringIO()) as printed:
        yield printed


def run_job(
    job: Job, args: Sequence[Any], ranks: int, limits: validate.Limits, record: Collection[int] = (), **how: Any
) -> Any:
    """Return the reply of a worker that has run the job. Raises `RinglabError` if it dies or times out."""
    shipped = ship((job, tuple(args)), ("the function", "argument"), ranks)
    config = CallConfig(
        world=single_world(), ranks=1, limits=limits, story=Story(None), simulated_ranks=ranks, bar=False
    )
    task = alone(_on_worker, shipped, record=list(record), **how)
    (reply,) = supervise(config, lambda group: [task]).check()
    return reply["value"]


def repeat(
    job: Job,
    args: Sequence[Any],
    ranks: int,
    *,
    timeout: float,
    endless: bool,
    about: Collection[int] = (0,),
    call: int | None = None,
) -> Repeat:
    """Run a job again and record it. `endless` says that it has timed out, and `about` which ranks matter most."""
    recorded = range(ranks) if ranks <= MAX_RANKS else {rank % ranks for one in about for rank in (one - 1, one)}
    limits = validate.Limits(min(timeout, PATIENCE) if endless else timeout, timeout, strict=True)
    with capturing_prints() as printed, warnings.catch_warnings(action="ignore"):
        try:
            reply = run_job(job, args, ranks, limits, recorded, endless=endless, only_call=call)
        except RinglabError as error:
            if isinstance(error, RankException):  # the job itself failed: an answer's exceptions are in the logs
                log_error(error)
            return Repeat(None, printed.getvalue())
    with log_and_continue():
        return Repeat(
            Execution({rank: json.loads(log) for rank, log in reply["logs"]}, ranks), printed.getvalue(), reply["value"]
        )
    return Repeat(None, printed.getvalue())


def _on_worker(
    shipped: bytes, block: Block, *, record: list[int], endless: bool = False, only_call: int | None = None
) -> Callable[[], dict[str, Any]]:
    job, args = load(shipped)

    def current_rank() -> int:
        return int(getattr(this_thread, "rank", block.state[CURRENT]))

    class ByRank(Printer):
        @staticmethod
        def _who(block: Block) -> bytes:
            return b"%s%d%s" % (WHO, rank_of_thread.get(threading.current_thread(), current_rank()), WHO_END)

    def play() -> dict[str, Any]:
        sys.stdout = sys.stderr = ByRank(block)
        recorder, value = Recorder(current_rank, record, endless, only_call), None
        with recorder.running() if record else contextlib.nullcontext():
            with contextlib.suppress(RankFailed, Deadlock):  # the logs say how each rank ended
                value = job(noting(block), *args)
        return {"value": value, "logs": [(rank, log.to_json()) for rank, log in recorder.logs.items()]}

    return play
