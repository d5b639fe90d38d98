"""Backward and all-reduces on one axis of time: a logged step, or the model's, with what nothing hides outlined."""

from ...utils.format_units import in_mib
from ...utils.wording import plural
from ..palette import PHASES, TITLE_WEIGHT, tint
from ._titles import titled
from .figures import INK, Figure, layout, literal, title
from .slider import one_at_a_time, slider

COMPUTING, REDUCING = tint(PHASES["backward"], 0.6), tint(PHASES["all_reduce"], 0.6)
BACKWARD, HIDDEN, EXPOSED = KINDS = ("backward", "hidden all-reduce", "exposed all-reduce")
LOOKS: dict = {
    BACKWARD: {"color": COMPUTING, "line": {"color": "#ffffff", "width": 1}},
    HIDDEN: {"color": REDUCING, "line": {"color": "#ffffff", "width": 1}},
    EXPOSED: {"color": tint(PHASES["all_reduce"], 0.1), "line": {"color": PHASES["all_reduce"], "width": 2}},
}


def of_logs(logs, finding=None):
    """The Figure of {name: [(kind, bucket, start, end), ...]}: a compute lane and a network lane for each name."""
    bars, lanes, lines, ends = [], [], [], {}
    for name, log in logs.items():
        compute, network = f"{literal(name)}: compute", f"{literal(name)}: network"
        lanes += [" " * len(lanes)] * bool(lanes) + [compute, network]  # an empty lane between two logs
        origin = min(start for _, _, start, _ in log)
        spans = [(kind, bucket, start - origin, end - origin) for kind, bucket, start, end in log]
        computing = [span[1:] for span in spans if span[0] == BACKWARD]
        bars += [_bar(BACKWARD, compute, *span) for span in computing]
        overlaps, ends[network] = False, 1e3 * max(span[3] for span in spans)
        for bucket, start, end in (span[1:] for span in spans if span[0] != BACKWARD):
            hidden_until = max((b for _, a, b in computing if a < end and start < b), default=start)
            overlaps |= hidden_until > start
            bars += _split(network, bucket, start, end, hidden_until, None)
        lines.append(f"{name}: communication {'overlaps' if overlaps else 'does not overlap'} with the backward pass")
    head, height = titled(finding, "Backward pass and all-reduces, numbered by bucket"), 150 + 28 * len(lanes)
    drawn = _layout(head, lanes, "time (ms)", height)
    drawn["annotations"] = [_note(end, lanes[::-1].index(lane), f"{end:.0f} ms") for lane, end in ends.items()]
    drawn["xaxis"]["range"], drawn["margin"]["r"] = [0, 1.01 * max(ends.values(), default=0) or 1], 76
    drawn["yaxis"] |= {"range": [-0.5, len(lanes) - 0.5], "showgrid": False}
    return Figure("\n".join(lines), _traces(bars), drawn)


def _note(ms, lane, text):
    """Bold text to the right of a time, in a lane counted from the bottom."""
    place = {"x": round(ms, 4), "y": lane, "xanchor": "left", "xshift": 4}
    return {**place, "text": text, "showarrow": False, "font": {"color": INK, "weight": TITLE_WEIGHT}}


def of_timelines(timelines, label, names, active=0, head="the model", finding=None):
    """The Figure of several `buckets.Timeline`s, one at a time, chosen by a slider `label` with `names`."""
    groups, words = [], []
    for name, one in zip(names, timelines, strict=True):
        made, bars = 0.0, []
        for bucket, sent in enumerate(one.buckets):
            bars.append(_bar(BACKWARD, "compute", bucket, made, float(sent.ready)))
            bars += _split("network", bucket, float(sent.start), float(sent.end), float(one.backward), sent.nbytes)
            made = float(sent.ready)
        groups.append(_traces(bars, numbered=len(one.buckets) <= 40))
        count = plural(len(one.buckets), "bucket")
        words.append(f"{name}: {count}, {1e3 * float(one.exposed):.1f} ms exposed")
    traces, shown = one_at_a_time(groups, active)
    steps = []
    for change, said, one in zip(shown, words, timelines, strict=True):
        # One scale for all, except that a much slower setting must not squeeze the others into a corner.
        end = max(float(other.seconds) for other in timelines if other.seconds <= 1.5 * one.seconds)
        text = titled(finding, f"{head}, {said}")
        if finding and "\n" in finding:
            text = f"{finding} Bucket size {said}."
        waits = [_note(1e3 * float(one.backward), 1, f"waits {1e3 * float(one.exposed):.0f} ms")]
        steps.append((change, {"title.text": text, "xaxis.range": [0, 1.02e3 * end], "annotations": waits}))
    first = steps[active][1]
    drawn = _layout(first["title.text"], ["compute", "network"], "time since the start of the backward pass (ms)", 350)
    drawn["xaxis"]["range"], drawn["annotations"] = first["xaxis.range"], list(first["annotations"])
    drawn["yaxis"]["showgrid"] = False
    drawn["sliders"] = [slider(label, names, steps, active)]
    return Figure("\n".join([head, *words]), traces, drawn)


def _layout(head, lanes, time, height):
    look = layout(head, title(time), {"type": "category", "categoryorder": "array", "categoryarray": lanes[::-1]})
    return {
        **look,
        "height": height,
        "barmode": "overlay",
        "bargap": 0.15,
        "uniformtext": {"mode": "hide", "minsize": 12},  # better no number than one that nobody can read
    }


def _bar(kind, lane, bucket, start, end, nbytes=None):
    size = "" if nbytes is None else f", {in_mib(nbytes)}"
    hover = f"bucket {bucket}{size}<br>{kind}: {1e3 * start:.2f} to {1e3 * end:.2f} ms"
    return kind, lane, str(bucket), 1e3 * start, 1e3 * (end - start), hover


def _split(lane, bucket, start, end, over, nbytes):
    """An all-reduce as up to two bars: before and after `over`, when backward is over."""
    cut = min(max(start, over), end)
    parts = [(HIDDEN, start, cut), (EXPOSED, cut, end)]
    return [_bar(kind, lane, bucket, a, b, nbytes) for kind, a, b in parts if b > a]


def _traces(bars, numbered=True):
    """One trace for each kind of bar, also for those that do not occur: the legend stays."""
    traces = []
    for kind in KINDS:
        mine = [bar for bar in bars if bar[0] == kind]
        _, lanes, buckets, starts, lengths, hovers = zip(*mine) if mine else [()] * 6
        traces.append(
            {
                "type": "bar",
                "orientation": "h",
                "name": kind,
                "y": list(lanes) or [bar[1] for bar in bars[:1]],
                "base": [round(start, 4) for start in starts] or [0],
                "x": [round(length, 4) for length in lengths] or [None],
                "text": list(buckets) if numbered else None,
                "textposition": "inside",
                "insidetextanchor": "middle",
                "textangle": 0,
                "textfont": {"color": "#141416"},
                "hovertext": list(hovers),
                "hoverinfo": "text",
                "marker": dict(LOOKS[kind]),
            }
        )
    return traces
