"""Ranks on a graph that come to agree, step by step: the player of a gossip run.

As in `player.py`, its HTML is a still picture and one script that puts the player in its place; both are functions of
what the run recorded.
"""

import base64
import html
import math

from ...verdicts import BadInput
from ..figures._sheet import Drawing, sheet
from ..figures._static import Static
from ..figures._titles import title_html
from .player import loader

MOST_RANKS = 64
MOST_STOPS = 100
COLD, EVEN, WARM = (91, 155, 234), (238, 238, 242), (247, 183, 51)  # as in gossip.js
SIDE, EDGE = 240, 30


class GraphPlayer(Static):
    """HTML for a notebook, one fixed line as text. run: what `rl.gossip.run` gave; its first number is shown."""

    def __init__(self, run):
        if run.ranks > MOST_RANKS:
            raise BadInput(f"{run.ranks} ranks do not go into one picture", f"show a run with up to {MOST_RANKS}")
        self.run = run
        self.places, self.wraps = places_of(run.graph)

    def __str__(self):
        return f"player: {self.run!r}"

    def data(self):
        """What `mountGraph` of agree.js reads."""
        run, mean = self.run, float(self.run.mean[0])
        stops = []
        for k in kept(run.rounds):
            values = [float(f"{x:.6g}") for x in run.values[k, :, 0]]
            calls = [[src, dst, int(came)] for src, dst, came in run.calls[k - 1]] if k else []
            stops.append({"k": k, "values": values, "apart": run.apart[k], "off": run.off[k], "calls": calls})
        return {
            "name": f"Gossip ({run.how}) on {run.graph.name}",
            "places": self.places,
            "wraps": self.wraps,
            "ties": run.graph.edges,
            "mean": mean,
            "far": float(abs(run.values[0, :, 0] - mean).max()) or 1.0,
            "rounds": run.rounds,
            "stops": stops,
        }

    def _title(self):
        run = self.run
        finding = "brings" if run.off[-1] < 0.01 else "does not bring"
        return (
            f"Gossip {finding} every rank close to the mean, {run.mean[0]:.3g}, by round {run.rounds}\n"
            "Yellow is above the mean and blue is below."
        )

    def _svg_at(self, seconds):
        return sheet(self._title(), str(self), [Drawing(still(self.data()))])

    def _duration(self):
        raise BadInput("a gossip run cannot be saved as a movie", "use .html to step through it, or .svg or .png")

    def _repr_html_(self):
        data = self.data()
        picture = base64.b64encode(still(data).encode()).decode()
        words = f"Still picture of the {self!r}. Run the cell, or trust the notebook, to step through it."
        return title_html(self._title()) + (
            '<div class="ringlab-player" data-lm-suppress-shortcuts="true">'
            f'<img alt="{html.escape(words, quote=True)}" '
            f'src="data:image/svg+xml;base64,{picture}" style="max-width:100%"></div>'
            + loader("agree.mountGraph", data, {})
        )


def kept(rounds):
    """The rounds that are shown: all, or of a long run fewer and fewer.

    >>> kept(3), len(kept(2149)) <= MOST_STOPS, kept(2149)[-1]
    ([0, 1, 2, 3], True, 2149)
    """
    if rounds < MOST_STOPS:
        return list(range(rounds + 1))
    return sorted({0, *(round(rounds ** (i / (MOST_STOPS - 2))) for i in range(MOST_STOPS - 1))})


def places_of(graph):
    """(x and y of each rank from 0 to 1, how far it is round a torus or None): a circle, or the rows of a torus."""
    if graph.shape is None:
        turns = [2 * math.pi * rank / graph.ranks for rank in range(graph.ranks)]
        return [[round(0.5 + math.sin(t) / 2, 4), round(0.5 - math.cos(t) / 2, 4)] for t in turns], None
    rows, columns = graph.shape
    steps = [1 / max(1, columns - 1), 1 / max(1, rows - 1)]
    places = [[round(c * steps[0], 4), round(r * steps[1], 4)] for r in range(rows) for c in range(columns)]
    return places, [round(1 + step, 4) for step in steps]


def still(data):
    """SVG text: the ranks at the start, half-way and at the end."""
    stops = data["stops"]
    shown = sorted({0, len(stops) // 4, len(stops) - 1})
    width = SIDE * len(shown)
    radius = min(20, max(5, 120 / math.sqrt(len(data["places"])) / 2))
    size = f'width="{width}" height="{SIDE + 20}" viewBox="0 0 {width} {SIDE + 20}"'
    style = "text{font:11px system-ui,sans-serif;fill:#141416;text-anchor:middle}"
    parts = [f'<svg xmlns="http://www.w3.org/2000/svg" {size}><style>{style}</style>']
    parts.append('<rect width="100%" height="100%" rx="8" fill="#fff"/>')
    for number, s in enumerate(shown):
        stop, left = stops[s], number * SIDE
        words = f"after round {stop['k']}" if stop["k"] else "start"
        parts.append(f'<text x="{left + SIDE / 2}" y="{SIDE + 8}">{words}</text>')
        spots = [(left + EDGE + x * (SIDE - 2 * EDGE), EDGE + y * (SIDE - 2 * EDGE)) for x, y in data["places"]]
        if data["wraps"] is None:
            ends = [[f"{x:.1f} {y:.1f}" for x, y in (spots[a], spots[b])] for a, b in data["ties"]]
            ways = "".join(f"M{a}L{b}" for a, b in ends)
            parts.append(f'<path d="{ways}" stroke="#c4c4cc" fill="none"/>')
        for (x, y), value in zip(spots, stop["values"]):
            colour = colour_of((value - data["mean"]) / data["far"])
            parts.append(f'<circle cx="{x:.1f}" cy="{y:.1f}" r="{radius:.1f}" fill="{colour}" stroke="#1b1b1f"/>')
            if radius > 14:
                parts.append(f'<text x="{x:.1f}" y="{y + 4:.1f}">{value:.3g}</text>')
    return "".join([*parts, "</svg>"])


def colour_of(share):
    """From cold through pale to warm, share from -1 to 1."""
    end, part = COLD if share < 0 else WARM, min(1, abs(share))
    return "#" + "".join(f"{round(pale + part * (strong - pale)):02x}" for pale, strong in zip(EVEN, end))
