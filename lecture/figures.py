"""Write the pictures that the slides include: ![](figures/NAME) for the deck's own, or the path of an image file."""

import hashlib
import html
import io
import re
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.parse import unquote

import matplotlib.style
from charts import CHARTS, STYLE
from examples import NETWORK, RANKS, SIZE
from matplotlib.figure import Figure
from PIL import Image, ImageOps
from source import DeckError

import ringlab as rl
from ringlab.views.saving_raster import Rasterizer

WIDTH = 1920  # of a PNG, in pixels
# A player opens only on a round. To open on the pause after it, its first click is marked as already made.
FIRST_CLICK_MADE = """<script>{
  const box = document.currentScript.parentNode;
  new MutationObserver((_, observer) => {
    const click = box.querySelector(".fragment");
    if (click) observer.disconnect(), click.removeAttribute("data-fragment-index"), (click.className = "visible");
  }).observe(box, { childList: true });
}</script>"""


@dataclass(frozen=True)
class Frame:
    sharp: str  # the file for the PDF and reveal.js
    raster: str  # the file for PowerPoint
    alt: str = ""


@dataclass(frozen=True)
class Picture:
    frames: list[Frame]
    ratio: float  # width / height
    live: str  # a file of HTML that replaces the frames in reveal.js, or ""
    content: str  # describes what it shows, in the same way on every machine


def steps(player: Any, *kinds: str) -> list[int]:
    """Return the frames of a player that are of these kinds: "start", "round", or the "turn" between two phases."""
    return [frame for frame, stop in enumerate(player._playback.stops) if stop.kind in kinds]


def animations() -> dict[str, tuple[Any, list[int]]]:
    """Return each animation, and the frames that become pages."""
    ring, star, scatter = (
        rl.run(name, ranks=RANKS, size=2 * RANKS, wire="virtual") for name in ("ring", "star", rl.reduce_scatter)
    )
    whole = {"star": rl.show(star), "relay": rl.show(ring, follow=0), "reduce-scatter": rl.show(scatter)}
    gather = rl.show(ring, round=ring.trace.rounds // 2 - 1)
    rounds, drift = rl.curves(NETWORK, nbytes=SIZE, view="rounds"), rl.show_drift(view="rounding", ranks=8)
    return {
        **{name: (player, steps(player, "start", "round")) for name, player in whole.items()},
        "start": (rl.show(ring), [0]),
        "all-gather": (gather, steps(gather, "round", "turn")[ring.trace.rounds // 2 :]),
        "rounds": (rounds, list(rounds._numbered(by_round=False))[-2:]),
        "drift": (drift, list(drift._numbered(by_round=False))),
    }


class Pictures:
    """Writes pictures to figures/ in `folder`. The paths of image files start from `home`."""

    def __init__(self, home: Path, folder: Path) -> None:
        self.home, self.folder, self.animations = home, folder, animations()
        self.written: dict[str, Picture] = {}
        (folder / "figures").mkdir()

    def add(self, path: str) -> str:
        """Write a picture, and return its key in `written`."""
        name, stem = path.removeprefix("figures/"), f"figures/{len(self.written)}"
        if name in self.animations:
            self.written[stem] = self.animation(name, stem)
        elif name in CHARTS:
            self.written[stem] = self.chart(name, stem)
        elif (file := self.home / unquote(path)).is_file():
            self.written[stem] = self.image(file, stem)
        else:
            raise DeckError(f"{path} is neither a figure of the deck nor a file. Save the picture in lecture/.")
        return stem

    def drawn(self, frames: list[Frame], live: str, content: list[str]) -> Picture:
        for frame in frames:  # a palette keeps the PowerPoint file small; fewer colours would tint the greys
            with Image.open(self.folder / frame.raster) as image:
                small = image.convert("RGB").quantize(256, Image.Quantize.MAXCOVERAGE, dither=Image.Dither.NONE)
            small.save(self.folder / frame.raster)
        return Picture(frames, small.width / small.height, live, "\0".join(content))

    def animation(self, name: str, stem: str) -> Picture:
        animation, chosen = self.animations[name]
        frames, content = [], []
        for page, frame in enumerate(chosen):
            files = f"{stem}-{page}.svg", f"{stem}-{page}.png"
            for file in files:
                animation.save(self.folder / file, frame, slide=True)
            content.append((self.folder / files[0]).read_text(encoding="utf-8"))
            frames.append(Frame(*files, html.unescape("".join(re.findall(r"<desc[^>]*>([^<]*)", content[-1])[:1]))))
        if name == "start":  # a click must not give away the vote
            return self.drawn(frames, "", content)
        live = self.folder / f"{stem}.html"
        animation.save(live, slide=True)
        body = live.read_text(encoding="utf-8").partition("<body>")[2].rpartition("</body>")[0]
        live.write_text(FIRST_CLICK_MADE * (name == "all-gather") + body, encoding="utf-8")
        return self.drawn(frames, f"{stem}.html", content)

    def chart(self, name: str, stem: str) -> Picture:
        with matplotlib.style.context(["default", STYLE]):
            figure = Figure()
            axes = figure.add_subplot()
            CHARTS[name](axes)
            figure.savefig(self.folder / f"{stem}.svg", metadata={"Date": None})
            figure.savefig(self.folder / f"{stem}.png", dpi=WIDTH / figure.get_figwidth())
        content = [text.get_text() for text in axes.texts]
        content += [f"{value:.4g}" for line in axes.lines for value in line.get_xydata().ravel()]
        return self.drawn([Frame(f"{stem}.svg", f"{stem}.png")], "", content)

    def image(self, file: Path, stem: str) -> Picture:
        data = file.read_bytes()
        name = stem + {".jpg": ".jpg", ".jpeg": ".jpg", ".gif": ".gif"}.get(file.suffix.lower(), ".png")
        if file.suffix.lower() == ".svg" and b"<foreignObject" in data:
            raise DeckError(f"{file.name} has HTML labels, which only a browser draws. Export it as PNG.")
        try:
            pixels = Rasterizer(WIDTH).png(data.decode()) if file.suffix.lower() == ".svg" else data
            with Image.open(io.BytesIO(pixels)) as image:
                upright = ImageOps.exif_transpose(image).convert("RGB" if name.endswith(".jpg") else "RGBA")
                if image.format == "GIF" and name.endswith(".gif"):  # it may be animated
                    (self.folder / name).write_bytes(data)
                else:
                    upright.save(self.folder / name, quality=92)
        except (OSError, ValueError, RuntimeError):
            raise DeckError(f"{file.name} cannot be read as a picture. Save it as PNG, JPEG or SVG.") from None
        return Picture([Frame(name, name)], upright.width / upright.height, "", hashlib.sha256(data).hexdigest())
