"""The printed form of a plan."""

from collections.abc import Iterator

from ...timing.cluster_fit import message_size
from ...utils.format_units import BYTES, in_unit, time_text
from ...utils.wording import plural
from .. import sharding
from .estimate import Estimate

NUMBERS = (("trillion", 1e12), ("billion", 1e9), ("million", 1e6), ("thousand", 1e3), ("", 1))


def report(plan: Estimate) -> str:
    """The inputs, a table of algorithms, and the conclusions."""
    model = f"{in_unit(plan.params, NUMBERS).strip()} parameters, {size(plan.nbytes)} of gradients"
    lines = [
        f"{plan.ranks:,} rank{'s' * (plan.ranks > 1)}, {plan.per_host} per host; {model}",
        f"within a host: {plan.names[0]}",
    ]
    if plan.ranks > plan.per_host:
        lines.append(f"between hosts: {plural(plan.links.cluster.channels, 'NIC')} of {plan.names[1]}")
    whole, step = (" to ".join(map(time_text, pair)) for pair in (plan.whole_range, plan.step_range))
    return "\n".join(
        [
            *lines,
            "",
            *_table(plan),
            "",
            f"estimated all-reduce with NCCL: {time_text(plan.best.whole)} (range {whole})",
            f"estimated step: {time_text(plan.step)} (range {step}), of which {time_text(plan.compute)} is computation",
            f"scaling efficiency {plan.efficiency:.0%}, {in_unit(plan.tokens_per_second, NUMBERS, 3).strip()} tokens/s",
            *_default_buckets(plan),
            *_memory(plan),
            *(f"extrapolating {reason}" for reason in plan.extrapolating),
            *(f"note: {note}" for note in plan.notes),
            "the ranges allow for errors in communication time only; a lower MFU lengthens the step further",
            "left out: activation memory, stragglers, failures, in-network reduction",
        ]
    )


def size(nbytes: float) -> str:
    """Bytes in decimal units, up to terabytes."""
    return str(in_unit(nbytes, (("TB", 1e12), *BYTES), 3))


def _table(plan: Estimate) -> Iterator[str]:
    simulated = any(row.played is not None for row in plan.rows)
    lines = [["algorithm", "hops", "one bucket", *["(simulated)"] * simulated, "25 MiB buckets", "best buckets", ""]]
    for row in plan.rows:
        name = row.algorithm + "*" * (not row.algorithm.startswith("nccl"))
        played = ["" if row.played is None else time_text(row.played)] * simulated
        whole, *bucketed = map(time_text, (row.whole, row.usual, row.exposed))
        lines.append([name, f"{row.messages:,}", whole, *played, *bucketed, f"of {message_size(row.bucket)}"])
    widths = [max(map(len, column)) for column in zip(*lines, strict=True)]
    yield " " * (widths[0] + widths[1] + 4) + "communication exposed after the backward pass"
    for first, *cells in lines:
        yield "  ".join([first.ljust(widths[0]), *map(str.rjust, cells, widths[1:])]).rstrip()
    if any(line[0].endswith("*") for line in lines):
        yield "* textbook algorithm on ideal links, for comparison"


def _default_buckets(plan: Estimate) -> Iterator[str]:
    default = time_text(plan.compute + plan.best.usual)
    if default != time_text(plan.step):
        best = message_size(plan.best.bucket)
        yield f"  this assumes buckets of {best}; with PyTorch's default of 25 MiB, a step takes {default}"


def _memory(plan: Estimate) -> Iterator[str]:
    peaks = dict(zip(sharding.NAMES, plan.peak_memory, strict=True))
    yield "memory per GPU: " + ", ".join(f"{name} {size(peak)}" for name, peak in peaks.items())
    if plan.gathered:
        yield f"  ZeRO-3 holds a shard of {size(plan.memory[-1])} and a gathered layer of about {size(plan.gathered)}"
    if plan.chip.memory is not None:
        fitting = [name for name, peak in peaks.items() if peak < plan.chip.memory]
        extra = " (which communicates 50% more)" * (fitting == ["ZeRO-3"])
        yield f"  fits in {size(plan.chip.memory)}: {', '.join(fitting) or 'none of these'}{extra}"
