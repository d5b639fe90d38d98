"""The words beside the numbers: one line that keeps each from being misread, and the captions of the figures."""

from __future__ import annotations

from ...timing.closed_forms import WITH_SWITCH
from ...views.scenes.drift_sums import number, percent
from . import _gradients
from ._cost import Cost, break_even
from ._setting import Setting

PATTERNS_ONLY = ("double_tree", *WITH_SWITCH)  # they show who sends what in NCCL, but not how long that takes


def _builtins(setting: Setting) -> set[str]:
    return {setting.algorithm.builtin, setting.beside.builtin}


def steps_caveat(setting: Setting, cost: Cost) -> str:
    """What the rounds and bytes mean."""
    name = setting.algorithm.builtin
    if name in WITH_SWITCH:
        return "The last rank is the switch, with a port per worker."
    if name == "double_tree":
        return "NCCL's takes about 2 log₂ P hops (lesson 15)."
    if name == "two_way_ring":
        return "Rounds are counted with one port per rank."
    if not setting.nbytes:
        return ""
    share = number(cost.sent / setting.nbytes, 4)
    if name == "ring" and 1 < setting.ranks <= setting.size:
        return f"{share} × its buffer. Every round uses every link."
    return f"The busiest rank sends {share} × its buffer."


def time_caveat(setting: Setting) -> str:
    """How an algorithm on screen differs from NCCL's of the same name."""
    if _builtins(setting) & set(PATTERNS_ONLY):
        return "This is not NCCL's time."
    if "tree" in _builtins(setting):
        return "NCCL's pipelined tree does scale."
    return ""


def time_caption(setting: Setting, cost: Cost) -> str:
    """Where the time comes from, and what decides it."""
    network, sentences = setting.network, [f"Time, {cost.source}."]
    if fault := setting.fault.on(setting.ranks):
        sentences.append(f"{str(fault).capitalize()}.")
    elif "double_tree" in _builtins(setting):
        sentences.append("Here the two trees queue at one port, and every chunk pays the latency.")
    elif _builtins(setting) & set(WITH_SWITCH):
        sentences.append("Here every chunk pays the latency, one after another.")
    elif cost.seconds and network.plain and network.ports == 1 and not network.multiport and network.beta:
        latency = min(1, cost.rounds * float(network.alpha) / cost.seconds)
        share = "over 99%" if 0.99 < latency < 1 else percent(latency)
        sentences.append(f"Latency is {share} of it.")
        if even := break_even(setting):
            sentences.append(f"{even[0].label.capitalize()} wins below {_parameters(even[1])} parameters.")
    return " ".join(sentences)


def _parameters(count: float) -> str:
    for word, unit in (("billion", 1e9), ("million", 1e6)):
        if count >= unit:
            return f"{number(count / unit)} {word}"
    return number(count, plain=1e-15)


def drift_caveat(setting: Setting, error: float) -> str:
    """The yardstick: how much the sum depends on which batches the ranks drew."""
    noise = _gradients.sampling_noise(setting.ranks)
    comparison = "larger" if noise > error else "smaller"
    return f"Sampling noise is {comparison}: {noise:.0%}."


def drift_caption(setting: Setting) -> str:
    """What was summed. The noise falls with the size of a batch, so that is named."""
    caption = "Typical error, with input rounding, simulated on GPT-2 gradients (64 tokens per rank)."
    if setting.ranks > _gradients.recorded_ranks():
        caption += " Some ranks are synthetic."
    if (lost := _gradients.underflow(setting.ranks, setting.dtype)) >= 0.01:
        caption += f" {percent(lost)} underflow."
    return caption


def picture_caption(setting: Setting, drawn: int, one_chunk: bool) -> str:
    """What the animation leaves out."""
    if drawn < setting.ranks and one_chunk:
        caption = f"Only {drawn} ranks and one chunk are drawn."
    elif drawn < setting.ranks:
        caption = f"Only {drawn} ranks are drawn."
    elif one_chunk:
        caption = "Only one chunk is drawn."
    else:
        caption = ""
    if setting.algorithm.builtin in WITH_SWITCH:
        caption += " The animation has more rounds, because its switch has one port."
    elif one_chunk and setting.algorithm.builtin == "ring" and not setting.fault:
        caption += " No link is idle."
    return caption.strip()
