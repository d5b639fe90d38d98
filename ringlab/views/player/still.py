"""A frame of the player as SVG without a script, drawn from the same plans as the live figure.

It is what print, an untrusted notebook and a browser without scripts show, and what `save` writes. The shapes and their
classes are those of buffers.js, matrix.js and network.js; a browser test compares the two drawings.
"""

import cmath
import itertools
import math
import textwrap
from collections.abc import Iterator, Sequence
from string import Template
from typing import NamedTuple

from ...utils.wording import plural
from ..palette import _LIGHT, RANKS
from .geometry import SLIDE, SLIDE_HEAD
from .race import LANE, at_time, lanes
from .scene import Data, Move, Replay, Scene, Stop, Terms
from .shapes import box, path, pill, point_on, ramp, rect, safe, shortened, text, xy
from .still_dots import dots
from .still_matrix import matrix

COLOURS = RANKS  # hue says whose input it is, and nothing else
STYLE = Template(
    ".title,.start{text-anchor:start}.name,.number,.end{text-anchor:end}.digit,.tag,.phase,.times,.bold{font-weight:700}"
    ".title,.key{font-size:12px}.detail,.heading{font-size:13px}.say{font-size:15px}.phase{font-size:18px}"
    ".code{font-family:monospace;font-size:13px}.name,.detail,.zero,.axis,.key{fill:$soft}"
    ".halo{stroke:#fff;stroke-width:4;stroke-linejoin:round}.box,.void{fill:#fff;stroke:$rule}"
    ".pill{fill:#fff;stroke:$soft}.bar,.group{fill:$band}.grid{stroke:#fff}.void,.dotted{stroke-dasharray:3 4}"
    ".line{fill:none}.edge,.tick,.fresh{fill:none;stroke:$ink;stroke-width:1.5}.tick{stroke-width:2}"
    ".shade{fill:$shade}.full{fill:$full}.twice,.times,.bad{fill:$bad}.light{fill:#fff}"
    ".mail,.fresh{stroke:$mail;stroke-linecap:round}.empty{stroke:$rule}.wrong{fill:none;stroke:$bad;stroke-width:3}"
).substitute(_LIGHT) + "".join(f".r{rank}{{fill:{colour}}}" for rank, colour in enumerate(COLOURS))
PAD, HEAD, KEY, LINE = 12, 32, 20, 21
LETTERS = 105  # in a line of the caption


class Labels(NamedTuple):
    """The texts that belong to one run's picture."""

    doing: str = ""
    cost: str = ""
    centre: tuple[str, str] = ("", "")
    lane: str = ""  # above its time bar


def still_svg(runs: Sequence[Replay], options: Data) -> str:
    """The picture that stands in for a player; its bytes depend on nothing else."""
    scenes = [_typical_scene(runs, run, options) for run in runs]
    labels, lines = [], []
    for run, scene in zip(runs, scenes, strict=True):
        phase = run.phase(scene.done) if scene.flights else ""
        words = f"round {scene.done}, {phase}".rstrip(", ") if scene.flights else f"after {plural(scene.done, 'round')}"
        words = (
            "too many ranks to draw" if "counters" in run.data else "at the start" if scene.stop.round < 0 else words
        )
        words += f"; {run.data.get('missing')} more events were not kept" * ("missing" in run.data)
        words += "; the contents of the messages are not known" * (run.data["init"] is None)
        centre = run.note(scene.stop, options.get("follow")) or (phase, "")
        labels.append(Labels(words, "", centre, plural(run.rounds, "round")))
        lines += [run.failure["text"].partition("\n")[0]] if scene.stop.kind == "failed" else []
    code = runs[0].failure.get("code", []) if lines else []
    return draw(runs, scenes, options, labels, lines, code, (2 * len(lines), len(code)), {})


def _typical_scene(runs: Sequence[Replay], run: Replay, options: Data) -> Scene:
    if "ask" in options:
        return run.at_stop(run.stops[0])  # anything later would answer the question
    if "round" in options:
        stop = opening_stop(runs, options)
        return run.at_stop(stop, 0.5 if len(runs) > 1 and stop.kind == "round" else None)
    if len(runs) > 1 and all(one.span for one in runs):
        return at_time(run, 0.75 * min(one.span for one in runs))
    if any(one.failure or one.data.get("wrong") or not one.rounds for one in runs):
        return run.at_stop(run.stops[-1])
    adding = min(len(one.data["phases"]) - len(one.data["phases"].lstrip("a")) for one in runs)
    return run.at_stop(Stop("round", max(0, min(adding - 1, (adding + 1) // 2))), 0.5)


def opening_stop(runs: Sequence[Replay], options: Data) -> Stop:
    """Where a player opens. The last round of a failed run opens with the failure marked."""
    longest = max(runs, key=lambda run: run.rounds)
    if runs[0].failure and options.get("round") == longest.rounds - 1:
        return longest.stops[-1]
    return Stop("round", options["round"]) if "round" in options else longest.stops[0]


def draw(
    runs: Sequence[Replay],
    scenes: Sequence[Scene],
    options: Data,
    labels: Sequence[Labels],
    sentences: Sequence[str],
    code: Sequence[str],
    room: tuple[int, int],
    symbols: dict[str, int] | None,
) -> str:
    """One or two runs, each at its scene. `room`: lines for sentences and code. `symbols`: see `Frame`."""
    frames = [Frame(run, scene, options, symbols) for run, scene in zip(runs, scenes, strict=True)]
    width = sum(frame.plan["w"] + 2 * PAD for frame in frames)
    slide, tallest = "slide" in options, max(frame.plan["h"] for frame in frames)
    head = SLIDE_HEAD if slide else HEAD
    parts, x, y = [], PAD, head + tallest
    for frame, texts in zip(frames, labels, strict=True):
        stage = f'<g class="stage">{"".join(frame.draw(texts.centre))}</g>'
        heading = frame.heading(texts, slide and len(runs) == 1, -8 if slide else -11)
        parts.append(f'<g transform="translate({x} {head})">{heading}{stage}</g>')
        x += frame.plan["w"] + 2 * PAD
    if key := frames[0].key(any(scene.stop.kind == "round" for scene in scenes)):
        parts.append(f'<text class="key" x="{width / 2:g}" y="{y + (13 if slide else 15)}">{key}</text>')
        y += KEY - 2 * slide
    if (now := scenes[0].now) is not None:
        bars = "".join(lanes(runs, [texts.lane for texts in labels], now, width - 2 * PAD, slide))
        parts.append(f'<g transform="translate({PAD} {y})">{bars}</g>')
        y += LANE * len(runs) + 24
    if slide:
        parts.insert(0, f"<desc>{safe(' '.join(sentences))}</desc>")
        sentences = code = ()
    lines = [line for sentence in sentences for line in textwrap.wrap(sentence, LETTERS)][: room[0]]
    parts += [text("start say", PAD, y + LINE * (i + 1), line) for i, line in enumerate(lines)]
    y += LINE * room[0]
    guilty = "bad bold " * (scenes[0].stop.kind == "failed")
    parts += [text(f"{guilty}start code", PAD, y + LINE * (i + 1), line[:LETTERS]) for i, line in enumerate(code)]
    height = SLIDE[1] if slide else y + LINE * room[1] + PAD
    defs = "".join(f'<g id="s{number}">{shapes}</g>' for shapes, number in (symbols or {}).items())
    return (
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="0 0 {width} {height}" '
        f'font-family="system-ui, sans-serif" font-size="{12 if slide else 11}" fill="#1b1b1f" text-anchor="middle">'
        f'<style>{STYLE}</style><defs>{defs}</defs><rect width="{width}" height="{height}" fill="#fff"/>'
        f"{''.join(parts)}</svg>"
    )


def plan_of(run: Replay, follow: int | None) -> Data:
    """The widest plan of a run."""
    plans = run.data["plans"]
    chosen = plans["single"] if follow is not None and "single" in plans else plans["buffers"]
    return dict(next(iter(chosen), None) or plans["matrix"][0])


class Frame:
    """One scene of one run. `symbols` collects the shapes that are used again; with None, each is written in place."""

    def __init__(self, run: Replay, scene: Scene, options: Data, symbols: dict[str, int] | None) -> None:
        self.run, self.scene, self.symbols, self.ranks, self.chunks = run, scene, symbols, run.ranks, run.chunks
        follow, self.asked = options.get("follow"), options.get("ask")
        self.follow = follow if follow is not None and follow < self.chunks and scene.held else None
        self.plan = plan_of(run, self.follow)
        self.rows: Data = self.plan.get("rows", {})
        self.font = f' font-size="{self.rows["font"]}"' if "font" in self.rows else ""
        self.whole = bool(self.rows) and not self.rows["labels"]
        self.shown = [0] if self.whole else list(range(self.chunks)) if self.follow is None else [self.follow]
        self.moves = [move for move in scene.moves if self.follow in (None, *move.chunks)]
        self.flights = [
            (m, u) for m, u in zip(scene.moves, scene.flights, strict=False) if self.follow in (None, *m.chunks)
        ]
        self.failure = run.failure if scene.stop.kind == "failed" else {}
        resting = scene.stop.kind in ("round", "failed") and not scene.flights and scene.now is None
        landed = [move for move in run.moves if resting and move.landing and move.landing[0] == scene.stop.round]
        self.fresh = {(move.dst, chunk) for move in landed if move.landing for chunk, _ in move.landing[3]}

    def status(self) -> str:
        """Where the run stands, as `statusText` in words.js says it."""
        kind, round = self.scene.stop
        if kind == "failed":
            return str(self.run.failure["verdict"]).replace("_", " ").capitalize()
        if kind == "done":
            return f"After {plural(self.run.rounds, 'round')}"
        return {"start": "Start", "round": f"Round {round}", "turn": f"After round {round}"}[kind]

    def heading(self, texts: Labels, nameless: bool, y: int) -> str:
        title = self.status() if nameless else shortened(self.run.data["name"], min(48, self.plan["w"] // 8))
        name = f'<tspan class="bold">{safe(title)}</tspan>'
        doing = " · ".join(
            filter(None, [self.follow is not None and f"{self.run.name(self.follow)} only", texts.doing])
        )
        if "block" in self.plan and 8 * len(title) + 7 * len(doing) > self.plan["w"]:
            doing = ""
        name += f' <tspan class="detail" dx="8">{safe(doing)}</tspan>'
        left = f'<text class="start heading" x="0" y="{y}">{name}</text>'
        fits = 8 * len(title) + 6.7 * len(doing + texts.cost) < self.plan["w"]
        return left + text("end heading", self.plan["w"], y, texts.cost) * bool(texts.cost and fits)

    def key(self, sending: bool) -> str:
        items = []
        if "block" in self.plan:
            items = ["■ message, with an area in proportion to its bytes"] * sending
            held = self.run.data["op"].replace("mean", "sum")
            items += [f'<tspan class="full">●</tspan> rank that has the {safe(held)}']
        elif not self.rows and self.run.moves:
            items = [f'darker: more inputs in a chunk, <tspan class="full">■</tspan> all {self.ranks}'] * bool(
                self.scene.held
            )
            items += [f'<tspan fill="{_LIGHT["mail"]}">●</tspan> message']
            items += [f'<tspan fill="{_LIGHT["rule"]}">●</tspan> empty message'] * bool(self.run.empty)
        if items and any(terms.most > 1 for terms in self.run.terms):
            items += ['<tspan class="twice">■</tspan> counted more than once']
        return "\u2003\u2003".join(items)

    def draw(self, centre: tuple[str, str]) -> Iterator[str]:
        if "places" in self.plan:
            yield from self.links(centre)
            yield from self.cards() if self.rows else self.dots()
        if self.rows:
            yield from self.buffers()
            yield from itertools.starmap(self.parcel, self.flights) if self.scene.flights else self.pills()
        elif "matrix" in self.plan:
            yield from matrix(self.run, self.scene, self.plan, self.fresh)
        rank, chunk = self.failure.get("rank"), self.failure.get("chunk")
        if (
            (self.rows or "matrix" in self.plan)
            and rank is not None
            and chunk is not None
            and self.follow in (None, chunk)
        ):
            yield path("wrong", box(*self.cell(rank, chunk)))

    def held(self, rank: int, chunk: int) -> Terms:
        return self.scene.held[rank * self.chunks + chunk]

    def cell(self, rank: int, chunk: int) -> tuple[float, float, float, float]:
        if not self.rows:
            x, y, col, row = self.plan["matrix"]
            return x + rank * col, y + chunk * row, col, row
        (x, y), (w, h), rows = self.plan["places"][rank], self.plan["card"], self.rows
        top = y - h / 2 + rows["top"] + min(chunk, rows["count"] - 1) * rows["pitch"]
        return x - w / 2 + rows["left"], top, rows["seg"] * self.ranks, rows["tall"]

    def curve(self, src: int, dst: int) -> list[complex]:
        for a, b, _, *points in self.plan["links"]:
            if (a, b) in ((src, dst), (dst, src)):
                return [complex(*points[i : i + 2]) for i in (0, 2, 4)][:: 1 if a == src else -1]
        start, end = (complex(*self.plan["places"][rank]) for rank in (src, dst))
        return [start, (start + end) / 2, end]

    def links(self, centre: tuple[str, str]) -> Iterator[str]:
        head = 10 if self.rows else 7 if self.plan["card"][0] > 16 else 4
        yield from (rect("group", x, y, dx, dy, 12) for x, y, dx, dy in self.plan["groups"])
        sent = [(move.src, move.dst, True) for move in self.moves if move.landing or not self.failure]
        lost = [(move.src, move.dst, True) for move in self.moves if self.failure and not move.landing]
        lost += [(peer, who, True) for who, peer, *_ in self.failure.get("waiting", ()) if peer in range(self.ranks)]
        ink = (_LIGHT["ink"], 1.8) if self.rows else (_LIGHT["soft"], 1.2)
        for links, (colour, width) in (
            (self.plan["links"], (_LIGHT["rule"], 1)),
            (sent, ink),
            (lost, (_LIGHT["bad"], 2.5)),
        ):
            lines = heads = ""
            for src, dst, one_way, *_ in links:
                a, control, b = self.curve(src, dst)
                lines += f"M{xy(a)}Q{xy(control)} {xy(b)}"
                barbs = (b - cmath.rect(head, cmath.phase(b - control) + turn) for turn in (0.45, -0.45))
                heads += f"M{xy(b)}L{'L'.join(map(xy, barbs))}Z" * one_way
            yield path("line dotted" if links is lost else "line", lines, f' stroke="{colour}" stroke-width="{width}"')
            yield path("head", heads, f' fill="{colour}"')
        for label in () if self.moves or self.failure else self.plan.get("labels", ()):
            yield text("key halo", *label) + text("key", *label)
        if self.plan["centre"]:
            x, y = self.plan["centre"]
            words = text("phase bad" if self.failure else "phase", x, y - 2, centre[0])
            words += text("detail", x, y + 16, centre[1])
            yield f'<g transform="{self.plan["squeeze"]}">{words}</g>' if "squeeze" in self.plan else words

    def dots(self) -> Iterator[str]:
        flights = [(move, self.curve(move.src, move.dst), u) for move, u in self.flights]
        yield from dots(self.run, self.scene, self.plan, self.shown, flights)
        for move, curve, u in () if "block" in self.plan else flights:
            if value := self.run.carried(move, self.follow):
                yield pill(point_on(curve, ramp(u, 0, 1)), value)

    def cards(self) -> Iterator[str]:
        w, h = self.plan["card"]
        for rank, (x, y) in enumerate(self.plan["places"]):
            left, top = x - w / 2, y - h / 2
            yield rect("box", left, top, w, h, 8) + rect("chip", left + 6, top + 7, 8, 8, 2, f' fill="{COLOURS[rank]}"')
            yield text("title", left + 17, top + 15, f"rank {rank}" + ": you" * (rank == self.asked and w > 100))
            if self.rows["inputs"] and rank != self.asked:
                yield text("name", left + w - 6, top + 15, f"input {10**rank}")
            if rank == self.failure.get("rank") and self.failure["verdict"] != "DEADLOCK":
                yield rect("wrong", left, top, w, h, 8)

    def bar(self, terms: Terms, x: float, y: float, backing: float = 1) -> str:
        """A chunk at (x, y). `backing` is the opacity of the places where it has no input."""
        seg, tall, size = self.rows["seg"], self.rows["tall"], self.rows["digits"]
        fade = f' opacity="{backing:.2f}"' * (backing < 1)
        shapes = path("bar", box(0, 0, seg * self.ranks, tall), fade)
        if terms.unknown:
            shapes += text("zero", seg * self.ranks / 2, tall / 2 + 4, "?", ' font-size="11"')
        for rank in range(max(terms.counts, default=-1) + 1):
            count, left = terms.counts[rank], (self.ranks - 1 - rank) * seg
            shapes += path("twice" if count > 1 else f"r{rank}", box(left, 0, seg, tall)) * bool(count)
            kind, more = ("digit light" if count > 1 else "digit", "") if count else ("zero", fade)
            digit = text(kind, left + seg / 2, tall / 2 + 0.36 * size, count if count < 10 else "!", more)
            shapes += digit * bool(size)
        if self.symbols is None:
            return f'<g transform="translate({x:g} {y:g})" font-size="{size}">{shapes}</g>'
        number = self.symbols.setdefault(f'<g font-size="{size}">{shapes}</g>', len(self.symbols))
        return f'<use href="#s{number}" x="{x:g}" y="{y:g}"/>'

    def buffers(self) -> Iterator[str]:
        rows = self.rows
        wiped = {
            (m.dst, c): ramp(u, 0.58, 0.74) for m, u in self.flights for c in m.chunks if self.verb(m, c) == "copy"
        }
        for rank, chunk in itertools.product(range(self.ranks), self.shown):
            (x, y, w, h), terms = self.cell(rank, chunk), self.held(rank, chunk)
            yield text("name", x - 4, y + h / 2 + 4, self.run.name(chunk)) * (not self.whole)
            if chunk in self.run.empty and not self.whole:
                yield text("zero", x + w / 2, y + h / 2 + 4, "empty")
                continue
            gone = wiped.get((rank, chunk), 0)
            yield f'<g opacity="{1 - gone:.2f}">{self.bar(terms, x, y)}</g>' if gone else self.bar(terms, x, y)
            yield path("edge", box(x, y, w, h)) * ((rank, chunk) in self.fresh)
            if "first" in rows:
                numbers = self.run.recorded(rank, chunk, self.scene.done, rows)
                yield text("number", x + w + rows["value"], y + h / 2 + (6 if self.font else 4), numbers, self.font)
            elif rows["value"]:
                yield text("number", x + w + rows["value"], y + h / 2 + 4, self.run.value(terms, chunk))
            x, y = (
                (x + self.plan["card"][0] - rows["left"] - 10, y - 10)
                if self.whole
                else (x + w + rows["value"] + 12, y + h / 2)
            )
            yield path("tick", f"M{x - 4:g} {y:g}l3 3l5 -7") * terms.complete
            yield text("times", x, y + 4, f"×{terms.most if terms.most < 100 else '…'}") * (terms.most > 1)

    def verb(self, move: Move, chunk: int) -> str:
        after = dict(move.landing[3]).get(chunk) if move.landing else None
        if move.landing and f"{move.dst} {move.landing[1]}" in self.run.data.get("unseen", ()):
            return ""
        return "" if after is None else "copy" if after == move.terms[move.chunks.index(chunk)] else "add"

    def label(self, move: Move) -> str:
        return self.run.carried(move, self.follow) or (
            self.run.names(move.chunks if self.follow is None else [self.follow]) if move.chunks else f"{move.nbytes} B"
        )

    def aside(self, move: Move, w: float, h: float) -> complex:
        """How far a message of this size steps to its right, to pass one that comes the other way."""
        if not any((other.src, other.dst) == (move.dst, move.src) for other in self.moves):
            return 0j
        start, _, end = self.curve(move.src, move.dst)
        right = cmath.rect(1, cmath.phase(end - start) + math.pi / 2)
        return right * ((abs(right.real) * w + abs(right.imag) * h) / 2 + 2)

    def pills(self) -> Iterator[str]:
        """At rest, each arrow says what it has carried, at a place where no earlier one does."""
        taken: list[tuple[complex, float]] = []
        for move in () if self.whole else self.moves:
            w, curve = 6.6 * len(self.label(move)) + 8, self.curve(move.src, move.dst)
            half = (curve[2] - curve[0]) / 2
            if self.run.carried(move, self.follow) and abs(half.real) < w / 2 + 6 and abs(half.imag) < 16:
                continue  # the value would hide its arrow
            for at in (point_on(curve, u) + self.aside(move, w, 16) for u in (0.5, 0.35, 0.65, 0.22, 0.78)):
                if all(abs((at - z).real) >= (w + v) / 2 or abs((at - z).imag) >= 17 for z, v in taken):
                    taken.append((at, w))
                    yield pill(at, self.label(move))
                    break

    def parcel(self, move: Move, u: float) -> str:
        """A message lifts off its row, follows the link and settles on the receiver's row."""
        rows, curve = self.rows, self.curve(move.src, move.dst)
        chunks = [c for c in self.shown if c in move.chunks and (self.whole or c not in self.run.empty)]
        if not chunks:
            return pill(point_on(curve, u), self.label(move))
        w, h = rows["seg"] * self.ranks, (chunks[-1] - chunks[0]) * rows["pitch"] + rows["tall"]
        aside, verb = self.aside(move, w * rows["shrink"], h * rows["shrink"]), self.verb(move, chunks[0])
        start, end = (complex(*self.cell(rank, chunks[0])[:2]) + complex(w, h) / 2 for rank in (move.src, move.dst))
        left, arrived = ramp(u, 0, 0.3), ramp(u, 0.64, 0.92)
        at = start + (point_on(curve, 0.1 + 0.8 * u) + aside - start) * left
        at, away = at + (end - at) * arrived, left - arrived
        body, backing = "", 1 - ramp(u, 0.66, 0.8) * (verb == "add")
        for chunk in chunks:
            terms, y = self.run.terms[move.terms[move.chunks.index(chunk)]], (chunk - chunks[0]) * rows["pitch"] - h / 2
            body += self.bar(terms, -w / 2, y, backing) + path("edge", box(-w / 2, y, w, rows["tall"]))
        if verb == "add" and self.run.data["op"] in ("max", "min"):
            verb = self.run.data["op"]
        lift, words = h * rows["shrink"] / 2, verb if verb and self.whole else f"{verb} {self.label(move)}".strip()
        tag = "".join(
            text(kind, 0, lift + 13 if aside.imag > 0.01 else -lift - 5, words, self.font)
            for kind in ("tag halo", "tag")
        )
        body = f'<g transform="scale({1 + (rows["shrink"] - 1) * away:.3f})">{body}</g>'
        return f'<g transform="translate({xy(at)})">{body}<g opacity="{away**3:.2f}">{tag}</g></g>'
