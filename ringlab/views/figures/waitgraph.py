"""Who waits for whom, drawn: ranks clockwise from the top, an arrow from each rank that waits to the one it waits for.

    try:
        rl.run(rl.ring_allreduce, eager=0)
    except rl.verdicts.Deadlock as stuck:
        display(rl.wait_graph(stuck))

The arrows that bite their tail are thick and red; those that only hang on to them are thin and dashed. One
SVG text without script, whose bytes depend on the waits only.
"""

import math
from html import escape

from ...verdicts import BadInput, Deadlock
from ..palette import FONT
from ..player.still import COLOURS
from . import dark_theme as dark
from ._sheet import Drawing, sheet
from ._static import Static
from ._titles import title_html, titled
from .panels import svg_image

STYLE = (
    f"text{{font:13px {FONT};fill:#1b1b1f;text-anchor:middle}}"
    ".k{font-weight:700}.d{fill:#5b5b63}"
    ".c{stroke:#b00020;stroke-width:4;fill:none}.w{stroke:#5b5b63;stroke-width:2;stroke-dasharray:6 4;fill:none}"
    ".r{stroke:#1b1b1f;stroke-width:2}.f{stroke:#5b5b63;stroke-width:2;stroke-dasharray:3 3;fill:#f1f1f4}"
) + dark.dark_rules(
    f"text{{fill:{dark.INK}}}.r+text{{fill:#1b1b1f}}.d,#hw path{{fill:{dark.SOFT}}}.w,.f{{stroke:{dark.SOFT}}}"
    f".c{{stroke:{dark.BAD}}}#hc path{{fill:{dark.BAD}}}.r{{stroke:{dark.INK}}}.f{{fill:{dark.BAND}}}"
)
HEADS = (
    '<defs><marker id="hc" viewBox="0 0 10 10" refX="8" refY="5" markerWidth="4" markerHeight="4" orient="auto">'
    '<path d="M0 0L10 5L0 10z" fill="#b00020"/></marker><marker id="hw" viewBox="0 0 10 10" refX="8" refY="5" '
    'markerWidth="6" markerHeight="6" orient="auto"><path d="M0 0L10 5L0 10z" fill="#5b5b63"/></marker></defs>'
)
LABEL, WORDS = 44, 125  # room around the ring of ranks, and more at its sides for what each rank does
BESIDE = 0.45  # radians from the straight way at which an arrow leaves and lands
MOST = 64  # ranks that can still be told apart


def wait_graph(stuck, *, title=None):
    """Draw the wait-for graph of a deadlock: which rank waits for which. The text version says the same in words.

    Parameters
    ----------
    stuck
        A `Deadlock`, or the result of an `rl.check` that ended in one.
    title
        What to see in the figure. What follows a newline replaces the subtitle.

    Raises
    ------
    BadInput
        For anything else, or for more than 64 ranks.
    """
    return WaitGraph(getattr(stuck, "error", None) or stuck, title)


class WaitGraph(Static):
    """waits: the Wait of every stuck rank.  cycle: (rank, peer) pairs that can never move.  done: who has finished."""

    def __init__(self, stuck, title=None):
        if not isinstance(stuck, Deadlock):
            raise BadInput(f"a wait-for graph needs a deadlock, not {type(stuck).__name__}", "give it the error itself")
        self.waits, self.cycle, self.done = stuck.waits, stuck.cycle, stuck.done
        seen = [rank for wait in self.waits for rank in (wait.rank, wait.peer)]
        self.ranks = 1 + max([*seen, *self.done])
        self.node = 22 if self.ranks <= 16 else 12  # radius of a rank
        if self.ranks > MOST:
            raise BadInput(
                f"{self.ranks} ranks are too many for one picture", f"draw up to {MOST}; print(error.full())"
            )
        key = "Circles are ranks. An arrow points from a blocked rank to the rank that it waits for."
        if any((wait.rank, wait.peer) not in self.cycle for wait in self.waits):
            key += " Red marks the cause; dashed waits follow from it."
        self.title = titled(title, f"Deadlock, {self.summary().replace('>', '→')}\n{key}")

    def __str__(self):
        in_cycle = dict(self.cycle)
        rows = [
            f"{'!' if in_cycle.get(wait.rank) == wait.peer else ' '} rank {wait.rank} --> rank {wait.peer}"
            f"   {self._why(wait)}"
            for wait in self.waits
        ]
        rows += [f"  rank {rank} has finished" for rank in self.done]
        return "\n".join([self.summary(), *rows])

    def summary(self):
        """One sentence: what can never move."""
        ends = self.cycle[-1][1] if self.cycle else None
        if len(self.cycle) == 1 and ends in self.done:
            return f"rank {self.cycle[0][0]} waits for {ends}, which has finished"
        if self.cycle and ends == self.cycle[0][0]:
            path = [str(rank) for rank, _ in self.cycle]
            path = path if len(path) <= 9 else [*path[:8], "..."]
            return f"a cycle of {len(self.cycle)}: {' > '.join(path)} > {ends}"
        return "no rank can proceed"

    def _why(self, wait):
        return "until it receives" if wait.sending else "for a message"

    def svg(self):
        """The picture as SVG text."""
        radius = max(96, self.ranks * (self.node + 22) / math.pi)
        side = round(2 * (radius + self.node + LABEL))
        width = side + (2 * (WORDS - LABEL) if self.ranks <= 8 else 60)
        place = [self._place(rank, radius, width / 2, side / 2) for rank in range(self.ranks)]
        head = (
            f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{side}" '
            f'viewBox="0 0 {width} {side}" role="img"><title>{escape(self.summary())}</title>'
            f'<style>{STYLE}</style>{HEADS}<rect width="100%" height="100%" rx="8" fill="#fff"/>'
        )
        parts, states = [head], dict.fromkeys(self.done, "finished")
        if self.ranks <= 8:
            states |= {w.rank: "waits to send" if w.sending else "waits to receive" for w in self.waits}
        for wait in self.waits:
            parts.append(self._arrow(wait, place, (wait.rank, wait.peer) in self.cycle))
        for rank, (x, y) in enumerate(place):
            kind = "f" if rank in self.done else "r"
            fill = "" if rank in self.done else f' fill="{COLOURS[rank % len(COLOURS)]}"'
            parts.append(f'<circle class="{kind}" cx="{x}" cy="{y}" r="{self.node}"{fill}/>')
            parts.append(f'<text class="k" x="{x}" y="{y + 5:g}">{rank}</text>')
            if rank in states:
                reach = self.node + 14 + 3.4 * len(states[rank]) * abs(x - width / 2) / radius
                across, down = self._place(rank, radius + reach, width / 2, side / 2 + 4)
                parts.append(f'<text class="d" x="{across}" y="{down}">{states[rank]}</text>')
        return "".join(parts) + "</svg>"

    def _place(self, rank, radius, x, y):
        angle = 2 * math.pi * rank / self.ranks
        return round(x + radius * math.sin(angle), 1), round(y - radius * math.cos(angle), 1)

    def _arrow(self, wait, place, in_cycle):
        """The arrow of one wait, bent to its left so that two ranks that wait for each other have two arrows."""
        (x0, y0), (x1, y1) = place[wait.rank], place[wait.peer]
        kind, head = ("c", "hc") if in_cycle else ("w", "hw")
        if wait.rank == wait.peer:
            path = f"M{x0 - 12} {y0 - self.node + 3:g}c-34 -44 58 -44 27 -5"
        else:
            along = math.atan2(y1 - y0, x1 - x0)
            bend = min(30, math.hypot(x1 - x0, y1 - y0) / 4)
            mx, my = (x0 + x1) / 2 + bend * math.sin(along), (y0 + y1) / 2 - bend * math.cos(along)
            leave, land = along - BESIDE, along + math.pi + BESIDE
            ends = [x0 + (self.node + 2) * math.cos(leave), y0 + (self.node + 2) * math.sin(leave), mx, my]
            ends += [x1 + (self.node + 5) * math.cos(land), y1 + (self.node + 5) * math.sin(land)]
            path = "M{:.1f} {:.1f}Q{:.1f} {:.1f} {:.1f} {:.1f}".format(*ends)
        return f'<path class="{kind}" d="{path}" marker-end="url(#{head})"/>'

    def _svg_at(self, seconds):
        return sheet(self.title, str(self), [Drawing(self.svg())])

    def _repr_html_(self):
        words = f"Wait-for graph. {self}".replace("\n", "; ")
        return title_html(self.title) + svg_image(self.svg(), words)
