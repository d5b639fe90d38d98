"""The explorer's calls of `rl.run`. None of them grows with the model."""

from __future__ import annotations

import functools
import warnings
from typing import Any

import numpy as np

from ...runs.probe import pieces_of
from ...runs.run import run
from ...verdicts import BadInput, RinglabError, machine
from ...wires.dtypes import dtype_of
from ._setting import KILLED_RANK, Algorithm, Fault, Setting

MAX_SIMULATED, MAX_DRAWN, MAX_PROCESSES = 64, 16, 8  # ranks
MAX_REAL_SIZE = 1_000_000  # elements per process
TIMEOUT = 3.0  # seconds until a hanging function is reported


def quiet_run(algorithm: Algorithm, inputs: Any = None, **options: Any) -> Any:
    """`rl.run` without its warnings about low precision, which is the subject here."""
    with warnings.catch_warnings(action="ignore"):
        return run(algorithm.function, inputs, timeout=TIMEOUT, **options)


def simulate(algorithm: Algorithm, inputs: Any, **options: Any) -> Any:
    """Sum the rows of `inputs` in their own format on simulated ranks."""
    if len(inputs) > MAX_SIMULATED:
        raise BadInput(f"This needs a simulation, which the explorer runs on up to {MAX_SIMULATED} ranks.")
    return quiet_run(algorithm, list(inputs), wire="virtual", accumulate=inputs.dtype, **options)


def failure_of(outcome: Any) -> RinglabError | None:
    """The error that ended a run, or the verdict on its wrong result."""
    if isinstance(outcome, RinglabError):
        return outcome
    verdict: RinglabError | None = outcome.verdict
    return verdict


def example(setting: Setting) -> tuple[int, Any]:
    """The number of ranks that Steps draws, and their run or its error. Rank r starts with 10**r."""
    most, fault = MAX_DRAWN, Fault()
    if setting.fault.fatal:
        most, fault = MAX_PROCESSES, setting.fault
    # The user's function may work, and the user's fault may strike, only on the chosen number of ranks.
    own = fault != KILLED_RANK and (fault or setting.algorithm.own)
    if own and setting.ranks <= MAX_SIMULATED:
        most = setting.ranks
    ranks = min(setting.ranks, most)
    return ranks, _example(setting.algorithm, ranks, fault)


@functools.lru_cache(32)
def _example(algorithm: Algorithm, ranks: int, fault: Fault) -> Any:
    wire = "pipe" if fault else "virtual"
    size = 2 * ranks * pieces_of(algorithm.function)
    try:
        return quiet_run(algorithm, ranks=ranks, size=size, wire=wire, wraps=Setting(ranks=ranks, fault=fault).wraps())
    except RinglabError as error:
        return error


def fitted(setting: Setting) -> Setting:
    """The nearest setting that this machine can run on real processes."""
    ranks = min(setting.ranks, MAX_PROCESSES, max(4, int(machine.cpus())))
    return setting.but(ranks=ranks, size=min(setting.size, MAX_REAL_SIZE))


def measure(setting: Setting, wire: str) -> Any:
    """Of three runs on real processes, the one with the median time."""
    inputs = list(np.ones((setting.ranks, setting.size), dtype_of(setting.dtype)))
    options = {"wire": wire, "accumulate": setting.dtype, "wraps": setting.wraps()}
    runs = [quiet_run(setting.algorithm, inputs, **options) for _ in range(3)]
    return sorted(runs, key=lambda one: one.seconds)[1]
