"""What all figures that are not animated share: `save`, and a repr of limited length."""

from ...utils.short_repr import abbreviated
from ...verdicts import BadInput
from ..saving import Saveable


class Static(Saveable):
    """A figure of one picture. A subclass defines `_svg_at`, `_repr_html_`, and `text` or `__str__`."""

    text: str

    def __str__(self) -> str:
        return self.text

    def __repr__(self) -> str:
        return abbreviated(str(self))

    def _duration(self) -> float:
        return 0

    def _frame_time(self, frame: int | None) -> float:
        if frame:
            raise BadInput("this figure is saved as one picture", "leave out frame=")
        return 0

    def _numbered(self, by_round: bool) -> list[int]:
        raise BadInput("this figure is saved as one picture", "leave {round} and {frame} out of the name")

    def _for_slide(self) -> Saveable:
        raise BadInput("this figure has no layout for a slide", "leave out slide=; an .svg file is sharp at any size")
