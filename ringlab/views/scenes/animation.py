"""What the cost and drift figures share: their output in a notebook, and saving."""

from __future__ import annotations

import copy
import itertools
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from ...utils import validate
from ...verdicts import BadInput
from ..player.player import HOW, _still_image, loader
from ..saving import Saveable
from .scene import Scene
from .svg import _key_line, svg_of

Data = dict[str, Any]


@dataclass(frozen=True)
class Menu:
    """The labels of a menu, and the index of the one that is selected first."""

    name: str
    choices: Sequence[str]
    first: int = 0


def scene_figure(name: str, scene_of: Callable[..., Scene], *menus: Menu, title: str = "") -> Data:
    """A figure for `scene.js`. `scene_of` takes an index for each menu. A menu without alternatives is not shown."""
    choices = itertools.product(*(range(len(menu.choices)) for menu in menus))
    scenes = [scene_of(*choice).with_title(title) for choice in choices]
    return {
        "kind": "scenes",
        "name": name,
        "menus": [vars(menu) for menu in menus if len(menu.choices) > 1],
        "scenes": [
            {**vars(scene), "keyLine": _key_line(scene.key), "steps": [vars(step) for step in scene.steps]}
            for scene in scenes
        ],
    }


class Animation(Saveable):
    """One figure, or several under tabs. Stills and saved pictures show the one that opens first."""

    _CLASS: str  # of the HTML element
    _MOUNT: str  # the function that plays it, as "script.function"
    _scene: Scene  # the one that opens first
    _slide = False

    def script_data(self) -> Data:
        """The figures as the browser's script reads them: ``{"figures": [...], "first": index}``."""
        raise NotImplementedError

    def still(self) -> str:
        """The opening frame as HTML without a script."""
        return str(_still_image(self._svg_at(self._frame_time(None)), self._scene.description, self._slide))

    def _repr_html_(self) -> str:
        still = f"<div>{self.still()}</div><p>{HOW}</p>"
        script = loader(self._MOUNT, self.script_data(), {"slide": True} if self._slide else {})
        return f'<div class="{self._CLASS}" data-lm-suppress-shortcuts="true">{still}</div>{script}'

    def _duration(self) -> float:
        return self._scene.steps[-1].end

    def _frame_time(self, frame: int | None) -> float:
        steps = self._scene.steps
        last = len(steps) - 1
        return steps[
            self._scene.opens
            if frame is None
            else validate.whole("frame", frame, 0, last, f"give a step from 0 to {last}")
        ].end

    def _svg_at(self, seconds: float) -> str:
        return svg_of(self._scene, seconds, self._slide)

    def _numbered(self, by_round: bool) -> list[int]:
        if by_round:
            raise BadInput("this figure is not played round by round", "write {frame} in the name for all its steps")
        return list(range(len(self._scene.steps)))

    def _for_slide(self) -> Animation:
        other = copy.copy(self)
        other._slide = True
        return other
