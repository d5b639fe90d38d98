"""`save`: each format is read back, and a square whose place is known tells which moment a frame shows."""

import os
import subprocess
import sys
import warnings
from concurrent.futures import ThreadPoolExecutor
from xml.etree import ElementTree

import numpy as np
import pytest

import ringlab as rl
from ringlab.__main__ import main
from ringlab.verdicts import BadInput, NoResource
from ringlab.views import saving_formats
from ringlab.views.saving import Saveable

media = pytest.mark.usefixtures("renderer")
BLUE, WHITE = [0x5B, 0x9B, 0xEA], [255, 255, 255]
FIGURES = {
    "player": lambda: rl.show(rl.run("ring", ranks=3, wire="virtual")),
    "cost": lambda: rl.curves(rl.Network(alpha=50e-6, beta=1 / 10e9), nbytes=12e6, view="rounds"),
    "drift": lambda: rl.show_drift(),
}


@pytest.fixture
def renderer():
    if saving_formats._missing_media() and not os.environ.get("CI"):
        pytest.skip("needs the media extra")


class Square(Saveable):
    """A square that rests for the first half of the time, and then moves 100 units to the right."""

    def __init__(self, duration=0.8, height=90, text="α → β", fails=None):
        self.duration, self.height, self.text, self.fails = duration, height, text, fails

    def _repr_html_(self):
        return "<p>α</p>"

    def _duration(self):
        return self.duration

    def _frame_time(self, frame):
        return self.duration * (frame or 0) / 4

    def _numbered(self, by_round):
        return list(range(5))

    def _for_slide(self):
        return self

    def _svg_at(self, seconds):
        if self.fails and seconds == pytest.approx(0.6):
            raise self.fails
        x = max(0, 200 * seconds / self.duration - 100) if self.duration else 0
        return (
            f'<svg xmlns="http://www.w3.org/2000/svg" width="160" height="{self.height}" '
            f'viewBox="0 0 160 {self.height}">'
            f'<rect x="{x:.0f}" width="20" height="20" fill="#5b9bea"/>'
            f'<text y="60" font-size="20" font-family="system-ui,sans-serif">{self.text}</text></svg>'
        )


def pictures(path):
    """(RGB array, milliseconds) of each frame of a PNG or GIF, as Pillow reads it."""
    from PIL import Image, ImageSequence

    with Image.open(path) as image:
        return [(np.array(one.convert("RGB")), one.info.get("duration")) for one in ImageSequence.Iterator(image)]


def left_edge(pixels):
    return int((pixels[10, :, 0] < 170).argmax())


def test_svg_and_html_need_no_extra_and_make_their_folder(tmp_path, monkeypatch):
    monkeypatch.setitem(saving_formats.MEDIA, "no_such_module", "no-such-package")
    Square().save(tmp_path / "new" / "a.SVG", frame=np.int64(3))
    assert ElementTree.parse(tmp_path / "new" / "a.SVG").getroot()[0].get("x") == "50"
    Square().save(str(tmp_path / "a&b.html"))
    page = (tmp_path / "a&b.html").read_text(encoding="utf-8")
    assert page.startswith("<!DOCTYPE html>") and "<title>a&amp;b</title>" in page and "<p>α</p>" in page
    with pytest.raises(NoResource, match=r"(?s)lab.py install media.*pip install .*no-such-package"):
        Square().save(tmp_path / "a.gif")


@pytest.mark.parametrize(
    ("name", "options", "message"),
    [
        ("a.pdf", {}, "known format"),
        ("a", {}, "known format"),
        ("a.gif", {"frame": 1}, "whole animation"),
        ("a.html", {"frame": 0}, "whole animation"),
        ("a.svg", {"frame": 1.5}, "not an integer"),
        ("a.svg", {"frame": True}, "not an integer"),
        ("a.svg", {"width": 800}, "no width"),
        ("a.png", {"width": 10**6}, "out of range"),
        ("a{round}.gif", {}, "whole animation"),
        ("a{round}.svg", {"frame": 1}, "chosen twice"),
        ("a{round}{frame}.svg", {}, "chosen twice"),
        ("a.svg", {"slide": "yes"}, "slide"),
        ("a.svg", {"frames": 1}, "do you mean frame="),
        ("folder.svg", {}, "Is a directory"),
        ("file/a.svg", {}, "cannot be written"),
        ("file/below/a.svg", {}, "cannot be written"),
    ],
)
def test_bad_input_is_refused_and_writes_nothing(tmp_path, name, options, message):
    (tmp_path / "folder.svg").mkdir()
    (tmp_path / "file").touch()
    with pytest.raises(BadInput, match=message):
        Square().save(tmp_path / name, **options)
    assert sorted(path.name for path in tmp_path.rglob("*")) == ["file", "folder.svg"]


@media
@pytest.mark.parametrize(("height", "shape"), [(90, (1080, 1920)), (40, (480, 1920)), (320, (1080, 540))])
def test_a_png_fits_a_slide(tmp_path, height, shape):
    Square(height=height).save(tmp_path / "a.png", frame=4)
    ((pixels, _),) = pictures(tmp_path / "a.png")
    assert pixels.shape[:2] == shape
    assert left_edge(pixels) == pytest.approx(100 * shape[1] / 160, abs=1)
    assert pixels[-1, -1].tolist() == WHITE


@media
def test_greek_and_arrows_are_drawn_without_the_systems_fonts(tmp_path, monkeypatch):
    (tmp_path / "fonts.conf").write_text(f"<fontconfig><dir>{tmp_path}</dir></fontconfig>")
    monkeypatch.setenv("FONTCONFIG_FILE", str(tmp_path / "fonts.conf"))  # on Linux, this hides them
    drawn = set()
    for text in ("", "α", "β", "→", "✓", "₂"):
        Square(text=text).save(tmp_path / "a.png", width=160)
        drawn.add(pictures(tmp_path / "a.png")[0][0].tobytes())
    assert len(drawn) == 6, "a missing glyph is drawn as nothing, or as the same box"


@media
def test_a_new_process_draws_text_without_the_systems_fonts(tmp_path):
    """resvg-py reads the system's fonts once for each process, so an earlier test may have loaded them."""
    (tmp_path / "fonts.conf").write_text(f"<fontconfig><dir>{tmp_path}</dir></fontconfig>")
    script = """if True:
        from ringlab.views.saving_raster import Rasterizer
        svg = '<svg xmlns="http://www.w3.org/2000/svg" width="24" height="24"><text y="18">%s</text></svg>'
        assert Rasterizer(24).png(svg % "a") != Rasterizer(24).png(svg % "b")
    """
    environment = os.environ | {"FONTCONFIG_FILE": str(tmp_path / "fonts.conf")}
    subprocess.run([sys.executable, "-c", script], env=environment, check=True, timeout=120)


@media
def test_any_thread_can_save(tmp_path):
    Square().save(tmp_path / "a.png", width=160)
    with ThreadPoolExecutor(1) as pool:
        pool.submit(Square().save, tmp_path / "b.png", width=160).result()
    assert (tmp_path / "a.png").read_bytes() == (tmp_path / "b.png").read_bytes()


@media
def test_a_small_gif_is_drawn_whole_and_still_moves(tmp_path):
    Square(height=160).save(tmp_path / "a.gif", width=128)
    assert [left_edge(pixels) for pixels, _ in pictures(tmp_path / "a.gif")] == list(range(0, 81, 8))


@media
def test_a_gif_has_exact_colours_and_times(tmp_path):
    Square().save(tmp_path / "a.gif", width=160)
    frames = pictures(tmp_path / "a.gif")
    assert [(left_edge(pixels), time) for pixels, time in frames] == [
        (0, 440),
        *((x, 40) for x in range(10, 100, 10)),
        (100, 2000),
    ]
    for pixels, _ in frames:
        assert pixels[10, left_edge(pixels) + 10].tolist() == BLUE
        assert (pixels[70:] == 255).all() and (pixels[:20] != 255).any(axis=2).sum() == 400


@media
def test_an_mp4_is_what_slide_programs_play(tmp_path):
    import av

    Square(height=91).save(tmp_path / "a.mp4", width=161)
    with av.open(str(tmp_path / "a.mp4")) as container:
        codec = container.streams.video[0].codec_context
        assert (codec.name, codec.pix_fmt, codec.width, codec.height) == ("h264", "yuv420p", 162, 92)
        frames = [(frame.time, frame.to_ndarray(format="rgb24")) for frame in container.decode(video=0)]
    assert len(frames) == 25 * 2.8
    for time, pixels in frames:
        assert left_edge(pixels) == pytest.approx(np.clip(250 * time - 100, 0, 100), abs=2)
    assert frames[-1][1][10, 110].tolist() == pytest.approx(BLUE, abs=4)
    content = (tmp_path / "a.mp4").read_bytes()
    assert content.index(b"moov") < content.index(b"mdat"), "it can start before it has loaded"


@media
@pytest.mark.parametrize("name", ["a.gif", "a.mp4"])
def test_an_animation_without_motion_is_one_picture(tmp_path, name):
    import av

    Square(duration=0).save(tmp_path / name, width=160)
    with av.open(str(tmp_path / name)) as container:
        assert {left_edge(frame.to_ndarray(format="rgb24")) for frame in container.decode(video=0)} == {0}


@media
def test_a_huge_animation_is_bounded_and_still_ends(tmp_path, monkeypatch, capsys):
    monkeypatch.setattr("ringlab.views.saving_raster.MAX_SVG_BYTES", 1)
    Square(duration=10**6).save(tmp_path / "a.gif", width=160)
    frames = pictures(tmp_path / "a.gif")
    assert [left_edge(pixels) for pixels, _ in frames] == list(range(0, 101, 4))
    assert sum(time for _, time in frames) == 62_000
    assert "become 60 s in 50 pictures" in capsys.readouterr().out


@media
@pytest.mark.parametrize("name", ["a.gif", "a.mp4"])
@pytest.mark.parametrize("error", [ZeroDivisionError, KeyboardInterrupt])
def test_a_failed_export_leaves_the_old_file(tmp_path, name, error):
    (tmp_path / name).write_text("old")
    with pytest.raises(error):
        Square(fails=error).save(tmp_path / name, width=160)
    assert [path.read_text() for path in tmp_path.iterdir()] == ["old"]


@media
@pytest.mark.slow
@pytest.mark.parametrize("name", FIGURES)
def test_each_figure_can_be_saved(tmp_path, name):
    figure = FIGURES[name]()
    for frame in (0, 2):
        figure.save(tmp_path / f"{frame}.svg", frame)
    first, later = (ElementTree.parse(tmp_path / f"{frame}.svg").getroot() for frame in (0, 2))
    assert first.get("viewBox") == later.get("viewBox") and ElementTree.tostring(first) != ElementTree.tostring(later)
    with pytest.raises(BadInput):
        figure.save(tmp_path / "beyond.svg", 10**6)
    figure.save(tmp_path / "a.png", width=400)
    ((pixels, _),) = pictures(tmp_path / "a.png")
    assert pixels.shape[1] == 400 and np.ptp(pixels, axis=2).max() > 60, "it has colour"


def test_the_command_saves_what_the_method_saves(tmp_path, capsys):
    run = ["run", "--ranks", "3", "--wire", "virtual"]
    assert main([*run, "-o", str(tmp_path / "a.svg"), "--frame", "2"]) == 0
    rl.show(rl.run("ring", ranks=3, size=8, wire="virtual")).save(tmp_path / "b.svg", frame=2)
    assert (tmp_path / "a.svg").read_bytes() == (tmp_path / "b.svg").read_bytes()
    capsys.readouterr()
    for wrong in (["--frame", "2"], ["-o", str(tmp_path / "a.pdf")]):
        assert main([*run, *wrong]) == 1
        printed = capsys.readouterr()
        assert printed.out == "" and "BAD_INPUT" in printed.err, "refused before the run"


@media
@pytest.mark.parametrize("name", ["a.png", "a.gif"])
def test_letters_that_no_font_has_are_reported_once(tmp_path, monkeypatch, name):
    (tmp_path / "fonts.conf").write_text(f"<fontconfig><dir>{tmp_path}</dir></fontconfig>")
    monkeypatch.setenv("FONTCONFIG_FILE", str(tmp_path / "fonts.conf"))
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        Square(text="α\u2003→ \U0002fa1e").save(tmp_path / name, width=160)  # unassigned, so no system has it
    assert [str(one.message).split("'")[1] for one in caught] == ["\\U0002fa1e"]


def test_without_the_renderer_the_advice_names_its_package(tmp_path, monkeypatch):
    monkeypatch.setitem(sys.modules, "resvg_py", None)
    with pytest.raises(NoResource, match=r"pip install .*resvg-py`"):
        Square().save(tmp_path / "a.png")


@media
@pytest.mark.parametrize("size", ['width="2in" height="72pt"', 'width="100%" height="100%"', ""])
def test_another_programs_svg_fills_the_picture(size):
    from ringlab.views.saving_raster import Rasterizer

    root = f'<svg xmlns="http://www.w3.org/2000/svg" {size} viewBox="10 10 40 20">'
    svg = f'<?xml version="1.0"?>\n{root}<rect x="30" y="10" width="20" height="20" fill="#5b9bea"/></svg>\n'
    pixels = Rasterizer(400).pixels(svg)
    assert pixels.shape == (200, 400, 3)
    assert (pixels[:, :199] == WHITE).all() and (pixels[1:-1, 201:-1] == BLUE).all()


FORKS = """import multiprocessing, sys, ringlab as rl
chart = rl.curves(rl.Network(0, 1e-9))
chart.save(sys.argv[1] + "/first.mp4", width=400)
with multiprocessing.get_context("fork").Pool(1) as pool:
    pool.apply_async(chart.save, [sys.argv[1] + "/second.mp4"], {"width": 400}).get(120)
"""


@media
@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="fork is safe only on Linux")
def test_a_forked_child_can_save_a_video_after_its_parent(tmp_path):
    subprocess.run([sys.executable, "-c", FORKS, str(tmp_path)], check=True)
    assert (tmp_path / "second.mp4").stat().st_size > 1000


@media
@pytest.mark.slow
@pytest.mark.parametrize(
    ("make", "width"),
    [
        (FIGURES["player"], 901),
        (lambda: rl.show(rl.run("ring", ranks=12, wire="virtual"))._for_slide(), 660),
        (FIGURES["cost"], 880),
        (lambda: rl.curves(view="curves"), 1000),
        (lambda: rl.show_drift(ranks=9, view="rounding"), 880),
        (lambda: rl.show_drift(ranks=9, view="spread")._for_slide(), 825),
    ],
)
def test_repainting_what_changed_gives_the_whole_frame(make, width):
    from ringlab.views.saving_raster import Rasterizer, _paste

    figure, rasterizer, painted = make(), Rasterizer(width), 0
    frames = [figure._svg_at(seconds) for seconds in (0, 3, 3.04, 3.08, 4, 8, figure._duration())]
    canvas = np.zeros_like(rasterizer.pixels(frames[0]))
    for frame, patches in zip(frames, rasterizer._patches(frames), strict=True):
        for patch in patches:
            _paste(canvas, *patch)
            painted += patch.pixels.size
        error = np.abs(canvas.astype(int) - rasterizer.pixels(frame)).max(axis=2)
        assert error.max() < 100 and np.mean(error > 8) < 1e-3, "only the smoothing of a clipped edge may differ"
    assert painted < 0.75 * len(frames) * canvas.size


@media
@pytest.mark.slow
@pytest.mark.parametrize("name", FIGURES)
def test_a_video_shows_the_frames_that_are_drawn_whole(tmp_path, name):
    import av

    from ringlab.views.saving_raster import RATE, Rasterizer, _yuv, movie

    figure, rasterizer, start = FIGURES[name](), Rasterizer(900), 3
    (tmp_path / "a.mp4").write_bytes(movie(lambda seconds: figure._svg_at(start + seconds), 1, ".mp4", 900))
    with av.open(str(tmp_path / "a.mp4")) as container:
        frames = [frame.to_ndarray().ravel() for frame in container.decode(video=0)]
    for number in (0, 7, 14, RATE, len(frames) - 1):
        planes = _yuv(rasterizer.pixels(figure._svg_at(start + min(1, number / RATE))))
        error = frames[number] - np.concatenate([plane.ravel() for plane in planes]).astype(float)
        assert 10 * np.log10(255**2 / np.mean(error**2)) > 45, "the peak signal-to-noise ratio, in dB"
        assert np.abs(error).max() < 64, "nothing is left over from an earlier frame"


@media
def test_the_colours_of_a_video_are_those_of_ffmpeg():
    import av

    from ringlab.views.saving_raster import _yuv

    for colour in [WHITE, [0, 0, 0], *np.random.default_rng(0).integers(0, 256, (20, 3))]:
        pixels = np.full((16, 16, 3), colour, np.uint8)
        theirs = av.VideoFrame.from_ndarray(pixels, "rgb24").reformat(format="yuv420p", dst_colorspace="ITU709")
        ours = np.concatenate([plane.ravel() for plane in _yuv(pixels)])
        assert np.abs(ours.astype(int) - theirs.to_ndarray().ravel()).max() <= 1


@pytest.mark.parametrize(
    "options",
    [{"network": rl.Network(0, 1e-10)}, {"ranks": 1}, {"network": rl.Network(1e-6, 1e-9, 1e-9), "algorithm": "tree"}],
)
def test_a_plain_cost_chart_can_be_saved(tmp_path, options):
    chart = rl.curves(**options)
    chart.save(tmp_path / "a.svg")
    assert "ranks (P)" in "".join(ElementTree.parse(tmp_path / "a.svg").getroot().itertext())
    for name, more in (("b.svg", {"slide": True}), ("b.svg", {"frame": 1}), ("b{frame}.svg", {})):
        with pytest.raises(BadInput):
            chart.save(tmp_path / name, **more)
