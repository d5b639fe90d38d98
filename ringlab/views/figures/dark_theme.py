"""The dark theme of SVG images whose colours identify ranks, and which therefore cannot simply be inverted.

An image cannot see the page's style sheets, but `prefers-color-scheme` inside it follows the page's `color-scheme`,
which JupyterLab and our static pages set. The image keeps an opaque background, so it is also readable in a browser
that follows the operating system instead.
"""

from ..palette import _DARK

# The player's dark colours, on the background of JupyterLab's dark theme.
PAPER, INK, SOFT, BAND, BAD = "#111", _DARK["ink"], _DARK["soft"], _DARK["faint"], _DARK["bad"]


def dark_rules(rules: str = "") -> str:
    """Return CSS that darkens all that is filled with white, and applies `rules`, on a dark screen only."""
    return f'@media screen and (prefers-color-scheme:dark){{[fill="#fff"]{{fill:{PAPER}}}{rules}}}'
