"""A player's animation as a function of time, for `save`: which frame is shown when, and with which caption."""

import bisect
import functools
import itertools
import re
import textwrap
from collections.abc import Sequence

from ...utils import validate
from ...verdicts import BadInput
from .captions import Captions, race_sentence
from .race import at_time, round_ends
from .scene import Data, Replay, Stop
from .still import LETTERS, STYLE, draw, opening_stop, plan_of

FLIGHT, ROUND, PAUSE = 1.6, 3.0, 2.5  # seconds: a message on its way, a whole round, a stop between rounds
WHOLE, QUICKEST = 24.0, 0.2  # a long run is played in about this time, but no round faster than this
RACE = 12.0  # seconds for two runs on one clock


def stops_of(runs: Sequence[Replay]) -> list[Stop]:
    """Where a player of one or two runs stops. Two runs do not stop between their phases."""
    longest = max(runs, key=lambda run: run.rounds)
    return [stop for stop in longest.stops if len(runs) == 1 or stop.kind != "turn"]


class Playback:
    """One or two runs from start to end. Steps are the stops of the longest run, numbered as in the live player."""

    def __init__(self, runs: Sequence[Replay], options: Data, focus: int) -> None:
        self.runs, self.options = runs, {key: value for key, value in options.items() if key != "ask"}
        self.longest = max(runs, key=lambda run: run.rounds)
        self.stops = stops_of(runs)
        self.captions = [
            Captions(run, plan_of(run, options.get("follow")), focus, options.get("follow")) for run in runs
        ]
        self.span = max(run.span for run in runs) if len(runs) > 1 and all(run.span for run in runs) else 0
        pace = min(ROUND, max(QUICKEST, WHOLE / max(1, self.longest.rounds)))
        self.flight = min(FLIGHT, 0.85 * pace)
        self.starts = [0.0, *itertools.accumulate(pace if stop.kind == "round" else PAUSE for stop in self.stops)]
        self.duration = RACE + 2 * PAUSE if self.span else self.starts[-1]
        self.sentences = [self._sentence(stop) for stop in self.stops]
        self.code = [self._code(stop) for stop in self.stops]
        lines = max(sum(len(textwrap.wrap(line, LETTERS)) for line in text.split("\n")) for text in self.sentences)
        self.room = 2 if self.span else min(4, max(2, lines)), max(map(len, self.code))

    def _sentence(self, stop: Stop) -> str:
        if len(self.runs) == 1:
            return self.captions[0].sentence(stop)
        said = (one.sentence(stop if stop in one.run.stops else one.run.stops[-1]) for one in self.captions)
        return "\n".join(f"{run.data['name']}: {words}" for run, words in zip(self.runs, said, strict=True))

    def _code(self, stop: Stop) -> list[str]:
        """The lines that a check blames, or the send and receive of the followed chunk or the described rank."""
        run, captions = self.runs[0], self.captions[0]
        if len(self.runs) > 1 or stop.kind != "round":
            return list(run.failure.get("code", ())) if len(self.runs) == 1 and stop.kind == "failed" else []
        source = dict(run.data["source"] or ())
        sent, landed = captions.sent_in(stop.round), captions.landed_in(stop.round)
        if captions.follow is None:
            landed = [move for move in landed if move.dst == captions.focus]
            sent = [move for move in sent if move.src == captions.focus]
        else:
            landed = [move for move in landed if captions.follow in move.chunks]
            sent = [move for move in landed[:1] + sent if move.round == stop.round and captions.follow in move.chunks]
        numbers = [move.line for move in sent[:1]]
        numbers += [move.landing[2] for move in landed[:1] if move.landing]
        return [f"line {number}: {source[number].strip()}" for number in numbers if number in source]

    def time_of(self, frame: int | None) -> float:
        """When a step is shown at rest; with None, the step that the player opens on.

        A round of two runs is shown half way through, because its messages are not drawn at rest.
        """
        step = self.stops.index(opening_stop(self.runs, self.options)) if frame is None else validate.as_count(frame)
        if frame is None and step == 0 and len(self.runs) > 1 and self.longest.rounds:  # messages tell two runs apart
            step = 1
            if self.span:
                return float(PAUSE + RACE * 0.75 * min(run.span for run in self.runs) / self.span)
        if step is None or not 0 <= step < len(self.stops):
            advice = f"give a step from 0 (the start) to {len(self.stops) - 1} (the end)"
            raise BadInput(f"frame={validate.shown(frame)} is not a step of this player", advice)
        kind, round = self.stops[step]
        if not self.span and kind == "round" and len(self.runs) > 1:
            return float(self.starts[step] + self.flight / 2)
        if not self.span:
            return float(self.starts[step] + self.flight * (kind == "round") + self.starts[step + 1]) / 2
        if kind == "round":
            begin, end = [0, *round_ends(self.longest)][round : round + 2]
            return float(PAUSE + RACE * (begin + end) / 2 / self.span)
        return 0.0 if kind == "start" else self.duration

    def svg_at(self, seconds: float) -> str:
        """The frame at a time of the playback."""
        if self.span:
            now = self.span * min(1, max(0, (seconds - PAUSE) / RACE))
            scenes, sentence, code = [at_time(run, now) for run in self.runs], race_sentence(self.runs, now), []
        else:
            step = min(len(self.stops), max(1, bisect.bisect_right(self.starts, seconds))) - 1
            stop, u = self.stops[step], (seconds - self.starts[step]) / self.flight
            scenes = [run.at_stop(stop, u if stop.kind == "round" and u < 1 else None) for run in self.runs]
            sentence, code = self.sentences[step], self.code[step]
        labels = [captions.labels(scene) for captions, scene in zip(self.captions, scenes, strict=True)]
        return _with_attributes(
            draw(self.runs, scenes, self.options, labels, sentence.split("\n"), code, self.room, None)
        )


RULES = [
    ({name[1:] for name in names.split(",")}, dict(part.split(":") for part in body.replace("px", "").split(";")))
    for names, body in re.findall(r"([^{}]+)\{(.*?)\}", STYLE)
]


@functools.cache
def _attributes(classes: str) -> str:
    found = {key: value for names, rule in RULES if names & {*classes.split()} for key, value in rule.items()}
    return "".join(f' {key}="{value}"' for key, value in found.items())


def _with_attributes(svg: str) -> str:
    """The picture with attributes in place of its style sheet, which presentation programs ignore."""
    bare = svg.replace(f"<style>{STYLE}</style>", "", 1)
    return re.sub(r'<\w+ class="([^"]*)"', lambda tag: tag[0] + _attributes(tag[1]), bare)
