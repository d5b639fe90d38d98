"""`ringlab plan`: the command line of `rl.plan`."""

import os
from argparse import ArgumentParser, Namespace

from ..training.planning.interconnect import LinkSource, read_logs
from ..training.planning.plan import plan
from ..training.planning.spellings import OTHER_GPU
from ..training.scaling import CHIPS
from ..verdicts import BadInput
from ..wires.network import PRESETS
from ..wires.presets import bytes_per_second
from .fit import save_outputs

FORMAT_VERSION = 1


def add_arguments(parser: ArgumentParser) -> None:
    """The options of `ringlab plan`."""
    add = parser.add_argument
    add("--ranks", type=int, default=8192, metavar="P", help="number of GPUs (default: 8192)")
    add("--model", default="7B", help="7B, 350M, 7e9, gpt2-small, or a Hugging Face config.json (default: 7B)")
    add("--context", metavar="N", help="sequence length, such as 4096 or 128k, to count the FLOPs of attention")
    add("--per-host", type=int, metavar="N", help="GPUs per host (default: as in the log, or 8)")
    add("--nics", type=int, metavar="N", help="NICs per host (default: one per GPU)")
    links = "speed of one NIC, such as 200G or 25GB/s, or all_reduce_perf logs of the cluster (default: 400G)"
    add("--network", nargs="+", action="append", metavar="LINK", help=links)
    add("--log-ranks", type=int, metavar="P", help="ranks in the logs of --network, if they do not show it")
    add("--inside", metavar="LINK", help="speed or log of the link within a host (default: the chip's NVLink)")
    add("--alpha", type=float, metavar="US", help="latency between hosts in microseconds (default: from --network)")
    add("--chip", default="H100", help=f"{', '.join(CHIPS)}, {OTHER_GPU} (default: H100)")
    add("--tokens", metavar="N", help="tokens per GPU and step (default: 8192, or --context if larger)")
    add("--mfu", type=float, default=0.4, help="model FLOPs utilization of a single GPU (default: 0.4)")
    add("--itemsize", type=int, default=2, help="bytes per gradient element (default: 2)")
    add("--json", metavar="FILE", help="save the numbers as JSON; - prints them")
    add("--plot", metavar="FILE.html", help="plot the all-reduce time against the number of ranks")


def command(options: Namespace) -> int:
    """Print the plan, and save it if asked."""
    if options.alpha is not None and not 0 <= options.alpha < 1e9:
        raise BadInput(f"--alpha {options.alpha} is not a valid latency", "give microseconds, for example 14")
    names = ("model", "per_host", "inside", "chip", "tokens", "mfu", "itemsize", "context", "nics")
    found = plan(
        options.ranks,
        network=_network(options.network or [["400G"]], options.log_ranks),
        alpha=None if options.alpha is None else options.alpha / 1e6,
        **{name: getattr(options, name) for name in names},
    )
    print(found)
    save_outputs(options, "plan", FORMAT_VERSION, found.to_dict(), found.figure)
    return 0


def _network(given: list[list[str]], log_ranks: int | None) -> LinkSource:
    """If the option is repeated, its logs are all used, whereas a later speed replaces what came before."""
    words = [word for some in given for word in some]
    if not all(map(os.path.exists, words)):
        words = given[-1]
    if log_ranks is not None:
        return read_logs(words, log_ranks)
    text = " ".join(words)  # a speed may come without quotes, as in --network 200 Gbps
    return text if len(words) == 1 or text in PRESETS or bytes_per_second(text) else words
