"""The words beside the numbers: one line that keeps each from being misread, and the captions of the figures."""

from __future__ import annotations

from ...timing.closed_forms import WITH_SWITCH
from ...views.scenes.drift_sums import number, percent
from . import _gradients
from ._cost import Cost, break_even, modelled
from ._setting import Fault, Setting

PATTERNS_ONLY = ("double_tree", *WITH_SWITCH)  # they show who sends what in NCCL, but not how long that takes
DISTANT_PARTNERS = ("halving", "rabenseifner", "doubling")  # the model leaves out their contention (lesson 07)
ALL_REDUCE = "In an all-reduce, every rank ends with the sum of all ranks' gradients."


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
    if name == "direct" and cost.rounds > 2:
        return "Sending to all ranks at once would take 2 rounds."
    if not setting.nbytes:
        return ""
    share = number(cost.sent / setting.nbytes, 4)
    if name == "ring" and 1 < setting.ranks <= setting.size and not setting.fault:
        return f"A rank sends {share} × its buffer. No link is idle."
    return f"The busiest rank sends {share} × its buffer."


def time_caveat(setting: Setting) -> str:
    """How the time of an algorithm on screen differs from a real library's."""
    if _builtins(setting) & set(PATTERNS_ONLY):
        return "A real library's time will differ."
    if _pipelining_would_help(setting):
        return "NCCL's pipelined tree scales well."
    if _with_distant_partners(setting):
        return "No link is shared in this model."
    return ""


def _pipelining_would_help(setting: Setting) -> bool:
    """Whether a plain tree is on screen, and spends most of its time on transfers."""
    for one in (setting, setting.rival):
        if one.algorithm.builtin == "tree" and not one.counts_rounds:
            model = modelled(one.but(fault=Fault()))
            return model is None or model.seconds > 2 * model.rounds * float(one.network.alpha)
    return False


def _with_distant_partners(setting: Setting) -> str:
    """The name of such an algorithm on screen, if there is one."""
    names = setting.algorithm.builtin, setting.beside.builtin
    return next((name for name in names if name in DISTANT_PARTNERS), "")


def time_caption(setting: Setting, cost: Cost) -> str:
    """Where the time comes from, and what decides it."""
    network, sentences = setting.network, [f"Time, {cost.source}."]
    if fault := setting.fault.on(setting.ranks):
        sentences.append(f"{str(fault).capitalize()}.")
        if not fault.injected and _pipelining_would_help(setting):
            sentences.append("That would also throttle NCCL's tree.")
    elif "double_tree" in _builtins(setting):
        sentences.append("Here the two trees queue at one port, and every chunk pays the latency.")
    elif _builtins(setting) & set(WITH_SWITCH):
        sentences.append("Here every chunk pays the latency, one after another.")
    elif (name := _with_distant_partners(setting)) and not break_even(setting):
        sentences.append(f"On a real network, {name} can be slower: its distant partners share links.")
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
    if error > noise:
        return f"Too high: sampling noise is {noise:.0%}."
    if error > noise / 10:
        return f"Sizeable: sampling noise is {noise:.0%}."
    return f"Far below the {noise:.0%} sampling noise."


def drift_caption(setting: Setting) -> str:
    """What was summed, and what the error alone does not show."""
    data = "tiny batches of GPT-2"
    if setting.ranks > _gradients.recorded_ranks():
        data = "GPT-2 and random data"
    return f"Typical error with input rounding, simulated on {data}. {_beyond_the_error(setting)}"


def _beyond_the_error(setting: Setting) -> str:
    if "direct" in _builtins(setting) and setting.dtype not in ("fp32", "fp64", *_gradients.SCALED):
        return "Unlike a ring, direct could add in fp32 and round the sum only once."
    if setting.dtype == "fp16":
        return "fp16 needs loss scaling in training, or tiny gradients become 0. bf16 does not."
    if setting.dtype == "bf16":
        return "bf16 is coarser than fp16, but has fp32's range and needs no loss scaling."
    noise = "Real batches have less noise."
    if setting.dtype not in _gradients.SCALED:
        return noise
    if (lost := _gradients.underflow(setting.ranks, setting.dtype)) >= 0.01:
        return f"Even scaled to fit, {percent(lost)} of the inputs become 0. {noise}"
    return f"Gradients are scaled to fit {setting.dtype}. {noise}"


def picture_caption(setting: Setting, drawn: int, one_chunk: bool) -> str:
    """What the animation leaves out."""
    if drawn < setting.ranks and one_chunk:
        caption = f"Only {drawn} of the {setting.ranks:,} ranks and one chunk are drawn."
    elif drawn < setting.ranks:
        caption = f"Only {drawn} of the {setting.ranks:,} ranks are drawn."
    elif one_chunk:
        caption = "Only one chunk is drawn."
    else:
        caption = ""
    if setting.algorithm.builtin in WITH_SWITCH:
        caption += " The animation has more rounds, because its switch has one port."
    elif one_chunk and setting.algorithm.builtin == "ring" and not setting.fault:
        caption += " No link is idle." if drawn < setting.ranks else " The others keep every link busy."
    return caption.strip()
