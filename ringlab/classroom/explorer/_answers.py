"""The three answers in words: a large number, how it has changed, the other algorithm's, and a note."""

from __future__ import annotations

import math
from collections.abc import Callable
from dataclasses import dataclass
from html import escape

from ...verdicts import BadInput, Interrupted, RinglabError
from ...views.scenes.drift_sums import number, percent
from ...views.scenes.units import size_text, time_text
from . import _drift, _runs
from ._cost import break_even, cost_of
from ._setting import Setting


@dataclass(frozen=True)
class Answer:
    """`text` shows `value`, which is None if there is no number. `source` is modelled, simulated or measured."""

    text: str
    value: float | None = None
    source: str = ""
    unit: str = ""
    note: str = ""


def duration(setting: Setting, seconds: float) -> str:
    """A time in the unit that suits it."""
    if setting.counts_rounds:
        return f"{seconds:,g} rounds"
    for unit, length in (("days", 86400), ("h", 3600), ("min", 60)):
        if seconds >= 2 * length:
            return f"{number(seconds / length, 3)} {unit}"
    return time_text(seconds)


def _steps(setting: Setting) -> Answer:
    found = cost_of(setting)
    text = f"{found.rounds:,} round{'s' * (found.rounds != 1)}, {size_text(found.sent)}"
    note = ""
    if setting.nbytes:
        share = number(found.sent / setting.nbytes, 4)
        note = f"The busiest rank sends {share} × its buffer of {size_text(setting.nbytes)}."
    return Answer(text, found.sent, found.source, "per rank", note)


def _time(setting: Setting) -> Answer:
    found, network = cost_of(setting), setting.network
    text, note = duration(setting, found.seconds), ""
    if not found.exact:
        sign = "≲" if setting.fault.injected else "≈"  # other ranks' work may hide some of a delay
        text = f"{sign} {text}"
    if fault := setting.fault.on(setting.ranks):
        note = f"{str(fault).capitalize()}."
    elif found.seconds and network.plain and network.ports == 1 and not network.multiport and network.beta:
        latency = min(1, found.rounds * float(network.alpha) / found.seconds)
        note = f"Latency is {percent(latency)} of this time."
        if even := break_even(setting):
            note += f"\n{even[0].label.capitalize()} wins below {number(even[1], plain=1e-15)} parameters."
    return Answer(text, found.seconds, found.source, note=note)


def _error(setting: Setting) -> Answer:
    if setting.dtype == "int32":
        return Answer("none", note="Integers are added without rounding.")
    error = _drift.error_of(setting.algorithm, setting.ranks, setting.dtype)
    if not math.isfinite(error):
        return Answer("overflow", source="simulated", note=f"A sum is too large for {setting.dtype}.")
    note = "Relative error of a sum of sampled GPT-2 gradients."
    if setting.ranks > _drift.recorded_ranks():
        note = "Relative error on GPT-2 and synthetic gradients."
    if lost := _drift.underflow(setting.ranks, setting.dtype):
        note += f" {percent(lost)} of them underflow."
    if lost >= 0.1:
        scaled = _drift.error_of(setting.algorithm, setting.ranks, setting.dtype, scaled=True)
        note = f"{percent(lost)} of the sampled gradients underflow. With loss scaling, the error is {percent(scaled)}."
    return Answer(percent(error), error, "simulated", note=note)


ANSWERS: dict[str, Callable[[Setting], Answer]] = {"Steps": _steps, "Time": _time, "Drift": _error}


def answers_of(setting: Setting) -> dict[str, Answer]:
    """The answers by their titles. One that has no number says why."""
    if setting.algorithm.own or setting.fault.fatal:
        if failure := _runs.failure_of(_runs.example(setting)[1]):
            return _failed(setting, failure)
    answers = {}
    for title, answer in ANSWERS.items():
        try:
            answers[title] = answer(setting)
        except BadInput as error:
            answers[title] = Answer("–", note=str(error))
        except RinglabError as error:
            return _failed(setting, error)
    return answers


def _failed(setting: Setting, error: RinglabError) -> dict[str, Answer]:
    source = "measured" if setting.fault.fatal else "simulated"
    advice = "The sum needs the input of every rank."
    if setting.algorithm.own and not setting.fault.fatal:
        advice = "rl.check finds the first mistake in your function."
    return {
        "Steps": Answer(error.verdict.replace("_", " ").lower(), source=source),
        "Time": Answer("no result", note=f"{error.verdict}: {error}"),
        "Drift": Answer("no result", note=advice),
    }


def change(now: Answer, before: Answer | None) -> tuple[str, str]:
    """The factor by which an answer has changed, and its previous value.

    >>> change(Answer("2 s", 2), Answer("4 s", 4))
    ('× 0.5', 'was 4 s')
    """
    if before is None or before.value is None:
        return "", ""
    if now.text == before.text:
        return "", "unchanged"
    factor = ""
    if now.value and before.value:
        ratio = now.value / before.value
        if ratio < 0.095:
            factor = f"× 1/{number(1 / ratio)}"
        elif abs(ratio - 1) > 0.005:
            factor = f"× {number(ratio, 3 if 1 < ratio < 1.5 else 2)}"
    return factor, f"was {before.text}"


def heading(title: str, now: Answer, before: Answer | None, rival: str, then: str) -> str:
    """The top of an answer's card, as HTML. `then` names the previous setting, where there is room."""
    factor, previous = change(now, before)
    if factor and title == "Steps":
        factor = f"bytes {factor}"
    if previous.startswith("was") and title == "Steps":
        previous += then
    return (
        f'<div class="ringlab-headline"><b>{title}</b> '
        f'<strong style="font-size:22px">{escape(now.text)}</strong> <span>{now.unit}</span> '
        f"<small>{now.source}</small></div>"
        f'<div class="ringlab-compared"><span><mark>{factor}</mark> {escape(previous)}</span> '
        f"<span>{escape(rival)}</span></div>"
    )


def measurement(setting: Setting, wire: str) -> str:
    """Run as much of the setting as fits on real processes, and describe the result."""
    small = _runs.fitted(setting)
    what = f"{small.ranks} processes with {small.size:,} {small.dtype} parameters each"
    if small != setting:
        what += " (reduced to fit this machine)"
    results = []
    for one in dict.fromkeys([small, small.rival]):
        try:
            run = _runs.measure(one, wire)
        except (RinglabError, Interrupted) as error:
            return f"On {what}, {one.algorithm.label} did not finish: {error}"
        if run.verdict is not None:
            return f"On {what}, {one.algorithm.label} gave a wrong result: {run.verdict}"
        results.append(f"{one.algorithm.label} {time_text(run.seconds)}")
    links = "the chosen network or its slow link" if setting.fault.slow else "the chosen network"
    adding = ""
    if setting.nbytes < 4 * setting.size:
        adding = f" NumPy adds {setting.dtype} in software, which is much slower than fp32."
    return (
        f"Measured on {what}: {', '.join(results)} (median of three runs). Every rank held the sum. "
        f"These ran over this machine's {wire} "
        f"transport, not {links}, so they are not comparable with Time.{adding}"
    )
