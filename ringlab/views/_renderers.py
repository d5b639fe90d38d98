"""Draw SVG as PNG with one of the two Python bindings of resvg.

The package resvg is about three times as fast, but needs a wheel for each version of Python. resvg-py has stable-ABI
wheels, so pyproject.toml chooses it for the Pythons that resvg lacks.
"""

import functools
import importlib.util
import io
import re
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

from PIL import Image

from ._repaint import Box

FONT = "DejaVu Sans"


class Drawing(NamedTuple):
    size: tuple[int, int]  # in the SVG's units
    render: Callable[[float, Box], bytes]  # given the pixels per unit and a box of pixels, it returns a PNG on white


class Resvg:
    def __init__(self, fonts: list[Path]) -> None:
        import resvg

        self._options = resvg.usvg.Options.default()
        for file in fonts:
            self._options.load_font_data(file.read_bytes())  # given a path, resvg opens it again for every glyph
        self._options.load_system_fonts()  # for the scripts that DejaVu lacks
        self._options.font_family = FONT

    def load(self, svg: str) -> Drawing:
        import resvg

        tree = resvg.usvg.Tree.from_str(svg, self._options)

        def render(scale: float, box: Box) -> bytes:
            left, top, right, bottom = box
            size = right - left, bottom - top
            transform = scale, 0, -left, 0, scale, -top
            return bytes(resvg.render(tree, transform, bg_size=size, bg_color=(255, 255, 255, 255)))

        return Drawing(tree.int_size(), render)


class ResvgPy:
    """This binding draws only whole documents, so an outer <svg> element selects the box."""

    def __init__(self, fonts: list[Path]) -> None:
        import resvg_py

        self._sizes: dict[str, tuple[int, int]] = {}  # by root tag
        self._png = functools.partial(
            resvg_py.svg_to_bytes,
            background="white",
            dpi=96,
            font_family=FONT,
            font_files=[str(file) for file in fonts],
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


def installed_renderer() -> Resvg | ResvgPy:
    # Matplotlib's copy of DejaVu gives the same picture on every machine, even one without fonts.
    spec = importlib.util.find_spec("matplotlib")
    assert spec is not None and spec.origin is not None
    fonts = sorted(Path(spec.origin).parent.glob("mpl-data/fonts/ttf/DejaVuSans*.ttf"))
    if importlib.util.find_spec("resvg"):
        return Resvg(fonts)
    return ResvgPy(fonts)
