"""`rl.plan`: the step time and memory of data-parallel training on a large cluster, estimated."""

from typing import TYPE_CHECKING, Any

from ...timing.hosts import need_full_hosts
from ...utils import validate
from ...utils.entry_point import door
from ..scaling import Chip
from .estimate import Estimate
from .interconnect import Interconnect, LinkSource
from .models import model_size
from .report import report, size
from .spellings import chip_and_nvlink, token_count

if TYPE_CHECKING:
    from ...views.figures.plot import Plot

FASTEST_NIC = 100e9  # bytes per second: 800 Gbit/s


class Plan(Estimate):
    """The result of `plan`. Times are in seconds.

    Attributes
    ----------
    rows, best
        One `Row` for each algorithm, and the one to expect in practice: the best of NCCL's rings and trees.
    compute, step, efficiency, tokens_per_second
        The computation in a step, the whole step with the best bucket size, their ratio, and the total throughput.
    uncertainty, whole_range, step_range
        The factor by which communication time may differ, and the resulting ranges of ``best.whole`` and `step`.
        The step's range is for buckets of ``best.bucket`` bytes, whose time may be less certain than that factor.
    extrapolating
        The ways in which the plan goes beyond what was measured; empty if it does not.
    memory, peak_memory
        Bytes per GPU under DDP and the three ZeRO stages, without and with the layer that ZeRO-3 has gathered.
    network
        A two-tier `Network` with these links, for runs on the virtual wire.
    """

    def __repr__(self) -> str:
        return report(self)

    def figure(self, most: int = 131_072) -> "Plot":
        """Plot the time to all-reduce all gradients at once, from two hosts up to `most` ranks."""
        from ...views.figures.plot import plot

        per_host = self.links.cluster.per_host
        most = validate.whole("most", most, 2 * per_host, validate.MOST_RANKS)
        ranks = [per_host << power for power in range(1, (most // per_host).bit_length())]
        lines = {name: [self.links.seconds(p, self.nbytes, name) for p in ranks] for name in ("ring", "tree")}
        ends = [f"{name} {times[0]:.2g} s to {times[-1]:.2g} s" for name, times in lines.items()]
        return plot(
            ranks,
            lines,
            title=f"Estimated NCCL all-reduce of {size(self.nbytes)}, {per_host} GPUs per host",
            xlabel="ranks",
            ylabel="time",
            logx=True,
            logy=True,
            yunit="s",
            dashed=["tree"],
            vlines={"this plan": self.ranks},
            alt=f"From {ranks[0]:,} to {ranks[-1]:,} ranks: {', '.join(ends)}.",
        )


@door
def plan(
    ranks: int,
    model: Any = "7B",
    per_host: int | None = None,
    network: LinkSource = "400G",
    inside: LinkSource | None = None,
    chip: str | Chip = "H100",
    tokens: int | str | None = None,
    mfu: float = 0.4,
    itemsize: int = 2,
    context: int | str | None = None,
    nics: int | None = None,
    alpha: float | None = None,
) -> Plan:
    """Estimate the step time and memory of data-parallel training.

    Parameters
    ----------
    ranks
        The number of GPUs, up to about a million.
    model
        A parameter count (``7e9``, ``"7B"``), a Hugging Face ``config.json`` (its path, folder or contents), a PyTorch
        module or state dict, or a name such as ``"gpt2-small"``.
    per_host
        GPUs per host. The default is that of the log, or 8.
    network
        One NIC, as a speed (``"200G"``, ``"25 GB/s"``, ``"HDR"``), a preset or a `Network`. Much more accurate: one or
        several all_reduce_perf logs of the cluster, as paths or from `read_nccl` or `fit_cluster`.
    inside
        The link within a host, in the same forms. The default is the chip's NVLink.
    chip
        "V100", "A100", "A100-40GB", "H100", "H200", "B200", "TPU v5p", the name that nvidia-smi prints for one of
        these, a rate and memory such as "362 TFLOPS, 48 GB", or an ``rl.scaling.Chip``.
    tokens
        Tokens per GPU and step. The default is 8192, or `context` if that is larger.
    mfu
        Model FLOPs utilization of a single GPU: the fraction of its peak rate that the model achieves.
    itemsize
        Bytes per gradient element. A GPU also holds 2 bytes per weight and 12 for Adam's state.
    context
        The sequence length, such as 4096 or ``"128k"``. It adds 12 * layers * width * context FLOPs per token for
        attention to the 6 per parameter.
    nics
        NICs per host. The default is one per GPU.
    alpha
        The latency between hosts in seconds, instead of that of `network`.

    Raises
    ------
    BadInput
        If an argument is not understood, or the ranks do not fill whole hosts.

    Examples
    --------
    >>> plan(1024, 7e9, chip="A100", network="200G", context=4096).nbytes
    14000000000
    """
    ranks, per_host, nics = (
        validate.whole("ranks", ranks, 1, validate.MOST_RANKS),
        _count("per_host", per_host),
        _count("nics", nics),
    )
    context, itemsize = token_count("context", context) or 0, validate.whole("itemsize", itemsize, 1, 8)
    tokens = token_count("tokens", tokens) or max(8192, context)
    mfu = validate.number("mfu", mfu, least=1e-9, most=1, advice="give a fraction of the peak rate, usually 0.3 to 0.5")
    alpha = None if alpha is None else float(validate.number("alpha", alpha, "seconds", most=1000))
    shape, (device, nvlink) = model_size(model), chip_and_nvlink(chip)
    links = Interconnect(network, inside, nvlink, per_host, nics, alpha)

    per_host = min(ranks, links.cluster.per_host)
    need_full_hosts(ranks, per_host)
    if not context and shape.attention_width:
        shape = shape._replace(notes=(*shape.notes, "attention FLOPs are not counted, as no context length was given"))
    elif shape.estimated_shape:
        shape = shape._replace(notes=(*shape.notes, "attention FLOPs assume a transformer of the usual proportions"))
    if ranks > per_host and not links.evidence(ranks) and 0 < links.far.beta < 1 / FASTEST_NIC:
        note = "network= is taken as the speed of each NIC; if it is that of a whole host, add nics=1"
        shape = shape._replace(notes=(*shape.notes, note))
    flops = tokens * (6 * shape.active - 2 * shape.frozen + 12 * shape.attention_width * context)
    return Plan(ranks, shape, itemsize, links, device, float(flops / (device.flops * mfu)), tokens)


def _count(name: str, value: int | None) -> int | None:
    return None if value is None else int(validate.whole(name, value, 1, 10**12))
