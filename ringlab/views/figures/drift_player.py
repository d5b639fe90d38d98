"""`rl.show_drift`: the rounding error of an all-reduce, in three figures that play without a kernel."""

from __future__ import annotations

import functools
from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np

from ...numerics import normals, uniforms
from ...numerics._gradients import Gradients, Layer
from ...numerics._layers import read_layers
from ...numerics.additions import Array
from ...runs.arguments import resolve
from ...runs.probe import MAX_RANKS, pieces_of
from ...verdicts import BadInput, given
from ...verdicts.door import door
from ...wires.dtypes import short_name
from ..scenes.animation import Animation, Data, Menu, scene_figure
from ..scenes.drift_orders import orders_scene
from ..scenes.drift_spread import PAIRS, spread_scenes
from ..scenes.drift_sums import FORMATS, Sums, Traced, size_of_sum, traced
from ..scenes.drift_ticks import ticks_scene
from ..scenes.scene import Scene

VIEWS = {"rounding": "Why it drifts", "spread": "How far", "order": "Order of additions"}
RANKS, ALGORITHMS = (4, 8, 16, 32, 64), ("tree", "hierarchical", "star")  # what the menus offer
MAX_DATA_SETS, MAX_ELEMENTS, MAX_LABEL = 6, 16_384, 24
DTYPES = (*FORMATS, "fp8", "e5m2")


@door
def show_drift(
    data: Any = None, ranks: int | None = None, algorithm: Any = "tree", *, view: str | None = None, dtype: Any = "fp16"
) -> DriftPlayer:
    """Animate how rounding makes the sum of an all-reduce drift.

    The figures follow the first chunk through the additions in an algorithm's trace. A typical error is the root mean
    square over the chunk's elements, relative to the final sum, and leaves out the rounding of the inputs. Where
    that loses over three times as much, the figures give this loss instead, marked "inputs". Up to 8 ranks, the results
    are checked bit for bit against runs on real processes; beyond that they are labelled simulated.

    Parameters
    ----------
    data
        A list with one array, tensor or ``{layer: gradient}`` dict per rank; an array of shape (ranks, elements); or a
        dict of such arrays or lists by name. P ranks use the first P entries, and None counts as zeros. Above 16,384
        elements, errors come from a sample, but overflow and underflow are counted over all elements. By default,
        random numbers.
    ranks
        The number of ranks to start with, from 2 to 64. By default 16, and 32 in the "order" view; or all ranks, if
        there are fewer or the data are a model's layers or are sampled.
    algorithm
        The algorithm beside the ring in the "order" view: a name from `rl.ALGORITHMS`, or your own function.
    view
        "rounding" follows one element with a typical error in `dtype` and fp32. "spread" shows all elements, with
        menus for the ranks, the data and the format. "order" compares the ring with `algorithm`. By default all three
        are offered as tabs, starting with the first or, for an algorithm other than the tree, with the last.
    dtype
        The format of the sums: "fp16", "bf16", "fp8" (E4M3) or "e5m2"; or "fp32", which is shown beside fp16.

    Raises
    ------
    BadInput
        If the data are empty, not finite, sum to zero or look like a single rank's gradients, or if the trace does
        not determine the order of the additions.

    Examples
    --------
    ::

        rl.show_drift(np.full((64, 1), 0.1), algorithm="halving")
    """
    function, form = resolve(algorithm), given.choice("dtype", short_name(dtype), DTYPES)
    views = list(VIEWS) if view is None else [given.choice("view", view, tuple(VIEWS))]
    wholes = {}
    if data is not None:
        wholes = _data_sets(read_layers(data, MAX_RANKS), isinstance(data, Mapping), form)
    most = min([MAX_RANKS // pieces_of(function), *(whole.ranks for whole in wholes.values())])
    if ranks is None and any(whole.size > MAX_ELEMENTS or len(whole.layers) > 1 for whole in wholes.values()):
        ranks = most
    advice = f"use 2 to {most}: each rank needs a row of data, and traces follow at most {MAX_RANKS} chunks"
    ranks = None if ranks is None else given.whole("ranks", ranks, 2, most, advice)
    counts = [ranks or min(16, most), *(p for p in RANKS if p <= most)]
    sets = {name: whole.sample(MAX_ELEMENTS) for name, whole in wholes.items()}
    for name in list(sets)[1:]:
        if len(next(iter(wholes.values())).layers) > 1 and not size_of_sum(sets[name][:ranks]):
            del sets[name]  # a layer that these ranks did not use has no relative error
    algorithms = [function, *map(resolve, ALGORITHMS)]
    return DriftPlayer(sets, counts, algorithms, True, views, ranks or min(32, most), form, wholes)


def default_data() -> dict[str, Array]:
    """Uniform numbers in [0, 1), normal ones, and two kinds on which fp16 fails: by overflow and by stagnation."""
    positive = uniforms(0, (MAX_RANKS, 1024))
    uneven = np.vstack([2100 + 1900 * positive[:1], positive[1:]])
    return {"positive": positive, "signed": normals(0, positive.shape), "large": 8000 * positive, "uneven": uneven}


def _data_sets(layers: dict[Any, Layer], separate: bool, form: str) -> dict[str, Gradients]:
    """What the menu offers: a few `separate` data sets, or all layers together and then those most at risk."""
    if list(layers) == [None]:
        return {"your data": Gradients([layers[None]])}
    names = [name for name, layer in layers.items() if layer.used] or list(layers)[:1]
    sets = {}
    if len(layers) > (MAX_DATA_SETS if separate else 1):
        sets[f"all {len(layers):,} layers"] = Gradients(list(layers.values()))
    if len(sets) + len(names) > MAX_DATA_SETS:
        largest = max(names, key=lambda name: layers[name].peaks.sum())
        names.remove(largest)
        names.sort(key=lambda name: layers[name].underflows(form, MAX_RANKS), reverse=True)
        names = [largest, *names[: MAX_DATA_SETS - 2]]
    return sets | {label: Gradients([layers[name]]) for label, name in zip(_labels(names), names, strict=True)}


def _labels(names: list[Any]) -> list[str]:
    """Short labels that all differ. Long names keep the part in which they begin to differ."""
    whole = [" ".join(str(name).encode(errors="replace").decode().split()) for name in names]
    while max(map(len, whole)) > MAX_LABEL:  # drop modules that all names share, such as "transformer."
        heads, _, tails = zip(*(name.partition(".") for name in whole), strict=True)
        if len(set(heads)) > 1 or not all(tails):
            break
        whole = list(tails)
    longest = max(map(len, whole))
    shared = next((i for i in range(longest) if len({name[i : i + 1] for name in whole}) > 1), 0)
    skip = max(0, min(shared - 6, longest - MAX_LABEL + 1)) if longest > MAX_LABEL else 0
    cut = ["…" * (skip > 0) + name[skip:] for name in whole]
    short = [name if len(name) <= MAX_LABEL else name[: MAX_LABEL - 1] + "…" for name in cut]
    return short if len(set(short)) == len(short) else [f"{i}: {name}" for i, name in enumerate(short, 1)]


class DriftPlayer(Animation):
    """What `show_drift` returns: figures for a notebook or for `save`, and a table of the final errors as text.

    The figures open with the first of `data`, `ranks` and `algorithms`, except that the "order" view may have its own
    number of ranks. With `real`, small runs use real processes. `wholes` has the gradients that `data` were taken from.
    """

    _CLASS, _MOUNT = "ringlab-drift", "scene.mountScene"

    def __init__(
        self,
        data: dict[str, Array] | None,
        ranks: Sequence[int],
        algorithms: Sequence[Any],
        real: bool,
        views: Sequence[str] = tuple(VIEWS),
        order_ranks: int | None = None,
        form: str = "fp16",
        wholes: Mapping[str, Gradients] | None = None,
    ) -> None:
        self._form, self._wholes = form, wholes or {}
        self._forms = list(dict.fromkeys([*FORMATS, form]))
        beside = {form: "fp16" if form == "fp32" else "fp32"} | dict(PAIRS)
        self._pairs = list(beside.items())
        self._data, self._real = data or default_data(), real
        self._own = list(self._data) if data else ["positive"]  # the first and last view have no menu by default
        self._ranks, self._order_ranks = ranks[0], order_ranks or ranks[0]
        self._counts = sorted(
            p for p in {*ranks, self._order_ranks} if all(size_of_sum(x[:p]) for x in self._data.values())
        )
        for p in {self._ranks, self._order_ranks}.difference(self._counts):
            raise BadInput(
                f"the data of {p} ranks sum to zero in every element, so there is no relative error",
                "give numbers that do not cancel exactly, and that are not too small for fp32",
            )
        self._ring, self._others = resolve("ring"), list(dict.fromkeys(algorithms))
        self._traced = functools.cache(self._trace)
        self._views = list(views)
        self._first = len(views) - 1 if self._others[0] is not resolve("tree") else 0
        self._figures = [self._figure(view) for view in views]
        self._scene = self._opening(self._views[self._first])

    def _trace(self, function: Any, ranks: int) -> Traced:
        check = np.hstack([values[:ranks] for values in self._data.values()]) if self._real else None
        return traced(function, ranks, check, self._forms)

    def _sums(self, function: Any, ranks: int, name: str, form: str) -> Sums:
        return Sums(self._traced(function, ranks), self._data[name][:ranks], form, self._wholes.get(name))

    def _rounding(self, data: int = 0) -> Scene:
        name, ring = self._own[data], self._traced(self._ring, self._ranks)
        form = "fp16" if self._form == "fp32" else self._form
        return ticks_scene(ring, self._data[name][: self._ranks], form, self._wholes.get(name))

    def _spreads(self, name: str, pair: tuple[str, str]) -> list[Scene]:
        first, second = ([self._sums(self._ring, p, name, form) for p in self._counts] for form in pair)
        return spread_scenes(list(zip(first, second, strict=True)))

    def _order(self, data: int = 0, algorithm: int = 0) -> Scene:
        ring, other = (
            self._sums(f, self._order_ranks, self._own[data], self._form) for f in (self._ring, self._others[algorithm])
        )
        return orders_scene((ring, other))

    def _opening(self, view: str) -> Scene:
        if view == "spread":
            return self._spreads(next(iter(self._data)), self._pairs[0])[self._counts.index(self._ranks)]
        return self._rounding() if view == "rounding" else self._order()

    def _figure(self, view: str) -> Data:
        if view == "rounding":
            return scene_figure(VIEWS[view], self._rounding, Menu("data", self._own))
        if view == "order":
            names = [self._traced(function, self._order_ranks).name for function in self._others]
            return scene_figure(VIEWS[view], self._order, Menu("data", self._own), Menu("beside", names))
        spreads = [[self._spreads(name, pair) for pair in self._pairs] for name in self._data]
        return scene_figure(
            VIEWS[view],
            lambda ranks, data, pair: spreads[data][pair][ranks],
            Menu("ranks", list(map(str, self._counts)), self._counts.index(self._ranks)),
            Menu("data", list(self._data)),
            Menu("format", [pair[0] for pair in self._pairs]),
        )

    def script_data(self) -> Data:
        """The second argument of `mountScene` in `scenes/scene.js`."""
        return {"figures": self._figures, "first": self._first}

    def __repr__(self) -> str:
        if len(self._views) == 1:
            return self._scene.description
        functions, ranks = dict.fromkeys([self._ring, self._others[0]]), self._order_ranks
        table = [["data", "algorithm", *self._forms]] + [
            [name, self._traced(f, ranks).name, *(self._sums(f, ranks, name, form).typical() for form in self._forms)]
            for name in self._data
            for f in functions
        ]
        widths = [max(map(len, column)) for column in zip(*table, strict=True)]
        head = f"drift on {ranks} ranks ({self._traced(self._ring, ranks).source}): relative error of the sum"
        lines = [head, *("  ".join(map(str.ljust, row, widths)).rstrip() for row in table)]
        for name in self._own:
            if note := self._sums(self._ring, ranks, name, self._form).note():
                lines.append(f"{name}, ring:{note}")
        return "\n".join(lines)
