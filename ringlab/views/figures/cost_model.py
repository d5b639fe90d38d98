"""The data of the cost figures, in seconds and bytes. `scenes/cost_model.js` reads the same fields."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass


@dataclass(frozen=True)
class LinkPreset:
    """A real link. `source` says which of its numbers are quoted and which assumed."""

    name: str
    alpha: float
    rate: float
    source: str


@dataclass(frozen=True)
class Schedule:
    """An algorithm as rounds that each take alpha plus the transfer of one message."""

    name: str
    rounds: str  # as a formula
    message: str  # its size, or the mean size, as a formula
    coefficients: list[list[float]]  # of alpha, S beta and S gamma, for each of the model's `ranks`
    caveat: str = ""  # if a line through those is not true between them


@dataclass(frozen=True)
class CostModel:
    """Where the panel starts, where its controls can stop, and what it draws."""

    against: str  # the x axis: "ranks" or "bytes"
    alpha: float
    rate: float  # 1 / beta
    gamma: float
    p: int
    size: float
    ranks: list[int]
    sizes: list[float]
    alphas: list[float]
    rates: list[float]
    schedules: list[Schedule]  # the subject, then those to compare it with
    points: list[tuple[int, float, float]]  # (ranks, size, seconds)
    links: Sequence[LinkPreset]
    between: Sequence[int] = ()  # `ranks` that only shape the line, and that `frame=` does not count
