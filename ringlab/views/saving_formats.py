"""Write an animation to a file: SVG and HTML as they are, PNG, GIF and MP4 through `saving_raster`."""

import html
import importlib.util
import os
import re
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from ..ranks.progress import Progress
from ..utils import machine, validate
from ..utils.atomic_write import save_file
from ..verdicts import BadInput, NoResource

STILLS, MOVIES = (".svg", ".png"), (".gif", ".mp4")
RASTER = (".png", *MOVIES)
MEDIA = {"av": "av", "matplotlib": "matplotlib", "PIL": "pillow", "resvg_py": "resvg-py"}  # module: distribution
MIN_WIDTH, MAX_WIDTH = 100, 3840
_SERIES = re.compile(r"\{(round|frame)\}")
PAGE = """<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="{schemes}">
<title>{title}</title>
</head>
<body>
{figure}
</body>
</html>
"""


def checked_format(path: str | os.PathLike[str], frame: int | None, width: int | None) -> str:
    """The suffix of `path`, if it names a format that can be written here and the options apply to it."""
    suffix = Path(validate.place(path)).suffix.lower()
    if suffix not in (*STILLS, *MOVIES, ".html"):
        advice = "end it in .svg or .png for one frame, .gif or .mp4 for the animation, or .html for a web page"
        raise BadInput(f"the name {validate.shown(os.fspath(path))} does not end in a known format", advice)
    if frame is not None and suffix not in STILLS:
        raise BadInput(f"a {suffix} file holds the whole animation", "leave out the frame, or save as .svg or .png")
    if fields := set(_SERIES.findall(Path(path).name)):
        if suffix not in STILLS:
            raise BadInput(f"a {suffix} file holds the whole animation", "give one name, or save as .svg or .png")
        if len(fields) > 1 or frame is not None:
            raise BadInput("the steps to save are chosen twice", "give only one of {round}, {frame} and frame=")
    if width is not None:
        if suffix not in RASTER:
            raise BadInput(f"a {suffix} file has no width in pixels", "leave out the width: it is sharp at any size")
        validate.whole("width", width, MIN_WIDTH, MAX_WIDTH)
    if suffix in RASTER and (missing := _missing_media()):
        raise NoResource(
            f"saving as {suffix} needs the media extra; .svg and .html do not",
            f"run `{machine.lab_command()} install media` in the ringlab folder, "
            f"or `pip install {' '.join(missing)}` in your environment",
        )
    return suffix


def _missing_media() -> list[str]:
    return [name for module, name in MEDIA.items() if not importlib.util.find_spec(module)]


def save(
    animation: Any, path: str | os.PathLike[str], frame: int | None, width: int | None, slide: bool = False
) -> list[Path] | None:
    """Do the work of `Saveable.save`. Everything that can be refused is refused before a frame is drawn."""
    suffix, name = checked_format(path, frame, width), Path(os.path.expanduser(path))
    frame = None if frame is None else validate.whole("frame", frame, least=None)
    width = None if width is None else validate.as_count(width)
    animation = animation._for_slide() if validate.truth("slide", slide) else animation
    series = _SERIES.search(name.name)
    steps = {name: frame}
    if series:
        numbered = enumerate(animation._numbered(by_round=series[1] == "round"))
        steps = {name.with_name(name.name.replace(series[0], str(number))): step for number, step in numbered}
    times = [animation._frame_time(step) for step in steps.values() if suffix in STILLS]
    try:
        if not os.path.lexists(name.parent):
            name.parent.mkdir(parents=True)
    except OSError as error:
        raise BadInput(f"{path} cannot be written: {error.strerror}") from None
    for target in steps:
        validate.places_to_write(path=str(target))
    contents: Iterable[str | bytes] = map(animation._svg_at, times)
    if suffix == ".html":
        schemes = "light" if slide else "light dark"
        figure = animation._repr_html_()
        contents = [PAGE.format(title=html.escape(name.stem), schemes=schemes, figure=figure)]
    elif suffix in RASTER:
        from . import saving_raster

        if suffix == ".png":
            contents = map(saving_raster.Rasterizer(width).png, map(animation._svg_at, times))
        else:
            contents = [saving_raster.movie(animation._svg_at, animation._duration(), suffix, width)]
    with Progress("saving", len(steps), "files") as progress:
        for done, (target, content) in enumerate(zip(steps, contents, strict=True), 1):
            save_file(str(target), content)
            progress.reach(done)
    return list(steps) if series else None
