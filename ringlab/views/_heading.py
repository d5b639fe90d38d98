"""The text of a title, and its HTML above a diagram or a player. What follows a newline is a subtitle."""

from __future__ import annotations

import re
from html import escape

from ..utils import validate
from ..verdicts import BadInput
from .palette import FONT, TITLE_SIZE, TITLE_WEIGHT


def micro_sign(text: str) -> str:
    """Write microseconds as µs, for a browser. Plain text keeps "us", which every console can encode."""
    return re.sub(r"(?<=\d )us\b|(?<=\()us(?=\))", "µs", text)


def literal(text: object) -> str:
    """Escape text so that Plotly shows it as typed."""
    return escape(str(text), quote=False).replace("$", "&#36;")


def titled(title: object, default: str) -> str:
    """Return the caller's title if there is one. Unless it has its own subtitle, the default's last line is that.

    >>> titled(None, "Bytes sent"), titled("Rank 0 sends most", "Bytes sent")
    ('Bytes sent', 'Rank 0 sends most\\nBytes sent')
    """
    if title is None:
        return default
    if not isinstance(title, str):
        raise BadInput(f"title={validate.shown(title)} is not a text", 'give one such as title="Rank 0 sends most"')
    if not title.strip():
        return default
    return title if "\n" in title else title + "\n" + default.rpartition("\n")[2]


def headline(title: object) -> str:
    """Return the caller's title on one line, or "" if there is none. An animation keeps its own subtitle."""
    return " ".join(titled(title, "").split())


def title_html(title: str) -> str:
    """Return a title as HTML, to stand above a diagram."""
    head, _, subtitle = micro_sign(title).strip().partition("\n")
    look = f"font-family:{FONT};line-height:1.35;text-align:left;overflow-wrap:anywhere"
    bold = f'<div style="font-size:{TITLE_SIZE}px;font-weight:{TITLE_WEIGHT}">{escape(head)}</div>'
    plain = f'<div style="font-size:13px">{escape(subtitle)}</div>' if subtitle else ""
    return f'<div style="{look};margin:8px 0 6px">{bold}{plain}</div>' if head else ""
