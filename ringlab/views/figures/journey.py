"""One chunk's way through all-reduces: every message that carries it, and whose numbers are in it where it lands.

    rl.journey(rl.run("ring"), rl.run("star"), chunk=0)

Ranks across, time down. A solid thread carries a part of the sum, a dashed one the whole sum. However the messages go,
P - 1 of them are needed until somebody has the sum, and P - 1 more to tell the others.
"""

from ...trace.trace import trace_of
from ...utils.wording import plural
from ...verdicts import BadInput
from ..player.still import COLOURS
from ._titles import titled
from .panels import PAPER, Panels, drawing, words

SLOT, ROUND, TOP = 9, 42, 36  # of a square, of a round's height, where the first round begins
MOST = 8  # ranks that have room for a square each


def journey(*runs, chunk=0, title=None):
    """Draw every message that carries one chunk, with ranks across and time running down.

    Parameters
    ----------
    *runs
        Results of `rl.run`, which are drawn side by side.
    chunk
        The number of the chunk to follow.
    title
        What to see in the figure. What follows a newline replaces the subtitle.

    Raises
    ------
    BadInput
        If there is no such chunk, or a run has more than 8 ranks.
    """
    if not runs:
        raise BadInput("a journey needs a run", "give it what rl.run returned")
    panels, lines = [], []
    for trace in [trace_of(run, "a journey") for run in runs]:
        if trace.ranks > MOST:
            raise BadInput(f"a journey has room for {MOST} ranks, not {trace.ranks}", "run it with fewer")
        trace.owner(chunk)  # says when there is no such chunk
        hops, name = _hops(trace, chunk), trace.algorithm.removesuffix("_allreduce")
        whole = sum(complete for *_, complete in hops)
        caption = f"{plural(len(hops), 'message')}: {len(hops) - whole} partial, {whole} complete"
        lines.append(f"{trace.name_of(chunk)} in {name}: {caption}")
        panels.append((name, _picture(trace, chunk, hops, lines[-1]), caption))
    key = "Time runs down. Squares: the ranks whose data the chunk holds. Solid: a partial sum. Dashed: the full sum."
    return Panels("\n".join(lines), panels, title=titled(title, f"The messages that carry chunk {chunk}\n{key}"))


def _hops(trace, chunk):
    """(round, from, to, terms that `to` then holds, whether all of the sum came) of the messages with this chunk."""
    found, everybody = [], list(range(trace.ranks))
    for event, changes in zip(trace.events, trace.changes, strict=True):
        if event.kind == "recv" and chunk in event.chunks:
            came = event.terms[event.chunks.index(chunk)]
            held = dict(changes).get(chunk) or came
            found.append((event.round, event.peer, event.rank, held, sorted(came) == everybody))
    return found


def _picture(trace, chunk, hops, description):
    column = max(56, SLOT * trace.ranks + 16)
    width, end = column * trace.ranks, max((hop[0] for hop in hops), default=0) + 1
    x = [column * (rank + 0.5) for rank in range(trace.ranks)]
    parts = []
    for rank in range(trace.ranks):
        parts.append(words(x[rank], 12, f"rank {rank}"))
        parts.append(f'<path d="M{x[rank]:.1f} {TOP}V{TOP + ROUND * end}" stroke-opacity=".2"/>')
        parts.append(_slots(x[rank], TOP - 15, trace.initial[rank][chunk], trace.ranks))
    for start, src, dst, held, complete in hops:
        top, bottom = TOP + ROUND * start, TOP + ROUND * (start + 1) - 15
        dashes = ' stroke-dasharray="5 4"' if complete else ""
        parts.append(f'<path d="M{x[src]:.1f} {top}L{x[dst]:.1f} {bottom - 3}" stroke-width="2"{dashes}/>')
        parts.append(f'<circle cx="{x[dst]:.1f}" cy="{bottom - 3}" r="3" fill="currentColor" stroke="none"/>')
        parts.append(_slots(x[dst], bottom, held, trace.ranks))
    return drawing(width, TOP + ROUND * end + 4, description, parts)


def _slots(x, y, terms, ranks):
    """A square per rank, in its colour when its numbers are in."""
    left = x - SLOT * ranks / 2
    return "".join(
        f'<rect x="{left + SLOT * rank:.1f}" y="{y}" width="{SLOT}" height="{SLOT}" '
        f'fill="{COLOURS[rank] if rank in terms else PAPER}"/>'
        for rank in range(ranks)
    )
