"""The title of each chart in lessons 12 to 18b is true of the data stored under it, and follows a reader's edits.

Each lesson's own tests try these conclusions with other seeds and settings.
"""

import ast
import json
import re

import numpy as np
import pytest
from lesson_definitions import NOTEBOOKS, definitions

import ringlab as rl

PLOTLY = "application/vnd.plotly.v1+json"


def charts():
    for path in sorted(NOTEBOOKS.glob("1[2-8]*.ipynb")):
        for cell in json.loads(path.read_text(encoding="utf-8"))["cells"]:
            for output in cell.get("outputs", ()):
                figure = output.get("data", {}).get(PLOTLY)
                if figure and any("name" in series for series in figure["data"]):
                    title = " ".join(re.sub("<[^>]*>", " ", figure["layout"]["title"]["text"]).split())
                    yield pytest.param(title, figure["data"], id=f"{path.name[:3]}{title[:30]}")


def rises(y):
    return (np.diff(y) > 0).all()


def bars(x):
    """The (start, end) of each box in a series of a timeline."""
    return x.reshape(-1, 6)[:, :2]


def during(inner, outer):
    return any(start <= at < end for at, _ in bars(inner) for start, end in bars(outer))


def seconds_by_lane(x, y):
    lanes = y.reshape(-1, 6)[:, :4].mean(axis=1).round().astype(int)
    return np.bincount(lanes, np.diff(bars(x)).ravel(), minlength=3)


def most_held(x):
    """The most microbatches between their forward and their backward pass on stage 0, which has the first bars."""
    starts, ends = bars(x["forward"])[:8, 0], bars(x["backward"])[:8, 1]
    return max(((starts <= at) & (at < ends)).sum() for at in starts)


def amplitude(values, repeats):
    """Of the wave that repeats so often around the ring."""
    return 2 * abs(np.fft.rfft(values)[repeats]) / len(values)


def slowest_on_polaris(x, y):
    """The largest ratio of a measured time to the faster model, which is below 2 for small and large messages."""
    ratios, sizes = y["measured"] / np.minimum(y["ring (model)"], y["tree (model)"]), x["measured"]
    assert max(ratios[(sizes <= 2**14) | (sizes >= 2**26)]) < 2
    assert set(ratios[np.isin(sizes, [2**24, 2**25])].round()) <= {2, 3, 4}
    return round(max(ratios))


CLAIMS = {  # the beginning of a title, and what it says of the x and y values of the series
    "Top-k and one-bit send only a rough copy": lambda x, y: (
        np.array_equal(y["top-k"] != 0, abs(y["uncompressed"]) >= np.sort(abs(y["uncompressed"]))[-4])
        and len(set(y["one-bit"])) == 2
        and y["int8"] == pytest.approx(y["uncompressed"], abs=max(abs(y["uncompressed"])) / 250)
    ),
    "Error feedback delays a small element": lambda x, y: (
        y["sent with feedback"][-1] > 0.9 * y["computed"][-1] and not y["sent without feedback"].any()
    ),
    "On many ranks, only the all-to-all keeps": lambda x, y: (
        y["int8, all-to-all"].max() < 0.3
        and y["top 10%, sparse ring"][-1] > 0.9
        and y["top 10%, all-gather"] == pytest.approx(0.2 * x["uncompressed"] / 2, rel=0.02)
        and y["int8, all-gather"] == pytest.approx(0.25 * x["uncompressed"] / 2, rel=0.02)
    ),
    "Compression shortens training only on slow links": lambda x, y: all(
        np.sign(y[name] - y["uncompressed"]).tolist() == [-1, 1]
        and y[name] == pytest.approx(y[f"{name}, line"][[0, -1]], rel=0.01)
        for name in ("int8", "one-bit + feedback", "top 1% + feedback")
    ),
    "With one-bit messages, 'after' is the worst": lambda x, y: rises(
        np.array([y[name].min() for name in ("uncompressed", "no momentum", "shared", "after")])
    ),
    "Two momenta in a row are unstable": lambda x, y: rises(
        [*(abs(y[name][-25:]).max() for name in ("uncompressed", "shared")), 1, abs(y["after"][-25:]).max()]
    ),
    "Power iteration approaches": lambda x, y: all(
        y[name][3] < 1.05 * y[f"{name}, line"][3] < y[name][0] for name in ("2 columns", "8 columns")
    ),
    "A crash loses the work": lambda x, y: (
        y["progress"][1:][np.diff(y["progress"]) < 0].tolist() == y["checkpoints"][[0, 2]].tolist() == [10, 30]
    ),
    "The best interval balances saving against": lambda x, y: (
        y["total"].argmin() == abs(y["saving"] - y["repeated work"]).argmin()
    ),
    "Gossip removes a short wave": lambda x, y: (
        amplitude(y["after round 4"], 8) < 0.02 and amplitude(y["after round 4"], 1) > 0.9
    ),
    "Long links reach agreement with far fewer messages": lambda x, y: (
        x["ring"][-1] == x["grid"][-1] == x["exponential"][-1]
        and y["ring"][-1] > 100 * max(y["grid"][-1], y["exponential"][-1])
    ),
    "Random pairs need far fewer messages": lambda x, y: all(
        y[name][-1] > 50 * y["random pairs"][x["random pairs"] == x[name][-1]].max()
        for name in ("ring", "grid", "exponential")
    ),
    "Training loss by split and number of local steps": lambda x, y: (
        y["IID, K = 20"][-1] < 1.1 * y["IID, K = 1"][-1] and y["non-IID, K = 20"][-1] // y["non-IID, K = 1"][-1] == 4
    ),
    "Local steps pay most when": lambda x, y: rises([y[n][0] / y[n].min() for n in ("non-IID", "mixed", "IID")]),
    "A short absence costs little": lambda x, y: (
        y["returns"][8] > 0.95 * y["returns"][4]
        and y["returns"][-1] < 1.05 * y["no dropout"][-1] < y["never returns"][-1] / 2
    ),
    "The slowest uplink": lambda x, y: (
        rises(bars(x["sending"])[:, 1]) and bars(x["waiting"]).max() == bars(x["sending"])[-1, 1]
    ),
    "On 8 hosts, this run takes up to 23 times": lambda x, y: slowest_on_polaris(x, y) == 23,
    "On 256 hosts, this run takes up to 13 times": lambda x, y: slowest_on_polaris(x, y) == 13,
    "DDP starts its all-reduces": lambda x, y: during(x["all-reduce"], x["backward"]),
    "Training with the built-in ring": lambda x, y: y["the built-in ring"] == pytest.approx(y["Gloo"][::4], rel=1e-4),
    "One step of FSDP": lambda x, y: all(during(x["all-gather"], x[name]) for name in ("forward", "backward")),
    "Tensor parallelism sends less": lambda x, y: (
        np.sign(y["tensor parallel"] - y["data parallel"]).tolist() == [-1, -1, 0, 1]
    ),
    "One step of the GPipe schedule": lambda x, y: (
        seconds_by_lane(x["waiting"], y["waiting"]).tolist() == [90] * 4 and most_held(x) == 8
    ),
    "One step of the 1F1B schedule": lambda x, y: most_held(x) == 4,
    "More microbatches leave": lambda x, y: rises(-y["formula"]) and y["measured"][-1] < y["measured"][0],
}


@pytest.mark.parametrize(("title", "data"), list(charts()))
def test_the_title_is_true_of_the_data(title, data):
    (claim,) = (claim for start, claim in CLAIMS.items() if title.startswith(start))
    named = [series for series in data if "name" in series]
    series = {one["name"]: one for one in named}  # points follow their line, and replace it here
    series |= {f"{one['name']}, line": one for one in named if one.get("mode") == "lines"}
    x, y = ({name: np.array(one[axis], float) for name, one in series.items()} for axis in "xy")
    assert claim(x, y)


def test_the_hierarchical_allreduce_is_faster_on_16_links_than_the_ring_on_4():
    lesson, seconds = definitions("15", alpha_in=1e-6, beta_in=1e-10, alpha_net=1e-5, beta_net=1e-9), []
    for algorithm, links in ((lesson.hierarchical, 16), ("ring", 4)):
        run = rl.run(algorithm, ranks=16, size=2**16, wire="virtual", network=lesson.cluster(4))
        sends = [event for event in run.trace.events if event.kind == "send"]
        assert len({(e.rank, e.peer) for e in sends if e.rank // 4 != e.peer // 4}) == links
        seconds.append(run.seconds)
    assert seconds[1] > 3 * seconds[0]


def edited(lesson, cells, edits):
    """Run the first cell that holds each text of `cells`, with `edits`. Return the last value and the variables."""
    (path,) = NOTEBOOKS.glob(f"{lesson}_*.ipynb")
    book = json.loads(path.read_text(encoding="utf-8"))["cells"]
    code = ["".join(cell["source"]) for cell in book if cell["cell_type"] == "code"]
    source = "\n".join(next(cell for cell in code if text in cell) for text in ["import ringlab", *cells])
    for old, new in edits.items():
        assert old in source, old
        source = source.replace(old, new)
    tree, variables = ast.parse(source), {"__name__": "__main__"}
    last = ast.Expression(tree.body.pop().value)
    exec(compile(tree, path.name, "exec"), variables)
    return eval(compile(last, path.name, "eval"), variables), variables


EDITS = [  # the lesson, its cells, the edits, and words of the figure, worked out from the lesson's formulas
    ("10", ["ranks = 64"], {"ranks = 64": "ranks = 5"}, "On 5 ranks, every bucket pays the latency 8 times"),
    ("11", ["simulated =", "peaks"], {"=100e-6": "=1e-3", ", 16, 32, 64, 128": ""}, "α = 1000 µs (points)"),
    ("13", ["uptimes", "young"], {"60, 24 * 3600": "50, 3600"}, f"at {(2 * 50 * 3600) ** 0.5 / 60:g} minutes"),
    ("18b", ["def run_stage", "def simulate", "busy"], {"= 4, 8": "= 3, 2"}, f"{2 / (2 + 2):.0%} idle"),
    (
        "18b",
        ["def run_stage", "def simulate", "busy", "warmup", "alternating =", "the 1F1B schedule"],
        {"= 4, 8": "= 3, 5"},
        "3 stages and 5 microbatches",
    ),
    (
        "20",
        ["def merge", "def ring_attention", "def simulate", "threshold"],
        {"4, 1e9, 64": "2, 1e9, 8", "alpha=1e-6": "alpha=6.5536e-5"},
        "at 64 tokens",
    ),
]


@pytest.mark.parametrize(("lesson", "cells", "edits", "words"), EDITS)
def test_the_words_of_a_figure_follow_an_edit(lesson, cells, edits, words):
    figure, _ = edited(lesson, cells, edits)
    assert words in (figure.still() + str(figure.layout) if hasattr(figure, "still") else figure._repr_html_())


def test_the_split_matrices_have_the_shapes_of_the_shards():
    cells = ["def shard", "def block_backward", "def gradient_errors", "show_plotly"]
    _, variables = edited("18", cells, {"32, 64, 128": "8, 64, 30", "ranks=4": "ranks=3, wire='virtual'"})
    boxes = [(np.ptp(box.y), np.ptp(box.x)) for box in variables["figure"].data if box.fill]
    X, A, H, B = (8, 64), (64, 10), (8, 10), (10, 64)
    np.testing.assert_allclose(boxes, [X, *[A] * 3, *[H] * 3, *[B] * 3, *[X] * 4])
