"""Traces of plain data as SVG, for a figure's still picture: lines, markers, areas, bars, heat maps and their texts.

A function here takes a trace and its two scales and gives SVG text. Only what our figures use is drawn.
"""

import html
import itertools
import math
import re

from .axes import Scale, bar_ends

DARK = "#1b1b1f"
DASHES = {
    "dot": "2 4",
    "dash": "8 4",
    "longdash": "14 5",
    "dashdot": "9 4 2 4",
    "longdashdot": "14 4 2 4",
}
SHAPES = {  # outlines of markers of size 1 around 0, 0
    "square": ((-0.5, -0.5), (0.5, -0.5), (0.5, 0.5), (-0.5, 0.5)),
    "diamond": ((0, -0.65), (0.65, 0), (0, 0.65), (-0.65, 0)),
    "triangle-up": ((0, -0.55), (0.6, 0.45), (-0.6, 0.45)),
    "x": ((-0.5, -0.3), (-0.3, -0.5), (0, -0.2), (0.3, -0.5), (0.5, -0.3), (0.2, 0))
    + ((0.5, 0.3), (0.3, 0.5), (0, 0.2), (-0.3, 0.5), (-0.5, 0.3), (-0.2, 0)),
    "star": tuple(
        (
            (0.25 + 0.4 * (i % 2 == 0)) * math.sin(i * math.pi / 5),
            -(0.25 + 0.4 * (i % 2 == 0)) * math.cos(i * math.pi / 5),
        )
        for i in range(10)
    ),
    "arrow": ((0, 0), (0.35, 1), (-0.35, 1)),
}
SIDES = {"left": ("end", -1), "center": ("middle", 0), "right": ("start", 1)}


def short(number):
    """A pixel with one decimal, as short as it goes: 12.0 is '12'."""
    return f"{number:z.1f}".removesuffix(".0")


def words(text):
    """A text of plotly's as SVG: entities as they are, its few tags left out."""
    return html.escape(html.unescape(re.sub(r"</?(?:b|i|sup|sub|span)\b[^>]*>", "", str(text))), quote=False)


def label(x, y, text, anchor="start", more=""):
    """SVG of a text; `<br>` begins a new line."""
    lines = str(text).split("<br>")
    if len(lines) == 1:
        return f'<text x="{short(x)}" y="{short(y)}" text-anchor="{anchor}"{more}>{words(text)}</text>'
    return "".join(label(x, y + 15 * i, line, anchor, more) for i, line in enumerate(lines))


def outline(shape, x, y, size, turn=0.0):
    """The path of a marker."""
    cos, sin = math.cos(turn), math.sin(turn)
    points = [(x + size * (a * cos - b * sin), y + size * (a * sin + b * cos)) for a, b in SHAPES[shape]]
    return f"M{'L'.join(f'{short(a)} {short(b)}' for a, b in points)}z"


def each(value, count):
    """A list of `count`: plotly takes one value for all points, or one for each."""
    return list(value) if isinstance(value, (list, tuple)) else [value] * count


class Patterns:
    """Hatches over colours, each defined once; `fill(colour, pattern)` gives what an element is filled with."""

    def __init__(self):
        self.found = {}

    def fill(self, colour, pattern):
        """The colour itself, or the reference to a pattern with the plotly look `pattern` on it."""
        shape = (pattern or {}).get("shape")
        if not shape:
            return colour
        return f"url(#p{self.found.setdefault((colour, shape, pattern.get('fgcolor', DARK)), len(self.found))})"

    def svg(self):
        """The definitions."""
        strokes = {"/": "M-2 2L2 -2M0 8L8 0M6 10L10 6", "x": "M0 0L8 8M0 8L8 0"}
        return "".join(
            f'<pattern id="p{number}" width="8" height="8" patternUnits="userSpaceOnUse"><path fill="{colour}" '
            f'd="M0 0h8v8H0z"/><path stroke="{ink}" stroke-width="1.2" d="{strokes[shape]}"/></pattern>'
            for (colour, shape, ink), number in self.found.items()
        )


# ---- scatter --------------------------------------------------------------------------------------------------------


def scatter(trace, x: Scale, y: Scale, patterns):
    """Lines, areas, markers and texts."""
    points = [(x.at(a), y.at(b)) for a, b in zip(trace["x"], trace["y"])]
    mode, parts = trace.get("mode", "lines"), []
    if "lines" in mode:
        parts.append(_line(trace, points, patterns))
    if trace.get("error_y"):
        parts.append(_errors(trace, x, y))
    if "markers" in mode:
        parts.append(_markers(trace, points))
    if "text" in mode:
        parts.append(_texts(trace, points))
    return "".join(parts)


def _line(trace, points, patterns):
    path, before = [], None
    for a, b in points:
        at = None if a is None or b is None else (short(a), short(b))
        if at and before:
            path.append(
                f"V{at[1]}" if at[0] == before[0] else f"H{at[0]}" if at[1] == before[1] else "L{} {}".format(*at)
            )
        elif at:
            path.append("M{} {}".format(*at))
        before = at
    closed = trace.get("fill") == "toself"
    fill = patterns.fill(trace["fillcolor"], trace.get("fillpattern")) if closed else "none"
    return f'<path fill="{fill}"{stroke(trace.get("line", {}))} d="{"".join(path)}"/>'


def stroke(line):
    """The attributes of a plotly line."""
    dash = DASHES.get(line.get("dash"))
    dashes = f' stroke-dasharray="{dash}"' if dash else ""
    return f' stroke="{line.get("color", DARK)}" stroke-width="{line.get("width", 2)}"{dashes}'


def _errors(trace, x, y):
    errors, path = trace["error_y"], ""
    down = errors.get("arrayminus") or errors["array"]
    for a, b, more, less in zip(trace["x"], trace["y"], errors["array"], down):
        if b is not None and (more or less):
            path += f"M{short(x.at(a))} {short(y.at(b + (more or 0)))}V{short(y.at(b - (less or 0)) or y.at(b))}"
    return f'<path fill="none" stroke="{errors.get("color", DARK)}" stroke-width="2" d="{path}"/>'


def _markers(trace, points):
    """One path for all markers of a look; a circle is a point drawn with a thick round pen."""
    marker, looks = trace.get("marker", {}), {}
    edge = stroke(marker["line"]) if marker.get("line") else ""
    usually = {"symbol": "circle", "size": 6, "color": trace.get("line", {}).get("color", DARK)}
    symbols, sizes, colours = (each(marker.get(key, usual), len(points)) for key, usual in usually.items())
    for i, ((a, b), symbol, size, colour) in enumerate(zip(points, symbols, sizes, colours)):
        if a is None or b is None or not size:
            continue
        if symbol == "circle":
            look, path = f' stroke="{colour}" stroke-width="{size}" stroke-linecap="round"', f"M{short(a)} {short(b)}h0"
        elif symbol == "circle-open":
            look = ' fill="none"' + stroke({**marker.get("line", {}), "color": colour})
            arc = f"a{short(size / 2)} {short(size / 2)} 0 0 0"
            path = f"M{short(a - size / 2)} {short(b)}{arc} {size} 0{arc} -{size} 0"
        else:
            look, path = (
                f' fill="{colour}"{edge}',
                outline(symbol, a, b, size, _turn(points, i) if symbol == "arrow" else 0),
            )
        looks[look] = looks.get(look, "") + path
    return "".join(f'<path{look} d="{path}"/>' for look, path in looks.items())


def _turn(points, i):
    """The angle at which an arrow points away from the point before it."""
    (a, b), (c, d) = points[i - 1], points[i]
    return math.atan2(d - b, c - a) + math.pi / 2


def _texts(trace, points):
    count, parts = len(points), []
    sizes = each(trace.get("marker", {}).get("size", 6), count) if "markers" in trace["mode"] else [0] * count
    places = each(trace.get("textposition", "middle center"), count)
    for (a, b), text, where, size in zip(points, trace["text"], places, sizes):
        if a is None or b is None or not text:
            continue
        height, side = where.split()
        anchor, way = SIDES[side]
        lines = str(text).count("<br>")
        up = {"top": -size / 2 - 5 - 15 * lines, "middle": 4 - 7.5 * lines, "bottom": size / 2 + 13}[height]
        parts.append(label(a + way * (size / 2 + 3 if height == "middle" else 0), b + up, text, anchor))
    return "".join(parts)


# ---- bars and heat maps ---------------------------------------------------------------------------------------------


def bars(trace, x: Scale, y: Scale, patterns, piled, gap=0.2, seat=(0, 1)):
    """Bars, upright or lying, with what is written in them; `piled` as in `axes.bar_ends`.

    seat: (which, of how many) among traces whose bars stand side by side.
    """
    flat = trace.get("orientation") == "h"
    across, along = (y, x) if flat else (x, y)
    wide = abs(across.pixels(across.pitch) - across.pixels(0)) * (1 - gap) / seat[1]
    marker, count = trace["marker"], len(trace["x"] if flat else trace["y"])
    colours, texts = each(marker["color"], count), each(trace.get("text"), count)
    edge = stroke(marker["line"]) if marker.get("line") else ""
    looks, parts, positions = {}, [], each(trace.get("textposition", "auto"), count)
    for (place, begin, end), colour, text, position in zip(bar_ends(trace, piled), colours, texts, positions):
        low, high = sorted((along.at(begin), along.at(end)))
        side = across.at(place) + wide * (seat[0] - seat[1] / 2)
        if flat:
            path = f"M{short(low)} {short(side)}h{short(high - low)}v{short(wide)}h{short(low - high)}z"
        else:
            path = f"M{short(side)} {short(low)}h{short(wide)}v{short(high - low)}h{short(-wide)}z"
        looks[colour] = looks.get(colour, "") + path
        if text not in (None, "") and position != "none":
            parts.append(_bar_label(text, position, along.at(begin), along.at(end), side + wide / 2, wide, flat))
    drawn = [
        f'<path fill="{patterns.fill(colour, marker.get("pattern"))}"{edge} d="{path}"/>'
        for colour, path in looks.items()
    ]
    return "".join(drawn + parts)


def _bar_label(text, position, base, tip, centre, wide, flat):
    """A bar's text, placed as by Plotly: "auto" is inside if there is room, and otherwise beyond the bar's tip.

    `base` and `tip` are pixels along the bar, `centre` and `wide` across it.
    """
    length = 7 * len(str(text))
    fits = abs(tip - base) > (length if flat else 14)
    if position == "inside" and not fits:
        return ""
    inside = fits and position != "outside"
    if flat:
        if inside:
            return label((base + tip) / 2, centre + 4, text, "middle")
        return label(tip + 4, centre + 4, text) if tip >= base else label(tip - 4, centre + 4, text, "end")
    smaller = f' style="font-size:{short(12 * wide / length)}px"' if length > wide else ""
    if inside:
        return label(centre, (base + tip) / 2 + 4, text, "middle", smaller)
    return label(centre, tip - 5 if tip <= base else tip + 14, text, "middle", smaller)


def heat(trace, x: Scale, y: Scale):
    """A heat map. Without gaps between its cells, neighbours of one colour are one box: a big map stays small."""
    rows, columns = len(trace["z"]), len(trace["z"][0])
    across, down = _edges(x, trace.get("x") or range(columns)), _edges(y, trace.get("y") or range(rows))
    wide, tall = (trace.get(name, 0) / 2 if trace.get(name, 0) > 1 else 0 for name in ("xgap", "ygap"))
    looks, colours = {}, colours_of(trace)
    for value, left, right, top, bottom in _cells(trace["z"]) if wide else _boxes(trace["z"], apart=tall > 0):
        (low, high), colour = sorted((down[top], down[bottom])), colours[value]
        box = [short(at) for at in (across[left] + wide, low + tall, across[right] - wide, high - tall)]
        looks[colour] = looks.get(colour, "") + "M{0} {1}H{2}V{3}H{0}z".format(*box)
    parts = [f'<path fill="{colour}" d="{path}"/>' for colour, path in looks.items()]
    for i, row in enumerate(trace["text"] if trace.get("texttemplate") else ()):
        height = (down[i] + down[i + 1]) / 2 + 4
        parts += [label((across[k] + across[k + 1]) / 2, height, text, "middle") for k, text in enumerate(row) if text]
    return "".join(parts)


def _cells(z):
    """(value, left, right, top, bottom) of every cell that has a value, in numbers of edges."""
    return [(value, k, k + 1, i, i + 1) for i, row in enumerate(z) for k, value in enumerate(row) if value is not None]


def _boxes(z, apart=False):
    """The same of as few boxes as rows of equal runs allow; `apart`: no box goes over several rows.

    >>> _boxes([[5, 5, 7], [5, 5, None]])
    [(7, 2, 3, 0, 1), (5, 0, 2, 0, 2)]
    """
    found, growing = [], {}  # (value, left, right) -> the row in which it began
    for i, row in enumerate([*z, []]):
        runs, left = set(), 0
        for value, cells in itertools.groupby(row):
            right = left + len(list(cells))
            if value is not None:
                runs.add((value, left, right))
            left = right
        found += [(*run, top, i) for run, top in growing.items() if apart or run not in runs]
        growing = {run: i if apart else growing.get(run, i) for run in sorted(runs)}
    return found


def _edges(scale, values):
    """Pixels between neighbouring cells, and at both ends."""
    places = [scale.place(value) for value in values]
    middles = [(a + b) / 2 for a, b in itertools.pairwise(places)]
    ends = (1.5 * places[0] - places[1] / 2, 1.5 * places[-1] - places[-2] / 2) if len(places) > 1 else (-0.5, 0.5)
    return [scale.pixels(place) for place in (ends[0], *middles, ends[1])]


def colours_of(trace):
    """The colour of every value of a heat map, by its scale, a list of (share, '#rrggbb')."""
    values = {value for row in trace["z"] for value in row if value is not None}
    low, high = trace.get("zmin", min(values, default=0)), trace.get("zmax", max(values, default=1))
    return {value: _mixed(trace["colorscale"], (value - low) / (high - low) if high > low else 1) for value in values}


def _mixed(scale, share):
    """The colour of a scale at a share of 0 to 1.

    >>> _mixed([(0, "#000000"), (1, "#ff8000")], 0.5)
    '#804000'
    """
    for (a, first), (b, second) in itertools.pairwise(scale):
        if share <= b and b > a:
            part = (share - a) / (b - a)
            pairs = [(int(first[i : i + 2], 16), int(second[i : i + 2], 16)) for i in (1, 3, 5)]
            return "#" + "".join(f"{round(p + part * (q - p)):02x}" for p, q in pairs)
    return scale[-1][1]
