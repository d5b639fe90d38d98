"""Read where Typst has put each box, check that everything fits, and apply the same layout to the reveal.js slides."""

import json
import unicodedata
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from bs4 import BeautifulSoup
from matplotlib import font_manager
from source import DeckError

MISFITS = {
    "tall": "It does not fit, even in smaller type. Shorten it, or split it into two slides.",
    "wide": "A line of code, a formula, a table or a word is too wide, even in smaller type. Shorten or break it.",
    "title": "The title, or the text under it on the title slide, is too long.",
    "footer": "The footer is longer than one line.",
}


@dataclass(frozen=True)
class Box:
    """A picture, a table or a piece of text. Lengths are in points; `widths` are those of a table's columns."""

    id: int
    slide: int
    kind: str
    words: list[str]
    x: float
    y: float
    w: float
    h: float
    size: float
    padding: float
    widths: list[float]


class Layout:
    """The slides of one form, from the report of style/slides.lua and the measurements of style/page.typ."""

    def __init__(self, report: Path, measured: list[dict[str, Any]]) -> None:
        listed = json.loads(report.read_text(encoding="utf-8"))
        self.titles: list[str] = listed["titles"]
        self.subtitle: str = listed["subtitle"]
        self.pages: list[dict[str, Any]] = listed["pages"]
        self.minutes: dict[str, float] = listed["clock"]
        self.title_sizes = {slide["slide"]: slide["title"] for slide in measured}
        self.refuse(
            listed["problems"] + [[one["slide"], MISFITS[one["problem"]]] for one in measured if one["problem"]]
        )
        self.boxes = {box["id"]: Box(**box, **listed["boxes"][box["id"]]) for one in measured for box in one["boxes"]}

    def refuse(self, problems: list[tuple[int, str]]) -> None:
        lines = [f'Slide {slide}, "{self.titles[slide - 1]}": {text}' for slide, text in sorted(problems)]
        if lines:
            raise DeckError("\n".join(dict.fromkeys(lines)))

    def expect(self, box: Box, text: str, form: str) -> None:
        """Raise DeckError unless every word of the box is in the text that was written for it."""
        if lost := [word for word in box.words if word not in text]:
            self.refuse([(box.slide, f'"{" ".join(lost[:8])}" did not reach {form}. Write it in simpler Markdown.')])

    def check_characters(self) -> None:
        """Refuse characters that no font has, for which Typst would silently draw an empty rectangle."""
        texts = [
            (1, self.subtitle),
            *enumerate(self.titles, 1),
            *((box.slide, "".join(box.words)) for box in self.boxes.values()),
        ]
        missing = {letter for _, text in texts for letter in text if unicodedata.category(letter)[0] in "LNPS"}
        for path in [font_manager.findfont("DejaVu Sans"), *font_manager.findSystemFonts()]:
            if not missing:
                return
            try:
                missing -= set(map(chr, font_manager.get_font(path).get_charmap()))
            except (OSError, RuntimeError):
                continue
        lacking = [(slide, " ".join(sorted(missing & set(text)))) for slide, text in texts]
        self.refuse(
            [(slide, f"No font was found for {text}. Install one for the PDF.") for slide, text in lacking if text]
        )


def arrange_html(path: Path, layout: Layout) -> None:
    page = path.read_text(encoding="utf-8")
    written = {node["id"]: node.get_text() for node in BeautifulSoup(page, "html.parser").select(".box[id]")}
    rules = [f".reveal .slides #title-slide h1 {{ font-size: {layout.title_sizes[1]}pt }}"]
    rules += [f".reveal .slide-{slide} h2 {{ font-size: {size}pt }}" for slide, size in layout.title_sizes.items()]
    for box in layout.boxes.values():
        layout.expect(box, written.get(f"box-{box.id}", ""), "reveal.js")
        lengths = {"left": box.x, "top": box.y, "width": box.w, "font-size": box.size, "padding": box.padding}
        rules.append(f"#box-{box.id} {{ {'; '.join(f'{name}: {value:.1f}pt' for name, value in lengths.items())} }}")
        rules += [f"#box-{box.id} tr > :nth-child({n}) {{ width: {w:.1f}pt }}" for n, w in enumerate(box.widths, 1)]
    path.write_text(page.replace("</head>", "\n".join(["<style>", *rules, "</style></head>"]), 1), encoding="utf-8")
