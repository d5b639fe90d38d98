"""One element's running sum on its way round the ring: the bits it keeps, those that fall off, and the error so far.

    rl.running_sum()                          # one of the elements that `rl.drift_curves` was measured on
    rl.running_sum([1] * 300, ("bf16",))      # numbers of your own, one per rank

A still picture, which is what an untrusted notebook and a printer show, and a script (`player/walk.js`) that takes the
picture apart and steps through it. All that it shows was reckoned here.
"""

import base64
import math
import re
from html import escape

from ...numerics import saved_drift, uniforms
from ...verdicts import BadInput, given
from ...verdicts.wording import plural
from ...views.figures._sheet import Drawing, sheet
from ...views.figures._static import Static
from ...views.figures.drift import LINES
from ...views.figures.figures import INK
from ...views.player.player import HOW, loader
from ...wires.dtypes import format_of
from ..walks import walk

RANKS, MOST_RANKS, MOST_PLACES = 64, 512, 40
ELEMENT = 31  # one whose sum is off from the first addition on: elsewhere two lost bits may make up for each other
WIDTH, PHONE_WIDTH, LEFT = 540, 330, 40  # of the picture in a notebook and on a phone; where bits begin
X0, MIDDLE, REACH = 76, 88, 42  # where the curve begins, its 0, and its highest point above that
TOP, HIGH = 206, 84  # where formats begin, and how high each is
STYLE = (
    "text{font:12px system-ui,sans-serif;fill:var(--ink,#1b1b1f)}.m{text-anchor:middle}.e{text-anchor:end}"
    ".w{font-weight:600}.kept rect{fill-opacity:.3;stroke:none}"
    ".lost rect{fill:none;stroke-width:1.2;stroke-dasharray:3 2}.lost{transform:translateY(7px)}.bits text{stroke:none}"
    ".none{display:none}.axis{stroke:#7d7d85;fill:none}"
    ".line{fill:none;stroke-width:2.5;vector-effect:non-scaling-stroke;stroke-linejoin:round}"
    "@media (prefers-reduced-motion:no-preference){.lost{transition:transform .25s}}"
)


def running_sum(terms=None, dtypes=("float16", "float32")):
    """Step through one element's partial sums around a ring, showing the bits lost. The text version is a table.

    Parameters
    ----------
    terms
        One number per rank, in the order of the ring. The default is 64 of the inputs of `numerics.saved_drift`.
    dtypes
        One or two formats with at most 24 bits of precision.

    Raises
    ------
    BadInput
        If a partial sum leaves the range of a format.
    """
    return RunningSum(terms, dtypes)


class RunningSum(Static):
    """walks: a `Walk` per format."""

    def __init__(self, terms, dtypes):
        self.usual = {}
        dtypes = [format_of(dtype).name for dtype in given.several("dtypes", dtypes, "dtypes")]
        if len(dtypes) > 2 or max(format_of(dtype).digits for dtype in dtypes) > 24:
            raise BadInput("there is room for two formats of up to 24 bits", 'use dtypes=("float16", "float32"), say')
        if terms is None:
            terms = uniforms(0, (RANKS, saved_drift().n))[:, ELEMENT].tolist()
            self.usual = {row.p: row.rms for row in saved_drift().curve("ring", dtypes[0]) if row.p <= RANKS}
        terms = given.several("terms", terms, "numbers", 2)
        if len(terms) > MOST_RANKS:
            raise BadInput(f"{len(terms)} ranks are too many to watch", f"give up to {MOST_RANKS} numbers")
        self.walks = [walk(terms, dtype) for dtype in dtypes]
        self.ranks, self.errors = len(terms), [one.errors() for one in self.walks]
        sums = [abs(x) for one in self.walks for x in (*one.sums, *one.terms) if x]
        self.top = math.frexp(max(sums, default=1))[1] - 1
        self.low = max(self.top - MOST_PLACES + 1, min(min(one.places[1:]) for one in self.walks) - 3)

    def __str__(self):
        names = " ".join(f"{one.dtype:>12}{'exact':>14}{'off':>13}" for one in self.walks)
        lines = [f"one element's sum around a ring of {self.ranks}", f"ranks  {names}"]
        last = {2**k - 1 for k in range(10)} | {self.ranks - 1}
        for step in sorted(step for step in last if step < self.ranks):
            cells = [
                f"{one.sums[step]:>12.7g}{float(one.exact[step]):>14.9g}{_share(off[step]):>13}"
                for one, off in zip(self.walks, self.errors)
            ]
            lines.append(f"{step + 1:>5}  {' '.join(cells)}")
        return "\n".join(lines)

    def _svg_at(self, seconds):
        svg = re.sub(r"var\([\w-]+, ?([^()]+)\)", r"\1", self.svg())  # a file has no page to take its colours from
        return sheet("", str(self), [Drawing(svg)])

    def _repr_html_(self):
        picture = base64.b64encode(self.svg().encode()).decode()
        return (
            f'<div class="ringlab-walk" data-lm-suppress-shortcuts="true"><img alt="{escape(str(self), quote=True)}" '
            f'src="data:image/svg+xml;base64,{picture}" style="max-width:100%"><p>{HOW}</p></div>'
            + loader("walk.mountWalk", self.data(), {})
        )

    def data(self):
        """What the script shows: per rank the texts, the bits, and how far the curve is to be seen."""
        frames = [self._frame(step) for step in range(self.ranks)]
        start = 1 if self.ranks <= RANKS else self.ranks - 1  # a long sum opens with its whole curve in view
        return {"frames": frames, "start": start, **self._zoom(), "table": str(self), "phone": self.svg(PHONE_WIDTH)}

    def _zoom(self):
        more = self._finer()
        return {"zoom": f"magnify {self.walks[1].dtype} {more:,} times"} if more > 1 and any(self.errors[-1]) else {}

    def _finer(self):
        """How many times finer the second format is than the first."""
        digits = [format_of(one.dtype).digits for one in self.walks]
        return 2 ** (digits[-1] - digits[0])

    def _frame(self, step):
        said, bits, heard = [], [], []
        for one in self.walks:
            said.append(f"{one.dtype} sum {one.sums[step]:.7g}, exact {float(one.exact[step]):.7g}")
            bits += [
                self._bits(one.terms[step], one.places[step], own=True),
                self._bits(one.sums[step], one.places[step]),
            ]
            lost = sum(map(bits[-2].count, "oi"))
            drops = plural(lost, "bit") if lost else "no bits"
            error = self.errors[len(heard)][step]
            heard.append(f"{one.dtype} loses {drops} and is {f'{_share(error)} off' if error else 'exact'}")
        brings = f"Rank {step} adds {self.walks[-1].terms[step]:.4g}. {'; '.join(heard)}."
        return {"said": said, "bits": bits, "heard": brings}

    def _bits(self, x, place, own=False):
        """A character per place from the highest: 0 and 1, o and i where they are too low for the sum, else a blank.

        place: the sum's last. own: x is shown down to its own last bit where that is lower.
        """
        whole = abs(int(math.ldexp(x, -self.low)))
        lowest = min(place, self.low + (whole & -whole).bit_length() - 1) if own and whole else place
        highest = max(0 if own or place <= 0 else place, math.frexp(x)[1] - 1 if x else 0)
        signs = []
        for at in range(self.top, self.low - 1, -1):
            bit = whole >> (at - self.low) & 1
            signs.append("01"[bit] if at >= place else "oi"[bit])
            if not lowest <= at <= highest:
                signs[-1] = " "
        return "".join(signs)

    # -- the picture ---------------------------------------------------------------------------------------------------

    def svg(self, width=WIDTH):
        """The picture after the last rank, as SVG text; its bytes depend on the numbers only."""
        last, height = self._frame(self.ranks - 1), TOP + HIGH * len(self.walks) - 20
        head = (
            f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" '
            f'viewBox="0 0 {width} {height}" role="img" aria-label="the bits of a running sum, and its error">'
            f'<style>{STYLE}</style><rect width="100%" height="100%" rx="8" style="fill:var(--paper,#fff)"/>'
        )
        cell = min(16, (width - LEFT - 2) / (self.top - self.low + 1))
        parts = [head, self._curve(width - 14), self._places(cell)]
        parts.append(f'<text class="who e w" x="{width - 4}" y="16">rank {self.ranks - 1}</text>')
        for number, one in enumerate(self.walks):
            y, rows = TOP + HIGH * number, last["bits"][2 * number : 2 * number + 2]
            parts.append(f'<text class="said w" x="{LEFT}" y="{y}">{last["said"][number]}</text>')
            for name, bits, down in zip(("input", "sum"), rows, (8, 36)):
                parts.append(f'<text class="e" x="{LEFT - 6}" y="{y + down + 13}">{name}</text>')
                parts.append(self._row(bits, y + down, cell, LINES.get(one.dtype, INK)))
        return "".join([*parts, "</svg>"])

    def _places(self, cell):
        """Names over the places, 1 and every eighth from there, and the point behind the ones."""
        parts = [f'<text class="e" x="{LEFT - 6}" y="{TOP - 22}">place</text>']
        for at in range(self.low, self.top + 1):
            if at % 8 == 0:
                name = "1" if at == 0 else f'2<tspan dy="-5" font-size="9">{at}</tspan>'
                parts.append(
                    f'<text class="m" x="{LEFT + (self.top - at + 0.5) * cell:.1f}" y="{TOP - 22}">{name}</text>'
                )
        if self.low < 0 <= self.top:
            x, tops = LEFT + (self.top + 1) * cell, (TOP + HIGH * number for number in range(len(self.walks)))
            lines = "".join(f"M{x:.1f} {top + 5}v50" for top in tops)
            parts.append(f'<path class="axis" stroke-dasharray="2 3" d="{lines}"/>')
        return "".join(parts)

    def _row(self, bits, y, cell, colour):
        cells = []
        for number, sign in enumerate(bits):
            kind = {" ": "none", "o": "lost", "i": "lost"}.get(sign, "kept")
            x = LEFT + number * cell
            cells.append(
                f'<g class="{kind}"><rect x="{x + 0.7:.1f}" y="{y}" width="{cell - 1.4:.1f}" height="17" rx="2"/>'
                f'<text class="m" x="{x + cell / 2:.1f}" y="{y + 13}">{sign.translate(GLYPHS)}</text></g>'
            )
        return f'<g class="bits" fill="{colour}" stroke="{colour}">{"".join(cells)}</g>'

    def _x(self, step, right):
        return X0 + (right - X0) * (step + 1) / self.ranks

    def _curve(self, right):
        """The error so far of every format against the ranks passed, and what is usual."""
        most = max([*map(abs, self.errors[0]), *self.usual.values()]) or 1
        parts = ['<text class="w" x="4" y="16">relative error of the partial sum</text>']
        parts.append(f'<path class="axis" d="M{X0} {MIDDLE}H{right}M{X0} {MIDDLE - REACH}V{MIDDLE + REACH}"/>')
        for share, words in ((1, f"+{_share(most)}"), (0, "0"), (-1, f"-{_share(most)}")):
            parts.append(f'<text class="e" x="{X0 - 6}" y="{MIDDLE - share * REACH + 4}">{words}</text>')
        for p, rms in self.usual.items():
            x, tall = self._x(p - 1, right), REACH * rms / most
            parts.append(f'<path class="axis" d="M{x - 4:.1f} {MIDDLE - tall:.1f}h8m-4 0v{2 * tall:.1f}m-4 0h8"/>')
        ticks, under = [2**k for k in range(10) if self.ranks / 8 <= 2**k <= self.ranks], MIDDLE + REACH + 18
        parts += [f'<text class="m" x="{self._x(p - 1, right):.1f}" y="{under}">{p}</text>' for p in ticks]
        parts.append(f'<text class="e" x="{X0 - 6}" y="{under}">ranks</text>')
        shown = f'x="{X0 - 2}" y="{MIDDLE - REACH - 8}" width="{right - X0 + 4}" height="{2 * REACH + 16}"'
        parts.append(f'<clipPath id="c"><rect class="shown" {shown}/></clipPath>')
        parts += [self._line(number, right) for number in range(len(self.walks))]
        x = 4
        for one in self.walks:
            parts.append(f'<path class="line" style="stroke:{LINES.get(one.dtype, INK)}" d="M{x} 30h18"/>')
            magnified = one is not self.walks[0] and self._finer() > 1
            other = f' data-magnified="{one.dtype} × {self._finer()}"' if magnified else ""
            parts.append(f'<text x="{x + 24}" y="34"{other}>{one.dtype}</text>')
            x += (80 if len(one.dtype) < 9 else 116) + 46 * magnified
        if self.usual:
            parts.append(f'<path class="axis" d="M{x} 25h8m-4 0v10m-4 0h8"/>')
            parts.append(f'<text x="{x + 14}" y="34">RMS (stored)</text>')
        return "".join(parts)

    def _line(self, number, right):
        """A format's errors: drawn as large as the first format's, and made flat until they are to be magnified."""
        most, finer = max([*map(abs, self.errors[0]), *self.usual.values()]) or 1, self._finer() if number else 1
        points = " ".join(
            f"{self._x(i, right):.1f},{-REACH * e * finer / most:.2f}" for i, e in enumerate(self.errors[number])
        )
        place = f"translate(0 {MIDDLE})"
        flat = f'{place} scale(1 {1 / finer:.3g})" data-small="{place}' if finer > 1 else place
        colour = LINES.get(self.walks[number].dtype, INK)
        line = f'<polyline class="line" style="stroke:{colour}" points="{points}" transform="{flat}"/>'
        return f'<g clip-path="url(#c)">{line}</g>'


GLYPHS = str.maketrans({"o": "0", "i": "1", " ": None})


def _share(error):
    """Two digits: 0.028 %, 0.0000052 %."""
    percent = 100 * abs(error)
    return f"{percent:.{max(0, 1 - math.floor(math.log10(percent)))}f} %" if percent else "0 %"
