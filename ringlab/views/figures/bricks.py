"""A wall of bricks per rank: every chunk twice, once to be added and once to be copied, as far as the rank sends it.

    rl.wall(rl.run("ring", [np.ones(10)] * 4))

Two bricks are missing in each wall of a ring: whoever completes a chunk has no need to send it for adding, and to its
neighbour on the right it has no need to send the one that this neighbour has completed. A brick is as wide as its chunk
is long. What is drawn are the messages of a run, not a formula.
"""

import itertools

from ...algorithms.chunks import bounds
from ...trace.trace import run_of
from ...utils.wording import plural
from ...verdicts import BadInput
from .. import palette
from ..player.still import COLOURS
from . import dark_theme as dark
from ._sheet import Drawing, sheet
from ._static import Static
from ._titles import title_html, titled
from .panels import svg_image

WIDTH, COURSE, LEFT = 300, 30, 180  # of a row of bricks (at least), its height, where it begins
ADDED, COPIED = (palette.PHASES[phase] for phase in ("reduce_scatter", "all_gather"))
STYLE = (
    f"text{{font:12px {palette.FONT};fill:#1b1b1f}}.m{{text-anchor:middle}}.n{{font-weight:600}}.g{{fill:#5b5b63}}"
    f".b{{fill:{ADDED};stroke:{ADDED}}}.s{{fill:{COPIED};stroke:{COPIED}}}.b,.s{{fill-opacity:.35}}"
    ".o{fill:none;stroke:#77777f;stroke-dasharray:5 4}"
) + dark.dark_rules(f"text{{fill:{dark.INK}}}.g{{fill:{dark.SOFT}}}")
PHASES = ("reduce-scatter", "all-gather")


def wall(run, *, title=None):
    """Draw the chunks that each rank sends in the two phases, as bricks whose width is the chunk's length.

    Parameters
    ----------
    run
        The result of `rl.run` for an algorithm that sends single chunks, such as the ring.
    title
        What to see in the figure. What follows a newline replaces the subtitle.

    Raises
    ------
    BadInput
        If a message holds several chunks, or it is not known which ranks' data the messages carry.
    """
    return Wall(run, title)


class Wall(Static):
    """sizes: elements of each chunk.  sent[rank][phase]: the numbers of the chunks that it sends in that half."""

    def __init__(self, run, title=None):
        trace = run_of(run, "a wall").trace
        trace.need_provenance()
        self.ranks, self.name = trace.ranks, trace.algorithm
        edges = bounds(run.outputs[0].size, trace.ranks, trace.nchunks // trace.ranks)
        self.sizes = [high - low for low, high in itertools.pairwise(edges)]
        lengths = ", ".join(map(str, self.sizes))
        key = f"The chunks c0, c1, ... have {lengths} elements; the width of a box shows its length."
        self.title = titled(title, f"The elements that each rank sends\n{key}")
        self.names = [trace.name_of(chunk) for chunk in range(trace.nchunks)]
        shortest = min(filter(None, self.sizes), default=1)
        self.width = max(WIDTH, (8 * len(self.names[-1]) + 2) * sum(self.sizes) // shortest)  # its name fits it
        self.sent = [([], []) for _ in range(self.ranks)]
        for event in trace.events:
            if event.kind != "send":
                continue
            if len(event.chunks) != 1:
                raise BadInput(f"{self.name} sends {len(event.chunks)} chunks as one message: rl.wall needs one each")
            (chunk,) = event.chunks
            self.sent[event.rank][trace.phase(event.round) == "copying"].append(chunk)

    def missing(self, rank):
        """(chunks not sent for adding, chunks not sent for copying) of one rank."""
        return tuple([chunk for chunk in range(len(self.sizes)) if chunk not in mine] for mine in self.sent[rank])

    def elements(self, rank):
        """How many elements a rank sends."""
        return sum(self.sizes[chunk] for mine in self.sent[rank] for chunk in mine)

    def __str__(self):
        walls = "; ".join(f"rank {rank} {self._words(rank)}" for rank in range(self.ranks))
        lengths = " ".join(map(str, self.sizes))
        return f"chunks of {lengths} elements: {walls}"

    def _words(self, rank):
        adding, copying = (" ".join(self.names[chunk] for chunk in mine) or "none" for mine in self.missing(rank))
        return f"skips {adding} (reduce-scatter) and {copying} (all-gather), sends {self.elements(rank)}"

    def _svg_at(self, seconds):
        return sheet(self.title, str(self), [Drawing(self.svg())])

    def _repr_html_(self):
        return title_html(self.title) + svg_image(self.svg(), str(self))

    def svg(self):
        """The picture as SVG text; it depends on the run's messages only."""
        pitch = 2 * COURSE + 22
        most = max(map(self.elements, range(self.ranks)))
        width, height = LEFT + self.width + 216 + 8 * len(str(most)), self.ranks * pitch + 28
        size = f'width="{width}" height="{height}" viewBox="0 0 {width} {height}"'
        parts = [f'<svg xmlns="http://www.w3.org/2000/svg" {size}><style>{STYLE}</style>']
        parts.append('<rect width="100%" height="100%" rx="8" fill="#fff"/>')
        parts += [self._rows(rank, 10 + rank * pitch) for rank in range(self.ranks)]
        y = height - 14
        for x, kind, words in (
            (14, "b", "partial sum sent"),
            (160, "s", "complete sum sent"),
            (316, "o", "not sent"),
        ):
            parts.append(f'<rect class="{kind}" x="{x}" y="{y - 11}" width="22" height="13"/>')
            parts.append(f'<text x="{x + 28}" y="{y}">{words}</text>')
        parts.append("</svg>")
        return "".join(parts)

    def _rows(self, rank, y):
        colour = COLOURS[rank % len(COLOURS)]
        counts = [self.elements(other) for other in range(self.ranks)]
        most = counts[rank] == max(counts) > min(counts)
        said = f"sends {plural(counts[rank], 'element')}" + ": the most" * most
        parts = [
            f'<rect x="14" y="{y}" width="5" height="{2 * COURSE}" fill="{colour}"/>',
            f'<text class="n" x="27" y="{y + COURSE + 4}">rank {rank}</text>',
            f'<text class="{"n" * most}" x="{LEFT + self.width + 14}" y="{y + COURSE + 4}">{said}</text>',
        ]
        total = sum(self.sizes) or 1
        for phase, (word, sent) in enumerate(zip(PHASES, self.sent[rank])):
            top = y + phase * COURSE
            parts.append(f'<text class="g" x="84" y="{top + 19}">{word}</text>')
            left = 0
            for chunk, size in enumerate(self.sizes):
                x, wide = LEFT + self.width * left / total, self.width * size / total
                left += size
                if not size:
                    continue
                kind, words = (("b", "s")[phase], "m") if chunk in sent else ("o", "m g")
                box = f'x="{x + 1:.1f}" y="{top + 1}" width="{wide - 2:.1f}" height="{COURSE - 2}"'
                parts.append(f'<rect class="{kind}" rx="2" {box}/>')
                parts.append(f'<text class="{words}" x="{x + wide / 2:.1f}" y="{top + 19}">{self.names[chunk]}</text>')
        return "".join(parts)
