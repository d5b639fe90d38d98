"""Who writes what, and when: a place per rank and chunk, the darker the more often the rank writes that chunk.

rl.writes(rl.run("ring"))
"""

from ...trace.trace import trace_of
from ...views.figures.panels import Panels, drawing, words

WIDE, HIGH, LEFT, TOP = 76, 40, 34, 24  # WIDE: at least


def writes(run):
    """Draw, for each rank and chunk of a run, the rounds in which the chunk is added to (+) or overwritten (=)."""
    trace = trace_of(run, "a map of writes")
    trace.need_provenance()
    trace.need_whole()
    grid = [[[] for _ in range(trace.ranks)] for _ in range(trace.nchunks)]
    for event, changes in zip(trace.events, trace._effects, strict=True):
        came = dict(zip(event.chunks, event.terms, strict=True))
        for chunk, terms in changes:
            grid[chunk][event.rank].append(f"{'=' if came.get(chunk) == terms else '+'}{event.round}")
    names = [trace.name_of(chunk) for chunk in range(trace.nchunks)]
    name = trace.algorithm.removesuffix("_allreduce")
    cells = [[" ".join(times) or "·" for times in row] for row in grid]
    width = max(6, *(len(cell) for row in cells for cell in row))
    lines = [f"{name}: the rounds in which a rank adds to a chunk (+) or replaces it (=)"]
    lines.append(" " * 4 + " ".join(f"rank {rank}".ljust(width) for rank in range(trace.ranks)).rstrip())
    for chunk, row in zip(names, cells):
        lines.append(f"{chunk:4}" + " ".join(cell.ljust(width) for cell in row).rstrip())
    return Panels("\n".join(lines), [(name, _picture(grid, names, lines[0]), "+ adds in this round, = replaces")])


def _picture(grid, names, description):
    ranks = len(grid[0])
    wide = max(WIDE, *(8 * len("  ".join(times)) + 8 for row in grid for times in row))
    most = max(len(times) for row in grid for times in row) or 1
    parts = [words(LEFT + wide * (rank + 0.5), 15, f"rank {rank}") for rank in range(ranks)]
    for chunk, row in enumerate(grid):
        top = TOP + HIGH * chunk
        parts.append(words(LEFT - 8, top + HIGH / 2 + 4, names[chunk], "end"))
        for rank, times in enumerate(row):
            place = f'x="{LEFT + wide * rank + 1}" y="{top + 1}" width="{wide - 2}" height="{HIGH - 2}"'
            shade = 0.3 * len(times) / most
            parts.append(f'<rect {place} rx="3" fill="currentColor" fill-opacity="{shade:.2f}" stroke="none"/>')
            parts.append(words(LEFT + wide * (rank + 0.5), top + HIGH / 2 + 4, "  ".join(times)))
    return drawing(LEFT + wide * ranks + 4, TOP + HIGH * len(grid) + 4, description, parts, colours=False)
