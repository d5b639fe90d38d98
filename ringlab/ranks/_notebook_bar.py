"""A progress bar for notebooks, drawn in a single widget.

tqdm's own is a box of three widgets. The page builds those asynchronously, and raises an error if the box is closed
before they are ready, as happens when the work ends just after the bar appears.
"""

from html import escape
from io import StringIO

from ipywidgets import HTML
from tqdm import tqdm


class NotebookBar(tqdm):  # type: ignore[misc]
    """A tqdm bar that draws into `widget`, which the caller displays."""

    def __init__(self, **options: object) -> None:
        self.widget = HTML()
        super().__init__(**options, file=StringIO(), ncols=0)  # no printing, and no bar made of characters

    def display(self, msg: str | None = None, pos: int | None = None) -> None:
        bar = f'<progress aria-hidden="true" value="{self.n}" max="{self.total}"></progress> ' if self.total else ""
        self.widget.value = bar + escape(str(self))

    def close(self) -> None:
        super().close()
        self.widget.close()
