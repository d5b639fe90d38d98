"""`ringlab run`: an all-reduce in a terminal, with its inputs, its messages and its result."""

import argparse
import os
import shlex
from collections import Counter
from collections.abc import Callable

from ..algorithms import ALGORITHMS
from ..backends.mpi import mpi_group, mpiexec
from ..ranks.backend import backend_of
from ..runs.arguments import check_count, example_inputs
from ..runs.foreign_code import adapter_advice
from ..runs.result import Run
from ..runs.run import run
from ..runs.warm import shared_world
from ..trace._array_text import MAX_WHOLE
from ..trace._assessment import Outputs
from ..trace._tables import terms_key
from ..trace.trace import Trace
from ..utils.wording import plural
from ..verdicts import BadInput, RinglabError
from ..views.player.player import show
from ..views.saving_formats import checked_format
from ..wires import WIRES
from ..wires.choice import AUTO
from ._run_values import error_lines, input_lines, result_lines, rounding_inputs

NAMES = sorted([AUTO, *ALGORITHMS])
MAX_MESSAGES = 20_000  # the trace of a larger run takes seconds to build, so that is done only on request


def add_arguments(parser):
    """The options of `ringlab run`."""
    parser.add_argument(
        "algorithm",
        nargs="?",
        default="ring",
        type=_algorithm,
        help=f"FILE.py:function, or one of {', '.join(NAMES)} (default: ring)",
    )
    parser.add_argument("--ranks", type=int, default=4, metavar="P", help="number of ranks (default: 4)")
    parser.add_argument("--size", type=int, default=8, metavar="N", help="elements per rank (default: 8)")
    parser.add_argument(
        "--dtype",
        metavar="FORMAT",
        help="send and add in fp64, fp32, fp16, bf16, e4m3 or e5m2, on inputs whose sums round",
    )
    parser.add_argument("--wire", default="pipe", choices=WIRES, help="default: pipe")
    parser.add_argument("--hosts", metavar="FILE", help="for --wire mpi: a hostfile with lines such as: node1 slots=4")
    parser.add_argument(
        "--launcher", metavar="WORDS", help='for --wire mpi: a custom launcher, such as "srun --mpi=pmix"'
    )
    parser.add_argument("--show-command", action="store_true", help="for --wire mpi: print the launch command and exit")
    parser.add_argument("--round", type=int, metavar="K", help="show only this round")
    parser.add_argument("--state", action="store_true", help="show whose data each chunk holds after each round")
    parser.add_argument("--json", metavar="FILE", help="save the trace; - prints it")
    parser.add_argument("--perfetto", metavar="FILE", help="save the trace for ui.perfetto.dev or chrome://tracing")
    parser.add_argument("-o", "--output", metavar="FILE", help="save the animation as .svg, .png, .gif, .mp4 or .html")
    parser.add_argument("--frame", type=int, metavar="K", help="for .svg and .png: the step to draw (default: 0)")
    parser.add_argument("--width", type=int, metavar="PIXELS", help="for .png, .gif and .mp4 (default: fit 1920x1080)")


def command(options):
    """Run, print, and save when asked."""
    if options.launcher is not None:
        if options.wire != "mpi" and not options.show_command:
            raise BadInput(f"--launcher does not go with --wire {options.wire}", "use --wire mpi, or leave it out")
        os.environ[mpiexec.OWN] = options.launcher
    if options.show_command:
        hosts = mpiexec.hosts_of(options.hosts, options.ranks)
        print(shlex.join(mpi_group.command(mpiexec.chosen(), options.ranks, hosts)))
        return 0
    if options.output is not None:
        checked_format(options.output, options.frame, options.width)
    elif options.frame is not None or options.width is not None:
        raise BadInput("--frame and --width describe a saved figure", "name its file too: -o ring.png")
    result = _run_and_print(options)
    for path, save in ((options.json, Trace.save), (options.perfetto, Trace.to_perfetto)):
        if path:
            save(result.trace, path)
            print(f"trace saved in {path}")
    if options.output is not None:
        show(result).save(options.output, options.frame, width=options.width)
        print(f"figure saved in {options.output}")
    return int(result._assessment.failed)


def _algorithm(text: str) -> str:
    if text not in NAMES and ":" not in text:
        raise argparse.ArgumentTypeError(
            f"invalid choice: {text!r} (write FILE.py:function, or choose from {', '.join(NAMES)})"
        )
    return text


def _function(text: str) -> str | Callable[..., object]:
    if text in NAMES:
        return text
    from .check import named  # the checker is slow to import

    function = named(text)
    if advice := adapter_advice(function):
        raise BadInput(f"{advice} to `ringlab check {text}`", "`ringlab run` takes only f(chunks, rank, send, recv)")
    return function


def _run_and_print(options: argparse.Namespace) -> Run:
    function, dtype = _function(options.algorithm), options.dtype
    ranks = check_count(options.ranks, backend_of(options.wire).simulated)
    inputs = None
    if dtype is not None:
        inputs = rounding_inputs(dtype, ranks, options.size)
    hosts = backend_of(options.wire).hosts(options.hosts, ranks) or None  # read once, since the file may be a pipe
    try:
        result = run(function, inputs, ranks, options.size, options.wire, hosts=hosts, dtype=dtype)
    except RinglabError as error:
        if error.trace is not None and error.trace.events:
            print(error.trace.table(values=True), end="\n\n", flush=True)
        raise
    before = input_lines(inputs or example_inputs(ranks, min(options.size, MAX_WHOLE)), options.size)
    after = result_lines(result.outputs)
    if inputs:
        before.append("These random numbers just fit the format. They are sent and added in it, so many sums round.")
        after += error_lines(inputs, result.outputs)
        found = result._assessment
        if found.outputs is Outputs.RIGHT and not (found.failed or found.overflowed):
            after.append("Rounding can account for this error.")
    steps = _steps(result, options.round, options.state)
    print("\n".join(before), *steps, "\n".join(after), result, sep="\n\n")
    if hosts is not None:
        print(_hosts_used(ranks, options.wire, hosts))
    return result


def _hosts_used(ranks: int, wire: str, hosts: tuple[mpiexec.Host, ...]) -> str:
    """Where the job's ranks are. A launcher may fill the first host, and leave the others out."""
    job = shared_world(ranks, wire, hosts)._served  # it may have ended, and `ready` would start another
    counts = Counter(job._rank_hosts[:ranks])
    return "hosts used: " + ", ".join(f"{host} ({plural(count, 'rank')})" for host, count in counts.items())


def _steps(result: Run, round: int | None, state: bool) -> list[str]:
    if state:
        rounds = range(-1, result.trace.rounds) if round is None else [round]
        return [*map(result.trace.state, rounds), terms_key(result.trace)]
    if round is None and sum(result.messages) > MAX_MESSAGES:
        return ["There are too many messages to list. To see one round, use --round K."]
    return [result.trace.table(round, values=True)]
