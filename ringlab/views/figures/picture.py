"""The still picture of a figure that is plain data: what is seen where plotly cannot draw, as in HTML, slides, PDF.

One SVG text without script, outside fonts or requests, on white paper, so that it reads alike on every page. Its
bytes depend on the figure only. Of a figure with a slider it shows the state that the slider begins with.
"""

from html import escape, unescape
from itertools import zip_longest
from typing import Any

from ..palette import FONT, NEUTRALS, TITLE_SIZE, TITLE_WEIGHT, shade
from ._titles import SUBTITLE_LINE, TITLE_LINE, in_lines
from .axes import Scale, axis_of, shown
from .marks import DARK, Patterns, bars, heat, label, outline, scatter, stroke, words

WIDTH, LETTER = 760, 6.7  # pixels: of the picture, of a letter
GRID, SOFT = NEUTRALS["faint"], NEUTRALS["soft"]
STYLE = (
    f"text{{font:12px {FONT};fill:{DARK}}}.s,.u{{fill:{SOFT}}}.u{{font-size:13px}}"
    f".t{{font-size:{TITLE_SIZE}px}}.t,.b{{font-weight:{TITLE_WEIGHT}}}"
)
TITLE_LETTERS, SUBTITLE_LETTERS = 80, 102  # that fit across the picture in a wide font
ROW, SLIDER = 20, 80  # of the legend, and of a slider, which a picture has not
LINE, FEWEST_LETTERS = 15, 20  # of an axis's title: pixels of a line, and its length beside the smallest plot


def picture(data, layout, width=WIDTH):
    """SVG text of a figure's traces and layout."""
    return _Picture(shown(data), layout, width).svg()


def heading(layout):
    """The title; where a slider does not change it, with the slider's state behind it."""
    title = _one_line(layout["title"])
    for one in layout.get("sliders", ()):
        step = one["steps"][one.get("active", 0)]
        if "title.text" not in step["args"][1]:
            title = f"{title}, {one['currentvalue']['prefix']}{step['label']}"
    return title


def _one_line(title):
    return " ".join(title.get("text", "").replace("<br>", " ").split())


def _header(layout, width):
    """(SVG, height) of the title and the subtitle, wrapped for the picture's width."""
    subtitle, parts, y = _one_line(layout["title"].get("subtitle", {})), [], 2
    for text, letters, pitch, kind in (
        (heading(layout), TITLE_LETTERS, TITLE_LINE, "t"),
        (subtitle, SUBTITLE_LETTERS, SUBTITLE_LINE + 1, "u"),
    ):
        for line in in_lines(unescape(text), letters * width // WIDTH):
            y += pitch
            parts.append(label(14, y, escape(line), more=f' class="{kind}"'))
    return "".join(parts), y


def _title_lines(title: dict[str, Any], room: float) -> list[str]:
    """The lines of an axis's title, wrapped for `room` pixels."""
    letters = max(FEWEST_LETTERS, int(room / LETTER))
    lines = []
    for given in title["text"].split("<br>"):
        lines += in_lines(unescape(words(given)), letters) or [""]
    return [escape(line) for line in lines]


def legend_of(data, layout):
    """The traces that a legend names: as in plotly, a single one has to ask for it."""
    named = [trace for trace in shown(data) if trace.get("name") and trace.get("showlegend") is not False]
    wanted = len(named) > 1 or any(trace.get("showlegend") for trace in named)
    return named if wanted and layout.get("showlegend") is not False else []


def legend_rows(names, room):
    """(how many names stand in a row of `room` pixels, how many rows there are)."""
    if not names:
        return 1, 0
    wide = max(len(name) for name in names) * LETTER + 48
    each = max(1, int(room / wide))
    return each, -(-len(names) // each)


class _Picture:
    def __init__(self, data, layout, width):
        self.width = width
        self.data, self.layout, self.patterns = data, layout, Patterns()
        self.height = layout["height"] - (SLIDER if "sliders" in layout else 0)
        self.stacked = layout.get("barmode") in ("stack", "relative")
        self.names = self._names()
        room = 0 if "valign" in layout["legend"] else self.width - 40  # long names stand in one column
        self.columns, rows = legend_rows([name for name, _ in self.names], room)
        used = list(dict.fromkeys((axis_of(trace, "x"), axis_of(trace, "y")) for trace in data))
        self.header, self.below_header = _header(layout, width)
        self.top, self.bottom = self.below_header + 14 + ROW * rows, self.height - 48
        self.left = 16 + max(self._beside(name) for name in dict.fromkeys(y for _, y in used))
        self.scales: dict = {}
        for pair in used:
            for name in pair:
                self.scales.setdefault(name, self._scale(name))
        self._square()
        self.pairs = [(self.scales[x], self.scales[y]) for x, y in used]

    def _names(self):
        """(name, SVG at 0, 0) of every row of the legend; a heat map with named colours has one for each."""
        found: list[tuple[str, str]] = []
        for trace in legend_of(self.data, self.layout):
            found += zip_longest(trace["name"].split("<br>"), [self._sample(trace)], fillvalue="")
        for trace in self.data:
            names = trace.get("colorbar", {}).get("ticktext", ())
            colours = [colour for _, colour in trace.get("colorscale", ())][::2]
            found += [(name, f'<path fill="{colour}" d="M4 -6h20v12H4z"/>') for name, colour in zip(names, colours)]
        return found

    def _sample(self, trace):
        marker = trace.get("marker", {})
        if trace["type"] == "bar" or trace.get("fill") == "toself":
            colour = trace.get("fillcolor") or marker["color"]
            colour = colour if isinstance(colour, str) else colour[0] if colour else "#ffffff"
            fill = self.patterns.fill(colour, marker.get("pattern") or trace.get("fillpattern"))
            edge = trace.get("line") if trace.get("fill") else marker.get("line")
            return f'<path fill="{fill}"{stroke(edge) if edge else ""} d="M4 -6h20v12H4z"/>'
        parts = f'<path{stroke(trace.get("line", {}))} d="M0 0h28"/>' if "lines" in trace.get("mode", "lines") else ""
        if "markers" in trace.get("mode", ""):
            symbol, colour = (
                marker.get("symbol", "circle"),
                marker.get("color", trace.get("line", {}).get("color", DARK)),
            )
            symbol, colour = (one[0] if isinstance(one, list) else one for one in (symbol, colour))
            circle = f'<circle cx="14" r="4" fill="{colour}"/>'
            parts += circle if symbol == "circle" else f'<path fill="{colour}" d="{outline(symbol, 14, 0, 9)}"/>'
        return parts

    def _beside(self, name):
        """Pixels that the labels and the title of an upright axis take."""
        axis = self.layout[name]
        texts = [text for _, text in Scale(name, axis, self.data, self.height, 0, self.stacked).ticks()]
        wide = LETTER * max((len(str(text)) for text in texts), default=0)
        if axis.get("title"):
            wide += 5 + LINE * len(self._upright_title(axis))
        return wide

    def _upright_title(self, axis: dict[str, Any]) -> list[str]:
        """Its lines are centred on the axis, and stay between the legend and the picture's lower edge."""
        low, high = axis.get("domain", (0, 1))
        middle = self.bottom + (low + high) / 2 * (self.top - self.bottom)
        reach = min(middle - self.top + 14, self.bottom + 44 - middle)
        return _title_lines(axis["title"], 2 * reach)

    def _scale(self, name):
        axis = self.layout[name]
        low, high = axis.get("domain", (0, 1))
        begin, end = (self.left, self.width - self.layout["margin"]["r"]) if name[0] == "x" else (self.bottom, self.top)
        return Scale(name, axis, self.data, begin + low * (end - begin), begin + high * (end - begin), self.stacked)

    def _square(self):
        """Axes that are tied to each other get equal pixels for a step of one, in the middle of their places."""
        for one in self.scales.values():
            tied = one.axis.get("scaleanchor")
            if tied:
                both = (one, self.scales[f"{tied[0]}axis{tied[1:]}"])
                unit = min(abs(scale.pixels(1) - scale.pixels(0)) for scale in both)
                for scale in both:
                    middle, part = (scale.start + scale.end) / 2, unit / abs(scale.pixels(1) - scale.pixels(0))
                    scale.start, scale.end = (middle + part * (end - middle) for end in (scale.start, scale.end))

    # ---- drawing ----------------------------------------------------------------------------------------------------

    def svg(self):
        """The whole picture."""
        parts = [self.header, self._legend()]
        parts += [self._grid(x, y) for x, y in self.pairs]
        piled: dict = {}
        grouped = [id(trace) for trace in self.data if trace["type"] == "bar"]
        for trace in self.data:
            x, y = self.scales[axis_of(trace, "x")], self.scales[axis_of(trace, "y")]
            if trace["type"] == "bar":
                heaps = piled if self.stacked else {}
                seat = (grouped.index(id(trace)), len(grouped)) if self.layout.get("barmode") == "group" else (0, 1)
                parts.append(bars(trace, x, y, self.patterns, heaps, self.layout.get("bargap", 0.2), seat))
            elif trace["type"] == "heatmap":
                parts.append(heat(trace, x, y))
            elif trace.get("mode") != "none":
                parts.append(self._clipped(scatter(trace, x, y, self.patterns), trace, y))
        parts += [self._annotation(one) for one in self.layout.get("annotations", ())]
        size = f'width="{self.width}" height="{self.height}" viewBox="0 0 {self.width} {self.height}"'
        return (
            f'<svg xmlns="http://www.w3.org/2000/svg" {size}><style>{STYLE}</style><defs>{self.patterns.svg()}</defs>'
            f'<rect width="100%" height="100%" rx="8" fill="#fff"/>{"".join(parts)}</svg>'
        )

    def _clipped(self, drawn, trace, y):
        """Cut a trace off where it leaves the range of its y axis."""
        top, bottom = sorted((y.start, y.end))
        if all(at is None or top - 1 <= at <= bottom + 1 for at in map(y.at, trace["y"])):
            return drawn
        high = f"{bottom - top:.1f}"
        wide = self.width
        return f'<svg y="{top:.1f}" width="{wide}" height="{high}" viewBox="0 {top:.1f} {wide} {high}">{drawn}</svg>'

    def _legend(self):
        wide, parts = (self.width - 40) / self.columns, []
        for i, (name, sample) in enumerate(self.names):
            x, y = 20 + i % self.columns * min(wide, 250), self.below_header + 22 + ROW * (i // self.columns)
            parts.append(f'<g transform="translate({x:g} {y})">{sample}{label(34, 4, name)}</g>')
        return "".join(parts)

    def _grid(self, x, y):
        """Lines, ticks and titles of a pair of axes."""
        (left, right), (top, bottom) = sorted((x.start, x.end)), sorted((y.start, y.end))
        lines, parts = "", []
        across, upwards = x.ticks(), y.ticks()
        if x.axis.get("showgrid", not x.names):
            lines += "".join(f"M{at:.1f} {top:.1f}V{bottom:.1f}" for at, _ in across)
        if y.axis.get("showgrid", not y.names):
            lines += "".join(f"M{left:.1f} {at:.1f}H{right:.1f}" for at, _ in upwards)
        parts.append(f'<path fill="none" stroke="{GRID}" d="{lines}"/>')
        own = y.axis.get("anchor", "x") == "x" + x.name[5:]  # a shared axis is labelled once
        parts += [label(left - 6, at + 4, text, "end") for at, text in upwards if own]
        if y.axis.get("title") and own:
            middle = f"{left - self._beside(y.name) + 6:.1f} {(top + bottom) / 2:.1f}"
            turned = f' class="s" transform="translate({middle}) rotate(-90)"'
            parts.append(label(0, 0, "<br>".join(self._upright_title(y.axis)), "middle", turned))
        if x.axis.get("anchor", "y") == "y" + y.name[5:]:
            parts += self._under(x, across, bottom)
        return "".join(parts)

    def _under(self, x, ticks, bottom):
        """Labels below an axis, as many as there is room for; below them the names of groups, or the title."""
        wide = max((len(str(text)) for _, text in ticks), default=1) * LETTER + 6
        apart = abs(ticks[1][0] - ticks[0][0]) if len(ticks) > 1 else wide
        every = max(1, -int(-wide // max(apart, 1))) if x.names or len(ticks) > 12 else 1
        parts = []
        if every > 1 and x.names and not isinstance(x.names[0], tuple) and apart >= 10:  # turn them, as Plotly does
            for at, text in ticks:
                turned = f' transform="translate({at + 4:.1f} {bottom + 6:.1f}) rotate(-90)"'
                parts.append(label(0, 0, text, "end", turned))
            self.height += round(wide) - 12
            bottom, ticks = bottom + wide - 12, []
        parts += [label(at, bottom + 16, text, "middle") for at, text in _with_room(ticks[::every])]
        middle = (x.start + x.end) / 2
        if x.names and isinstance(x.names[0], tuple):
            for group in dict.fromkeys(name[0] for name in x.names):
                places = [x.pixels(i) for i, name in enumerate(x.names) if name[0] == group]
                parts.append(label(sum(places) / len(places), bottom + 34, group, "middle", ' class="s"'))
        elif x.axis.get("title"):
            reach = min(middle, self.width - middle) - 4
            lines = _title_lines(x.axis["title"], 2 * reach)
            parts.append(label(middle, bottom + 36, "<br>".join(lines), "middle", ' class="s"'))
            self.height += LINE * (len(lines) - 1)
        return parts

    def _annotation(self, one):
        """A text at a place; on a logarithmic axis plotly gives the place as a logarithm."""
        x, y = (self.scales.get(f"{k}axis{one.get(f'{k}ref', k)[1:]}", self.scales[f"{k}axis"]) for k in "xy")
        a, b = x.pixels(one["x"]), y.pixels(one["y"])
        font = one.get("font", {})
        look = f' class="b" style="fill:{shade(font["color"])}"' if "weight" in font else ""
        if "ax" not in one:
            anchor = {"left": "start", "right": "end"}.get(one.get("xanchor"), "middle")
            return label(a + one.get("xshift", 0), b + 4 - one.get("yshift", 0), one["text"], anchor, look)
        leader = f'<path stroke="{one["arrowcolor"]}" d="M{a:.1f} {b:.1f}l{one["ax"]} {one["ay"]}"/>'
        return leader + label(a + one["ax"] + 2, b + one["ay"] + 4, one["text"], more=look)


def _with_room(ticks: list[tuple[float, str]]) -> list[tuple[float, str]]:
    """Return the ticks whose labels do not touch. The two ends have priority, since they show the range."""
    kept: list[tuple[float, str]] = []
    for at, text in [*ticks[:1], *reversed(ticks[1:])]:
        if all(abs(at - place) >= LETTER * (len(f"{text}{other}") / 2 + 1) for place, other in kept):
            kept.append((at, text))
    return sorted(kept)
