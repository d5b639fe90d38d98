"""Labels and colours for the series of a figure: the course's colour where a name has one, else an unused one."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence
from itertools import chain
from typing import NamedTuple

from .. import palette
from ..palette import BLUE, BROWN, CYAN, GREEN, OLIVE, ORANGE, PURPLE, ROSE
from ._titles import padded

PALETTE = (BLUE, ORANGE, GREEN, ROSE, PURPLE, BROWN, CYAN, OLIVE)
MAX_LABEL = 120
_MAX_WIDTH = 46  # of a label beside a line, in letters
_NUMBER = r"[-−]?\.?\d(?:\.?\d|[,_ ]\d{3}(?!\d)|[eE][-−+]?\d)*"
# A rate with its unit, a short word, or a part of a longer word, such as "fp16" or "lr=0.1".
_WORD_OR_NUMBER = (
    rf"{_NUMBER} [A-Za-z]+/s|(?<!\S)[!-~]{{1,14}}(?!\S|(?<=\d) \d{{3}})|[A-Za-z]{{1,12}}(?:=?{_NUMBER})?|{_NUMBER}"
)
_PIECE = rf"(?i:with(?:out)? |not? )?(?:{_WORD_OR_NUMBER})|."  # "no overlap" must not be cut to "overlap"


class Look(NamedTuple):
    """A series' colour. `repeat` counts the earlier series that look the same, from which it must be told apart."""

    colour: str
    repeat: int

    @property
    def fill(self) -> str:
        """A lighter shade, for a box that carries dark text."""
        return palette.tint(self.colour, (0.6, 0.3, 0.85)[self.repeat % 3])


def _named(name: str) -> list[str]:
    """Return the colours of the algorithms, formats and phases that a name mentions, in its order."""
    words, found = re.findall(r"[^\W_]+", name), []
    while words:
        length = next((n for n in (3, 2) if palette.colour_of(" ".join(words[:n]))), 1)
        found.append(palette.colour_of(" ".join(words[:length])))
        del words[:length]
    return [colour for colour in found if colour]


def looks(names: Sequence[str], dashed: Collection[str] = ()) -> list[Look]:
    """Return a look for each name. `dashed` names the series that already differ from the others by their line.

    Names such as "ring, fp16" take the colour of their first or their last term, whichever tells more of them apart.

    >>> [look.colour for look in looks(["loss", "ring"])] == [BLUE, palette.ALGORITHMS["ring"]]
    True
    """
    named = [_named(name) for name in names]
    ways = [[colours[end] if colours else None for colours in named] for end in (0, -1)]
    known = max(ways, key=lambda way: len({(colour, name in dashed) for colour, name in zip(way, names)}))
    spare = [colour for colour in PALETTE if colour not in known] or [palette.GREY]
    drawn: list[tuple[str, bool]] = []
    for i, (name, colour) in enumerate(zip(names, known)):
        drawn.append((colour or spare[known[:i].count(None) % len(spare)], name in dashed))
    return [Look(one[0], drawn[:i].count(one)) for i, one in enumerate(drawn)]


def distinct_labels(names: Sequence[object], taken: Collection[str] = ()) -> list[str]:
    """The names in full, on one line each. They are numbered if that leaves two alike."""
    labels = []
    for name in names:
        label = " ".join(str(name).encode(errors="replace").decode().split())
        if len(label) > MAX_LABEL:
            label = "…".join(_ends(label, MAX_LABEL // 2))
        labels.append(label)
    if len({*labels, *taken}) < len(labels) + len(taken):
        return [f"{i}: {label}" for i, label in enumerate(labels, 1)]
    return labels


def label_width(label: str) -> float:
    """Estimate a label's width, in average lower-case letters."""
    broad = sum(char.isupper() or char.isdigit() or not char.isascii() for char in label)
    return len(padded(label)) + 0.15 * broad + 0.5 * sum(map(label.count, "mwMW%+"))


def short_labels(names: Sequence[str]) -> list[str]:
    """Shorten long names. If there is room, each keeps the first and last words in which it differs from another."""
    labels = []
    for name in names:
        first = {_first_difference(name, other) for other in names}
        last = {len(name) - 1 - _first_difference(name[::-1], other[::-1]) for other in names}
        candidates = chain([name], _abridged(name, first | last), _abridged(name, first), _abridged(name, ()))
        labels.append(next(label for label in candidates if label_width(label) <= _MAX_WIDTH))
    return labels if len(set(labels)) == len(labels) else distinct_labels(labels)


def _first_difference(text: str, other: str) -> int:
    same = [a == b for a, b in zip(text, other)]
    return [*same, False].index(False)


def _abridged(text: str, positions: Collection[int]) -> Iterator[str]:
    """Yield ever shorter forms of a text. Each keeps the words at `positions`, and what is near them or near an end."""
    spans = [piece.span() for piece in re.finditer(_PIECE, text, re.DOTALL)]

    def distance(span: tuple[int, int]) -> int:
        start, end = span
        if any(start <= at < end for at in positions):
            return 0
        return min(max(at - start, end - at) for at in (0, *positions, len(text)))

    distances = [distance(span) for span in spans]
    for reach in range(_MAX_WIDTH // 2, -1, -1):
        pieces = [text[start:end] if far <= reach else "…" for (start, end), far in zip(spans, distances)]
        yield re.sub(" *…[ …]*", "…", "".join(pieces))


def _ends(text: str, letters: int, whole: str = _NUMBER) -> tuple[str, str]:
    """Return at most so many letters from each end of a text, without cutting a match of `whole`."""
    cuts = [0, *(piece.end() for piece in re.finditer(f"{whole}|.", text, re.DOTALL))]
    head = max(cut for cut in cuts if cut <= letters)
    tail = min(cut for cut in cuts if cut >= len(text) - letters)
    return text[:head], text[tail:]
