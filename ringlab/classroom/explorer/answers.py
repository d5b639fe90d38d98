"""What the explorer says: its answer in a sentence, and the numbers per rank as a table, both as HTML."""

from html import escape

from ...timing import cost
from ...verdicts import Interrupted, RinglabError
from ...verdicts.units import BUFFERS, in_unit, short
from .state import SLOWER


def answer(exploration):
    """The sentences under the knobs, as HTML: what is going on, or what came of the setup that is shown."""
    if exploration.wrong is not None:
        return _verdict(exploration.wrong)
    if exploration.state == "stopping":
        return "Stopping…"
    if exploration.state == "running":
        return "Running. You can stop it, or kill one of its ranks."
    outcome = exploration.outcome
    if isinstance(outcome, RinglabError | Interrupted):
        real = exploration.shown.wire != "virtual" == exploration.setup.wire
        return _verdict(outcome) + ("<br>This run used real processes, so that one could be killed." if real else "")
    told = "" if outcome is None else told_of(exploration.shown, outcome, exploration.before)
    return f"{told} <b>The settings have changed: press Run.</b>" if exploration.waits else told


def told_of(setup, run, before):
    """The sentences about a run that ended, compared with the one before it."""
    unit = _unit(setup)
    compared = ""
    if before is not None and _unit(before[0]) == unit and before[0] != setup and before[1].seconds:
        times = float(run.seconds / before[1].seconds)
        compared = f", {short(times)} times as long as before" if short(times) != "1" else ", as long as before"
    model = setup.form(run.wire_dtype.itemsize)
    time = duration(run.seconds, unit) + (
        "" if unit == "round" else " (measured)" if unit == "real" else " (simulated)"
    )
    said = f"<b>{time}</b>{compared}. {_model(setup, model, unit)}{_shares(setup, run)}"
    most = max(run.sent, default=0)
    if setup.nbytes:
        said += f" The busiest rank sends {in_unit(most, BUFFERS)}, {most / setup.nbytes:.3g} times its buffer."
    return f"{said} {escape(run.words[:1].upper() + run.words[1:])}."


def _model(setup, form, unit):
    if form is None:
        why = "choose a network" if setup.network is None else f"there is none for {setup.ranks} ranks"
        return f"No closed form: {why}."
    apart = [f"a link that is {SLOWER} times slower"] if setup.slow is not None else []
    apart += ["a fault"] if setup.fault is not None else []
    but = f", ignoring {' and '.join(apart)}" if apart else ""
    emulated = " (the network is emulated, which adds Python's overhead)" if unit == "real" else ""
    time = duration(form.seconds, "virtual" if setup.network else _unit(setup))
    exact = form.least == form.most == 1
    return f"The model {'says' if exact else 'estimates'} <b>{time}</b>{but}{emulated}."


def _shares(setup, run):
    """What a ring's messages and what its bytes cost, and at how many ranks that is the same."""
    plain = (setup.algorithm, setup.wire, setup.slow, setup.fault) == ("ring", "virtual", None, None)
    if not plain or setup.ranks < 2 or setup.network is None or not setup.size:
        return ""
    network, nbytes = setup.model(), setup.size * run.wire_dtype.itemsize
    starts = 2 * (setup.ranks - 1) * float(network.alpha)
    moving = 2 * (setup.ranks - 1) / setup.ranks * nbytes * float(network.beta)
    equal = float(cost.crossover(nbytes, network.alpha, network.beta))
    same = (
        f"they are equal at P* = {short(equal)} ranks" if equal >= 2 else "at this size, latency dominates for every P"
    )
    return f" Latency term {duration(starts)}, bandwidth term {duration(moving)}: {same}."


def _unit(setup):
    """Whose time a run's seconds are, as a word."""
    return "real" if setup.wire != "virtual" else "virtual" if setup.network is not None else "round"


def duration(seconds, unit="real"):
    """'3.7 µs'; '14 rounds' in the unit "round"."""
    if unit == "round":
        return f"{float(seconds):g} round{'' if seconds == 1 else 's'}"
    return in_unit(seconds).replace("us", "µs")


def _verdict(error):
    """A verdict in a few lines, as notebooks show it."""
    first, *rest = error._render_traceback_()
    name, _, text = first.partition(": ")
    lines = [f"<b>{escape(name)}</b>: {escape(text)}", *(escape(line.strip()) for line in rest)]
    return "<br>".join(lines)


def table(run):
    """Bytes and messages per rank, as an HTML table with a caption and headings."""
    head = "".join(f'<th scope="col">{rank}</th>' for rank in range(run.ranks))
    rows = (("bytes sent", run.sent), ("bytes received", run.received), ("messages sent", run.messages))
    body = "".join(
        f'<tr><th scope="row">{name}</th>{"".join(f"<td>{value:,}</td>" for value in values)}</tr>'
        for name, values in rows
    )
    return (
        '<div class="ringlab-scroll" tabindex="0" role="region" aria-label="Bytes and messages per rank">'
        '<table class="ringlab-ranks"><caption>Bytes and messages per rank</caption>'
        f'<thead><tr><th scope="row">rank</th>{head}</tr></thead><tbody>{body}</tbody></table></div>'
    )


def in_words(name, text):
    """The text alternative of a figure, folded away."""
    return (
        f"<details><summary>The {name} in words</summary>"
        f'<pre tabindex="0" role="region" aria-label="The {name} in words">{escape(text)}</pre></details>'
    )
