"""SVG shapes as text, and the arithmetic of their places. Points are complex numbers, x + iy with y downwards."""

from collections.abc import Sequence
from html import escape


def ramp(u: float, start: float, end: float) -> float:
    share = min(1, max(0, (u - start) / (end - start)))
    return share * share * (3 - 2 * share)


def point_on(curve: Sequence[complex], u: float) -> complex:
    return (1 - u) ** 2 * curve[0] + 2 * u * (1 - u) * curve[1] + u**2 * curve[2]


def xy(point: complex) -> str:
    return f"{round(point.real, 1):g} {round(point.imag, 1):g}"


def box(x: float, y: float, w: float, h: float) -> str:
    return f"M{xy(complex(x, y))}h{round(w, 1):g}v{round(h, 1):g}h{-round(w, 1):g}z"


def path(kind: str, d: str, more: str = "") -> str:
    return f'<path class="{kind}" d="{d}"{more}/>' if d else ""


def rect(kind: str, x: float, y: float, w: float, h: float, radius: float, more: str = "") -> str:
    return f'<rect class="{kind}" x="{x:g}" y="{y:g}" width="{w:g}" height="{h:g}" rx="{radius:g}"{more}/>'


def pill(at: complex, words: str) -> str:
    w = 6.6 * len(words) + 8
    return rect("pill", at.real - w / 2, at.imag - 8, w, 16, 8) + text("label", at.real, at.imag + 4, words)


def safe(words: object) -> str:
    return escape("".join(c if c.isprintable() else " " for c in str(words)), quote=False)


def text(kind: str, x: float, y: float, words: object, more: str = "") -> str:
    return f'<text class="{kind}" x="{x:g}" y="{y:g}"{more}>{safe(words)}</text>'


def shortened(label: str, letters: int) -> str:
    """Cut a label that is too long, after a comma if it has one."""
    if len(label) <= letters:
        return label
    head, comma, _ = label[: letters - 1].rpartition(", ")
    return f"{head}, …" if comma else f"{label[: letters - 1]}…"
