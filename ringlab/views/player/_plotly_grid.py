"""A run as an animated Plotly figure: a grid of ranks by chunks, with an arrow for each chunk that is sent.

The figure has two traces, the grid and the arrows, and one shape, the outlines of the complete chunks. A frame holds
only their data, so that whatever a user restyles or adds stays as the animation plays.
"""

import functools
import textwrap
from collections import defaultdict
from collections.abc import Sequence

import numpy as np
import plotly.graph_objects as go

from ...trace._numbers import UNKNOWN, Array
from ...trace._tables import _phase_name
from ...trace.events import Event, slots
from ...trace.trace import Trace
from ...utils.wording import plural
from ...verdicts import BadInput
from .._heading import literal
from .._plotly import CLEAR, FAINT, PAGE, TITLE, Spec, plotly_figure
from ..palette import BLUE, GREEN, GREY, NEUTRALS, PHASES, shade, tint
from .encoding import DRAWN, _phases, _unseen

MAX_ROUNDS = 500
MAX_CELLS = 150_000  # over all frames
LABELLED = 12  # ranks up to which a cell has room for its value
BESIDE_VALUE, WHOLE_CELL = (0.26, 0.22), (-0.4, 0.8)  # where arrows run: the offset from a cell's centre, and the width
JUMP = {"mode": "immediate", "frame": {"duration": 0, "redraw": True}, "transition": {"duration": 0}}
PLAY = {**JUMP, "frame": {"duration": 1200, "redraw": True}, "fromcurrent": True}
_slots = functools.lru_cache(4096)(slots)  # most chunks stay the same from frame to frame


def grid_figure(trace: Trace, opening_round: int | None, follow: int | None, title: str) -> go.Figure:
    """A figure with one frame for the start, and one for the end of each round."""
    _check_size(trace)
    trace.need_whole()
    chunks = range(trace.nchunks) if follow is None else [follow]
    frames: list[Spec] = []
    names = _frame_names(trace)
    for round, name in enumerate(trace._with_progress(names, "drawing the frames", "frames"), start=-1):
        data = [_cells(trace, round, chunks), _arrows(trace, round, chunks)]
        frames.append({"name": name, "data": data, "traces": [0, 1], "layout": _outlines(trace, round, chunks)})
    active = 0 if opening_round is None else opening_round + 1
    layout = {**_page(trace, chunks, title), **_controls(names, active), **frames[active]["layout"]}
    font = {**PAGE["font"], "size": 16}
    figure = plotly_figure(frames[active]["data"], layout, frames, font=font)
    _style(figure, trace, chunks)
    return figure


def _check_size(trace: Trace) -> None:
    cells = trace.ranks * trace.nchunks * (trace.rounds + 1)
    if trace.ranks > DRAWN or trace.rounds > MAX_ROUNDS or cells > MAX_CELLS:
        raise BadInput(
            f"a run of {trace.ranks:,} ranks and {trace.rounds:,} rounds is too large for a Plotly animation",
            f"the limits are {DRAWN} ranks, {MAX_ROUNDS} rounds and {MAX_CELLS:,} cells over all frames",
            "use fewer ranks, or display rl.show(run) itself",
        )


def _frame_names(trace: Trace) -> list[str]:
    names = ["start"]
    for round, letter in enumerate(_phases(trace, _unseen(trace))):
        name = f"round {round}"
        phase = _phase_name(trace, round)
        if phase and letter != "v":  # as in the player, a round that only moves data has no phase
            name += f", {phase}"
        names.append(name)
    return names


def _cells(trace: Trace, round: int, chunks: Sequence[int]) -> Spec:
    """How many ranks' inputs each chunk holds after a round, and its first element."""
    shape = trace.ranks, len(chunks)
    counts = np.full(shape, None)
    labels = np.full(shape, "", object)
    hovers = np.full(shape, "", object)
    held = trace.holds(round) if trace.provenance else None
    for rank in range(trace.ranks):
        values = _values(trace, rank, round)
        for column, chunk in enumerate(chunks):
            lines = [f"rank {rank}, {trace.name_of(chunk)}"]
            if held and held[rank][chunk] is not None:
                counts[rank, column] = len(set(held[rank][chunk]))
                lines.append(f"inputs: {_slots(held[rank][chunk], trace.ranks)}")
            if values[chunk].size:
                first = values[chunk][0].item()
                labels[rank, column] = _short(first)
                lines.append(f"first element: {first}")
                if not held:  # Plotly hides a heat map without any z, and its labels with it
                    counts[rank, column] = 0
            hovers[rank, column] = "<br>".join(lines)
    return {"type": "heatmap", "z": counts.tolist(), "text": labels.tolist(), "hovertext": hovers.tolist()}


def _outlines(trace: Trace, round: int, chunks: Sequence[int]) -> Spec:
    """A box in each cell that holds every rank's input exactly once, as the layout of a frame."""
    everybody = list(range(trace.ranks))
    x, y = (0.48, 0.44) if trace.ranks <= LABELLED else (0.36, 0.33)  # from a cell's centre to its box
    path = "M0,0"
    for rank, held in enumerate(trace.holds(round) if trace.provenance else ()):
        for chunk in chunks:
            if sorted(held[chunk] or ()) == everybody:
                path += f"M{chunk - x:g},{rank - y:g}H{chunk + x:g}V{rank + y:g}H{chunk - x:g}Z"
    # The unknown template item hides the shape in any other figure to which a user copies the frames.
    return {"shapes": [{"path": path, "templateitemname": "complete"}]}


def _values(trace: Trace, rank: int, round: int) -> Sequence[Array]:
    """The recorded first elements of each chunk. `trace.buffers` would build the whole buffers."""
    if trace._recorded is None:
        return [UNKNOWN] * trace.nchunks
    values: Sequence[Array] = trace._recorded.numbers.held(rank, trace.by_rank(rank), round)
    return values


def _short(value: complex) -> str:
    if not value.imag and abs(value) < 1e8 and value.real % 1 == 0:  # the digits of a default sum name its inputs
        return f"{value.real:.0f}"
    return f"{value:.4g}"


def _arrows(trace: Trace, round: int, chunks: Sequence[int]) -> Spec:
    """Three points for each arrow: its sender, its receiver and a gap. Unknown contents go beside the grid."""
    columns = defaultdict(list)
    for event, _ in trace._rows_in(round):
        if event.kind != "send":
            continue
        if not event.chunks and len(chunks) == trace.nchunks:
            columns[trace.nchunks].append(event)
        for chunk in sorted(set(event.chunks or ()).intersection(chunks)):
            columns[chunk].append(event)

    arrows: Spec = {"type": "scatter", "x": [], "y": [], "hovertext": [], "marker": {"symbol": []}}
    arrows["uid"] = f"messages{round}"  # or Plotly reuses the lines, which stay invisible if their fade-in is cut short
    for column, sends in columns.items():
        offset, width = WHOLE_CELL
        if trace.ranks <= LABELLED and column < trace.nchunks:
            offset, width = BESIDE_VALUE
        lanes = _lanes(sends)
        for send, lane in zip(sends, lanes):
            x = column + offset + width * (lane + 0.5) / (max(lanes) + 1)
            words = f"rank {send.rank} → rank {send.peer}, {plural(send.nbytes, 'byte')}"
            arrows["x"] += [x, x, None]
            arrows["y"] += [send.rank, send.peer, None]
            arrows["hovertext"] += [words, words, ""]
            arrows["marker"]["symbol"] += ["line-ew", "arrow", "line-ew"]  # without an outline, "line-ew" is not drawn
    return arrows


def _lanes(sends: Sequence[Event]) -> list[int]:
    """For each arrow of one column, the first lane in which it touches no other."""
    taken: dict[int, set[int]] = defaultdict(set)
    lanes = []
    for send in sends:
        top, bottom = sorted((send.rank, send.peer))
        rows = set(range(top, bottom + 1))
        lane = 0
        while taken[lane] & rows:
            lane += 1
        taken[lane] |= rows
        lanes.append(lane)
    return lanes


def _style(figure: go.Figure, trace: Trace, chunks: Sequence[int]) -> None:
    grid, arrows = figure.data
    grid.update(name="chunks", x=list(chunks), y=list(range(trace.ranks)), xgap=1, ygap=1, hoverinfo="text")
    most = max(2, trace.ranks)
    edge = 1 - 0.5 / (most - 1)  # half way between all inputs and all but one
    scale = [(0, tint(BLUE, 0.12)), (edge, tint(BLUE, 0.6)), (edge, tint(GREEN, 0.7)), (1, tint(GREEN, 0.7))]
    grid.update(zmin=1, zmax=most, colorscale=scale)
    grid.colorbar.update(title="inputs held", dtick=max(1, trace.ranks // 4), thickness=14, outlinewidth=0)
    grid.colorbar.update(title_side="right", len=0.8, y=0, yanchor="bottom")  # below the legend of an added trace
    grid.update(showscale=trace.provenance)
    arrows.update(name="messages", mode="lines+markers", hoverinfo="text", showlegend=False)
    arrows.update(line_color=shade(PHASES["send"]), marker_size=7, marker_angleref="previous", marker_line_width=0)
    outlines = figure.layout.shapes[0]
    outlines.update(name="complete", visible=True, line_color=NEUTRALS["ink"], line_width=1.5)
    if trace.ranks <= LABELLED:
        outlines.update(line_width=2.5)
        grid.update(texttemplate="%{text}" + 3 * "\N{NO-BREAK SPACE}", xgap=3, ygap=3)  # clear of the arrows
        arrows.update(marker_size=12)


def _page(trace: Trace, chunks: Sequence[int], title: str) -> Spec:
    head, _, subtitle = title.partition("\n")
    head = head or f"{trace.algorithm} on {plural(trace.ranks, 'rank')}"
    lines = [literal(line) for line in textwrap.wrap(subtitle or _key(trace), 56)]
    below = {"text": "<br>".join(lines), "font": {"weight": 400}}
    top = 92 + 26 * len(lines)  # room for a font of 22 px
    named = chunks[:: 1 + len(chunks) // 17]
    right = chunks[-1] + 0.5
    if not all(event.chunks for event in trace.events):
        right += 1
    bare = {"showgrid": False, "zeroline": False, "ticks": "", "automargin": True}
    ticks = {"tickvals": list(named), "ticktext": [trace.name_of(chunk) for chunk in named]}
    return {
        "title": {**TITLE, "text": literal(head), "subtitle": below},
        "xaxis": {**bare, **ticks, "side": "top", "range": [chunks[0] - 0.5, right]},
        "yaxis": {**bare, "tickprefix": "rank ", "dtick": 1 + trace.ranks // 13, "range": [trace.ranks - 0.5, -0.5]},
        "margin": {"t": top, "l": 70, "r": 20, "b": 110},
        "height": top + 110 + min(80 + 30 * trace.ranks, 260 + 8 * trace.ranks),
    }


def _key(trace: Trace) -> str:
    sentences = ["Arrows are messages."]
    if trace._recorded is not None and trace.ranks <= LABELLED:
        sentences.append("A number is a chunk's first element after the round.")
    if trace.provenance and not trace._assessment.copies:
        sentences.append("Complete chunks are outlined.")
    if not trace.provenance:
        sentences.append("Which inputs the messages carry is not known.")
    if trace.op == "mean":
        sentences.append("The division comes after the last round.")
    if trace.failure:
        sentences.append("This run failed.")
    elif trace._wrong:
        sentences.append("The result of this run is wrong.")
    return " ".join(sentences)


def _controls(names: list[str], active: int) -> Spec:
    """The slider names the round and its phase, which leaves the title to the user."""
    steps = [{"label": name, "method": "animate", "args": [[name], JUMP]} for name in names]
    slider = {"steps": steps, "active": active, "x": 0, "y": 0, "pad": {"t": 16}, "bgcolor": FAINT}
    slider |= {"font": {"color": CLEAR}, "tickcolor": GREY}  # the labels are too long for its ticks
    slider["currentvalue"] = {"font": {"color": PHASES["send"], "weight": 700}, "xanchor": "right", "offset": 16}
    play = {"label": "Play", "method": "animate", "args": [None, PLAY]}
    pause = {"label": "Pause", "method": "animate", "args": [[None], JUMP]}
    menu = {"type": "buttons", "buttons": [play, pause], "direction": "right", "showactive": False}
    menu |= {"x": 0, "y": 0, "xanchor": "left", "yanchor": "top", "pad": {"t": 10}}
    menu |= {"bgcolor": "white", "font": {"color": "black"}}  # Plotly makes a button light under the pointer
    return {"sliders": [slider], "updatemenus": [menu]}
