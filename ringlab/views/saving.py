"""`save`, which all figures share. The file formats are in `saving_formats`, loaded on the first call."""

import os
import tempfile
from abc import abstractmethod
from pathlib import Path

from ..utils.entry_point import door
from ..utils.name_suggestions import FIGURE_NAMES, suggests
from ._showing import Showable


@suggests(FIGURE_NAMES)
class Saveable(Showable):
    """A figure that can draw itself at any time of its playback."""

    @abstractmethod
    def _repr_html_(self) -> str: ...

    @abstractmethod
    def _duration(self) -> float:
        """Seconds of playback."""

    @abstractmethod
    def _frame_time(self, frame: int | None) -> float:
        """The time of a step, or with None of the opening frame. Raises `BadInput` if there is no such step."""

    @abstractmethod
    def _svg_at(self, seconds: float) -> str:
        """A standalone SVG in the light theme, whose viewBox, width and height are the same at all times."""

    @abstractmethod
    def _numbered(self, by_round: bool) -> list[int]:
        """Every step, or the step of each round. Raises `BadInput` if the figure is not played round by round."""

    @abstractmethod
    def _for_slide(self) -> "Saveable":
        """The same animation without its title and caption, laid out in 2.2 : 1 with no label under 1/25 as tall."""

    def show(self) -> None:
        """Display the figure, also from a loop or a function. A script opens it in a browser, as a temporary file."""
        import webbrowser

        from IPython.core.getipython import get_ipython

        if get_ipython() is not None:
            super().show()
            return
        page = Path(tempfile.mkdtemp(prefix="ringlab-figure-"), "figure.html")
        self.save(page)
        if not webbrowser.open(page.as_uri()):
            print(f"{self!r}\nThere is no browser here. The figure is in {page}")

    @door
    def save(
        self, path: str | os.PathLike[str], frame: int | None = None, *, width: int | None = None, slide: bool = False
    ) -> list[Path] | None:
        """Save the figure without its controls, in the format that the suffix names.

        A chart or diagram that is not animated is saved as the picture that it opens with, and takes neither `frame`
        nor `slide`. For an interactive chart, use `to_plotly()`.

        Parameters
        ----------
        path
            ``.svg`` or ``.png`` for one frame, ``.gif`` or ``.mp4`` for the animation, or ``.html`` for a
            self-contained page with the controls. PNG, GIF and MP4 need the ``media`` extra. If the name of an SVG
            or PNG contains ``{round}`` or ``{frame}``, a file is written for each round of a run, or for each step.
        frame
            The step to draw in an SVG or PNG. By default, the one that the figure opens on. Two runs side by side
            are drawn with their messages under way.
        width
            Width of a PNG, GIF or MP4 in pixels. By default, the largest that fits 1920 × 1080.
        slide
            Draw the picture for the space under the title of a 16:9 slide, without its own title and caption. Its
            labels are 16 pt or more when it is 12.2 inches wide, on a slide of 13.33 × 7.5 inches.

        Returns
        -------
        list of Path, or None
            The files in order, if the name contains ``{round}`` or ``{frame}``.

        Raises
        ------
        BadInput
            If the format or the frame does not exist, or the file cannot be written. An existing file stays intact.

        Examples
        --------
        ::

            rl.show(rl.run("ring")).save("ring-{round}.png", slide=True)
        """
        from .saving_formats import save

        return save(self, path, frame, width, slide)
