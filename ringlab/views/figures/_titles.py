"""A figure's title: a bold line that says what to see and, after a newline, a plain one that says what is drawn."""

from __future__ import annotations

import re
import textwrap
from html import unescape
from typing import Any
from unicodedata import east_asian_width

from .._heading import micro_sign as micro_sign
from .._heading import title_html as title_html
from .._heading import titled as titled
from .escaping import literal

# Plotly does not wrap text, so lines are broken for a wide font in the 620 pixels that a chart keeps (plotly.css).
TITLE_LETTERS, SUBTITLE_LETTERS = 60, 76
TITLE_LINE, SUBTITLE_LINE = 20, 17  # pixels
FILLER = "\uffff"  # not a character, so no text has it


def padded(text: str) -> str:
    """Put a `FILLER` before each wide character, as in Chinese, so that it counts as two letters."""
    return "".join(FILLER + char if east_asian_width(char) in ("W", "F") else char for char in text)


def in_lines(text: str, letters: int) -> list[str]:
    """Break a text into as few lines as `letters` allows, of about equal length and at punctuation if possible."""
    text = padded(" ".join(text.split()))
    text = re.sub(r"(?<=\d) (?=[nµm]?s\b|[kMGT]?B\b)", "\xa0", text)  # a unit stays with its number
    return [line.replace(FILLER, "").replace("\xa0", " ") for line in _balanced(text, letters)]


def _balanced(text: str, letters: int) -> list[str]:
    if len(text) <= letters:
        return [text] if text else []
    for marks in (".;", ":,") if len(text) <= 2 * letters else ():
        clauses = [[text[: gap.start()], text[gap.end() :]] for gap in re.finditer(f"(?<=[{marks}]) ", text)]
        halves = min(clauses, key=lambda pair: max(map(len, pair)), default=[text])
        if max(map(len, halves)) <= min(letters, 0.72 * len(text)):
            return halves
    narrowest = min(letters, max(letters // 2, *map(len, text.split())))
    ways = [textwrap.wrap(text, width, break_on_hyphens=False) for width in range(narrowest, letters + 1)]
    return next(way for way in ways if len(way) == len(ways[-1]))


def break_titles(layout: dict[str, Any]) -> int:
    """Wrap the title of a Plotly layout, and those that its slider shows, in place. Return their height in pixels."""
    title = layout["title"]
    steps = [step["args"][1] for one in layout.get("sliders", ()) for step in one["steps"]]
    steps = [step for step in steps if "title.text" in step]
    texts = [title["text"], *(step["title.text"] for step in steps)]
    parts = [micro_sign(unescape(text)).strip().partition("\n") for text in texts]
    heads, rows = _equally_tall([in_lines(head, TITLE_LETTERS) or [""] for head, _, _ in parts])
    subtitles, more = _equally_tall([in_lines(rest, SUBTITLE_LETTERS) for _, _, rest in parts])
    title |= {"text": heads[0], "pad": {"t": 12 if rows == 1 else 23, "l": 6}}  # Plotly raises several lines
    if more:
        title["subtitle"] = {"text": subtitles[0], "font": {"size": 13, "weight": 400}}
    for step, head, subtitle in zip(steps, heads[1:], subtitles[1:], strict=True):
        step |= {"title.text": head} | ({"title.subtitle.text": subtitle} if more else {})
    gap = 0 if not more else 12 if rows == 1 else 4  # Plotly sets a subtitle lower under a single line
    return TITLE_LINE * rows + SUBTITLE_LINE * more + gap


def _equally_tall(texts: list[list[str]]) -> tuple[list[str], int]:
    most = max(map(len, texts))
    return ["<br>".join([*map(literal, lines), *[" "] * (most - len(lines))]) for lines in texts], most
