"""A diagram as one SVG file, with the title and captions that a notebook shows as HTML around its drawings."""

import re
from collections.abc import Sequence
from html import escape
from typing import NamedTuple

from ..palette import FONT, NEUTRALS, TITLE_SIZE, TITLE_WEIGHT
from ._titles import in_lines, micro_sign

MARGIN, LINE, MIN_WIDTH, MIN_COLUMN = 14, 19, 480, 160  # pixels
LETTER = 0.62  # the width of a letter in a wide font, relative to its size
DARK_RULES = re.compile(r"@media screen[^<]*(?=</style>)")


class Drawing(NamedTuple):
    """An SVG, with the text above and below it."""

    svg: str
    name: str = ""
    caption: str = ""


def sheet(title: str, description: str, drawings: Sequence[Drawing]) -> str:
    """Return an SVG in the light theme: the drawings side by side under `title`, with `description` as its text."""
    parts: list[str] = []

    def write(text: str, x: float, y: float, room: float, anchor: str, size: int = 13, weight: int = 400) -> float:
        """Add wrapped text below `y`, and return its last baseline."""
        style = f"font-family:{FONT};font-size:{size}px;font-weight:{weight};fill:{NEUTRALS['ink']}"
        for paragraph in text.splitlines():
            for line in in_lines(paragraph, int(room / (LETTER * size))):
                y += LINE
                parts.append(f'<text x="{x:g}" y="{y:g}" style="{style};text-anchor:{anchor}">{escape(line)}</text>')
        return y

    columns = [max(MIN_COLUMN, _length(drawing.svg, "width")) + MARGIN for drawing in drawings]
    width = max(MIN_WIDTH, sum(columns) + MARGIN)
    heading, _, subtitle = micro_sign(title).partition("\n")
    top = write(heading, MARGIN, 4, width - 2 * MARGIN, "start", TITLE_SIZE, TITLE_WEIGHT)
    top = write(subtitle, MARGIN, top, width - 2 * MARGIN, "start") + 6
    left, height = (width - sum(columns)) / 2, top
    for drawing, column in zip(drawings, columns, strict=True):
        middle = left + column / 2
        x = middle - _length(drawing.svg, "width") / 2
        y = write(drawing.name, middle, top, column, "middle", weight=600) + 6
        parts.append(f'<g transform="translate({x:g} {y:g})">{DARK_RULES.sub("", drawing.svg)}</g>')
        bottom = write(drawing.caption, middle, y + _length(drawing.svg, "height"), column, "middle")
        left, height = left + column, max(height, bottom + MARGIN)
    size = f'width="{width:g}" height="{height:g}" viewBox="0 0 {width:g} {height:g}"'
    paper = '<rect width="100%" height="100%" fill="#fff"/>'
    return described(f'<svg xmlns="http://www.w3.org/2000/svg" {size}>{paper}{"".join(parts)}</svg>', description)


def described(svg: str, description: str) -> str:
    """Return `svg` with a text alternative, and without the control characters that XML forbids."""
    svg = svg.replace(">", f' role="img"><desc>{escape(description)}</desc>', 1)
    return re.sub(r"[\x00-\x08\x0b\x0c\x0e-\x1f]", " ", svg)


def _length(svg: str, attribute: str) -> float:
    return float(re.findall(rf' {attribute}="([\d.]+)"', svg.partition(">")[0])[0])
