"""A progress bar for notebooks, drawn in a single widget.

tqdm's own is a box of three widgets. The page builds those asynchronously, and raises an error if the box is closed
before they are ready, as happens when the work ends just after the bar appears.
"""

from html import escape

from tqdm.auto import tqdm


class NotebookBar(tqdm):  # type: ignore[misc]
    """Draws everything in the first label of tqdm's box. The caller displays only that `widget`."""

    def __init__(self, **options: object) -> None:
        super().__init__(**options, display=False, ncols=0)  # 0 leaves the bar out of the text

    def display(self, *args: object, **options: object) -> None:
        bar = f'<progress aria-hidden="true" value="{self.n}" max="{self.total}"></progress> ' if self.total else ""
        self.widget = self.container.children[0]
        self.widget.value = bar + escape(str(self))

    def close(self) -> None:
        if not self.disable:
            super().close()
            self.container.close()
            self.widget.close()
