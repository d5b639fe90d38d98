"""The labels of two runs that are played side by side. For runs of one algorithm, they say what differs."""

from ...runs._network_notes import ASSUMED, link_words
from ...runs.result import Run
from ...trace.trace import Trace
from ...utils.format_units import in_bytes
from ...utils.wording import plural
from ...wires.dtypes import short_name
from ...wires.network import ROUNDS
from .._heading import micro_sign


def pair_labels(sources: tuple[object, object], traces: tuple[Trace, Trace]) -> list[str]:
    """Return the two labels. `sources` are what the traces were taken from; a `Run` knows more than its trace."""
    names = [str(trace.algorithm) for trace in traces]
    if names[0] != names[1]:
        return names
    first, second = map(_settings, sources, traces)
    differing = [key for key in first if key in second and first[key] != second[key]]
    causes = [key for key in differing if key not in ("results", "traffic")]  # these two mostly follow from others
    labels = []
    for number, settings in enumerate((first, second), 1):
        details = ", ".join(settings[key] for key in causes or differing) or f"run {number}"
        labels.append(f"{names[0].removesuffix('_allreduce')}, {details}")
    return labels


def _settings(source: object, trace: Trace) -> dict[str, str]:
    """What is known about a run, in the order of a label."""
    settings = {"ranks": plural(trace.ranks, "rank"), "op": str(trace.op)}
    if isinstance(source, Run):
        sums, messages = short_name(source.accumulate), short_name(source.wire_dtype)
        settings["format"] = sums if sums == messages else f"{sums} sent as {messages}"
        settings["size"] = plural(source.outputs[0].size, "element")
        settings["results"] = f"results in {short_name(source.outputs[0].dtype)}"
        settings["wire"] = source.wire
        settings["network"] = "no network"
        if network := source.network:
            settings["network"] = network.name or "own network"
            settings["latency"], settings["bandwidth"] = map(micro_sign, link_words(network))
            for field, plain in ASSUMED.items():
                settings[field] = plain if getattr(network, field) == getattr(ROUNDS, field) else f"with {field}="
    elif trace._recorded is not None:
        settings["format"] = short_name(trace._recorded.numbers.ranks[0].start[0].dtype)
    settings["traffic"] = f"{in_bytes(trace._totals.nbytes)} sent"
    return settings
