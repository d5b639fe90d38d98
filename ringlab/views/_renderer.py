"""Draw SVG as PNG with resvg."""

import functools
import importlib.util
import io
import re
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

import resvg_py
from PIL import Image

from ._repaint import Box

FONT = "DejaVu Sans"


class Drawing(NamedTuple):
    size: tuple[int, int]  # in the SVG's units
    render: Callable[[float, Box], bytes]  # given the pixels per unit and a box of pixels, it returns a PNG on white


class Renderer:
    """resvg-py draws only whole documents, so an outer <svg> element selects the box."""

    def __init__(self) -> None:
        self._sizes: dict[str, tuple[int, int]] = {}  # by root tag
        self._png = functools.partial(
            resvg_py.svg_to_bytes,
            background="white",
            dpi=96,
            font_family=FONT,
            font_files=[str(file) for file in _fonts()],
            font_size=12,
            style_sheet="#ringlab-box > svg {overflow: visible}",  # clipping is slow
        )

    def load(self, svg: str) -> Drawing:
        root = re.search(r"<svg\b[^>]*>", svg)
        if root is None:
            raise ValueError("the picture has no <svg> element")
        if root[0] not in self._sizes:
            self._sizes[root[0]] = Image.open(io.BytesIO(self._png(svg))).size
        prolog, element = svg[: root.start()], svg[root.start() :]

        def render(scale: float, box: Box) -> bytes:
            left, top, right, bottom = box
            width, height = right - left, bottom - top
            view = " ".join(str(pixels / scale) for pixels in (left, top, width, height))
            outer = f'id="ringlab-box" width="{width}" height="{height}" viewBox="{view}"'
            return bytes(self._png(f'{prolog}<svg xmlns="http://www.w3.org/2000/svg" {outer}>{element}</svg>'))

        return Drawing(self._sizes[root[0]], render)


def _fonts() -> list[Path]:
    """Matplotlib's copy of DejaVu, which gives the same picture on every machine, even one without fonts."""
    spec = importlib.util.find_spec("matplotlib")
    assert spec is not None and spec.origin is not None
    return sorted(Path(spec.origin).parent.glob("mpl-data/fonts/ttf/DejaVuSans*.ttf"))
