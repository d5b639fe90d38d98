"""Who talks when in one round of a ring: a lane per link, a box per message, several orders side by side."""

from html import escape

from ...utils.wording import plural
from ..palette import GREEN, NEUTRALS, PHASES, tint
from ._titles import titled
from .figures import Figure, layout, title

GAP = 1.5  # sub-rounds of white between two orders
ROOM = 3.5  # sub-rounds that a name needs in a narrow window, where plotly drops a label that runs over the edge
IDEAL = "ideal"


def turns(orders, head=None):
    """The Figure of `orders`: {name: [(sender, receiver, start, end), ...]}, times in messages, None for what hangs.

    Its text has a line for each sub-round: which messages travel in it.
    """
    links = sorted({(src, dst) for messages in orders.values() for src, dst, *_ in messages or ()})
    boxes, waits, ticks, lines, left = [], [], [], [], 0.0
    for name, messages in orders.items():
        said = "hangs" if messages is None else "nothing is sent"
        messages = messages or []
        last = float(max((m[3] for m in messages), default=0))
        said = plural(int(last), "sub-round") if messages else said
        room = max(last, ROOM)
        ticks.append((left + room / 2, f"{escape(name)}<br>{said}"))
        lines += [f"{name}: {said}", *_by_start(messages)]
        first = left + (room - last) / 2 * (len(orders) > 1)
        for src, dst, start, end in sorted(messages, key=lambda message: (message[2], message[0])):
            boxes.append((_link(src, dst), first + float(start), float(end - start), start))
            if any(other[0] == dst and other[3] == start for other in messages):
                why = f"waits for rank {dst} to finish sending" if start >= 0.4 * last else "waits"
                waits.append((_link(src, dst), first, float(start), why))
        left += room + GAP
    data: dict = {
        "type": "bar",
        "orientation": "h",
        "y": [box[0] for box in boxes],
        "base": [box[1] for box in boxes],
        "x": [box[2] for box in boxes],
        "text": [str(int(box[3]) + 1) for box in boxes],
        "textposition": "inside",
        "insidetextanchor": "middle",
        "textangle": 0,
        "textfont": {"color": "#141416"},
        "hovertemplate": "%{y} in sub-round %{text}<extra></extra>",
        "marker": {"color": tint(PHASES["send"], 0.6), "line": {"color": "#1b1b1f", "width": 1}},
        "showlegend": False,
    }
    waiting = data | dict(zip(("y", "base", "x", "text"), map(list, zip(*waits))))
    waiting |= {"marker": {"color": NEUTRALS["faint"]}, "hovertemplate": "%{y} %{text}<extra></extra>"}
    names, notes, time = [_link(*link) for link in links], [], "time →"
    if len(orders) == 1 and boxes:  # the axis can count the sub-rounds, and a lane shows the round without waiting
        ticks, time = [(k, str(k)) for k in range(0, int(last) + 1, 1 + int(last) // 17)], "time (1 = one message)"
        data |= {"y": [*data["y"], IDEAL], "base": [*data["base"], 0], "x": [*data["x"], 1]}
        data |= {"text": ["sends"] * len(boxes) + [f"all {len(boxes)}"], "hovertemplate": "%{y}<extra></extra>"}
        data["marker"]["color"] = [data["marker"]["color"]] * len(boxes) + [tint(GREEN, 0.6)]
        names.append(IDEAL)
        said = " ← if all ranks could send at once"
        notes = [{"x": 1, "y": 0, "text": said, "xanchor": "left", "showarrow": False}]
    x = {"tickvals": [place for place, _ in ticks], "ticktext": [text for _, text in ticks], "showgrid": False}
    x |= {**title(time), "ticks": "", "zeroline": False, "range": [-0.2, left - GAP + 0.2]}
    y = {
        **title("message, from rank to rank"),
        "type": "category",
        "showgrid": False,
        "categoryorder": "array",
        "categoryarray": names[::-1],
    }
    head = titled(head, "One round of the ring: each orange box is a message, and grey is waiting")
    look = layout(head, x, y, height=160 + 26 * max(len(names), 2), barmode="overlay", annotations=notes)
    look["uniformtext"] = {"mode": "hide", "minsize": 11}
    return Figure("\n".join(lines), [data, waiting] if waits else [data], look)


def _link(src, dst):
    return f"{src} to {dst}"


def _by_start(messages):
    """A line per sub-round: "  1  0>1  2>3"."""
    travel: dict = {}
    for src, dst, start, _ in sorted(messages):
        travel.setdefault(start, []).append(f"{src}>{dst}")
    return [f"  {int(start) + 1}  {'  '.join(travel[start])}" for start in sorted(travel)]
