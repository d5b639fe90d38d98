"""A widget that shows a still scene, so that it can stand in a box of other widgets."""

from __future__ import annotations

from typing import Any

import traitlets

from ..built import script
from ..scenes.scene import Scene
from .widget import Widget


class MountedScene(Widget):
    """The marks of one scene at a time, stretched to the widget's width."""

    _esm = script("mounted")
    data: Any = traitlets.Dict().tag(sync=True)
    scene: Scene | None = None

    def show(self, scene: Scene | None) -> None:
        """Replace the scene, or show nothing."""
        self.scene = scene
        self.data = vars(scene) if scene else {}

    def __repr__(self) -> str:
        return "MountedScene()"
