"""Keep text as text: Plotly reads tags in a label as markup, and anything between two dollar signs as TeX."""

from __future__ import annotations

import re
from typing import Any

from .._heading import literal as literal

SPECIAL = re.compile(r"[<>$]|&(?!amp;|lt;|gt;|#36;|#x27;|quot;)")  # what `literal` has not escaped already
SINGLE_LINE = ("name", "x", "y", "categoryarray", "label", "prefix")
MULTILINE = ("text", "hovertext", "ticktext")  # figures join lines with <br> here


def escape_labels(data: list[dict[str, Any]], layout: dict[str, Any]) -> None:
    """Escape, in place, the names, categories, ticks and texts of a figure's traces, axes and sliders."""
    parts = [*data, *(axis for name, axis in layout.items() if name[1:5] == "axis")]
    parts += [part[key] for part in parts for key in ("title", "colorbar") if key in part]
    for slider in layout.get("sliders", ()):
        parts += [slider["currentvalue"], *slider["steps"]]
    for part in parts:
        for key in part.keys() & {*SINGLE_LINE, *MULTILINE}:
            part[key] = _escaped(part[key], key in MULTILINE)


def _escaped(value: Any, multiline: bool) -> Any:
    if isinstance(value, str):
        lines = value.split("<br>") if multiline else [value]
        return "<br>".join(SPECIAL.sub(lambda found: literal(found[0]), line) for line in lines)
    if isinstance(value, (list, tuple)) and value and not isinstance(value[0], (int, float)):
        return [_escaped(item, multiline) for item in value]
    return value
