"""Turn SVG frames into PNG, GIF and MP4: resvg draws them and FFmpeg's libraries encode them, without a browser."""

import io
import math
import re
import tempfile
import warnings
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from itertools import chain
from pathlib import Path
from typing import NamedTuple

import av
import numpy as np
from numpy.typing import NDArray
from PIL import Image

from ..ranks.progress import Progress
from ._renderer import Drawing, Renderer
from ._repaint import CELL, Changes, Mask

Pixels = NDArray[np.uint8]  # height × width × RGB

SLIDE = (1920, 1080)
RATE = 25  # frames per second; a GIF counts in hundredths of a second
HOLD = 2  # seconds for which the last frame stays
MAX_SECONDS = 60  # a longer animation plays faster
# Drawing takes time in proportion to the SVG's length, so a very detailed animation gets fewer distinct pictures.
MAX_SVG_BYTES, MIN_PICTURES = 50_000_000, 50
FLAT_COLOURS, BLENDED_COLOURS = 64, 128  # of a GIF's palette
PALETTE_FRAMES = 12
BT709 = 1  # FFmpeg's number for the colour space of HD video
# Its weights of R, G and B, and the offset, for Y from 16 to 235 and for Cb and Cr from 16 to 240.
_TO_YUV = ((0.18259, 0.61423, 0.06201, 16), (-0.10064, -0.33857, 0.43922, 128), (0.43922, -0.39894, -0.04027, 128))
# Flat graphics have no film grain to preserve and no cuts or fades to detect. More threads cost more time in total.
_FLAT = "psy=0:aq-mode=0:scenecut=0:weightp=0:b-adapt=0:trellis=1:deblock=1,1:threads=1"
_X264 = {"crf": "18.5", "preset": "veryfast", "x264-params": _FLAT}


class _Patch(NamedTuple):
    """A rectangle of a frame."""

    left: int
    top: int
    pixels: Pixels


class Rasterizer:
    """Draws SVGs on white, `width` pixels wide or as large as fits a slide."""

    def __init__(self, width: int | None) -> None:
        self.width, self._renderer = width, Renderer()
        self._checked: set[str] = set()

    def _tree(self, svg: str) -> Drawing:
        svg = re.sub(r"<style[^<]*|<[^<>]*font[^<>]*>", _in_dejavu, svg.encode(errors="replace").decode())
        return self._renderer.load(svg)

    def _fitted(self, tree: Drawing) -> tuple[float, int, int]:
        """Pixels per unit, and the picture's width and height."""
        across, down = tree.size
        scale = self.width / across if self.width else min(SLIDE[0] / across, SLIDE[1] / down)
        return scale, round(scale * across), round(scale * down)

    def _check_glyphs(self, svg: str) -> None:
        """Warn of the letters that are drawn like a character which no font has."""

        def drawn(letter: str) -> bytes:
            alone = f'<svg xmlns="http://www.w3.org/2000/svg" width="24" height="24"><text y="18">{letter}</text></svg>'
            return self._tree(alone).render(1, (0, 0, 24, 24))

        letters = set() if svg.isascii() else {*re.findall(r"[^\0-\x7f]", re.sub("<desc>.*?</desc>", "", svg))}
        if new := sorted(letters - self._checked):
            self._checked.update(new)
            box = drawn("\U0003fffd")
            if missing := "".join(letter for letter in new if letter.strip() and drawn(letter) == box):
                advice = "Install a font for their script, or save as .svg or .html."
                warnings.warn(
                    f"No installed font has the characters {missing!r}, so they are boxes. {advice}", stacklevel=2
                )

    def png(self, svg: str) -> bytes:
        self._check_glyphs(svg)
        tree = self._tree(svg)
        scale, width, height = self._fitted(tree)
        return tree.render(scale, (0, 0, width, height))

    def pixels(self, svg: str) -> Pixels:
        return _decoded(self.png(svg))

    def _mask(self, svg: str) -> Mask:
        tree = self._tree(svg)
        across, down = (math.ceil(side / CELL) for side in tree.size)
        return np.asarray(_decoded(tree.render(1 / CELL, (0, 0, across, down))).min(axis=2) < 255)

    def _patches(self, frames: Iterable[str]) -> Iterator[list[_Patch]]:
        """For each frame, the parts that differ from the one before. They begin at even coordinates."""
        changes, previous, scale = Changes(self._mask), "", 1.0
        for svg in frames:
            if svg == previous:
                yield []
                continue
            self._check_glyphs(svg)
            # Small pictures are drawn whole: lines thinner than a pixel move where a patch cuts them.
            previous, (part, boxes) = svg, changes.to(svg) if scale >= 1 else (svg, None)
            tree = self._tree(part)
            scale, width, height = self._fitted(tree)
            if boxes is None:
                yield [_Patch(0, 0, _decoded(tree.render(scale, (0, 0, width, height))))]
                continue
            patches = []
            for box in boxes:
                left, top = (2 * math.floor(scale * edge / 2) for edge in box[:2])
                right, bottom = (2 * math.ceil(scale * edge / 2) for edge in box[2:])
                if left < width and top < height:
                    png = tree.render(scale, (left, top, min(right, width), min(bottom, height)))
                    patches.append(_Patch(left, top, _decoded(png)))
            yield patches


def _decoded(png: bytes) -> Pixels:
    return np.asarray(Image.open(io.BytesIO(png)))[..., :3]


def _paste(canvas: NDArray[np.uint8], left: int, top: int, part: NDArray[np.uint8]) -> None:
    canvas[top : top + part.shape[0], left : left + part.shape[1]] = part


def _in_dejavu(markup: re.Match[str]) -> str:
    return re.sub("(ui-)?monospace", "DejaVu Sans Mono", re.sub("system-ui|sans-serif", "DejaVu Sans", markup[0]))


def movie(draw: Callable[[float], str], duration: float, suffix: str, width: int | None) -> bytes:
    """The GIF or MP4 of an animation. `draw` gives its SVG at a time from 0 to `duration` seconds."""
    samples = [draw(seconds) for seconds in np.linspace(0, duration, PALETTE_FRAMES).tolist()]
    count = math.ceil(min(duration, MAX_SECONDS) * RATE)
    pictures = min(count, max(MIN_PICTURES, MAX_SVG_BYTES // max(map(len, samples))))
    if duration > MAX_SECONDS or pictures < count:
        print(f"To bound the export, {duration:.0f} s of animation become {count / RATE:.0f} s in {pictures} pictures.")
    times = [duration * (number * pictures // count) / pictures for number in range(count)] + [duration]
    rasterizer = Rasterizer(width)
    with Progress(f"drawing the {suffix[1:].upper()}", len(times), "frames") as progress:
        frames = rasterizer._patches(_frames(draw, times, progress))
        with tempfile.TemporaryDirectory(prefix="ringlab-") as folder:  # an MP4's index is moved by reopening the file
            file = Path(folder, f"movie{suffix}")
            if suffix == ".gif":
                _write_gif(file, frames, _Palette(map(rasterizer.pixels, dict.fromkeys(samples))))
            else:
                _write_mp4(file, frames)
            return file.read_bytes()


def _frames(draw: Callable[[float], str], times: list[float], progress: Progress) -> Iterator[str]:
    svg = ""
    for done, seconds in enumerate(times):
        progress.reach(done)
        if done == 0 or seconds != times[done - 1]:
            svg = draw(seconds)
        yield svg


def _yuv(pixels: Pixels) -> list[NDArray[np.uint8]]:
    """The planes of yuv420p. FFmpeg's converter is not used, because its threads would hang a forked process."""
    even = np.pad(pixels, [(0, pixels.shape[0] % 2), (0, pixels.shape[1] % 2), (0, 0)], "edge")
    image = Image.fromarray(even)
    half = image.reduce(2)
    return [np.asarray(one.convert("L", row)) for one, row in zip((image, half, half), _TO_YUV, strict=True)]


def _write_mp4(file: Path, frames: Iterable[list[_Patch]]) -> None:
    """H.264 in yuv420p at a constant frame rate, which is what PowerPoint, Keynote and browsers all play."""
    with av.open(str(file), "w", options={"movflags": "+faststart"}) as container:
        stream = container.add_stream("libx264", RATE, _X264)
        codec = stream.codec_context
        codec.colorspace = codec.color_primaries = codec.color_trc = BT709
        for number, patches in enumerate(chain(frames, [[]] * (HOLD * RATE - 1))):
            if number == 0:
                planes = [plane.copy() for plane in _yuv(patches[0].pixels)]
                (codec.height, codec.width), codec.pix_fmt = planes[0].shape, "yuv420p"
            for left, top, pixels in patches:
                for plane, part, step in zip(planes, _yuv(pixels), (1, 2, 2), strict=True):
                    _paste(plane, left // step, top // step, part)
            if patches:
                packed = np.concatenate([plane.ravel() for plane in planes]).reshape(-1, codec.width)
                frame = av.VideoFrame.from_ndarray(packed, "yuv420p")
            frame.pts = number
            container.mux(stream.encode(frame))
        container.mux(stream.encode())


class _Palette:
    """One palette for a whole GIF. The most common colours are exact, so that areas neither flicker nor speckle."""

    def __init__(self, pictures: Iterable[Pixels]) -> None:
        counts: Counter[int] = Counter()
        for pixels in pictures:
            codes, numbers = np.unique(_packed(pixels), return_counts=True)
            counts.update(dict(zip(codes.tolist(), numbers.tolist())))
        colours = _unpacked(np.array([code for code, _ in counts.most_common()], np.int32))
        blended = Image.fromarray(colours[None]).quantize(BLENDED_COLOURS).convert("RGB")
        self.colours = np.concatenate([colours[:FLAT_COLOURS], np.unique(np.asarray(blended)[0], axis=0)])
        self.nearest = np.full(2**24, 255, np.uint8)  # by packed colour; 255 stands for not yet known

    def indices(self, pixels: Pixels) -> NDArray[np.uint8]:
        codes = _packed(pixels)
        new = np.unique(codes[self.nearest[codes] == 255])
        rgb, palette = _unpacked(new).astype(float), self.colours.astype(float)
        self.nearest[new] = ((palette**2).sum(axis=1) - 2 * rgb @ palette.T).argmin(axis=1)
        return self.nearest[codes]

    def frame(self, indices: NDArray[np.uint8]) -> av.VideoFrame:
        argb = np.full((256, 4), 255, np.uint8)
        argb[: len(self.colours), 1:] = self.colours
        return av.VideoFrame.from_ndarray((indices.copy(), argb), "pal8")


def _packed(pixels: Pixels) -> NDArray[np.int32]:
    red, green, blue = (pixels[..., channel].astype(np.int32) for channel in range(3))
    return red << 16 | green << 8 | blue


def _unpacked(codes: NDArray[np.int32]) -> Pixels:
    return np.asarray(codes[:, None] >> np.array([16, 8, 0])).astype(np.uint8)


def _write_gif(file: Path, frames: Iterable[list[_Patch]], palette: _Palette) -> None:
    """A looping GIF, in which the encoder stores only what differs from the frame before."""
    with av.open(str(file), "w", options={"loop": "0", "final_delay": str(100 * HOLD)}) as container:
        stream = container.add_stream("gif", RATE)
        codec = stream.codec_context
        for number, patches in enumerate(frames):
            if number == 0:
                height, width = patches[0].pixels.shape[:2]
                canvas = np.zeros((height, width), np.uint8)
                codec.height, codec.width, codec.pix_fmt = height, width, "pal8"
            if not patches:
                continue
            for left, top, pixels in patches:
                _paste(canvas, left, top, palette.indices(pixels))
            frame = palette.frame(canvas)
            frame.pts = number
            container.mux(stream.encode(frame))
        container.mux(stream.encode())
