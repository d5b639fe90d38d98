"""Redraw the pictures in docs/images from the pages' own code: python docs/animations.py. It needs the media extra.

It leaves the screenshots alone: the explorer's, and those of take_screenshots.py.
"""

from pathlib import Path

from _site.live import figures
from PIL import Image, ImageSequence

DOCS = Path(__file__).parent
WIDTH = 880  # pixels, about the width of a README on GitHub


def open_on_last_frame(path: Path) -> None:
    """Move a looping GIF's last frame to the front, for previews that show only the first."""
    with Image.open(path) as gif:
        frames = [frame.copy() for frame in ImageSequence.Iterator(gif)]
    frames.insert(0, frames.pop())
    durations = [frame.info["duration"] for frame in frames]
    frames[0].save(path, save_all=True, append_images=frames[1:], duration=durations, loop=0, optimize=True)


if __name__ == "__main__":
    pictures = {}
    for page in sorted(DOCS.glob("*.md")):
        for image, figure in figures(page.read_text(encoding="utf-8")):
            pictures[DOCS / image["image"]] = figure
    for path, figure in pictures.items():
        if path.suffix == ".gif":
            figure.save(path, width=WIDTH)
        elif path.suffix == ".svg":
            figure.save(path)
        if path.name == "cost.gif":  # it starts without any bars
            open_on_last_frame(path)
        print(f"{path}: {path.stat().st_size:,} bytes")
