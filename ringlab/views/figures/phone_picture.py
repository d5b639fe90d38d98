"""A saved chart on a narrow screen: laid out again, as page/figures.js does for the book, or else scrolled sideways."""

import base64
import copy
from typing import Any

from .axes import shown
from .picture import LETTER, ROW, picture

Spec = dict[str, Any]  # of Plotly

PHONE = 360  # pixels: the width of the second picture
NARROW = 640  # the first picture shrinks no further
LONGEST_NAME = 18  # letters beside the y axis that leave the plot half of a phone
LONGEST_KEY = int((PHONE - 60) / LETTER)  # letters in a row of the legend


def for_any_screen(image: str, data: list[Spec], layout: Spec) -> str:
    """`image` is the HTML of the chart's ordinary picture."""
    data, layout = copy.deepcopy((shown(data), layout))
    _labels_to_legend(data, layout)
    if _is_wide(data, layout):
        return f'<div tabindex="0" style="overflow-x:auto"><div style="min-width:{NARROW}px">{image}</div></div>'
    layout["height"] += 4 * ROW  # the title and the legend take more lines
    source = base64.b64encode(picture(data, layout, PHONE).encode()).decode()
    return (
        f'<picture><source media="(max-width:{NARROW}px)" srcset="data:image/svg+xml;base64,{source}">{image}</picture>'
    )


def _is_wide(data: list[Spec], layout: Spec) -> bool:
    """Panels side by side, words in cells or bars, and long names need more than a phone's width."""
    if layout["xaxis"].get("domain", (0, 1))[1] < 0.9:
        return True
    names = list(layout["yaxis"].get("ticktext", ()))
    keys = []
    for trace in data:
        if trace.get("text") and (trace["type"] == "heatmap" or "base" in trace):
            return True
        names += [name for name in trace.get("y", ()) if isinstance(name, str)]
        keys += str(trace.get("name") or "").split("<br>")
    return any(len(str(name)) > LONGEST_NAME for name in names) or any(len(key) > LONGEST_KEY for key in keys)


def _labels_to_legend(data: list[Spec], layout: Spec) -> None:
    """The labels at the ends of `rl.plot`'s lines, and their notes, would take the plot's room."""
    names = {trace.get("name") for trace in data} - {None}
    annotations = layout.get("annotations", [])
    labels = [one for one in annotations if one.get("standoff") and one["text"] in names]
    if not labels:
        return
    notes = [one for one in annotations if one.get("name") in names and one not in labels]
    layout["annotations"] = [one for one in annotations if one not in labels + notes]
    layout["height"] += ROW * (len(names) + len(notes))
    for trace in data:
        name = trace.get("name", "")
        trace["showlegend"] = name in names
        if name in names:
            names.remove(name)
            trace["name"] = "<br>".join([name, *(note["text"] for note in notes if note["name"] == name)])
    layout["showlegend"] = True
    layout["legend"]["valign"] = "top"  # one name in each row
    layout["margin"]["r"] = 20
