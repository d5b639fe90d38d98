"""Two things to learn from the rows of a bench: how they differ from former ones, and how times grow.

Absolute times of two days say little on a shared machine. So each of ours is also set against the peer that was
measured beside it, then and now: that ratio is what a change of ours moves.
"""

import itertools
import math

from ...utils.format_units import size_text, time_text
from ...utils.stored_files import read_json
from ...utils.wording import plural
from ...verdicts import BadInput
from .rows import Row
from .table import VERSION

KEY = ("ranks", "nbytes", "who", "buffers", "algorithm")
MIN_SECONDS, MAX_SECONDS = 1e-15, 1e9


def read(path):
    """The rows that `ringlab bench --json` saved, by their key; BadInput when the file has none."""
    saved = read_json(path, "benchmark file", version=VERSION)
    rows = [_row(fields) for fields in saved] if isinstance(saved, list) else []
    found = {tuple(getattr(row, name) for name in KEY): row for row in rows if row}
    if not found:
        raise BadInput(f"{path} has no rows of a bench", "save some: ringlab bench --json FILE")
    return found


def _row(fields):
    """The Row of a saved object, or None if it is not a usable measurement."""
    try:
        row = Row(**{name: fields[name] for name in Row._fields if name in fields})
        timed = all(MIN_SECONDS <= seconds <= MAX_SECONDS for seconds in (row.seconds, *row.turns))
    except TypeError:
        return None
    return row if timed and all(isinstance(getattr(row, name), (int, str)) for name in KEY) else None


def changes(rows, former):
    """Lines of text: each row beside the former one of the same name, now divided by then; below 1 it is quicker."""
    lines = ["now / then, below 1 it is quicker; behind it the same for its ratio to each peer"]
    for row in rows:
        then = former.get(tuple(getattr(row, name) for name in KEY))
        if then is None:
            continue
        peers = [other for other in rows if (other.ranks, other.nbytes) == (row.ranks, row.nbytes)]
        ratios = []
        for peer in peers:
            before = former.get(tuple(getattr(peer, name) for name in KEY))
            if before is not None and peer.who == peer.algorithm != row.algorithm:
                ratio = row.over(peer) / then.over(before)
                ratios.append(f"{ratio:.2f} / {peer.who}")
        name = f"{plural(row.ranks, 'rank')} {size_text(row.nbytes):>8} {row.who:<8}{row.buffers:<9}"
        times = f"{time_text(then.seconds):>9} -> {time_text(row.seconds):>9}  {row.seconds / then.seconds:.2f}"
        lines.append(f"{name}{times}  {', '.join(ratios)}{_which(row.algorithm, row.who, rows)}".rstrip())
    if len(lines) == 1:
        return ["the former bench has no row of the same ranks, size and wire"]
    return lines


def growth(rows):
    """Lines of text: the slope of time against size, on logarithmic axes, of all that was measured at several sizes.

    0 where a message's price is all, 1 where every byte costs the same, more where memory gets slower.
    """
    return _slopes(rows, "nbytes", "ranks", "growth with size (0: messages cost, 1: bytes cost)")


def growth_with_ranks(rows):
    """The same against the number of ranks; ranks that share cores add 1 to the slope of their algorithm."""
    return _slopes(rows, "ranks", "nbytes", "growth with ranks (0: more cost nothing, 1: twice as many, twice as long)")


def _slopes(rows, along, fixed, title):
    """A line for each contender and value of the field `fixed`, with its slopes `along` another field."""
    series: dict = {}
    for row in rows:
        if getattr(row, along):
            key = getattr(row, fixed), row.who, row.buffers, row.algorithm
            series.setdefault(key, []).append((getattr(row, along), row.seconds))
    lines = []
    for (value, who, buffers, algorithm), points in series.items():
        slopes = [
            f"{math.log(later / sooner) / math.log(large / small):.2f} to {_text(along, large)}"
            for (small, sooner), (large, later) in itertools.pairwise(sorted(points))
            if large > small and sooner > 0
        ]
        if slopes:
            lines.append(f"  {_text(fixed, value)} {who} {buffers}{_which(algorithm, who, rows)}: {', '.join(slopes)}")
    return [title, *lines] if lines else []


def _text(field, value):
    return plural(value, "rank") if field == "ranks" else size_text(value)


def _which(algorithm, who, rows):
    """The algorithm behind a blank, where several of ours were measured."""
    ours = {row.algorithm for row in rows if row.algorithm != row.who}
    return f" {algorithm}" if len(ours) > 1 and algorithm != who else ""
