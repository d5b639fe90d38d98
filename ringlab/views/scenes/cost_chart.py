"""The cost chart with its point at one stop, for stills and saved files. `chart.js` lays out the live one."""

from __future__ import annotations

import math
from collections.abc import Iterator
from typing import NamedTuple

import numpy as np

from ...numerics.additions import Array
from ..figures.cost_model import CostModel
from ..palette import GREY, PHASES, colour_of
from .scene import SPAN, Mark, Scene, Step, Words, dot, lines, rect, rule, text
from .units import noun, size_text, time_text

TOP, BOTTOM = 72, 318  # of the plot
SWEEP = 12  # seconds from one end of the axis to the other
COLOURS = {"latency": PHASES["latency"], "bandwidth": PHASES["transfer"]}

# What follows from the latency term, or the bandwidth term, being the larger one.
_BY_SIZE = ("Even an empty buffer would pay it.", "That part grows in proportion to the buffer.")
_RING = ("Every extra rank adds two rounds.", "Extra ranks shrink the chunks, so that part levels off.")
_TIE = 1 + 1e-9


class Curve(NamedTuple):
    """A line, with its time at every stop."""

    name: str
    colour: str
    times: Array


def _count(value: float) -> str:
    return f"{round(value):,}"


def _digits(value: float) -> str:
    return f"{float(f'{value:.3g}'):,g}"


def _decades(low: float, high: float, most: int) -> list[float]:
    powers = range(math.ceil(math.log10(low) - 1e-9), math.floor(math.log10(high) + 1e-9) + 1)
    if len(powers) < 2:  # too few to show the scale
        ticks = [factor * 10.0**powers.start for factor in (0.2, 0.5, 1, 2, 5)]
        return [tick for tick in ticks if low < tick < high]
    return [10.0**power for power in powers if power % math.ceil(len(powers) / most) == 0]


class Chart:
    """The two terms of one algorithm and their total or, with `compare`, the totals of all the model's algorithms."""

    def __init__(self, model: CostModel, compare: bool) -> None:
        self.model, self.compare, self.by_ranks = model, compare, model.against == "ranks"
        self.schedules = model.schedules if compare else model.schedules[:1]
        self.caveat = next((one.caveat for one in self.schedules if one.caveat and self.by_ranks), "")
        self.hues = [colour_of(one.name) or GREY for one in self.schedules]
        captions = (_RING if self.schedules[0].name == "ring" else ("", "")) if self.by_ranks else _BY_SIZE
        self.captions = dict(zip(COLOURS, captions, strict=True))

        self.stops: Array = np.array(model.ranks if self.by_ranks else model.sizes, float)
        self.opens = model.ranks.index(model.p) if self.by_ranks else model.sizes.index(model.size)
        rows = np.arange(len(self.stops)) if self.by_ranks else np.full(len(self.stops), model.ranks.index(model.p))
        self.rounds, sent, added = np.array([one.coefficients for one in self.schedules])[:, rows].transpose(2, 0, 1)
        self.latency = self.rounds * model.alpha
        self.bandwidth = (model.size if self.by_ranks else self.stops) * (sent / model.rate + added * model.gamma)
        self.totals = self.latency + self.bandwidth
        points = [(p, size, t) if self.by_ranks else (size, p, t) for p, size, t in model.points]
        self.points = [(x, t) for x, fixed, t in points if fixed == (model.size if self.by_ranks else model.p)]
        times = [*self.totals.ravel(), *(t for _, t in self.points)]
        lowest = min(times) / 3 if compare else min(min(times) / 20, self.latency[0, -1] / 3, self.bandwidth[0, -1] / 3)
        self.range = lowest, max(times) * 2
        self.title = self._comparison() if compare else self._finding()

    def _compared(self) -> str:
        if self.caveat:
            return "power of two"
        return "number of ranks" if self.by_ranks else "size"

    def _finding(self) -> str:
        if self.by_ranks and self.schedules[0].name == "ring":
            return "The bandwidth term levels off, but the latency term keeps growing"
        leads = self.latency[0] > self.bandwidth[0]
        if leads.all() or not leads.any():
            term = "latency" if leads[0] else "bandwidth"
            return f"The {term} term is the larger one at every {self._compared()} shown"
        if self.by_ranks:
            return f"The time of the {noun(self.schedules[0].name)}"
        return "Small buffers pay for latency, and large ones for bandwidth"

    def _comparison(self) -> str:
        fastest, names = self.totals <= _TIE * self.totals.min(axis=0), [noun(one.name) for one in self.schedules]
        every, few, many = (
            ("number of ranks", "with few ranks", "with many")
            if self.by_ranks
            else ("size", "for small buffers", "for large ones")
        )
        if (always := fastest.all(axis=1)).any():
            return f"Neither of the others beats the {names[always.argmax()]} at any {self._compared()} shown"
        first, last = fastest[:, 0].argmax(), fastest[:, -1].argmax()
        if fastest[first, -1] or fastest[last, 0]:
            return f"Which algorithm is fastest depends on the {every}"
        start = "At powers of two, the" if self.caveat else "The"
        return f"{start} {names[first]} is fastest {few}, and the {names[last]} {many}"

    def _x(self, value: Array | float) -> Array:
        return np.asarray(SPAN * np.log(value / self.stops[0]) / np.log(self.stops[-1] / self.stops[0]))

    def _y(self, seconds: Array | float) -> Array:
        low, high = self.range
        return np.asarray(BOTTOM + (TOP - BOTTOM) * np.log(seconds / low) / np.log(high / low))

    def stop_at(self, time: float) -> int:
        """The stop that the point has reached after playing for `time`."""
        return int(np.abs(self._x(self.stops) - SPAN * time / SWEEP).argmin())

    def scene(self, at: int) -> Scene:
        """The picture with the point at this stop. Its steps are the main stops."""
        steps = [
            Step(end - 1e-6, end, f"{stop:g}", self._caption(at))
            for stop, end in zip(self.stops, (SWEEP * self._x(self.stops) / SPAN).tolist(), strict=True)
            if stop not in self.model.between
        ]
        times = ", ".join(
            f"{one.name} {time_text(t)}" for one, t in zip(self.schedules, self.totals[:, at], strict=True)
        )
        marks = [*(self._formulas(at) if self.compare else self._formula(at)), *self._plot(at)]
        description = f"{self.title}. {self._subtitle(at)} Time: {times}."
        right = max(128, 9 * len(self.schedules[0].name))  # room for the name of a curve
        subtitle, margins = self._subtitle(at), ((76, right), (58, 16))
        opens = at - sum(1 for stop in self.model.between if stop < self.stops[at])
        key = self._subtitle(at, brief=bool(self.points))
        return Scene(self.title, subtitle, description, BOTTOM + 38, margins, marks, steps, opens, key=key)

    def _subtitle(self, at: int, brief: bool = False) -> str:
        model = self.model
        p, size = (self.stops[at], model.size) if self.by_ranks else (model.p, self.stops[at])
        link = f"; α = {time_text(model.alpha)}, 1/β = {size_text(model.rate)}/s" if self.compare else ""
        what = "Ring all-reduce" if [one.name for one in self.schedules] == ["ring"] else "All-reduce"
        ratios = [t / self.totals[0, list(self.stops).index(x)] for x, t in self.points]
        spread = " to ".join(dict.fromkeys(_digits(end(ratios)) for end in (min, max))) if ratios else ""
        measured = f" Dots are measured times: {spread} × the prediction." if ratios else ""
        if brief:
            dots = " Dots are measured times." if self.compare else measured
            return f"P = {_count(p)} ranks, S = {size_text(size)}{link}.{dots}"
        return f"{what} on P = {_count(p)} ranks, buffer size S = {size_text(size)}{link}.{measured}"

    def _caption(self, at: int) -> Words:
        if not self.compare:
            share = self.latency[0, at] / self.totals[0, at]
            if abs(share - 0.5) < 0.049:
                return [("Balanced. ", "ink"), "The latency term and the bandwidth term are about equal."]
            regime = "latency" if share > 0.5 else "bandwidth"
            part = f"The {regime} term is"
            percent = math.floor(100 * max(share, 1 - share) + 0.500001)
            said = f"{part} {f'{percent}%' if percent < 100 else 'almost all'} of the time. {self.captions[regime]}"
            return [(f"{regime.title()}-bound. ", COLOURS[regime]), said.strip()]
        order = self.totals[:, at].argsort(kind="stable")[:2]
        (best, second), ratio = (noun(self.schedules[i].name) for i in order), np.divide(*self.totals[order[::-1], at])
        if ratio < 1.01:
            return f"The {best} and the {second} are tied here."
        why = "it needs fewer rounds" if np.less(*self.rounds[order, at]) else "its messages are smaller"
        return f"The {best} is fastest here, because {why}. The {second} takes {_digits(ratio)} times as long."

    def _formula(self, at: int) -> Iterator[Mark]:
        schedule, rounds, (blue, orange) = self.schedules[0], self.rounds[0, at], COLOURS.values()
        work = "send + add" if self.model.gamma else "transfer"
        per_byte = "(β+γ/2)" if self.model.gamma else "β"
        for colour, start, end in ((blue, 0.515, 0.685), (orange, 0.725, 0.965)):
            yield rect(60 + 880 * start, 2, 880 * (end - start), 60, colour=colour, opacity=0.1)
        for share, colour, symbol, value, name in (
            (0.08, "ink", "T", time_text(self.totals[0, at]), "total"),
            (0.31, "ink", schedule.rounds, _count(rounds), "rounds"),
            (0.6, blue, "α", time_text(self.model.alpha), "latency"),
            (0.845, orange, per_byte + schedule.message, time_text(self.bandwidth[0, at] / rounds), work),
        ):
            yield text(60 + 880 * share, 22, symbol, colour=colour, size=18)
            yield text(60 + 880 * share, 41, value, colour=colour, bold=True)
            yield text(60 + 880 * share, 56, name, colour=colour, size=12)
        for sign, share in {"=": 0.17, "× (": 0.47, "+": 0.705, ")": 0.985}.items():
            yield text(60 + 880 * share, 22, sign, size=18)

    def _formulas(self, at: int) -> Iterator[Mark]:
        gap, (blue, orange) = 14 + 9 * max(len(one.name) for one in self.schedules), COLOURS.values()
        for i, one in enumerate(self.schedules):
            total = (time_text(self.totals[i, at]), "ink")
            words: Words = [f"{one.rounds} × (", ("α", blue), " + ", (f"β{one.message}", orange), ") = ", total]
            yield text(200, 17 + 20 * i, one.name, colour=self.hues[i], bold=True, anchor="start", size=14)
            yield text(200, 17 + 20 * i, words, dx=gap, anchor="start", size=14)

    def _curves(self) -> list[Curve]:
        if self.compare:
            return list(map(Curve, (one.name for one in self.schedules), self.hues, self.totals))[::-1]
        terms = zip(COLOURS.items(), (self.latency[0], self.bandwidth[0]), strict=True)
        return [Curve("total T", self.hues[0], self.totals[0]), *(Curve(f"{n} term", c, t) for (n, c), t in terms)]

    def _plot(self, at: int) -> Iterator[Mark]:
        x, y, curves, written = self._x, self._y, self._curves(), _count if self.by_ranks else size_text
        for value in _decades(self.stops[0], self.stops[-1], 8):
            yield rule(float(x(value)), TOP, float(x(value)), BOTTOM, colour="faint")
            yield text(float(x(value)), BOTTOM + 15, written(value), colour="soft", size=12)
        for value in _decades(*self.range, 7):
            yield rule(0, float(y(value)), SPAN, float(y(value)), colour="faint")
            yield text(0, float(y(value)) + 4, time_text(value), dx=-6, anchor="end", colour="soft", size=12)
        axis = "number of ranks P" if self.by_ranks else "buffer size S"
        caveat = f"; lines are {self.caveat}" if self.caveat else ""
        yield text(SPAN / 2, BOTTOM + 32, f"{axis} (log scales){caveat}", colour="soft")
        yield text(0, (TOP + BOTTOM) / 2, "time", dx=-66, upright=True, colour="soft")
        for name, colour, times in curves:
            look = {"stroke": 2, "dash": [7, 4]} if name.endswith(" term") else {"stroke": 3.5}
            yield lines([x(self.stops)], y(times), colour=colour, clip=(TOP, BOTTOM), **look)
        yield from self._crossing()
        level = -math.inf
        for name, colour, times in sorted(curves, key=lambda one: float(np.clip(y(one.times[-1]), TOP, BOTTOM))):
            level = max(float(np.clip(y(times[-1]), TOP, BOTTOM)), level + 15)
            yield text(SPAN, level + 4, name, dx=8, colour=colour, anchor="start", bold=True)
        here = float(x(self.stops[at]))
        for _, colour, times in curves:
            if y(times[at]) <= BOTTOM:
                yield dot(here, float(y(times[at])), 4, colour=colour, outline=True)
        yield from () if self.compare else self._terms(at)
        yield dot(here, float(y(self.totals[0, at])), 10, stroke=2.5)
        yield from (dot(float(x(value)), float(y(seconds)), 4, outline=True) for value, seconds in self.points)

    def _terms(self, at: int) -> Iterator[Mark]:
        """The value of each term, below its dot and clear of the chart's other labels."""
        here, level = float(self._x(self.stops[at])), BOTTOM - 7.0
        rising = COLOURS["latency" if self.by_ranks else "bandwidth"]
        terms = zip((self.latency[0, at], self.bandwidth[0, at]), COLOURS.values(), strict=True)
        (low, below), (high, _) = ordered = sorted(terms, key=lambda term: float(f"{term[0]:.9g}"))
        upper = max(float(self._y(high)) + 19, TOP + 33)
        for (seconds, colour), y in zip(ordered, (max(float(self._y(low)) + 19, upper + 16), upper), strict=True):
            if self._y(seconds) <= BOTTOM:
                level = min(y, level - 16)
                crossed = below == rising != colour  # on the right, the rising term would run through this label
                dx, anchor = (-13, "end") if here > (0.15 if crossed else 0.7) * SPAN else (13, "start")
                yield text(here, level, time_text(seconds), dx=dx, anchor=anchor, colour=colour, bold=True, halo=True)

    def _crossing(self) -> Iterator[Mark]:
        """Where the two terms, or the first two algorithms, change places for the last time."""
        leads = np.log(self.totals[1] / self.totals[0] if self.compare else self.latency[0] / self.bandwidth[0])
        for i in np.flatnonzero(leads * leads[-1] < -1e-12)[-1:]:
            value = self.stops[i] * (self.stops[i + 1] / self.stops[i]) ** (leads[i] / (leads[i] - leads[i + 1]))
            edge, (symbol, written) = float(self._x(value)), ("P", _count) if self.by_ranks else ("S", size_text)
            sides = [(f"{name}-bound", colour) for name, colour in COLOURS.items()]
            if self.compare:
                names = [one.name for one in self.schedules[:2]]
                beaten = (_TIE * self.totals.min(axis=0) < self.totals[:2].min(axis=0)).any()  # by the third
                sides = [(f"{names[k]} {f'beats {names[1 - k]}' if beaten else 'wins'}", self.hues[k]) for k in (0, 1)]
            left, right = sides if leads[i] > 0 else sides[::-1]
            yield rule(edge, TOP, edge, BOTTOM, dash=[2, 3])
            for (words, colour), dx, anchor, room in ((left, -6, "end", edge), (right, 6, "start", SPAN - edge)):
                if room > max(200, 14 * len(words)):
                    yield text(edge, TOP + 16, words, dx=dx, anchor=anchor, colour=colour, halo=True)
            words = (
                f"{symbol} ≈ {written(float(f'{value:.2g}'))}"
                if self.compare
                else f"equal at {symbol}* = {written(value)}"
            )
            dx, anchor = (-6, "end") if edge > (0.5 if self.compare else 0.75) * SPAN else (6, "start")
            yield text(edge, BOTTOM - 7, words, dx=dx, anchor=anchor, halo=True)
