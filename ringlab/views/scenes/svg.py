"""A scene at one moment as SVG text, without style sheets so that office programs can read it.

`marks.js` draws the same marks in the browser.
"""

from __future__ import annotations

import itertools
import re
import textwrap
from collections.abc import Callable
from typing import Any

import numpy as np

from ..figures._titles import FILLER, padded
from ..figures.series import label_width
from ..palette import FONT, NEUTRALS, TITLE_WEIGHT, shade
from ..player.shapes import safe
from .scene import SPAN, Mark, Scene, Words, at_time, text

WIDTH, PADDING = 880, 16
SLIDE, SLIDE_TEXT = (825, 375), 15  # the picture for a slide, and its smallest font
LINE, LETTERS = 20, 110  # of running text: its height, and what fits across the picture in a wide font
TITLE_LETTERS, KEY_LETTERS = 76, 106
Part = tuple[str, str | None]


def _paint(colour: str) -> str:
    return NEUTRALS.get(colour, colour)


def _text_paint(colour: str) -> str:
    """Coloured text is mixed with ink, for contrast."""
    return NEUTRALS.get(colour) or shade(colour)


def _tag(name: str, content: str = "", **attributes: Any) -> str:
    written = "".join(
        f' {key.replace("_", "-")}="{round(value, 2) if isinstance(value, float) else value}"'
        for key, value in attributes.items()
        if value is not None
    )
    return f"<{name}{written}>{content}</{name}>" if content else f"<{name}{written}/>"


def _parts(words: Words) -> list[Part]:
    every = [words] if isinstance(words, str) else words
    return [(part, None) if isinstance(part, str) else (part[0], part[1]) for part in every]


def _text(mark: Mark, x: float) -> str:
    spans = "".join(
        _tag("tspan", safe(words), fill=_text_paint(colour), font_weight=TITLE_WEIGHT) if colour else safe(words)
        for words, colour in _parts(mark["words"])
    )
    place = {"x": x, "y": mark["y"], "font_size": mark.get("size", 13), "text_anchor": mark.get("anchor", "middle")}
    place["font_weight"] = TITLE_WEIGHT if mark.get("bold") else None
    place["transform"] = f"rotate(-90 {x:.1f} {mark['y']})" if mark.get("upright") else None
    halo = _tag("text", spans, **place, stroke="#fff", stroke_width=4)
    return (halo if mark.get("halo") else "") + _tag("text", spans, **place, fill=_text_paint(mark["colour"]))


def _lines(mark: Mark, to_pixels: Callable[[float], float], look: dict[str, Any]) -> str:
    paths, about, zoom = [], mark.get("about", 0), mark.get("zoom", 1)
    for row in mark["xs"]:
        xs, ys = [to_pixels(about + (x - about) * zoom) for x in itertools.accumulate(row)], mark["ys"][: len(row)]
        if "upto" in mark:
            index = np.arange(len(xs))
            shown = np.unique(np.minimum(index, mark["upto"]))
            xs, ys = np.interp(shown, index, xs).tolist(), np.interp(shown, index, ys).tolist()
        paths.append("M" + " ".join(f"{x:.4g} {y:.4g}" for x, y in zip(xs, ys, strict=True)))
    drawn = _tag("path", d="".join(paths), **look)
    if "alpha" in mark:  # translucent lines darken where they cross
        drawn = _tag("g", "".join(_tag("path", d=d) for d in paths), stroke_opacity=mark["alpha"], **look)
    if "clip" not in mark:
        return drawn
    top, height = mark["clip"][0], mark["clip"][1] - mark["clip"][0]
    return _tag("svg", drawn, y=top, width=WIDTH, height=height, viewBox=f"0 {top} {WIDTH} {height}")


def _draw(mark: Mark, left: float, scale: float) -> str:
    mark = {"colour": "ink", **mark}
    kind, paint = mark["kind"], _paint(mark["colour"])
    x = left + mark.get("x", 0) * scale + mark.get("dx", 0)
    look: dict[str, Any] = {"fill": paint, "stroke": "#fff" if mark.get("outline") else None}
    if "stroke" in mark or (kind == "lines" and not mark.get("fill")):
        look = {"fill": "none", "stroke": paint, "stroke_width": mark.get("stroke")}
        look |= {"stroke_dasharray": " ".join(map(str, mark.get("dash", ()))) or None}
        look |= {"stroke_dashoffset": mark.get("offset")}
    if kind == "text":
        drawn = _text(mark, x)
    elif kind == "rect":
        drawn = _tag("rect", x=x, y=mark["y"], width=mark["width"] * scale, height=mark["height"], **look)
    elif kind == "dot":
        drawn = _tag("circle", cx=x, cy=mark["y"], r=mark["r"], **look)
    else:
        drawn = _lines(mark, lambda x: left + x * scale, look)
    return drawn if mark.get("opacity", 1) == 1 else _tag("g", drawn, opacity=mark["opacity"])


def _wrapped(words: Words) -> list[list[Part]]:
    rows: list[list[Part]] = [[]]
    for phrase, colour in _parts(words):
        for word in re.findall(r"[^ ]+ *| +", phrase):
            if sum(len(part[0]) for part in rows[-1]) + len(word.rstrip()) > LETTERS:
                rows.append([])
            same = bool(rows[-1]) and rows[-1][-1][1] == colour
            rows[-1].append(((rows[-1].pop()[0] if same else "") + word, colour))
    return rows


def _picture(marks: list[Mark], time: float, left: float, right: float, top: float) -> str:
    now = (at_time(mark, time) for mark in marks if mark.get("only") != "narrow")
    drawn = "".join(_draw(mark, left, (right - left) / SPAN) for mark in now if mark.get("opacity", 1) > 0)
    return _tag("g", drawn, transform=f"translate(0 {top})", stroke_linejoin="round")


def _document(description: str, width: int, height: int, *content: str) -> str:
    paper = _tag("desc", safe(description)) + _tag("rect", width=width, height=height, fill="#fff")
    size = {"width": width, "height": height, "viewBox": f"0 0 {width} {height}"}
    return _tag("svg", paper + "".join(content), xmlns="http://www.w3.org/2000/svg", **size, font_family=FONT)


def _key_line(key: Words) -> Words:
    """Drop the last sentences or clauses of a plain key until it fits across a slide."""
    while isinstance(key, str) and label_width(key) > KEY_LETTERS:
        key = key[: max(key.rfind(". ") + 1, key.rfind(", and "))]
    return key


def _slide(scene: Scene, time: float) -> str:
    """The picture with larger text, under its key. `onSlide` in marks.js does the same."""
    (width, height), margins = SLIDE, scene.margins[0]
    top, left, right = height - scene.height, margins[0] + 14, 1.15 * margins[1] + 6
    key = text(0, 14 - top, _key_line(scene.key), dx=4 - left, anchor="start", colour="soft")
    marks = [{**mark, "size": max(SLIDE_TEXT, mark.get("size", 0) + 1)} for mark in (*scene.marks, key)]
    caption = "".join(words for words, _ in _parts(scene.step_at(time).caption))
    return _document(f"{scene.description} {caption}", width, height, _picture(marks, time, left, width - right, top))


def svg_of(scene: Scene, time: float, slide: bool = False) -> str:
    """The title, picture and caption of a scene at `time`, in the light theme. The size does not depend on `time`."""
    if slide:
        return _slide(scene, time)
    step, (left, right) = scene.step_at(time), scene.margins[0]

    def paragraph(words: Words, y: int, **look: Any) -> str:
        rows = enumerate(_wrapped(words))
        return "".join(_text({"words": row, "y": y + LINE * i, "anchor": "start", **look}, PADDING) for i, row in rows)

    headlines = [line.replace(FILLER, "") for line in textwrap.wrap(padded(step.title or scene.title), TITLE_LETTERS)]
    below = 32 + LINE * len(headlines)
    top = below - 10 + LINE * len(_wrapped(scene.subtitle))
    bottom = top + scene.height
    height = bottom + 14 + LINE * max(2, *(len(_wrapped(one.caption)) for one in scene.steps))
    content = (
        *(paragraph(line, 30 + LINE * i, size=18, bold=True, colour="ink") for i, line in enumerate(headlines)),
        paragraph(scene.subtitle, below, size=14, colour="soft"),
        _picture(scene.marks, time, PADDING + left, WIDTH - PADDING - right, top),
        paragraph(step.caption, bottom + LINE, size=14, colour="ink"),
    )
    return _document(scene.description, WIDTH, height, *content)


def picture_of(scene: Scene, width: int) -> str:
    """The marks of a still scene, without a title or caption."""
    left, right = scene.margins[0]
    return _document(scene.description, width, scene.height, _picture(scene.marks, 0, left, width - right, 0))
