"""The course's colours: readable in both themes, apart for colour-blind readers, and used by the figures."""

import re
from itertools import combinations
from pathlib import Path

import numpy as np
import pytest

import ringlab as rl
from ringlab.views import palette
from ringlab.views.figures.gantt import of_logs

# Linear RGB as seen with each deficiency at severity 1 (Machado, Oliveira and Fernandes, 2009).
VISION = {
    "normal": np.eye(3),
    "protanopia": [[0.1523, 1.0526, -0.2049], [0.1145, 0.7863, 0.0992], [-0.0039, -0.0481, 1.0520]],
    "deuteranopia": [[0.3673, 0.8606, -0.2280], [0.2801, 0.6725, 0.0474], [-0.0118, 0.0429, 0.9689]],
}
XYZ = np.array([[0.4124, 0.3576, 0.1805], [0.2126, 0.7152, 0.0722], [0.0193, 0.1192, 0.9505]])


def linear(colour):
    rgb = np.array(list(bytes.fromhex(colour[1:]))) / 255
    return np.where(rgb < 0.04045, rgb / 12.92, ((rgb + 0.055) / 1.055) ** 2.4)


def lab(rgb):
    x, y, z = np.cbrt(XYZ @ np.clip(rgb, 0, 1) / XYZ.sum(axis=1))
    return np.array([116 * y - 16, 500 * (x - y), 200 * (y - z)])


@pytest.mark.parametrize("page", ["#ffffff", "#111111"])
def test_every_colour_has_a_contrast_of_three_with_the_page(page):
    named = palette.ALGORITHMS | palette.FORMATS | palette.PHASES
    for colour in [*named.values(), palette.PASSED, palette.FAILED]:
        low, high = sorted(XYZ[1] @ linear(one) + 0.05 for one in (colour, page))
        assert high / low >= 3, colour


@pytest.mark.parametrize("vision", VISION)
@pytest.mark.parametrize(
    "together",
    [
        "ring tree star latency transfer",
        "ring tree doubling rabenseifner",
        "ring pass-around",
        "doubling halving torus",
        "fp32 fp16 bf16",
        "forward backward",
        "backward all-reduce broadcast",
        "reduce-scatter all-gather",
    ],
)
def test_colours_that_share_a_figure_stay_apart(together, vision):
    seen = {name: lab(VISION[vision] @ linear(palette.colour_of(name))) for name in together.split()}
    for a, b in combinations(seen, 2):
        assert np.linalg.norm(seen[a] - seen[b]) > 15, (a, b)


def test_style_sheets_take_their_colours_from_the_palette():
    def colours(text):
        return set(re.findall(r"#(?:[0-9a-f]{3,4}){1,2}\b", text, re.IGNORECASE))

    generated = set()
    for sheet in Path(rl.__file__).parent.rglob("*.css"):
        text = sheet.read_text(encoding="utf-8")
        if sheet.name.endswith("-colours.css"):
            generated |= colours(text)
        elif sheet.name != "katex.css":
            assert not colours(re.sub(r"(?s)/\* Generated.*|/\*.*?\*/", "", text)), sheet
    defined = [palette._FIGURE, palette._PLAYER, palette._BOOK, palette.PASSED, palette.FAILED]
    assert generated == colours(str(defined)), "run: npm run build"


def lines(*names, **options):
    figure = rl.plot(lines={name: [1, 2] for name in names}, **options)
    return [(trace["line"]["color"], trace["line"].get("dash")) for trace in figure.data]


def test_a_plot_gives_known_names_their_colours_in_any_order():
    names = ["string length", "Ring all-reduce", "binomial tree", "bfloat16: 256", "bandwidth term"]
    known = [palette.colour_of(name) for name in ("ring", "tree", "bf16", "transfer")]
    for step in (1, -1):
        other, *colours = [colour for colour, _ in lines(*names[::step])][::step]
        assert colours == known and other not in known


def test_series_that_share_a_colour_differ_in_their_lines():
    assert len(set(lines("ring LL", "ring LL128", "ring Simple", "tree LL", "tree LL128"))) == 5
    both = lines("tree, fp16", "ring, fp16", "tree, fp32", "ring, fp32", dashed=["tree, fp16", "tree, fp32"])
    assert both == [(palette.FORMATS[name], dash) for name in ("fp16", "fp32") for dash in ("dash", None)]


def test_backward_and_all_reduce_look_the_same_in_every_timeline():
    def step(comm):
        with comm.region("backward 0"):
            comm.sleep(0.01)
        comm.allreduce(np.ones(4))

    run = rl.launch(step, 2, "virtual", network=rl.Network(1e-3, 0))
    timeline = rl.timeline(run, name="<b>GPipe")
    gantt = of_logs({"DDP": [("backward", 0, 0, 2), ("all-reduce", 0, 1, 2)]})
    fills = [palette.tint(palette.PHASES[name], 0.6) for name in ("backward", "all_reduce")]
    assert [trace["fillcolor"] for trace in timeline.data[:2]] == fills
    assert [trace["marker"]["color"] for trace in gantt.data[:2]] == fills
    assert timeline.layout["title"]["text"].startswith("Timeline of &lt;b&gt;GPipe, 2 ranks")
    assert repr(rl.timeline(run, view="messages", name="1F1B")).startswith("timeline of 1F1B, 2 ranks")
