"""Two runs on one clock, for the still picture: their scenes at any time, and their time bars."""

import itertools
from collections.abc import Iterator, Sequence

from .scene import Replay, Scene, Stop
from .shapes import box, path, shortened, text

LANE = 48  # height of a time bar with its title


def at_time(run: Replay, now: float) -> Scene:
    """The moment `now`, in microseconds. A message that is asked for late waits at the end of its link."""
    if now >= run.span:
        return run.at_stop(run.stops[-1])._replace(now=now)
    held, moves, flights = run.holds[0].copy(), [], []
    for move in sorted(run.moves, key=lambda move: move.times[3] or 0):
        sent, left, asked, got = move.times
        if move.landing and got <= now:
            for chunk, number in move.landing[3]:
                held[move.dst * run.chunks + chunk] = run.terms[number]
        elif sent <= now:
            arrives = got if asked is not None and asked <= left else left
            moves.append(move)
            flights.append((now - sent) / (arrives - sent) if now < arrives else 0.78)
    done = min((move.round for move in moves), default=0)
    return Scene(Stop("round", done), done, held, moves, flights, now)


def round_ends(run: Replay) -> list[float]:
    """When the last message of each round has arrived, in microseconds."""
    ends = [0.0] * run.rounds
    for move in run.moves:
        ends[move.round] = max(ends[move.round], move.times[3] or move.times[1])
    return [max(ends[: t + 1]) for t in range(run.rounds)]


def lanes(
    runs: Sequence[Replay], titles: Sequence[str], now: float, width: float, slide: bool = False
) -> Iterator[str]:
    """A bar per run, with a segment per round, filled up to `now`."""
    scale, (lane, thick) = (width - 78) / max(run.span for run in runs), (34, 13) if slide else (LANE, 24)
    for i, (run, title) in enumerate(zip(runs, titles, strict=True)):
        y, ends = lane * (i + 1) - thick - 2, [scale * end for end in round_ends(run)]
        spans = [(a, b - a - min(2, (b - a) / 4)) for a, b in itertools.pairwise([0, *ends])]
        past = "".join(box(a, y, min(w, scale * now - a), thick) for a, w in spans if a < scale * now)
        colour = f' fill="{run.data["colour"]}"'
        yield path("time", "".join(box(a, y, w, thick) for a, w in spans), f'{colour} opacity=".3"')
        yield path("time", past, colour) + path("tick", f"M{scale * now:.1f} {y - 2}v{thick + 6}")
        yield text("start heading", 0, y - 6, f"{shortened(run.data['name'], 48)}: {title}")
        yield text("start say bold", scale * run.span + 6, y + thick / 2 + 5, micro(run.span))
    clocks = {"simulated" if run.data["clock"] == "virtual" else "measured" for run in runs}
    clock = clocks.pop() if len(clocks) == 1 else "mixed clocks"
    x, y = min(max(scale * now, 70), width - 70), lane * len(runs) + (15 if slide else 18)
    yield text("bold", x, y, f"{micro(now)} ({clock})")


def micro(us: float) -> str:
    """Microseconds, in the unit that suits them."""
    if us < 1000:
        return f"{float(f'{us:.3g}'):g} µs"
    return f"{us / 1000:.{2 if us < 1e4 else 1}f} ms" if us < 1e6 else f"{us / 1e6:.2f} s"
